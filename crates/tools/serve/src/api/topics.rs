//! The requests that create, change and delete topics and partitions.

use super::configs::{source_code, topic_configs};
use super::context::{by_topic, code, shared};
use super::operations::missing_permission_message;
use super::validation::{
    AdminChange, AdminOutcome, check_timeout, forward_all, invalid, keep_last, keep_last_of_all, outcome_of, refusal,
};
use super::{Context, Responses, TranslatedRequest};
use kafka_protocol::ResponseError;
use kafka_protocol::messages::alter_partition_reassignments_response::{
    ReassignablePartitionResponse, ReassignableTopicResponse,
};
use kafka_protocol::messages::create_partitions_response::CreatePartitionsTopicResult;
use kafka_protocol::messages::create_topics_request::CreatableTopic as WantedTopic;
use kafka_protocol::messages::create_topics_response::{CreatableTopicConfigs, CreatableTopicResult};
use kafka_protocol::messages::delete_records_response::{DeleteRecordsPartitionResult, DeleteRecordsTopicResult};
use kafka_protocol::messages::delete_topics_request::DeleteTopicState;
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
use partitura_engine::base::{ErrorCode, Offset};
use partitura_engine::wire::{
    AdminApi, AdminRefusal, CreatableTopic, Envelope, ExternalRequest, ForwardedRequest, check_new_partitions,
    check_topic_config,
};
use std::collections::BTreeMap;

pub(super) fn forwarded(request: ForwardedRequest, validate_only: bool) -> ExternalRequest {
    ExternalRequest::Envelope(Box::new(Envelope { request, validate_only }))
}

/// Takes the broker's response to the next forwarded request, and returns its error code and message.
pub(super) fn outcome(responses: &mut Responses) -> Result<AdminOutcome, String> {
    Ok(on_wire(next!(responses, Envelope)))
}

/// The error code and the message of a result.
pub(super) fn on_wire(result: Result<(), AdminRefusal>) -> AdminOutcome {
    result.err().map_or((0, None), outcome_of)
}

const NAME_TWICE: &str = "Duplicate topic name.";

/// Validates a requested topic, and returns the request that creates it. A count of -1 asks for the default.
fn creation(topic: &mut WantedTopic, cx: &Context) -> AdminChange {
    let invalid_assignment = |message: &str| Err(refusal(ResponseError::InvalidReplicaAssignment, message));
    // `keep_last` removes the earlier items with the same key, and returns the keys that were repeated.
    if let Some(index) = keep_last(&mut topic.assignments, |assignment| assignment.partition_index).first() {
        return invalid_assignment(&format!(
            "Found multiple manual partition assignments for partition {index}"
        ));
    }
    topic.assignments.sort_by_key(|assignment| assignment.partition_index);
    if (topic.assignments.iter().zip(0..)).any(|(assignment, position)| assignment.partition_index != position) {
        return invalid_assignment("partitions should be a consecutive 0-based integer sequence");
    }
    keep_last(&mut topic.configs, |config| config.name.clone());
    let configs = topic.configs.iter().map(|config| {
        let message = || format!("Null value not supported for topic configs: {}", config.name);
        let value = (config.value.as_ref()).ok_or_else(|| refusal(ResponseError::InvalidConfig, &message()))?;
        Ok((shared(&config.name), shared(value)))
    });
    Ok(ForwardedRequest::CreateTopic(CreatableTopic {
        name: shared(&topic.name),
        // Any other negative count becomes 0, which is invalid too.
        partitions: (topic.num_partitions != -1).then(|| topic.num_partitions.clamp(0, u16::MAX.into()) as u16),
        replication_factor: (topic.replication_factor != -1)
            .then(|| topic.replication_factor.clamp(0, u8::MAX.into()) as u8),
        replicas: Vec::from_iter(topic.assignments.iter().map(|own| cx.brokers(&own.broker_ids))),
        configs: configs.collect::<Result<_, AdminOutcome>>()?,
    }))
}

