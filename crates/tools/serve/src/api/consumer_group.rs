//! ConsumerGroupHeartbeat (KIP-848).

use super::context::{by_topic, micros, shared, text};
use super::{Context, TranslatedRequest};
use kafka_protocol::ResponseError;
use kafka_protocol::messages::consumer_group_heartbeat_response::{Assignment, TopicPartitions};
use kafka_protocol::messages::{ConsumerGroupHeartbeatRequest, ConsumerGroupHeartbeatResponse};
use partitura_engine::base::{ErrorCode, ServerAssignor, TopicId};
use partitura_engine::wire::{self, AdminApi, ExternalRequest};
use regex::{Regex, RegexBuilder};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// The maximum number of members whose subscriptions are kept per connection. A client has one member.
const MAX_MEMBERS: usize = 100;

/// The subscriptions of a connection's members, by member id. A member sends its topic names once, but the coordinator
/// knows topics by id. So each heartbeat resolves the names again, in case a topic has been created since.
#[derive(Debug, Default)]
pub(super) struct Subscriptions(BTreeMap<String, Subscribed>);

#[derive(Debug, Default)]
struct Subscribed {
    names: BTreeSet<String>,
    pattern: Option<Regex>,
    last_sent_ids: Arc<[TopicId]>,
}

/// Compiles a regex that must match a whole name. Returns `None` for an empty pattern.
pub(super) fn whole_match(pattern: &str) -> Result<Option<Regex>, regex::Error> {
    if pattern.is_empty() {
        return Ok(None);
    }
    let build = |pattern: &str| RegexBuilder::new(pattern).size_limit(1 << 20).build();
    // Compile the bare pattern first, because the added parentheses could make an invalid pattern valid.
    build(pattern)?;
    build(&format!("^(?:{pattern})$")).map(Some)
}

/// Resolves the member's subscription to topic ids. Returns `None` if the coordinator needs no update, and an error for
/// an invalid regex.
fn subscription(
    request: &ConsumerGroupHeartbeatRequest,
    cx: &mut Context,
) -> Result<Option<Arc<[TopicId]>>, regex::Error> {
    // A regex silently skips the topics that the client may not describe.
    let topics = cx.world.metadata().topics.values().map(|topic| &*topic.name);
    let hidden = BTreeSet::from_iter(topics.filter(|name| cx.authorize(AdminApi::DescribeTopics, name).is_err()));
    // A heartbeat carries the subscription only if it has changed, so the connection remembers it. It is resolved again
    // each time, because topics come and go.
    let by_member = &mut cx.state.subscriptions.0;
    let member = request.member_id.as_str();
    let has_subscription = request.subscribed_topic_names.is_some() || request.subscribed_topic_regex.is_some();
    // There is nothing to resolve for a member that leaves (a negative epoch), or that has never subscribed.
    if request.member_epoch < 0 || !(has_subscription || by_member.contains_key(member)) {
        by_member.remove(member);
        return Ok(None);
    }
    // A connection remembers a limited number of members, so a new one evicts another.
    if by_member.len() >= MAX_MEMBERS && !by_member.contains_key(member) {
        by_member.pop_first();
    }
    let subscribed = by_member.entry(member.to_owned()).or_default();
    if let Some(names) = &request.subscribed_topic_names {
        subscribed.names = names.iter().map(|name| name.to_string()).collect();
    }
    if let Some(pattern) = &request.subscribed_topic_regex {
        subscribed.pattern = whole_match(pattern)?;
    }

    let matches_pattern = |name: &str| {
        subscribed
            .pattern
            .as_ref()
            .is_some_and(|pattern| pattern.is_match(name))
            && !hidden.contains(name)
    };
    let topics = cx
        .world
        .metadata()
        .topics
        .iter()
        .filter(|(_, topic)| subscribed.names.contains(&*topic.name) || matches_pattern(&topic.name));
    let ids: Arc<[TopicId]> = topics.map(|(id, _)| *id).collect();
    let has_changed = std::mem::replace(&mut subscribed.last_sent_ids, ids.clone()) != ids;
    Ok((has_subscription || has_changed).then_some(ids))
}

