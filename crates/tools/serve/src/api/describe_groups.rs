//! ListGroups, DescribeGroups, ConsumerGroupDescribe and DeleteGroups.

use super::consumer_protocol::{assignment_bytes, subscription_bytes};
use super::context::{by_topic, shared, text};
use super::validation::keep_last;
use super::{Context, TranslatedRequest};
use kafka_protocol::messages::delete_groups_response::DeletableGroupResult;
use kafka_protocol::messages::describe_groups_response::{DescribedGroup, DescribedGroupMember};
use kafka_protocol::messages::list_groups_response::ListedGroup;
use kafka_protocol::messages::{
    ConsumerGroupDescribeRequest, ConsumerGroupDescribeResponse, DeleteGroupsRequest, DeleteGroupsResponse,
    DescribeGroupsRequest, DescribeGroupsResponse, GroupId, ListGroupsRequest, ListGroupsResponse,
    consumer_group_describe_response as consumer,
};
use kafka_protocol::protocol::StrBytes;
use partitura_engine::base::{ErrorCode, NodeId, PartitionId};
use partitura_engine::wire::{AdminApi, ExternalRequest, GroupDescription, MemberDescription, ResourceType};

/// The host reported for every group member, because the simulated brokers do not know client addresses.
pub(super) const CLIENT_HOST: &str = "/127.0.0.1";

/// Handles ListGroups. An empty filter matches every state or type.
pub(super) fn list(request: ListGroupsRequest, _: &mut Context) -> TranslatedRequest<ListGroupsResponse> {
    TranslatedRequest::new([ExternalRequest::ListGroups], move |mut responses, _| {
        let passes = |filter: &[StrBytes], value: &str| {
            filter.is_empty() || filter.iter().any(|one| one.trim().eq_ignore_ascii_case(value))
        };
        let groups = next!(responses, ListGroups).into_iter().filter_map(|group| {
            let kind = group.group_type();
            (passes(&request.states_filter, group.state) && passes(&request.types_filter, kind)).then(|| {
                ListedGroup::default()
                    .with_group_id(text(&group.group).into())
                    .with_protocol_type(text(&group.protocol_type))
                    .with_group_state(group.state.into())
                    .with_group_type(text(kind))
            })
        });
        Ok(ListGroupsResponse::default().with_groups(groups.collect()))
    })
}

pub(super) fn describing(groups: &[GroupId]) -> Vec<ExternalRequest> {
    groups
        .iter()
        .map(|id| ExternalRequest::DescribeGroups(shared(id)))
        .collect()
}

/// Turns a group whose type is not `kind` into `GroupIdNotFound`, because each describe API finds only its own type of
/// group.
fn of_type(found: Result<Box<GroupDescription>, ErrorCode>, kind: &str) -> Result<Box<GroupDescription>, ErrorCode> {
    let group = found?;
    if group.group_type() != kind {
        return Err(ErrorCode::GroupIdNotFound);
    }
    Ok(group)
}

pub(super) fn client_id(member: &MemberDescription, cx: &Context) -> StrBytes {
    match member.node {
        NodeId::External(number) => text(cx.world.dictionary().client_id(number)),
        simulated => simulated.to_string().into(),
    }
}

/// Returns the error message for a group that does not exist or is not of type `kind`.
fn not_found(group: &str, kind: &str, exists: bool) -> StrBytes {
    // Truncate the group id, because strings on the wire have a length limit.
    match exists {
        true => format!("Group {group:.1000} is not a {kind} group.").into(),
        false => format!("Group {group:.1000} not found.").into(),
    }
}

/// Handles DescribeGroups, which finds only groups of the classic protocol.
pub(super) fn describe_classic(
    request: DescribeGroupsRequest,
    _: &mut Context,
) -> TranslatedRequest<DescribeGroupsResponse> {
    TranslatedRequest::new(describing(&request.groups), move |mut responses, cx| {
        let mut response = DescribeGroupsResponse::default();
        for id in request.groups {
            let found = next!(responses, DescribeGroups);
            // The message for `GroupIdNotFound`. If the group exists, it says that the type is wrong.
            let message = Some(not_found(&id, "classic", found.is_ok()));
            let described = DescribedGroup::default().with_group_id(id);
            response.groups.push(match of_type(found, "classic") {
                Ok(group) => classic(&group, described, cx).with_authorized_operations(cx.operations(
                    request.include_authorized_operations,
                    ResourceType::Group,
                    &group.group,
                )),
                // Before version 6, an unknown group is reported as Dead without an error (KIP-1043).
                Err(ErrorCode::GroupIdNotFound) if cx.version < 6 => described.with_group_state("Dead".into()),
                Err(error @ ErrorCode::GroupIdNotFound) => described
                    .with_group_state("Dead".into())
                    .with_error_code(error as i16)
                    .with_error_message(message),
                Err(error) => described.with_error_code(error as i16),
            });
        }
        Ok(response)
    })
}

/// Fills in the description of a classic group. The assignor and the subscriptions are reported only while the group is
/// stable.
fn classic(group: &GroupDescription, mut described: DescribedGroup, cx: &Context) -> DescribedGroup {
    let assignor = if group.state == "Stable" {
        group.assignor.as_deref()
    } else {
        None
    };
    for member in &group.members {
        let mut described_member = DescribedGroupMember::default()
            .with_member_id(text(&member.member))
            .with_group_instance_id(member.instance.as_deref().map(text));
        if assignor.is_some()
            && let Some(subscription) = &member.subscription
        {
            described_member.member_metadata = subscription_bytes(subscription, cx);
            described_member.member_assignment = assignment_bytes(&member.assignment, cx);
        } else if group.state == "PreparingRebalance" && !member.assignment.partitions.is_empty() {
            // Kafka keeps the old assignment until the next one comes. It shows who holds up the rebalance.
            described_member.member_assignment = assignment_bytes(&member.assignment, cx);
        }
        described.members.push(
            described_member
                .with_client_id(client_id(member, cx))
                .with_client_host(CLIENT_HOST.into()),
        );
    }
    described
        .with_group_state(group.state.into())
        .with_protocol_type(text(&group.protocol_type))
        .with_protocol_data(text(assignor.unwrap_or_default()))
}

