//! The state of a consumer group (`ConsumerGroup`).

use super::member::ConsumerGroupMember;
use crate::base::{ErrorCode, GroupId, MemberId, Micros, PartitionId, ServerAssignor, ShortMap, TopicId};
use crate::server::coordinator::runtime::ShardContext;
use crate::trace::{EpochWhy, Fact, GroupStateName};
use crate::wire::OffsetCommitRequest;
use std::sync::Arc;

/// Number of partitions of each topic, ascending by topic.
pub(in crate::server::coordinator) type Topics = Arc<[(TopicId, u16)]>;

/// A group that uses the consumer group protocol.
#[derive(Debug, Clone)]
pub(in crate::server::coordinator) struct ConsumerGroup {
    pub(super) id: GroupId,
    /// The group epoch. Rises with changes of members, subscriptions and partitions; 0 for a new group.
    pub(super) epoch: i32,
    /// The group epoch of the last target assignment.
    pub(in crate::server::coordinator) assignment_epoch: i32,
    /// Whether the group was loaded with a member whose epoch is ahead of the target assignment's. The two have
    /// separate records, and an unclean election of a compacted `__consumer_offsets` can lose one and keep the other.
    pub(super) has_lost_assignment_epoch: bool,
    /// Time of the last target assignment.
    pub(super) assigned_at_us: Option<Micros>,
    /// The end of a streams group's initial rebalance delay, before which no target assignment is computed. Like
    /// Kafka's timer, it is not persisted.
    pub(super) delayed_until_us: Micros,
    /// The broker's default assignor, as of the last heartbeat.
    pub(super) default_assignor: ServerAssignor,
    /// The members, ordered by member id. Assignors see them in this order.
    pub(super) members: ShortMap<MemberId, ConsumerGroupMember>,
    pub(super) last_member: u32,
    /// The subscribed topics and their partition counts at the last epoch change. Replaces Kafka's metadata hash
    /// (KIP-1101).
    pub(super) subscription_metadata: Vec<(TopicId, u16)>,
    pub(super) topics: Topics,
    /// Whether the next heartbeat must check if [`subscription_metadata`](Self::subscription_metadata) is out of date.
    pub(super) needs_metadata_refresh: bool,
    pub(super) state: GroupStateName,
    /// Counts changes. A failed write is undone only if no other change followed it.
    pub(super) revision: u64,
}

impl ConsumerGroup {
    pub(in crate::server::coordinator) fn new(id: GroupId) -> Self {
        Self {
            id,
            epoch: 0,
            assignment_epoch: 0,
            has_lost_assignment_epoch: false,
            assigned_at_us: None,
            delayed_until_us: 0,
            default_assignor: ServerAssignor::Uniform,
            members: ShortMap::new(),
            last_member: 0,
            subscription_metadata: Vec::new(),
            topics: [].into(),
            needs_metadata_refresh: true,
            state: GroupStateName::Empty,
            revision: 0,
        }
    }

    pub(in crate::server::coordinator) fn is_empty(&self) -> bool {
        self.members.is_empty()
    }

    pub(in crate::server::coordinator) fn state(&self) -> GroupStateName {
        self.state
    }

    pub(in crate::server::coordinator) fn epoch(&self) -> u32 {
        u32::try_from(self.epoch).unwrap_or(0)
    }

