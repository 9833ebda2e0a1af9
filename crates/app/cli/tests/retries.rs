//! Retries, DLQs and redrives together with other settings and faults, as `partitura run` reports them.

use crate::cases::{partitura, run};
use serde_json::Value;

/// A run with 174 dead letters from 21 s on, whose DLQ keeps them.
const FULL_DLQ: &str = "topic-expires-before-its-dlq.toml";

fn run_with(case: &str, actions: &[&str]) -> Value {
    let arguments: Vec<&str> = actions.iter().flat_map(|action| ["--do", action]).collect();
    run(case, &arguments)
}

/// Returns the classes of the balance that have records, such as `in_dlq 174, processed 619`.
fn balance(report: &Value) -> String {
    let classes = report["groups"][0]["balance"].as_object().unwrap().iter();
    let mut classes: Vec<String> = classes
        .filter(|(_, count)| **count != 0)
        .map(|(class, count)| format!("{class} {count}"))
        .collect();
    classes.sort();
    classes.join(", ")
}

fn reasons_for_no_effect(report: &Value) -> Vec<&str> {
    let actions = report["actions_without_effect"].as_array().unwrap();
    actions
        .iter()
        .map(|action| action["reason"].as_str().unwrap())
        .collect()
}

#[test]
fn a_redrive_does_not_bring_back_expired_dead_letters() {
    for (case, expected) in [
        ("dead-letters-expire.toml", "lost 176, processed 410"),
        ("dlq-expires-before-redrive.toml", "lost 174, processed 619"),
    ] {
        let report = run(case, &[]);
        assert_eq!(balance(&report), expected);
        assert_eq!(report["dead_letters"], 0);
        assert_eq!(reasons_for_no_effect(&report), ["the DLQ has no dead letters"]);
    }
}

#[test]
fn a_deleted_dlq_loses_its_dead_letters() {
    let report = run_with(FULL_DLQ, &["50=delete-topic:jobs-dlq", "60=redrive:all"]);
    assert_eq!(balance(&report), "lost 174, processed 619");
    assert_eq!(reasons_for_no_effect(&report), ["the DLQ does not exist"]);
}

#[test]
fn dead_letters_outlive_their_originals() {
    assert_eq!(balance(&run(FULL_DLQ, &[])), "in_dlq 174, processed 619");
}

#[test]
fn a_redrive_sends_all_dead_letters_and_a_second_finds_none() {
    let report = run_with("large-redrive.toml", &["40.001=redrive:all", "100=redrive:all"]);
    assert_eq!(report["observables"]["redriven"], 2699);
    assert_eq!(report["dead_letters"], 0);
    assert_eq!(
        reasons_for_no_effect(&report),
        [
            "the dead letters are being sent back already",
            "the DLQ has no dead letters"
        ]
    );
}

#[test]
fn a_dead_letter_from_the_middle_is_redriven_once_even_after_a_restart() {
    let actions = [
        "30=redrive:0:5",
        "32=stop:c4",
        "34=start:c4",
        "50=redrive:0:5",
        "60=redrive:all",
    ];
    let before = run_with(FULL_DLQ, &actions[..4]);
    assert_eq!(before["dead_letters"], 173);
    assert_eq!(
        reasons_for_no_effect(&before),
        ["the DLQ has no dead letter at that offset"]
    );

    let after = run_with(FULL_DLQ, &actions);
    assert_eq!(balance(&after), "processed 793");
    assert_eq!(after["observables"]["redriven"], 174);
}

#[test]
fn a_record_that_fails_again_is_not_redriven_in_a_loop() {
    let report = run_with(FULL_DLQ, &["50=downstream:down", "51=redrive:all"]);
    assert_eq!(report["observables"]["redriven"], 174);
    assert_eq!(report["dead_letters"], 174);
}

#[test]
fn a_redrive_that_the_topic_rejects_leaves_the_dead_letters() {
    let report = run_with(
        FULL_DLQ,
        &["50=alter-configs:topics/jobs:max.message.bytes=200", "55=redrive:all"],
    );
    assert_eq!(report["failed_redrives"], 174);
    assert_eq!(report["dead_letters"], 174);
}

#[test]
fn a_redrive_without_its_client_says_so() {
    let report = run("redrive-client-is-down.toml", &[]);
    assert_eq!(report["dead_letters"], 176);
    assert_eq!(
        reasons_for_no_effect(&report),
        ["the consumer of the DLQ, which redrives, does not run"]
    );
}

#[test]
fn ordered_retries_give_each_record_its_attempts() {
    let report = run("ordered-retries-with-random-failures.toml", &[]);
    assert_eq!(balance(&report), "processed 1184");
    assert_eq!(report["out_of_order"], 0);
}

