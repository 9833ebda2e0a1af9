//! Share groups at their coordinator (`GroupMetadataManager.shareGroupHeartbeat`). Unlike Kafka, the shard writes no
//! records: the next coordinator adopts the members from their heartbeats.

use super::group_shard::MAX_GROUPS;
use super::runtime::{OFFSETS_TOPIC, Shard, ShardContext};
use crate::base::{Assignment, ErrorCode, GroupId, Micros, Offset, PartitionId, Subscription};
use crate::node::{Alarm, CoordinatorTimer, Ctx, ReplyTo};
use crate::server::share::{ReadyTopic, ShareGroup, ShareGroupMember};
use crate::trace::Fact;
use crate::wire::{
    GroupDescription, MemberDescription, MetadataImage, RequestBody, ResponseBody, ShareConfig,
    ShareGroupHeartbeatRequest, ShareGroupHeartbeatResponse, ShareOffsetsRequest,
};

/// The share groups of a coordinator.
#[derive(Debug, Clone)]
pub(crate) struct ShareShard {
    defaults: ShareConfig,
    /// The share groups, each with its partition of `__consumer_offsets`.
    groups: Vec<(PartitionId, ShareGroup)>,
    sessions: Alarm,
}

impl ShareShard {
    pub(super) fn new(defaults: ShareConfig) -> Self {
        Self {
            defaults,
            groups: Vec::new(),
            sessions: Alarm::default(),
        }
    }

    pub(super) fn all(&self) -> impl Iterator<Item = &ShareGroup> {
        self.groups.iter().map(|(_, group)| group)
    }

    pub(super) fn get(&self, name: &str) -> Option<&ShareGroup> {
        self.all().find(|group| **group.id() == *name)
    }

    /// Whether a share group exists. After a failover, an empty group is known only from its persisted share state.
    pub(super) fn has(&self, name: &str, ctx: &mut Ctx) -> bool {
        self.get(name).is_some() || ctx.share_states().has_group(name)
    }

    pub(crate) fn delete(&mut self, name: &str) {
        self.groups.retain(|(_, group)| **group.id() != *name);
    }

    /// Describes a share group for an administrator. The group must [exist](Self::has).
    pub(crate) fn describe(&self, id: &GroupId, image: &MetadataImage) -> GroupDescription {
        // A group that exists only through its share state is described as one without members.
        let adopts_until_us = 0;
        let empty = ShareGroup::new(id.clone(), adopts_until_us);
        let group = self.get(id).unwrap_or(&empty);
        let member = |member: &ShareGroupMember| {
            let topics = member.topics.iter().filter_map(|name| image.topic(name));
            let topics = topics.map(|(topic, _)| topic);
            MemberDescription {
                member: member.id.clone(),
                instance: None,
                node: member.member.node,
                subscription: Some(Subscription::to(topics.collect::<Vec<_>>())),
                assignment: Assignment::from(member.assignment.clone()),
                target: Some((group.assignment_epoch(), member.assignment.clone())),
            }
        };
        GroupDescription {
            group: id.clone(),
            state: if group.members().is_empty() { "Empty" } else { "Stable" },
            protocol_type: "share".into(),
            assignor: Some("simple".into()),
            // A group that no member has joined has epoch 0 here, and is described with epoch 1.
            generation: group.epoch().max(1).cast_unsigned(),
            assignment_epoch: Some(group.assignment_epoch()),
            members: group.members().iter().map(member).collect(),
        }
    }

    /// Returns the index of a share group, and creates the group if it is missing. Fails if there are already
    /// `MAX_GROUPS` groups. Until `adopts_until_us`, a new group accepts the members of a previous coordinator.
    fn find_or_create(
        &mut self,
        partition: PartitionId,
        id: &GroupId,
        adopts_until_us: Micros,
    ) -> Result<usize, ErrorCode> {
        if let Some(index) = self.all().position(|group| group.id() == id) {
            return Ok(index);
        }
        if self.groups.len() >= MAX_GROUPS {
            return Err(ErrorCode::CoordinatorNotAvailable);
        }
        self.groups
            .push((partition, ShareGroup::new(id.clone(), adopts_until_us)));
        Ok(self.groups.len() - 1)
    }

