//! The requests that create, change and delete topics and partitions.

use super::configs::{source_code, topic_configs};
use super::context::{by_topic, code, shared, text};
use super::operations::needing;
use super::{Call, Context, Responses};
use kafka_protocol::ResponseError;
use kafka_protocol::messages::alter_partition_reassignments_response::{
    ReassignablePartitionResponse, ReassignableTopicResponse,
};
use kafka_protocol::messages::create_partitions_response::CreatePartitionsTopicResult;
use kafka_protocol::messages::create_topics_request::CreatableTopic as WantedTopic;
use kafka_protocol::messages::create_topics_response::{CreatableTopicConfigs, CreatableTopicResult};
use kafka_protocol::messages::delete_records_response::{DeleteRecordsPartitionResult, DeleteRecordsTopicResult};
use kafka_protocol::messages::delete_topics_response::DeletableTopicResult;
use kafka_protocol::messages::elect_leaders_response::{PartitionResult, ReplicaElectionResult};
use kafka_protocol::messages::list_partition_reassignments_response::{
    OngoingPartitionReassignment, OngoingTopicReassignment,
};
use kafka_protocol::messages::{
    AlterPartitionReassignmentsRequest, AlterPartitionReassignmentsResponse, CreatePartitionsRequest,
    CreatePartitionsResponse, CreateTopicsRequest, CreateTopicsResponse, DeleteRecordsRequest, DeleteRecordsResponse,
    DeleteTopicsRequest, DeleteTopicsResponse, ElectLeadersRequest, ElectLeadersResponse,
    ListPartitionReassignmentsRequest, ListPartitionReassignmentsResponse, TopicName,
};
use kafka_protocol::protocol::StrBytes;
use partitura_engine::base::ErrorCode;
use partitura_engine::wire::{
    AdminApi, AdminRefusal, CreatableTopic, Envelope, ExternalRequest, ForwardedRequest, check_topic_config,
};

pub(super) fn forwarded(request: ForwardedRequest, validate_only: bool) -> ExternalRequest {
    ExternalRequest::Envelope(Box::new(Envelope { request, validate_only }))
}

/// The error code and the message of the next forwarded request.
pub(super) fn outcome(responses: &mut Responses) -> Result<(i16, Option<StrBytes>), String> {
    Ok(on_wire(next!(responses, Envelope)))
}

/// The error code and the message of a result.
pub(super) fn on_wire(result: Result<(), AdminRefusal>) -> (i16, Option<StrBytes>) {
    // A message can quote the request, and a text on the wire is short.
    let shorten = |message: String| text(&message[..message.floor_char_boundary(1_000)]);
    result.err().map_or((0, None), |refusal| {
        (refusal.error as i16, refusal.message.map(shorten))
    })
}

pub(super) fn create(mut request: CreateTopicsRequest, cx: &mut Context) -> Call<CreateTopicsResponse> {
    let creations = request.topics.iter_mut().map(|topic| {
        topic.assignments.sort_by_key(|own| own.partition_index);
        let new = CreatableTopic {
            name: shared(&topic.name),
            partitions: (topic.num_partitions != -1).then(|| topic.num_partitions.clamp(0, u16::MAX.into()) as u16),
            replication_factor: (topic.replication_factor != -1)
                .then(|| topic.replication_factor.clamp(0, u8::MAX.into()) as u8),
            replicas: topic
                .assignments
                .iter()
                .map(|own| cx.brokers(&own.broker_ids))
                .collect(),
            configs: topic
                .configs
                .iter()
                .filter_map(|config| Some((shared(&config.name), shared(config.value.as_ref()?))))
                .collect(),
        };
        forwarded(ForwardedRequest::CreateTopic(new), request.validate_only)
    });
    Call::new(Vec::from_iter(creations), move |mut responses, cx| {
        let mut response = CreateTopicsResponse::default();
        for topic in request.topics {
            let (error, message) = outcome(&mut responses)?;
            let mut result = CreatableTopicResult::default()
                .with_error_code(error)
                .with_error_message(message);
            if error == ErrorCode::TopicAuthorizationFailed as i16 {
                result.error_message = Some("Authorization failed.".into());
            } else if error == 0 {
                result.topic_id = cx.topic(&topic.name).map(|id| cx.uuid(id)).unwrap_or_default();
                result = match cx.authorize(AdminApi::DescribeTopicConfigs, &topic.name) {
                    Ok(()) => with_details(result, &topic, cx),
                    Err(error) => result.with_topic_config_error_code(error as i16),
                };
            }
            response.topics.push(result.with_name(topic.name));
        }
        Ok(response)
    })
}

