//! The transaction coordinator (KIP-98, `TransactionStateManager`): it decides whether a transaction commits.
//!
//! A transaction ends in two steps. The coordinator writes its decision to `__transaction_state` and answers the
//! producer. Only then does its broker send a marker to each partition, and when all have it, the coordinator writes
//! that the transaction is complete. So a commit returns before any record of it can be read.

mod config;
mod rules;

pub(crate) use config::{TransactionConfig, transaction_settings};

use super::records::{AfterWrite, batch_of, length};
use super::runtime::{CoordinatorWriteEvent, OFFSETS_TOPIC, Shard, ShardContext, TRANSACTIONS_TOPIC, partition_of};
use crate::base::{ErrorCode, EventId, Offset, PartitionId, ProducerId};
use crate::log::{CoordinatorRecord, LogEntry, TransactionMetadata, TransactionState};
use crate::node::{Alarm, CoordinatorTimer, ReplyTo};
use crate::trace::{Fact, FenceProducerWhy};
use crate::wire::{
    AddPartitionsRequest, Api, Feature, RequestBody, ResponseBody, TransactionResponse, TransactionalId,
};
use std::collections::BTreeMap;

/// The size in bytes of a `TransactionLogKey` without the id, plus a `TransactionLogValue` without partitions.
const RECORD_BYTES: u32 = 4 + 2 + 8 + 2 + 4 + 1 + 4 + 8 + 8;
/// The size in bytes of one partition in a `TransactionLogValue`.
const PARTITION_BYTES: u32 = 8;
/// The backoff before the coordinator retries a failed write.
const RETRY_US: u64 = 100_000;

/// The transactional ids of a coordinator. Bounded by the producers that were started within
/// `transactional.id.expiration.ms`.
#[derive(Debug, Clone, Default)]
pub(crate) struct TransactionShard {
    config: TransactionConfig,
    ids: BTreeMap<TransactionalId, Entry>,
    /// An unused producer id from the broker's block.
    pub(crate) spare_id: Option<ProducerId>,
    timeouts: Alarm,
    expirations: Alarm,
    retries: Alarm,
}

#[derive(Debug, Clone)]
struct Entry {
    /// The transactional id's partition of `__transaction_state`.
    partition: PartitionId,
    /// The state of the transactional id; `None` until its first state is committed.
    metadata: Option<TransactionMetadata>,
    /// Whether a new state is being written (`pendingState`).
    is_writing: bool,
    /// Whether the state is known to be committed. A state loaded from the log may not be.
    is_settled: bool,
    /// Whether the cluster had `transaction.version` 2 when the last transaction began. A running producer switches to
    /// that protocol at the end of the first such transaction.
    began_with_2: bool,
    /// The event of the last change.
    event: EventId,
}

/// A transaction that the coordinator has decided to commit or abort, and whose partitions still need markers.
#[derive(Debug, Clone, Copy)]
pub(crate) struct DecidedTransaction<'a> {
    pub(crate) id: &'a TransactionalId,
    pub(crate) partition: PartitionId,
    pub(crate) metadata: &'a TransactionMetadata,
    pub(crate) event: EventId,
}

