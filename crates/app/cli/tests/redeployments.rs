//! Runs that are changed while they play. The report must explain the past by the settings of that time.

use crate::cases::{partitura, run};
use crate::program::{json_of, program};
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
fn what_was_never_read_in_a_retry_topic_stays_so_when_the_group_drops_that_topic() {
    let arguments = ["--until", "80s", "--do", "75=redeploy-consumers:failure.policy=skip"];
    let report = run("never-read-in-a-retry-topic.toml", &arguments);
    assert_eq!([&balance(&report)["never_read"], &balance(&report)["lost"]], [11, 7]);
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

/// Runs the empty cluster at 50 records a second, with settings and actions that are separated by spaces.
fn play(settings: &str, actions: &str, until: &str) -> Value {
    let mut command = program();
    command.args(["run", "empty-cluster", "--json", "--set", "rate=50", "--until", until]);
    command.args(settings.split(' ').flat_map(|setting| ["--set", setting]));
    command.args(actions.split(' ').flat_map(|action| ["--do", action]));
    json_of(&command.output().unwrap())
}

#[test]
fn an_outage_lasts_until_the_producers_with_weaker_acks_have_taken_over() {
    let actions = "10=stop:b3 20=redeploy-producers:acks=1";
    let report = play("min.insync.replicas=3 delivery.timeout.ms=40000", actions, "90s");
    // The last batches of the old producers were opened soon after 10 s.
    let until_us = report["longest_unwritable"]["until_us"].as_u64().unwrap();
    assert!((50_000_000..51_000_000).contains(&until_us), "{until_us}");
}

#[test]
fn a_clean_stop_commits_what_was_processed_in_every_library() {
    let failing = "10=downstream:down 20=redeploy-consumers:processing.ms=1 20=downstream:up 40=rate:0";
    let behind = "20=stop:c1 30=start:c1 30=rate:0";
    for library in ["java", "sarama", "confluent-kafka", "aiokafka", "franz-go"] {
        for actions in [failing, behind] {
            let settings = format!("consumer.client={library} auto.offset.reset=earliest processing.ms=25");
            let report = play(&settings, actions, "90s");
            assert_eq!(report["consumed"], report["acknowledged"], "{library}: {actions}");
            assert_eq!(report["processed_again"], 0, "{library}: {actions}");
        }
    }
}

#[test]
fn a_record_above_the_high_watermark_waits() {
    let report = play("acks=1 min.insync.replicas=3 share.groups=jobs:2", "10=stop:b3", "60s");
    for group in 0..2 {
        let waits = &report["groups"][group]["waits"];
        let longest_us = waits["longest_us"].as_u64().unwrap();
        assert!((49_900_000..50_100_000).contains(&longest_us), "{group}: {longest_us}");
        assert_eq!(waits["above_high_watermark"], true);
    }
}

#[test]
fn a_record_in_the_producer_waits() {
    let actions = "10=stop:b3 20=redeploy-producers:acks=1";
    let report = play("events/min.insync.replicas=3", actions, "60s");
    let waits = &report["groups"][0]["waits"];
    let longest_us = waits["longest_us"].as_u64().unwrap();
    assert!((49_900_000..50_100_000).contains(&longest_us), "{longest_us}");
    let note = report["notes"][0].as_str().unwrap();
    assert!(note.contains("producers of events is not over"), "{note}");

    let report = play("acks=all", "10=cut:p:b", "30s");
    assert_eq!(report["groups"][0]["waits"]["in_producer"], true);
}

#[test]
fn the_longest_wait_stays_when_its_record_is_given_up() {
    let skipped = play(
        "consumers=3",
        "10=downstream:down 50=redeploy-consumers:failure.policy=skip",
        "51s",
    );
    let retries = "failure.policy=retry-topics retry.delays.ms=40000";
    let dead = play(retries, "10=downstream:down 11=rate:0", "60s");
    for report in [skipped, dead] {
        let longest_us = report["groups"][0]["waits"]["longest_us"].as_u64().unwrap();
        assert!((40_000_000..41_000_000).contains(&longest_us), "{longest_us}");
    }
}

#[test]
fn a_member_that_comes_or_goes_while_its_group_forms_causes_a_rebalance() {
    for actions in ["6=consumers:4", "6=stop:c2", "6=crash:c1 8=start:c1"] {
        let report = play("group.protocol=consumer consumers=3 partitions=6", actions, "70s");
        assert_eq!(report["groups"][0]["waits"]["rebalances"], 1, "{actions}");
    }
}

#[test]
fn a_static_member_that_returns_in_time_causes_no_rebalance() {
    let cases = [
        ("10=stop:c2 15=start:c2", 0),
        ("10=stop:c2", 1),
        ("10=stop:c2 12=consumers:4 25=start:c2", 1),
    ];
    for protocol in ["classic", "consumer"] {
        let settings = format!("group.protocol={protocol} group.instance.id=w consumers=3 partitions=6");
        for (actions, rebalances) in cases {
            let report = play(&settings, actions, "70s");
            assert_eq!(
                report["groups"][0]["waits"]["rebalances"], rebalances,
                "{protocol}: {actions}"
            );
        }
    }
}

#[test]
fn only_the_rebalance_that_forms_a_group_is_left_out() {
    for protocol in ["classic", "consumer"] {
        for consumers in [1, 2, 3] {
            let settings = format!("group.protocol={protocol} consumers={consumers}");
            let report = play(&format!("{settings} partitions=6"), "20=consumers:4", "50s");
            assert_eq!(report["groups"][0]["waits"]["rebalances"], 1, "{settings}");
        }
    }
}

#[test]
fn a_lower_minimum_for_the_topic_does_not_help_the_commits() {
    let report = play("min.insync.replicas=3", "10=stop:b3 20=min.insync.replicas:2", "40s");
    assert_eq!(report["groups"][0]["failed_commits"]["offsets_topic_min_isr"], 3);
}

#[test]
fn a_slow_close_of_the_producers_is_noted() {
    let report = play(
        "acks=all",
        "10=cut:b1:p 15=redeploy-producers:linger.ms=10 70=heal",
        "90s",
    );
    let note = report["notes"][0].as_str().unwrap();
    assert!(note.contains("from sending for 55 s"), "{note}");
    assert_eq!(
        play("acks=all", "15=redeploy-producers:linger.ms=10", "20s")["notes"],
        json!([])
    );
}

#[test]
fn a_record_that_is_skipped_again_counts_once() {
    let skips = "consumers=1 failure.policy=skip";
    let report = play(
        &format!("{skips} poison=offset:1:5"),
        "8=seek:c1:earliest 12=seek:c1:earliest",
        "20s",
    );
    assert_eq!([&report["skipped"], &report["skipped_but_processed"]], [1, 0]);

    let report = play(skips, "5=downstream:down 10=downstream:up 12=seek:c1:earliest", "20s");
    assert!(report["skipped"].as_u64() > Some(200));
    assert_eq!(report["skipped"], report["skipped_but_processed"]);
}

#[test]
fn duplicates_do_not_explain_the_order_of_records_that_come_for_the_first_time() {
    let late = "consumers=1 producers=1 auto.offset.reset=latest start.consumers.ms=10000";
    let cause = |settings| play(settings, "12=seek:c1:earliest", "20s")["groups"][0]["reordered"][0]["cause"].clone();
    assert_eq!(cause(late), "duplicates or a rewind to records that were left out");
    assert_eq!(cause("consumers=1 producers=1"), "duplicates");
}

#[test]
fn a_retry_consumer_that_a_redeployment_has_removed_does_not_start_again() {
    let actions = "10=redeploy-consumers:failure.policy=skip 15=start:c2";
    let report = play("consumers=1 failure.policy=retry-topics", actions, "20s");
    assert_eq!(
        report["actions_without_effect"][0]["reason"],
        "a redeployment has removed it"
    );
}

#[test]
fn a_processed_record_without_an_acknowledgement_does_not_wait_after_retention() {
    let retention =
        "retention.ms=2000 segment.ms=1000 log.retention.check.interval.ms=1000 log.initial.task.delay.ms=0";
    let longest = |settings| play(settings, "10=cut-one-way:b1:p", "30s")["groups"][0]["waits"]["longest_us"].clone();
    assert_eq!(longest(retention), longest("acks=all"));
}
