//! A group and its classic members (`ClassicGroup`, `ClassicGroupMember`).

use super::consumer_protocol::{ConsumerGroup, ConsumerGroupMember};
use super::rebalance::JoinPhase;
use super::runtime::ShardContext;
use super::session::Session;
use crate::base::{
    Assignment, EventId, GroupId, InstanceId, MemberId, Micros, NodeId, Offset, OffsetAndMetadata, PartitionId,
    ShortMap, TopicId,
};
use crate::node::ReplyTo;
use crate::trace::{Fact, GroupStateName};
use crate::wire::{GroupProtocol, JoinedMember};
use std::sync::Arc;

/// A group at its coordinator, using either the classic or the consumer group protocol (KIP-848).
#[derive(Debug, Clone)]
pub struct Group {
    pub(super) id: GroupId,
    pub(super) number: u32,
    /// The group's partition of `__consumer_offsets`.
    pub(super) partition: PartitionId,
    pub(super) state: GroupStateName,
    pub(super) previous_state: GroupStateName,
    /// The trace event of the last state change, which is the cause of the heartbeat errors that follow from it.
    pub(super) state_event: EventId,
    pub(super) generation: u32,
    /// The protocol type of the current or most recent members; empty until a member has joined.
    pub(super) protocol_type: Arc<str>,
    /// The assignor of this generation; `None` without members.
    pub(super) protocol: Option<Arc<str>>,
    /// The `number` of the group leader, the member that computes the assignment.
    pub(super) leader: Option<u32>,
    /// The classic members, in joining order. Bounded by `group.max.size`.
    pub(super) members: Vec<ClassicGroupMember>,
    /// Assigned member ids that no JoinGroup has used yet. Bounded by `group.max.size`.
    pub(super) pending: Vec<PendingMember>,
    pub(super) join_phase: Option<JoinPhase>,
    /// Counts join phases, so that a timer of an earlier phase is recognized.
    pub(super) rounds: u32,
    /// Whether a member joined during the initial rebalance delay.
    pub(super) new_member_added: bool,
    /// Whether the group still expects a SyncGroup from the old member id of a replaced static member.
    pub(super) lost_sync: bool,
    /// The last `number` given to a member or to a pending member id.
    pub(super) last_member: u32,
    /// The committed offsets, by partition. Each is the next offset to read.
    pub(super) offsets: ShortMap<PartitionId, OffsetAndMetadata>,
    /// The offsets committed in transactions that have not ended yet, in log order.
    pub(super) pending_offsets: Vec<super::pending_offsets::PendingOffset>,
    /// The time of the last offset commit, by partition.
    pub(super) committed_at: ShortMap<PartitionId, Micros>,
    /// When the state of a classic group last changed.
    pub(super) state_since_us: Micros,
    /// The state of the consumer group protocol (KIP-848), if the group uses it. Then `members` is empty.
    pub(super) consumer_protocol: Option<Box<ConsumerGroup>>,
}

/// A member of a classic group.
#[derive(Debug, Clone)]
pub(super) struct ClassicGroupMember {
    pub(super) number: u32,
    pub(super) id: MemberId,
    /// `group.instance.id` of a static member.
    pub(super) instance: Option<InstanceId>,
    pub(super) node: NodeId,
    pub(super) session_timeout_us: Micros,
    pub(super) rebalance_timeout_us: Micros,
    /// Supported assignors, by preference.
    pub(super) protocols: Arc<[GroupProtocol]>,
    pub(super) assignment: Assignment,
    /// The pending JoinGroup, until the join phase ends.
    pub(super) join: Option<ReplyTo>,
    /// The pending SyncGroup, until the leader's assignment is stored.
    pub(super) sync: Option<ReplyTo>,
    /// Whether the member is in its first join phase.
    pub(super) is_new: bool,
    /// Whether the member has joined this generation but has not sent its SyncGroup yet.
    pub(super) owes_sync: bool,
    pub(super) session: Session,
}

/// A member id that was assigned and must be used in the next JoinGroup (KIP-394).
#[derive(Debug, Clone)]
pub(super) struct PendingMember {
    pub(super) number: u32,
    pub(super) id: MemberId,
    pub(super) session: Session,
}

impl Group {
    /// Creates an empty classic group. Timers and writes name it by `number`, and `partition` is its partition of
    /// `__consumer_offsets`.
    pub(super) fn new(id: GroupId, number: u32, partition: PartitionId) -> Self {
        Self {
            id,
            number,
            partition,
            state: GroupStateName::Empty,
            previous_state: GroupStateName::Empty,
            state_event: 0,
            generation: 0,
            protocol_type: Arc::default(),
            protocol: None,
            leader: None,
            members: Vec::new(),
            pending: Vec::new(),
            join_phase: None,
            rounds: 0,
            new_member_added: false,
            lost_sync: false,
            last_member: 0,
            offsets: ShortMap::new(),
            committed_at: ShortMap::new(),
            state_since_us: 0,
            pending_offsets: Vec::new(),
            consumer_protocol: None,
        }
    }

