//! Which texts are read, and which are refused.

use crate::{BROKER_DOWN, cluster, describe};
use partitura_import::{Cluster, MAX_BYTES, Refusal, Report};
use proptest::prelude::*;
use proptest::sample::Index;
use serde_json::Value;
use std::collections::BTreeMap;

fn refusal(text: &str) -> Refusal {
    Cluster::read(text.as_bytes()).expect_err(text)
}

fn sound() -> String {
    describe("t", "min.insync.replicas=2", &["1,2,3", "2,3,1"])
}

#[test]
fn the_tools_of_all_versions_give_the_same_topics() {
    // Real output of Kafka 2.2 to 4.3, all for one cluster of three brokers.
    let recordings: Vec<Value> = serde_json::from_str(include_str!("../outputs/versions.json")).unwrap();
    let mut first = BTreeMap::new();
    for recording in &recordings {
        let [version, state, command, stdout] =
            ["version", "state", "command", "stdout"].map(|field| recording[field].as_str().unwrap());
        let mut topics = cluster(stdout).topics;
        // Older tools do not print these two.
        for partition in topics.iter_mut().flat_map(|topic| &mut topic.partitions) {
            partition.elr.clear();
            partition.adding.clear();
        }
        let expected = first.entry((state, command)).or_insert_with(|| topics.clone());
        assert_eq!(&topics, expected, "{version}: {command}");
    }
    assert!(first.len() > 4);
}

#[test]
fn each_column_is_read() {
    let configs = "cleanup.policy=compact,delete,leader.replication.throttled.replicas=0:1,0:2,min.insync.replicas=3,\
                   unclean.leader.election.enable=TRUE";
    let text = describe(
        "t",
        configs,
        &["4,2,1/2/Adding Replicas: 4\tRemoving Replicas: 1\tElr: 1"],
    );
    let topic = &cluster(&text).topics[0];
    assert_eq!(
        (topic.partition_count, topic.min_isr, topic.is_unclean),
        (Some(1), Some(3), true)
    );
    let partition = &topic.partitions[0];
    assert_eq!(partition.leader, Some(2));
    assert_eq!(
        [
            &partition.replicas[..],
            &partition.isr,
            &partition.adding,
            &partition.elr
        ],
        [&[4, 2, 1][..], &[2], &[4], &[1]]
    );
}

#[test]
fn an_observer_of_confluent_platform_is_not_a_missing_replica() {
    let text = describe("t", "", &["1,2,3/1,2/Offline: \tObservers: 3\tLiveObservers: 3"]);
    assert_eq!(cluster(&text).topics[0].partitions[0].replicas, [1, 2]);
}

#[test]
fn terminals_and_logs_change_nothing() {
    let each_line = |before: &str, after: &str| -> String {
        let lines = BROKER_DOWN.lines();
        lines.map(|line| format!("{before}{line}{after}\n")).collect()
    };
    let expected = cluster(BROKER_DOWN);
    for changed in [
        BROKER_DOWN.replace('\t', "    ").replace('\n', "\r\n"),
        BROKER_DOWN.replace('\n', "\r\r\n"),
        BROKER_DOWN.replace(['\t', ' '], "\u{a0}"),
        format!("\u{feff}```console\n{BROKER_DOWN}\n```\n"),
        each_line("\u{1b}[1;32m", "\u{1b}[0m"),
        each_line("kafka-setup-1  | ", ""),
    ] {
        assert_eq!(cluster(&changed), expected, "{changed}");
    }
    for to_bytes in [u16::to_le_bytes, u16::to_be_bytes] {
        let bytes: Vec<u8> = format!("\u{feff}{BROKER_DOWN}")
            .encode_utf16()
            .flat_map(to_bytes)
            .collect();
        assert_eq!(Cluster::read(&bytes).unwrap(), expected);
    }
}

