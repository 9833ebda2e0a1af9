//! ShareGroupHeartbeat and ShareGroupDescribe (KIP-932).

use super::context::{by_topic, shared, text};
use super::describe_groups::{CLIENT_HOST, client_id, describing, visible};
use super::{Context, TranslatedRequest};
use kafka_protocol::messages::share_group_describe_response::{self as described, DescribedGroup};
use kafka_protocol::messages::share_group_heartbeat_response::{Assignment, TopicPartitions};
use kafka_protocol::messages::{
    ShareGroupDescribeRequest, ShareGroupDescribeResponse, ShareGroupHeartbeatRequest, ShareGroupHeartbeatResponse,
};
use partitura_engine::base::ErrorCode;
use partitura_engine::wire::{self, ExternalRequest, MemberDescription, ResourceType, ShareMember};

const JOIN_EPOCH: i32 = 0;
const LEAVE_EPOCH: i32 = -1;

pub(super) fn member(group: &str, id: &str) -> ShareMember {
    ShareMember::real(crc32c::crc32c(format!("{group} {id}").as_bytes()))
}

/// Returns Kafka's error message for a malformed heartbeat, or `None` if it is valid
/// (`GroupCoordinatorService.throwIfShareGroupHeartbeatRequestIsInvalid`).
fn validation_error(request: &ShareGroupHeartbeatRequest) -> Option<&'static str> {
    let has_no_topic = request.subscribed_topic_names.as_ref().is_none_or(Vec::is_empty);
    Some(match request.member_epoch {
        _ if request.member_id.trim().is_empty() => "MemberId can't be empty.",
        _ if request.group_id.trim().is_empty() => "GroupId can't be empty.",
        _ if request.rack_id.as_ref().is_some_and(|rack| rack.trim().is_empty()) => "RackId can't be empty.",
        JOIN_EPOCH if has_no_topic => "SubscribedTopicNames must be set in first request.",
        epoch if epoch < LEAVE_EPOCH => "MemberEpoch is invalid.",
        _ => return None,
    })
}

/// Handles ShareGroupHeartbeat: passes it to the simulated coordinator, and responds with the member's epoch and
/// assignment. An invalid request is answered at once.
pub(super) fn heartbeat(
    request: ShareGroupHeartbeatRequest,
    _: &mut Context,
) -> TranslatedRequest<ShareGroupHeartbeatResponse> {
    let response = ShareGroupHeartbeatResponse::default();
    if let Some(message) = validation_error(&request) {
        let refusal = response.with_error_code(ErrorCode::InvalidRequest as i16);
        return TranslatedRequest::answered(refusal.with_error_message(Some(message.into())));
    }
    let names = request.subscribed_topic_names.as_ref();
    let heartbeat = wire::ShareGroupHeartbeatRequest {
        group: shared(&request.group_id),
        // The engine identifies a member by a number, which is a hash of both ids.
        member: member(&request.group_id, &request.member_id),
        id: shared(&request.member_id),
        epoch: request.member_epoch,
        topics: names.map(|names| names.iter().map(|name| shared(name)).collect()),
    };
    TranslatedRequest::new(
        [ExternalRequest::ShareGroupHeartbeat(heartbeat)],
        move |mut responses, cx| {
            let reply = next!(responses, ShareGroupHeartbeat);
            if reply.error != ErrorCode::None {
                let message =
                    (reply.error == ErrorCode::GroupIdNotFound).then(|| "The group is not a share group.".into());
                return Ok(response.with_error_code(reply.error as i16).with_error_message(message));
            }
            let response = response.with_member_id(Some(request.member_id));
            if request.member_epoch == LEAVE_EPOCH {
                return Ok(response.with_member_epoch(LEAVE_EPOCH));
            }
            let topics = by_topic(&reply.assignment).into_iter().map(|(topic, indexes)| {
                TopicPartitions::default()
                    .with_topic_id(cx.uuid(topic))
                    .with_partitions(indexes)
            });
            Ok(response
                .with_member_epoch(reply.epoch)
                .with_heartbeat_interval_ms((reply.interval_us / 1_000) as i32)
                .with_assignment(Some(Assignment::default().with_topic_partitions(topics.collect()))))
        },
    )
}

/// Handles ShareGroupDescribe, with a description or an error for each group.
pub(super) fn describe(
    request: ShareGroupDescribeRequest,
    _: &mut Context,
) -> TranslatedRequest<ShareGroupDescribeResponse> {
    TranslatedRequest::new(describing(&request.group_ids), move |mut responses, cx| {
        let mut response = ShareGroupDescribeResponse::default();
        for id in request.group_ids {
            // This fails unless the group is a share group, and the client may describe all its assigned topics.
            let described = match visible(next!(responses, DescribeGroups), &id, "share", cx) {
                Err((error, message)) => DescribedGroup::default()
                    .with_error_code(error as i16)
                    .with_error_message(message),
                Ok(group) => DescribedGroup::default()
                    .with_authorized_operations(cx.operations(
                        request.include_authorized_operations,
                        ResourceType::Group,
                        &id,
                    ))
                    .with_group_state(group.state.into())
                    .with_group_epoch(group.generation.cast_signed())
                    .with_assignment_epoch(group.assignment_epoch.unwrap_or(0))
                    .with_assignor_name(text(group.assignor.as_deref().unwrap_or_default()))
                    .with_members(group.members.iter().map(|own| described_member(own, cx)).collect()),
            };
            response.groups.push(described.with_group_id(id));
        }
        Ok(response)
    })
}

/// Describes a member of a share group, with its subscription and its assignment.
fn described_member(member: &MemberDescription, cx: &Context) -> described::Member {
    let assigned = by_topic(&member.assignment.partitions).into_iter();
    let assigned = assigned.map(|(topic, indexes)| {
        described::TopicPartitions::default()
            .with_topic_id(cx.uuid(topic))
            .with_topic_name(cx.topic_name(topic))
            .with_partitions(indexes)
    });
    let topics = member.subscription.iter().flat_map(|own| own.topics.iter());
    described::Member::default()
        // A simulated member has no id.
        .with_member_id(match &*member.member {
            "" => client_id(member, cx),
            id => text(id),
        })
        .with_member_epoch(member.target.as_ref().map_or(0, |(epoch, _)| *epoch))
        .with_client_id(client_id(member, cx))
        .with_client_host(CLIENT_HOST.into())
        .with_subscribed_topic_names(topics.map(|topic| cx.topic_name(*topic)).collect())
        .with_assignment(described::Assignment::default().with_topic_partitions(assigned.collect()))
}
