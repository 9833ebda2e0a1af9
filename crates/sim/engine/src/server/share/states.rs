//! The persistent state of share partitions.

use super::{RecordState, SharePartition, SharedRecord};
use crate::base::{ErrorCode, GroupId, LeaderEpoch, Offset, PartitionId, ShortMap};
use smart_default::SmartDefault;

/// The share coordinator with its topic `__share_group_state` (`ShareCoordinatorService`), reduced to the stored state.
/// Unlike Kafka's it is always available and answers at once.
#[derive(Debug, Clone, Default)]
pub struct ShareStates {
    all: ShortMap<(PartitionId, GroupId), ShareState>,
    /// The groups that an administrator has created by setting their offsets. Such a group remains when its offsets are
    /// deleted.
    created: Vec<GroupId>,
    /// The states that an administrator has changed, and that their leaders may still have in their caches.
    pub(crate) altered: Vec<(PartitionId, GroupId)>,
}

/// The last written state of a partition for one group.
#[derive(Debug, Clone, SmartDefault)]
pub struct ShareState {
    /// Epoch of the leader that wrote the state.
    leader_epoch: LeaderEpoch,
    /// The offset at which the group started to read. `None` if it has never read the partition.
    began: Option<Offset>,
    /// The start offset that tools show: see [`SharePartition::described_start`]. While it is `None`, Kafka has
    /// stored no start offset, and `start` only tells observers where the last leader began.
    described_start: Option<Offset>,
    /// The share-partition start offset: all earlier records are acknowledged or archived.
    #[default(Offset::ZERO)]
    pub(super) start: Offset,
    /// The state and delivery count of each record from `start` on. Acquired records are written as available, without
    /// counting the current delivery.
    pub(super) records: Vec<SharedRecord>,
}

/// A group's progress in a partition, as `kafka-share-groups.sh --describe` shows it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ShareOffsets {
    /// `START-OFFSET`.
    pub start: Offset,
    /// `LAG`: number of unfinished records.
    pub lag: u64,
    /// `LEADER-EPOCH`: the leader epoch of the last write of the state.
    pub leader_epoch: LeaderEpoch,
}

impl ShareStates {
    /// Handles InitializeShareGroupState: creates the group's state of the partition. Without a `start`, the leader
    /// applies `share.auto.offset.reset`. Returns whether the state already existed.
    pub(crate) fn initialize(&mut self, partition: PartitionId, group: &GroupId, start: Option<Offset>) -> bool {
        let key = (partition, group.clone());
        let had_one = self.all.contains_key(&key);
        self.all.or_insert_with(key, || ShareState {
            began: start,
            described_start: start,
            start: start.unwrap_or(Offset::ZERO),
            ..ShareState::default()
        });
        had_one
    }

    /// The groups that have a state, or that an administrator has created. A name can repeat.
    pub fn groups(&self) -> impl Iterator<Item = &GroupId> {
        self.all.keys().map(|(_, group)| group).chain(&self.created)
    }

    /// Whether a group of this name is among [`ShareStates::groups`].
    pub(crate) fn has_group(&self, name: &str) -> bool {
        self.groups().any(|known| **known == *name)
    }

    /// Handles WriteShareGroupState. Returns `false` if a newer leader has fenced the writer (`FENCED_LEADER_EPOCH`,
    /// `ShareCoordinatorShard.maybeGetWriteStateError`).
    pub fn write(&mut self, partition: PartitionId, group: &GroupId, shared: &SharePartition) -> bool {
        let state = self.all.or_default((partition, group.clone()));
        if shared.leader_epoch() < state.leader_epoch {
            return false;
        }
        state.leader_epoch = shared.leader_epoch();
        // `described_start` is the start offset that Kafka has stored, and `began` is where the group began to read.
        state.described_start = shared.described_start().or(state.described_start);
        // Until a start offset is stored, each new leader applies `share.auto.offset.reset` again.
        if state.described_start.is_none() {
            state.began = Some(shared.start());
        }

        state.start = shared.start();
        state.records.clear();
        // An acquisition is not persistent: the record is written as available, without the current delivery.
        state
            .records
            .extend(shared.records().map(|(_, record)| match record.state {
                RecordState::Acquired => SharedRecord {
                    state: RecordState::Available,
                    delivery_count: record.delivery_count.saturating_sub(1),
                    ..*record
                },
                _ => *record,
            }));
        true
    }

