//! Finds the records that applications and systems have stored more than once.
//!
//! The ledger knows a producer's record by its ordinal. An application that repeats its work sends a new record with
//! the same content, so these count by their identity.

use crate::apps::application::Sink;
use crate::base::{NodeId, Offset, grown};
use crate::log::Log;
use crate::sim::Focus;

/// The records of one topic that do not come from its producers.
#[derive(Debug, Clone, Default)]
pub(super) struct Repeats {
    stored: Sink,
    twice: Sink,
    /// By partition: how far its log is read, and the records whose second copy is there.
    partitions: Vec<(Offset, u64)>,
}

impl Repeats {
    /// Whether the topic has such records. In a changelog, the same count can come again in another window.
    pub(super) fn are_possible(topic: Focus) -> bool {
        let mut writers = topic.setup.writers_of(topic.topic);
        topic.writes().relayed > 0 && !writers.any(|group| topic.setup.groups[group].application.stream.has_counts())
    }

    /// Reads the new records of a partition, up to the first open transaction.
    pub(super) fn read(&mut self, partition: u16, log: &Log) {
        let (read_to, twice) = grown(&mut self.partitions, partition.into());
        let end = log.last_stable(log.end());
        for entry in log.entries_between(*read_to, end) {
            // A dead letter that is sent back has headers, and is stored again on purpose.
            let is_other = matches!(entry.batch.producer, NodeId::Producer(_)) || !entry.batch.headers().is_empty();
            if is_other || log.is_aborted(entry) {
                continue;
            }
            for record in entry.batch.records() {
                if !self.stored.has(record.subject, record.sequence) {
                    self.stored.apply(record.subject, record.sequence, true);
                } else if !self.twice.has(record.subject, record.sequence) {
                    self.twice.apply(record.subject, record.sequence, true);
                    *twice += 1;
                }
            }
        }
        *read_to = end.max(*read_to);
    }

    /// By partition: the records that are there again.
    pub(super) fn by_partition(&self) -> impl Iterator<Item = u64> {
        self.partitions.iter().map(|(_, twice)| *twice)
    }
}
