//! The members of a share group at its coordinator (`ShareGroup`, `GroupMetadataManager.shareGroupHeartbeat`).

use crate::assignor::simple::{self, Subscriber};
use crate::base::{ErrorCode, GroupId, MemberId, Micros, NodeId, PartitionId};
use crate::wire::{ShareConfig, ShareGroupHeartbeatRequest, ShareMember};
use std::sync::Arc;

/// `group.share.max.size`.
const MAX_MEMBERS: usize = 200;

/// A subscribed topic, with those of its partitions that have initialized state.
pub(crate) type ReadyTopic = (Arc<str>, Vec<PartitionId>);

/// A share group. It has no synchronisation barrier and no revocation: members learn of a new assignment from their
/// next heartbeats.
///
/// Partitions are assigned at a heartbeat, but at most once per `group.share.assignment.interval.ms`. A member that
/// joins in between gets partitions at its second heartbeat, by default 5 s later. So does the first member of a new
/// group, because its partitions have no state yet.
#[derive(Debug, Clone)]
pub struct ShareGroup {
    id: GroupId,
    /// The group epoch. Rises with changes of members and partitions; 0 for a new group.
    epoch: i32,
    /// Group epoch and time of the last assignment.
    assignment_epoch: i32,
    assigned_at_us: Option<Micros>,
    /// Until this time, members of the previous coordinator are accepted, because Kafka's coordinator would load them
    /// from its log.
    adopts_until_us: Micros,
    topics: Vec<ReadyTopic>,
    members: Vec<ShareGroupMember>,
}

/// A member of a share group.
#[derive(Debug, Clone)]
pub struct ShareGroupMember {
    /// The consumer process.
    pub member: ShareMember,
    /// The member id of a real client.
    pub id: MemberId,
    /// The subscribed topics.
    pub topics: Arc<[Arc<str>]>,
    /// The assigned partitions, shared with other members.
    pub assignment: Arc<[PartitionId]>,
    /// When the member's session expires.
    pub session_until_us: Micros,
}

impl ShareGroup {
    /// Creates a group without members. Until `adopts_until_us`, it accepts unknown members that already have a member
    /// epoch. Pass 0 for a new group, or the end of one session timeout after a change of coordinator.
    pub fn new(id: GroupId, adopts_until_us: Micros) -> Self {
        Self {
            id,
            epoch: 0,
            assignment_epoch: 0,
            assigned_at_us: None,
            adopts_until_us,
            topics: Vec::new(),
            members: Vec::new(),
        }
    }

    /// The `group.id`.
    pub fn id(&self) -> &GroupId {
        &self.id
    }

    /// The group epoch: 0 for a new group, and 2 or more once a member has joined.
    pub fn epoch(&self) -> i32 {
        self.epoch
    }

    /// Group epoch of the last assignment, at least 1. It is the members' epoch.
    pub fn assignment_epoch(&self) -> i32 {
        self.assignment_epoch.max(1)
    }

    /// The members, in joining order.
    pub fn members(&self) -> &[ShareGroupMember] {
        &self.members
    }