    /// Returns the offset at which the group started to read the partition (`share.auto.offset.reset`). `None` if it
    /// has not started yet.
    pub fn began(&self, partition: PartitionId, group: &GroupId) -> Option<Offset> {
        self.all.get(&(partition, group.clone()))?.began
    }

    /// Returns the share-partition start offset of the last write, or `None` if the group has no state.
    pub(crate) fn start(&self, partition: PartitionId, group: &GroupId) -> Option<Offset> {
        Some(self.all.get(&(partition, group.clone()))?.start)
    }

    /// Whether the group has finished or passed the record at this offset, so that no leader delivers it any more.
    pub(crate) fn is_finished(&self, partition: PartitionId, group: &GroupId, offset: Offset) -> bool {
        let Some(state) = self.all.get(&(partition, group.clone())) else {
            return false;
        };
        if offset < state.start {
            return true;
        }
        let record = state.records.get((offset - state.start).offsets() as usize);
        record.is_some_and(SharedRecord::is_finished)
    }

    /// Handles ReadShareGroupState from the leader of `leader_epoch`. Returns `None` until a record of the partition
    /// has been acknowledged or released, because only that stores the start offset.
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
        Ok(found.filter(|state| state.described_start.is_some()))
    }

    /// The offsets that the group has acquired at some time, and not finished.
    pub(crate) fn in_flight(&self, partition: PartitionId, group: &str) -> impl Iterator<Item = Offset> {
        let state = self.last_known(partition, group);
        let records = state
            .into_iter()
            .flat_map(|state| state.start.until(Offset::MAX).zip(&state.records));
        records
            .filter(|(_, record)| !record.is_finished())
            .map(|(offset, _)| offset)
    }

    /// The last state of a partition that the group has started to read, for observers.
    pub(crate) fn last_known(&self, partition: PartitionId, group: &str) -> Option<&ShareState> {
        let found = self.all.get(&(partition, group.into()));
        found.filter(|state| state.began.is_some())
    }

    /// The group's progress in a partition that ends at `end`. `None` until the group has finished or
    /// released a record there.
    pub fn describe(&self, partition: PartitionId, group: &GroupId, end: Offset) -> Option<ShareOffsets> {
        let state = self.all.get(&(partition, group.clone()))?;
        let finished = state.records.iter().filter(|record| record.is_finished()).count() as u64;
        Some(ShareOffsets {
            start: state.described_start?,
            lag: end.since(state.start + finished).offsets(),
            leader_epoch: state.leader_epoch,
        })
    }

    /// The partitions for which the group has a state.
    pub fn partitions_of(&self, group: &str) -> impl Iterator<Item = PartitionId> {
        let own = self.all.keys().filter(move |(_, known)| **known == *group);
        own.map(|(partition, _)| *partition)
    }

    /// Sets the group's start offsets, and creates the group if it does not exist. An offset of `None` deletes the
    /// partition's state, as if the group had never read it.
    pub(crate) fn alter(&mut self, group: &GroupId, offsets: &[(PartitionId, Option<Offset>)]) {
        if !self.created.contains(group) {
            self.created.push(group.clone());
        }
        for &(partition, start) in offsets {
            let key = (partition, group.clone());
            // The partition's leader may still have the old state in its cache.
            self.altered.push(key.clone());
            let Some(start) = start else {
                self.all.remove(&key);
                continue;
            };
            let state = self.all.or_default(key);
            // `began` is where the group first began to read, and `described_start` is what Kafka's tools show.
            state.began.get_or_insert(start);
            state.start = start;
            state.described_start = Some(start);
            state.records.clear();
        }
    }

    /// Deletes all stored state of a group.
    pub(crate) fn delete_group(&mut self, group: &GroupId) {
        let all: Vec<_> = self.partitions_of(group).map(|partition| (partition, None)).collect();
        self.alter(group, &all);
        self.created.retain(|created| created != group);
    }
}