/// Adds what a new topic has. One that was only validated does not exist, so its request says what it would have.
fn with_details(result: CreatableTopicResult, wanted: &WantedTopic, cx: &Context) -> CreatableTopicResult {
    let (image, defaults) = (cx.world.metadata(), &cx.world.setup().broker);
    let (partitions, copies) = match (
        wanted.assignments.first(),
        wanted.num_partitions,
        wanted.replication_factor,
    ) {
        (Some(first), ..) => (wanted.assignments.len() as i32, first.broker_ids.len() as i16),
        (None, partitions, copies) => (
            if partitions == -1 {
                defaults.num_partitions.into()
            } else {
                partitions
            },
            if copies == -1 {
                defaults.default_replication_factor.into()
            } else {
                copies
            },
        ),
    };
    let configs = topic_configs(&wanted.name, image, cx).into_iter().map(|config| {
        let own = wanted.configs.iter().rfind(|own| *own.name == *config.name);
        let (source, value) = match own.and_then(|own| check_topic_config(&config.name, own.value.as_ref()?).ok()) {
            Some(value) => ("DYNAMIC_TOPIC_CONFIG", value),
            None => (config.source(), config.value),
        };
        CreatableTopicConfigs::default()
            .with_config_source(source_code(source))
            .with_name(config.name.into())
            .with_value(Some(value.into()))
    });
    result
        .with_num_partitions(partitions)
        .with_replication_factor(copies)
        .with_configs(Some(configs.collect()))
}

pub(super) fn delete(request: DeleteTopicsRequest, cx: &mut Context) -> Call<DeleteTopicsResponse> {
    let named = request
        .topic_names
        .into_iter()
        .map(|name| DeletableTopicResult::default().with_name(Some(name)));
    let mut results: Vec<DeletableTopicResult> = named.collect();
    for topic in request.topics {
        let by_id = || {
            cx.topic_with(topic.topic_id)
                .filter(|id| cx.world.metadata().topics.contains_key(id))
                .map(|id| cx.topic_name(id))
        };
        results.push(
            DeletableTopicResult::default()
                .with_name(topic.name.or_else(by_id))
                .with_topic_id(topic.topic_id),
        );
    }
    for result in &mut results {
        if let Some(id) = result.name.as_ref().and_then(|name| cx.topic(name)) {
            result.topic_id = cx.uuid(id);
        }
    }
    let names = results.iter().filter_map(|result| result.name.as_ref());
    let deletions = Vec::from_iter(names.map(|name| forwarded(ForwardedRequest::DeleteTopic(shared(name)), false)));
    Call::new(deletions, move |mut responses, _| {
        for result in &mut results {
            (result.error_code, result.error_message) = match result.name {
                Some(_) => outcome(&mut responses)?,
                None => (ResponseError::UnknownTopicId.code(), None),
            };
        }
        Ok(DeleteTopicsResponse::default().with_responses(results))
    })
}

pub(super) fn create_partitions(request: CreatePartitionsRequest, cx: &mut Context) -> Call<CreatePartitionsResponse> {
    let requests = request.topics.iter().map(|topic| {
        let replicas = topic
            .assignments
            .iter()
            .flatten()
            .map(|own| cx.brokers(&own.broker_ids))
            .collect();
        let count = topic.count.clamp(0, u16::MAX.into()) as u16;
        forwarded(
            ForwardedRequest::CreatePartitions {
                topic: shared(&topic.name),
                count,
                replicas,
            },
            request.validate_only,
        )
    });
    Call::new(Vec::from_iter(requests), move |mut responses, _| {
        let mut response = CreatePartitionsResponse::default();
        for topic in request.topics {
            let (error, message) = outcome(&mut responses)?;
            response.results.push(
                CreatePartitionsTopicResult::default()
                    .with_name(topic.name)
                    .with_error_code(error)
                    .with_error_message(message),
            );
        }
        Ok(response)
    })
}

pub(super) fn delete_records(request: DeleteRecordsRequest, cx: &mut Context) -> Call<DeleteRecordsResponse> {
    let all = request
        .topics
        .iter()
        .flat_map(|topic| topic.partitions.iter().map(move |own| (topic, own)));
    let deletions = all.map(|(topic, own)| {
        let before = (own.offset != -1).then_some(own.offset.cast_unsigned());
        ExternalRequest::DeleteRecords((cx.partition(cx.topic(&topic.name), own.partition_index), before))
    });
    Call::new(Vec::from_iter(deletions), move |mut responses, _| {
        let mut response = DeleteRecordsResponse::default();
        for topic in request.topics {
            let mut result = DeleteRecordsTopicResult::default().with_name(topic.name);
            for own in topic.partitions {
                let start = next!(responses, DeleteRecords);
                result.partitions.push(
                    DeleteRecordsPartitionResult::default()
                        .with_partition_index(own.partition_index)
                        .with_error_code(code(&start))
                        .with_low_watermark(start.map_or(-1, u64::cast_signed)),
                );
            }
            response.topics.push(result);
        }
        Ok(response)
    })
}

