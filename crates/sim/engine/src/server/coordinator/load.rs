//! Loading and unloading: groups move with the leadership of their partition of `__consumer_offsets`.

use super::consumer_protocol::ConsumerGroup;
use super::group::{ClassicGroupMember, Group};
use super::pending_offsets::PendingOffset;
use super::responses::sync_error;
use super::runtime::ShardContext;
use super::session::Session;
use crate::base::{ErrorCode, GroupId, Micros, OffsetAndMetadata, PartitionId, ProducerId, ShortMap, Subscription};
use crate::log::{CoordinatorRecord, GroupMetadata, LogEntry, Marker};
use crate::trace::GroupStateName;
use crate::wire::{GroupProtocol, ResponseBody};
use std::sync::Arc;

/// The state of a group as replayed from `__consumer_offsets`. Later records override earlier ones.
#[derive(Debug, Default)]
pub(super) struct ReplayedGroup {
    metadata: Option<GroupMetadata>,
    offsets: ShortMap<PartitionId, (OffsetAndMetadata, Micros)>,
    pending_offsets: Vec<(PendingOffset, Micros)>,
    consumer_protocol: Option<Box<ConsumerGroup>>,
}

impl ReplayedGroup {
    /// Whether anything of the group is left after its tombstones.
    fn exists(&self) -> bool {
        self.metadata.is_some()
            || self.consumer_protocol.is_some()
            || !self.offsets.is_empty()
            || !self.pending_offsets.is_empty()
    }

    /// Applies a committed offset. It supersedes earlier transactional offsets of that partition that are still
    /// pending.
    fn commit(&mut self, partition: PartitionId, offset: OffsetAndMetadata, at_us: Micros) {
        self.offsets.insert(partition, (offset, at_us));
        for (pending, _) in self
            .pending_offsets
            .iter_mut()
            .filter(|(pending, _)| pending.partition == partition)
        {
            pending.offset = None;
        }
    }

    fn end_transaction(&mut self, marker: Marker) {
        let ended = self
            .pending_offsets
            .extract_if(.., |(pending, _)| pending.producer_id == marker.producer_id);
        for (pending, at_us) in ended {
            if marker.commit
                && let Some(offset) = pending.offset
            {
                self.offsets.insert(pending.partition, (offset, at_us));
            }
        }
    }
}

/// Replays a partition of `__consumer_offsets`, and returns its groups. A group that was in a rebalance returns to its
/// previous generation, and its members get `ILLEGAL_GENERATION`.
pub(super) fn replay(log: &mut dyn Iterator<Item = LogEntry>) -> ShortMap<GroupId, ReplayedGroup> {
    let mut found: ShortMap<GroupId, ReplayedGroup> = ShortMap::new();
    for batch in log.map(|entry| entry.batch) {
        if let Some(marker) = batch.marker() {
            found.values_mut().for_each(|group| group.end_transaction(marker));
        }
        for record in batch.coordinator_records() {
            replay_record(record, batch.transaction(), &mut found);
        }
    }
    found.retain(|_, group| group.exists());
    found
}

/// Applies a record of `__consumer_offsets` to the groups found so far. An offset that a producer wrote in a
/// `transaction` stays pending until its marker. A group has either classic metadata or the consumer protocol, so a
/// record of one kind clears the other.
fn replay_record(
    record: &CoordinatorRecord,
    transaction: Option<ProducerId>,
    found: &mut ShortMap<GroupId, ReplayedGroup>,
) {
    match record {
        CoordinatorRecord::Transaction { .. } => {}
        CoordinatorRecord::Metadata(metadata) => {
            let found = found.or_default(metadata.group.clone());
            found.metadata = Some(metadata.clone());
            found.consumer_protocol = None;
        }
        CoordinatorRecord::Offset {
            group,
            partition,
            offset,
            at_us,
        } => {
            let Some(producer_id) = transaction else {
                return found
                    .or_default(group.clone())
                    .commit(*partition, offset.clone(), *at_us);
            };
            let pending = PendingOffset {
                producer_id,
                partition: *partition,
                offset: Some(offset.clone()),
                decision: None,
            };
            found.or_default(group.clone()).pending_offsets.push((pending, *at_us));
        }
        CoordinatorRecord::Consumer { group, record } => {
            let found = found.or_default(group.clone());
            found.metadata = None;
            let consumer_protocol = found
                .consumer_protocol
                .get_or_insert_with(|| Box::new(ConsumerGroup::new(group.clone())));
            consumer_protocol.replay(record);
        }
        CoordinatorRecord::OffsetTombstone { group, partition } => {
            found.or_default(group.clone()).offsets.remove(partition);
        }
        CoordinatorRecord::GroupTombstone { group } => {
            let found = found.or_default(group.clone());
            found.metadata = None;
            found.consumer_protocol = None;
        }
    }
}

