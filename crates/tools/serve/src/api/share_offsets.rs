//! DescribeShareGroupOffsets, AlterShareGroupOffsets and DeleteShareGroupOffsets (KIP-932).

use super::context::{UNKNOWN, by_topic, code, shared};
use super::{Context, TranslatedRequest};
use kafka_protocol::messages::alter_share_group_offsets_response::{
    AlterShareGroupOffsetsResponsePartition, AlterShareGroupOffsetsResponseTopic,
};
use kafka_protocol::messages::delete_share_group_offsets_response::DeleteShareGroupOffsetsResponseTopic;
use kafka_protocol::messages::describe_share_group_offsets_request::DescribeShareGroupOffsetsRequestGroup;
use kafka_protocol::messages::describe_share_group_offsets_response::{
    DescribeShareGroupOffsetsResponseGroup, DescribeShareGroupOffsetsResponsePartition,
    DescribeShareGroupOffsetsResponseTopic,
};
use kafka_protocol::messages::{
    AlterShareGroupOffsetsRequest, AlterShareGroupOffsetsResponse, DeleteShareGroupOffsetsRequest,
    DeleteShareGroupOffsetsResponse, DescribeShareGroupOffsetsRequest, DescribeShareGroupOffsetsResponse, TopicName,
};
use partitura_engine::base::{ErrorCode, Offset, TopicId};
use partitura_engine::wire::{AdminApi, ExternalRequest, ShareOffsetsRequest};

/// Returns the id of the topic. Fails if the client is not authorized for `api` on it, or if it does not exist.
fn allowed_topic(api: AdminApi, name: &str, cx: &Context) -> Result<TopicId, ErrorCode> {
    cx.authorize(api, name)?;
    cx.topic(name).ok_or(ErrorCode::UnknownTopicOrPartition)
}

/// Handles DescribeShareGroupOffsets: returns the start offset and the lag of each group's partitions.
pub(super) fn describe(
    request: DescribeShareGroupOffsetsRequest,
    _: &mut Context,
) -> TranslatedRequest<DescribeShareGroupOffsetsResponse> {
    // The broker only checks the permission and that it is the coordinator. The simulator keeps share group state
    // outside the brokers.
    let checks = (request.groups.iter()).map(|group| ExternalRequest::DescribeGroups(shared(&group.group_id)));
    TranslatedRequest::new(Vec::from_iter(checks), move |mut responses, cx| {
        let mut response = DescribeShareGroupOffsetsResponse::default();
        for wanted in request.groups {
            let group = DescribeShareGroupOffsetsResponseGroup::default().with_group_id(wanted.group_id.clone());
            response.groups.push(match next!(responses, DescribeGroups) {
                // An unknown group is no error. It just has no offsets.
                Ok(_) | Err(ErrorCode::GroupIdNotFound) => group.with_topics(start_offsets(wanted, cx)),
                Err(error) => group.with_error_code(error as i16),
            });
        }
        Ok(response)
    })
}

/// Returns the start offsets and the lag of a share group. A partition that has no start offset, or does not exist,
/// gets -1 and no error.
fn start_offsets(
    wanted: DescribeShareGroupOffsetsRequestGroup,
    cx: &Context,
) -> Vec<DescribeShareGroupOffsetsResponseTopic> {
    let group = shared(&wanted.group_id);
    let states = cx.world.share_states();
    let topics: Vec<(TopicName, Vec<i32>)> = match wanted.topics {
        Some(named) => named.into_iter().map(|own| (own.topic_name, own.partitions)).collect(),
        // Without a list, describe all topics of the group that the client may see.
        None => (by_topic(&Vec::from_iter(states.partitions_of(&group))).into_iter())
            .filter(|(id, _)| allowed_topic(AdminApi::DescribeTopics, &cx.topic_name(*id), cx) == Ok(*id))
            .map(|(id, indexes)| (cx.topic_name(id), indexes))
            .collect(),
    };
    let described = topics.into_iter().map(|(name, indexes)| {
        let allowed = cx.authorize(AdminApi::DescribeTopics, &name);
        // A topic that the client may not describe is treated as missing, so that its offsets stay hidden.
        let topic = allowed.ok().and(cx.topic(&name));
        let partitions = indexes.into_iter().map(|index| {
            let offsets = cx.world.share_offsets_in(&group, cx.partition(topic, index));
            DescribeShareGroupOffsetsResponsePartition::default()
                .with_partition_index(index)
                .with_error_code(code(&allowed))
                .with_start_offset(offsets.map_or(-1, |own| own.start.signed()))
                .with_lag(offsets.map_or(-1, |own| own.lag.cast_signed()))
                .with_leader_epoch(offsets.map_or(0, |own| own.leader_epoch.cast_signed()))
        });
        DescribeShareGroupOffsetsResponseTopic::default()
            .with_topic_id(topic.map_or_default(|id| cx.uuid(id)))
            .with_partitions(partitions.collect())
            .with_topic_name(name)
    });
    described.collect()
}