impl Shard for TransactionShard {
    fn topic(&self) -> &'static str {
        TRANSACTIONS_TOPIC
    }

    fn key<'r>(&self, body: &'r RequestBody) -> Option<&'r str> {
        id_of(body).map(|id| &**id)
    }

    fn refusal(&self, body: &RequestBody, error: ErrorCode) -> ResponseBody {
        ResponseBody::with_error(body.api(), error)
    }

    /// Handles a request about a transactional id. If its state changes, the response waits until that is committed.
    fn on_request(&mut self, partition: PartitionId, reply_to: ReplyTo, body: RequestBody, turn: &mut ShardContext) {
        let Some(id) = id_of(&body) else { return };
        let api = body.api();
        // A state loaded from the log may be uncommitted, so write it again before responding. Otherwise a leader could
        // accept records for a transaction that the next coordinator does not know.
        let unsettled = self.ids.get(id).filter(|entry| !entry.is_settled);
        let unsettled = unsettled.and_then(|entry| entry.metadata.clone());
        match self.next_for(id, &body, turn).map(|next| next.or(unsettled)) {
            Err(error) => turn.reply(reply_to, ResponseBody::with_error(api, error)),
            Ok(None) => turn.reply(reply_to, self.success(api, id, self.describe(id), turn)),
            Ok(Some(next)) => {
                // If InitTransactions leads to a decision, it aborts the previous producer's transaction. The new
                // producer retries until that is done.
                let response = if api == Api::InitTransactions && next.decision().is_some() {
                    ResponseBody::with_error(api, ErrorCode::ConcurrentTransactions)
                } else {
                    self.success(api, id, Some(&next), turn)
                };
                let is_open = |known: &TransactionMetadata| known.state == TransactionState::Ongoing;
                // Unless a transaction is open, the next may begin now. Note whether it does so under
                // `transaction.version` 2.
                if let Some(entry) = self.ids.get_mut(id)
                    && !entry.metadata.as_ref().is_some_and(is_open)
                {
                    entry.began_with_2 = bumps_epoch(turn);
                }
                self.write(id, partition, Some(next), Some((reply_to, response)), turn);
            }
        }
    }

    /// Runs a periodic check on all transactional ids: aborts transactions that have timed out, removes expired ids, or
    /// continues decided transactions. Skips an id whose state is being written.
    fn on_timer(&mut self, timer: CoordinatorTimer, turn: &mut ShardContext) {
        let now = turn.ctx.now();
        let alarm = match timer {
            CoordinatorTimer::TransactionTimeouts => &mut self.timeouts,
            CoordinatorTimer::TransactionalIdExpiration => &mut self.expirations,
            CoordinatorTimer::TransactionRetry => &mut self.retries,
            _ => return,
        };
        // Ignore a stale timer.
        if !alarm.rang(now) {
            return;
        }
        let cause = turn.ctx.cause();
        for (id, entry) in self.ids.clone() {
            if entry.is_writing {
                continue;
            }
            let Some(known) = entry.metadata else {
                continue;
            };
            turn.ctx.set_cause(entry.event);
            let is_open = known.state == TransactionState::Ongoing;
            let is_idle = !is_open && known.decision().is_none();
            match timer {
                CoordinatorTimer::TransactionTimeouts if is_open && known.started_us + known.timeout_us < now => {
                    let next = self.fence(&known, FenceProducerWhy::Timeout, turn);
                    self.write(&id, entry.partition, Some(next), None, turn);
                }
                // Writing `None` as the state removes the id. The second `None` is the response: no request waits.
                CoordinatorTimer::TransactionalIdExpiration
                    if is_idle && known.updated_us + self.config.id_expiration_us <= now =>
                {
                    self.write(&id, entry.partition, None, None, turn);
                }
                // Take a decided transaction a step further, in case its last write has failed or it was just loaded.
                _ => self.advance(&id, turn),
            }
        }
        turn.ctx.set_cause(cause);
        self.schedule_checks(turn);
    }

    /// Restores the transactional ids of a partition of `__transaction_state`. The last record of an id counts, and one
    /// without metadata is a tombstone.
    fn load(&mut self, partition: PartitionId, log: &mut dyn Iterator<Item = LogEntry>, turn: &mut ShardContext) {
        for record in log.flat_map(|entry| entry.batch.coordinator_records().to_vec()) {
            match &record {
                CoordinatorRecord::Transaction { id, metadata: None } => _ = self.ids.remove(id),
                CoordinatorRecord::Transaction { id, metadata } => {
                    let entry = Entry {
                        metadata: metadata.clone(),
                        ..Entry::new(partition, turn.ctx.cause())
                    };
                    self.ids.insert(id.clone(), entry);
                }
                _ => {}
            }
        }

        // The retry timer finishes the transactions that the previous coordinator had decided.
        if self.ids.values().any(|entry| entry.partition == partition) {
            self.retries
                .arm(turn.ctx.now(), CoordinatorTimer::TransactionRetry, turn.ctx);
        }
        self.schedule_checks(turn);
    }

    fn unload(&mut self, partition: PartitionId, turn: &mut ShardContext) {
        self.ids.retain(|_, entry| entry.partition != partition);
        turn.fail_writes(partition);
    }

    /// Handles the result of writing the next state of a transactional id. The state takes effect only now, once it is
    /// committed. After a failure the old state stays.
    fn stored(&mut self, write: &mut CoordinatorWriteEvent, result: Result<(), ErrorCode>, turn: &mut ShardContext) {
        let AfterWrite::Transaction { id, next } = &write.then else {
            return;
        };
        let Some(entry) = self.ids.get_mut(id) else { return };
        entry.is_writing = false;
        match (result, next) {
            (Ok(()), Some(next)) => {
                let changed = Fact::TransactionChanged {
                    producer_id: next.producer_id,
                    epoch: next.epoch,
                    state: next.state,
                    partitions: next.partitions.len() as u32,
                };
                entry.event = turn.ctx.record_as_cause(changed);
                entry.metadata = Some((**next).clone());
                // The state is now known to be committed, so a decided transaction can go on.
                entry.is_settled = true;
                self.advance(id, turn);
            }
            (Ok(()), None) => {
                // The tombstone of an expired id is committed.
                let producer_id = self
                    .ids
                    .remove(id)
                    .and_then(|entry| entry.metadata)
                    .map_or(0, |known| known.producer_id);
                turn.ctx.record(Fact::TransactionalIdExpired { producer_id });
            }
            // The first write of the id has failed, so there is no state to go back to.
            (Err(_), _) if entry.metadata.is_none() => _ = self.ids.remove(id),
            // The retry timer takes a decided transaction further.
            (Err(_), _) => self
                .retries
                .arm(turn.ctx.now() + RETRY_US, CoordinatorTimer::TransactionRetry, turn.ctx),
        }
    }
}

