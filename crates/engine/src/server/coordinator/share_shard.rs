//! The members of share groups (`GroupMetadataManager.shareGroupHeartbeat`). Unlike Kafka, the shard writes no records:
//! the next coordinator adopts the members from their heartbeats.

use super::runtime::{OFFSETS_TOPIC, Shard, Turn};
use crate::base::{ErrorCode, PartitionId};
use crate::node::{Alarm, CoordinatorTimer, ReplyTo};
use crate::server::share::ShareGroup;
use crate::trace::Fact;
use crate::wire::{RequestBody, ResponseBody, ShareConfig, ShareGroupHeartbeatResponse};

/// The share groups of a coordinator.
#[derive(Debug, Clone)]
pub(crate) struct ShareShard {
    defaults: ShareConfig,
    /// Each with its partition of `__consumer_offsets`.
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

    pub(crate) fn delete(&mut self, name: &str) {
        self.groups.retain(|(_, group)| **group.id() != *name);
    }
}

impl Shard for ShareShard {
    fn topic(&self) -> &'static str {
        OFFSETS_TOPIC
    }

    fn key<'r>(&self, body: &'r RequestBody) -> Option<&'r str> {
        match body {
            RequestBody::ShareGroupHeartbeat(request) => Some(&request.group),
            _ => None,
        }
    }

    fn refusal(&self, _: &RequestBody, error: ErrorCode) -> ResponseBody {
        ResponseBody::ShareGroupHeartbeat(ShareGroupHeartbeatResponse {
            error,
            epoch: 0,
            interval_us: self.defaults.heartbeat_interval_us,
            assignment: [].into(),
        })
    }

    fn on_request(&mut self, partition: PartitionId, reply_to: ReplyTo, body: RequestBody, turn: &mut Turn) {
        let RequestBody::ShareGroupHeartbeat(request) = &body else {
            return;
        };
        let (id, image, now) = (&request.group, turn.image, turn.ctx.now());
        // Only partitions with initialized state are assigned. The others are initialized now and assigned at the next
        // heartbeat (`maybeCreateInitializeShareGroupStateRequest`).
        let mut ready = Vec::new();
        if let Some((topic, _)) = image.topic(&request.topic) {
            for (partition, _) in image.partitions_of(topic) {
                if turn.ctx.share_states().is_initialized(partition, id) {
                    ready.push(partition);
                } else {
                    turn.ctx.share_states().initialize(partition, id);
                }
            }
        }
        let config = image.share_groups.get(id).map_or(&self.defaults, |own| own);
        let until = now + config.session_timeout_us;
        let place = self.all().position(|group| group.id() == id);
        let place = place.unwrap_or_else(|| {
            let adopts_until_us = if ready.is_empty() { 0 } else { until };
            self.groups
                .push((partition, ShareGroup::new(id.clone(), adopts_until_us)));
            self.groups.len() - 1
        });
        let (_, group) = &mut self.groups[place];
        let changed = if request.epoch < 0 {
            Ok(group.leave(request.member))
        } else {
            group.heartbeat(request.member, request.epoch, &ready, now, config)
        };
        match changed {
            Ok(true) => record_change(group, turn),
            Ok(false) => {}
            Err(error) => return turn.reply(reply_to, self.refusal(&body, error)),
        }
        self.sessions.arm(until, CoordinatorTimer::ShareSession, turn.ctx);
        let response = ShareGroupHeartbeatResponse {
            error: ErrorCode::None,
            epoch: group.assignment_epoch(),
            interval_us: config.heartbeat_interval_us,
            assignment: group.assignment(request.member),
        };
        turn.reply(reply_to, ResponseBody::ShareGroupHeartbeat(response));
    }

    /// Removes members whose session has expired.
    fn on_timer(&mut self, timer: CoordinatorTimer, turn: &mut Turn) {
        if timer != CoordinatorTimer::ShareSession || !self.sessions.rang(turn.ctx.now()) {
            return;
        }
        for (_, group) in &mut self.groups {
            let gone = group.expire(turn.ctx.now());
            for consumer in &gone {
                turn.ctx.record(Fact::MemberRemoved { consumer: *consumer });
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

    fn unload(&mut self, partition: PartitionId, _: &mut Turn) {
        self.groups.retain(|(own, _)| *own != partition);
    }
}

fn record_change(group: &ShareGroup, turn: &mut Turn) {
    turn.ctx.record(Fact::ShareGroupChanged {
        epoch: u32::try_from(group.epoch()).unwrap_or(0),
        members: u32::try_from(group.members().len()).unwrap_or(u32::MAX),
    });
}