#[test]
fn lost_ordering_is_marked_with_its_cause() {
    let line = |case, arguments: &[&str]| {
        let (_, text) = partitura("run", case, arguments);
        text.lines()
            .find(|line| line.starts_with("! out of order"))
            .unwrap_or_default()
            .to_owned()
    };
    assert!(line("old-price-wins.toml", &[]).ends_with("1 because of a retry topic"));
    assert_eq!(line("old-price-wins.toml", &["--set", "retry.keep.order=on"]), "");
    assert!(line(FULL_DLQ, &["--do", "50=redrive:all"]).ends_with("because of a redrive"));

    let slow = |more: &[&str]| {
        line(
            "salt-for-an-unknown-key.toml",
            &[&["--set", "processing.ms=60"], more].concat(),
        )
    };
    assert!(slow(&["--set", "key=salt:8"]).contains("because of a salted key;"));
    let grown = [
        "--set",
        "key=subject",
        "--set",
        "consumers=2",
        "--set",
        "rate=50",
        "--set",
        "metadata.max.age.ms=1000",
        "--do",
        "20=add-partitions:5",
    ];
    assert!(slow(&grown).contains("because of added partitions"));
    assert!(line("ordered-retries-and-more-partitions.toml", &[]).contains("a retry topic and added partitions"));
    assert!(line("paused-owner.toml", &[]).ends_with("an old owner that works on after a rebalance"));
}

#[test]
fn a_redrive_reorders_the_records_of_the_other_groups_too() {
    let report = run("redrive-beside-other-groups.toml", &[]);
    let cause = |group: usize| &report["groups"][group]["reordered"][0]["cause"];
    assert_eq!(cause(1), "another group's redrive or duplicates");
    assert_eq!(
        cause(2),
        "a share group, which has no ordering, or another group's redrive"
    );
    let longest_wait = |group: usize| report["groups"][group]["waits"]["longest_us"].as_u64().unwrap();
    assert!(
        longest_wait(0).abs_diff(longest_wait(2)) < 1_000_000,
        "each counts from the first send()"
    );
}

#[test]
fn a_salt_or_a_poison_pill_that_selects_no_record_gets_a_note() {
    let notes = |arguments: &[&str]| {
        run(
            "salt-for-an-unknown-key.toml",
            &[&["--until", "1s"], arguments].concat(),
        )["notes"]
            .to_string()
    };
    assert!(notes(&[]).contains("the salt for k9 has no effect"));
    assert!(notes(&["--set", "poison=key:k9"]).contains("the poison pill for k9 has no effect"));
    assert!(notes(&["--do", "5=poison:offset:9:1"]).contains("no such partition"));
    assert_eq!(notes(&["--do", "5=send:k9:x"]), "[]");
    assert!(notes(&["--set", "errors.deadletterqueue.topic.name=dlq.jobs"]).contains("no effect without share.groups"));
}

#[test]
fn a_poison_pill_for_a_processed_record_says_so() {
    let late = run_with(FULL_DLQ, &["8=poison:offset:0:1"]);
    assert!(reasons_for_no_effect(&late)[0].starts_with("the group is past that offset"));
    assert_eq!(
        reasons_for_no_effect(&run_with(FULL_DLQ, &["8=poison:offset:0:200"])),
        [""; 0]
    );
}

#[test]
fn records_sent_by_hand_are_salted() {
    for send in ["5=send:k1:x", "5=send:new:x"] {
        let mut arguments = vec!["--set", "rate=0", "--set", "key=salt:8", "--until", "6s"];
        arguments.extend(["--do", send].repeat(20));
        let partitions = &run("salt-for-an-unknown-key.toml", &arguments)["partitions"];
        assert!(partitions[0]["records"] != 0 && partitions[1]["records"] != 0, "{send}");
    }
}

#[test]
fn a_redrive_that_may_not_write_gives_up() {
    let arguments = [
        ["--set", "security.protocol=SASL_SSL"],
        ["--set", "group.sasl.username=al"],
        ["--do", "30=add-acl:al:operation=Write,topic=jobs,deny"],
        ["--do", "50=redrive:all"],
    ];
    let report = run(FULL_DLQ, arguments.as_flattened());
    assert_eq!([&report["dead_letters"], &report["failed_redrives"]], [174; 2]);
    assert_eq!(report["is_redriving"], false);
}

#[test]
fn the_producer_finds_a_dlq_that_was_created_again() {
    let create = "7=create-topic:jobs-dlq:partitions=3,replication.factor=3";
    let report = run_with(FULL_DLQ, &["5=delete-topic:jobs-dlq", create]);
    let balance = &report["groups"][0]["balance"];
    assert_eq!([&balance["waiting"], &balance["lost"]], [0, 0]);
    assert_eq!(report["dead_letters"], 174);
}

