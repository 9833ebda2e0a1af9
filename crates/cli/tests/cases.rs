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
    assert_eq!([&report["acknowledged"], &balance["processed"]], [290, 242]);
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