    /// Returns the topics that the group subscribes to after this heartbeat, with their assignable partitions: those
    /// whose share state is initialized. The others are initialized now and assigned at the next heartbeat
    /// (`maybeCreateInitializeShareGroupStateRequest`).
    fn ready_topics(&self, request: &ShareGroupHeartbeatRequest, turn: &mut ShardContext) -> Vec<ReadyTopic> {
        let id = &request.group;
        let states = turn.ctx.share_states();
        let members = self.get(id).map_or(&[][..], ShareGroup::members).iter();
        // A heartbeat that names topics replaces the stored subscription of its member.
        let kept = members.filter(|known| known.member != request.member || request.topics.is_none());
        let subscriptions = kept.map(|known| &known.topics).chain(&request.topics);

        let mut topics = Vec::new();
        for (topic, state) in turn.image.topics.iter() {
            if subscriptions.clone().any(|names| names.contains(&state.name)) {
                // A partition that is added to a known topic starts at 0, whatever `share.auto.offset.reset` says
                // (`buildInitializeShareGroupStateRequest`).
                let is_known = states.partitions_of(id).any(|known| known.topic == *topic);
                let partitions = turn.image.partitions_of(*topic).map(|(partition, _)| partition);
                // `initialize` returns whether the state existed already.
                let ready: Vec<_> = partitions
                    .filter(|partition| states.initialize(*partition, id, is_known.then_some(Offset::ZERO)))
                    .collect();
                if !ready.is_empty() {
                    topics.push((state.name.clone(), ready));
                }
            }
        }
        topics
    }

    /// Handles a ShareGroupHeartbeat, and creates the group if it is missing. `partition` is the partition of the
    /// offsets topic that the group belongs to.
    fn heartbeat(
        &mut self,
        partition: PartitionId,
        request: &ShareGroupHeartbeatRequest,
        turn: &mut ShardContext,
    ) -> Result<ResponseBody, ErrorCode> {
        let id = &request.group;
        let now = turn.ctx.now();
        let ready = self.ready_topics(request, turn);
        let config = turn
            .image
            .share_groups
            .get(id)
            .map_or(&self.defaults, |own| own)
            .clone();
        let session_until_us = now + config.session_timeout_us;

        // Ready topics show that the group has share state. If the group is unknown here nevertheless, its members may
        // come from the previous coordinator, and are accepted for one session timeout.
        let adopts_until_us = if ready.is_empty() { 0 } else { session_until_us };
        let index = self.find_or_create(partition, id, adopts_until_us)?;
        let (_, group) = &mut self.groups[index];
        // A member leaves with a negative epoch.
        let has_changed = if request.epoch < 0 {
            group.leave(request.member, now)?
        } else {
            group.heartbeat(request, &ready, now, &config)?
        };
        if has_changed {
            record_change(group, turn);
        }

        self.sessions
            .arm(session_until_us, CoordinatorTimer::ShareSession, turn.ctx);
        Ok(ResponseBody::ShareGroupHeartbeat(ShareGroupHeartbeatResponse {
            error: ErrorCode::None,
            epoch: group.assignment_epoch(),
            interval_us: config.heartbeat_interval_us,
            assignment: group.assignment(request.member),
        }))
    }

    fn check_empty(&self, id: &str) -> Result<(), ErrorCode> {
        let is_empty = self.get(id).is_none_or(|group| group.members().is_empty());
        if is_empty {
            Ok(())
        } else {
            Err(ErrorCode::NonEmptyGroup)
        }
    }

    fn alter(&mut self, partition: PartitionId, request: &ShareOffsetsRequest, ctx: &mut Ctx) -> Result<(), ErrorCode> {
        self.check_empty(&request.group)?;
        self.find_or_create(partition, &request.group, 0)?;
        ctx.share_states().alter(&request.group, &request.offsets);
        Ok(())
    }

