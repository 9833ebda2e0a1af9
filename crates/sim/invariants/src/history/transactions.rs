//! The transactions of a run, read from the committed records of all partitions. It does not use the brokers' own
//! producer state, which is what the invariants test.

use crate::Waiver;
use partitura_engine::base::{NodeId, Offset, PartitionId, ProducerEpoch, ProducerId};
use partitura_engine::log::{CoordinatorRecord, LogEntry, Marker, TransactionMetadata};
use partitura_engine::trace::{Event, Fact};
use partitura_engine::wire::Api;
use std::collections::{BTreeMap, BTreeSet};

/// The batches that one transaction has written to one partition.
#[derive(Debug, Clone)]
pub(crate) struct TransactionPart {
    pub(crate) partition: PartitionId,
    pub(crate) producer_id: ProducerId,
    /// The part's batches; at least one.
    pub(crate) batches: Vec<LogEntry>,
}

impl TransactionPart {
    pub(crate) fn first_offset(&self) -> Offset {
        self.batches[0].base_offset
    }

    /// The lowest producer epoch of its batches.
    pub(crate) fn epoch(&self) -> ProducerEpoch {
        let epochs = self
            .batches
            .iter()
            .filter_map(|entry| Some(entry.batch.sequence()?.epoch));
        epochs.min().unwrap_or(0)
    }
}

/// The state of all transactions, read from the committed records.
#[derive(Debug, Clone, Default)]
pub(crate) struct Transactions {
    /// Whether each transaction has an epoch of its own (`transaction.version` 2).
    bumps_epochs: bool,
    /// Whether some transactions may have their own epoch, because `transaction.version` is 2 for at least a part of
    /// the run.
    may_bump_epochs: bool,
    open: BTreeMap<(PartitionId, ProducerId), TransactionPart>,
    /// The markers that the coordinators have decided on: partition, producer id, epoch, and whether it commits. Before
    /// `transaction.version` 2, many transactions have one epoch.
    decided: BTreeSet<(PartitionId, ProducerId, ProducerEpoch, bool)>,
    /// For each producer id: its partition of `__transaction_state`, and the decision in progress, if any (`true` for
    /// commit).
    coordinated: BTreeMap<ProducerId, (PartitionId, Option<bool>)>,
    /// The partitions of `__transaction_state` that may lack committed records.
    lost: BTreeMap<PartitionId, Waiver>,
    /// The producer ids that each client has written with.
    producer_ids: BTreeSet<(NodeId, ProducerId)>,
    /// The broker from which each client awaits the response to `EndTxn` or `TxnOffsetCommit`.
    awaited: BTreeMap<NodeId, NodeId>,
    /// The clients whose request or marker may have ended up in a later transaction.
    late: BTreeSet<NodeId>,
    /// The transactions that got their marker in the last step, with one entry for each partition.
    pub(crate) ended: Vec<(TransactionPart, Marker)>,
    /// The states that coordinators stored in the last step.
    pub(crate) states: Vec<TransactionMetadata>,
}

impl Transactions {
    pub(super) fn new(levels: &std::ops::RangeInclusive<u8>) -> Self {
        Self {
            bumps_epochs: *levels.start() >= 2,
            may_bump_epochs: *levels.end() >= 2,
            ..Self::default()
        }
    }

    /// Whether a transaction may have an epoch of its own (`transaction.version` 2).
    pub(crate) fn may_bump_epochs(&self) -> bool {
        self.may_bump_epochs
    }

    /// Records a client that disconnects while `EndTxn` or `TxnOffsetCommit` is in flight. The broker may still handle
    /// the request, and only a new epoch for each transaction protects the next one from it (KIP-890).
    pub(super) fn note_event(&mut self, event: &Event) {
        // With `transaction.version` 2, each transaction has its own epoch.
        if self.bumps_epochs {
            return;
        }
        match event.fact {
            Fact::Sent(sent) if !sent.response && matches!(sent.api, Api::EndTxn | Api::TxnOffsetCommit) => {
                self.awaited.insert(event.node, sent.to);
            }
            Fact::CallReturned { .. } => _ = self.awaited.remove(&event.node),
            Fact::Disconnected { from } if self.awaited.get(&event.node) == Some(&from) => {
                // The client's request may now end up in a later transaction.
                self.late.insert(event.node);
            }
            _ => {}
        }
    }

