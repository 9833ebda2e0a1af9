//! OffsetCommit, OffsetFetch and OffsetDelete.

use super::context::{UNKNOWN, by_topic, optional, or_minus_one, shared, text};
use super::{Context, TranslatedRequest};
use kafka_protocol::ResponseError;
use kafka_protocol::messages::offset_commit_response::{OffsetCommitResponsePartition, OffsetCommitResponseTopic};
use kafka_protocol::messages::offset_delete_response::{OffsetDeleteResponsePartition, OffsetDeleteResponseTopic};
use kafka_protocol::messages::offset_fetch_response::{
    OffsetFetchResponseGroup, OffsetFetchResponsePartition, OffsetFetchResponsePartitions, OffsetFetchResponseTopic,
    OffsetFetchResponseTopics,
};
use kafka_protocol::messages::{
    GroupId, OffsetCommitRequest, OffsetCommitResponse, OffsetDeleteRequest, OffsetDeleteResponse, OffsetFetchRequest,
    OffsetFetchResponse, TopicName,
};
use partitura_engine::base::{ErrorCode, Offset, OffsetAndMetadata, PartitionId};
use partitura_engine::wire::{self, AdminApi, ExternalRequest};

/// Collects the valid offsets of a client's commit into requests for the coordinator.
pub(super) struct OffsetCommitBuilder {
    /// The offsets of each request. A broker answers with one error for all of them.
    requests: Vec<Vec<(PartitionId, OffsetAndMetadata)>>,
    /// Whether each topic gets its own request. With an authorizer it must, because a client may have READ on only some
    /// topics.
    is_by_topic: bool,
}

impl OffsetCommitBuilder {
    pub(super) fn new(cx: &Context) -> Self {
        let is_by_topic = cx.permissions().is_some();
        let requests = if is_by_topic { Vec::new() } else { vec![Vec::new()] };
        Self { requests, is_by_topic }
    }

    /// Starts the next topic. Call it before adding that topic's offsets.
    pub(super) fn begin_topic(&mut self) {
        if self.is_by_topic {
            self.requests.push(Vec::new());
        }
    }

    /// Returns the commit requests. Each takes all fields except the offsets from `commit`.
    pub(super) fn into_requests(
        self,
        commit: wire::OffsetCommitRequest,
    ) -> impl Iterator<Item = wire::OffsetCommitRequest> {
        let requests = self.requests.into_iter();
        requests.map(move |offsets| wire::OffsetCommitRequest {
            offsets,
            ..commit.clone()
        })
    }

    /// Adds an offset and returns 0. For an unknown partition or oversized metadata, returns the error code instead.
    pub(super) fn add(&mut self, partition: PartitionId, offset: i64, epoch: i32, metadata: Option<&str>) -> i16 {
        let committed = OffsetAndMetadata {
            offset: Offset(offset.cast_unsigned()),
            leader_epoch: optional(epoch),
            metadata: metadata.filter(|text| !text.is_empty()).map(shared),
        };
        if partition == UNKNOWN {
            return ErrorCode::UnknownTopicOrPartition as i16;
        } else if committed.is_too_large() {
            return ResponseError::OffsetMetadataTooLarge.code();
        }
        // The last request is that of the current topic, or the only one if all topics share it.
        if let Some(offsets) = self.requests.last_mut() {
            offsets.push((partition, committed));
        }
        0
    }
}

