//! The driver's input: a scenario as data for a real cluster. Its configs are those of `partitura export`. Its records
//! and the placement of its replicas come from the simulated run.

mod action;
mod clients;
mod dry_run;
mod support;

pub(crate) use clients::Send;
pub(crate) use support::Unsupported;

use crate::experiment::{Experiment, SAMPLE_INTERVAL_US};
use action::TimedAction;
use clients::{Group, Producer};
use dry_run::DryRun;
use partitura_engine::base::Micros;
use partitura_engine::server::coordinator::OFFSETS_TOPIC;
use partitura_engine::setup::{Setting, Setup};
use partitura_export::{design_files, server_configs, side_topic_configs, topic_configs};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

type Configs = BTreeMap<String, String>;

/// Everything that the driver needs to play an experiment. Brokers and consumers have their numbers from the
/// simulation, and times count from the start of the run.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct Plan {
    end_us: Micros,
    sample_interval_us: Micros,
    servers: Servers,
    topics: Vec<Topic>,
    producers: Vec<Producer>,
    groups: Vec<Group>,
    pub(crate) sends: Vec<Send>,
    /// The script, in the order of time.
    actions: Vec<TimedAction>,
}

#[derive(Debug, Serialize, Deserialize)]
struct Servers {
    brokers: u8,
    controllers: u8,
    /// Whether each controller shares a process with the broker of its number.
    combined: bool,
    active_controller: u8,
    /// The one-way delay that the proxies add to each message.
    added_latency_us: Micros,
    configs: Configs,
}

#[derive(Debug, Serialize, Deserialize)]
struct Topic {
    name: String,
    /// The brokers of each partition, the preferred leader first.
    replicas: Vec<Vec<u8>>,
    configs: Configs,
}

impl Plan {
    /// Plans the real run of an experiment, or lists all of its parts that the driver cannot play.
    pub(crate) fn new(experiment: &Experiment) -> Result<Self, Unsupported> {
        support::check(experiment)?;
        let dry_run = DryRun::play(experiment);
        // Take the setup from the end of the simulated run, because actions can add groups to it.
        let setup = dry_run.world.setup();
        let files = design_files(setup);
        Ok(Self {
            end_us: experiment.end_us,
            sample_interval_us: SAMPLE_INTERVAL_US,
            servers: servers(setup, dry_run.active_controller),
            topics: topics(setup, &dry_run),
            producers: clients::producers(setup, &files),
            groups: clients::groups(setup, &files),
            sends: clients::sends(&dry_run.world),
            actions: action::script(&dry_run),
        })
    }

    /// The topic that a record is sent to.
    pub(crate) fn topic_of(&self, record: usize) -> &str {
        &self.producers[self.sends[record].producer].topic
    }
}

/// Describes the real brokers and controllers. `active_controller` is the one that won the first simulated election.
fn servers(setup: &Setup, active_controller: u8) -> Servers {
    let mean_latency_us = |setup: &Setup| setup.network.broker.latency_us + setup.network.broker.jitter_us / 2;
    let mut configs: Configs = server_configs(setup).into_iter().collect();
    // `server_configs` lowers this to the number of brokers. Undo that, as a scenario may be about a value too high.
    let offsets_replicas = Setting::OFFSETS_TOPIC_REPLICATION_FACTOR;
    configs.insert(offsets_replicas.to_string(), offsets_replicas.read(setup));

    Servers {
        brokers: setup.brokers,
        controllers: setup.controllers,
        combined: setup.combined,
        active_controller,
        // A proxy adds the scenario's latency, less that of the default link. Loopback, the proxy and the broker's own
        // work take about that long already.
        added_latency_us: mean_latency_us(setup).saturating_sub(mean_latency_us(&Setup::default())),
        configs,
    }
}

/// Returns the topics that the driver creates at the start, with the replicas that they had in the simulated run:
/// `__consumer_offsets`, the scenario's topics, and the retry and dead-letter topics (`side_roles`).
fn topics(setup: &Setup, dry_run: &DryRun) -> Vec<Topic> {
    // Kafka would create this topic itself, but on other brokers, which would move each group's coordinator.
    let compacted = vec![(Setting::CLEANUP_POLICY.name, "compact".to_owned())];
    let mut wanted = vec![(OFFSETS_TOPIC.to_owned(), compacted)];
    for (index, topic) in setup.indexed_topics() {
        wanted.push((topic.name.clone(), topic_configs(setup, index)));
    }
    for (index, group) in setup.indexed_groups() {
        for role in group.side_roles() {
            wanted.push((setup.topic_for(index, role), side_topic_configs(setup, index, role)));
        }
    }

    let created = wanted.into_iter().filter_map(|(name, configs)| {
        // A topic that the simulation has never created is left out.
        let mut replicas = dry_run.replicas.get(&name)?.clone();
        if let Some(topic) = setup.find_topic(&name) {
            // An action adds the further partitions later.
            replicas.truncate(setup.topics[topic].partitions.into());
        }
        let configs = configs
            .into_iter()
            .map(|(name, value)| (name.to_owned(), value))
            .collect();
        Some(Topic {
            name,
            replicas,
            configs,
        })
    });
    created.collect()
}
