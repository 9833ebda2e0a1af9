//! The death of a producer's process, which takes its buffer with it.

use super::Producer;
use super::accumulator::Accumulator;
use super::queued_batch::QueuedBatch;
use crate::node::Ctx;
use crate::trace::Fact;
use std::mem::take;

impl Producer {
    /// Replaces the producer of a dead process with one that is not started yet. The records without a result never get
    /// one, and no callback runs. Those that were in flight may still be stored.
    pub(crate) fn killed(&mut self, ctx: &mut Ctx) {
        for request in take(&mut self.sender.requests) {
            // The application already has the error for an expired batch.
            for (partition, batch) in request.batches.iter().filter(|(_, batch)| !batch.expired) {
                self.abandon(*partition, batch, ctx);
            }
        }
        for partition in 0..self.accumulator.partitions() {
            while let Some(batch) = self.accumulator.pop(partition) {
                self.abandon(partition, &batch, ctx);
            }
        }
        // The new accumulator is empty, but keeps numbering records where the old one stopped.
        self.accumulator = Accumulator::after(&self.accumulator, &self.config);

        // A redeployment that waited for `close()` starts the new version.
        let config = self.end_closing(ctx.now()).unwrap_or_else(|| self.config.clone());
        self.replace_with(config, ctx);
    }

    fn abandon(&self, partition: u32, batch: &QueuedBatch, ctx: &mut Ctx) {
        if let Some(partition) = self.metadata.partition_id(partition) {
            ctx.record(Fact::RecordsAbandoned {
                partition,
                records: batch.records(),
                ordinal: batch.ordinal,
            });
        }
    }
}
