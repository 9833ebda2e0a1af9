//! DescribeLogDirs. `kafka-reassign-partitions` asks for it before it moves anything.

use super::context::text;
use super::{Call, Context};
use kafka_protocol::messages::describe_log_dirs_response::{
    DescribeLogDirsPartition, DescribeLogDirsResult, DescribeLogDirsTopic,
};
use kafka_protocol::messages::{DescribeLogDirsRequest, DescribeLogDirsResponse};
use partitura_engine::base::TopicId;
use partitura_engine::server::broker::{Broker, log_dir};
use partitura_engine::wire::AdminApi;
use std::collections::BTreeMap;

pub(super) fn describe(request: DescribeLogDirsRequest, _: &mut Context) -> Call<DescribeLogDirsResponse> {
    Call::new([], move |_, cx| {
        if let Err(error) = cx.authorize(AdminApi::DescribeLogDirs, "") {
            return Ok(DescribeLogDirsResponse::default().with_error_code(error as i16));
        }
        let broker = cx.state.endpoint.broker;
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
