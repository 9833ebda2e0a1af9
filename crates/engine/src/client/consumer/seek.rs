//! `seek()`: the application continues to read at another offset (`KafkaConsumer.seek`, `seekToBeginning`,
//! `seekToEnd`). Committed offsets stay the same until the next commit.

use super::Consumer;
use crate::base::{PartitionId, TopicId};
use crate::node::Ctx;
use crate::trace::Fact;
use crate::wire::{OffsetSpec, SeekTo};

impl Consumer {
    /// Schedules a seek for the next `poll()`. It is only for `topic`, if that is given.
    pub(super) fn seek(&mut self, to: SeekTo, topic: Option<TopicId>) {
        self.application.seeks.push((to, topic));
    }

    /// Carries out the scheduled seeks, between two polls. While a member waits for its assignment, its seeks wait too.
    pub(super) fn carry_out_seeks(&mut self, ctx: &mut Ctx) {
        for (to, topic) in std::mem::take(&mut self.application.seeks) {
            match to {
                SeekTo::Earliest => self.fetcher.reset_all(OffsetSpec::Earliest, topic),
                SeekTo::Latest => self.fetcher.reset_all(OffsetSpec::Latest, topic),
                SeekTo::Offset { partition, offset } => {
                    let owned = self.fetcher.owned.iter();
                    let is_it = |id: PartitionId| id.index == partition && topic.is_none_or(|topic| topic == id.topic);
                    let slot = owned.enumerate().find(|(_, owned)| is_it(owned.id));
                    // Kafka: "No current assignment for partition".
                    let Some((slot, owned)) = slot else {
                        ctx.record(Fact::SeekRefused { partition });
                        continue;
                    };
                    let partition = owned.id;
                    self.fetcher.drop_buffered(slot);
                    self.fetcher.owned[slot].seek(offset);
                    ctx.record(Fact::PositionSet {
                        partition,
                        offset,
                        committed: false,
                    });
                }
            }
        }
    }
}
