//! `partitura import`: its output and its exit status.

use crate::program::{status_and_text, with_input};

const HEALTHY: &str = "Topic: t PartitionCount: 1 ReplicationFactor: 2 Configs:\n\
                       Topic: t Partition: 0 Leader: 1 Replicas: 1,2 Isr: 1,2\n";
const BROKER_DOWN: &str = concat!(
    env!("CARGO_MANIFEST_DIR"),
    "/../../tools/import/tests/outputs/broker-down.txt"
);

fn import(arguments: &[&str], input: &str) -> (i32, String) {
    status_and_text(&with_input(&[&["import"], arguments].concat(), input.as_bytes()))
}

#[test]
fn a_healthy_cluster_ends_with_0_and_json_has_null_for_unknown() {
    let (status, text) = import(&["-", "--json"], HEALTHY);
    let report: serde_json::Value = serde_json::from_str(&text).unwrap();
    assert_eq!(status, 0);
    assert_eq!(report["topics"][0].get("min_isr"), Some(&serde_json::Value::Null));
    assert_eq!(report["failures"][0]["new_leader"]["t"][0], 0);
}

#[test]
fn an_offline_partition_ends_with_1() {
    let (status, text) = import(&[BROKER_DOWN], "");
    assert!(
        status == 1 && text.contains("  1 partition is offline. audit: P2\n"),
        "{text}"
    );
    assert!(
        text.contains("\nIf broker 2 fails\n") && text.contains("controllers"),
        "{text}"
    );
}

#[test]
fn a_topic_gives_a_link() {
    let (status, text) = import(&["-", "--link", "t"], HEALTHY);
    assert!(status == 0 && text.starts_with("#v1"), "{text}");
}

#[test]
fn another_text_ends_with_2_and_the_command() {
    let (status, text) = import(&["-"], "services:\n  kafka:\n");
    assert!(status == 2 && text.ends_with("localhost:9092 --describe\n"), "{text}");
}
