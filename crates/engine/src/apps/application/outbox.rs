//! The outbox of an application: a table in its own database, written together with the result of a record.

use crate::base::{Intervals, KeyId, PartitionId};
use crate::log::Record;
use std::collections::BTreeMap;

/// The records that wait to be published. The table outlives the application's processes.
#[derive(Debug, Clone, Default)]
pub struct OutboxTable {
    /// The records that were ever inserted, like a unique index: their sequence numbers, by subject.
    inserted: BTreeMap<KeyId, Intervals>,
    /// The rows, each with the partition that its record came from. Bounded by one poll per consumer.
    rows: Vec<(PartitionId, Record)>,
}

impl OutboxTable {
    /// Inserts a row, unless the record was processed before.
    pub fn insert(&mut self, from: PartitionId, record: Record) {
        if self
            .inserted
            .entry(record.subject)
            .or_default()
            .add(record.sequence..record.sequence + 1)
            > 0
        {
            self.rows.push((from, record));
        }
    }

    /// The rows that are not deleted yet.
    pub fn rows(&self) -> &[(PartitionId, Record)] {
        &self.rows
    }

    /// Deletes rows that are published. A process that dies just before this leaves them to be published again.
    pub fn delete(&mut self, published: &[(PartitionId, Record)]) {
        self.rows.retain(|row| !published.contains(row));
    }
}
