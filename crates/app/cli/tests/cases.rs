//! Incidents from public reports, rebuilt in `cases/`. Each file states its expected outcome at the top.

use crate::program::{program, status_and_text};
use serde_json::Value;
use std::path::Path;

/// Runs a command on a case. Returns the exit status, and all that the command has printed.
pub(crate) fn partitura(command: &str, case: &str, arguments: &[&str]) -> (i32, String) {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/cases").join(case);
    status_and_text(&program().arg(command).arg(path).args(arguments).output().unwrap())
}

pub(crate) fn run(case: &str, arguments: &[&str]) -> Value {
    let (_, text) = partitura("run", case, &[&["--json"], arguments].concat());
    serde_json::from_str(&text).unwrap_or_else(|_| panic!("{text}"))
}

#[test]
fn records_that_a_retry_topic_loses_are_counted() {
    let report = run("retry-records-lost.toml", &[]);
    let balance = &report["groups"][0]["balance"];
    assert_eq!([&report["acknowledged"], &balance["processed"]], [292, 244]);
    assert_eq!([&report["lost"], &report["lost_in_retry"], &balance["lost"]], [48; 3]);
    let (_, text) = partitura("run", "retry-records-lost.toml", &[]);
    assert!(text.contains("! acknowledged and lost"), "{text}");
}

#[test]
fn records_that_wait_in_a_retry_topic_are_not_lost() {
    let report = run("retry-records-lost.toml", &["--until", "29s"]);
    let balance = &report["groups"][0]["balance"];
    assert_eq!([&balance["waiting"], &balance["lost"]], [48, 0]);
}

#[test]
fn dead_letters_that_the_dlq_loses_are_counted() {
    let report = run("dead-letters-lost.toml", &[]);
    assert_eq!([&report["lost"], &report["groups"][0]["balance"]["lost"]], [48; 2]);
}

#[test]
fn the_table_has_the_offsets_of_the_elected_leader() {
    let report = run("table-shows-the-old-leader.toml", &[]);
    let partition = &report["partitions"][2];
    assert_eq!(
        [
            &partition["leader"],
            &partition["log_end"],
            &partition["high_watermark"]
        ],
        [3, 1000, 1000]
    );
}

#[test]
fn a_dead_leader_has_no_offsets_in_the_table() {
    let (_, text) = partitura(
        "run",
        "retry-records-lost.toml",
        &["--do", "5=crash:b1", "--until", "6s"],
    );
    assert!(
        text.lines()
            .any(|line| line.starts_with("0 ") && line.matches('–').count() == 2),
        "{text}"
    );
}

#[test]
fn a_failed_commit_is_named_as_the_cause_of_a_lag() {
    let (_, text) = partitura("run", "commits-fail.toml", &[]);
    let line = text.lines().find(|line| line.starts_with("! failed commits"));
    assert!(
        line.is_some_and(|line| line.contains("COORDINATOR_NOT_AVAILABLE")),
        "{text}"
    );
}

#[test]
fn a_retry_consumer_that_sleeps_is_removed_from_its_group() {
    let report = run("retry-consumer-sleeps.toml", &[]);
    assert_eq!(report["processed_again"], 1);
    let pausing = run("retry-consumer-sleeps.toml", &["--set", "retry.wait=pause"]);
    assert_eq!(pausing["processed_again"], 0);
}

#[test]
fn a_salt_by_time_only_moves_the_hot_partition() {
    let growing = |until| run("salt-by-time.toml", &["--until", until])["groups"][0]["waits"]["growing"].clone();
    let first = growing("39s");
    let last = growing("119s");
    for growing in [&first, &last] {
        assert_eq!(growing.as_array().map(Vec::len), Some(1), "{growing}");
        assert!(growing[0]["in_per_s"].as_u64() > Some(80), "{growing}");
    }
    assert_ne!(first[0]["partition"], last[0]["partition"]);
}

#[test]
fn a_note_says_how_librdkafkas_sticky_assignor_differs() {
    let notes = run("librdkafka-sticky-two-topics.toml", &["--until", "1s"])["notes"].to_string();
    assert!(
        notes.contains("all partitions of a busy topic") && notes.contains("Java's assignment"),
        "{notes}"
    );
}

#[test]
fn lost_commits_do_not_depend_on_the_size_of_the_offsets_log() {
    let twice = |case| run(case, &[])["processed_again"].clone();
    assert_eq!(twice("power-cut-loses-commits.toml"), 16_944);
    assert_eq!(twice("power-cut-with-flushed-records.toml"), 5_686);
    assert_eq!(twice("unclean-election-loses-commits.toml"), 2_998);
}