impl Entry {
    fn new(partition: PartitionId, event: EventId) -> Self {
        Self {
            partition,
            metadata: None,
            is_writing: false,
            is_settled: false,
            began_with_2: false,
            event,
        }
    }
}

impl TransactionShard {
    pub(super) fn new(config: TransactionConfig) -> Self {
        Self {
            config,
            ..Self::default()
        }
    }

    /// The committed state of an id (DescribeTransactions).
    pub(super) fn describe(&self, id: &str) -> Option<&TransactionMetadata> {
        self.all()
            .find(|(known, _)| ***known == *id)
            .map(|(_, metadata)| metadata)
    }

    pub(super) fn all(&self) -> impl Iterator<Item = (&TransactionalId, &TransactionMetadata)> {
        self.ids
            .iter()
            .filter_map(|(id, entry)| Some((id, entry.metadata.as_ref()?)))
    }

    /// The transactions whose markers may be sent.
    pub(crate) fn decided(&self) -> impl Iterator<Item = DecidedTransaction<'_>> {
        self.ids.iter().filter_map(|(id, entry)| {
            let metadata = entry.metadata.as_ref()?;
            if !entry.is_settled || metadata.decision().is_none() {
                return None;
            }
            Some(DecidedTransaction {
                id,
                partition: entry.partition,
                metadata,
                event: entry.event,
            })
        })
    }

    /// Records that a transaction's markers have been written to these partitions. Ignored unless `decision` is still
    /// the event of its [`DecidedTransaction`].
    pub(super) fn marked(
        &mut self,
        id: &TransactionalId,
        decision: EventId,
        partitions: &[PartitionId],
        turn: &mut ShardContext,
    ) {
        let entry = self.ids.get_mut(id).filter(|entry| entry.event == decision);
        if let Some(known) = entry.and_then(|entry| entry.metadata.as_mut()) {
            known.partitions.retain(|partition| !partitions.contains(partition));
            self.advance(id, turn);
        }
    }

    /// Validates a request, and returns the state that it leads to, or `None` if the state stays as it is.
    fn next_for(&mut self, id: &TransactionalId, body: &RequestBody, turn: &mut ShardContext) -> rules::Next {
        let entry = self.ids.get(id);
        let known = entry.and_then(|entry| entry.metadata.as_ref());
        let timeouts = 1..=self.config.max_timeout_us;
        if id.is_empty() {
            return Err(ErrorCode::InvalidRequest);
        }
        if matches!(body, RequestBody::InitTransactions(init) if !timeouts.contains(&init.timeout_us)) {
            return Err(ErrorCode::InvalidTransactionTimeout);
        }
        // A transactional id changes one step at a time, so the client retries until the pending write or the markers
        // are done.
        let is_writing = entry.is_some_and(|entry| entry.is_writing);
        let awaits_markers = known.is_some_and(|known| known.decision().is_some());
        if is_writing || awaits_markers {
            return Err(ErrorCode::ConcurrentTransactions);
        }

        let now = turn.ctx.now();
        match (body, known) {
            // The producer still uses the protocol of `transaction.version` 2, but the feature was lowered to 0. Level
            // 1 is not refused, because a real producer kept working there.
            (RequestBody::AddPartitionsToTxn(request), _)
                if request.producer.bumps_epoch
                    && turn
                        .image
                        .features
                        .is_some_and(|levels| !levels.has(Feature::Transaction)) =>
            {
                Err(ErrorCode::UnsupportedVersion)
            }
            // A new producer fences the one whose transaction is open. A producer that names an outdated id or epoch
            // has been fenced itself.
            (RequestBody::InitTransactions(init), Some(known)) if known.state == TransactionState::Ongoing => {
                if init
                    .current
                    .is_some_and(|current| current != (known.producer_id, known.epoch))
                {
                    return Err(ErrorCode::ProducerFenced);
                }
                Ok(Some(self.fence(known, FenceProducerWhy::NewProducer, turn)))
            }
            (RequestBody::InitTransactions(init), _) => rules::init(known, init, &mut self.spare_id),
            (RequestBody::AddPartitionsToTxn(request), Some(known)) => rules::add_partitions(known, request, now),
            (RequestBody::AddOffsetsToTxn(request), Some(known)) => {
                // This adds the group's partition of `__consumer_offsets` to the transaction, like any other.
                let partition = partition_of(&request.group, OFFSETS_TOPIC, turn.image);
                let request = AddPartitionsRequest {
                    producer: request.producer.clone(),
                    partitions: vec![partition.ok_or(ErrorCode::CoordinatorLoadInProgress)?],
                    verify_only: false,
                };
                rules::add_partitions(known, &request, now)
            }
            (RequestBody::EndTxn(request), Some(known)) => rules::end(known, request, &mut self.spare_id),
            // Only InitTransactions may name an unknown transactional id.
            _ => Err(ErrorCode::InvalidProducerIdMapping),
        }
    }

    /// Records the fencing in the trace, and returns the state that aborts the open transaction with the next epoch.
    fn fence(
        &self,
        known: &TransactionMetadata,
        why: FenceProducerWhy,
        turn: &mut ShardContext,
    ) -> TransactionMetadata {
        let producer_id = known.producer_id;
        let epoch = known.epoch;
        turn.ctx.record_as_cause(Fact::ProducerFenced {
            producer_id,
            epoch,
            why,
        });
        rules::fence(known, bumps_epoch(turn))
    }

    /// Builds the response to a request that has succeeded, with the producer id and epoch for the next transaction.
    fn success(&self, api: Api, id: &str, metadata: Option<&TransactionMetadata>, turn: &ShardContext) -> ResponseBody {
        let (producer_id, epoch) = metadata.map_or((0, 0), rules::next_identity);
        let response = TransactionResponse {
            error: ErrorCode::None,
            producer_id,
            epoch,
            // This tells the producer to use the protocol of `transaction.version` 2. A running producer switches only
            // at the end of a transaction that began under that version.
            bumps_epoch: bumps_epoch(turn)
                && (api != Api::EndTxn || self.ids.get(id).is_some_and(|entry| entry.began_with_2)),
        };
        match api {
            Api::InitTransactions => ResponseBody::InitTransactions(response),
            Api::EndTxn => ResponseBody::EndTxn(response),
            _ => ResponseBody::with_error(api, ErrorCode::None),
        }
    }

    /// Completes a decided transaction once all its markers are written. A decision loaded from the log is first
    /// written again: it may be uncommitted, and the next coordinator could then decide otherwise.
    fn advance(&mut self, id: &TransactionalId, turn: &mut ShardContext) {
        let Some(entry) = self.ids.get(id).filter(|entry| !entry.is_writing) else {
            return;
        };
        let next = match entry.metadata.as_ref().filter(|known| known.decision().is_some()) {
            Some(known) if !entry.is_settled => known.clone(),
            Some(known) if known.partitions.is_empty() => rules::completed(known),
            _ => return,
        };
        self.write(id, entry.partition, Some(next), None, turn);
    }

    /// Writes the next state of an id; `None` removes the id.
    fn write(
        &mut self,
        id: &TransactionalId,
        partition: PartitionId,
        mut next: Option<TransactionMetadata>,
        response: Option<(ReplyTo, ResponseBody)>,
        turn: &mut ShardContext,
    ) {
        debug_assert!(
            self.ids.get(id).is_none_or(|entry| !entry.is_writing),
            "a transactional id has one pending transition at most"
        );
        // A new id has no trace event (0) until this write is committed.
        let entry = self.ids.entry(id.clone()).or_insert_with(|| Entry::new(partition, 0));
        entry.is_writing = true;
        if let Some(next) = &mut next {
            next.updated_us = turn.ctx.now();
        }

        let partitions = next.as_ref().map_or(0, |next| next.partitions.len() as u32);
        let record = CoordinatorRecord::Transaction {
            id: id.clone(),
            metadata: next.clone(),
        };
        let bytes = RECORD_BYTES + length(id) + partitions * PARTITION_BYTES;
        let batch = batch_of(vec![(record, bytes)], None, turn);
        let then = AfterWrite::Transaction {
            id: id.clone(),
            next: next.map(Box::new),
        };
        // `end` is set once the batch is appended. `writer` tells the groups of a shard apart, and is not needed here.
        let write = CoordinatorWriteEvent {
            partition,
            end: Offset::ZERO,
            response,
            writer: 0,
            then,
        };
        turn.write(write, Some(batch));
    }

    fn schedule_checks(&mut self, turn: &mut ShardContext) {
        let now = turn.ctx.now();
        self.timeouts.arm(
            now + self.config.abort_interval_us,
            CoordinatorTimer::TransactionTimeouts,
            turn.ctx,
        );
        self.expirations.arm(
            now + self.config.expiration_interval_us,
            CoordinatorTimer::TransactionalIdExpiration,
            turn.ctx,
        );
    }
}

/// Whether the cluster has `transaction.version` 2.
fn bumps_epoch(turn: &ShardContext) -> bool {
    turn.image
        .features
        .unwrap_or(turn.config.formatted)
        .of(Feature::Transaction)
        >= 2
}

fn id_of(body: &RequestBody) -> Option<&TransactionalId> {
    match body {
        RequestBody::InitTransactions(request) => Some(&request.id),
        RequestBody::AddPartitionsToTxn(request) => Some(&request.producer.id),
        RequestBody::AddOffsetsToTxn(request) => Some(&request.producer.id),
        RequestBody::EndTxn(request) => Some(&request.producer.id),
        _ => None,
    }
}
