//! Kafka Streams, in cases that its lessons and its recordings do not play.

use crate::fixtures::scenario;
use partitura_engine::apps::application::StreamRefusal;
use partitura_engine::base::{MS, SECOND, TopicIndex};
use partitura_harness::{group, group_metric, group_metrics};

const DYNAMIC: (&str, &str) = ("group.instance.id", "");

#[test]
fn a_former_owner_overwrites_counts_with_older_ones_unless_it_has_transactions() {
    let actions = [
        (20 * SECOND, "pause:c1"),
        (21 * SECOND, "consumers:2"),
        (70 * SECOND, "rate:0"),
        (130 * SECOND, "resume:c1"),
        (140 * SECOND, "crash:c2"),
    ];
    let missing = |guarantee| {
        let world = scenario("counting-stream")
            .settings(&[DYNAMIC, ("processing.guarantee", guarantee)])
            .actions(&actions)
            .play(200 * SECOND);
        group_metric(&world, "counter", "sent").cast_signed() - group_metric(&world, "counter", "counted").cast_signed()
    };
    assert!(missing("at_least_once") > 100);
    assert_eq!(missing("exactly_once_v2"), 0);
}

#[test]
fn a_restart_waits_for_the_session_unless_close_leaves_the_group() {
    let actions = [(10 * SECOND, "stop:c1"), (10_500 * MS, "start:c1")];
    let counted = |leaves, until| {
        let world = scenario("counting-stream")
            .settings(&[DYNAMIC, ("leave.group.on.close", leaves)])
            .actions(&actions)
            .play(until);
        group_metric(&world, "counter", "counted")
    };
    assert_eq!(counted("false", 50 * SECOND), 0);
    assert!(counted("false", 58 * SECOND) > 200);
    assert!(counted("true", 14 * SECOND) > 35);
}

#[test]
fn a_task_is_committed_before_it_moves() {
    let actions = [
        (10 * SECOND, "consumers:2"),
        (20 * SECOND, "consumers:3"),
        (40 * SECOND, "rate:0"),
    ];
    for protocol in ["classic", "streams"] {
        for guarantee in ["at_least_once", "exactly_once_v2"] {
            let settings = [
                DYNAMIC,
                ("partitions", "3"),
                ("own.keys", "a\nb\nc\nd\ne\nf\ng\nh"),
                ("counter/group.protocol", protocol),
                ("processing.guarantee", guarantee),
                ("commit.interval.ms", "9000"),
            ];
            let world = scenario("counting-stream")
                .settings(&settings)
                .actions(&actions)
                .play(45 * SECOND);
            let [sent, processed, counted] = group_metrics(&world, "counter", ["sent", "processed", "counted"]);
            assert_eq!([processed, counted], [sent, sent], "{protocol}, {guarantee}");
        }
    }
}

#[test]
fn a_full_cache_is_written_before_the_commit() {
    let written = |bytes| {
        let world = scenario("counting-stream")
            .settings(&[("statestore.cache.max.bytes", bytes)])
            .play(25 * SECOND);
        world.on_topic(TopicIndex(1)).leader_of(0).unwrap().log().end()
    };
    let [none, two_keys, all_keys] = ["0", "200", "300"].map(written);
    assert!(
        none > two_keys && two_keys > 0 && all_keys == 0,
        "{none}, {two_keys}, {all_keys}"
    );
}

#[test]
fn a_member_gets_both_sides_of_its_tasks() {
    let world = scenario("table-join").set("enrich/consumers=2").play(10 * SECOND);
    let mut tasks: Vec<Vec<u16>> = Vec::new();
    for (_, app) in world.first().own_apps() {
        tasks.push(app.consumer().owned().map(|owned| owned.partition.index).collect());
    }
    assert_eq!(tasks.concat().len(), 5);
    assert!(tasks[0].iter().all(|task| !tasks[1].contains(task)), "{tasks:?}");
}

#[test]
fn a_task_that_waits_finds_a_row_that_is_older_and_comes_later() {
    let joined = |idle_ms: &str| {
        let mut setup =
            scenario("table-join").settings(&[("customers/partitions", "3"), ("enrich/max.task.idle.ms", idle_ms)]);
        let mut order = setup.topics[1].workload.listed[0].clone();
        order.at_us = 6_000_000;
        setup.topics[0].workload.listed = vec![order];
        let row = &mut setup.topics[1].workload.listed[0];
        (row.at_us, row.timestamp_ms) = (8_000_000, Some(partitura_engine::log::START_MS));
        let world = setup.play(20 * SECOND);
        group_metrics(&world, "enrich", ["joined", "unjoined"])
    };
    assert_eq!(
        ["-1", "0", "1000", "3000"].map(joined),
        [[0, 1], [0, 1], [0, 1], [1, 0]]
    );
}

#[test]
fn a_record_that_fails_ends_the_application_without_a_commit_unless_it_is_skipped() {
    for (lesson, group) in [("counting-stream", "counter"), ("table-join", "enrich")] {
        let after = |policy| {
            let settings = [
                ("downstream", "down"),
                ("failure.policy", policy),
                ("commit.interval.ms", "0"),
                DYNAMIC,
            ];
            let world = scenario(lesson)
                .settings(&settings)
                .actions(&[(5 * SECOND, "rate:5"), (10 * SECOND, "rate:0")])
                .play(70 * SECOND);
            ["consumers", "lag"].map(|name| group_metric(&world, group, name) > 0)
        };
        assert_eq!(
            [after("stop"), after("skip")],
            [[false, true], [true, false]],
            "{lesson}"
        );
    }
}

#[test]
fn settings_of_kafka_streams_are_refused_without_it() {
    for (lesson, setting, value, reason) in [
        ("broker-dies", "commit.interval.ms", "100", "needs Kafka Streams"),
        ("broker-dies", "group.protocol", "streams", "needs Kafka Streams"),
        (
            "table-join",
            "direct/statestore.cache.max.bytes",
            "0",
            "needs Kafka Streams",
        ),
        (
            "counting-stream",
            "errors.dead.letter.queue.topic.name",
            "counts-changelog",
            "other records are written",
        ),
        ("counting-stream", "window.emit", "suppress", "needs a window.size.ms"),
    ] {
        let message = scenario(lesson).settings(&[(setting, value)]).refusal();
        assert!(message.contains(reason), "{setting}: {message}");
    }
}

#[test]
fn more_partitions_end_both_steps_around_a_repartition_topic_that_kafka_streams_has_sized() {
    let refusals = |settings: &[(&str, &str)], action| {
        let started = [("rekey/consumers", "1"), ("reshuffle/consumers", "1")];
        let settings = [&started, settings, &[("metadata.max.age.ms", "1000")]].concat();
        let world = scenario("table-join")
            .settings(&settings)
            .at(3 * SECOND, action)
            .play(10 * SECOND);
        let is_refused = |name| group(&world, name).stream().refusal == Some(StreamRefusal::Repartition);
        ["rekey", "counter", "reshuffle", "enrich-again"].map(is_refused)
    };
    assert_eq!(refusals(&[], "clicks/add-partitions:4"), [true, true, false, false]);
    assert_eq!(
        refusals(&[("by-page/partitions", "2")], "clicks/add-partitions:4"),
        [false; 4]
    );
    // Before a join, it has the partitions of the table.
    assert_eq!(refusals(&[], "orders/add-partitions:4"), [false; 4]);
    assert_eq!(refusals(&[], "customers/add-partitions:4"), [false, false, true, true]);
}
