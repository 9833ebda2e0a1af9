//! Outcomes of batches: acknowledged, retried, split or failed.

use super::Producer;
use super::queued_batch::{BatchState, QueuedBatch};
use crate::base::{ErrorCode, NodeId, Offset};
use crate::client::common::InFlightRequest;
use crate::client::defaults::Quirk;
use crate::node::Ctx;
use crate::trace::Fact;
use crate::wire::{Acks, ProduceResponse};

impl Producer {
    pub(super) fn on_produced(&mut self, asked: InFlightRequest, produced: &ProduceResponse, ctx: &mut Ctx) {
        if produced.throttle_ms > 0 {
            self.requests.throttle(asked.to, produced.throttle_ms, ctx);
        }
        let batches = self.sender.take_batches(asked.correlation);
        self.relay.record_errors.clone_from(&produced.record_errors);
        for ((partition, batch), result) in batches.into_iter().zip(&produced.partitions) {
            self.complete(partition, batch, result.error, result.base_offset, ctx);
        }
        self.run_sender(ctx);
    }

    /// Handles the result of a batch (`Sender.completeBatch`).
    pub(super) fn complete(
        &mut self,
        partition: u32,
        batch: QueuedBatch,
        error: ErrorCode,
        base_offset: Offset,
        ctx: &mut Ctx,
    ) {
        debug_assert!(batch.attempts > 0, "a response is for a batch that was sent");

        // For DuplicateSequenceNumber the batch is stored, but the broker no longer knows its offset.
        let written = matches!(error, ErrorCode::None | ErrorCode::DuplicateSequenceNumber);
        if written {
            let ordinal = batch.ordinal;
            let records = batch.records();
            self.idempotence
                .acknowledged(partition, ordinal, records, batch.sequence());
        }
        if batch.expired {
            return; // The application already has the error.
        }

        if error.refreshes_metadata() {
            self.metadata.request_update();
        }
        let can_split = batch.records() > 1 && !self.config.library.has(Quirk::NeverSplitsBatches);
        if written {
            self.acknowledge(partition, &batch, base_offset, ctx);
        } else if error == ErrorCode::MessageTooLarge && can_split {
            self.split(partition, batch, ctx);
        } else if self.is_too_old(&batch, ctx.now()) {
            self.expire(partition, &batch, error, ctx);
        } else if batch.attempts <= self.config.retries && self.may_retry(partition, &batch, error) {
            self.retry(partition, batch, error, ctx);
        } else {
            // After the last retry it is unknown whether an earlier attempt was written.
            let is_outcome_known = batch.attempts <= self.config.retries;
            self.idempotence
                .failed(partition, batch.ordinal, error, is_outcome_known);
            self.fail(partition, &batch, error, ctx);
        }
    }

    /// Completes a stored batch: reports it to the trace, the statistics and the senders, and frees its buffer memory.
    pub(super) fn acknowledge(&mut self, partition: u32, batch: &QueuedBatch, base_offset: Offset, ctx: &mut Ctx) {
        if let Some(id) = self.metadata.partition_id(partition) {
            ctx.record(Fact::BatchAcknowledged {
                partition: id,
                base_offset,
                records: batch.records(),
                ordinal: batch.ordinal,
            });
            ctx.acknowledged(id, batch.first_sent_us());
            // A producer inside another process, such as a consumer application, forwards records. The statistics are
            // told of those, except with `acks=0`, where no broker has acknowledged the batch.
            if !matches!(ctx.me(), NodeId::Producer(_))
                && self.config.acks != Acks::None
                && let BatchState::Built(built) = &batch.state
            {
                ctx.relayed(id, built);
            }
            // Tell that application where each of its forwarded records was stored.
            self.relayed_are_stored(partition, batch, id, base_offset, ctx);
        }
        self.call_back_stored(batch);
        self.accumulator.release(batch);
    }

    pub(super) fn fail(&mut self, partition: u32, batch: &QueuedBatch, error: ErrorCode, ctx: &mut Ctx) {
        if error.is_auth_error() {
            self.on_batch_refused(partition, error, ctx);
        }
        self.report_failure(partition, batch, error, ctx);
        self.fail_transaction(error, ctx);
    }

    pub(super) fn report_failure(&mut self, partition: u32, batch: &QueuedBatch, error: ErrorCode, ctx: &mut Ctx) {
        if let Some(id) = self.metadata.partition_id(partition) {
            ctx.record(Fact::RecordsFailed {
                partition: id,
                error,
                records: batch.records(),
                ordinal: batch.ordinal,
            });
            self.relayed_have_failed(partition, batch, error, ctx);
        }
        self.call_back_failed(batch.records(), error);
        self.accumulator.release(batch);
    }

    /// Replaces a batch that was too large with smaller ones, which go back into the queue and take over its buffer
    /// memory.
    fn split(&mut self, partition: u32, batch: QueuedBatch, ctx: &mut Ctx) {
        self.accumulator.release(&batch);
        let records = batch.records();
        let ordinal = batch.ordinal;
        let parts = batch.split(ctx.me(), self.config.batch_size, ctx.dictionary());
        debug_assert_eq!(
            parts.iter().map(QueuedBatch::records).sum::<u32>(),
            records,
            "a split keeps all records"
        );
        let batches = u32::try_from(parts.len()).unwrap_or(u32::MAX);
        let cause = match self.metadata.partition_id(partition) {
            Some(id) => ctx.record(Fact::BatchSplit {
                partition: id,
                records,
                batches,
            }),
            None => ctx.cause(),
        };

        self.idempotence
            .split(partition, ordinal, parts.iter().map(QueuedBatch::records));
        // Without idempotence each part goes to the front of the queue, so the last one is put back first.
        for mut part in parts.into_iter().rev() {
            part.cause = cause;
            self.accumulator.hold(&part);
            self.put_back(partition, part);
        }
    }

    /// Returns whether the batch can be retried (`Sender.canRetry`).
    fn may_retry(&mut self, partition: u32, batch: &QueuedBatch, error: ErrorCode) -> bool {
        let by_sequence = if self.config.is_idempotent() {
            self.idempotence.may_retry(partition, batch.ordinal, error)
        } else {
            None
        };
        by_sequence.unwrap_or(error.is_retriable())
    }

    /// Puts the batch back into its queue, where it waits for its backoff.
    fn retry(&mut self, partition: u32, mut batch: QueuedBatch, error: ErrorCode, ctx: &mut Ctx) {
        debug_assert!(!batch.expired, "an expired batch is not retried");
        let records = batch.records();
        let attempt = batch.attempts + 1;
        let cause = match self.metadata.partition_id(partition) {
            Some(id) => ctx.record(Fact::BatchRetried {
                partition: id,
                error,
                records,
                ordinal: batch.ordinal,
                attempt,
            }),
            None => ctx.cause(),
        };
        // The backoff grows with the number of failures before this one.
        let wait = self.requests.retry_backoff(batch.attempts.max(1) - 1, ctx);
        batch.retry_at(ctx.now() + wait, cause);
        self.put_back(partition, batch);
    }

    /// Puts a batch back into its queue. Without idempotence the batch goes to the front, so two batches of a partition
    /// that fail one after the other are swapped: more than one request in flight can reorder records. With
    /// idempotence, the batch is inserted in sequence order.
    pub(super) fn put_back(&mut self, partition: u32, batch: QueuedBatch) {
        if self.config.is_idempotent() {
            self.accumulator.insert_in_order(partition, batch);
        } else {
            self.accumulator.push_front(partition, batch);
        }
    }
}