/// Returns the error message for a malformed heartbeat, or `None` if it is valid
/// (`throwIfConsumerGroupHeartbeatRequestIsInvalid`).
fn validation_error(request: &ConsumerGroupHeartbeatRequest) -> Option<&'static str> {
    let is_blank = |text: Option<&str>| text.is_some_and(|text| text.trim().is_empty());
    let has_subscription = request.subscribed_topic_names.is_some() || request.subscribed_topic_regex.is_some();
    // The member epoch is 0 to join, -1 to leave, and -2 for a static member that leaves temporarily.
    Some(match request.member_epoch {
        _ if is_blank(Some(&request.member_id)) => "MemberId can't be empty.",
        _ if is_blank(Some(&request.group_id)) => "GroupId can't be empty.",
        _ if is_blank(request.instance_id.as_deref()) => "InstanceId can't be empty.",
        _ if is_blank(request.rack_id.as_deref()) => "RackId can't be empty.",
        0 if request.rebalance_timeout_ms == -1 => "RebalanceTimeoutMs must be provided in first request.",
        0 if request.topic_partitions.as_ref().is_none_or(|owned| !owned.is_empty()) => {
            "TopicPartitions must be empty when (re-)joining."
        }
        0 if !has_subscription => {
            "Either SubscribedTopicNames or SubscribedTopicRegex must be non-null when (re-)joining."
        }
        -2 if request.instance_id.is_none() => "InstanceId can't be null.",
        ..-2 => "MemberEpoch is invalid.",
        _ => return None,
    })
}

/// The error message for joining a classic group. Kafka would convert the group online, unless
/// `group.consumer.migration.policy` is `disabled`.
const IS_CLASSIC: &str = "The group has members of the classic protocol, and Partitura does not mix the two protocols.";

/// Translates a heartbeat for the simulated coordinator, and its reply for the client. An invalid request is answered
/// at once.
pub(super) fn heartbeat(
    request: ConsumerGroupHeartbeatRequest,
    cx: &mut Context,
) -> TranslatedRequest<ConsumerGroupHeartbeatResponse> {
    let refused = |error: ResponseError, message: String| {
        TranslatedRequest::answered(
            ConsumerGroupHeartbeatResponse::default()
                .with_error_code(error.code())
                .with_error_message(Some(message.into())),
        )
    };
    if let Some(message) = validation_error(&request) {
        return refused(ResponseError::InvalidRequest, message.to_owned());
    }
    let subscription = match subscription(&request, cx) {
        Ok(subscription) => subscription,
        Err(error) => {
            return refused(
                ResponseError::InvalidRegularExpression,
                // The error quotes the pattern, and strings on the wire have a length limit.
                error.to_string().chars().take(1_000).collect(),
            );
        }
    };

    let named = |name: &str| ServerAssignor::ALL.into_iter().find(|assignor| assignor.name() == name);
    let assignor = request.server_assignor.as_deref().map(named);
    // The request names an assignor, but an unknown one.
    if assignor == Some(None) {
        return refused(
            ResponseError::UnsupportedAssignor,
            format!(
                "ServerAssignor {:.100} is not supported. Supported assignors: uniform, range.",
                request.server_assignor.as_deref().unwrap_or_default()
            ),
        );
    }

    let owned = request.topic_partitions.map(|topics| {
        cx.partitions(
            topics
                .iter()
                .map(|own| (cx.topic_by_uuid(own.topic_id), &own.partitions)),
        )
    });
    let joins = request.member_epoch == wire::JOIN_EPOCH;
    let heartbeat = wire::ConsumerGroupHeartbeatRequest {
        group: shared(&request.group_id),
        member: shared(&request.member_id),
        member_epoch: request.member_epoch,
        instance_id: request.instance_id.as_deref().map(shared),
        rebalance_timeout_us: (request.rebalance_timeout_ms >= 0).then(|| micros(request.rebalance_timeout_ms)),
        subscription,
        assignor: assignor.flatten(),
        owned: owned.map(Into::into),
        is_streams: false,
    };
    TranslatedRequest::new(
        [ExternalRequest::ConsumerGroupHeartbeat(Box::new(heartbeat))],
        move |mut responses, cx| {
            let reply = next!(responses, ConsumerGroupHeartbeat);
            let assignment = reply.assignment.map(|partitions| {
                let topics = by_topic(&partitions).into_iter();
                let topics = topics.map(|(topic, indexes)| {
                    TopicPartitions::default()
                        .with_topic_id(cx.uuid(topic))
                        .with_partitions(indexes)
                });
                Assignment::default().with_topic_partitions(topics.collect())
            });
            Ok(ConsumerGroupHeartbeatResponse::default()
                .with_error_code(reply.error as i16)
                // A member that joins gets this error if the group uses the classic protocol.
                .with_error_message((joins && reply.error == ErrorCode::GroupIdNotFound).then(|| IS_CLASSIC.into()))
                .with_member_id((reply.error == ErrorCode::None).then(|| text(&reply.member)))
                .with_member_epoch(reply.member_epoch)
                .with_heartbeat_interval_ms((reply.heartbeat_interval_us / 1_000) as i32)
                .with_assignment(assignment))
        },
    )
}
