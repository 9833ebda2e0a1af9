//! What is read from the output of `kafka-topics --describe`, and what follows from it.

mod agreement;
mod reading;
mod report;

use partitura_import::{Cluster, Report};

/// What Kafka 4.4.0 printed for three brokers, after broker 3 was killed.
const BROKER_DOWN: &str = include_str!("../outputs/broker-down.txt");

/// Returns what Kafka 4 prints for a topic. A partition is its replicas, or `replicas/isr`, or `replicas/isr/more
/// columns`. The first in-sync replica leads.
fn describe(name: &str, configs: &str, partitions: &[&str]) -> String {
    let count = partitions.len();
    let replication_factor = partitions[0].split('/').next().unwrap().split(',').count();
    let mut text = format!(
        "Topic: {name}\tTopicId: MyK8lAti_r-PKmAcaeYUwg\tPartitionCount: {count}\t\
         ReplicationFactor: {replication_factor}\tConfigs: {configs}\n"
    );
    for (index, partition) in partitions.iter().enumerate() {
        let mut parts = partition.split('/');
        let replicas = parts.next().unwrap();
        let isr = parts.next().unwrap_or(replicas);
        let more = parts.next().unwrap_or("Elr: ");
        let leader = isr.split(',').find(|leader| !leader.is_empty()).unwrap_or("none");
        text += &format!(
            "\tTopic: {name}\tPartition: {index}\tLeader: {leader}\tReplicas: {replicas}\tIsr: {isr}\t{more}\t\
             LastKnownElr: \n"
        );
    }
    text
}

#[track_caller]
fn cluster(text: &str) -> Cluster {
    Cluster::read(text.as_bytes()).unwrap_or_else(|refusal| panic!("{refusal}\n{text}"))
}

#[track_caller]
fn report(text: &str) -> Report {
    Report::new(&cluster(text))
}