const HAS_HIDDEN_TOPIC: &str = "The group has described topic(s) that the client is not authorized to describe.";

fn has_hidden_topic(group: &GroupDescription, cx: &Context) -> bool {
    let mut assigned = group
        .members
        .iter()
        .flat_map(|member| member.assignment.partitions.iter());
    assigned.any(|id| {
        cx.authorize(AdminApi::DescribeTopics, &cx.topic_name(id.topic))
            .is_err()
    })
}

/// Returns the consumer group or share group, if it is of type `kind` and the client may describe all its assigned
/// topics. Otherwise returns the error code and message.
pub(super) fn visible(
    found: Result<Box<GroupDescription>, ErrorCode>,
    id: &str,
    kind: &str,
    cx: &Context,
) -> Result<Box<GroupDescription>, (ErrorCode, Option<StrBytes>)> {
    // The message for `GroupIdNotFound`. If the group exists, it says that the type is wrong.
    let message = not_found(id, kind, found.is_ok());
    match of_type(found, kind) {
        _ if id.is_empty() => Err((ErrorCode::InvalidGroupId, None)),
        Err(error) => Err((error, (error == ErrorCode::GroupIdNotFound).then_some(message))),
        Ok(group) if has_hidden_topic(&group, cx) => {
            Err((ErrorCode::TopicAuthorizationFailed, Some(HAS_HIDDEN_TOPIC.into())))
        }
        Ok(group) => Ok(group),
    }
}

/// Handles ConsumerGroupDescribe, which finds only groups of the consumer protocol (KIP-848).
pub(super) fn describe_consumer(
    request: ConsumerGroupDescribeRequest,
    _: &mut Context,
) -> TranslatedRequest<ConsumerGroupDescribeResponse> {
    TranslatedRequest::new(describing(&request.group_ids), move |mut responses, cx| {
        let mut response = ConsumerGroupDescribeResponse::default();
        for id in request.group_ids {
            let found = visible(next!(responses, DescribeGroups), &id, "consumer", cx);
            let described = consumer::DescribedGroup::default().with_group_id(id);
            response.groups.push(match found {
                Err((error, message)) => described.with_error_code(error as i16).with_error_message(message),
                Ok(group) => described
                    .with_authorized_operations(cx.operations(
                        request.include_authorized_operations,
                        ResourceType::Group,
                        &group.group,
                    ))
                    .with_group_state(group.state.into())
                    .with_group_epoch(group.generation.cast_signed())
                    .with_assignment_epoch(group.assignment_epoch.unwrap_or(0))
                    .with_assignor_name(text(group.assignor.as_deref().unwrap_or_default()))
                    .with_members(group.members.iter().map(|member| consumer_member(member, cx)).collect()),
            });
        }
        Ok(response)
    })
}

/// The wire code for a member that uses the consumer protocol, as opposed to the classic one.
const CONSUMER_MEMBER_TYPE: i8 = 1;

/// Describes a member of a KIP-848 group, with its current and its target assignment.
fn consumer_member(member: &MemberDescription, cx: &Context) -> consumer::Member {
    let assignment = |partitions: &[PartitionId]| {
        let topics = by_topic(partitions).into_iter().map(|(topic, indexes)| {
            consumer::TopicPartitions::default()
                .with_topic_id(cx.uuid(topic))
                .with_topic_name(cx.topic_name(topic))
                .with_partitions(indexes)
        });
        consumer::Assignment::default().with_topic_partitions(topics.collect())
    };
    let (member_epoch, target) = member.target.clone().unwrap_or_default();
    let topics = member
        .subscription
        .iter()
        .flat_map(|subscription| subscription.topics.iter());
    consumer::Member::default()
        .with_member_id(text(&member.member))
        .with_instance_id(member.instance.as_deref().map(text))
        .with_member_epoch(member_epoch)
        .with_client_id(client_id(member, cx))
        .with_client_host(CLIENT_HOST.into())
        .with_subscribed_topic_names(topics.map(|topic| cx.topic_name(*topic)).collect())
        .with_assignment(assignment(&member.assignment.partitions))
        .with_target_assignment(assignment(&target))
        .with_member_type(CONSUMER_MEMBER_TYPE)
}

/// Handles DeleteGroups. A group that is listed twice is deleted once, and gets one result.
pub(super) fn delete(mut request: DeleteGroupsRequest, _: &mut Context) -> TranslatedRequest<DeleteGroupsResponse> {
    keep_last(&mut request.groups_names, GroupId::clone);
    let deletions = Vec::from_iter(
        request
            .groups_names
            .iter()
            .map(|id| ExternalRequest::DeleteGroups(shared(id))),
    );
    TranslatedRequest::new(deletions, move |mut responses, _| {
        let result = |id| {
            Ok(DeletableGroupResult::default()
                .with_group_id(id)
                .with_error_code(next!(responses, DeleteGroups) as i16))
        };
        Ok(DeleteGroupsResponse::default().with_results(
            request
                .groups_names
                .into_iter()
                .map(result)
                .collect::<Result<_, String>>()?,
        ))
    })
}
