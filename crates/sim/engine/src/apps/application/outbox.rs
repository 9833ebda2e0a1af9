//! The outbox of an application: a table in its own database, written together with the result of a record.

use crate::base::{Intervals, KeyId, PartitionId};
use crate::log::Record;
use std::collections::BTreeMap;

/// An outbox table: the records that wait to be published. The table outlives the application's processes.
#[derive(Debug, Clone, Default)]
pub(crate) struct OutboxTable {
    /// The sequence numbers of all records ever inserted, by input topic and subject. This acts as a unique index.
    inserted: BTreeMap<(usize, KeyId), Intervals>,
    /// The rows, each with the partition that its record came from. Bounded by one poll per consumer.
    rows: Vec<(PartitionId, Record)>,
}

impl OutboxTable {
    /// Inserts a row, unless the record was processed before. `input` is the index of its topic in `group.topics`.
    pub(crate) fn insert(&mut self, input: usize, from: PartitionId, record: Record) {
        let sequences = self.inserted.entry((input, record.subject)).or_default();
        let is_new = sequences.add(record.sequence..record.sequence + 1) > 0;
        if is_new {
            self.rows.push((from, record));
        }
    }

    /// Reassigns the row of a reprocessed record to the partition `from`, whose consumer then publishes it. With
    /// retries, the row can have come from another topic, whose consumer has no reason to publish again.
    pub(crate) fn take_over(&mut self, from: PartitionId, record: &Record) {
        if let Some((partition, _)) = self.rows.iter_mut().find(|(_, row)| row.id() == record.id()) {
            *partition = from;
        }
    }

    /// The rows that are not deleted yet.
    pub(crate) fn rows(&self) -> &[(PartitionId, Record)] {
        &self.rows
    }

    /// Deletes rows that are published. A process that dies just before this leaves them to be published again.
    pub(crate) fn delete(&mut self, published: &[(PartitionId, Record)]) {
        self.rows.retain(|row| !published.contains(row));
    }
}
