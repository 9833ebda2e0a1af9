//! What is broken now, and the table of failures.

use crate::{assert_has, describe, file, play, report, sound};
use partitura_advisor::Report;
use partitura_advisor::failure::FAILURE_COLUMNS;

fn findings(report: &Report) -> String {
    report
        .now
        .findings
        .iter()
        .map(|finding| finding.text.as_str())
        .collect::<Vec<_>>()
        .join("\n")
}

/// Lose records, offline, refuse, only copy, change leader.
fn row(report: &Report, label: &str) -> [usize; 5] {
    let row = report.table.rows.iter().find(|row| row.label == label).unwrap();
    FAILURE_COLUMNS.each_ref().map(|column| (column.cell)(row).len())
}

#[test]
fn the_table_has_each_broker_and_zone() {
    let report = report(&[&file("harbour/topics-describe-all.txt")]);
    assert_eq!(row(&report, "Broker 11"), [0, 1, 7, 1, 62]);
    assert_eq!(row(&report, "Broker 13"), [0, 4, 7, 0, 56]);
    assert_eq!(row(&report, "Zone (13, 16)"), [0, 4, 14, 0, 118]);
    assert_has(&play(&report, "Broker 13"), &["are offline until the broker is back"]);
}

#[test]
fn without_its_only_controller_a_cluster_elects_no_leader() {
    let report = report(&[&file("pastes/one-controller.txt")]);
    assert_eq!(
        [row(&report, "Broker 1"), row(&report, "Broker 2")],
        [[0, 1, 2, 0, 0], [0, 0, 0, 0, 1]]
    );
    let played = play(&report, "Broker 1");
    assert_has(
        &played,
        &[
            "no leader is elected",
            "Partition 0 is offline",
            "Partitions 1 and 2 take no write with acks=all",
        ],
    );
    assert!(!played.contains("stop for up to"), "{played}");
}

#[test]
fn an_unclean_leader_loses_records_in_the_table_and_in_the_run() {
    let report = report(&[&file("pastes/only-replica-in-sync.txt")]);
    assert_eq!(row(&report, "Broker 1"), [1, 0, 0, 0, 1]);
    assert_has(&play(&report, "Broker 1"), &["Partition 0 loses acknowledged records"]);
}

#[test]
fn a_topic_with_unequal_copies_keeps_its_minimum() {
    let report = report(&[&file("pastes/unequal-replicas.txt")]);
    assert_has(
        &report.about_topics().next().unwrap(),
        &["replication factor 3", "partition 2 has 1 replica"],
    );
    for broker in ["Broker 2", "Broker 3"] {
        assert_eq!(row(&report, broker)[2], 1);
        assert_has(&play(&report, broker), &["Partition 1 takes no write with acks=all"]);
    }
}

#[test]
fn an_eligible_replica_leads_without_a_loss() {
    let topic = describe("t", "min.insync.replicas=2", &["1,2,3/1/Elr: 3", "2,3,1"]);
    assert_eq!(row(&report(&[&topic]), "Broker 1"), [0, 0, 0, 0, 1]);
}

#[test]
fn a_broker_that_is_down_has_no_row_of_zeros() {
    let report = report(&[&file("pastes/now-broker-down.txt")]);
    assert!(report.now.is_broken() && report.table.rows[2].is_down);
    assert_eq!(report.now.under_min_isr.lines(9).0, ["bakery.invoices: P0"]);
}

#[test]
fn a_new_copy_that_is_not_in_sync_yet_is_no_fault() {
    let report = report(&[&describe(
        "t",
        "",
        &["1,2,3/1,2/Adding Replicas: 3\tRemoving Replicas: \tElr: "],
    )]);
    assert!(!report.now.is_broken(), "{}", findings(&report));
    assert!(findings(&report).contains("reassignment of 1 partition"));
}

#[test]
fn a_client_that_kafka_refuses_is_broken_and_not_called_something_else() {
    let report = report(&[
        &sound(),
        "enable.idempotence=true\nmax.in.flight.requests.per.connection=10",
    ]);
    assert_has(
        &findings(&report),
        &["The producer does not start", "refuses more than 5"],
    );
    assert!(report.risks.is_empty());
    for (text, is_refused) in [
        ("enable.idempotence=true\nacks=1", true),
        ("delivery.timeout.ms=10000", true),
        ("group.id=g\nsession.timeout.ms=3000", true),
        (
            "group.id=g\nsession.timeout.ms=4000\nmax.poll.interval.ms=2147483647\nfetch.min.bytes=0",
            false,
        ),
        ("delivery.timeout.ms=2147483647\nrequest.timeout.ms=2147483647", false),
        ("message.timeout.ms=3000\nqueue.buffering.max.ms=50", false),
    ] {
        assert_eq!(crate::report(&[text]).now.is_broken(), is_refused, "{text}");
    }
}

