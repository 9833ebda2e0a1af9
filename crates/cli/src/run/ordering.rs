//! Explains why a group has processed records out of order.

use partitura_engine::apps::application::{ConsumerRole, WorkerOrder};
use partitura_engine::apps::workload::KeyRule;
use partitura_engine::sim::Focus;
use serde::Serialize;

/// The number of records that were processed out of order for one cause.
#[derive(Debug, Serialize)]
pub(super) struct Reordered {
    pub(super) records: u64,
    /// The cause in a few words. If several fit, they are joined by "or".
    pub(super) cause: String,
}

impl Reordered {
    /// Splits a group's count of records out of order by cause.
    pub(super) fn all_in(group: Focus) -> Vec<Self> {
        let reads = group.reads();
        let in_topic = reads.out_of_order - reads.late_after_retry - reads.late_after_redrive;
        let subjects = reads.subjects.iter().zip(&group.writes().subjects);
        let spread = subjects
            .filter(|(_, writes)| writes.partitions() > 1)
            .map(|(reads, _)| reads.late_in_topic)
            .sum();

        let mut in_partition = causes_within_a_partition(group);
        let across_partitions = [causes_of_spread(group), in_partition.clone()].concat();
        if in_partition.is_empty() {
            in_partition.push("the order of the writes");
        }

        // Ordered retries only keep the order of one key in one partition.
        let is_spread =
            group.key_rule().spreads() || group.writes().subjects.iter().any(|writes| writes.partitions() > 1);
        let after_retry = if group.group().application.keep_order && is_spread {
            format!("a retry topic and {}", causes_of_spread(group).join(" or "))
        } else {
            "a retry topic".to_owned()
        };

        let counts = [
            (reads.late_after_retry, after_retry),
            (reads.late_after_redrive, "a redrive".to_owned()),
            (spread, across_partitions.join(" or ")),
            (in_topic - spread, in_partition.join(" or ")),
        ];
        counts
            .into_iter()
            .filter(|(records, _)| *records > 0)
            .map(|(records, cause)| Self { records, cause })
            .collect()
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
    group.group().application.redrives_to() == ConsumerRole::Main && group.reads().retries.redriven > 0
}

/// Names what has sent the records of one key to several partitions.
fn causes_of_spread(group: Focus) -> Vec<&'static str> {
    let rules = [&group.topic().workload.key, group.key_rule()];
    let mut causes: Vec<&str> = rules
        .into_iter()
        .filter_map(|rule| match rule {
            KeyRule::Subject => None,
            KeyRule::None => Some("records without a key"),
            KeyRule::Salt { .. } | KeyRule::TimeSalt { .. } => Some("a salted key"),
            KeyRule::Compound { .. } => Some("a compound key"),
        })
        .collect();
    causes.dedup();

    if group.partition_count() > group.topic().partitions {
        causes.push("added partitions");
    }
    if causes.is_empty() {
        causes.push("a key in several partitions");
    }
    causes
}

/// Names what in this run can reorder the records of one partition.
fn causes_within_a_partition(group: Focus) -> Vec<&'static str> {
    let application = &group.group().application;
    let effects = group.effects();
    let workers_keep_order = match application.worker_order {
        WorkerOrder::Partition => true,
        WorkerOrder::Key => !group.key_rule().spreads(),
        WorkerOrder::None => false,
    };
    let has_redriven = |other: Focus| other.group().name() != group.group().name() && has_redriven_to_topic(other);
    let candidates = [
        ("another group's redrive", group.groups().any(has_redriven)),
        ("parallel workers", application.workers > 1 && !workers_keep_order),
        ("duplicates", effects.repeated + effects.ignored > 0),
        (
            "producer retries without idempotence",
            group.writes().retried > 0 && !group.topic().producer.is_idempotent(),
        ),
    ];
    candidates
        .into_iter()
        .filter(|(_, applies)| *applies)
        .map(|(cause, _)| cause)
        .collect()
}
