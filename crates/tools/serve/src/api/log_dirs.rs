//! DescribeLogDirs and AlterReplicaLogDirs. `kafka-reassign-partitions` asks for the first before it moves anything.

use super::context::{code, text};
use super::validation::keep_last_of_all;
use super::{Context, TranslatedRequest};
use kafka_protocol::messages::alter_replica_log_dirs_response::{
    AlterReplicaLogDirPartitionResult, AlterReplicaLogDirTopicResult,
};
use kafka_protocol::messages::describe_log_dirs_response::{
    DescribeLogDirsPartition, DescribeLogDirsResult, DescribeLogDirsTopic,
};
use kafka_protocol::messages::{
    AlterReplicaLogDirsRequest, AlterReplicaLogDirsResponse, DescribeLogDirsRequest, DescribeLogDirsResponse,
};
use partitura_engine::base::{ErrorCode, TopicId};
use partitura_engine::server::broker::{Broker, log_dir};
use partitura_engine::wire::AdminApi;
use std::collections::BTreeMap;

/// Handles DescribeLogDirs: lists the size of each requested replica in the one log directory of this broker.
pub(super) fn describe(request: DescribeLogDirsRequest, _: &mut Context) -> TranslatedRequest<DescribeLogDirsResponse> {
    TranslatedRequest::new([], move |_, cx| {
        if let Err(error) = cx.authorize(AdminApi::DescribeLogDirs, "") {
            return Ok(DescribeLogDirsResponse::default().with_error_code(error as i16));
        }
        let broker = cx.state.endpoint.broker;
        // The ids are sorted. `None` asks for all partitions.
        let wanted = request
            .topics
            .map(|topics| cx.partitions(topics.iter().map(|own| (cx.topic(&own.topic), &own.partitions))));
        let replicas = cx.world.broker_of(broker).into_iter().flat_map(Broker::replicas);
        let mut topics: BTreeMap<TopicId, Vec<DescribeLogDirsPartition>> = BTreeMap::new();
        for (id, replica) in replicas.filter(|(id, _)| wanted.as_ref().is_none_or(|all| all.binary_search(id).is_ok()))
        {
            topics.entry(id.topic).or_default().push(
                DescribeLogDirsPartition::default()
                    .with_partition_index(id.index.into())
                    .with_partition_size(replica.log().bytes().cast_signed()),
            );
        }
        let topics = topics.into_iter().map(|(id, partitions)| {
            DescribeLogDirsTopic::default()
                .with_name(cx.topic_name(id))
                .with_partitions(partitions)
        });
        let result = DescribeLogDirsResult::default()
            .with_log_dir(text(&log_dir(cx.node_id(broker).0)))
            .with_topics(topics.collect());
        Ok(DescribeLogDirsResponse::default().with_results(vec![result]))
    })
}

/// Handles AlterReplicaLogDirs. A broker has one log directory, so nothing moves: naming it succeeds, and any other
/// path fails.
pub(super) fn alter(
    mut request: AlterReplicaLogDirsRequest,
    _: &mut Context,
) -> TranslatedRequest<AlterReplicaLogDirsResponse> {
    let topics = request.dirs.iter_mut().flat_map(|dir| &mut dir.topics);
    keep_last_of_all(topics.map(|own| (&own.name, &mut own.partitions)), |index| *index);
    TranslatedRequest::new([], move |_, cx| {
        let check = |path: &str, topic: &str, index| {
            cx.authorize(AdminApi::AlterReplicaLogDirs, "")?;
            match cx.replica(topic, index) {
                _ if path != log_dir(cx.node_id(cx.state.endpoint.broker).0) => Err(ErrorCode::LogDirNotFound),
                // Kafka keeps the older error code for this API, for compatibility.
                Err(ErrorCode::NotLeaderOrFollower) => Err(ErrorCode::ReplicaNotAvailable),
                found => found.map(drop),
            }
        };
        let mut response = AlterReplicaLogDirsResponse::default();
        for (path, topic) in (request.dirs.iter()).flat_map(|dir| dir.topics.iter().map(|topic| (&dir.path, topic))) {
            let partitions = topic.partitions.iter().map(|&index| {
                AlterReplicaLogDirPartitionResult::default()
                    .with_partition_index(index)
                    .with_error_code(code(&check(path, &topic.name, index)))
            });
            let result = AlterReplicaLogDirTopicResult::default().with_topic_name(topic.name.clone());
            response.results.push(result.with_partitions(partitions.collect()));
        }
        Ok(response)
    })
}
