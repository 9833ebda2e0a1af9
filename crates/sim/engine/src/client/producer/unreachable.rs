//! `retry.count.unreachable`: a producer that uses up its retries while it cannot reach a leader.

use super::Producer;
use super::accumulator::Readiness;
use super::queued_batch::QueuedBatch;
use crate::base::{ErrorCode, Offset};
use crate::node::Ctx;

impl Producer {
    /// Counts a failed attempt for each batch that is due, and whose leader is unknown or refuses connections. Java's
    /// producer keeps such a batch until `delivery.timeout.ms`. sarama, kafkajs and others give up after a few tries.
    pub(super) fn count_unreachable(&mut self, ctx: &mut Ctx) {
        for partition in 0..self.accumulator.partitions() {
            let error = match self.metadata.leader(partition) {
                // An unresponsive broker does not refuse the connection, so the attempt lasts until its timeout.
                Some(leader) if self.requests.is_ready(leader) || !self.sender.refused_by.contains(leader) => continue,
                Some(leader) => {
                    self.probe_connection(leader, ctx);
                    ErrorCode::NetworkException
                }
                None => ErrorCode::LeaderNotAvailable,
            };
            if !matches!(self.readiness(partition, ctx.now()), Readiness::Now(_)) {
                continue;
            }

            let epoch = self.metadata.leader_epoch(partition);
            let waiting: Vec<QueuedBatch> = std::iter::from_fn(|| self.accumulator.pop(partition)).collect();
            // Each batch is put back at the front of the queue, so the newest is handled first.
            for mut batch in waiting.into_iter().rev() {
                if batch.backs_off(ctx.now(), epoch) {
                    self.accumulator.push_front(partition, batch);
                    continue;
                }
                batch.attempts += 1;
                batch.sent_in_epoch = epoch;
                // Close the batch without a sequence number, and handle the error like a response, which retries or
                // fails the batch. An error has no base offset.
                batch.build(ctx.me(), None);
                self.complete(partition, batch, error, Offset::ZERO, ctx);
            }
        }
    }
}
