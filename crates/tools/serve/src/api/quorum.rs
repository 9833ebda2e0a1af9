//! DescribeQuorum (KIP-595).

use super::{Context, TranslatedRequest};
use kafka_protocol::messages::describe_quorum_response::{PartitionData, ReplicaState, TopicData};
use kafka_protocol::messages::{DescribeQuorumRequest, DescribeQuorumResponse};
use partitura_engine::base::ErrorCode;
use partitura_engine::observe::QuorumReplica;
use partitura_engine::wire::AdminApi;

const METADATA_TOPIC: &str = "__cluster_metadata";

/// Handles DescribeQuorum. No client can reach a controller, so the response lists no listeners.
pub(super) fn describe(request: DescribeQuorumRequest, _: &mut Context) -> TranslatedRequest<DescribeQuorumResponse> {
    TranslatedRequest::new([], move |_, cx| {
        let response = DescribeQuorumResponse::default();
        if let Err(error) = cx.authorize(AdminApi::DescribeMetadataQuorum, "") {
            return Ok(response.with_error_code(error as i16));
        }
        // The metadata partition is described only if the request names no other partition.
        let is_alone = matches!(&request.topics[..], [only] if only.partitions.len() == 1);
        let topics = request.topics.into_iter().map(|topic| {
            let partitions = topic.partitions.iter().map(|own| {
                let found = match (topic.topic_name.as_str(), own.partition_index) {
                    (METADATA_TOPIC, 0) if is_alone => metadata_log(cx).ok_or(ErrorCode::NotLeaderOrFollower),
                    _ => Err(ErrorCode::UnknownTopicOrPartition),
                };
                let refused = |error| PartitionData::default().with_error_code(error as i16);
                found.unwrap_or_else(refused).with_partition_index(own.partition_index)
            });
            TopicData::default()
                .with_partitions(partitions.collect())
                .with_topic_name(topic.topic_name)
        });
        Ok(response.with_topics(topics.collect()))
    })
}

/// Describes the replicas of the metadata log. `None` while the quorum has no leader.
fn metadata_log(cx: &Context) -> Option<PartitionData> {
    let leader = cx.world.quorum_leader()?;
    let replicas = cx.world.quorum_replicas()?;
    let state = |own: &QuorumReplica| {
        // The time of the last fetch also stands for the time at which the replica was last caught up.
        let fetched_ms = cx.millis(own.fetched_us.map(u64::cast_signed));
        ReplicaState::default()
            .with_replica_id(own.id.cast_signed().into())
            .with_log_end_offset(own.log_end)
            .with_last_fetch_timestamp(fetched_ms)
            .with_last_caught_up_timestamp(fetched_ms)
    };
    let (observers, voters): (Vec<_>, Vec<_>) = replicas.iter().partition(|own| own.status == "Observer");
    Some(
        PartitionData::default()
            // `quorum_replicas` lists the leader first.
            .with_leader_id(replicas[0].id.cast_signed().into())
            .with_leader_epoch(leader.epoch().cast_signed())
            .with_high_watermark(leader.high_watermark().cast_signed())
            .with_current_voters(voters.into_iter().map(state).collect())
            .with_observers(observers.into_iter().map(state).collect()),
    )
}
