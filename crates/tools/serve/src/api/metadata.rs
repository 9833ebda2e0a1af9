//! Metadata, DescribeCluster, DescribeTopicPartitions and FindCoordinator.

use super::context::{shared, text};
use super::{Context, TranslatedRequest};
use base64::Engine as _;
use kafka_protocol::ResponseError;
use kafka_protocol::messages::describe_cluster_response::DescribeClusterBroker;
use kafka_protocol::messages::describe_topic_partitions_response::{
    Cursor, DescribeTopicPartitionsResponsePartition, DescribeTopicPartitionsResponseTopic,
};
use kafka_protocol::messages::find_coordinator_response::Coordinator;
use kafka_protocol::messages::metadata_request::MetadataRequestTopic;
use kafka_protocol::messages::metadata_response::{
    MetadataResponseBroker, MetadataResponsePartition, MetadataResponseTopic,
};
use kafka_protocol::messages::{
    self, DescribeClusterRequest, DescribeClusterResponse, DescribeTopicPartitionsRequest,
    DescribeTopicPartitionsResponse, FindCoordinatorRequest, FindCoordinatorResponse, MetadataRequest,
    MetadataResponse,
};
use kafka_protocol::protocol::StrBytes;
use partitura_engine::base::{BrokerId, ErrorCode, TopicId};
use partitura_engine::server::coordinator::is_internal_topic;
use partitura_engine::wire::{
    Acl, AdminApi, ExternalRequest, InjectedError, MetadataImage, PartitionState, ResourceType, ResponseBody,
    check_topic_name,
};
use std::collections::BTreeSet;

/// Handles Metadata: lists the unfenced brokers, and the requested topics or else all. If the client allows it, the
/// broker is asked to create the missing topics.
pub(super) fn metadata(request: MetadataRequest, cx: &mut Context) -> TranslatedRequest<MetadataResponse> {
    // In version 0, an empty list asks for all topics.
    let mut wanted = request.topics.filter(|topics| cx.version > 0 || !topics.is_empty());
    let has_id = |topic: &MetadataRequestTopic| !topic.topic_id.is_nil();
    // Before version 12, a topic can be requested only by name.
    let is_by_id = |topic: &MetadataRequestTopic| has_id(topic) || topic.name.is_none();
    if let Some(topics) = wanted.take_if(|topics| cx.version < 12 && topics.iter().any(is_by_id)) {
        let refused = topics.into_iter().map(|own| {
            MetadataResponseTopic::default()
                .with_error_code(ResponseError::InvalidRequest.code())
                .with_topic_id(own.topic_id)
                .with_name(Some(own.name.unwrap_or_default()))
        });
        return TranslatedRequest::answered(MetadataResponse::default().with_topics(refused.collect()));
    }
    // If any topic in the request has an id, Kafka ignores the topics that have only a name. Repeats are dropped too.
    let has_ids = wanted.iter().flatten().any(has_id);
    let mut seen = BTreeSet::new();
    if let Some(topics) = &mut wanted {
        topics.retain(|topic| has_id(topic) == has_ids && seen.insert((topic.name.clone(), topic.topic_id)));
    }

    let named = wanted.iter().flatten().filter_map(|topic| topic.name.as_ref());
    let missing = named.filter(|name| request.allow_auto_topic_creation && cx.topic(name).is_none());
    // The broker gets only the names of the topics to create automatically. It responds with all of its metadata.
    let metadata_request = ExternalRequest::TopicMetadata(missing.map(|name| shared(name)).collect());

    // A test can inject an error into this response. An error for one topic applies if the request covers that topic.
    // An error without a topic applies unless the request asks for no topics.
    let is_asked = |name: &str| {
        let mut names = wanted.iter().flatten().filter_map(|topic| topic.name.as_ref());
        match &wanted {
            None => cx.world.metadata().topic(name).is_some(),
            Some(_) => names.any(|own| own.as_str() == name),
        }
    };
    let asks_for_topics = wanted.as_ref().is_none_or(|topics| !topics.is_empty());
    let is_for = |error: &InjectedError| error.topic.as_deref().map_or(asks_for_topics, is_asked);
    let injected = cx.errors.take(messages::ApiKey::Metadata, &cx.state.client_id, is_for);
    let error = injected.clone();

    let call = TranslatedRequest::new([metadata_request], move |mut responses, cx| {
        let image = next!(responses, TopicMetadata);
        let broker = |id: BrokerId| {
            let rack = image.brokers.get(&id).and_then(|state| state.rack.as_deref()).map(text);
            MetadataResponseBroker::default()
                .with_node_id(cx.node_id(id))
                .with_host(cx.host())
                .with_port(cx.port(id))
                .with_rack(rack)
        };
        let mut topics: Vec<_> = match wanted {
            None => image.topics.keys().map(|id| known_topic(*id, &image, cx)).collect(),
            Some(topics) => topics
                .into_iter()
                .map(|topic| wanted_topic(topic, &image, cx))
                .collect(),
        };
        if let Some(error) = error {
            topics.iter_mut().for_each(|topic| inject(&error, topic));
        }
        for topic in topics.iter_mut().filter(|topic| topic.error_code == 0) {
            let is_asked = request.include_topic_authorized_operations;
            let name = topic.name.clone().unwrap_or_default();
            topic.topic_authorized_operations = cx.operations(is_asked, ResourceType::Topic, &name);
        }
        Ok(MetadataResponse::default()
            .with_cluster_authorized_operations(on_cluster(request.include_cluster_authorized_operations, cx))
            .with_brokers(unfenced(&image).map(broker).collect())
            .with_cluster_id(Some(cluster_id(cx)))
            .with_controller_id(controller_id(&image, cx))
            .with_topics(topics))
    });
    TranslatedRequest { injected, ..call }
}

