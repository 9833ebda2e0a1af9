//! Runs that are changed while they play. The report must explain the past by the settings of that time.

use crate::cases::{partitura, run};
use serde_json::{Value, json};

fn balance(report: &Value) -> &Value {
    &report["groups"][0]["balance"]
}

#[test]
fn a_clean_stop_with_auto_commit_leaves_no_record_unread() {
    for case in ["clean-stop-with-auto-commit.toml", "redeployment-with-auto-commit.toml"] {
        for setting in [
            "workers=1",
            "workers=4",
            "commit=before-processing",
            "consumer.client=confluent-kafka",
        ] {
            let report = run(case, &["--set", setting, "--set", "auto.offset.reset=earliest"]);
            let counts = [&report["never_read"], &report["processed_again"], &report["consumed"]];
            assert_eq!(counts, [0, 0, 496], "{case} with {setting}");
        }
    }
}

#[test]
fn a_careless_application_loses_the_rest_of_its_poll() {
    let report = run("clean-stop-with-auto-commit.toml", &["--set", "on.shutdown=drop-poll"]);
    assert_eq!(report["never_read"], 17);
}

#[test]
fn a_clean_stop_leaves_a_failing_or_hanging_record_to_the_next_owner() {
    let failing = [
        "--set",
        "failure.policy=in-place",
        "--do",
        "19.5=downstream:down",
        "--do",
        "20.5=downstream:up",
    ];
    for arguments in [
        &failing[..],
        &["--do", "19=stall:c1"],
        &["--set", "workers=4", "--do", "19=stall:c1"],
    ] {
        let report = run("clean-stop-with-auto-commit.toml", arguments);
        assert_eq!(balance(&report)["processed"], 496, "{arguments:?}");
    }
}

#[test]
fn skipped_and_aborted_records_stay_so_after_a_redeployment() {
    let skipped = run("skipped-then-stop.toml", &[]);
    assert_eq!(
        [&balance(&skipped)["skipped"], &balance(&skipped)["never_read"]],
        [47, 0]
    );
    let aborted = run("aborted-then-read-uncommitted.toml", &[]);
    assert_eq!(
        [&balance(&aborted)["aborted"], &balance(&aborted)["never_read"]],
        [85, 0]
    );
}

#[test]
fn the_cause_of_a_reordering_outlasts_its_setting() {
    let workers = run("workers-then-one-thread.toml", &[]);
    assert_eq!(
        workers["groups"][0]["reordered"],
        json!([{ "records": 164, "cause": "parallel workers" }])
    );
    let salt = run("salt-on-and-off.toml", &[]);
    assert_eq!(
        salt["groups"][0]["reordered_across_keys"],
        json!({ "records": 224, "cause": "a salted key" })
    );
}

#[test]
fn an_old_owner_that_works_on_is_named_as_the_cause_of_a_reordering() {
    let backlog = "partitions=3 consumers=2 rate=50 processing.ms=100 max.poll.records=500";
    for setting in [
        "enable.auto.commit=true workers=2",
        "commit=before-processing rebalance.waits.for.work=off",
    ] {
        let settings = backlog.split(' ').chain(setting.split(' '));
        let mut arguments: Vec<&str> = settings.flat_map(|setting| ["--set", setting]).collect();
        arguments.extend(["--do", "20=consumers:3"]);
        let report = run("very-slow-consumer.toml", &arguments);
        let cause = report["groups"][0]["reordered"][0]["cause"]
            .as_str()
            .unwrap_or_default();
        assert!(cause.starts_with("an old owner that works on"), "{setting}: {cause}");
    }
}

#[test]
fn a_closing_producer_takes_no_records() {
    assert_eq!(run("closing-producer.toml", &[])["lost"], 19);
}

#[test]
fn a_redeployment_does_not_abandon_a_retry_record_in_flight() {
    let report = run("retry-record-in-flight.toml", &[]);
    assert_eq!([&report["lost"], &report["consumed"]], [0, 1]);
    assert_eq!(report["actions_without_effect"][0]["at_us"], 10_800_000);
}

#[test]
fn a_redeployment_does_not_abandon_a_record_that_fails_while_the_old_consumers_stop() {
    let slow = ["--set", "processing.ms=1000", "--until", "90s"];
    let report = run("retry-record-in-flight.toml", &slow);
    assert_eq!([&report["lost"], &report["consumed"]], [0, 1]);
    assert!(report["actions_without_effect"][0]["at_us"].as_u64() > Some(11_000_000));
}

#[test]
fn check_follows_the_redeployments_of_a_script() {
    let (status, text) = partitura("check", "scripted-redeployments.toml", &[]);
    assert_eq!(status, 1);
    assert!(
        text.contains("at 12 s") && text.contains("must be at least linger.ms"),
        "{text}"
    );

    let report = run("scripted-redeployments.toml", &[]);
    assert_eq!(report["notes"], json!([]));
    let reason = report["actions_without_effect"][0]["reason"].as_str().unwrap();
    assert!(reason.starts_with("delivery.timeout.ms is 10"), "{reason}");
}

#[test]
fn a_restarted_member_keeps_its_partitions_when_its_old_self_expires() {
    let settings = [
        "--set",
        "group.protocol=consumer",
        "--set",
        "partitions=24",
        "--set",
        "consumers=2",
    ];
    let restart = ["--do", "20=crash:c1", "--do", "21=start:c1", "--until", "150s"];
    let report = run(
        "very-slow-consumer.toml",
        &[&settings[..], &restart, &["--set", "processing.ms=1"]].concat(),
    );
    let unowned_us = report["groups"][0]["waits"]["unowned_us"].as_u64().unwrap();
    assert!((40_000_000..55_000_000).contains(&unowned_us), "{unowned_us}");
}