/// Handles CreateTopics: forwards each valid topic to the controller. The result of a new topic has its id and, if the
/// client may describe them, its configs. A name that is given twice gets one result, an error.
pub(super) fn create(mut request: CreateTopicsRequest, cx: &mut Context) -> TranslatedRequest<CreateTopicsResponse> {
    let duplicates = keep_last(&mut request.topics, |topic| topic.name.clone());
    let creations = request
        .topics
        .iter_mut()
        .map(|topic| match duplicates.contains(&topic.name) {
            true => Err(invalid(NAME_TWICE)),
            false => check_timeout(request.timeout_ms).and_then(|()| creation(topic, cx)),
        });
    forward_all(Vec::from_iter(creations), request.validate_only, move |outcomes, cx| {
        let mut response = CreateTopicsResponse::default();
        for (topic, (error, message)) in request.topics.into_iter().zip(outcomes) {
            let mut result = CreatableTopicResult::default()
                .with_error_code(error)
                .with_error_message(message);
            if error == ErrorCode::TopicAuthorizationFailed as i16 {
                result.error_message = Some("Authorization failed.".into());
            } else if error == 0 {
                result.topic_id = cx.topic(&topic.name).map_or_default(|id| cx.uuid(id));
                result = match cx.authorize(AdminApi::DescribeTopicConfigs, &topic.name) {
                    Ok(()) => with_details(result, &topic, cx),
                    Err(error) => result.with_topic_config_error_code(error as i16),
                };
            }
            response.topics.push(result.with_name(topic.name));
        }
        response
    })
}

