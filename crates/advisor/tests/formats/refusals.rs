//! Formats that are named, and not read.

use crate::support::{file, refusal};
use partitura_advisor::read::{MAX_BYTES, read};

/// A text, and words of its name.
#[rustfmt::skip]
const SAMPLES: &[(&str, &str)] = &[
    ("kafka_server_replicamanager_leadercount{job=\"k\"} 4.0", "JMX exporter"),
    ("# TYPE up gauge\nup 1", "Prometheus"),
    ("kafka.server:type=ReplicaManager,name=LeaderCount:Value=4", "kafka-jmx"),
    (r#"{"kind":"KafkaTopicList","data":[]}"#, "REST"),
    ("         Name         | Value\n----------------------+------\n  min.insync.replicas | 2", "Confluent CLI"),
    ("  Cluster | Consumer Group | Lag | Topic\n  lkc-1   | tills          |   4 | t", "Confluent CLI"),
    ("Name:  t\nPartitions:\n  Partition  High Watermark  Leader  Replicas  ISR\n  0  4  1  [1 2]  [1 2]", "kaf"),
    ("Group ID:  g\nOffsets:\n  t:\n    Partition  Group Offset  High Watermark  Lag\n    0  1  2  1", "kaf"),
    (r#"{"name":"t","partitionCount":1,"inSyncReplicas":3,"underReplicatedPartitions":0}"#, "kafka-ui"),
    (r#"{"name":"t","logDirSize":5,"replicaCount":3,"inSyncReplicaCount":3}"#, "AKHQ"),
    (r#"{"error":false,"status":{"group":"g","totallag":4}}"#, "Burrow"),
    ("Partition\tLatest Offset\tLeader\tReplicas\tIn Sync Replicas\n0\t4\t1\t(1,2)\t(1,2)", "CMAK"),
    (r#"{"controller_epoch":3,"leader":1,"version":1,"leader_epoch":0,"isr":[1,2]}"#, "zookeeper-shell"),
    (r#"{"version":1,"config":{"min.insync.replicas":"2"}}"#, "zookeeper-shell"),
    (r#"{"brokers":[{"broker":1,"logDirs":[{"partitions":[]}]}]}"#, "kafka-log-dirs"),
    ("Current ACLs for resource `ResourcePattern(resourceType=TOPIC, name=t)`:", "kafka-acls"),
    ("Dumping t-0/00000000000000000000.log\nLog starting offset: 0", "kafka-dump-log"),
    ("Status of partition reassignment:\nReassignment of partition t-0 is completed.", "progress of a reassignment"),
    ("500 records sent, 99.1 records/sec (0.1 MB/sec)", "performance test"),
    ("orders:0:15\norders:1:12\norders:2:0", "kafka-get-offsets"),
    ("__consumer_offsets\norders\ntills", "list of topics"),
    ("orders\ntills", "kafka-topics --list"),
    ("{\n \"ClusterInfo\": {\n  \"NumberOfBrokerNodes\": 3\n }\n}", "aws kafka"),
    ("NAME  CLUSTER  PARTITIONS  REPLICATION FACTOR  READY\nt  oven  3  3  True", "kubectl get"),
    ("NAME  READY  STATUS  RESTARTS  AGE\nkafka-0  1/1  Running  0  4d", "kubectl get"),
    ("Name:  t\nAPI Version:  kafka.strimzi.io/v1\nKind:  KafkaTopic", "kubectl describe"),
    ("CLUSTER HEALTH OVERVIEW\n=======\nHealthy:  true", "rpk cluster health"),
    ("<!DOCTYPE html>\n<html><body>Kafka</body></html>", "web page"),
    ("Error while executing topic command : Topic 't' does not exist as expected", "error of a tool"),
    ("[2026-03-01 09:00:00,120] INFO Shrinking ISR from 1,2 to 1 (kafka.cluster.Partition)", "log of a broker"),
    ("09:00:00 WARN [Consumer clientId=c, groupId=g] Connection to node 1 failed", "log of a client"),
    ("java.lang.IllegalStateException: no\n\tat bakery.Oven.heat(Oven.java:12)", "stack trace"),
    ("2026-03-01T09:00:00Z INFO the oven is hot", "a log"),
    ("KafkaServer {\n  a.b.PlainLoginModule required\n  password=\"made-up\";\n};", "JAAS"),
    ("-----BEGIN PRIVATE KEY-----\nmade-up\n-----END PRIVATE KEY-----", "private key"),
    ("import java.util.Properties;\n\nclass Oven {}", "source code"),
    ("#!/bin/sh\necho made-up", "shell script"),
    ("$ kafka-topics.sh --bootstrap-server made-up:9092 --describe", "a command"),
    ("KAFKA_PASSWORD=made-up\nA_B=c\nKAFKA_PASSWORD=made-up", "variables"),
    (r#"{"oven":{"heat":"made-up"}}"#, "JSON"),
    (r#"{"time":"09:00","level":"info","key":"made-up"}"#, "a log"),
    ("$ kafka-leader-election --all-topic-partitions\nSuccessfully completed", "other tools"),
    ("metadata.version=25 (4.0)\nkraft.version=1\ngroup.version=1", "kafka-features"),
    ("Error: no\norg.apache.kafka.common.errors.TimeoutException: no\n\tat a.B.c(B.java:1)", "stack trace"),
    ("a,b c\nd,e f\ng,h i", "keys of records"),
    ("kafka-topics --list\nkafka-topics --describe", "a text with kafka-topics --list"),
    ("kafka-topics --create --topic \"$1\" --partitions 3", "no valid name"),
    ("kafka-topics --create --topic t\nError while executing topic command : no", "error of a tool"),
    ("# kafka-topics --create --topic t\nset -e", "none was found"),
    ("clusters = A, B\nA.bootstrap.servers = a:9092\nA->B.enabled = true\nreplication.factor=1", "MirrorMaker"),
    (" \n", "empty"),
];

#[test]
fn each_known_format_is_named_and_a_command_is_offered() {
    let exporter = file("pastes/exporter.txt");
    for (text, name) in SAMPLES.iter().copied().chain([(exporter.as_str(), "kafka_exporter")]) {
        let refusal = refusal(text);
        assert!(
            refusal.reason.contains(name) && refusal.command.is_some(),
            "{refusal:?} for\n{text}"
        );
        assert!(!refusal.reason.contains("made-up"));
    }
}

#[test]
fn a_hint_fits_the_text() {
    assert!(
        !refusal("Dear all,\nthe oven is down again.\nWho can look at it?")
            .reason
            .contains("key")
    );
    let log = refusal("09:00:00 WARN [Consumer clientId=c, groupId=g] Connection to node 1 failed");
    assert!(log.command.unwrap().contains("Config values"));
}

#[test]
fn no_describe_is_offered_for_settings() {
    for (text, reason) in [
        ("# An oven\nheat = made-up\ntrays = 3", "look like settings"),
        ("{\n  \"Kafka\": {\n    \"Acks\": \"Leader\"", "not valid: see line 3"),
        ("%3|1700000000.120|FAIL|rdkafka#producer-1| made-up", "librdkafka"),
    ] {
        let refusal = refusal(text);
        assert!(
            refusal.reason.contains(reason) && refusal.command.is_none(),
            "{refusal:?}"
        );
    }
}

#[test]
fn binary_and_huge_files_are_refused() {
    let binary: Vec<u8> = (0..=255).cycle().skip(3).take(2000).collect();
    assert!(read(&binary, None).unwrap_err().reason.contains("binary"));
    assert!(
        read(&vec![b'a'; MAX_BYTES + 1], None)
            .unwrap_err()
            .reason
            .contains("8 MB")
    );
}