    /// The name of the assignor that computes the group's target assignment.
    pub(in crate::server::coordinator) fn assignor_name(&self) -> &'static str {
        self.assignor().name()
    }

    /// The members, ordered by member id.
    pub(in crate::server::coordinator) fn members(&self) -> impl Iterator<Item = &ConsumerGroupMember> {
        self.members.values()
    }

    pub(super) fn numbered(&mut self, number: u32) -> Option<&mut ConsumerGroupMember> {
        self.members.values_mut().find(|member| member.number == number)
    }

    /// Updates the group's partition counts from the broker's metadata. If a subscribed topic has changed, the next
    /// heartbeat handles it (`GroupMetadataManager.onNewMetadataImage`).
    pub(in crate::server::coordinator) fn learn(&mut self, topics: &Topics) {
        if Arc::ptr_eq(&self.topics, topics) {
            return;
        }
        let changed = self
            .subscribed()
            .iter()
            .any(|topic| partitions_of(*topic, &self.topics) != partitions_of(*topic, topics));
        self.needs_metadata_refresh |= changed;
        self.topics = topics.clone();
    }

    /// All subscribed topics, ascending.
    pub(in crate::server::coordinator) fn subscribed(&self) -> Vec<TopicId> {
        let mut topics: Vec<TopicId> = Vec::new();
        for topic in self.members.values().flat_map(|member| member.subscription.iter()) {
            if let Err(index) = topics.binary_search(topic) {
                topics.insert(index, *topic);
            }
        }
        topics
    }

    /// The subscribed topics that exist, with their partition counts.
    pub(super) fn described(&self) -> Vec<(TopicId, u16)> {
        self.subscribed()
            .into_iter()
            .filter_map(|topic| Some((topic, partitions_of(topic, &self.topics)?)))
            .collect()
    }

    /// Raises the group epoch. A new group starts with 2, because members without a target are in epoch 1.
    pub(super) fn raise_epoch(&mut self, why: EpochWhy, turn: &mut ShardContext) {
        self.epoch = if self.epoch == 0 { 2 } else { self.epoch + 1 };
        let epoch = self.epoch();
        turn.ctx.record_as_cause(Fact::GroupEpochBumped {
            group: turn.ctx.dictionary().find_key(&self.id),
            epoch,
            why,
        });
    }

    /// Derives the state from members and epochs (`ConsumerGroup.maybeUpdateGroupState`).
    pub(super) fn update_state(&mut self, turn: &mut ShardContext) {
        // A member is reconciled once it owns its target assignment.
        let reconciled = |member: &ConsumerGroupMember| member.is_reconciled_to(self.assignment_epoch);
        // Only a group epoch above the assignment's means that an assignment is due. It can also be lower: an unclean
        // election of a compacted `__consumer_offsets` can lose the group's record and keep the others.
        let state = if self.members.is_empty() {
            GroupStateName::Empty
        } else if self.epoch > self.assignment_epoch {
            GroupStateName::Assigning
        } else if self.members.values().all(reconciled) {
            GroupStateName::Stable
        } else {
            GroupStateName::Reconciling
        };
        if state != self.state {
            self.state = state;
            turn.ctx.record(Fact::GroupState {
                group: turn.ctx.dictionary().find_key(&self.id),
                state,
                generation: self.epoch(),
                members: u32::try_from(self.members.len()).unwrap_or(u32::MAX),
            });
        }
    }
}

fn partitions_of(topic: TopicId, topics: &[(TopicId, u16)]) -> Option<u16> {
    let index = topics.binary_search_by_key(&topic, |(topic, _)| *topic).ok()?;
    Some(topics[index].1)
}

impl ConsumerGroup {
    /// Validates an offset commit. A member may use an older epoch for partitions that it has owned ever since that
    /// epoch, because no other member can have read them (KIP-1251). A commit from outside the group is allowed while
    /// the group is empty.
    pub(in crate::server::coordinator) fn check_commit(&self, request: &OffsetCommitRequest) -> ErrorCode {
        // The `generation` field carries the member epoch. A commit without it or a member id is from outside the
        // group.
        let generation = if request.member.is_empty() {
            None
        } else {
            request.generation
        };
        let Some(epoch) = generation else {
            return if self.members.is_empty() {
                ErrorCode::None
            } else {
                ErrorCode::UnknownMemberId
            };
        };
        let Some(member) = self.members.get(&request.member) else {
            return ErrorCode::UnknownMemberId;
        };

        let offsets = &request.offsets;
        let epoch = i32::try_from(epoch).unwrap_or(i32::MAX);
        let has_owned_since_epoch = |partition: PartitionId| {
            let own = member.assigned.iter().find(|own| own.partition == partition);
            own.is_some_and(|own| own.since <= epoch)
        };
        let is_older_but_safe =
            epoch < member.epoch && offsets.iter().all(|(partition, _)| has_owned_since_epoch(*partition));
        if epoch == member.epoch || is_older_but_safe {
            ErrorCode::None
        } else {
            ErrorCode::StaleMemberEpoch
        }
    }
}