/// Puts an error that a test has injected into the metadata of `topic`, unless it is for another topic. An error for
/// the whole topic hides its partitions. An error for one partition leaves that without a leader.
fn inject(error: &InjectedError, topic: &mut MetadataResponseTopic) {
    let name = topic.name.as_ref().map(|name| name.as_str());
    if error.topic.as_deref().is_some_and(|wanted| name != Some(wanted)) {
        return;
    }
    let Some(index) = error.partition else {
        topic.error_code = error.code;
        topic.partitions = Vec::new();
        return;
    };
    if let Some(partition) = topic.partitions.get_mut(usize::from(index)) {
        partition.error_code = error.code;
        partition.leader_id = (-1).into();
    }
}

fn unfenced(image: &MetadataImage) -> impl Iterator<Item = BrokerId> {
    image
        .brokers
        .iter()
        .filter(|(_, state)| !state.fenced)
        .map(|(id, _)| *id)
}

/// Returns the controller id to report. Clients cannot reach a KRaft controller, so they get a broker that forwards to
/// it. Kafka picks any broker; here the responding one is preferred.
fn controller_id(image: &MetadataImage, cx: &Context) -> messages::BrokerId {
    let broker = unfenced(image).min_by_key(|id| *id != cx.state.endpoint.broker);
    broker.map_or((-1).into(), |id| cx.node_id(id))
}

fn cluster_id(cx: &Context) -> StrBytes {
    base64::engine::general_purpose::URL_SAFE_NO_PAD
        .encode(cx.uuid(TopicId(u16::MAX)))
        .into()
}

/// Returns the bit field of authorized operations on the cluster, if requested. A client that may not describe the
/// cluster gets 0.
fn on_cluster(is_asked: bool, cx: &Context) -> i32 {
    if is_asked && cx.authorize(AdminApi::DescribeAcls, "").is_err() {
        return 0;
    }
    cx.operations(is_asked, ResourceType::Cluster, Acl::CLUSTER)
}

/// Returns the error code for a topic that is missing from the broker's metadata. Without permission to describe the
/// topic, a client does not learn whether it exists.
fn missing_topic(name: &str, image: &MetadataImage, cx: &Context) -> i16 {
    if image.is_unauthorized(name) || cx.authorize(AdminApi::DescribeTopics, name).is_err() {
        return ErrorCode::TopicAuthorizationFailed as i16;
    }
    check_topic_name(name).map_or(ErrorCode::InvalidTopicException, |()| {
        ErrorCode::UnknownTopicOrPartition
    }) as i16
}

