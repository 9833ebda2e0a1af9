//! Requests to consumer groups. A response is sent only when the state that it reports is in the log.

use super::group::{ConsumerGroup, Topics};
use super::records::Changes;
use crate::base::ErrorCode;
use crate::log::{ConsumerGroupRecord, CoordinatorRecord};
use crate::node::ReplyTo;
use crate::server::coordinator::group::Group;
use crate::server::coordinator::records::{AfterWrite, length};
use crate::server::coordinator::responses::heartbeat_error;
use crate::server::coordinator::runtime::ShardContext;
use crate::trace::EpochWhy;
use crate::wire::{ConsumerGroupHeartbeatRequest, JoinGroupRequest, LeaveGroupRequest, ResponseBody};

impl Group {
    /// Handles a ConsumerGroupHeartbeat. An empty classic group becomes a consumer group; one with members does not (as
    /// with `group.consumer.migration.policy=disabled`).
    pub(in crate::server::coordinator) fn consumer_heartbeat(
        &mut self,
        reply_to: ReplyTo,
        request: &ConsumerGroupHeartbeatRequest,
        topics: &Topics,
        turn: &mut ShardContext,
    ) {
        let was_classic = !self.uses_consumer_protocol();
        let has_classic_members = !self.members.is_empty() || !self.pending.is_empty();
        if was_classic && has_classic_members {
            return turn.reply(reply_to, heartbeat_error(ErrorCode::GroupIdNotFound));
        }

        let id = &self.id;
        let group = self
            .consumer_protocol
            .get_or_insert_with(|| Box::new(ConsumerGroup::new(id.clone())));
        // Update the group's partition counts from the broker's metadata.
        group.learn(topics);
        // The group returns to this state if the write fails.
        let before = group.clone();
        let mut changes = Changes::default();
        let number = self.number;
        let response = group.heartbeat(reply_to.node, number, request, &mut changes, turn);
        match response.map(ResponseBody::ConsumerGroupHeartbeat) {
            // Even without a write of its own, the response may depend on earlier writes, so it waits for them.
            Ok(body) if changes.records.is_empty() => self.reply_when_committed(reply_to, body, turn),
            Ok(body) => self.store_changes(changes, before, Some((reply_to, body)), turn),
            Err(error) => {
                // A refused heartbeat does not convert the group.
                if was_classic {
                    self.consumer_protocol = None;
                }
                turn.reply(reply_to, heartbeat_error(error));
            }
        }
    }

    /// Handles a JoinGroup. An empty consumer group becomes a classic one (`maybeDeleteEmptyConsumerGroup`); one with
    /// members does not.
    pub(in crate::server::coordinator) fn join_classic(
        &mut self,
        reply_to: ReplyTo,
        request: JoinGroupRequest,
        turn: &mut ShardContext,
    ) {
        if self.consumer_protocol.as_ref().is_some_and(|group| !group.is_empty()) {
            let error = ErrorCode::InconsistentGroupProtocol;
            return turn.reply(reply_to, ResponseBody::join_error(error, request.member));
        }
        self.consumer_protocol = None;
        self.join(reply_to, request, turn);
    }

    /// Handles a LeaveGroup, with which an administrator removes a member (`classicGroupLeaveToConsumerGroup`).
    pub(in crate::server::coordinator) fn remove_consumer(
        &mut self,
        reply_to: ReplyTo,
        request: &LeaveGroupRequest,
        turn: &mut ShardContext,
    ) {
        debug_assert!(
            self.uses_consumer_protocol(),
            "a classic group handles its own LeaveGroup"
        );
        let Some(group) = &mut self.consumer_protocol else {
            return;
        };
        let member = match &request.instance {
            Some(instance) => group.static_member(instance),
            None => group.members.get(&request.member),
        };
        let Some(id) = member.map(|member| member.id.clone()) else {
            return turn.reply(reply_to, ResponseBody::LeaveGroup(ErrorCode::UnknownMemberId));
        };
        // A static member can be named by its instance id alone. If a member id is given too, it must match.
        if !request.member.is_empty() && request.member != id {
            return turn.reply(reply_to, ResponseBody::LeaveGroup(ErrorCode::FencedInstanceId));
        }
        // The group returns to this state if the write fails.
        let before = group.clone();
        let mut changes = Changes::default();
        group.fence(&id, EpochWhy::MemberLeft, &mut changes, turn);
        group.update_state(turn);
        let response = (reply_to, ResponseBody::LeaveGroup(ErrorCode::None));
        self.store_changes(changes, before, Some(response), turn);
    }

    pub(in crate::server::coordinator) fn consumer_session_alarm(&mut self, member: u32, turn: &mut ShardContext) {
        let number = self.number;
        self.expire(turn, |group, changes, turn| {
            group.session_alarm(number, member, changes, turn)
        });
    }

    pub(in crate::server::coordinator) fn revocation_alarm(&mut self, member: u32, turn: &mut ShardContext) {
        let number = self.number;
        self.expire(turn, |group, changes, turn| {
            group.revocation_alarm(number, member, changes, turn)
        });
    }

    /// Runs the handler of a timer, and writes its changes if it returns `true`.
    fn expire(
        &mut self,
        turn: &mut ShardContext,
        handle: impl FnOnce(&mut ConsumerGroup, &mut Changes, &mut ShardContext) -> bool,
    ) {
        let Some(group) = &mut self.consumer_protocol else {
            return;
        };
        let before = group.clone();
        let mut changes = Changes::default();
        if handle(group, &mut changes, turn) {
            self.store_changes(changes, before, None, turn);
        }
    }

    /// Undoes changes that could not be written, unless another change has followed.
    pub(in crate::server::coordinator) fn undo(
        &mut self,
        before: &ConsumerGroup,
        revision: u64,
        turn: &mut ShardContext,
    ) {
        if let Some(group) = self.consumer_protocol.as_deref_mut()
            && group.revision == revision
        {
            *group = before.clone();
            group.start(self.number, turn);
        }
    }

    /// Writes the changes and then sends the response. The group returns to `before` if the append fails.
    fn store_changes(
        &mut self,
        changes: Changes,
        before: Box<ConsumerGroup>,
        response: Option<(ReplyTo, ResponseBody)>,
        turn: &mut ShardContext,
    ) {
        debug_assert!(
            self.uses_consumer_protocol(),
            "a classic group writes no records of a consumer group"
        );
        let Some(group) = &mut self.consumer_protocol else {
            return;
        };
        // A failed write is undone only if the revision shows that no other change has followed it.
        group.revision += 1;
        let revision = group.revision;
        let then = AfterWrite::Consumer { before, revision };
        // Each record's key has the group id, which its size does not include yet.
        let key_bytes = length(&self.id);
        let record = |(record, bytes): (ConsumerGroupRecord, u32)| {
            let group = self.id.clone();
            (
                CoordinatorRecord::Consumer { group, record },
                bytes.saturating_add(key_bytes),
            )
        };
        self.store(changes.records.into_iter().map(record).collect(), then, response, turn);
    }
}