/// Handles AlterShareGroupOffsets: sets the start offsets of a share group. An unknown or unauthorized partition gets
/// its own error, and an error of the coordinator fails the whole request.
pub(super) fn alter(
    request: AlterShareGroupOffsetsRequest,
    cx: &mut Context,
) -> TranslatedRequest<AlterShareGroupOffsetsResponse> {
    let mut offsets = Vec::new();
    let mut results = Vec::new();
    for own in request.topics {
        let topic = allowed_topic(AdminApi::AlterOffsetsOfTopic, &own.topic_name, cx);
        let partitions = own.partitions.iter().map(|own| {
            let change = topic.and_then(|topic| match cx.partition(Some(topic), own.partition_index) {
                UNKNOWN => Err(ErrorCode::UnknownTopicOrPartition),
                // A negative offset becomes `None`, which deletes the state of the partition.
                partition => Ok((partition, own.start_offset.try_into().ok().map(Offset))),
            });
            offsets.extend(change);
            AlterShareGroupOffsetsResponsePartition::default()
                .with_partition_index(own.partition_index)
                .with_error_code(code(&change))
        });
        results.push(
            AlterShareGroupOffsetsResponseTopic::default()
                .with_topic_id(topic.map_or_default(|id| cx.uuid(id)))
                .with_partitions(partitions.collect())
                .with_topic_name(own.topic_name),
        );
    }
    let group = shared(&request.group_id);
    let alter = ExternalRequest::AlterShareGroupOffsets(ShareOffsetsRequest { group, offsets });
    TranslatedRequest::new([alter], move |mut responses, _| {
        let response = AlterShareGroupOffsetsResponse::default();
        Ok(match next!(responses, AlterShareGroupOffsets) {
            ErrorCode::None => response.with_responses(results),
            error => response.with_error_code(error as i16),
        })
    })
}

/// Handles DeleteShareGroupOffsets: deletes a share group's state for all partitions of each topic. An error of the
/// coordinator fails the whole request.
pub(super) fn delete(
    request: DeleteShareGroupOffsetsRequest,
    cx: &mut Context,
) -> TranslatedRequest<DeleteShareGroupOffsetsResponse> {
    let group = shared(&request.group_id);
    let mut offsets = Vec::new();
    let mut results = Vec::new();
    // The partitions for which the group has state, by topic.
    let mut stored = by_topic(&Vec::from_iter(cx.world.share_states().partitions_of(&group)));
    for own in request.topics {
        let mut result = DeleteShareGroupOffsetsResponseTopic::default();
        match allowed_topic(AdminApi::AlterOffsetsOfTopic, &own.topic_name, cx).map(|id| (id, stored.remove(&id))) {
            Ok((id, Some(indexes))) => {
                result.topic_id = cx.uuid(id);
                // An offset of `None` deletes the state of the partition.
                offsets.extend(indexes.into_iter().map(|index| (cx.partition(Some(id), index), None)));
            }
            Ok((_, None)) => {
                result.error_code = ErrorCode::UnknownTopicOrPartition as i16;
                result.error_message = Some("There is no offset information to delete.".into());
            }
            Err(error) => result.error_code = error as i16,
        }
        results.push(result.with_topic_name(own.topic_name));
    }
    let delete = ExternalRequest::DeleteShareGroupOffsets(ShareOffsetsRequest { group, offsets });
    TranslatedRequest::new([delete], move |mut responses, _| {
        let response = DeleteShareGroupOffsetsResponse::default();
        Ok(match next!(responses, DeleteShareGroupOffsets) {
            ErrorCode::None => response.with_responses(results),
            error => response.with_error_code(error as i16),
        })
    })
}
