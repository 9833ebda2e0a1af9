//! The consumer's topics and partitions, and its offsets in them (`SubscriptionState`).
//!
//! Besides its position, each partition has a *stored* offset, as in librdkafka: the next one that the application
//! will process.

use super::owned::PositionState;
use super::{Consumer, RecordRange};
use crate::base::{LeaderEpoch, Offset, PartitionId, TopicId};
use crate::wire::IsolationLevel;
use std::sync::Arc;

impl Consumer {
    /// Returns this consumer without a subscription, so that it does not join its group until it subscribes.
    pub(crate) fn unsubscribed(mut self) -> Self {
        self.is_subscribed = false;
        self
    }

    /// Subscribes to these topics (`subscribe()`).
    pub(crate) fn subscribe(&mut self, topics: Vec<Arc<str>>) {
        self.is_subscribed = true;
        self.set_topics(topics);
    }

    /// Replaces the topics whose metadata the consumer keeps.
    pub(crate) fn set_topics(&mut self, topics: Vec<Arc<str>>) {
        Arc::make_mut(&mut self.config).topics = topics;
        self.metadata.request_update();
    }

    /// Assigns partitions manually (`assign()`). They must belong to the consumer's topics.
    pub(crate) fn assign(&mut self, partitions: &[PartitionId]) {
        self.fetcher.set_assignment(partitions, self.membership.round);
    }

    /// The index of a topic among the consumer's topics.
    #[inline]
    pub(crate) fn topic_index(&self, topic: TopicId) -> usize {
        self.metadata.index_of(topic, &self.config.topics)
    }

    /// Returns the partition's slot, which is its index among the owned partitions, or `None` if it is not owned. A
    /// slot is valid until the next `poll()`.
    pub(crate) fn slot(&self, partition: PartitionId) -> Option<usize> {
        self.fetcher.slot(partition)
    }

    /// The current assignment round: a counter that changes when partitions are revoked or their slots change.
    #[inline]
    pub(crate) fn assignment(&self) -> u32 {
        self.membership.round
    }

    /// Returns the partition's slot if the consumer has owned it without a break since that
    /// [assignment](Self::assignment) round.
    pub(crate) fn slot_since(&self, partition: PartitionId, assignment: u32) -> Option<usize> {
        self.fetcher.slot_since(partition, assignment)
    }

    /// The next offset to hand to the application.
    pub(crate) fn position(&self, slot: usize) -> Offset {
        self.fetcher.owned[slot].position
    }

    /// The next offset that the application will process.
    pub(crate) fn stored_offset(&self, slot: usize) -> Offset {
        self.fetcher.owned[slot].processed
    }

    /// Notes that the application has processed all records before `offset`, the last of which has this epoch.
    #[inline]
    pub(crate) fn store_offset(&mut self, slot: usize, offset: Offset, leader_epoch: LeaderEpoch) {
        if let Some(owned) = self.fetcher.owned.get_mut(slot) {
            owned.processed = offset;
            owned.processed_epoch = Some(leader_epoch);
        }
    }

    /// Advances the stored offset past these records, and [defers](Consumer::deferred_offsets) its commit. Does nothing
    /// if the next record to process is not among them, because the position has moved since they were polled.
    pub(crate) fn store_next(&mut self, range: &RecordRange) {
        let Some(slot) = self.fetcher.slot(range.partition) else {
            return;
        };
        let owned = &mut self.fetcher.owned[slot];
        let end = range.entry.offset_at(range.to as usize - 1) + 1;
        // The offsets of the first records may be stored already, if a worker still had them from before a rebalance.
        if owned.position_state == PositionState::Known && (range.follows..end).contains(&owned.processed) {
            owned.owes_commit = !self.config.auto_commit;
            self.store_offset(slot, end, range.entry.leader_epoch);
        }
    }

    /// Marks all records that the application has polled from the partition as processed.
    pub(crate) fn store_position(&mut self, slot: usize) {
        let owned = &mut self.fetcher.owned[slot];
        owned.processed = owned.position;
        owned.processed_epoch = owned.position_epoch;
    }

    /// Advances the stored offsets past the skipped offsets that follow the last processed record. If `commits` is set,
    /// their commit is [deferred](Consumer::deferred_offsets). Returns whether this call has deferred a commit.
    pub(crate) fn store_skipped_offsets(&mut self, commits: bool) -> bool {
        let mut owes = false;
        for owned in &mut self.fetcher.owned {
            if owned.catch_up() && commits {
                owned.owes_commit = true;
                owes = true;
            }
        }
        owes
    }

    /// Whether the consumer's metadata says that a topic was deleted.
    pub(crate) fn knows_as_deleted(&self, topic: crate::base::TopicId) -> bool {
        self.metadata.image().is_some_and(|image| image.is_deleted(topic))
    }

    /// Returns the partition's lag (`currentLag()`): from the position to the high watermark, or to the last stable
    /// offset with `read_committed`. `None` if the partition is not owned, has no position, or was not fetched yet.
    #[must_use]
    pub fn current_lag(&self, partition: PartitionId) -> Option<u64> {
        let owned = &self.fetcher.owned[self.fetcher.slot(partition)?];
        if owned.position_state != PositionState::Known || !owned.knows_end {
            return None;
        }
        let end = match self.config.isolation {
            IsolationLevel::ReadUncommitted => owned.high_watermark,
            IsolationLevel::ReadCommitted => owned.last_stable,
        };
        Some(end.since(owned.position).offsets())
    }
}