/// Handles OffsetCommit. An invalid partition gets its own error, and all others get the coordinator's result.
pub(super) fn commit(request: OffsetCommitRequest, cx: &mut Context) -> TranslatedRequest<OffsetCommitResponse> {
    let mut response = OffsetCommitResponse::default();
    let mut offsets = OffsetCommitBuilder::new(cx);
    for topic in request.topics {
        let id = cx.topic(&topic.name);
        offsets.begin_topic();
        let partitions = topic.partitions.iter().map(|partition| {
            let error = offsets.add(
                cx.partition(id, partition.partition_index),
                partition.committed_offset,
                partition.committed_leader_epoch,
                partition.committed_metadata.as_deref(),
            );
            OffsetCommitResponsePartition::default()
                .with_partition_index(partition.partition_index)
                .with_error_code(error)
        });
        response.topics.push(
            OffsetCommitResponseTopic::default()
                .with_partitions(partitions.collect())
                .with_name(topic.name),
        );
    }
    // The fields that all requests share. `into_requests` adds the offsets.
    let commit = wire::OffsetCommitRequest {
        group: shared(&request.group_id),
        member: shared(&request.member_id),
        instance: request.group_instance_id.as_deref().map(shared),
        generation: optional(request.generation_id_or_member_epoch),
        offsets: Vec::new(),
    };
    // A member of a KIP-848 group needs version 9, the first that carries the member epoch.
    let is_too_old = cx.version < 9
        && (cx.group(&request.group_id)).is_some_and(|group| {
            group.uses_consumer_protocol() && group.members().any(|(_, id, _)| *id == commit.member)
        });
    let requests: Vec<_> = if is_too_old {
        Vec::new()
    } else {
        offsets
            .into_requests(commit)
            .map(ExternalRequest::OffsetCommit)
            .collect()
    };
    TranslatedRequest::new(requests, move |mut responses, cx| {
        let mut error = if is_too_old {
            ErrorCode::UnsupportedVersion as i16
        } else {
            0
        };
        for topic in &mut response.topics {
            // There is a response for each topic, or only one, whose error then applies to all topics.
            if responses.len() > 0 && !is_too_old {
                error = match next!(responses, OffsetCommit).error {
                    // From version 9, an unknown group has an error code of its own.
                    ErrorCode::IllegalGeneration if cx.version >= 9 && cx.group(&request.group_id).is_none() => {
                        ErrorCode::GroupIdNotFound
                    }
                    error => error,
                } as i16;
            }
            // The partitions without an error so far are those that the coordinator's result applies to.
            let forwarded = topic
                .partitions
                .iter_mut()
                .filter(|partition| partition.error_code == 0);
            forwarded.for_each(|partition| partition.error_code = error);
        }
        Ok(response)
    })
}

/// The requested partitions by topic; `None` for all that have an offset.
type RequestedPartitions = Option<Vec<(TopicName, Vec<i32>)>>;

/// Handles OffsetFetch. The coordinator returns all offsets of a group, and the requested ones are picked from them.
pub(super) fn fetch(request: OffsetFetchRequest, cx: &mut Context) -> TranslatedRequest<OffsetFetchResponse> {
    // Each group, with the error from validating the member that asks, if the request names one. Before version 8, a
    // request is for one group.
    let groups: Vec<(GroupId, ErrorCode, RequestedPartitions)> = if cx.version < 8 {
        vec![(
            request.group_id,
            ErrorCode::None,
            request
                .topics
                .map(|all| all.into_iter().map(|own| (own.name, own.partition_indexes)).collect()),
        )]
    } else {
        let groups = request.groups.into_iter();
        groups
            .map(|group| {
                let names_member = group.member_id.is_some() || group.member_epoch >= 0;
                let member_error = if names_member && let Some(coordinated) = cx.group(&group.group_id) {
                    coordinated
                        .check_fetching_member(group.member_id.as_deref().unwrap_or_default(), group.member_epoch)
                } else {
                    ErrorCode::None
                };
                (
                    group.group_id,
                    member_error,
                    group
                        .topics
                        .map(|all| all.into_iter().map(|own| (own.name, own.partition_indexes)).collect()),
                )
            })
            .collect()
    };
    let requests = Vec::from_iter(groups.iter().map(|(id, ..)| ExternalRequest::OffsetFetch(shared(id))));
    TranslatedRequest::new(requests, move |mut responses, cx| {
        let mut response = OffsetFetchResponse::default();
        for (id, member_error, wanted) in groups {
            let mut found = next!(responses, OffsetFetch);
            if found.error == ErrorCode::None {
                found.error = member_error;
            }
            // An offset is unstable while a transactional commit is pending. That is an error only on request.
            if !request.require_stable {
                found.unstable.clear();
            }
            // Version 1 has errors only for partitions.
            let has_topics = found.error == ErrorCode::None || cx.version < 2;
            let topics = if has_topics {
                offsets_of(&found, wanted, cx)
            } else {
                Vec::new()
            };
            if cx.version < 8 {
                return Ok(response
                    .with_error_code(found.error as i16)
                    .with_topics(topics.into_iter().map(in_old_form).collect()));
            }
            response.groups.push(
                OffsetFetchResponseGroup::default()
                    .with_group_id(id)
                    .with_error_code(found.error as i16)
                    .with_topics(topics),
            );
        }
        Ok(response)
    })
}