#[test]
fn dead_letters_go_back_to_a_topic_that_was_created_again() {
    let create = "44=create-topic:jobs:partitions=3,replication.factor=3";
    let report = run_with(FULL_DLQ, &["42=delete-topic:jobs", create, "50=redrive:all"]);
    assert_eq!(report["observables"]["redriven"], 174);
    assert_eq!(report["acknowledged"], 0, "the rate is still 0");
}

#[test]
fn a_reset_of_the_redrive_group_brings_the_dead_letters_back() {
    let actions = ["50=redrive:all", "60=stop:c4", "65=reset-offsets:readers-dlq:earliest"];
    assert_eq!(run_with(FULL_DLQ, &actions)["dead_letters"], 174);
}

#[test]
fn dead_letters_before_the_committed_offset_are_never_read() {
    let report = run_with(FULL_DLQ, &["42=stop:c4", "45=commit-offsets:readers-dlq:jobs-dlq-0=39"]);
    assert_eq!(balance(&report), "in_dlq 135, never_read 39, processed 619");
    assert_eq!(report["lost"], 0);
}

#[test]
fn the_report_warns_of_retries_that_nobody_reads() {
    let (_, text) = partitura("run", FULL_DLQ, &["--do", "9=stop:c3"]);
    assert!(
        text.contains("192 records  they wait in jobs-retry-1, which lacks a consumer"),
        "{text}"
    );
}

#[test]
fn the_report_tells_of_a_redrive_that_a_crash_has_ended() {
    let report = run_with(
        FULL_DLQ,
        &["45=pause:c4", "50=redrive:all", "52=crash:c4", "55=start:c4"],
    );
    assert_eq!(report["left_by_redrive"], 174);
    assert_eq!(report["is_redriving"], false);
}

#[test]
fn the_dlq_of_kafka_streams_is_counted() {
    let (_, text) = partitura("run", "streams-dlq.toml", &[]);
    assert!(text.contains("601 processed, 192 in the DLQ"), "{text}");
    assert!(text.contains("Kafka Streams has no redrive"), "{text}");

    // The application ends at the first failure. It skips nothing, but each attempt leaves a dead letter.
    let report = run(
        "streams-dlq.toml",
        &["--set", "failure.policy=stop", "--set", "consumers=1"],
    );
    assert_eq!(
        [&report["dead_letters"], &report["observables"]["dead_letters"]],
        [1; 2]
    );
}

#[test]
fn a_record_that_its_topic_and_the_dlq_have_lost_counts_once() {
    let mut arguments = vec!["--set", "retention.ms=-1", "--set", "more.groups=audit:1"];
    for action in ["50=lose-disk:b1", "50=lose-disk:b2", "50=lose-disk:b3", "51=recover"] {
        arguments.extend(["--do", action]);
    }
    let report = run(FULL_DLQ, &arguments);
    assert_eq!([&report["lost"], &report["lost_in_retry"]], [793, 0]);
    assert_eq!(balance(&report), "lost 174, processed 619");
}

#[test]
fn the_longest_wait_includes_records_in_retry_topics() {
    let (_, text) = partitura("run", FULL_DLQ, &["--set", "retry.delays.ms=200000"]);
    let line = text.lines().find(|line| line.starts_with("! longest wait")).unwrap();
    assert!(line.ends_with("of jobs-retry-1"), "{line}");

    let waits = &run(FULL_DLQ, &["--set", "retry.delays.ms=200000"])["groups"][0]["waits"];
    let seconds = waits["longest_us"].as_f64().unwrap() / 1e6;
    assert_eq!(seconds.round(), 90.0, "the outage began at 10 s of 100");
}

#[test]
fn the_totals_say_which_group_they_count() {
    let (_, text) = partitura("run", "redrive-beside-other-groups.toml", &["--until", "5s"]);
    assert!(text.contains("and lag above are those of group "), "{text}");

    let (_, text) = partitura("run", "share-dead-letters.toml", &["--until", "30s"]);
    assert!(!text.contains("consumed"), "no consumer group reads the topic: {text}");
}

#[test]
fn a_setting_for_the_other_kind_of_group_gets_a_note() {
    let notes = |case, setting| run(case, &["--until", "1s", "--set", setting])["notes"].to_string();
    let share_only = |setting| notes("share-dead-letters.toml", setting);
    assert!(share_only("isolation.level=read_committed").contains("they use share.isolation.level"));
    assert!(share_only("retry.poison=off").contains("retry.poison has no effect on share groups"));
    assert!(notes(FULL_DLQ, "group.share.delivery.count.limit=2").contains("no effect without share.groups"));
}