#[test]
fn prompts_and_warnings_are_skipped() {
    for noise in [
        "baker@oven-1:~$ docker exec kafka \\\n  kafka-topics.sh \\\n  --describe --bootstrap-server oven-1:9092",
        "[appuser@kafka ~]$",
        "PS C:\\kafka> ",
        "baker@laptop kafka % ./describe",
        "~/bakery on main\n❯",
        "[2026-03-01 09:00:00,120] WARN [AdminClient clientId=adminclient-1] Connection to node 3 failed\n\
         java.net.UnknownHostException: oven-3\n\tat java.base/java.net.InetAddress.getAllByName(InetAddress.java:1)",
        "OpenJDK 64-Bit Server VM warning: Options -Xverify:none were deprecated",
        "SLF4J: Class path contains multiple SLF4J bindings.",
        "Defaulted container \"kafka\" out of: kafka, init",
    ] {
        assert_eq!(cluster(&format!("{noise}\n{}{noise}", sound())), cluster(&sound()));
    }
}

#[test]
fn any_other_text_is_refused() {
    let compose = "services:\n  kafka:\n    image: apache/kafka:4.4.0\n";
    for text in [
        "",
        compose,
        "acks=1\nlinger.ms=5",
        "GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG\nbilling orders 0 4 4 0",
        "  topic \"orders\" with 1 partitions:\n    partition 0, leader 1, replicas: 1,2,3, isrs: 1,2,3",
        "\0\u{1}\u{2}",
    ] {
        assert_eq!(refusal(text), Refusal::NoPartition);
    }
    assert_eq!(refusal(&(sound() + compose)), Refusal::OtherText(4));
    assert_eq!(refusal(&" ".repeat(MAX_BYTES + 1)), Refusal::TooLarge);
}

#[test]
fn a_damaged_line_is_named() {
    for (right, wrong) in [
        ("Leader: 2", "Leader: 4"),
        ("Isr: 2,3,1", "Isr: 3,1"),
        ("Isr: 2,3,1", "Isr: 2,7"),
        ("Replicas: 2,3,1", "Replicas: 2,3,1,1"),
        ("Replicas: 2,3,1", "Replicas: 2,3,1,99999999999"),
        ("Partition: 1", "Partition: 2"),
        ("t\tPartition: 1", "<my topic>\tPartition: 1"),
        ("Isr: 2,3,1\tElr: \tLastKnownElr: ", "Isr: 2,3"),
    ] {
        assert_eq!(refusal(&sound().replace(right, wrong)), Refusal::Damaged(3), "{wrong}");
    }
    assert_eq!(refusal(&sound().replace('\n', " ")), Refusal::Damaged(1));
    assert_eq!(
        refusal(&sound().replace("replicas=2", "replicas=")),
        Refusal::Damaged(1)
    );
    assert_eq!(refusal(&sound().repeat(2)), Refusal::Repeated(4));
    let other = describe("u", "", &["1"]);
    assert_eq!(
        refusal(&(sound() + other.lines().next().unwrap())),
        Refusal::EmptyTopic(4)
    );
}

#[test]
fn wrapped_lines_are_never_read_as_something_else() {
    let text = sound().replace('\t', "  ");
    for width in 20..120 {
        let pieces = text.lines().flat_map(|line| line.as_bytes().chunks(width));
        let wrapped = pieces.collect::<Vec<_>>().join(&b'\n');
        if let Ok(read) = Cluster::read(&[&wrapped, &b"\n$ "[..]].concat()) {
            assert_eq!(read, cluster(&text), "{width}");
        }
    }
}

proptest! {
    #[test]
    fn no_damage_causes_a_panic(edits in prop::collection::vec((any::<Index>(), 0..9usize, "[0-9,: \n=é-]{0,3}"), 1..4)) {
        let mut bytes = BROKER_DOWN.as_bytes().to_vec();
        for (at, length, replacement) in edits {
            let from = at.index(bytes.len() - length);
            bytes.splice(from..from + length, replacement.bytes());
        }
        if let Ok(cluster) = Cluster::read(&bytes) {
            prop_assert!(!Report::new(&cluster).now().is_empty());
        }
    }
}
