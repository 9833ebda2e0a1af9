//! Partitions that the application has paused (`KafkaConsumer.pause`). They are not fetched, and the application
//! continues to poll the others.

use super::ConsumerApp;
use super::processing::CurrentRecord;
use crate::apps::ctx::AppCtx;
use crate::base::{Micros, Offset, PartitionId};
use crate::trace::{Fact, PauseWhy};

impl ConsumerApp {
    /// Seeks back to the current record and pauses its partition until `until_us`, as Spring Kafka's containers do
    /// (`KafkaConsumerBackoffManager`). The records after it are read again.
    pub(super) fn pause_here(&mut self, current: &CurrentRecord, until_us: Micros, why: PauseWhy, ctx: &mut AppCtx) {
        self.pause_at((current.slot, current.partition), current.offset, until_us, why, ctx);
    }

    /// Seeks back to `offset`, and pauses the partition until `until_us`. `slot` is the partition's index in the
    /// consumer's assignment.
    pub(super) fn pause_at(
        &mut self,
        (slot, partition): (usize, PartitionId),
        offset: Offset,
        until_us: Micros,
        why: PauseWhy,
        ctx: &mut AppCtx,
    ) {
        // Drop the partition's polled records. They are fetched again after the pause.
        self.state.work.retain(|run| run.slot != slot);
        ctx.record(Fact::PartitionPaused {
            partition,
            until_us,
            why,
        });
        self.consumer.pause_at(slot, offset, until_us, ctx);
    }
}
