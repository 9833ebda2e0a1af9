//! JoinGroup, SyncGroup, Heartbeat and LeaveGroup.

use super::consumer_protocol::{assignment, assignment_bytes, subscription, subscription_bytes};
use super::context::{micros, shared, text};
use super::{Context, TranslatedRequest};
use kafka_protocol::messages::join_group_response::JoinGroupResponseMember;
use kafka_protocol::messages::leave_group_request::MemberIdentity;
use kafka_protocol::messages::leave_group_response::MemberResponse;
use kafka_protocol::messages::{
    HeartbeatRequest, HeartbeatResponse, JoinGroupRequest, JoinGroupResponse, LeaveGroupRequest, LeaveGroupResponse,
    SyncGroupRequest, SyncGroupResponse,
};
use partitura_engine::base::{CONSUMER_PROTOCOL_TYPE, ErrorCode};
use partitura_engine::wire::{self, ExternalRequest, GroupProtocol, MemberAssignment};

/// Handles JoinGroup. The response names the chosen protocol, and gives the leader each member's subscription.
pub(super) fn join(request: JoinGroupRequest, cx: &mut Context) -> TranslatedRequest<JoinGroupResponse> {
    let is_consumer = request.protocol_type == *CONSUMER_PROTOCOL_TYPE;
    let protocols = request.protocols.iter().map(|protocol| GroupProtocol {
        name: shared(&protocol.name),
        metadata: subscription(&protocol.metadata, is_consumer, cx),
    });
    let join = wire::JoinGroupRequest {
        group: shared(&request.group_id),
        member: shared(&request.member_id),
        session_timeout_us: micros(request.session_timeout_ms),
        // Version 0 has no rebalance timeout.
        rebalance_timeout_us: micros(if cx.version == 0 {
            request.session_timeout_ms
        } else {
            request.rebalance_timeout_ms
        }),
        instance: request.group_instance_id.as_deref().map(shared),
        protocols: protocols.collect(),
        client_id: cx.state.client_id.clone(),
        protocol_type: shared(&request.protocol_type),
        // Clients know `MEMBER_ID_REQUIRED` from version 4 (KIP-394).
        requires_known_member_id: cx.version >= 4,
    };
    TranslatedRequest::new(
        [ExternalRequest::JoinGroup(Box::new(join))],
        move |mut responses, cx| {
            let joined = next!(responses, JoinGroup);
            let response = JoinGroupResponse::default()
                .with_error_code(joined.error as i16)
                .with_member_id(text(&joined.member));
            let Some(protocol) = &joined.protocol else {
                // Without a protocol, its name is null from version 7 on, and empty before.
                return Ok(response.with_protocol_name((cx.version < 7).then(Default::default)));
            };
            let response = response
                .with_generation_id(joined.generation.cast_signed())
                .with_protocol_type(Some(request.protocol_type))
                .with_protocol_name(Some(text(protocol)));
            // A static leader that rejoins must not assign again. Before version 9 it cannot be told to skip that, so
            // it must not learn that it leads (KIP-814).
            if joined.skip_assignment && cx.version < 9 {
                return Ok(response);
            }
            let members = joined.members.iter().map(|member| {
                JoinGroupResponseMember::default()
                    .with_member_id(text(&member.member))
                    .with_group_instance_id(member.instance.as_deref().map(text))
                    .with_metadata(subscription_bytes(&member.metadata, cx))
            });
            Ok(response
                .with_leader(text(&joined.leader))
                .with_skip_assignment(joined.skip_assignment)
                .with_members(members.collect()))
        },
    )
}

/// Handles SyncGroup: passes on the leader's assignments, and responds with the member's own. A request that names
/// another protocol than its group's is refused.
pub(super) fn sync(request: SyncGroupRequest, cx: &mut Context) -> TranslatedRequest<SyncGroupResponse> {
    let is_inconsistent = match (&request.protocol_type, &request.protocol_name) {
        (Some(kind), Some(name)) => cx.group(&request.group_id).is_some_and(|group| {
            group.has_other_protocol(&request.member_id, request.generation_id.cast_unsigned(), kind, name)
        }),
        // From version 5 on, a request must name its protocol.
        _ => cx.version >= 5,
    };
    if is_inconsistent {
        let error = ErrorCode::InconsistentGroupProtocol as i16;
        return TranslatedRequest::answered(SyncGroupResponse::default().with_error_code(error));
    }
    let assignments = request.assignments.iter().map(|own| MemberAssignment {
        member: shared(&own.member_id),
        assignment: assignment(&own.assignment, cx),
    });
    let sync = wire::SyncGroupRequest {
        group: shared(&request.group_id),
        member: shared(&request.member_id),
        instance: request.group_instance_id.as_deref().map(shared),
        generation: request.generation_id.cast_unsigned(),
        assignments: assignments.collect(),
    };
    TranslatedRequest::new([ExternalRequest::SyncGroup(sync)], move |mut responses, cx| {
        let synced = next!(responses, SyncGroup);
        let response = SyncGroupResponse::default();
        Ok(match synced.error {
            ErrorCode::None => response
                .with_protocol_type(request.protocol_type)
                .with_protocol_name(request.protocol_name)
                .with_assignment(assignment_bytes(&synced.assignment, cx)),
            error => response.with_error_code(error as i16),
        })
    })
}

pub(super) fn heartbeat(request: HeartbeatRequest, _: &mut Context) -> TranslatedRequest<HeartbeatResponse> {
    let heartbeat = wire::HeartbeatRequest {
        group: shared(&request.group_id),
        member: shared(&request.member_id),
        instance: request.group_instance_id.map(|id| shared(&id)),
        generation: request.generation_id.cast_unsigned(),
    };
    TranslatedRequest::new([ExternalRequest::Heartbeat(heartbeat)], |mut responses, _| {
        Ok(HeartbeatResponse::default().with_error_code(next!(responses, Heartbeat) as i16))
    })
}

/// Handles LeaveGroup, with one request to the simulated coordinator for each member.
pub(super) fn leave(request: LeaveGroupRequest, cx: &mut Context) -> TranslatedRequest<LeaveGroupResponse> {
    // Before version 3, a request is for one member, and its response has only one error code.
    let members = if cx.version < 3 {
        vec![MemberIdentity::default().with_member_id(request.member_id)]
    } else {
        request.members
    };
    let leave = |member: &MemberIdentity| {
        ExternalRequest::LeaveGroup(wire::LeaveGroupRequest {
            group: shared(&request.group_id),
            member: shared(&member.member_id),
            instance: member.group_instance_id.as_deref().map(shared),
        })
    };
    TranslatedRequest::new(Vec::from_iter(members.iter().map(leave)), move |mut responses, cx| {
        let mut response = LeaveGroupResponse::default();
        for member in members {
            let error = next!(responses, LeaveGroup);
            // These errors are about the coordinator or the group, and not about one member.
            if cx.version < 3 || error.is_retriable() || error == ErrorCode::InvalidGroupId {
                return Ok(LeaveGroupResponse::default().with_error_code(error as i16));
            }
            response.members.push(
                MemberResponse::default()
                    .with_member_id(member.member_id)
                    .with_group_instance_id(member.group_instance_id)
                    .with_error_code(error as i16),
            );
        }
        Ok(response)
    })
}