#[test]
fn a_declared_topic_with_more_copies_than_brokers_is_broken() {
    let strimzi = file("pastes/strimzi-alone.yaml").replace("replicas: 2 }", "replicas: 5 }");
    assert_has(
        &findings(&report(&[&strimzi])),
        &["Kafka cannot create bakery.crumbs", "5 replicas", "only 3 brokers"],
    );
}

#[test]
fn an_abandoned_group_does_not_hide_the_live_one() {
    let mut session = crate::session(&[&file("pastes/healthy.txt"), &file("pastes/two-groups.txt")]);
    assert_eq!(session.report().groups.len(), 2);
    assert_eq!(session.report().group().unwrap().group, "packers");
    session.choices.group = Some("old-test".to_owned());
    assert!(!session.report().group().unwrap().reads());
}

#[test]
fn what_was_not_checked_is_named() {
    let unchecked = |texts: &[&str]| report(texts).unchecked().join("\n");
    assert_has(
        &unchecked(&[&sound()]),
        &["__consumer_offsets", "controllers", "producers", "consumers"],
    );
    assert!(!unchecked(&[&sound(), "acks=all"]).contains("producers"));
    assert!(unchecked(&[sound().lines().nth(2).unwrap()]).contains("without a filter"));
    assert!(unchecked(&[&file("pastes/kcat-list.txt")]).contains("min.insync.replicas"));
}

#[test]
fn a_filtered_describe_does_not_prove_a_broker_down() {
    let line = describe("t", "", &["1,2,3/1,2"]);
    assert_has(
        &findings(&report(&[line.lines().nth(1).unwrap()])),
        &["Broker 3 may be down", "lacks others"],
    );
}

#[test]
fn texts_that_disagree_about_a_broker_say_so() {
    let kcat = "Metadata for all topics (from broker 1: a:9092/1):\n 2 brokers:\n  broker 1 at a:9092\n  broker 2 at \
                b:9092\n 1 topics:\n  topic \"u\" with 1 partitions:\n    partition 0, leader 1, replicas: 1,3, isrs: \
                1";
    let report = report(&[&sound(), kcat]);
    assert_has(&findings(&report), &["One text has broker 3 down, and another in sync"]);
}

#[test]
fn an_unclean_leader_is_named_also_where_the_run_had_nothing_to_lose() {
    let topic = describe(
        "t",
        "min.insync.replicas=2,unclean.leader.election.enable=true",
        &["1,2,3/1", "2,3,1"],
    );
    let played = play(&report(&[&topic]), "Broker 1");
    assert!(
        played.contains("not in sync") && !played.contains("No acknowledged"),
        "{played}"
    );
}

#[test]
fn the_internal_topics_of_a_declared_cluster_are_checked() {
    let compose = file("pastes/compose-three.yml");
    let with = |line: &str| {
        findings(&report(&[
            &compose.replace("KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1", line)
        ]))
    };
    assert_has(
        &with("KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 3"),
        &["__consumer_offsets gets 3 replicas", "each restart"],
    );
    assert_has(
        &with("KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 5"),
        &["only 3 brokers", "no consumer group works"],
    );
    assert_has(
        &with("KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: 1"),
        &["__transaction_state gets 1 replica", "Before Kafka 3.7"],
    );
}

#[test]
fn a_topic_that_a_person_creates_is_not_taken_to_have_one_copy() {
    let titles = |line: &str| {
        let report = report(&[&file("pastes/compose-three.yml").replace("KAFKA_DEFAULT_REPLICATION_FACTOR: 3", line)]);
        report.risks.iter().map(|risk| risk.rule.title).collect::<Vec<_>>()
    };
    assert!(titles("KAFKA_AUTO_CREATE_TOPICS_ENABLE: true").contains(&"Only one replica"));
    assert!(!titles("KAFKA_AUTO_CREATE_TOPICS_ENABLE: false").contains(&"Only one replica"));
}

#[test]
fn a_describe_shows_the_minimum_that_counts_whatever_a_file_says() {
    let report = report(&["node.id=1\nmin.insync.replicas=2", &describe("t", "", &["1,2,3"])]);
    assert_eq!(report.state.topics[0].min_isr, Some(1));
}

#[test]
fn a_describe_counts_before_a_file_in_either_order_and_the_difference_is_named() {
    let declared = "apiVersion: kafka.strimzi.io/v1\nkind: KafkaTopic\nmetadata: { name: t }\nspec: { replicas: 1, \
                    config: { min.insync.replicas: 2 } }";
    let described = describe("t", "min.insync.replicas=1", &["1,2,3"]);
    for texts in [[declared, &described], [&described, declared]] {
        let report = report(&texts);
        assert_eq!(
            report.about_topics().next().unwrap(),
            "t: 1 partition, replication factor 3, min.insync.replicas=1."
        );
        assert_has(
            &findings(&report),
            &["replicas 1 instead of 3 and min.insync.replicas 2 instead of 1"],
        );
        assert!(crate::remedy(&report, "min.insync.replicas=1").contains("KafkaTopic"));
    }
}