    /// The `group.id`.
    pub fn id(&self) -> &GroupId {
        &self.id
    }

    /// The state, with Kafka's name.
    pub fn state(&self) -> GroupStateName {
        self.consumer_protocol
            .as_ref()
            .map_or(self.state, |consumer_protocol| consumer_protocol.state())
    }

    /// The generation, or the group epoch of a consumer group.
    pub fn generation(&self) -> u32 {
        self.consumer_protocol
            .as_ref()
            .map_or(self.generation, |consumer_protocol| consumer_protocol.epoch())
    }

    /// Whether the group uses the consumer group protocol (KIP-848).
    pub fn uses_consumer_protocol(&self) -> bool {
        self.consumer_protocol.is_some()
    }

    /// The members: node, member id and assigned partitions. In joining order, or by id for a consumer group.
    pub fn members(&self) -> impl Iterator<Item = (NodeId, &MemberId, Arc<[PartitionId]>)> {
        let classic = self.members.iter();
        let consumer_protocol = self.consumer_protocol.iter().flat_map(|group| group.members());
        classic
            .map(|member| (member.node, &member.id, member.assignment.partitions.clone()))
            .chain(consumer_protocol.map(|member| (member.node, &member.id, member.partitions())))
    }

    /// The member that assigns the partitions; `None` without one, and with KIP-848.
    pub fn leading_node(&self) -> Option<NodeId> {
        self.leader().map(|member| member.node)
    }

    /// Returns the session of the member on `node`, from its last renewal to its deadline, or `None` if the node is not
    /// a member. A restarted node can be a member twice. Then the first match is returned, which in a classic group is
    /// the older session.
    pub fn session_of(&self, node: NodeId) -> Option<std::ops::Range<Micros>> {
        let classic = self.members.iter().map(|member| (member.node, &member.session));
        let consumer_protocol = self.consumer_protocol.iter().flat_map(|group| group.members());
        let mut all = classic.chain(consumer_protocol.map(|member| (member.node, &member.session)));
        all.find(|(member, _)| *member == node)
            .map(|(_, session)| session.span())
    }

    /// The name of the assignor. A classic group has none without members.
    pub fn assignor(&self) -> Option<&str> {
        match &self.consumer_protocol {
            Some(group) => Some(group.assignor_name()),
            None => self.protocol.as_deref(),
        }
    }

    /// The epoch of the target assignment; `None` for a classic group.
    pub fn assignment_epoch(&self) -> Option<i32> {
        self.consumer_protocol.as_ref().map(|group| group.assignment_epoch)
    }

    /// Returns a member's epoch and target assignment, or `None` for a classic group or an unknown member.
    pub fn target_of(&self, id: &MemberId) -> Option<(i32, &[PartitionId])> {
        let member = self
            .consumer_protocol
            .as_ref()?
            .members()
            .find(|member| member.id == *id)?;
        Some((member.epoch, member.target()))
    }

    /// Whether a member has subscribed to the topic.
    pub fn is_subscribed_to(&self, topic: TopicId) -> bool {
        let mut classic = self.members.iter().flat_map(|member| member.protocols.iter());
        classic.any(|protocol| protocol.metadata.topics.contains(&topic))
            || self
                .consumer_protocol
                .iter()
                .any(|group| group.subscribed().contains(&topic))
    }

    /// A static member's `group.instance.id`.
    pub fn instance_of(&self, id: &MemberId) -> Option<InstanceId> {
        let classic = self.members.iter().find(|member| member.id == *id);
        let consumer_protocol = self.consumer_protocol.iter().flat_map(|group| group.members());
        let consumer_protocol = consumer_protocol
            .filter(|member| member.id == *id)
            .find_map(ConsumerGroupMember::instance);
        classic.and_then(|member| member.instance.clone()).or(consumer_protocol)
    }

    /// The committed offset: the next one to read.
    pub fn committed(&self, partition: PartitionId) -> Option<Offset> {
        Some(self.offsets.get(&partition)?.offset)
    }

    /// The committed offset with its leader epoch.
    pub fn offset_and_metadata(&self, partition: PartitionId) -> Option<OffsetAndMetadata> {
        self.offsets.get(&partition).cloned()
    }

