//! Notes about settings that Kafka accepts but applies differently, or accepts only together with another setting, and
//! about behaviour of a client library that is not simulated.

use crate::apps::application::{FailurePolicy, Guarantee, RetryDelays};
use crate::base::{Micros, System};
use crate::command::Command;
use crate::setup::setting::Setting;
use crate::setup::{Setup, TopicSetup, decimal, settings_without_effect};
use std::borrow::Cow;

/// Returns notes about settings with an unexpected effect, one sentence each. The setup can be played nevertheless.
#[must_use]
pub fn notes(setup: &Setup) -> Vec<String> {
    // The initial setup, and the one after each redeployment of clients in the script.
    let setups = setup.deployments().setups;
    let mut notes: Vec<String> = Vec::new();
    for note in setups.iter().flat_map(|setup| warnings(setup)) {
        if !notes.contains(&note) {
            notes.push(note);
        }
    }

    // A setting has no effect only if no redeployment gives it one.
    for note_of in [
        delays_beside_preset,
        jitter_without_backoff,
        slow_records_without_effect,
    ] {
        if let Some(note) = note_of(setup)
            && setups.iter().all(|setup| note_of(setup).is_some())
        {
            notes.push(note);
        }
    }
    notes.extend(settings_without_effect(setup).into_iter().map(|(_, reason)| reason));
    notes
}

/// Returns the notes that matter if they are true at any time of a run.
fn warnings(setup: &Setup) -> Vec<String> {
    let mut notes = Vec::new();
    notes.extend(
        setup
            .topics
            .iter()
            .filter_map(|topic| minimum_above_replicas(setup, topic)),
    );
    notes.extend(offsets_without_brokers(setup));
    notes.extend(no_transaction_begins(setup));
    notes.extend(rare_heartbeats(setup));
    notes.extend(capped_backoff(setup));
    notes.extend(nothing_is_flushed(setup));
    notes.extend(registry_without_service(setup));
    notes.extend(super::share_groups::notes(setup));
    notes.extend(super::unknown_targets(setup));
    notes.extend(super::zones::rack_without_selector(setup));
    notes.extend(super::other_brokers::ignored_priority(setup));
    let ids = setup.broker_ids.0.len();
    let brokers = setup.brokers;
    if ids > brokers.into() {
        notes.push(format!(
            "broker.ids has {ids} ids, but brokers is {brokers}: the last ids are not used"
        ));
    }
    for topic in setup
        .topics
        .iter()
        .filter(|topic| !topic.assignment.0.is_empty() && topic.placed_replicas(setup).is_none())
    {
        notes.push(format!(
            "replica.assignment does not fit the partitions, replicas or brokers of {}: the controller places its \
             replicas",
            topic.name
        ));
    }
    notes.extend(super::libraries::not_played(setup));
    notes.extend(RANGES.iter().filter_map(|range| range.note(setup)));
    notes
}

fn slow_records_without_effect(setup: &Setup) -> Option<String> {
    let other_brokers = [System::RabbitMq, System::Sqs, System::Pulsar];
    let has_other_consumers = other_brokers.iter().any(|system| setup.systems.has(*system));
    setup.groups.iter().find_map(|group| {
        let slow = group.application.slow_records.as_ref()?;
        if slow.processing_us <= group.application.processing_us {
            Some("slow.records has no effect: its time is not above processing.ms".to_owned())
        } else if has_other_consumers {
            Some("slow.records applies only to Kafka's consumers, not to those of other brokers".to_owned())
        } else {
            None
        }
    })
}

/// Like [`notes`], for a run in which a user takes these actions, too.
#[must_use]
pub fn notes_with_actions(setup: &Setup, actions: impl IntoIterator<Item = (Micros, Command)>) -> Vec<String> {
    let mut setup = Cow::Borrowed(setup);
    for action in actions {
        setup.to_mut().commands.push(action);
    }
    notes(&setup)
}

/// Warns if the topic's `min.insync.replicas`, at the start or by a command, is above its replication factor. It then
/// acts like the replication factor (KIP-966, `Partition.effectiveMinIsr`).
fn minimum_above_replicas(setup: &Setup, topic: &TopicSetup) -> Option<String> {
    let replicas = topic.replication_factor;
    let commands = setup.commands_for(setup.find_topic(&topic.name)?);
    let commanded = commands.filter_map(|(_, command)| match command {
        Command::MinInsyncReplicas(minimum) => Some(*minimum),
        _ => None,
    });
    let at_first = topic.min_insync_replicas.unwrap_or(setup.broker.min_insync_replicas);
    let minimum = commanded.fold(at_first, u8::max);
    if minimum <= replicas {
        return None;
    }

    let of = if setup.topics.len() > 1 {
        format!(" of {}", topic.name)
    } else {
        String::new()
    };
    let noun = if replicas == 1 { "replica" } else { "replicas" };
    Some(format!(
        "min.insync.replicas is {minimum}, but a partition{of} has {replicas} {noun}: it acts as {replicas}, here and \
         in Kafka"
    ))
}

