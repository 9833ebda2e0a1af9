//! The persistent state of share partitions.

use super::{DeadLetterTopics, RecordState, SharePartition};
use crate::base::{ErrorCode, GroupId, LeaderEpoch, Offset, PartitionId, ShortMap};

/// The share coordinator with its topic `__share_group_state` (`ShareCoordinatorService`), reduced to the stored state.
/// Unlike Kafka's it is always available and answers at once.
#[derive(Debug, Clone, Default)]
pub struct ShareStates {
    all: ShortMap<(PartitionId, GroupId), ShareState>,
    /// Groups that an administrator has created by setting their offsets. They stay when those are deleted.
    pub(crate) created: Vec<GroupId>,
    /// The dead-letter topics of share groups.
    pub letters: DeadLetterTopics,
}

/// The last written state of a partition for one group.
#[derive(Debug, Clone, Default)]
pub struct ShareState {
    /// Epoch of the leader that wrote the state.
    leader_epoch: LeaderEpoch,
    /// Where the group started to read. `None` if it has never read the partition.
    began: Option<Offset>,
    /// The start offset that tools show: see [`SharePartition::described_start`].
    described_start: Option<Offset>,
    /// All earlier records are finished.
    pub(super) start: Offset,
    /// State and delivery count of the following records. Acquired records are written as available,
    /// without the current delivery.
    pub(super) records: Vec<(RecordState, u16)>,
}

/// A group's progress in a partition, as `kafka-share-groups.sh --describe` shows it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ShareOffsets {
    /// `START-OFFSET`.
    pub start: Offset,
    /// `LAG`: number of unfinished records.
    pub lag: u64,
}

impl ShareStates {
    /// InitializeShareGroupState: prepares the group's state of the partition.
    pub(crate) fn initialize(&mut self, partition: PartitionId, group: &GroupId) {
        self.all.or_default((partition, group.clone()));
    }

    /// The groups that have a state, or that an administrator has created. A name can repeat.
    pub fn groups(&self) -> impl Iterator<Item = &GroupId> {
        self.all.keys().map(|(_, group)| group).chain(&self.created)
    }

    /// Whether [`ShareStates::initialize`] was called.
    pub(crate) fn is_initialized(&self, partition: PartitionId, group: &GroupId) -> bool {
        self.all.contains_key(&(partition, group.clone()))
    }

    /// WriteShareGroupState. Returns `false` if a newer leader has fenced the writer
    /// (`FENCED_LEADER_EPOCH`, `ShareCoordinatorShard.maybeGetWriteStateError`).
    pub fn write(&mut self, partition: PartitionId, group: &GroupId, shared: &SharePartition) -> bool {
        let state = self.all.or_default((partition, group.clone()));
        if shared.leader_epoch() < state.leader_epoch {
            return false;
        }
        state.leader_epoch = shared.leader_epoch();
        state.began.get_or_insert(shared.start());
        state.described_start = shared.described_start().or(state.described_start);
        state.start = shared.start();
        state.records.clear();
        state
            .records
            .extend(shared.records().map(|(_, record)| match record.state {
                RecordState::Acquired => (RecordState::Available, record.delivery_count.saturating_sub(1)),
                settled => (settled, record.delivery_count),
            }));
        true
    }

    /// Where the group started to read the partition (`share.auto.offset.reset`); `None` before that.
    pub fn began(&self, partition: PartitionId, group: &GroupId) -> Option<Offset> {
        self.all.get(&(partition, group.clone()))?.began
    }

    /// ReadShareGroupState by the leader of this epoch. `None` if the group has never read the partition.
    ///
    /// # Errors
    /// `FENCED_LEADER_EPOCH` if there is a newer leader (`ShareCoordinatorShard.maybeGetReadStateError`).
    pub fn read(
        &self,
        partition: PartitionId,
        group: &GroupId,
        leader_epoch: LeaderEpoch,
    ) -> Result<Option<&ShareState>, ErrorCode> {
        let found = self.all.get(&(partition, group.clone()));
        if found.is_some_and(|state| leader_epoch < state.leader_epoch) {
            return Err(ErrorCode::FencedLeaderEpoch);
        }
        Ok(found.filter(|state| state.began.is_some()))
    }

    /// The group's progress in a partition that ends at `end`. `None` until the group has finished or
    /// released a record there.
    pub fn describe(&self, partition: PartitionId, group: &GroupId, end: Offset) -> Option<ShareOffsets> {
        let state = self.all.get(&(partition, group.clone()))?;
        let is_finished =
            |(state, _): &&(RecordState, u16)| matches!(state, RecordState::Acknowledged | RecordState::Archived);
        let finished = state.records.iter().filter(is_finished).count() as u64;
        Some(ShareOffsets {
            start: state.described_start?,
            lag: end.saturating_sub(state.start + finished),
        })
    }

    /// The partitions for which the group has a state.
    pub fn partitions_of(&self, group: &str) -> impl Iterator<Item = PartitionId> {
        let own = self.all.keys().filter(move |(_, known)| **known == *group);
        own.map(|(partition, _)| *partition)
    }

    /// All partitions that have a state, each with its group and the leader epoch of the last write.
    pub fn all(&self) -> impl Iterator<Item = (PartitionId, &GroupId, LeaderEpoch)> {
        self.all
            .iter()
            .map(|((partition, group), state)| (*partition, group, state.leader_epoch))
    }

    /// AlterShareGroupOffsets: sets the start offset.
    pub fn reset(&mut self, partition: PartitionId, group: &GroupId, start: Offset) {
        let state = self.all.or_default((partition, group.clone()));
        state.began.get_or_insert(start);
        (state.start, state.described_start) = (start, Some(start));
        state.records.clear();
    }

    /// DeleteShareGroupState: removes the state, as if the group had never read the partition.
    pub fn delete(&mut self, partition: PartitionId, group: &GroupId) {
        self.all.remove(&(partition, group.clone()));
    }
}
