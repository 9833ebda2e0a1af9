//! The transactions of a run, read from the committed records of all partitions. It does not use the brokers' own
//! producer state, which is what the invariants test.

use crate::PartitionHistory;
use partitura_engine::base::{Offset, PartitionId, ProducerEpoch, ProducerId};
use partitura_engine::log::{CoordinatorRecord, LogEntry, Marker, TransactionMetadata};
use std::collections::BTreeMap;

/// The part of a transaction in one partition.
#[derive(Debug, Clone)]
pub(super) struct Part {
    pub(super) partition: PartitionId,
    pub(super) producer_id: ProducerId,
    /// Its batches; at least one.
    pub(super) batches: Vec<LogEntry>,
}

impl Part {
    pub(super) fn first_offset(&self) -> Offset {
        self.batches[0].base_offset
    }

    /// The lowest producer epoch of its batches.
    pub(super) fn epoch(&self) -> ProducerEpoch {
        let epochs = self
            .batches
            .iter()
            .filter_map(|entry| Some(entry.batch.sequence?.epoch));
        epochs.min().unwrap_or(0)
    }
}

/// What the committed records say about transactions.
#[derive(Debug, Clone, Default)]
pub(super) struct Transactions {
    /// Number of batches that were read, by partition.
    read: BTreeMap<PartitionId, usize>,
    open: BTreeMap<(PartitionId, ProducerId), Part>,
    /// For each batch of an ended transaction: whether it was committed.
    outcomes: BTreeMap<(PartitionId, Offset), bool>,
    /// The coordinators' decisions, by the producer id and epoch of their markers. Before `transaction.version` 2, many
    /// transactions have one epoch, and the last one counts.
    decisions: BTreeMap<(ProducerId, ProducerEpoch), bool>,
    /// The parts that got their marker in the last step.
    pub(super) ended: Vec<(Part, Marker)>,
    /// The states that coordinators stored in the last step.
    pub(super) states: Vec<TransactionMetadata>,
    /// Whether committed records of any partition may be lost. Then Kafka promises nothing.
    pub(super) is_void: bool,
}

impl Transactions {
    /// Reads the batches that were committed since the last call.
    pub(super) fn update(&mut self, partitions: &BTreeMap<PartitionId, PartitionHistory>) {
        self.ended.clear();
        self.states.clear();
        self.is_void |= partitions.values().any(PartitionHistory::may_lack_records);
        if self.is_void {
            return;
        }
        for (partition, history) in partitions {
            let committed = history.committed();
            let from = std::mem::replace(self.read.entry(*partition).or_default(), committed.len());
            committed[from..].iter().for_each(|entry| self.add(*partition, entry));
        }
    }

    fn add(&mut self, partition: PartitionId, entry: &LogEntry) {
        for record in entry.batch.coordinator_records() {
            if let CoordinatorRecord::Transaction {
                metadata: Some(state), ..
            } = record
            {
                self.decisions.extend(
                    state
                        .decision()
                        .map(|commit| ((state.producer_id, state.epoch), commit)),
                );
                self.states.push(state.clone());
            }
        }
        let Some(producer_id) = entry.batch.transaction() else {
            return;
        };
        let Some(marker) = entry.batch.marker() else {
            let new = || Part {
                partition,
                producer_id,
                batches: Vec::new(),
            };
            return self
                .open
                .entry((partition, producer_id))
                .or_insert_with(new)
                .batches
                .push(entry.clone());
        };
        if let Some(part) = self.open.remove(&(partition, producer_id)) {
            let outcomes = part
                .batches
                .iter()
                .map(|batch| ((partition, batch.base_offset), marker.commit));
            self.outcomes.extend(outcomes);
            self.ended.push((part, marker));
        }
    }

    /// The parts without a marker.
    pub(super) fn open(&self) -> impl Iterator<Item = &Part> {
        self.open.values().filter(|_| !self.is_void)
    }

    /// Whether the batch at this offset belongs to an aborted transaction.
    pub(super) fn is_aborted(&self, partition: PartitionId, base_offset: Offset) -> bool {
        !self.is_void && self.outcomes.get(&(partition, base_offset)) == Some(&false)
    }

    /// Whether the coordinator has decided to commit the transaction of this marker; `None` if it has decided nothing.
    pub(super) fn decision(&self, marker: Marker) -> Option<bool> {
        self.decisions.get(&(marker.producer_id, marker.epoch)).copied()
    }
}