pub(super) fn elect_leaders(request: ElectLeadersRequest, cx: &mut Context) -> Call<ElectLeadersResponse> {
    let (is_for_all, unclean) = (request.topic_partitions.is_none(), request.election_type == 1);
    let topics: Vec<(TopicName, Vec<i32>)> = match request.topic_partitions {
        Some(topics) => topics.into_iter().map(|own| (own.topic, own.partitions)).collect(),
        None => by_topic(&Vec::from_iter(cx.world.metadata().partitions.keys().copied()))
            .into_iter()
            .map(|(topic, indexes)| (cx.topic_name(topic), indexes))
            .collect(),
    };
    let partitions = topics
        .iter()
        .flat_map(|(name, indexes)| indexes.iter().map(|index| cx.partition(cx.topic(name), *index)));
    let elections = Vec::from_iter(
        partitions.map(|partition| forwarded(ForwardedRequest::ElectLeader { partition, unclean }, false)),
    );
    Call::new(elections, move |mut responses, cx| {
        let mut response = ElectLeadersResponse::default();
        if let Err(error) = cx.authorize(AdminApi::ElectLeaders, "") {
            // Version 0 has only the errors of partitions.
            response.error_code = if cx.version > 0 { error as i16 } else { 0 };
            // The answer must not list the cluster's topics.
            if is_for_all {
                return Ok(response);
            }
        }
        for (name, indexes) in topics {
            let mut result = ReplicaElectionResult::default().with_topic(name);
            for index in indexes {
                let (error, message) = outcome(&mut responses)?;
                if !is_for_all || error != ErrorCode::ElectionNotNeeded as i16 {
                    result.partition_result.push(
                        PartitionResult::default()
                            .with_partition_id(index)
                            .with_error_code(error)
                            .with_error_message(message),
                    );
                }
            }
            response.replica_election_results.push(result);
        }
        Ok(response)
    })
}

pub(super) fn reassign(
    request: AlterPartitionReassignmentsRequest,
    cx: &mut Context,
) -> Call<AlterPartitionReassignmentsResponse> {
    let all = request
        .topics
        .iter()
        .flat_map(|topic| topic.partitions.iter().map(move |own| (topic, own)));
    let moves = all.map(|(topic, own)| {
        let (partition, replicas) = (
            cx.partition(cx.topic(&topic.name), own.partition_index),
            own.replicas.as_deref().map(|ids| cx.brokers(ids)),
        );
        forwarded(ForwardedRequest::Reassign { partition, replicas }, false)
    });
    Call::new(Vec::from_iter(moves), move |mut responses, cx| {
        let mut response = AlterPartitionReassignmentsResponse::default().with_error_message(None);
        if let Err(error) = cx.authorize(AdminApi::AlterPartitionReassignments, "") {
            (response.error_code, response.error_message) = (error as i16, Some(needing("ALTER").into()));
        }
        for topic in request.topics {
            let mut result = ReassignableTopicResponse::default().with_name(topic.name);
            for own in topic.partitions {
                let (error, message) = outcome(&mut responses)?;
                result.partitions.push(
                    ReassignablePartitionResponse::default()
                        .with_partition_index(own.partition_index)
                        .with_error_code(error)
                        .with_error_message(message),
                );
            }
            response.responses.push(result);
        }
        Ok(response)
    })
}

pub(super) fn list_reassignments(
    request: ListPartitionReassignmentsRequest,
    _: &mut Context,
) -> Call<ListPartitionReassignmentsResponse> {
    Call::from_image(move |image, cx| {
        if let Err(error) = cx.authorize(AdminApi::ListPartitionReassignments, "") {
            return ListPartitionReassignmentsResponse::default()
                .with_error_code(error as i16)
                .with_error_message(Some(needing("DESCRIBE").into()));
        }
        let wanted = request
            .topics
            .map(|topics| cx.partitions(topics.iter().map(|own| (cx.topic(&own.name), &own.partition_indexes))));
        let topics = image.topics.keys().map(|topic| {
            let moving = image.partitions_of(*topic).filter(|(id, state)| {
                state.is_reassigning() && wanted.as_ref().is_none_or(|wanted| wanted.contains(id))
            });
            let partitions = moving.map(|(id, state)| {
                OngoingPartitionReassignment::default()
                    .with_partition_index(id.index.into())
                    .with_replicas(cx.node_ids(&state.replicas))
                    .with_adding_replicas(cx.node_ids(&state.adding))
                    .with_removing_replicas(cx.node_ids(&state.removing))
            });
            OngoingTopicReassignment::default()
                .with_name(cx.topic_name(*topic))
                .with_partitions(partitions.collect())
        });
        ListPartitionReassignmentsResponse::default()
            .with_error_message(None)
            .with_topics(topics.filter(|topic| !topic.partitions.is_empty()).collect())
    })
}