    /// Carries out a request about a share group, and returns its response.
    fn answer(
        &mut self,
        partition: PartitionId,
        body: &RequestBody,
        turn: &mut ShardContext,
    ) -> Result<ResponseBody, ErrorCode> {
        match body {
            RequestBody::ShareGroupHeartbeat(request) => return self.heartbeat(partition, request, turn),
            RequestBody::DescribeGroups(id) => {
                return Ok(ResponseBody::DescribeGroups(Ok(Box::new(
                    self.describe(id, turn.image),
                ))));
            }
            RequestBody::DeleteGroups(id) => {
                self.check_empty(id)?;
                self.delete(id);
                turn.ctx.share_states().delete_group(id);
            }
            RequestBody::DeleteShareGroupOffsets(request) if !self.has(&request.group, turn.ctx) => {
                return Err(ErrorCode::GroupIdNotFound);
            }
            RequestBody::AlterShareGroupOffsets(request) | RequestBody::DeleteShareGroupOffsets(request) => {
                self.alter(partition, request, turn.ctx)?;
            }
            _ => {}
        }
        // The responses to the other requests carry only an error code.
        Ok(ResponseBody::with_error(body.api(), ErrorCode::None))
    }
}

impl Shard for ShareShard {
    fn topic(&self) -> &'static str {
        OFFSETS_TOPIC
    }

    fn key<'r>(&self, body: &'r RequestBody) -> Option<&'r str> {
        match body {
            RequestBody::ShareGroupHeartbeat(request) => Some(&request.group),
            RequestBody::AlterShareGroupOffsets(request) | RequestBody::DeleteShareGroupOffsets(request) => {
                Some(&request.group)
            }
            RequestBody::DescribeGroups(id) | RequestBody::DeleteGroups(id) => Some(id),
            _ => None,
        }
    }

    fn refusal(&self, body: &RequestBody, error: ErrorCode) -> ResponseBody {
        let mut response = ResponseBody::with_error(body.api(), error);
        if let ResponseBody::ShareGroupHeartbeat(response) = &mut response {
            response.interval_us = self.defaults.heartbeat_interval_us;
        }
        response
    }

    fn on_request(&mut self, partition: PartitionId, reply_to: ReplyTo, body: RequestBody, turn: &mut ShardContext) {
        let response = match self.key(&body) {
            Some("") => Err(ErrorCode::InvalidGroupId),
            _ => self.answer(partition, &body, turn),
        };
        turn.reply(reply_to, response.unwrap_or_else(|error| self.refusal(&body, error)));
    }

    /// Removes members whose session has expired.
    fn on_timer(&mut self, timer: CoordinatorTimer, turn: &mut ShardContext) {
        if timer != CoordinatorTimer::ShareSession || !self.sessions.rang(turn.ctx.now()) {
            return;
        }
        for (_, group) in &mut self.groups {
            let gone = group.expire(turn.ctx.now());
            for consumer in &gone {
                turn.ctx.record(Fact::MemberRemoved {
                    consumer: *consumer,
                    has_successor: false,
                });
            }
            if !gone.is_empty() {
                record_change(group, turn);
            }
        }
        let members = self.all().flat_map(ShareGroup::members);
        if let Some(next) = members.map(|member| member.session_until_us).min() {
            self.sessions.arm(next, CoordinatorTimer::ShareSession, turn.ctx);
        }
    }

    fn unload(&mut self, partition: PartitionId, _: &mut ShardContext) {
        self.groups.retain(|(own, _)| *own != partition);
    }
}

fn record_change(group: &ShareGroup, turn: &mut ShardContext) {
    turn.ctx.record(Fact::ShareGroupChanged {
        epoch: u32::try_from(group.epoch()).unwrap_or(0),
        members: u32::try_from(group.members().len()).unwrap_or(u32::MAX),
    });
}