/// Warns if `__consumer_offsets` needs more brokers than there are. This is a common mistake in a first Kafka cluster:
/// records can be written, but no group can read them.
fn offsets_without_brokers(setup: &Setup) -> Option<String> {
    let replicas = setup.broker.groups.offsets_topic_replication_factor;
    let brokers = setup.brokers;
    let has_groups = setup.groups.iter().any(|group| group.consumers > 0) || setup.share_consumer_count() > 0;
    if !has_groups || replicas <= brokers {
        return None;
    }
    let available = if brokers == 1 {
        "is 1".to_owned()
    } else {
        format!("are {brokers}")
    };
    Some(format!(
        "No group will read anything: __consumer_offsets needs {replicas} brokers, and there {available}. Set \
         offsets.topic.replication.factor to {brokers}"
    ))
}

/// Warns if `initTransactions()` can never succeed, or if `processing.guarantee` is set without an output topic.
fn no_transaction_begins(setup: &Setup) -> Option<String> {
    // Collect the `transaction.timeout.ms` of all transactional producers, first those of the applications.
    let mut timeouts = Vec::new();
    for (index, group) in setup.indexed_groups() {
        match (group.application.has_output(), group.application.guarantee) {
            (_, Guarantee::AtLeastOnce) => {}
            // A group without output may only have inherited the guarantee, so warn only if no group has output.
            (false, _) if setup.groups.iter().all(|other| !other.application.has_output()) => {
                return Some("processing.guarantee has no effect without an output.topic".to_owned());
            }
            (false, _) | (_, Guarantee::Outbox) => {}
            (_, Guarantee::ExactlyOnce) => {
                // An application's producer has the settings of the producers of its first input topic.
                timeouts.push(setup.topics[setup.topics_of(index)[0]].producer.transaction_timeout_us);
            }
        }
    }
    let producers = setup.topics.iter().map(|topic| &topic.producer);
    timeouts.extend(
        producers
            .filter(|one| !one.transactional_id.is_empty())
            .map(|one| one.transaction_timeout_us),
    );
    let longest = timeouts.into_iter().max()?;

    let config = &setup.broker.groups.transactions;
    let brokers = setup.brokers;
    if config.replication_factor > brokers {
        return Some(format!(
            "No transaction will begin: __transaction_state needs {} brokers. Set \
             transaction.state.log.replication.factor to {brokers}",
            config.replication_factor
        ));
    }
    (longest > config.max_timeout_us)
        .then(|| "No transaction will begin: transaction.timeout.ms is above transaction.max.timeout.ms".to_owned())
}

/// Warns that `failure.policy=spring-default` ignores `retry.delays.ms`, because it has its own backoff. This is not an
/// error, so that every lesson can be played with that policy.
fn delays_beside_preset(setup: &Setup) -> Option<String> {
    let mut applications = setup.groups.iter().map(|group| &group.application);
    applications
        .any(|one| one.policy == FailurePolicy::SpringDefault && one.delays != RetryDelays::default())
        .then(|| "failure.policy=spring-default does not use retry.delays.ms: seek-back does".to_owned())
}

/// Warns that `failure.policy=spring-default` retries at once, so there is no backoff to vary.
fn jitter_without_backoff(setup: &Setup) -> Option<String> {
    let mut applications = setup.groups.iter().map(|group| &group.application);
    applications
        .any(|one| one.policy == FailurePolicy::SpringDefault && one.jitter_percent > 0)
        .then(|| "retry.jitter.percent has no effect with failure.policy=spring-default: it has no backoff".to_owned())
}

/// Warns if `retry.backoff.ms` is above its maximum. Kafka's clients only log that, and use the maximum.
fn capped_backoff(setup: &Setup) -> Option<String> {
    let mut producers = setup.topics.iter().map(|topic| &topic.producer);
    producers
        .any(|producer| producer.retry_backoff_us > producer.longest_retry_backoff_us())
        .then(|| "retry.backoff.ms is above retry.backoff.max.ms, so each wait takes only that maximum".to_owned())
}

/// Warns if `disk.flush.ms` is set but nothing is ever flushed. This is not an error, because an action can set
/// `flush.messages` at any time.
fn nothing_is_flushed(setup: &Setup) -> Option<String> {
    let sets_it = |(_, command): &(_, Command)| match command {
        Command::Admin { value, .. } => ["flush.messages", "log.flush.interval.messages"]
            .iter()
            .any(|name| value.get(name).is_some()),
        _ => false,
    };
    let flushes = setup.broker.log_flush_messages.0.is_some()
        || setup.topics.iter().any(|topic| topic.log.flush_messages.0.is_some())
        || setup.commands.iter().any(sets_it);
    let setting = Setting::find("disk.flush.ms")?;
    (!flushes && setting.read(setup) != setting.default())
        .then(|| "disk.flush.ms has no effect until flush.messages or log.flush.interval.messages is set".to_owned())
}

