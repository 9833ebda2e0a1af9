//! Checks whether the settings of a setup are consistent. The range of each setting is checked separately.

mod command;
mod keying;
mod libraries;
mod lists;
mod merge;
mod notes;
mod other_brokers;
mod outputs;
mod plain_loop;
mod retries;
mod share_groups;
mod streams;
mod systems;
mod transactions;
mod unknown_targets;
mod workers;
mod zones;

pub use command::{check_command, check_nodes};
pub(super) use lists::find_in;
pub use lists::{LookupError, all_groups, check_group, check_group_count, find_named};
pub use notes::{notes, notes_with_actions};
pub use unknown_targets::unknown_targets;

use super::decimal;
use super::setting::{OF_CLASSIC_GROUPS, Setting, SettingKind};
use crate::apps::workload::KeySampler;
use crate::base::{GroupIndex, Micros, TopicIndex};
use crate::client::consumer::Protocol;
use crate::client::producer::ProducerConfig;
use crate::setup::{Limits, LinkConfig, Scope, Setup, TopicSetup};
use partitura_format::grouped_ascii;

/// A reason why a setup cannot be played.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{message}")]
pub struct SetupProblem {
    /// The settings that contradict each other. The one that is most likely wrong comes first.
    pub settings: Vec<&'static str>,
    /// Description of the problem, with the names of the settings.
    pub message: String,
    /// The topic or group that has the problem, if the run has several.
    pub of: Option<String>,
}

