//! Finds the records that applications and systems have stored more than once.
//!
//! The ledger identifies a producer's record by its ordinal. An application that repeats its work sends a new record
//! with the same content, so these records are compared by subject and sequence number.

use crate::apps::application::Sink;
use crate::base::{NodeId, Offset, grown};
use crate::log::Log;
use crate::sim::Focus;
use smart_default::SmartDefault;

/// Finds duplicates among the records that applications and systems, not the topic's own producers, have written to one
/// topic.
#[derive(Debug, Clone, Default)]
pub(super) struct ApplicationDuplicates {
    stored: Sink,
    twice: Sink,
    /// For each partition, by its index.
    partitions: Vec<PartitionDuplicates>,
}

#[derive(Debug, Clone, SmartDefault)]
struct PartitionDuplicates {
    /// The offset up to which the partition's log is read.
    #[default(Offset::ZERO)]
    read_to: Offset,
    /// The number of records whose first duplicate is in the partition.
    duplicates: u64,
}

impl ApplicationDuplicates {
    /// Whether applications or systems write to the topic, and their duplicates can be detected. They cannot in a
    /// changelog, where the same count can recur in another window.
    pub(super) fn are_possible(topic: Focus) -> bool {
        let mut writers = topic.setup.writers_of(topic.topic);
        topic.writes().relayed > 0 && !writers.any(|group| topic.setup.groups[group].application.stream.has_counts())
    }

    /// Reads the new records of a partition, up to the first open transaction, and counts those that an application or
    /// a system has stored before.
    pub(super) fn read(&mut self, partition: u16, log: &Log) {
        // `grown` extends the list up to this partition.
        let PartitionDuplicates { read_to, duplicates } = grown(&mut self.partitions, partition.into());
        let end = log.last_stable(log.end());
        for entry in log.scan_between(*read_to, end) {
            // The ledger audits the topic's own producers. A redriven dead letter has headers, and is stored again on
            // purpose.
            let is_other = matches!(entry.batch.producer, NodeId::Producer(_)) || !entry.batch.headers().is_empty();
            if is_other || log.is_aborted(&entry) {
                continue;
            }
            for record in entry.batch.records() {
                // `stored` and `twice` serve only as sets: `apply` inserts, and its flag does not matter. A record
                // counts once, however often it recurs.
                if !self.stored.has(record.subject, record.sequence) {
                    self.stored.apply(record.subject, record.sequence, true);
                } else if !self.twice.has(record.subject, record.sequence) {
                    self.twice.apply(record.subject, record.sequence, true);
                    *duplicates += 1;
                }
            }
        }
        *read_to = end.max(*read_to);
    }

    /// The number of duplicated records in each partition.
    pub(super) fn by_partition(&self) -> impl Iterator<Item = u64> {
        self.partitions.iter().map(|partition| partition.duplicates)
    }
}
