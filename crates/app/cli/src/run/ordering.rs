//! Explains why a group has processed records out of order.

use partitura_engine::apps::application::{ApplicationConfig, ConsumerRole, WorkerOrder};
use partitura_engine::apps::workload::KeyRule;
use partitura_engine::client::producer::ProducerConfig;
use partitura_engine::setup::GroupSetup;
use partitura_engine::sim::Focus;
use partitura_engine::trace::{GroupHistory, SpanEnd};
use serde::Serialize;

pub(super) const COMPOUND_KEY: &str = "a compound key";
const DUPLICATES: &str = "duplicates";
const OLD_OWNER: &str = "an old owner that works on after a rebalance";
const ORDER_OF_WRITES: &str = "the order of the writes";

/// The number of records that were processed out of order for one cause.
#[derive(Debug, Serialize)]
pub(super) struct Reordered {
    pub(super) records: u64,
    /// The cause in a few words. If several fit, they are joined by "or".
    pub(super) cause: String,
}

impl Reordered {
    /// Splits a group's count of late records by cause. A record is late if it was processed after a later one of the
    /// same key.
    pub(super) fn all_in(group: Focus) -> Vec<Self> {
        let reads = group.reads();
        // Retry topics and redrives have counters of their own. The other late records are split in two: those of a
        // subject that has moved between partitions, and those that were reordered within one.
        let late_in_topic: u64 = reads.subjects.iter().map(|subject| subject.late_in_topic).sum();
        let causes_of_moves = causes_of_moved_keys(group);
        let subjects = reads.subjects.iter().zip(&group.writes().subjects);
        let late_after_move = subjects
            .filter(|(_, writes)| writes.partitions() > 1 && !causes_of_moves.is_empty())
            .map(|(reads, _)| reads.late_in_topic)
            .sum();

        let mut causes_in_partition = causes_within_a_partition(group);
        let effects = group.effects();
        // Duplicates cannot be the only cause if there are more late records than duplicates. The sink has either
        // `repeated` or `ignored` each duplicate.
        let late_in_partition = late_in_topic - late_after_move;
        if causes_in_partition == [DUPLICATES] && late_in_partition > effects.repeated + effects.ignored {
            causes_in_partition.push("a rewind to records that were left out");
            if group.topic().producers > 1 {
                causes_in_partition.push(ORDER_OF_WRITES);
            }
        }
        // A record of a moved subject can also be late for any cause within a partition.
        let causes_across_partitions = [causes_of_moves.clone(), causes_in_partition.clone()].concat();
        // No cause has been found, so name the likeliest: a removed member that has finished its poll, or else the
        // producers.
        if causes_in_partition.is_empty() {
            causes_in_partition.push(if has_lost_a_partition(group) {
                OLD_OWNER
            } else {
                ORDER_OF_WRITES
            });
        }

        // Ordered retries keep the order of a key within one partition. If they are on, a move must have played a part.
        let mut with_retry_topics = applications(group).filter(|it| it.tiers() > 0);
        let after_retry = if with_retry_topics.all(|it| it.keep_order) && !causes_of_moves.is_empty() {
            format!("a retry topic and {}", causes_of_moves.join(" or "))
        } else {
            "a retry topic".to_owned()
        };

        let counts = [
            (reads.late_after_retry, after_retry),
            (reads.late_after_redrive, "a redrive".to_owned()),
            (late_after_move, causes_across_partitions.join(" or ")),
            (late_in_partition, causes_in_partition.join(" or ")),
        ];
        counts
            .into_iter()
            .filter(|(records, _)| *records > 0)
            .map(|(records, cause)| Self { records, cause })
            .collect()
    }

    /// Returns the count of records that only records with other keys have overtaken, or `None` if there are none.
    pub(super) fn across_keys(group: Focus) -> Option<Self> {
        let records = group.reads().late_across_keys;
        let mut causes = Vec::new();
        if key_rules(group).any(KeyRule::has_salt) {
            causes.push("a salted key");
        }
        if key_rules(group).any(KeyRule::has_compound_key) {
            causes.push(COMPOUND_KEY);
        }
        let cause = causes.join(" or ");
        (records > 0).then_some(Self { records, cause })
    }

    /// Returns the count of the topic's share group with this index, or `None` if it has kept the order.
    pub(super) fn in_share_group(topic: Focus, index: usize) -> Option<Self> {
        let records = topic.writes().share.group(index)?.out_of_order;
        let mut cause = "a share group, which has no ordering".to_owned();
        if topic.groups().any(has_redriven_to_topic) {
            cause += ", or another group's redrive";
        }
        (records > 0).then_some(Self { records, cause })
    }
}

