//! Collects the batches of one request.

use super::Producer;
use super::accumulator::Readiness;
use super::queued_batch::QueuedBatch;
use crate::base::{BrokerId, EventId};
use crate::node::Ctx;
use crate::trace::{BatchWhy, Fact};
use tiny_sort::stable::sort_by_key;

impl Producer {
    /// Drains the batches for one request to `broker`: at most one per partition, starting where the last drain
    /// stopped, up to `max.request.size` (`RecordAccumulator.drainBatchesForOneNode`). Batches that are still lingering
    /// go along.
    ///
    /// Returns each batch with its partition, and the request's cause in the trace: the drain event of the first batch
    /// that was ready.
    pub(super) fn drain(&mut self, broker: BrokerId, ctx: &mut Ctx) -> (Vec<(u32, QueuedBatch)>, EventId) {
        let trigger = ctx.cause();
        let now = ctx.now();
        let partitions = self.metadata.order().len();
        let start = *self.sender.drain_index(broker) % partitions.max(1);

        let mut drained: Vec<(u32, QueuedBatch)> = Vec::new();
        let mut bytes = 0u32;
        let mut first_ready = None;
        let mut stopped_at = None;
        // A rank is an index into the order in which the sender visits the partitions.
        for rank in self.ranks_with_batches(broker, start) {
            let partition = self.metadata.order()[rank];
            let Some(head) = self.accumulator.head(partition) else {
                continue;
            };
            if self.is_muted(partition) {
                continue;
            }
            // The batch waits for its retry backoff, or is still being compressed.
            if head.backs_off(now, self.metadata.leader_epoch(partition)) || now < head.compressed_at_us {
                continue;
            }
            // The first batch is always taken, or one above `max.request.size` could never be sent.
            if !drained.is_empty() && bytes.saturating_add(head.size_bytes()) > self.config.max_request_size {
                stopped_at = Some(rank);
                break;
            }
            // The batch must wait for the outcome of earlier ones. Kafka stops the drain at this partition, and starts
            // the next drain here, too. So the partitions that follow wait as well.
            if self.config.is_idempotent() && !self.idempotence.may_drain(partition, head.ordinal) {
                stopped_at = Some(rank);
                break;
            }

            let why = match self.readiness(partition, now) {
                Readiness::Now(why) => why,
                Readiness::Empty | Readiness::At(_) => BatchWhy::Along,
            };
            let Some(batch) = self.accumulator.pop(partition) else {
                continue;
            };
            debug_assert!(!batch.expired, "an expired batch is not sent");
            if self.config.is_idempotent() {
                // This assigns the sequence numbers, unless the batch has them from an earlier attempt.
                self.idempotence.number(partition, batch.ordinal, batch.records());
            }
            bytes = bytes.saturating_add(batch.size_bytes());

            // A batch that is not ready goes along only because the first ready one was sent.
            let cause = if why == BatchWhy::Along {
                first_ready.unwrap_or(trigger)
            } else {
                trigger
            };
            ctx.set_cause(cause);
            let event = self.record_drained(partition, &batch, why, ctx);
            if why != BatchWhy::Along && first_ready.is_none() {
                first_ready = Some(event);
            }
            drained.push((partition, batch));
        }

        // Remember where the next drain starts. A complete drain has gone once around, so it ends at the last partition
        // in that order that the broker leads, whether or not that had a batch.
        let is_led = |rank: &usize| self.metadata.leader(self.metadata.order()[*rank]) == Some(broker);
        if let Some(rank) = stopped_at.or_else(|| (start..partitions).chain(0..start).rfind(is_led)) {
            *self.sender.drain_index(broker) = rank;
        }
        ctx.set_cause(trigger);
        (drained, first_ready.unwrap_or(trigger))
    }

    /// Returns the broker's partitions that have batches, as indexes into the sender's partition order. Begins at
    /// `start` and wraps around.
    fn ranks_with_batches(&self, broker: BrokerId, start: usize) -> Vec<usize> {
        let waiting = self.accumulator.waiting_partitions();
        let led = waiting.filter(|partition| self.metadata.leader(*partition) == Some(broker));
        let mut ranks: Vec<usize> = led.map(|partition| self.metadata.rank(partition)).collect();
        sort_by_key(&mut ranks, |rank| (*rank < start, *rank));
        ranks
    }

    /// Records a `BatchDrained` event. The event's cause is the batch's first record after a linger, the error or split
    /// before a resend, and otherwise the current event.
    fn record_drained(&mut self, partition: u32, batch: &QueuedBatch, why: BatchWhy, ctx: &mut Ctx) -> EventId {
        let Some(id) = self.metadata.partition_id(partition) else {
            return ctx.cause();
        };
        if matches!(why, BatchWhy::Linger | BatchWhy::Retry | BatchWhy::Split) {
            ctx.set_cause(batch.cause);
        }
        let records = batch.records();
        let bytes = batch.size_bytes();
        ctx.record(Fact::BatchDrained {
            partition: id,
            records,
            bytes,
            why,
        })
    }
}
