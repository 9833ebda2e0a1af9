//! Kafka Streams, in cases that its lessons and its recordings do not play.

use crate::played::Played;
use partitura_engine::apps::application::StreamRefusal;
use partitura_engine::base::TopicIndex;
use partitura_engine::setup::validate;
use partitura_lesson::Scenario;

const DYNAMIC: (&str, &str) = ("group.instance.id", "");

#[test]
fn a_former_owner_overwrites_counts_with_older_ones_unless_it_has_transactions() {
    let actions = [
        (20_000, "pause:c1"),
        (21_000, "consumers:2"),
        (70_000, "rate:0"),
        (130_000, "resume:c1"),
        (140_000, "crash:c2"),
    ];
    let missing = |guarantee| {
        let run = Played::new(
            "counting-stream",
            &[DYNAMIC, ("processing.guarantee", guarantee)],
            &actions,
        )
        .until(200);
        run.read("counter", "sent").cast_signed() - run.read("counter", "counted").cast_signed()
    };
    assert!(missing("at_least_once") > 100);
    assert_eq!(missing("exactly_once_v2"), 0);
}

#[test]
fn a_restart_waits_for_the_session_unless_close_leaves_the_group() {
    let actions = [(10_000, "stop:c1"), (10_500, "start:c1")];
    let counted = |leaves, seconds| {
        let run = Played::new(
            "counting-stream",
            &[DYNAMIC, ("leave.group.on.close", leaves)],
            &actions,
        )
        .until(seconds);
        run.read("counter", "counted")
    };
    assert_eq!(counted("false", 50), 0);
    assert!(counted("false", 58) > 200);
    assert!(counted("true", 14) > 35);
}

#[test]
fn a_task_is_committed_before_it_moves() {
    let actions = [(10_000, "consumers:2"), (20_000, "consumers:3"), (40_000, "rate:0")];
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
            let run = Played::new("counting-stream", &settings, &actions).until(45);
            let [sent, processed, counted] = ["sent", "processed", "counted"].map(|name| run.read("counter", name));
            assert_eq!([processed, counted], [sent, sent], "{protocol}, {guarantee}");
        }
    }
}

#[test]
fn a_full_cache_is_written_before_the_commit() {
    let written = |bytes| {
        let run = Played::new("counting-stream", &[("statestore.cache.max.bytes", bytes)], &[]).until(25);
        run.0.on_topic(TopicIndex(1)).leader_of(0).unwrap().log().end()
    };
    let [none, two_keys, all_keys] = ["0", "200", "300"].map(written);
    assert!(
        none > two_keys && two_keys > 0 && all_keys == 0,
        "{none}, {two_keys}, {all_keys}"
    );
}

#[test]
fn a_member_gets_both_sides_of_its_tasks() {
    let world = Played::new("table-join", &[("enrich/consumers", "2")], &[]).until(10).0;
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
        let mut setup = Played::setup(
            "table-join",
            &[("customers/partitions", "3"), ("enrich/max.task.idle.ms", idle_ms)],
            &[],
        );
        let mut order = setup.topics[1].workload.listed[0].clone();
        order.at_us = 6_000_000;
        setup.topics[0].workload.listed = vec![order];
        let row = &mut setup.topics[1].workload.listed[0];
        (row.at_us, row.timestamp_ms) = (8_000_000, Some(partitura_engine::log::START_MS));
        let run = Played(partitura_engine::sim::World::new(&setup)).until(20);
        ["joined", "unjoined"].map(|name| run.read("enrich", name))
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
            let run = Played::new(lesson, &settings, &[(5_000, "rate:5"), (10_000, "rate:0")]).until(70);
            ["consumers", "lag"].map(|name| run.read(group, name) > 0)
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
        let problem = validate(&Played::setup(lesson, &[(setting, value)], &[])).unwrap_err();
        assert!(problem.message.contains(reason), "{setting}: {}", problem.message);
    }
}

#[test]
fn an_older_file_keeps_its_meaning() {
    let file = "format = 1\nid = 'x'\ntitle = 'X'\nsummary = 'X.'\nuntil = 9\n\
        [[topic]]\nname = 'a'\n[[topic]]\nname = 'b'\n\
        [[group]]\nname = 'g'\ngroup.topics = 'b'\nlate.percent = 20\njoin.check.partitions = false\n";
    let setup = Scenario::parse(file).unwrap().setup;
    assert_eq!([0, 1].map(|topic| setup.topics[topic].workload.late_percent), [0, 20]);
    assert!(!setup.groups[0].application.stream.uses_library);
}

#[test]
fn more_partitions_end_both_steps_around_a_repartition_topic_that_kafka_streams_has_sized() {
    let refusals = |settings: &[(&str, &str)], action| {
        let started = [("rekey/consumers", "1"), ("reshuffle/consumers", "1")];
        let settings = [&started, settings, &[("metadata.max.age.ms", "1000")]].concat();
        let run = Played::new("table-join", &settings, &[(3_000, action)]).until(10);
        let is_refused = |group| {
            let group = run.0.setup().find_group(group).unwrap();
            let step = run.0.on(run.0.setup().topics_of(group)[0], group);
            step.stream().refusal == Some(StreamRefusal::Repartition)
        };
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