impl Group {
    /// Restores the stored state (`GroupMetadataManager.replay`, `onLoaded`). Every member gets a full session timeout.
    pub(super) fn restore(&mut self, found: ReplayedGroup, turn: &mut ShardContext) {
        // In the trace, the load is the cause of the state that the group starts in.
        self.state_event = turn.ctx.cause();
        self.pending_offsets = found.pending_offsets.into_iter().map(|(pending, _)| pending).collect();
        for (partition, (offset, at_us)) in found.offsets {
            self.offsets.insert(partition, offset);
            self.committed_at.insert(partition, at_us);
        }
        if let Some(mut consumer_protocol) = found.consumer_protocol {
            consumer_protocol.start(self.number, turn);
            self.consumer_protocol = Some(consumer_protocol);
        }

        // The rest restores a classic group, from the record of its last generation.
        let Some(metadata) = found.metadata else { return };
        self.generation = metadata.generation;
        self.state_since_us = turn.ctx.now();
        self.protocol_type = metadata.protocol_type.clone();
        self.protocol = metadata.protocol.clone();
        for stored in &metadata.members {
            self.last_member += 1;
            let mut member = ClassicGroupMember {
                number: self.last_member,
                id: stored.id.clone(),
                instance: stored.instance.clone(),
                node: stored.node,
                session_timeout_us: stored.session_timeout_us,
                rebalance_timeout_us: stored.rebalance_timeout_us,
                protocols: stored_protocols(metadata.protocol.as_ref(), &stored.subscription),
                assignment: stored.assignment.clone(),
                join: None,
                sync: None,
                is_new: false,
                owes_sync: false,
                session: Session::default(),
            };
            member.extend_session(self.number, turn.ctx);
            if metadata.leader.as_ref() == Some(&member.id) {
                self.leader = Some(member.number);
            }
            self.members.push(member);
        }

        if self.members.is_empty() {
            return;
        }
        // Members are stored together with their assignments, so the group needs no rebalance.
        self.state = GroupStateName::Stable;
        self.previous_state = GroupStateName::Stable;
        if self.leader.is_none() {
            self.leader = self.members.first().map(|member| member.number);
        }
        // `group.max.size` may have been lowered since the group was stored.
        if self.members.len() > turn.config.max_size as usize {
            self.prepare_rebalance(turn);
        }
    }

    /// Drops the group, and fails its pending JoinGroup and SyncGroup requests with `NOT_COORDINATOR`.
    pub(super) fn dissolve(self, turn: &mut ShardContext) {
        for member in self.members {
            if let Some(reply_to) = member.join {
                turn.reply(reply_to, ResponseBody::join_error(ErrorCode::NotCoordinator, member.id));
            }
            if let Some(reply_to) = member.sync {
                turn.reply(reply_to, sync_error(ErrorCode::NotCoordinator));
            }
        }
    }
}

/// Rebuilds the protocol list of a loaded member. The list has at most one entry, because the log stores only the
/// chosen protocol.
fn stored_protocols(protocol: Option<&Arc<str>>, subscription: &Subscription) -> Arc<[GroupProtocol]> {
    let chosen = protocol.map(|name| GroupProtocol {
        name: name.clone(),
        metadata: subscription.clone(),
    });
    chosen.into_iter().collect()
}