    /// All committed offsets, by partition.
    pub fn offsets(&self) -> impl ExactSizeIterator<Item = (PartitionId, Offset)> {
        self.offsets
            .iter()
            .map(|(partition, committed)| (*partition, committed.offset))
    }

    /// Changes the group's state. The change becomes the cause of the later trace events of this input.
    pub(super) fn transition(&mut self, to: GroupStateName, turn: &mut ShardContext) {
        debug_assert!(
            may_follow(self.state, to),
            "a group cannot go from {:?} to {to:?}",
            self.state
        );
        self.previous_state = self.state;
        self.state = to;
        self.state_since_us = turn.ctx.now();
        let members = u32::try_from(self.members.len()).unwrap_or(u32::MAX);
        let fact = Fact::GroupState {
            group: turn.ctx.dictionary().find_key(&self.id),
            state: to,
            generation: self.generation,
            members,
        };
        self.state_event = turn.ctx.record_as_cause(fact);
    }

    pub(super) fn leader(&self) -> Option<&ClassicGroupMember> {
        self.members.iter().find(|member| Some(member.number) == self.leader)
    }

    pub(super) fn member(&mut self, id: &MemberId) -> Option<&mut ClassicGroupMember> {
        self.members.iter_mut().find(|member| member.id == *id)
    }

    pub(super) fn is_member(&self, id: &MemberId) -> bool {
        self.members.iter().any(|member| member.id == *id)
    }

    /// Adds a member. The first one becomes leader (`ClassicGroup.add`).
    pub(super) fn add(&mut self, member: ClassicGroupMember) {
        debug_assert!(!self.is_member(&member.id), "a member id is used once");
        self.leader.get_or_insert(member.number);
        self.members.push(member);
    }

    /// Removes a member. If it was the leader, the first remaining member leads; Kafka picks any
    /// (`ClassicGroup.remove`).
    pub(super) fn remove(&mut self, number: u32) -> Option<ClassicGroupMember> {
        let index = self.members.iter().position(|member| member.number == number)?;
        let removed = self.members.remove(index);
        if self.leader == Some(number) {
            self.leader = self.members.first().map(|member| member.number);
        }
        Some(removed)
    }

    /// Makes sure that the leader has joined, because it has to compute the assignment. If not, the first member that
    /// has joined leads; Kafka picks any (`maybeElectNewJoinedLeader`). Returns `false` if no member has joined.
    pub(super) fn elect_joined_leader(&mut self) -> bool {
        if self.leader().is_none_or(|leader| leader.join.is_none()) {
            let Some(joined) = self.members.iter().find(|member| member.join.is_some()) else {
                return false;
            };
            self.leader = Some(joined.number);
        }
        true
    }

    /// Removes the members that match `failed`, and records each removal in the trace.
    pub(super) fn remove_failed(&mut self, failed: impl Fn(&ClassicGroupMember) -> bool, turn: &mut ShardContext) {
        let numbers: Vec<u32> = self
            .members
            .iter()
            .filter(|member| failed(member))
            .map(|m| m.number)
            .collect();
        for member in numbers.into_iter().filter_map(|number| self.remove(number)) {
            turn.ctx.record_as_cause(Fact::MemberRemoved {
                consumer: member.node,
                has_successor: false,
            });
        }
    }

    /// The members and their subscriptions, for the leader's assignment.
    pub(super) fn member_list(&self) -> Vec<JoinedMember> {
        let Some(protocol) = &self.protocol else {
            return Vec::new();
        };
        let joined = |member: &ClassicGroupMember| {
            Some(JoinedMember {
                member: member.id.clone(),
                instance: member.instance.clone(),
                metadata: member.metadata(protocol)?.clone(),
            })
        };
        self.members.iter().filter_map(joined).collect()
    }

    /// The largest rebalance timeout of the members.
    pub(super) fn rebalance_timeout_us(&self) -> Micros {
        self.members
            .iter()
            .map(|member| member.rebalance_timeout_us)
            .max()
            .unwrap_or(0)
    }

    /// The number of members whose JoinGroup waits for the end of the join phase.
    pub(super) fn joined(&self) -> usize {
        self.members.iter().filter(|member| member.join.is_some()).count()
    }
}

/// Whether a classic group may change from one state to another.
fn may_follow(from: GroupStateName, to: GroupStateName) -> bool {
    use GroupStateName::{CompletingRebalance, Dead, Empty, PreparingRebalance, Stable};
    matches!(
        (from, to),
        (Empty | CompletingRebalance | Stable, PreparingRebalance)
            | (PreparingRebalance, Empty | CompletingRebalance)
            | (CompletingRebalance, Stable)
            | (_, Dead)
            // A failed deletion restores the group as it was.
            | (Empty, Empty)
    )
}