/// Whether the group has sent dead letters back to the main topic, where all other groups get them, too.
fn has_redriven_to_topic(group: Focus) -> bool {
    let mut settings = group.group_so_far();
    group.reads().retries.redriven > 0 && settings.any(|it| it.application.redrives_to() == ConsumerRole::Main)
}

/// The key rules that the topic had until the last late record. Later ones explain nothing.
fn key_rules(group: Focus<'_>) -> impl Iterator<Item = &KeyRule> {
    group.key_rules_until(group.reads().last_late_us)
}

/// The settings that the application had until the last late record.
fn applications(group: Focus<'_>) -> impl Iterator<Item = &ApplicationConfig> {
    let settings = group.group_during(0..=group.reads().last_late_us);
    settings.map(|group| &group.application)
}

/// Names what has sent the records of one key to several partitions. Empty if nothing has.
fn causes_of_moved_keys(group: Focus) -> Vec<&'static str> {
    if group.writes().subjects.iter().all(|writes| writes.partitions() <= 1) {
        return Vec::new();
    }
    let mut causes = Vec::new();
    if key_rules(group).any(|rule| *rule == KeyRule::None) {
        causes.push("records without a key");
    }
    if group.partition_count() > group.topic().partitions {
        causes.push("added partitions");
    }

    // Otherwise use a general cause. But a salted or compound key spreads its subject on purpose, and each of its keys
    // stays in one partition as long as the producers have the default partitioner.
    let mut producers = group.producer_during(0..=group.reads().last_late_us);
    let is_default = |it: &ProducerConfig| it.partitioners == [Default::default()] && !it.partitioner_ignore_keys;
    let is_spread_on_purpose = producers.all(is_default) && key_rules(group).any(KeyRule::spreads);
    if causes.is_empty() && !is_spread_on_purpose {
        causes.push("a key in several partitions");
    }
    causes
}

/// Whether a rebalance may have given a partition away while its old owner still had records of it in hand.
fn has_overlapping_owners(group: Focus) -> bool {
    let last_late_us = group.reads().last_late_us;
    let works_on = |settings: &GroupSetup| {
        let consumer = &settings.consumer;
        !consumer.rebalance_waits_for_work || settings.application.workers > 1 && consumer.commits_unfinished()
    };
    let mut rebalances = group.history().into_iter().flat_map(GroupHistory::rebalances);
    rebalances.any(|rebalance| rebalance.moved > 0 && rebalance.from_us <= last_late_us)
        && group.group_during(0..=last_late_us).any(works_on)
}

/// Whether a member was removed from the group before the last late record. After a pause, it finishes what it had polled.
fn has_lost_a_partition(group: Focus) -> bool {
    let mut spans = group.history().into_iter().flat_map(GroupHistory::spans);
    spans.any(|span| span.end == SpanEnd::Lost && span.until_us <= group.reads().last_late_us)
}

/// Names what in this run can reorder the records of one key in one partition.
fn causes_within_a_partition(group: Focus) -> Vec<&'static str> {
    let effects = group.effects();
    let workers_reorder = |application: &ApplicationConfig| {
        let keeps_order = match application.worker_order {
            WorkerOrder::Partition => true,
            // Ordering by key does not cover records without a key.
            WorkerOrder::Key => key_rules(group).all(|rule| *rule != KeyRule::None),
            WorkerOrder::None => false,
        };
        application.workers > 1 && !keeps_order
    };
    // Only the settings up to the last late record can explain anything.
    let mut producers = group.producer_during(0..=group.reads().last_late_us);
    let has_redriven = |other: Focus| other.group().name() != group.group().name() && has_redriven_to_topic(other);
    let candidates = [
        ("another group's redrive", group.groups().any(has_redriven)),
        ("parallel workers", applications(group).any(workers_reorder)),
        (OLD_OWNER, has_overlapping_owners(group)),
        // The sink has either `repeated` or `ignored` each duplicate.
        (DUPLICATES, effects.repeated + effects.ignored > 0),
        (
            "producer retries without idempotence",
            group.writes().retried > 0 && producers.any(|producer| !producer.is_idempotent()),
        ),
    ];
    candidates
        .into_iter()
        .filter(|(_, applies)| *applies)
        .map(|(cause, _)| cause)
        .collect()
}
