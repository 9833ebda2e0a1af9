//! `delivery.timeout.ms`: how long a producer tries to deliver a record before the record fails.

use super::Producer;
use super::queued_batch::{BatchState, QueuedBatch};
use crate::base::{ErrorCode, Micros};
use crate::node::{ClientTimer, Ctx};

/// The first record of a batch that has no result yet.
#[derive(Debug, Clone, Copy)]
pub(crate) struct UnacknowledgedBatch {
    pub(crate) partition: u16,
    /// The record's number among the producer's records for that partition. `None` if the batch has never been sent.
    pub(crate) ordinal: Option<u32>,
    /// The time of the record's `send()`.
    pub(crate) sent_us: Micros,
}

impl Producer {
    pub(super) fn is_too_old(&self, batch: &QueuedBatch, now: Micros) -> bool {
        now >= batch.created_us.saturating_add(self.config.delivery_timeout())
    }

    /// Sets a timer for the moment at which the oldest batch reaches `delivery.timeout.ms`. An alarm that is already
    /// armed belongs to an older batch.
    pub(super) fn watch_delivery(&mut self, ctx: &mut Ctx) {
        if self.sender.delivery_alarm.is_armed_beyond(ctx.now()) {
            return;
        }
        let sent = self.sender.requests.iter().flat_map(|request| &request.batches);
        let in_flight = sent
            .filter(|(_, batch)| !batch.expired)
            .map(|(_, batch)| batch.created_us)
            .min();
        let oldest = in_flight.into_iter().chain(self.accumulator.oldest_us()).min();
        if let Some(created) = oldest {
            let deadline = created.saturating_add(self.config.delivery_timeout());
            self.sender.delivery_alarm.arm(deadline, ClientTimer::Delivery, ctx);
        }
    }

    /// The batches that have no result yet, in no particular order.
    pub(crate) fn unacknowledged(&self) -> impl Iterator<Item = UnacknowledgedBatch> {
        let sent = self.sender.requests.iter().flat_map(|request| &request.batches);
        let in_flight = sent.map(|(partition, batch)| (*partition, batch));
        let open = in_flight
            .chain(self.accumulator.all_batches())
            .filter(|(_, batch)| !batch.expired);
        open.filter_map(|(partition, batch)| {
            Some(UnacknowledgedBatch {
                partition: self.metadata.partition_id(partition)?.index,
                ordinal: matches!(batch.state, BatchState::Built(_)).then_some(batch.ordinal),
                sent_us: batch.first_sent_us(),
            })
        })
    }

    /// Expires batches older than `delivery.timeout.ms`, both queued and in flight (`RecordAccumulator.expiredBatches`,
    /// `Sender.getExpiredInflightBatches`). While an idempotent producer has no id, no batch expires: Kafka's sender
    /// returns before that step (`Sender.runOnce`).
    pub(super) fn on_delivery_timer(&mut self, ctx: &mut Ctx) {
        if !self.sender.delivery_alarm.rang(ctx.now()) {
            return;
        }
        if self.has_producer_id(ctx) {
            self.expire_batches(ctx);
        }
        self.run_sender(ctx);
    }

    /// Fails the batches that are older than `delivery.timeout.ms`, whether in flight or still queued.
    fn expire_batches(&mut self, ctx: &mut Ctx) {
        let Some(cutoff) = ctx.now().checked_sub(self.config.delivery_timeout()) else {
            return;
        };
        // In the trace, each failure is caused by its own batch. The current cause is restored at the end.
        let trigger = ctx.cause();

        // A batch in flight stays in its request, because the response is matched to the batches by position.
        let mut requests = std::mem::take(&mut self.sender.requests);
        for (partition, batch) in requests.iter_mut().flat_map(|request| &mut request.batches) {
            if batch.created_us <= cutoff && !batch.expired {
                batch.expired = true;
                ctx.set_cause(batch.cause);
                self.expire(*partition, batch, ErrorCode::RequestTimedOut, ctx);
            }
        }
        self.sender.requests = requests;

        for partition in 0..self.accumulator.partitions() {
            while let Some(batch) = self.accumulator.pop_created_before(partition, cutoff) {
                ctx.set_cause(batch.cause);
                self.expire(partition, &batch, ErrorCode::RequestTimedOut, ctx);
            }
        }
        ctx.set_cause(trigger);
    }

    /// Expires one batch. If the batch was being retried, it may or may not have been written, so its partition sends
    /// no new batches until that is resolved (`Sender.sendProducerData`, `TransactionManager.markSequenceUnresolved`).
    ///
    /// A response that arrives exactly when the batch expires is treated as if it came later. Kafka's client bumps the
    /// epoch in that case although the batch may be written.
    pub(super) fn expire(&mut self, partition: u32, batch: &QueuedBatch, error: ErrorCode, ctx: &mut Ctx) {
        if batch.is_retried() {
            self.idempotence.unresolved(partition, batch.ordinal);
        }
        self.idempotence.failed(partition, batch.ordinal, error, false);
        self.fail(partition, batch, error, ctx);
    }
}