/// Returns the error for a contradiction between `settings`, of which the most likely culprit comes first.
fn problem<const N: usize>(settings: [&'static str; N], message: String) -> Result<(), SetupProblem> {
    Err(SetupProblem {
        settings: settings.to_vec(),
        message,
        of: None,
    })
}

/// Checks whether a setup can be played.
///
/// # Errors
///
/// Returns the first problem.
pub fn validate(setup: &Setup) -> Result<(), SetupProblem> {
    if let Some(first) = problems(setup).into_iter().next() {
        return Err(first);
    }
    check_group_count(setup)?;
    setup.commands.iter().try_for_each(|(_, command)| {
        check_command(command)?;
        check_nodes(command, setup)?;
        check_group(command, setup)
    })
}

/// A check for one kind of contradiction between settings.
#[derive(Clone, Copy)]
enum Check {
    Run(fn(&Setup) -> Result<(), SetupProblem>),
    Topic(fn(&Setup, TopicIndex) -> Result<(), SetupProblem>),
    Group(fn(&Setup, GroupIndex) -> Result<(), SetupProblem>),
}

impl Check {
    fn scope(self) -> Scope {
        match self {
            Self::Run(_) => Scope::Run,
            Self::Topic(_) => Scope::Topic,
            Self::Group(_) => Scope::Group,
        }
    }

    /// Checks the run, or the topic or group at `index`.
    fn apply(self, setup: &Setup, index: usize) -> Result<(), SetupProblem> {
        match self {
            Self::Run(check) => check(setup),
            Self::Topic(check) => check(setup, TopicIndex(index)),
            Self::Group(check) => check(setup, GroupIndex(index)),
        }
    }
}

/// All problems of a setup, except those of its commands.
#[must_use]
pub fn problems(setup: &Setup) -> Vec<SetupProblem> {
    const CHECKS: &[Check] = &[
        Check::Topic(libraries::producer),
        Check::Group(libraries::consumer),
        Check::Topic(replication_factor),
        Check::Run(racks),
        Check::Run(zones::replica_selector),
        Check::Group(zones::client_rack),
        Check::Run(controllers),
        Check::Topic(compaction_lags),
        Check::Topic(tiers),
        Check::Topic(flusher),
        Check::Topic(delivery),
        Check::Topic(idempotence),
        Check::Topic(transactions::producers),
        Check::Group(outputs::outputs),
        Check::Group(streams::operation),
        Check::Group(merge::inputs),
        Check::Group(streams::library),
        Check::Group(streams::commit_interval),
        Check::Group(streams::dead_letters),
        Check::Run(systems::service),
        Check::Run(systems::regions),
        Check::Run(systems::migration),
        Check::Run(other_brokers::queue_arguments),
        Check::Group(group_protocol),
        Check::Run(replica_lag),
        Check::Group(sessions),
        Check::Group(heartbeats),
        Check::Run(lists::names),
        Check::Run(lists::totals),
        Check::Group(lists::subscription),
        Check::Group(retries::retries),
        Check::Group(workers::workers),
        Check::Group(plain_loop::plain_loop),
        Check::Topic(workload),
        Check::Topic(keying::keying),
        Check::Run(links),
    ];
    // Start with the settings that are out of range. Then run each check once for the run, or for each topic or group.
    let mut problems = out_of_range(setup);
    let mut reported: Vec<String> = problems.iter().map(|problem| problem.message.clone()).collect();
    for check in CHECKS {
        let scope = check.scope();
        let names = setup.names(scope);
        for (index, name) in names.iter().enumerate() {
            let Err(mut problem) = check.apply(setup, index) else {
                continue;
            };
            // Topics or groups that inherit a setting all have the same problem. Report it once.
            if reported.contains(&problem.message) {
                continue;
            }
            reported.push(problem.message.clone());

            if names.len() > 1 {
                problem.message = format!("{} {name}: {}", scope.name(), problem.message);
                problem.of = Some((*name).to_owned());
            }
            problems.push(problem);
        }
    }
    problems
}

/// Checks the range of every setting, because code can build a setup without going through the settings catalogue.
fn out_of_range(setup: &Setup) -> Vec<SetupProblem> {
    let settings = Setting::all().filter(|setting| !matches!(setting.kind, SettingKind::Keys));
    let wrong = settings.filter_map(|setting| {
        let mut each = 0..setup.names(setting.scope()).len();
        let error = each.find_map(|index| setting.canonical(&setting.read_of(Some(index), setup)).err())?;
        problem([setting.name], error.to_string()).err()
    });
    wrong.collect()
}

/// Checks that there is a broker for each replica of the topic.
fn replication_factor(setup: &Setup, topic: TopicIndex) -> Result<(), SetupProblem> {
    let replicas = setup.topics[topic].replication_factor;
    let brokers = setup.brokers;
    if replicas > brokers {
        let message = format!(
            "replication.factor is {replicas}, but there {}: each replica needs its own",
            if brokers == 1 {
                "is only 1 broker".to_owned()
            } else {
                format!("are only {brokers} brokers")
            }
        );
        return problem(["replication.factor", "brokers"], message);
    }
    Ok(())
}

/// Checks the topic's settings for tiered storage.
fn tiers(setup: &Setup, topic: TopicIndex) -> Result<(), SetupProblem> {
    let log = &setup.topics[topic].log;
    if log.is_tiered && !setup.broker.has_remote_store {
        return problem(
            ["remote.log.storage.system.enable", "remote.storage.enable"],
            "remote.storage.enable needs remote.log.storage.system.enable".to_owned(),
        );
    }
    // The topic is new, and the remote store was checked above.
    let was_tiered = false;
    let has_store = true;
    log.check_tiers(was_tiered, has_store).or_else(|message| {
        problem(
            ["remote.storage.enable"],
            format!("Kafka refuses remote.storage.enable: {message}"),
        )
    })
}

fn compaction_lags(setup: &Setup, topic: TopicIndex) -> Result<(), SetupProblem> {
    if !setup.topics[topic].log.has_conflicting_lags() {
        return Ok(());
    }
    problem(
        ["min.compaction.lag.ms", "max.compaction.lag.ms"],
        "min.compaction.lag.ms must not be above max.compaction.lag.ms".to_owned(),
    )
}

/// Checks the flush intervals. Only the background flusher applies `flush.ms`, and by default it never runs
/// (`LogManager.flushDirtyLogs`).
fn flusher(setup: &Setup, topic: TopicIndex) -> Result<(), SetupProblem> {
    const SCHEDULER: &str = "log.flush.scheduler.interval.ms";
    let name = match setup.broker.log_flush_scheduler_interval.0 {
        Some(..1_000) => return problem([SCHEDULER], format!("{SCHEDULER} must be at least 1, or -1 for never")),
        None if setup.topics[topic].log.flush_interval.0.is_some() => "flush.ms",
        None if setup.broker.log_flush_interval.0.is_some() => "log.flush.interval.ms",
        _ => return Ok(()),
    };
    let message =
        format!("{name} has no effect, here and in Kafka, until {SCHEDULER} says how often a broker checks it");
    problem([name, SCHEDULER], message)
}

fn racks(setup: &Setup) -> Result<(), SetupProblem> {
    let racks = setup.racks.len();
    let brokers = setup.brokers;
    if racks != 0 && racks != usize::from(brokers) {
        let message = format!("{racks} brokers have a rack, but there are {brokers}: all or none must have one");
        return problem(["racks", "brokers"], message);
    }
    Ok(())
}

/// Checks that each controller has a broker to share its process with, if the roles are combined.
fn controllers(setup: &Setup) -> Result<(), SetupProblem> {
    let controllers = setup.controllers;
    let brokers = setup.brokers;
    if setup.combined && controllers > brokers {
        let message = format!(
            "process.roles is broker,controller, but there are {controllers} controllers and {}: each needs a broker \
             to live with",
            if brokers == 1 {
                "only 1 broker".to_owned()
            } else {
                format!("only {brokers} brokers")
            }
        );
        return problem(["process.roles", "controllers", "brokers"], message);
    }
    Ok(())
}

fn delivery(setup: &Setup, topic: TopicIndex) -> Result<(), SetupProblem> {
    let producer = &setup.topics[topic].producer;
    let min = producer.min_delivery_timeout();
    if producer.has_short_delivery_timeout() {
        let message = format!(
            "delivery.timeout.ms is {}, but must be at least linger.ms + request.timeout.ms = {}",
            millis(producer.delivery_timeout()),
            millis(min)
        );
        return problem(["delivery.timeout.ms", "request.timeout.ms", "linger.ms"], message);
    }
    Ok(())
}

/// Refuses too many requests in flight for an idempotent producer
/// (`ProducerConfig.postProcessAndValidateIdempotenceConfigs`). [`super::setting::apply_all`] checks the conditions
/// that only apply to an explicit `enable.idempotence`.
fn idempotence(setup: &Setup, topic: TopicIndex) -> Result<(), SetupProblem> {
    let producer = &setup.topics[topic].producer;
    let max = ProducerConfig::MAX_IN_FLIGHT;
    if producer.enable_idempotence && producer.max_in_flight > max {
        let message = format!(
            "max.in.flight.requests.per.connection is {}, and Kafka refuses more than {max} while enable.idempotence \
             is true, which it is by default: take {max} or fewer, or set enable.idempotence to false",
            producer.max_in_flight
        );
        return problem(["max.in.flight.requests.per.connection", "enable.idempotence"], message);
    }
    Ok(())
}

/// The consumer does not start if a setting of the other group protocol is set
/// (`ConsumerConfig.CLASSIC_PROTOCOL_UNSUPPORTED_CONFIGS`, `CONSUMER_PROTOCOL_UNSUPPORTED_CONFIGS`). A setting with its
/// default value counts as not set.
fn group_protocol(setup: &Setup, group: GroupIndex) -> Result<(), SetupProblem> {
    let is_set = |name: &str| {
        Setting::find(name).is_some_and(|setting| setting.read_of(Some(group.0), setup) != setting.default())
    };
    // The setting that does not fit, the name of the protocol, and the setting to use instead.
    let (wrong, protocol, instead) = match setup.groups[group].consumer.protocol {
        Protocol::Classic if is_set("group.remote.assignor") => {
            ("group.remote.assignor", "classic", "partition.assignment.strategy")
        }
        Protocol::Classic => return Ok(()),
        Protocol::Consumer | Protocol::Streams => match OF_CLASSIC_GROUPS.into_iter().find(|(name, _)| is_set(name)) {
            Some((name, of_broker)) => (name, "consumer", of_broker),
            None => return Ok(()),
        },
    };
    let default = Setting::find(wrong).map_or_else(String::new, Setting::default);
    let message = if setup.groups[group].consumer.protocol == Protocol::Streams {
        // Kafka Streams starts and ignores the setting, which a simulation should not do silently.
        format!("{wrong} has no effect with group.protocol=streams, where the brokers decide: put it back to {default}")
    } else {
        format!(
            "{wrong} cannot be set with group.protocol={protocol}, so Kafka's consumer does not start: put it back to \
             {default}, and use {instead}"
        )
    };
    problem([wrong, "group.protocol"], message)
}

/// Refuses a replica lag time or socket timeout below `replica.fetch.wait.max.ms`, with which Kafka's brokers do not
/// start (`KafkaConfig.validateValues`).
fn replica_lag(setup: &Setup) -> Result<(), SetupProblem> {
    let broker = &setup.broker;
    let wait_us = broker.replica_fetch_wait_max_us;
    let too_short = |name: &'static str, us: Micros| {
        let message = format!(
            "{name} is {}, below replica.fetch.wait.max.ms, which is {}: Kafka's brokers do not start. A follower \
             that waits for new records must not seem to lag",
            millis(us),
            millis(wait_us)
        );
        problem([name, "replica.fetch.wait.max.ms"], message)
    };
    if broker.replica_lag_time_max_us < wait_us {
        too_short("replica.lag.time.max.ms", broker.replica_lag_time_max_us)
    } else if broker.replica_socket_timeout_us < wait_us {
        too_short("replica.socket.timeout.ms", broker.replica_socket_timeout_us)
    } else {
        Ok(())
    }
}