    /// Handles a heartbeat of a member that joins or stays. `ready` lists the topics that any member subscribes to.
    /// Returns whether the group epoch has changed.
    ///
    /// # Errors
    /// `UNKNOWN_MEMBER_ID` for a member that was removed, and `FENCED_MEMBER_EPOCH` for an epoch that the group has not
    /// reached. Such a member has to join again. `GROUP_MAX_SIZE_REACHED` if the group is full.
    pub(crate) fn heartbeat(
        &mut self,
        request: &ShareGroupHeartbeatRequest,
        ready: &[ReadyTopic],
        now: Micros,
        config: &ShareConfig,
    ) -> Result<bool, ErrorCode> {
        let before = self.epoch;
        let member = request.member;
        let session_until_us = now + config.session_timeout_us;
        let index = self.members.iter().position(|known| known.member == member);
        // An unknown member that already has an epoch may have joined at the previous coordinator. It is accepted until
        // `adopts_until_us`, because Kafka's coordinator would load it from its log.
        let is_adopted = index.is_none() && request.epoch > 0;
        // Assignments are at least `assignment_interval_us` apart, except for the first member and for an adopted one.
        let needs_no_delay = self.members.is_empty() || is_adopted;
        // A request has `topics` only if it states the subscription, which a joining member must do.
        match (index, &request.topics) {
            (Some(_), _) if request.epoch > self.assignment_epoch() => return Err(ErrorCode::FencedMemberEpoch),
            (Some(index), topics) => {
                let known = &mut self.members[index];
                known.session_until_us = session_until_us;
                if let Some(topics) = topics.as_ref().filter(|topics| **topics != known.topics) {
                    known.topics = topics.clone();
                    self.raise_epoch();
                }
            }
            (None, _) if self.members.len() >= MAX_MEMBERS => return Err(ErrorCode::GroupMaxSizeReached),
            (None, Some(topics)) if !is_adopted || now < self.adopts_until_us => {
                self.members.push(ShareGroupMember {
                    member,
                    id: request.id.clone(),
                    topics: topics.clone(),
                    assignment: Arc::from([]),
                    session_until_us,
                });
                // The group must catch up with an adopted member, or it would fence its next heartbeat.
                self.epoch = self.epoch.max(request.epoch);
                self.raise_epoch();
            }
            (None, _) => return Err(ErrorCode::UnknownMemberId),
        }

        if self.topics != ready {
            self.topics = ready.to_vec();
            self.raise_epoch();
        }

        let is_too_soon = self
            .assigned_at_us
            .is_some_and(|at| now < at + config.assignment_interval_us);
        if self.assignment_epoch < self.epoch && (needs_no_delay || !is_too_soon) {
            self.assign(now);
        }
        Ok(self.epoch != before)
    }

    /// Bumps the group epoch. The first bump goes to 2, as in other kinds of group.
    fn raise_epoch(&mut self) {
        self.epoch = self.epoch.saturating_add(1).max(2);
    }

    /// Removes a member. Returns whether it was in the group.
    ///
    /// # Errors
    /// `UNKNOWN_MEMBER_ID` for an unknown member, unless it may still be a member from the previous coordinator.
    pub(crate) fn leave(&mut self, member: ShareMember, now: Micros) -> Result<bool, ErrorCode> {
        let before = self.members.len();
        self.members.retain(|known| known.member != member);
        let left = self.members.len() < before;
        if left {
            self.raise_epoch();
        } else if now >= self.adopts_until_us {
            return Err(ErrorCode::UnknownMemberId);
        }
        Ok(left)
    }

    /// Removes the members whose session has expired, and returns their nodes.
    pub fn expire(&mut self, now: Micros) -> Vec<NodeId> {
        let gone = self
            .members
            .extract_if(.., |member| member.session_until_us <= now)
            .map(|member| member.member.node)
            .collect::<Vec<_>>();
        if !gone.is_empty() {
            self.raise_epoch();
        }
        gone
    }

    /// The member's partitions.
    pub fn assignment(&self, member: ShareMember) -> Arc<[PartitionId]> {
        let known = self.members.iter().find(|known| known.member == member);
        known.map_or_else(|| Arc::from([]), |known| known.assignment.clone())
    }

    /// Assigns the partitions of each topic to its subscribers.
    fn assign(&mut self, now: Micros) {
        self.assignment_epoch = self.epoch;
        self.assigned_at_us = Some(now);

        // `topics` pairs each name with the partitions that are ready. A topic without any cannot be assigned yet.
        let subscriber = |member: &ShareGroupMember| {
            let subscribed = self.topics.iter().filter(|(name, _)| member.topics.contains(name));
            Subscriber {
                topics: subscribed.filter_map(|(_, ready)| Some(ready.first()?.topic)).collect(),
                owned: member.assignment.to_vec(),
            }
        };
        let subscribers: Vec<_> = self.members.iter().map(subscriber).collect();
        let partitions: Vec<_> = self.topics.iter().flat_map(|(_, ready)| ready).copied().collect();

        let assignments = simple::assign(&partitions, &subscribers);
        for (member, assigned) in self.members.iter_mut().zip(assignments) {
            member.assignment = assigned.into();
        }
    }
}