/// Returns the metadata of a topic that the client has requested by id or by name, or the error if it is unknown or
/// hidden from the user.
fn wanted_topic(wanted: MetadataRequestTopic, image: &MetadataImage, cx: &Context) -> MetadataResponseTopic {
    let missing = MetadataResponseTopic::default();
    if !wanted.topic_id.is_nil() {
        let id = cx.topic_by_uuid(wanted.topic_id);
        // The error in case `image` lacks the topic. It omits the topics that the user may not describe.
        let error = if id.is_some() && image.unauthorized.iter().any(|(_, hidden)| *hidden == id) {
            ResponseError::TopicAuthorizationFailed
        } else {
            ResponseError::UnknownTopicId
        };
        return match id.filter(|id| image.topics.contains_key(id)) {
            Some(id) => known_topic(id, image, cx),
            None => missing
                .with_topic_id(wanted.topic_id)
                .with_name(None)
                .with_error_code(error.code()),
        };
    }
    let name = wanted.name.unwrap_or_default();
    match image.topic(&name) {
        Some((id, _)) => known_topic(id, image, cx),
        None => missing
            .with_error_code(missing_topic(&name, image, cx))
            .with_name(Some(name)),
    }
}

fn partition(index: u16, state: &PartitionState, image: &MetadataImage, cx: &Context) -> MetadataResponsePartition {
    let is_offline = |id: &BrokerId| image.brokers.get(id).is_none_or(|state| state.fenced);
    let offline: Vec<BrokerId> = state.replicas.iter().copied().filter(is_offline).collect();
    let leader = state.leader.filter(|id| !is_offline(id));
    MetadataResponsePartition::default()
        .with_partition_index(index.into())
        .with_error_code(leader.map_or(ErrorCode::LeaderNotAvailable as i16, |_| 0))
        .with_leader_id(leader.map_or((-1).into(), |id| cx.node_id(id)))
        .with_leader_epoch(state.leader_epoch.cast_signed())
        .with_replica_nodes(cx.node_ids(&state.replicas))
        .with_isr_nodes(cx.node_ids(&state.isr))
        .with_offline_replicas(cx.node_ids(&offline))
}

fn known_topic(id: TopicId, image: &MetadataImage, cx: &Context) -> MetadataResponseTopic {
    let name = image.topics.get(&id).map_or("", |topic| &topic.name);
    MetadataResponseTopic::default()
        .with_name(Some(text(name).into()))
        .with_topic_id(cx.uuid(id))
        .with_is_internal(is_internal_topic(name))
        .with_partitions(
            image
                .partitions_of(id)
                .map(|(id, state)| partition(id.index, state, image, cx))
                .collect(),
        )
}

/// The maximum number of partitions in a DescribeTopicPartitions response (`max.request.partition.size.limit`).
const MAX_DESCRIBED: i32 = 2_000;

/// Handles DescribeTopicPartitions. A full response has a cursor, with which the client requests the next page
/// (KIP-966).
pub(super) fn describe_topic_partitions(
    request: DescribeTopicPartitionsRequest,
    _: &mut Context,
) -> TranslatedRequest<DescribeTopicPartitionsResponse> {
    TranslatedRequest::from_image(move |image, cx| {
        let mut names: BTreeSet<&str> = request.topics.iter().map(|topic| topic.name.as_str()).collect();
        let (first_topic, first_index) =
            (request.cursor.as_ref()).map_or(("", 0), |own| (own.topic_name.as_str(), own.partition_index));
        // A request without names is for all topics. Otherwise the cursor must point at one of the named topics.
        let is_cursor_invalid =
            first_index < 0 || request.cursor.is_some() && !names.is_empty() && !names.contains(first_topic);
        if names.is_empty() && !is_cursor_invalid {
            names.extend(image.topics.values().map(|topic| &*topic.name));
        }

        let topic = |name: &str| {
            let topic = DescribeTopicPartitionsResponseTopic::default().with_name(Some(text(name).into()));
            if is_cursor_invalid {
                return topic.with_error_code(ResponseError::InvalidRequest.code());
            }
            let Some((id, _)) = image.topic(name) else {
                return topic.with_error_code(missing_topic(name, image, cx));
            };
            let partitions = image.partitions_of(id).map(|(id, state)| {
                let plain = partition(id.index, state, image, cx);
                DescribeTopicPartitionsResponsePartition::default()
                    .with_partition_index(plain.partition_index)
                    .with_leader_id(plain.leader_id)
                    .with_leader_epoch(plain.leader_epoch)
                    .with_replica_nodes(plain.replica_nodes)
                    .with_isr_nodes(plain.isr_nodes)
                    .with_offline_replicas(plain.offline_replicas)
                    .with_eligible_leader_replicas(Some(cx.node_ids(&state.elr)))
                    .with_last_known_elr(Some(cx.node_ids(state.last_known_leader.as_slice())))
            });
            topic
                // This API always reports the operations, without being asked.
                .with_topic_authorized_operations(cx.operations(true, ResourceType::Topic, name))
                .with_topic_id(cx.uuid(id))
                .with_is_internal(is_internal_topic(name))
                .with_partitions(partitions.collect())
        };

        let mut response = DescribeTopicPartitionsResponse::default();
        let mut capacity = request.response_partition_limit.clamp(1, MAX_DESCRIBED) as usize;
        // The page begins at the cursor. With an invalid cursor, every topic is listed with its error.
        for name in names
            .into_iter()
            .filter(|name| is_cursor_invalid || *name >= first_topic)
        {
            let mut topic = topic(name);
            topic
                .partitions
                .retain(|own| name != first_topic || own.partition_index >= first_index);
            // The response is full. The cursor points at the first partition that does not fit.
            if let Some(next) = topic.partitions.get(capacity) {
                let cursor = Cursor::default().with_topic_name(text(name).into());
                response.next_cursor = Some(cursor.with_partition_index(next.partition_index));
                topic.partitions.truncate(capacity);
                if capacity > 0 {
                    response.topics.push(topic);
                }
                break;
            }
            capacity -= topic.partitions.len();
            response.topics.push(topic);
        }
        response
    })
}