/// Checks that the brokers' range of session timeouts is not empty, and that the group's timeout is within it.
fn sessions(setup: &Setup, group: GroupIndex) -> Result<(), SetupProblem> {
    let groups = &setup.broker.groups;
    let min = groups.min_session_timeout_us;
    let max = groups.max_session_timeout_us;
    if min > max {
        let message = format!(
            "group.min.session.timeout.ms is {}, above group.max.session.timeout.ms, which is {}",
            millis(min),
            millis(max)
        );
        return problem(
            ["group.min.session.timeout.ms", "group.max.session.timeout.ms"],
            message,
        );
    }
    let session = setup.groups[group].consumer.session_timeout_us;
    if !(min..=max).contains(&session) {
        let message = format!(
            "session.timeout.ms is {}, but the brokers allow {} to {} (group.min.session.timeout.ms, \
             group.max.session.timeout.ms)",
            millis(session),
            millis(min),
            millis(max)
        );
        return problem(
            [
                "session.timeout.ms",
                "group.min.session.timeout.ms",
                "group.max.session.timeout.ms",
            ],
            message,
        );
    }
    Ok(())
}

fn heartbeats(setup: &Setup, group: GroupIndex) -> Result<(), SetupProblem> {
    let session = setup.groups[group].consumer.session_timeout_us;
    let heartbeat = setup.groups[group].consumer.heartbeat_interval_us;
    if heartbeat >= session {
        let message = format!(
            "heartbeat.interval.ms is {}, but must be below session.timeout.ms, which is {}",
            millis(heartbeat),
            millis(session)
        );
        return problem(["heartbeat.interval.ms", "session.timeout.ms"], message);
    }
    Ok(())
}