#[test]
fn a_compound_key_is_not_marked_for_the_order_that_it_gives_up() {
    let group = &run("compound-key.toml", &[])["groups"][0];
    assert_eq!(group["reordered"].as_array().map(Vec::len), Some(0));
    assert_eq!(group["reordered_across_keys"]["records"], 310);
    let (_, text) = partitura("run", "compound-key.toml", &[]);
    assert!(text.contains("\n  out of order across keys"), "{text}");
}

#[test]
fn a_member_that_has_left_owns_no_partition() {
    for protocol in ["group.protocol=classic", "group.protocol=consumer"] {
        let report = run("stalled-member-leaves.toml", &["--set", protocol]);
        assert_eq!(report["observables"]["partitions_owned"], 0);
        let unowned_us = report["groups"][0]["waits"]["unowned_us"].as_u64().unwrap();
        assert!((34_000_000..=40_000_000).contains(&unowned_us), "{unowned_us}");
    }
}

#[test]
fn the_unacknowledged_writes_of_a_crashed_redrive_are_counted() {
    let report = run("crash-in-a-redrive.toml", &[]);
    for partition in report["partitions"].as_array().unwrap() {
        assert_eq!(partition["records"], partition["log_end"]);
    }
}

#[test]
fn a_very_slow_consumer_is_told_from_a_stuck_one() {
    for (processing, per_s) in [("processing.ms=2500", 0.4), ("processing.ms=10000", 0.1)] {
        let report = run("very-slow-consumer.toml", &["--set", processing]);
        assert_eq!(report["groups"][0]["waits"]["growing"][0]["out_per_s"], per_s);
    }
}

#[test]
fn failed_records_that_are_stored_are_counted() {
    let report = run("quota-fails-records.toml", &[]);
    assert_eq!([&report["refused"], &report["refused_but_stored"]], [7_472, 1_456]);
}

#[test]
fn an_explicit_default_counts_as_set() {
    let results = |set| {
        let report = run("explicit-commit-interval.toml", &["--set", set]);
        report["more_topics"][0]["observables"]["written_by_applications"].as_u64()
    };
    assert_eq!(results("commit.interval.ms=30000"), Some(0));
    assert!(results("commit.interval.ms=") > Some(200));

    let timeouts = ["--set", "linger.ms=100000", "--set", "delivery.timeout.ms=120000"];
    assert_eq!(partitura("run", "compound-key.toml", &timeouts[..2]).0, 0);
    assert_eq!(partitura("run", "compound-key.toml", &timeouts).0, 2);
}

#[test]
fn traffic_from_a_script_or_a_user_gets_the_default_keys() {
    for case in ["burst-without-keys.toml", "rate-without-keys.toml"] {
        assert_eq!(run(case, &[])["produced"], 994, "{case}");
    }
    let by_user = run("rate-without-keys.toml", &["--set", "rate=0", "--do", "5=rate:100"]);
    assert_eq!(by_user["produced"], 994);
}

/// Measured on Kafka 4.4.0, with the version of each library that the simulation names.
#[test]
fn only_java_and_kafka_python_split_a_batch_that_is_too_large() {
    for client in [
        "java",
        "kafka-python",
        "aiokafka",
        "confluent-kafka",
        "franz-go",
        "sarama",
    ] {
        let client_and_batches = [
            ["--set", &format!("producer.client={client}")],
            ["--set", "linger.ms=500"],
            ["--set", "batch.size=100000"],
        ];
        let report = run("batch-too-large.toml", client_and_batches.as_flattened());
        let outcome = if matches!(client, "java" | "kafka-python") {
            "acknowledged"
        } else {
            "failed"
        };
        assert!(report["produced"].as_u64() > Some(190), "{client}");
        assert_eq!(report[outcome], report["produced"], "{client}");
    }
}

#[test]
fn a_library_has_its_own_batch_size_and_checks() {
    assert_eq!(run("default-batch-size.toml", &[])["failed"], 200);
    assert_eq!(
        run("default-batch-size.toml", &["--set", "batch.size=16384"])["failed"],
        0
    );
    assert_eq!(run("aiokafka-with-linger.toml", &[])["produced"], 97);
}

#[test]
fn a_producer_with_one_partition_stays_with_a_deposed_leader() {
    for seed in ["1", "2", "3", "4"] {
        let report = run("producer-stays-with-deposed-leader.toml", &["--seed", seed]);
        let lost = report["lost"].as_u64().unwrap();
        assert!((320..370).contains(&lost), "seed {seed}: {lost}");
    }
}