#[test]
fn a_controller_that_does_not_answer_is_missing_from_each_majority() {
    let quorum = |third: &str| {
        let head = "NodeId LogEndOffset Lag LastFetchTimestamp LastCaughtUpTimestamp Status";
        format!("{head}\n1 90 0 900000 900000 Leader\n2 90 0 899800 899800 Follower\n9 {third} Follower")
    };
    assert!(!report(&[&sound(), &quorum("90 0 899900 899900")]).now.is_broken());
    for third in ["-1 91 -1 -1", "20 70 300000 300000"] {
        let report = report(&[&sound(), &quorum(third)]);
        assert!(findings(&report).contains("Controller 9 does not answer"));
        assert_eq!(
            [row(&report, "Broker 1"), row(&report, "Broker 3")],
            [[0, 1, 2, 0, 0], [0, 0, 0, 0, 1]]
        );
        assert_has(&play(&report, "Broker 1"), &["no majority", "Partition 0 is offline"]);
    }
}

#[test]
fn a_topic_that_is_being_deleted_gets_no_remedy() {
    let deleted = "Topic:old\tPartitionCount:1\tReplicationFactor:1\tConfigs:\tMarkedForDeletion:true\n\tTopic: \
                   old\tPartition: 0\tLeader: -1\tReplicas: 4\tIsr: \tMarkedForDeletion: true\n";
    let report = report(&[&format!("{deleted}{}", sound())]);
    assert!(report.risks.is_empty() && findings(&report).contains("Marked for deletion"));
}

#[test]
fn a_list_of_partitions_below_their_minimum_says_what_that_means() {
    let line = describe("t", "", &["1,2,3/1"]).lines().nth(1).unwrap().to_owned();
    let pasted = |filter| {
        report(&[&format!("$ kafka-topics.sh --describe {filter}\n{line}")]).receipts[0]
            .cautions
            .concat()
    };
    assert!(pasted("--under-min-isr-partitions").contains("refuse writes with acks=all"));
    assert_eq!(pasted("--under-replicated-partitions"), "");
}

#[test]
fn the_replication_factor_is_that_of_most_partitions() {
    let report = report(&[&describe("t", "", &["1", "1,2,3", "2,3,1"])]);
    assert_has(
        &report.about_topics().next().unwrap(),
        &["replication factor 3", "partition 0 has 1 replica"],
    );
}

#[test]
fn a_single_controller_apart_from_the_brokers_is_named() {
    let notes = |voters| {
        report(&[&sound(), &format!("ClusterId: c\nCurrentVoters: {voters}")])
            .table
            .notes
            .concat()
    };
    assert!(notes("[100]").contains("only one controller") && notes("[100,101,102]").is_empty());
}

#[test]
fn metrics_that_a_tool_prints_for_a_group_are_kept() {
    let state = "GROUP COORDINATOR (ID) ASSIGNMENT-STRATEGY STATE #MEMBERS\ng k:9092 (1) range PreparingRebalance 4";
    assert_eq!(report(&[state]).groups[0].members, Some(4));
    let rpk = "TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG MEMBER-ID CLIENT-ID HOST\nt 0 5 15 10 m c h\nt 1 - 5 \
               5 m c h";
    assert_eq!(
        report(&[&format!("GROUP g\nCOORDINATOR 0\nSTATE Stable\nMEMBERS 1\n{rpk}")]).groups[0].lag(),
        Some(15)
    );
}

#[test]
fn terraform_has_the_defaults_of_its_variables_and_its_locals() {
    let values = "variable \"copies\" {\n  default = 2\n}\nlocals {\n  config = { \"min.insync.replicas\" = 2 }\n}\n";
    let topic = "resource \"kafka_topic\" \"t\" {\n  name = \"t\"\n  replication_factor = var.copies # two\n  config \
                 = local.config\n}\n";
    assert_eq!(
        report(&[&format!("{values}{topic}")]).risks[0].rule.title,
        "min.insync.replicas needs every replica"
    );
    assert!(report(&[topic]).risks.is_empty());
}

#[test]
fn the_yaml_of_kafkactl_is_refused_by_its_name() {
    let session = crate::session(&["name: t\npartitions:\n- id: 0\n  oldestOffset: 0\n  replicas: [1, 2]\n"]);
    assert!(
        session.receipts[0]
            .refusal
            .as_ref()
            .unwrap()
            .reason
            .contains("kafkactl")
    );
}
