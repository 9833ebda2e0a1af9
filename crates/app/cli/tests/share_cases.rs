//! Share groups in situations that were observed on Kafka 4.4.0, rebuilt in `cases/`.

use crate::cases::{partitura, run};
use serde_json::Value;

/// Returns the report of the case's share group.
fn group(case: &str, arguments: &[&str]) -> Value {
    run(case, arguments)["groups"][1].take()
}

fn processed(case: &str, arguments: &[&str]) -> u64 {
    group(case, arguments)["processed"].as_u64().unwrap()
}

#[test]
fn an_added_partition_starts_at_offset_0() {
    assert_eq!(processed("share-added-partition.toml", &[]), 13);
}

#[test]
fn a_restart_skips_the_records_of_a_partition_without_acknowledgements() {
    let case = "share-restart-quiet-partition.toml";
    let workers = group(case, &[]);
    assert_eq!([&workers["processed"], &workers["skipped_by_reset"]], [6, 5]);
    assert_eq!(processed(case, &["--set", "share.auto.offset.reset=earliest"]), 11);
    assert_eq!(run(case, &["--until", "34s"])["observables"]["share_lag"], 10);
}

#[test]
fn a_record_that_kills_its_members_is_the_only_dead_letter() {
    let balance = &group("share-crashing-record.toml", &[])["balance"];
    assert_eq!([&balance["processed"], &balance["in_dlq"]], [96, 1]);
}

#[test]
fn locks_survive_a_reassignment_unless_the_leader_changes() {
    let case = "share-follower-moves.toml";
    let workers = group(case, &[]);
    assert_eq!([&workers["processed"], &workers["processed_again"]], [1, 0]);

    // The new leader knows nothing of the first delivery, so it does not count it.
    let moved = &run(case, &["--do", "25=reassign:0:3,2"])["observables"];
    assert_eq!([&moved["share_processed"], &moved["share_acquired_again"]], [2, 0]);
}

#[test]
fn a_hot_partition_gets_two_of_four_members_and_its_lag_is_reported() {
    let case = "share-four-members-three-partitions.toml";
    assert_eq!(processed(case, &[]), 58);
    let (_, text) = partitura("run", case, &[]);
    for line in ["! longest wait", "! lag grows"] {
        assert!(text.contains(line), "{text}");
    }
}

#[test]
fn record_limit_waits_at_each_idle_broker() {
    let case = "share-hot-partition-idle-brokers.toml";
    assert_eq!(processed(case, &[]), 20);
    assert_eq!(processed(case, &["--set", "share.acquire.mode=batch_optimized"]), 199);
}

#[test]
fn a_released_record_waits_for_the_fetch_to_time_out() {
    let counts = &run("share-released-record-waits.toml", &[])["observables"];
    assert_eq!([&counts["share_released"], &counts["share_processed"]], [2, 1]);
}

#[test]
fn records_that_are_skipped_after_an_unclean_election_are_reported() {
    let workers = group("share-unclean-election.toml", &[]);
    assert_eq!([&workers["never_read"], &workers["balance"]["never_read"]], [21, 21]);
    assert_eq!(workers["balance"]["lost"], 0, "the lost records had been processed");
}

#[test]
fn failed_records_that_are_accepted_implicitly_are_reported() {
    let report = run(
        "share-dead-letters.toml",
        &["--set", "share.acknowledgement.mode=implicit"],
    );
    assert_eq!([&report["skipped"], &report["observables"]["share_skipped"]], [3; 2]);
    assert_eq!(report["dead_letters"], 0);
    assert!(report["notes"].to_string().contains("so it gets no dead letter"));
}

#[test]
fn what_only_consumer_groups_have_says_that_it_has_no_effect() {
    let arguments = ["--set", "failure.policy=skip", "--do", "60=redrive:all"];
    let (_, text) = partitura("run", "share-dead-letters.toml", &arguments);
    assert!(text.contains("failure.policy has no effect on share groups"), "{text}");
    assert!(text.contains("share groups have no redrive"), "{text}");
}

#[test]
fn a_group_without_consumers_does_not_wait_beside_a_share_group() {
    assert!(run("share-dead-letters.toml", &[])["groups"][0]["waits"].is_null());
}

#[test]
fn dead_letters_outlive_a_topic_that_is_created_again() {
    let create = "115=create-topic:jobs:partitions=1,replication.factor=1";
    let report = run(
        "share-dead-letters.toml",
        &["--do", "110=delete-topic:jobs", "--do", create],
    );
    assert_eq!([&report["dead_letters"], &report["lost"]], [3, 0]);
}

#[test]
fn dead_letters_are_counted_in_the_log_of_their_topic() {
    let alter = |configs: &str| format!("25=alter-configs:topics/dlq.jobs:{configs}");
    let cases: [(&[&str], u64); 10] = [
        (&[], 3),
        // The broker retries until there is a new leader, but not for ever.
        (&["39=crash:b2"], 3),
        (&["30=stop:b3", "35=stop:b2", "90=start:b2"], 2),
        // The broker that restarts resumes the write.
        (&["39=crash:b2", "41=crash:b1", "60=start:b1"], 3),
        // NOT_ENOUGH_REPLICAS is not retried.
        (&[&alter("min.insync.replicas=2"), "30=stop:b3", "41=start:b3"], 2),
        // A dead letter has no key by default.
        (&[&alter("cleanup.policy=compact")], 1),
        (&[&alter("errors.deadletterqueue.group.enable=false")], 1),
        (&[&alter("retention.ms=55000")], 1),
        (&["110=delete-records-of:dlq.jobs-0:offset=1"], 2),
        (&["50=delete-topic:dlq.jobs"], 0),
    ];
    for (actions, letters) in cases {
        let arguments: Vec<&str> = actions.iter().flat_map(|action| ["--do", action]).collect();
        let report = run("share-dead-letters.toml", &arguments);
        let balance = &report["groups"][1]["balance"];
        assert_eq!(
            [&report["dead_letters"], &balance["in_dlq"]],
            [letters; 2],
            "{actions:?}"
        );
        assert_eq!(
            report["observables"]["share_dead_letters_lost"],
            3 - letters,
            "{actions:?}"
        );
        assert_eq!([&report["lost"], &balance["lost"]], [3 - letters; 2], "{actions:?}");
    }
}
