//! Outputs that say less than they seem to, or less than another one.

use crate::support::{brokers, partitions, paste, says};
use partitura_advisor::cluster::{Cluster, GroupState, OffsetTable, ValueOrigin};

/// The texts one by one, and as one paste.
fn both_ways(texts: [&str; 2]) -> [Cluster; 2] {
    let mut cluster = paste(texts[0]).cluster;
    cluster.merge(paste(texts[1]).cluster);
    [cluster, paste(&texts.concat()).cluster]
}

/// The first rows of a group with three members on two topics.
fn reading(end: u32, rows: usize) -> String {
    let row = |(topic, index)| format!("g {topic} {index} 0 {end} {end} {topic}-{index} /h c\n");
    let rows: String = [("a", 0), ("b", 0), ("b", 1)].into_iter().take(rows).map(row).collect();
    format!("GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST CLIENT-ID\n{rows}")
}

#[test]
fn a_reading_that_is_cut_short_lowers_no_members_and_gives_no_rate() {
    for (first, second) in [(3, 1), (3, 2), (1, 3), (2, 3)] {
        let first = reading(10, first);
        let second = reading(70, second);
        for cluster in [both_ways([&first, &second]), both_ways([&second, &first])].concat() {
            let group = &cluster.groups["g"];
            let sizes = |topic: &str| group.offsets[topic].iter().map(OffsetTable::len).collect::<Vec<_>>();
            assert_eq!((group.members, sizes("a"), sizes("b")), (Some(3), vec![1, 1], vec![2]));
            assert!(group.has_partial_reading);
        }
        assert!(says(&paste(&format!("{first}{second}")).cautions, "cut short"));
    }
}

#[test]
fn the_time_between_readings_is_named_if_it_is_assumed() {
    let with = |between: &str| paste(&format!("{}{between}{}", reading(10, 3), reading(70, 3)));
    assert!(says(&with("").remarks, "60 s") && with("").cautions.is_empty());
    assert!(!says(&with("$ sleep 5\n").remarks, "60 s"));
}

#[test]
fn zookeeper_has_only_the_own_settings_of_a_topic() {
    let output = "Topic:t PartitionCount:1 ReplicationFactor:1 Configs:unclean.leader.election.enable=true\n\
                  Topic: t Partition: 0 Leader: 1 Replicas: 1 Isr: 1\n";
    let read = |front: &str, option: &str| {
        let text = format!("{front}$ kafka-topics.sh {option} --describe\n{output}");
        let topic = &paste(&text).cluster.topics["t"];
        (
            topic.has_all_settings,
            topic.settings.get("unclean.leader.election.enable").unwrap().origin,
        )
    };
    assert_eq!(read("", "--zookeeper=z:2181"), (false, ValueOrigin::Written));
    assert_eq!(read(output, "--zookeeper z:2181"), (false, ValueOrigin::Written));
    assert_eq!(read("", "--bootstrap-server b:9092"), (true, ValueOrigin::Printed));
}

#[test]
fn a_later_description_does_not_erase_what_it_lacks() {
    let title = "Topic: t PartitionCount: 3 ReplicationFactor: 2 Configs:\n";
    let line = |index, leader, isr| format!("Topic: t Partition: {index} Leader: {leader} Replicas: 1,2 Isr: {isr}\n");
    let whole = [title, &line(0, 1, "1,2"), &line(1, 1, "1"), &line(2, 1, "1,2")].concat();
    // The ISR of the old leader says nothing about a new one.
    for (leader, second) in [(1, "1 1 1,2 1"), (2, "1 2 1,2 ?")] {
        let cut = [title, &line(0, 2, "2"), &line(1, leader, "1,")].concat();
        for cluster in both_ways([&whole, &cut]) {
            assert_eq!(partitions(&cluster.topics["t"]), ["0 2 1,2 2", second, "2 1 1,2 1,2"]);
        }
    }
}

#[test]
fn the_brokers_of_a_proposal_exist() {
    let plan =
        |replicas| format!(r#"{{"version":1,"partitions":[{{"topic":"t","partition":0,"replicas":{replicas}}}]}}"#);
    let current = plan("[4,5]");
    let proposed = plan("[5,6]");
    let text = format!(
        "Current partition replica assignment\n{current}\nProposed partition reassignment configuration\n{proposed}"
    );
    assert_eq!(brokers(&paste(&text).cluster), [(6, None)]);
}

#[test]
fn the_list_of_members_counts_during_a_rebalance() {
    let text = "Warning: Consumer group 'g' is rebalancing.\nGROUP CONSUMER-ID HOST CLIENT-ID #PARTITIONS\n\
                g c-1 /h c 4\ng c-2 /h c 0";
    let group = &paste(text).cluster.groups["g"];
    assert_eq!(
        (group.state, group.members, group.idle_members),
        (GroupState::Rebalancing, Some(2), 1)
    );
}

#[test]
fn rpk_is_read_with_fewer_columns() {
    let table = "PARTITION LEADER REPLICAS LOG-START-OFFSET HIGH-WATERMARK\n0 2 [2 3] - -";
    assert_eq!(partitions(&paste(table).cluster.topics["topic"]), ["0 2 2,3 ?"]);
    let summary = "GROUP g\nSTATE Empty\nMEMBERS 0\nTOTAL-LAG 0\n";
    let text = format!("{summary}TOPIC PARTITION CURRENT-OFFSET LOG-START-OFFSET LOG-END-OFFSET LAG ...\nt 0 8 2 8 0");
    assert_eq!(paste(&text).cluster.groups["g"].offsets["t"][0][&0].lag, Some(0));
    assert!(says(&paste(summary).remarks, "TOTAL-LAG") && !says(&paste(&text).remarks, "TOTAL-LAG"));
}
