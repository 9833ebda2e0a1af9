//! A partition that the consumer owns (`SubscriptionState.TopicPartitionState`).

use super::read_replica::PreferredReplica;
use crate::base::{BrokerId, LeaderEpoch, Micros, Offset, OffsetAndMetadata, PartitionId};
use crate::wire::OffsetSpec;

/// Whether the start position of a partition is known.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum PositionState {
    /// The position has not been looked up yet: the group may have a committed offset.
    Unknown,
    /// There is no committed offset, or it is not in the log: `auto.offset.reset` decides.
    Reset,
    /// The position is known, and the partition can be read.
    Known,
}

/// A partition that the consumer owns.
#[derive(Debug, Clone)]
pub(super) struct TopicPartitionState {
    pub(super) id: PartitionId,
    /// The assignment round (`Membership::round`) in which the partition was assigned. Responses to requests of earlier
    /// rounds do not apply.
    pub(super) since: u32,
    pub(super) leader: Option<BrokerId>,
    pub(super) leader_epoch: LeaderEpoch,
    /// The preferred read replica: the follower that the consumer reads from instead of the leader.
    pub(super) preferred: Option<PreferredReplica>,
    pub(super) position_state: PositionState,
    /// Whether the partition has had a position since it was assigned, or since it went back to its committed offset.
    pub(super) had_position: bool,
    /// The offset reset that the application has requested, or `None` to follow `auto.offset.reset`.
    pub(super) reset: Option<OffsetSpec>,
    /// The next offset to hand to the application.
    pub(super) position: Offset,
    /// The leader epoch of the record before `position`, if it is known.
    pub(super) position_epoch: Option<LeaderEpoch>,
    /// The leader epoch of the record before `fetched`, if it is known.
    pub(super) last_epoch: Option<LeaderEpoch>,
    /// The next offset to fetch. Beyond the position while records are buffered.
    pub(super) fetched: Offset,
    /// The value size of a recently fetched record, to estimate the bytes in the buffer.
    pub(super) record_bytes: u32,
    /// The next offset that the application will process.
    pub(super) processed: Offset,
    /// The leader epoch of the record before `processed`, if it is known.
    pub(super) processed_epoch: Option<LeaderEpoch>,
    /// Whether the application has sought back after it had processed records. The seek has cleared the epochs.
    pub(super) is_sought_back: bool,
    /// `position` and its epoch when `poll()` was last called. Only for `auto.commit.when=on-timer-after-poll`.
    pub(super) before_poll: (Offset, Option<LeaderEpoch>),
    /// The offset after the last returned record, if the position has since skipped offsets without records.
    pub(super) skipped_from: Option<Offset>,
    pub(super) committed: Option<Offset>,
    /// Whether processed records wait for a commit, because a rebalance has delayed it or workers have finished them.
    pub(super) owes_commit: bool,
    pub(super) high_watermark: Offset,
    pub(super) last_stable: Offset,
    /// Whether a fetch response has reported `high_watermark` and `last_stable`.
    pub(super) knows_end: bool,
    /// The time since which the partition's Kafka Streams task has had records from other partitions, but none from
    /// this one.
    pub(super) idle_since: Option<Micros>,
    /// The partition's sort key in a fetch: partitions that returned records most recently come last.
    pub(super) turn: u64,
    /// End of the backoff after an error.
    pub(super) retry_at: Micros,
    /// Until when the application has paused the partition.
    pub(super) paused_until: Micros,
}

impl TopicPartitionState {
    /// Creates the state of a partition that was assigned in the round `since`. It has no position or leader yet.
    pub(super) fn new(id: PartitionId, since: u32) -> Self {
        Self {
            id,
            since,
            leader: None,
            leader_epoch: 0,
            preferred: None,
            position_state: PositionState::Unknown,
            had_position: false,
            reset: None,
            position: Offset::ZERO,
            position_epoch: None,
            last_epoch: None,
            fetched: Offset::ZERO,
            record_bytes: 0,
            processed: Offset::ZERO,
            processed_epoch: None,
            is_sought_back: false,
            before_poll: (Offset::ZERO, None),
            skipped_from: None,
            last_stable: Offset::ZERO,
            knows_end: false,
            idle_since: None,
            committed: None,
            owes_commit: false,
            high_watermark: Offset::ZERO,
            turn: 0,
            retry_at: 0,
            paused_until: 0,
        }
    }

    /// The number of offsets that are fetched, but that `poll()` has not returned yet.
    pub(super) fn buffered(&self) -> u64 {
        self.fetched.since(self.position).offsets()
    }

    /// Sets the position to `offset`, without a leader epoch.
    pub(super) fn seek(&mut self, offset: Offset) {
        self.seek_with_epoch(offset.into());
    }

    /// Sets the position. If the offset has a leader epoch, the next fetch validates it against the leader's log.
    pub(super) fn seek_with_epoch(
        &mut self,
        OffsetAndMetadata {
            offset, leader_epoch, ..
        }: OffsetAndMetadata,
    ) {
        self.position_state = PositionState::Known;
        self.had_position = true;
        self.reset = None;
        self.is_sought_back = false;
        self.skipped_from = None;

        // Polling, fetching, processing and the next automatic commit all continue from this offset.
        self.position = offset;
        self.position_epoch = leader_epoch;
        self.fetched = offset;
        self.last_epoch = leader_epoch;
        self.processed = offset;
        self.processed_epoch = leader_epoch;
        self.before_poll = (offset, leader_epoch);
    }

    /// Returns the leader epoch of the record before `offset`. It is known only if `offset` equals `processed`,
    /// `position` or `before_poll`.
    pub(super) fn epoch_before(&self, offset: Offset) -> Option<LeaderEpoch> {
        let known = [
            (self.processed, self.processed_epoch),
            (self.position, self.position_epoch),
            self.before_poll,
        ];
        known.into_iter().find(|(at, _)| *at == offset)?.1
    }
}

/// A snapshot of a partition that a consumer owns.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct OwnedPartition {
    pub partition: PartitionId,
    /// The next offset to hand to the application; 0 until the consumer knows where to start.
    pub position: Offset,
    /// The next offset that the application will process; 0 until the consumer knows where to start.
    pub processed: Offset,
    /// The group's committed offset, if this consumer has fetched or committed one.
    pub committed: Option<Offset>,
    /// The broker that the consumer fetches from: the leader, or the preferred read replica. `None` while there is no
    /// leader.
    pub read_replica: Option<BrokerId>,
    /// The high watermark in the last response.
    pub high_watermark: Offset,
    /// The leader epoch of the last fetched record, or else that of the start position, if it has one.
    pub last_epoch: Option<LeaderEpoch>,
    /// The number of records that are fetched but not yet processed.
    pub buffered: u64,
    /// Whether the start position is known.
    pub has_position: bool,
    /// The assignment round in which the consumer got the partition. It changes if the consumer loses the partition and
    /// gets it again.
    pub since: u32,
}

impl From<&TopicPartitionState> for OwnedPartition {
    fn from(owned: &TopicPartitionState) -> Self {
        Self {
            partition: owned.id,
            position: owned.position,
            processed: owned.processed,
            committed: owned.committed,
            read_replica: owned.read_replica(),
            high_watermark: owned.high_watermark,
            last_epoch: owned.last_epoch,
            buffered: owned.fetched.since(owned.processed).offsets(),
            since: owned.since,
            has_position: owned.position_state == PositionState::Known,
        }
    }
}
