//! `seek()`: the application continues to read at another offset (`KafkaConsumer.seek`, `seekToBeginning`,
//! `seekToEnd`). Committed offsets stay the same until the next commit.

use super::Consumer;
use super::owned::PositionState;
use crate::base::{Micros, Offset, PartitionId, TopicId};
use crate::node::Ctx;
use crate::trace::{Fact, PositionWhy};
use crate::wire::{OffsetSpec, SeekTo};

impl Consumer {
    /// Schedules a seek for the next `poll()`, limited to `topic` if one is given.
    pub(crate) fn seek(&mut self, to: SeekTo, topic: Option<TopicId>) {
        self.seeks.push((to, topic));
    }

    /// Carries out the scheduled seeks, between two polls. A seek without a topic applies to any topic.
    pub(crate) fn carry_out_seeks(&mut self, ctx: &mut Ctx) {
        for (to, topic) in std::mem::take(&mut self.seeks) {
            match to {
                SeekTo::Earliest => self.fetcher.reset_all(OffsetSpec::Earliest, topic),
                SeekTo::Latest => self.fetcher.reset_all(OffsetSpec::Latest, topic),
                SeekTo::Offset { partition, offset } => {
                    let owned = self.fetcher.owned.iter();
                    let is_sought =
                        |id: PartitionId| id.index == partition && topic.is_none_or(|topic| topic == id.topic);
                    let found = owned.enumerate().find(|(_, owned)| is_sought(owned.id));
                    // Kafka: "No current assignment for partition".
                    let Some((slot, owned)) = found else {
                        ctx.record(Fact::SeekRefused { partition });
                        continue;
                    };
                    let partition = owned.id;
                    self.fetcher.drop_buffered(slot);
                    self.fetcher.owned[slot].seek(offset);
                    ctx.record(Fact::PositionSet {
                        partition,
                        offset,
                        why: PositionWhy::Seek,
                    });
                }
            }
        }
    }

    /// Seeks back to `offset` at once, where the unfinished records begin.
    pub(crate) fn seek_now(&mut self, slot: usize, offset: Offset) {
        if let Some(owned) = self.fetcher.owned.get_mut(slot) {
            let has_processed = owned.is_sought_back || owned.processed_epoch.is_some();
            owned.seek(offset);
            owned.is_sought_back = has_processed;
            self.fetcher.drop_buffered(slot);
        }
    }

    /// Seeks to `offset` at once, and does not fetch the partition until `until_us` (`KafkaConsumer.pause`).
    pub(crate) fn pause_at(&mut self, slot: usize, offset: Offset, until_us: Micros, ctx: &mut Ctx) {
        self.seek_now(slot, offset);
        if let Some(owned) = self.fetcher.owned.get_mut(slot) {
            owned.paused_until = until_us;
            self.fetcher.back_off(slot, until_us - ctx.now(), ctx);
        }
    }

    /// Seeks back to the partition's `processed` offset, to read the unprocessed records again.
    pub(crate) fn seek_to_stored(&mut self, slot: usize) {
        let owned = self.fetcher.owned.get_mut(slot);
        if let Some(owned) = owned.filter(|owned| owned.position != owned.processed) {
            owned.seek(owned.processed);
            self.fetcher.drop_buffered(slot);
        }
    }

    /// Drops the leader epoch from the next commit of each partition with buffered records, as a `seek()` to the
    /// current position would.
    pub(crate) fn forget_epochs_of_buffered(&mut self) {
        for owned in &mut self.fetcher.owned {
            if owned.fetched > owned.position {
                owned.position_epoch = None;
                owned.processed_epoch = None;
            }
        }
    }

    /// Forgets all positions. The next `poll()` asks for the committed offsets.
    pub(crate) fn seek_to_committed(&mut self) {
        for slot in 0..self.fetcher.owned.len() {
            self.fetcher.drop_buffered(slot);
            let owned = &mut self.fetcher.owned[slot];
            // The offset is only a placeholder: nothing is fetched while the position is unknown.
            owned.seek(owned.committed.unwrap_or(Offset::ZERO));
            owned.position_state = PositionState::Unknown;
            owned.had_position = false;
            owned.owes_commit = false;
            owned.knows_end = false;
        }
    }
}