    /// Notes that a partition of `__transaction_state` may lack committed records.
    pub(super) fn note_loss(&mut self, partition: PartitionId, why: Waiver) {
        self.lost.insert(partition, why);
    }

    /// Applies a committed batch. If the batch is a marker, returns the part of the transaction that it ends.
    pub(super) fn note(&mut self, partition: PartitionId, entry: &LogEntry) -> Option<&TransactionPart> {
        // A batch of `__transaction_state` has the coordinator's states and decisions.
        for record in entry.batch.coordinator_records() {
            if let CoordinatorRecord::Transaction {
                metadata: Some(state), ..
            } = record
            {
                self.note_state(partition, state);
            }
        }

        // A transactional batch joins its producer's open part: what the transaction has written to this partition.
        let producer_id = entry.batch.transaction()?;
        let Some(marker) = entry.batch.marker() else {
            let new = || TransactionPart {
                partition,
                producer_id,
                batches: Vec::new(),
            };
            let part = self.open.entry((partition, producer_id)).or_insert_with(new);
            part.batches.push(entry.clone());
            self.producer_ids.insert((entry.batch.producer, producer_id));
            return None;
        };

        let part = self.open.remove(&(partition, producer_id))?;
        // A coordinator resends a marker if it gets no response. The duplicate can arrive after the next transaction
        // has begun. It then differs from the decision in progress, and the producer's clients are noted as `late`.
        let decision = self.coordinated.get(&producer_id).and_then(|(_, decision)| *decision);
        if !self.bumps_epochs && decision != Some(marker.commit) {
            let clients = self.producer_ids.iter().filter(|(_, id)| *id == producer_id);
            self.late.extend(clients.map(|(client, _)| *client));
        }
        let (ended_part, _) = &*self.ended.push_mut((part, marker));
        Some(ended_part)
    }

    fn note_state(&mut self, log: PartitionId, state: &TransactionMetadata) {
        self.coordinated.insert(state.producer_id, (log, state.decision()));
        if let Some(commit) = state.decision() {
            let marker = |partition: &PartitionId| (*partition, state.producer_id, state.epoch, commit);
            self.decided.extend(state.partitions.iter().map(marker));
        }
        self.states.push(state.clone());
    }

    /// Returns the transactions that have no marker yet, with one entry for each partition. In a partition that has
    /// lost records, they stay open for ever.
    pub(crate) fn open(&self) -> impl Iterator<Item = &TransactionPart> {
        self.open.values()
    }

    /// Whether a coordinator has decided to write this marker to this partition.
    pub(crate) fn is_decided(&self, partition: PartitionId, marker: Marker) -> bool {
        self.decided
            .contains(&(partition, marker.producer_id, marker.epoch, marker.commit))
    }

    /// Returns the waiver, if any, under which the coordinator of this producer id may have forgotten its transactions.
    /// An id without committed state can only belong to a coordinator that has lost records.
    pub(crate) fn coordinator_loss(&self, producer_id: ProducerId) -> Option<Waiver> {
        match self.coordinated.get(&producer_id) {
            Some((log, _)) => self.lost.get(log).copied(),
            None => self.lost.values().next().copied(),
        }
    }

    /// Returns the waiver, if any, under which the coordinator of one of this client's producer ids may have forgotten
    /// its transactions.
    pub(crate) fn coordinator_loss_of(&self, client: NodeId) -> Option<Waiver> {
        let mut ids = self.producer_ids.range((client, 0)..=(client, ProducerId::MAX));
        ids.find_map(|(_, id)| self.coordinator_loss(*id))
    }

    /// Returns the waiver, if any, under which the transactions in the logs may differ from those that the clients
    /// selected by `is_meant` began and ended.
    pub(crate) fn waiver_of(&self, is_meant: impl Fn(NodeId) -> bool) -> Option<Waiver> {
        let mut ids = self.producer_ids.iter().filter(|(client, _)| is_meant(*client));
        let is_late = || self.late.iter().any(|client| is_meant(*client));
        ids.find_map(|(_, id)| self.coordinator_loss(*id))
            .or_else(|| is_late().then_some(Waiver::LateRequest))
    }
}