/// Adds the partition count, replication factor and configs of a new topic to its result. They come from the request,
/// because a topic that was only validated does not exist.
fn with_details(result: CreatableTopicResult, wanted: &WantedTopic, cx: &Context) -> CreatableTopicResult {
    let image = cx.world.metadata();
    let defaults = &cx.world.setup().broker;
    // A manual assignment determines both counts. Without one, -1 asks for the broker's default.
    let (partitions, replication_factor) = match (
        wanted.assignments.first(),
        wanted.num_partitions,
        wanted.replication_factor,
    ) {
        (Some(first), ..) => (wanted.assignments.len() as i32, first.broker_ids.len() as i16),
        (None, partitions, replication_factor) => (
            if partitions == -1 {
                defaults.num_partitions.into()
            } else {
                partitions
            },
            if replication_factor == -1 {
                defaults.default_replication_factor.into()
            } else {
                replication_factor
            },
        ),
    };
    let configs = topic_configs(&wanted.name, image, cx).into_iter().map(|config| {
        // A valid value in the request overrides the default. If a name is repeated, its last value counts.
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
        .with_replication_factor(replication_factor)
        .with_configs(Some(configs.collect()))
}

/// Handles DeleteTopics: forwards each valid deletion to the controller. A topic is given either by name or by id.
pub(super) fn delete(request: DeleteTopicsRequest, cx: &mut Context) -> TranslatedRequest<DeleteTopicsResponse> {
    // Older versions list only names, in a field of their own.
    let named = request.topic_names.into_iter();
    let mut topics = request.topics;
    topics.extend(named.map(|name| DeleteTopicState::default().with_name(Some(name))));
    let duplicates = keep_last(&mut topics, |topic| (topic.name.clone(), topic.topic_id));
    let mut results = Vec::new();
    let mut deletions = Vec::new();
    let mut index_by_name = BTreeMap::new();
    for topic in topics {
        let is_twice = duplicates.contains(&(topic.name.clone(), topic.topic_id));
        let id = match &topic.name {
            Some(name) => cx.topic(name),
            None => (cx.topic_by_uuid(topic.topic_id)).filter(|id| cx.world.metadata().topics.contains_key(id)),
        };
        let name = topic.name.clone().or(id.map(|id| cx.topic_name(id)));
        let has_id = !topic.topic_id.is_nil();
        let deletion = match (&topic.name, has_id) {
            (None, false) => Err(invalid("Neither topic name nor id were specified.")),
            (Some(_), true) => Err(invalid("You may not specify both topic name and topic id.")),
            (Some(_), false) if is_twice => Err(invalid(NAME_TWICE)),
            (None, true) if is_twice => Err(invalid("Duplicate topic id.")),
            _ => check_timeout(request.timeout_ms).and(match &name {
                Some(name) => Ok(ForwardedRequest::DeleteTopic(shared(name))),
                None => Err((ResponseError::UnknownTopicId.code(), None)),
            }),
        };
        // A topic that is given both by name and by id gets one result, which is an error.
        if let Ok(ForwardedRequest::DeleteTopic(name)) = &deletion
            && let Some(index) = index_by_name.insert(name.clone(), deletions.len())
        {
            deletions[index] = Err(invalid(
                "The provided topic name maps to an ID that was already supplied.",
            ));
            continue;
        }
        let result = DeletableTopicResult::default().with_name(name);
        results.push(result.with_topic_id(id.map_or(topic.topic_id, |id| cx.uuid(id))));
        deletions.push(deletion);
    }
    let validate_only = false;
    forward_all(deletions, validate_only, move |outcomes, _| {
        for (result, outcome) in results.iter_mut().zip(outcomes) {
            (result.error_code, result.error_message) = outcome;
        }
        DeleteTopicsResponse::default().with_responses(results)
    })
}

/// Handles CreatePartitions: forwards each valid change to the controller. A name that is given twice gets one result,
/// an error.
pub(super) fn create_partitions(
    mut request: CreatePartitionsRequest,
    cx: &mut Context,
) -> TranslatedRequest<CreatePartitionsResponse> {
    let duplicates = keep_last(&mut request.topics, |topic| topic.name.clone());
    let changes = request.topics.iter().map(|topic| {
        if duplicates.contains(&topic.name) {
            return Err(invalid(NAME_TWICE));
        }
        check_timeout(request.timeout_ms)?;
        // The controller would treat an empty list of assignments as absent, so validate it here. The request of a
        // client without permission is forwarded, and refused for that.
        if topic.assignments.as_ref().is_some_and(Vec::is_empty)
            && cx.authorize(AdminApi::CreatePartitions, &topic.name).is_ok()
        {
            check_new_partitions(&topic.name, topic.count.into(), Some(&[]), cx.world.metadata())
                .map_err(outcome_of)?;
        }
        let lists = topic.assignments.iter().flatten();
        Ok(ForwardedRequest::CreatePartitions {
            topic: shared(&topic.name),
            count: topic.count.clamp(0, u16::MAX.into()) as u16,
            replicas: lists.map(|assignment| cx.brokers(&assignment.broker_ids)).collect(),
        })
    });
    forward_all(Vec::from_iter(changes), request.validate_only, move |outcomes, _| {
        let results = request
            .topics
            .into_iter()
            .zip(outcomes)
            .map(|(topic, (error, message))| {
                CreatePartitionsTopicResult::default()
                    .with_name(topic.name)
                    .with_error_code(error)
                    .with_error_message(message)
            });
        CreatePartitionsResponse::default().with_results(results.collect())
    })
}

/// Handles DeleteRecords, and responds with the new log start offset of each partition. If a partition is listed twice,
/// its last entry counts.
pub(super) fn delete_records(
    mut request: DeleteRecordsRequest,
    cx: &mut Context,
) -> TranslatedRequest<DeleteRecordsResponse> {
    let lists = request.topics.iter_mut().map(|own| (&own.name, &mut own.partitions));
    keep_last_of_all(lists, |wanted| wanted.partition_index);
    let all = request
        .topics
        .iter()
        .flat_map(|topic| topic.partitions.iter().map(move |wanted| (topic, wanted)));
    let deletions = all.map(|(topic, wanted)| {
        // The offset -1 stands for the high watermark.
        let before = (wanted.offset != -1).then_some(Offset(wanted.offset.cast_unsigned()));
        ExternalRequest::DeleteRecords((cx.partition(cx.topic(&topic.name), wanted.partition_index), before))
    });
    TranslatedRequest::new(Vec::from_iter(deletions), move |mut responses, _| {
        let mut response = DeleteRecordsResponse::default();
        for topic in request.topics {
            let mut result = DeleteRecordsTopicResult::default().with_name(topic.name);
            for wanted in topic.partitions {
                let start = next!(responses, DeleteRecords);
                result.partitions.push(
                    DeleteRecordsPartitionResult::default()
                        .with_partition_index(wanted.partition_index)
                        .with_error_code(code(&start))
                        .with_low_watermark(start.map_or(-1, Offset::signed)),
                );
            }
            response.topics.push(result);
        }
        Ok(response)
    })
}

/// Handles ElectLeaders: asks the controller for an election in each listed partition, or in all if there is no list.
pub(super) fn elect_leaders(request: ElectLeadersRequest, cx: &mut Context) -> TranslatedRequest<ElectLeadersResponse> {
    let is_for_all = request.topic_partitions.is_none();
    // Type 0 is a preferred election, and type 1 an unclean one.
    let unclean = request.election_type == 1;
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
    let checked = match request.election_type {
        0 | 1 => check_timeout(request.timeout_ms),
        other => Err(invalid(&format!("Unknown election type {other}"))),
    };
    let election = |partition| {
        checked
            .clone()
            .map(|()| ForwardedRequest::ElectLeader { partition, unclean })
    };
    let validate_only = false;
    forward_all(
        Vec::from_iter(partitions.map(election)),
        validate_only,
        move |mut outcomes, cx| {
            let mut response = ElectLeadersResponse::default();
            // A missing permission or an invalid request also gives a top-level error.
            let allowed = cx.authorize(AdminApi::ElectLeaders, "").map_err(|error| error as i16);
            if let Err(error) = allowed.and(checked.map_err(|(error, _)| error)) {
                // Version 0 has no top-level error code.
                response.error_code = if cx.version > 0 { error } else { 0 };
                // The response must not reveal the cluster's topics.
                if is_for_all {
                    return response;
                }
            }
            for (name, indexes) in topics {
                let mut result = ReplicaElectionResult::default().with_topic(name);
                for (index, (error, message)) in indexes.into_iter().zip(&mut outcomes) {
                    // An election for all partitions leaves out those that needed none.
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
            response
        },
    )
}

/// Handles AlterPartitionReassignments: forwards the new replicas of each partition to the controller. A partition
/// without a list of replicas cancels its reassignment.
pub(super) fn reassign(
    request: AlterPartitionReassignmentsRequest,
    cx: &mut Context,
) -> TranslatedRequest<AlterPartitionReassignmentsResponse> {
    let all = request
        .topics
        .iter()
        .flat_map(|topic| topic.partitions.iter().map(move |wanted| (topic, wanted)));
    let moves = all.map(|(topic, wanted)| {
        check_timeout(request.timeout_ms).map(|()| ForwardedRequest::Reassign {
            partition: cx.partition(cx.topic(&topic.name), wanted.partition_index),
            replicas: wanted.replicas.as_deref().map(|ids| cx.brokers(ids)),
            allows_other_factor: request.allow_replication_factor_change,
        })
    });
    let validate_only = false;
    forward_all(Vec::from_iter(moves), validate_only, move |mut outcomes, cx| {
        let mut response = AlterPartitionReassignmentsResponse::default()
            .with_allow_replication_factor_change(request.allow_replication_factor_change);
        // An invalid timeout or a missing permission also gives a top-level error.
        (response.error_code, response.error_message) = check_timeout(request.timeout_ms).err().unwrap_or_default();
        // The permission is on the cluster, so it needs no resource name.
        if let Err(error) = cx.authorize(AdminApi::AlterPartitionReassignments, "") {
            response.error_code = error as i16;
            response.error_message = Some(missing_permission_message("ALTER").into());
        }
        for topic in request.topics {
            let mut result = ReassignableTopicResponse::default().with_name(topic.name);
            for (wanted, (error, message)) in topic.partitions.into_iter().zip(&mut outcomes) {
                result.partitions.push(
                    ReassignablePartitionResponse::default()
                        .with_partition_index(wanted.partition_index)
                        .with_error_code(error)
                        .with_error_message(message),
                );
            }
            response.responses.push(result);
        }
        response
    })
}

/// Handles ListPartitionReassignments: lists the ongoing reassignments of the requested partitions, or of all if there
/// is no list.
pub(super) fn list_reassignments(
    request: ListPartitionReassignmentsRequest,
    _: &mut Context,
) -> TranslatedRequest<ListPartitionReassignmentsResponse> {
    TranslatedRequest::from_image(move |image, cx| {
        if let Err(error) = cx.authorize(AdminApi::ListPartitionReassignments, "") {
            return ListPartitionReassignmentsResponse::default()
                .with_error_code(error as i16)
                .with_error_message(Some(missing_permission_message("DESCRIBE").into()));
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