/// Warns if there is a schema registry but no service that registers schemas. This is not an error, because the
/// registry still runs and has its topic.
fn registry_without_service(setup: &Setup) -> Option<String> {
    (setup.systems.has_registry && setup.systems.service_topic.is_empty())
        .then(|| "schema.registry has no effect on records without service.topic: no schema is registered".to_owned())
}

/// Warns if the brokers' heartbeat interval is more than half of their session timeout. Kafka only logs an error for
/// this and starts (`KafkaConfig`).
fn rare_heartbeats(setup: &Setup) -> Option<String> {
    let broker = &setup.broker;
    if broker.heartbeat_interval_us <= broker.session_timeout_us / 2 {
        return None;
    }
    let note = "broker.heartbeat.interval.ms is more than half of broker.session.timeout.ms: one lost heartbeat, and a \
                healthy broker counts as dead";
    Some(note.to_owned())
}

/// The range of a setting that brokers allow by default (`GroupCoordinatorConfig`, `ShareGroupConfig`).
struct Range {
    setting: &'static str,
    min: (u64, &'static str),
    max: (u64, &'static str),
}

const RANGES: [Range; 4] = [
    Range {
        setting: "group.consumer.session.timeout.ms",
        min: (45_000, "group.consumer.min.session.timeout.ms"),
        max: (60_000, "group.consumer.max.session.timeout.ms"),
    },
    Range {
        setting: "group.consumer.heartbeat.interval.ms",
        min: (5_000, "group.consumer.min.heartbeat.interval.ms"),
        max: (15_000, "group.consumer.max.heartbeat.interval.ms"),
    },
    Range {
        setting: "group.share.record.lock.duration.ms",
        min: (15_000, "group.share.min.record.lock.duration.ms"),
        max: (60_000, "group.share.max.record.lock.duration.ms"),
    },
    Range {
        setting: "group.share.delivery.count.limit",
        min: (2, "group.share.min.delivery.count.limit"),
        max: (10, "group.share.max.delivery.count.limit"),
    },
];

impl Range {
    /// Warns if the setting is outside the range that brokers allow by default, and names the broker setting for that
    /// bound.
    fn note(&self, setup: &Setup) -> Option<String> {
        let value = Setting::find(self.setting)?.read(setup);
        // The value may have up to three decimals, but the bounds are whole numbers.
        let thousandths = decimal::parse(&value, 3).ok()?;
        let (min, min_setting) = self.min;
        let (max, max_setting) = self.max;
        let bound = if thousandths < min * 1_000 {
            min_setting
        } else if thousandths > max * 1_000 {
            max_setting
        } else {
            return None;
        };
        let setting = self.setting;
        Some(format!(
            "{setting} is {value}: a broker starts with that only if {bound} is {value}, too"
        ))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_minimum_above_the_replication_factor_is_noted() {
        let mut setup = Setup::new(1, "topic");
        assert_eq!(notes(&setup), [""; 0]);
        setup.broker.min_insync_replicas = 4;
        assert!(notes(&setup)[0].starts_with("min.insync.replicas is 4, but a partition has 3 replicas: it acts as 3"));
        setup.broker.min_insync_replicas = 1;
        setup.commands = vec![(5, Command::MinInsyncReplicas(5))];
        assert!(notes(&setup)[0].contains("is 5"));
    }

    #[test]
    fn a_cluster_in_which_no_group_can_read_is_noted_with_a_solution() {
        let mut setup = Setup::new(1, "topic");
        (setup.brokers, setup.topics[0].replication_factor) = (1, 1);
        assert_eq!(
            notes(&setup),
            [
                "No group will read anything: __consumer_offsets needs 3 brokers, and there is 1. Set \
                 offsets.topic.replication.factor to 1"
            ]
        );
        setup.groups[0].consumers = 0;
        assert_eq!(notes(&setup), [""; 0]);
    }

    #[test]
    fn values_that_need_another_broker_setting_are_noted() {
        let mut setup = Setup::new(1, "topic");
        setup.broker.groups.consumer_session_timeout_us = 10_000_000;
        assert!(notes(&setup)[0].ends_with("only if group.consumer.min.session.timeout.ms is 10000, too"));
        setup.broker.groups.consumer_session_timeout_us = 45_000_000;
        setup.broker.heartbeat_interval_us = 5_000_000;
        assert!(notes(&setup)[0].contains("one lost heartbeat"));
    }
}