/// Returns the committed offsets of the `wanted` partitions. A partition without a commit gets -1.
fn offsets_of(
    found: &wire::OffsetFetchResponse,
    wanted: RequestedPartitions,
    cx: &Context,
) -> Vec<OffsetFetchResponseTopics> {
    // A request without a list of topics asks for all partitions that have a committed offset.
    let wanted = wanted.unwrap_or_else(|| {
        let committed: Vec<PartitionId> = found.offsets.iter().map(|(id, _)| *id).collect();
        let existing = by_topic(&committed)
            .into_iter()
            .filter(|(topic, _)| !cx.world.metadata().is_deleted(*topic));
        existing
            .map(|(topic, indexes)| (cx.topic_name(topic), indexes))
            .collect()
    });
    let topic = |(name, indexes): (TopicName, Vec<i32>)| {
        let topic = cx.topic(&name);
        let is_hidden = cx.authorize(AdminApi::DescribeTopics, &name).is_err();
        let partitions = indexes.into_iter().map(|index| {
            let id = cx.partition(topic, index);
            let result = OffsetFetchResponsePartitions::default()
                .with_partition_index(index)
                .with_committed_offset(-1);
            match found.offsets.iter().find(|(own, _)| *own == id) {
                _ if is_hidden || found.unauthorized.contains(&id) => {
                    result.with_error_code(ErrorCode::TopicAuthorizationFailed as i16)
                }
                _ if found.unstable.contains(&id) => result.with_error_code(ErrorCode::UnstableOffsetCommit as i16),
                // No offset is committed, or the group has an error, which version 1 reports for each partition.
                None => result.with_error_code(found.error as i16),
                Some((_, own)) => result
                    .with_committed_offset(own.offset.signed())
                    .with_committed_leader_epoch(or_minus_one(own.leader_epoch))
                    .with_metadata(Some(text(own.metadata.as_deref().unwrap_or_default()))),
            }
        });
        OffsetFetchResponseTopics::default()
            .with_partitions(partitions.collect())
            .with_name(name)
    };
    wanted.into_iter().map(topic).collect()
}

/// Converts a topic to the response format before version 8.
fn in_old_form(topic: OffsetFetchResponseTopics) -> OffsetFetchResponseTopic {
    let partitions = topic.partitions.into_iter().map(|own| {
        OffsetFetchResponsePartition::default()
            .with_partition_index(own.partition_index)
            .with_committed_offset(own.committed_offset)
            .with_committed_leader_epoch(own.committed_leader_epoch)
            .with_metadata(own.metadata)
            .with_error_code(own.error_code)
    });
    OffsetFetchResponseTopic::default()
        .with_name(topic.name)
        .with_partitions(partitions.collect())
}

/// Handles OffsetDelete. Each topic goes to the coordinator in its own request, because the group may be subscribed to
/// only some of them.
pub(super) fn delete(request: OffsetDeleteRequest, cx: &mut Context) -> TranslatedRequest<OffsetDeleteResponse> {
    let ids: Vec<Vec<PartitionId>> = request
        .topics
        .iter()
        .map(|topic| {
            topic
                .partitions
                .iter()
                .map(|own| cx.partition(cx.topic(&topic.name), own.partition_index))
                .collect()
        })
        .collect();
    // A request without topics still fails for an unknown group, so the coordinator gets one empty deletion.
    let ids = if ids.is_empty() { vec![Vec::new()] } else { ids };
    let deletions = Vec::from_iter(
        ids.iter()
            .map(|ids| ExternalRequest::OffsetDelete(Box::new((shared(&request.group_id), ids.clone())))),
    );
    TranslatedRequest::new(deletions, move |mut responses, _| {
        let mut response = OffsetDeleteResponse::default();
        let mut topics = request.topics.into_iter();
        for ids in ids {
            let error = next!(responses, OffsetDelete);
            // Any other error is about the group, and fails the whole request.
            if !matches!(
                error,
                ErrorCode::None | ErrorCode::GroupSubscribedToTopic | ErrorCode::TopicAuthorizationFailed
            ) {
                return Ok(OffsetDeleteResponse::default().with_error_code(error as i16));
            }
            // The empty deletion has no topic.
            let Some(topic) = topics.next() else { break };
            let partitions = topic.partitions.iter().zip(ids).map(|(own, id)| {
                let error = if id == UNKNOWN {
                    ErrorCode::UnknownTopicOrPartition
                } else {
                    error
                };
                OffsetDeleteResponsePartition::default()
                    .with_partition_index(own.partition_index)
                    .with_error_code(error as i16)
            });
            response.topics.push(
                OffsetDeleteResponseTopic::default()
                    .with_partitions(partitions.collect())
                    .with_name(topic.name),
            );
        }
        Ok(response)
    })
}
