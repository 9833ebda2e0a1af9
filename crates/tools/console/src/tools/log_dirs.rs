//! `kafka-log-dirs` (`LogDirsCommand`, KIP-113).

use super::{Tool, message_and_trace, option_error_with_trace};
use crate::call::Call;
use crate::hash_order::{TopicPartition, partitions_by_hash, sorted};
use crate::options::not_a_number;
use crate::thrown::{Outcome, Stop};
use partitura_engine::base::BrokerId;
use partitura_engine::server::broker::log_dir;
use partitura_engine::wire::AdminApi;
use partitura_format::joined;

pub(super) static TOOL: Tool = Tool {
    name: "kafka-log-dirs",
    about: "prints the size of each replica, as JSON",
    options: "--describe  the only action
--topic-list NAMES  only these topics, with commas between them
--broker-list IDS  only these brokers, such as 1,2",
    syntax: None,
    report_option_error: option_error_with_trace,
    report: message_and_trace,
    run,
};

/// Runs `kafka-log-dirs`: prints the replicas on the brokers of `--broker-list`, or on all brokers, as JSON.
fn run(call: &mut Call) -> Outcome {
    call.options.require("bootstrap-server describe")?;
    let list = call.options.text("broker-list")?;
    let wanted = list.split(',').filter(|id| !id.is_empty());
    let wanted = wanted.map(|id| id.parse::<i32>().map(i64::from).map_err(|_| not_a_number(id)));
    let wanted = sorted(wanted.collect::<Result<_, _>>()?);
    call.connect()?;
    let mut brokers = call.unfenced();
    let exists = |id: &&i64| brokers.iter().any(|broker| i64::from(call.id(*broker)) == **id);
    let missing = joined(wanted.iter().filter(|id| !exists(id)), ",");
    if !missing.is_empty() {
        call.err(&format!(
            "ERROR: The given brokers do not exist from --broker-list: {missing}. Current existent brokers: {}",
            call.ids(&brokers)
        ));
        return Err(Stop::Exit(1));
    }
    brokers.retain(|broker| wanted.is_empty() || wanted.contains(&call.id(*broker).into()));
    let topics = call.options.text("topic-list")?;
    let described: Outcome<Vec<String>> = brokers.iter().map(|broker| describe(call, *broker, &topics)).collect();
    let described = described?.join(",");
    call.out("Querying brokers for log directories information");
    call.need_permission(AdminApi::DescribeLogDirs, "")?;
    call.out(&format!(
        "Received log directory information from brokers {}",
        call.ids(&brokers)
    ));
    call.out(&format!(r#"{{"brokers":[{described}],"version":1}}"#));
    Ok(())
}

/// Returns the JSON for the log directory of a broker, or waits while it is down. `topics` is a comma-separated list,
/// and selects all topics if it is empty.
fn describe(call: &Call, broker: BrokerId, topics: &str) -> Outcome<String> {
    let id = call.id(broker);
    let running = call.world().running_broker(broker).ok_or_else(|| Stop::Wait {
        why: format!("Broker {id} does not answer."),
        call: "describeLogDirs",
    })?;
    let mut partitions: Vec<TopicPartition> = running.replicas().filter_map(|(id, _)| call.name_of(id)).collect();
    // The real tool copies the selected partitions from one hash map into another, so they are ordered twice.
    partitions_by_hash(&mut partitions);
    partitions.retain(|partition| topics.is_empty() || topics.split(',').any(|topic| topic == partition.topic));
    partitions_by_hash(&mut partitions);
    let describe = |partition: &TopicPartition| {
        let (partition_id, _) = call.state(partition)?;
        let replica = running.replica(partition_id)?;
        let size = replica.log().bytes();
        // Kafka's definition (`ReplicaManager.getLogEndOffsetLag`), and not the lag behind the leader.
        let lag = replica.high_watermark().since(replica.log().end());
        Some(format!(
            r#"{{"partition":"{partition}","size":{size},"offsetLag":{lag},"isFuture":false}}"#
        ))
    };
    let partitions = joined(partitions.iter().filter_map(describe), ",");
    let folder = log_dir(id);
    Ok(format!(
        r#"{{"broker":{id},"logDirs":[{{"partitions":[{partitions}],"error":null,"logDir":"{folder}"}}]}}"#
    ))
}
