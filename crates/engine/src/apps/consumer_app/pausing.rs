//! Partitions that the application has paused (`KafkaConsumer.pause`). They are not fetched, and the application
//! continues to poll the others.

use super::ConsumerApp;
use super::processing::InHand;
use crate::base::Micros;
use crate::node::AppCtx;
use crate::trace::{Fact, PauseWhy};

impl ConsumerApp {
    /// Seeks back to the record in hand and pauses its partition until `until_us`, as Spring Kafka's containers do
    /// (`KafkaConsumerBackoffManager`). The records after it are read again.
    pub(super) fn pause_here(&mut self, hand: &InHand, until_us: Micros, why: PauseWhy, ctx: &mut AppCtx) {
        self.state.work.retain(|run| run.slot != hand.slot);
        ctx.record(Fact::PartitionPaused {
            partition: hand.partition,
            until_us,
            why,
        });
        self.consumer.pause_at(hand.slot, hand.offset, until_us, ctx);
    }
}
