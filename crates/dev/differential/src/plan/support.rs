//! Finds the parts of a scenario that the driver cannot play. A setting or a command is refused unless it is known to
//! be played, so a new one is never skipped silently.

use super::action::{INITIAL_SETTINGS, commands, translate};
use super::clients::CRC32_PARTITIONER;
use crate::experiment::{Experiment, SECOND};
use partitura_engine::base::Micros;
use partitura_engine::setup::{GroupSetup, Setting, Setup, write_action};
use partitura_export::{design_files, server_configs, topic_configs};
use std::collections::BTreeSet;
use std::fmt;

/// The longest run, since a real one takes real time.
const MAX_DURATION_US: Micros = 600 * SECOND;

/// The settings that no exported config has, but that the plan covers in another way.
#[rustfmt::skip]
const PLANNED: &[&Setting] = &[
    // The cluster. A real broker takes its own time to start.
    Setting::BROKERS, Setting::CONTROLLERS, Setting::PROCESS_ROLES, Setting::BROKER_STARTUP_MS,
    Setting::NETWORK_LATENCY_MS, Setting::NETWORK_JITTER_MS,
    Setting::TOPIC, Setting::MORE_TOPICS, Setting::PARTITIONS, Setting::REPLICATION_FACTOR, Setting::REPLICA_ASSIGNMENT,
    // The workload. The content of a value only matters for compression.
    Setting::PRODUCERS, Setting::START_PRODUCERS_MS, Setting::RATE, Setting::SOURCE, Setting::SUBJECTS,
    Setting::KEY, Setting::KEYS, Setting::OWN_KEYS, Setting::OWN_WEIGHTS, Setting::VALUE_BYTES, Setting::VALUE_CONTENT,
    Setting::PRODUCER_CLOCK, Setting::LATE_PERCENT, Setting::LATE_MS,
    // The applications. No metric depends on their sinks.
    Setting::GROUP_ID, Setting::MORE_GROUPS, Setting::GROUP_TOPICS, Setting::CONSUMERS, Setting::START_CONSUMERS_MS,
    Setting::PROCESSING_MS, Setting::COMMIT, Setting::RETRY_DELAYS_MS, Setting::RETRY_CONSUMERS, Setting::DEAD_LETTERS,
    Setting::RETRY_POISON, Setting::SINK_DEDUP, Setting::SINK_NAME,
];

/// The settings of which the driver plays only these values, besides the default.
const RESTRICTED: &[(&Setting, &[&str])] = &[
    (Setting::FAILURE_POLICY, &["skip", "in-place", "retry-topics"]),
    (Setting::PRODUCER_CLIENT, &["java"]),
    (Setting::CONSUMER_CLIENT, &["java"]),
    // The driver begins no transactions, and its values are padding, which would compress too well.
    (Setting::TRANSACTIONAL_ID, &[]),
    (Setting::COMPRESSION_TYPE, &[]),
    (Setting::LOG_COMPRESSION_TYPE, &[]),
];

/// The settings and actions of a scenario that the driver cannot play.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Unsupported(pub(crate) Vec<String>);

impl fmt::Display for Unsupported {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "the driver cannot play {}", self.0.join(", "))
    }
}

impl std::error::Error for Unsupported {}

/// Fails with a list of all parts of the experiment that the driver cannot play against real Kafka.
pub(super) fn check(experiment: &Experiment) -> Result<(), Unsupported> {
    let setup = &experiment.setup;
    // A redeployment changes settings during the run, so there is a setup for each.
    let setups = setup.deployments().setups;
    let mut parts: Vec<String> = setups.iter().flat_map(|setup| unsupported_settings(setup)).collect();
    // The driver creates all topics at the start, so the retry and dead-letter topics (`side_roles`) must not change.
    let side_roles = |setup: &Setup| Vec::from_iter(setup.groups.iter().map(GroupSetup::side_roles));
    if setups.iter().any(|later| side_roles(later) != side_roles(setup)) {
        parts.push("a redeployment with other retry topics or another DLQ".to_owned());
    }
    for (_, command) in commands(setup) {
        if translate(&command, setup).is_none() {
            parts.push(format!(
                "`{}`",
                write_action(&command).unwrap_or_else(|| format!("{command:?}"))
            ));
        }
    }
    if experiment.scenario.until_us > MAX_DURATION_US {
        parts.push(format!("more than {} s", MAX_DURATION_US / SECOND));
    }

    // Remove duplicates, but keep the order.
    let mut seen = BTreeSet::new();
    parts.retain(|part| seen.insert(part.clone()));
    if parts.is_empty() {
        Ok(())
    } else {
        Err(Unsupported(parts))
    }
}

/// Lists the settings that differ from their defaults, and that the driver does not play.
fn unsupported_settings(setup: &Setup) -> Vec<String> {
    let exported = exported_names(setup);
    // A setting is played if a real config has it (`exported`), if the driver applies it as an action at the start
    // (`INITIAL_SETTINGS`), or if the plan covers it otherwise (`PLANNED`). `RESTRICTED` allows only some values.
    let is_played = |setting: &'static Setting, value: &str| {
        if let Some((_, values)) = RESTRICTED.iter().find(|(restricted, _)| *restricted == setting) {
            values.contains(&value)
        } else if setting == Setting::PARTITIONER_CLASS {
            // The driver has Java's default and round-robin partitioners, and a class for librdkafka's default.
            value == "round-robin"
                || value
                    .split(',')
                    .all(|name| ["default", CRC32_PARTITIONER].contains(&name))
        } else {
            PLANNED.contains(&setting) || INITIAL_SETTINGS.contains(&setting) || exported.contains(setting.name)
        }
    };

    let mut unsupported = Vec::new();
    for setting in Setting::all() {
        // A setting of topics or groups has a value for each of them.
        for index in 0..setup.names(setting.scope()).len() {
            let value = setting.read_of(Some(index), setup);
            if value != setting.default() && !is_played(setting, &value) {
                unsupported.push(format!("`{setting}={value}`"));
            }
        }
    }
    unsupported
}

/// The names of all configs that the real servers, topics and clients get.
fn exported_names(setup: &Setup) -> BTreeSet<String> {
    let mut names: BTreeSet<String> = server_configs(setup).into_iter().map(|(name, _)| name).collect();
    for topic in setup.topic_indexes() {
        names.extend(topic_configs(setup, topic).into_iter().map(|(name, _)| name.to_owned()));
    }
    for file in design_files(setup) {
        if file.name.starts_with("producer-") || file.name.starts_with("consumer-") {
            let properties = file.text.lines().filter_map(|line| line.split_once('='));
            names.extend(properties.map(|(name, _)| name.to_owned()));
        }
    }
    names
}