/// Refuses a workload for a topic that has no producers. An inherited rate is accepted, because it is meant for the
/// other topics.
fn without_producers(setup: &Setup, topic: TopicIndex) -> Result<(), SetupProblem> {
    let TopicSetup {
        workload, overrides, ..
    } = &setup.topics[topic];
    let wanted = if workload.rate.per_second > 0 && overrides.contains(&"rate") {
        format!("rate is {}", workload.rate.per_second)
    } else if workload.rate.bursts.iter().any(|burst| burst.per_second > 0) {
        "the scenario has a burst".to_owned()
    } else if !workload.listed.is_empty() {
        "the scenario lists events".to_owned()
    } else {
        return Ok(());
    };
    let message = format!("{wanted}, but producers is 0: the topic needs a producer to send records");
    problem(["producers", "rate"], message)
}

/// Checks that the topic has the producers and keys for its workload, and that its bursts and listed events are valid.
fn workload(setup: &Setup, topic: TopicIndex) -> Result<(), SetupProblem> {
    let workload = &setup.topics[topic].workload;
    let has_producers = setup.topics[topic].producers > 0;
    if !has_producers {
        without_producers(setup, topic)?;
    }
    let max = grouped_ascii(KeySampler::MAX_KEYS as u64);
    if workload.keys.len() > KeySampler::MAX_KEYS {
        return problem(["own.keys"], format!("own.keys must be at most {max} keys"));
    }
    let rates = workload.rate.bursts.iter().map(|burst| burst.per_second);
    let highest = rates.chain([workload.rate.per_second]).max().unwrap_or(0);
    if has_producers && highest > 0 && workload.keys.is_empty() {
        let message = format!("rate is {highest}, but own.keys is empty: there is nothing to send records about");
        return problem(["own.keys", "rate"], message);
    }
    if highest > Limits::MAX_RATE {
        return problem(
            ["rate"],
            format!(
                "a burst's rate must be at most {}",
                grouped_ascii(Limits::MAX_RATE.into())
            ),
        );
    }
    if workload.rate.bursts.iter().any(|burst| burst.from_us >= burst.until_us) {
        return problem(["rate"], "a burst must end after it has begun".to_owned());
    }
    let too_large = |event: &&crate::apps::workload::ListedEvent| event.value.len() > Limits::MAX_VALUE_BYTES as usize;
    if let Some(event) = workload.listed.iter().find(too_large) {
        let max = grouped_ascii(Limits::MAX_VALUE_BYTES.into());
        let message = format!(
            "an event about {} is longer than {max} bytes",
            decimal::shorten(&event.key)
        );
        return problem(["value.bytes"], message);
    }
    Ok(())
}

/// Checks that each kind of network link has a bandwidth, and at least the minimum latency.
fn links(setup: &Setup) -> Result<(), SetupProblem> {
    let network = &setup.network;
    let links = [network.client, network.broker, network.controller];
    if links.iter().any(|link| link.bytes_per_s == 0) {
        let message = "network.bytes.per.second must be above 0, on every link".to_owned();
        return problem(["network.bytes.per.second"], message);
    }
    if links.iter().any(|link| link.latency_us < LinkConfig::MIN_LATENCY_US) {
        let message = format!(
            "network.latency.ms must be at least {}, on every link",
            millis(LinkConfig::MIN_LATENCY_US)
        );
        return problem(["network.latency.ms"], message);
    }
    Ok(())
}

fn millis(us: Micros) -> String {
    decimal::format(us, 3)
}

#[cfg(test)]
mod tests;