/// Handles DescribeCluster: lists the brokers, and the fenced ones only on request.
pub(super) fn describe_cluster(
    request: DescribeClusterRequest,
    _: &mut Context,
) -> TranslatedRequest<DescribeClusterResponse> {
    TranslatedRequest::from_image(move |image, cx| {
        // Endpoint type 1 asks for the brokers. Type 2 asks for the controllers, and must be sent to one of them.
        if request.endpoint_type != 1 {
            let error = match request.endpoint_type {
                2 => ResponseError::MismatchedEndpointType,
                _ => ResponseError::UnsupportedEndpointType,
            };
            return DescribeClusterResponse::default().with_error_code(error.code());
        }
        let listed = image
            .brokers
            .iter()
            .filter(|(_, state)| !state.fenced || request.include_fenced_brokers);
        let brokers = listed.map(|(id, state)| {
            let broker = DescribeClusterBroker::default()
                .with_broker_id(cx.node_id(*id))
                .with_host(cx.host())
                .with_port(cx.port(*id));
            broker
                .with_rack(state.rack.as_deref().map(text))
                .with_is_fenced(state.fenced)
        });
        DescribeClusterResponse::default()
            .with_cluster_authorized_operations(on_cluster(request.include_cluster_authorized_operations, cx))
            .with_cluster_id(cluster_id(cx))
            .with_controller_id(controller_id(image, cx))
            .with_brokers(brokers.collect())
    })
}

/// Handles FindCoordinator, with one request to the simulated broker for each key.
pub(super) fn find_coordinator(
    request: FindCoordinatorRequest,
    cx: &mut Context,
) -> TranslatedRequest<FindCoordinatorResponse> {
    // Before version 4, a request has one key. Key type 0 is a group, and 1 a transactional id.
    let keys = if cx.version < 4 {
        vec![request.key]
    } else {
        request.coordinator_keys
    };
    let ask = |key: &StrBytes| match request.key_type {
        0 => Some(ExternalRequest::FindCoordinator(shared(key))),
        1 => Some(ExternalRequest::FindTransactionCoordinator(shared(key))),
        _ => None,
    };
    TranslatedRequest::new(Vec::from_iter(keys.iter().filter_map(ask)), move |mut responses, cx| {
        let mut all = keys.into_iter().map(|key| {
            let (error, broker) = match responses.next() {
                Some(ResponseBody::FindCoordinator(found) | ResponseBody::FindTransactionCoordinator(found)) => {
                    (found.error, found.coordinator)
                }
                // No request was sent, because the key type is unknown.
                _ => (ErrorCode::InvalidRequest, None),
            };
            let coordinator = Coordinator::default()
                .with_key(key)
                .with_error_code(error as i16)
                .with_error_message(None);
            match broker {
                Some(id) => coordinator
                    .with_node_id(cx.node_id(id))
                    .with_host(cx.host())
                    .with_port(cx.port(id)),
                None => coordinator.with_node_id((-1).into()).with_port(-1),
            }
        });
        let response = FindCoordinatorResponse::default().with_error_message(None);
        if cx.version >= 4 {
            return Ok(response.with_coordinators(all.collect()));
        }
        let only = all.next().unwrap_or_default();
        Ok(response
            .with_error_code(only.error_code)
            .with_node_id(only.node_id)
            .with_host(only.host)
            .with_port(only.port))
    })
}
