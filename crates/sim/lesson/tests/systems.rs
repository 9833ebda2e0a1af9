//! The systems around Kafka, in cases that their lessons do not play.

use crate::fixtures::{mirrored, scenario};
use partitura_engine::base::{MS, Micros, SECOND};
use partitura_engine::command::ProcessFault;
use partitura_engine::sim::Command;
use partitura_engine::trace::Fact;
use partitura_harness::{group_metric, group_metrics, metric};

#[test]
fn only_an_outbox_agrees_after_each_kill_between_two_writes() {
    let mut actions = vec![(22 * SECOND, "service.rate:0")];
    for at in [5_500 * MS, 10_500 * MS, 15_500 * MS] {
        actions.extend([(at, "crash-between"), (at + 2 * SECOND, "start:service")]);
    }
    actions.sort_unstable();
    for (writes, missing) in [("database-first", [3, 0]), ("kafka-first", [0, 3]), ("outbox", [0, 0])] {
        let world = scenario("dual-write")
            .settings(&[("service.writes", writes)])
            .actions(&actions)
            .play(25 * SECOND);
        assert_eq!(
            group_metrics(&world, "shipping", ["only_in_database", "only_in_kafka"]),
            missing,
            "{writes}"
        );
    }
}

#[test]
fn a_request_ends_in_the_way_in_which_it_has_begun() {
    // Each change comes at the moment of a request, or between its two writes.
    let actions = [
        (6 * SECOND, "service.writes:kafka-first"),
        (7_070 * MS, "service.writes:outbox"),
        (9_070 * MS, "service.writes:database-first"),
        (10_070 * MS, "service.writes:outbox"),
        (12_500 * MS, "service.rate:0"),
    ];
    let world = scenario("dual-write").actions(&actions).play(15 * SECOND);
    let names = ["rows", "only_in_database", "only_in_kafka", "events_repeated"];
    assert_eq!(group_metrics(&world, "shipping", names), [8, 0, 0, 0]);
    assert_eq!(world.database().unwrap().outbox().len(), 4);
}

#[test]
fn a_change_of_the_writes_starts_the_systems_that_it_needs_and_leaves_them_running() {
    let actions = [
        (5_500 * MS, "service.writes:outbox"),
        (6_500 * MS, "crash:connect"),
        (7_500 * MS, "service.writes:kafka-only"),
        (8_500 * MS, "start:connect"),
        (9_500 * MS, "service.rate:0"),
    ];
    let world = scenario("dual-write")
        .set("service.writes=kafka-only")
        .actions(&actions)
        .play(12 * SECOND);
    let names = ["requests", "rows", "only_in_database", "effects"];
    assert_eq!(group_metrics(&world, "shipping", names), [5, 2, 0, 5]);
}

#[test]
fn connect_repeats_nothing_after_a_clean_stop_and_its_task_waits_for_the_delay() {
    let actions = [
        (8_500 * MS, "stop:connect"),
        (10 * SECOND, "start:connect"),
        (20_500 * MS, "service.rate:0"),
    ];
    let mut world = scenario("dual-write")
        .set("service.writes=outbox connect.workers=several scheduled.rebalance.max.delay.ms=10000")
        .actions(&actions)
        .play(21 * SECOND);
    assert_eq!(group_metric(&world, "shipping", "only_in_database"), 12);
    world.run_until(23 * SECOND);
    assert_eq!(
        group_metrics(&world, "shipping", ["only_in_database", "events_repeated"]),
        [0, 0]
    );
}

/// Recorded with Debezium 3.7.1 and PostgreSQL 15: one event, a kill of the worker, two events, its restart, and one more.
#[test]
fn debezium_loses_deleted_outbox_rows_until_it_has_stored_a_position() {
    let outcome = |rows: &str, killed_at: Micros| {
        let settings = [
            ("service.writes", "outbox"),
            ("outbox.rows", rows),
            ("offset.flush.interval.ms", "60000"),
        ];
        let actions = [
            (5_500 * MS, "service.rate:0"),
            (killed_at, "crash:connect"),
            (killed_at + SECOND, "service.rate:1"),
            (killed_at + 3_500 * MS, "service.rate:0"),
            (killed_at + 4 * SECOND, "start:connect"),
            (killed_at + 8 * SECOND, "service.rate:1"),
            (killed_at + 9_500 * MS, "service.rate:0"),
        ];
        let world = scenario("dual-write")
            .settings(&settings)
            .actions(&actions)
            .play(140 * SECOND);
        group_metrics(
            &world,
            "shipping",
            ["rows", "missing_events", "events_repeated", "effects"],
        )
    };
    assert_eq!(outcome("deleted", 10 * SECOND), [4, 2, 0, 2]);
    assert_eq!(outcome("deleted", 70 * SECOND), [4, 0, 0, 4], "the position is stored");
    assert_eq!(outcome("kept", 10 * SECOND), [4, 0, 1, 4], "the snapshot has all rows");
}

#[test]
fn snapshots_rebuild_a_state_in_a_tenth_of_the_time() {
    let actions = [
        (50 * SECOND, "rate:0"),
        (70 * SECOND, "crash:c1"),
        (70 * SECOND, "crash:c2"),
        (72 * SECOND, "start:c1"),
        (72 * SECOND, "start:c2"),
    ];
    let world = scenario("two-restores").actions(&actions).play(90 * SECOND);
    let [replay, snapshots] =
        ["replays", "from-snapshot"].map(|group| group_metrics(&world, group, ["restore_ms", "counted"]));
    assert_eq!(replay[1], snapshots[1]);
    assert!(
        snapshots[0] > 0 && snapshots[0] * 10 <= replay[0],
        "{snapshots:?} against {replay:?}"
    );
}

#[test]
fn a_failover_repeats_fewer_records_the_better_its_offsets_are() {
    let actions = [(14_300 * MS, "region:east:down"), (21 * SECOND, "failover:west")];
    let repeated = |settings: &[(&str, &str)]| {
        let world = mirrored().settings(settings).actions(&actions).play(35 * SECOND);
        group_metric(&world, "billing", "processed_in_both")
    };
    let none = repeated(&[("sync.group.offsets.enabled", "false")]);
    let usual = repeated(&[]);
    let exact = repeated(&[
        ("offset.lag.max", "0"),
        ("emit.checkpoints.interval.seconds", "1"),
        ("sync.group.offsets.interval.seconds", "1"),
    ]);
    assert!(exact < usual && usual < none, "{exact}, {usual}, {none}");
}

#[test]
fn each_alert_leads_to_its_cause() {
    let actions = [
        (6 * SECOND, "stop:b1"),
        (15 * SECOND, "stop:b2"),
        (20 * SECOND, "crash:b3"),
    ];
    let stop = |broker: u8| Command::Process {
        node: partitura_engine::base::NodeId::Broker(broker),
        fault: if broker == 3 {
            ProcessFault::Crash
        } else {
            ProcessFault::Stop
        },
    };
    for (until, broker) in [(10 * SECOND, 1), (19 * SECOND, 2)] {
        let world = scenario("alerts").actions(&actions).play(until);
        let alert = world.alerts().last().unwrap();
        let event = |id| world.trace().since(id - 1).next().filter(|event| event.id == id);
        let chain = std::iter::successors(event(alert.event), |last| {
            event(Some(last.cause).filter(|cause| *cause > 0)?)
        });
        let first = chain.last().unwrap();
        assert_eq!(first.fact, Fact::Commanded(stop(broker).fact()), "{:?}", alert.metric);
    }
}

#[test]
fn a_second_rolling_restart_waits_for_the_first() {
    let world = scenario("upgrade")
        .actions(&[(6 * SECOND, "upgrade"), (8 * SECOND, "rolling-restart")])
        .play(50 * SECOND);
    assert!(
        world
            .rolling()
            .is_some_and(|rolling| rolling.is_upgrade && rolling.is_done)
    );
    assert_eq!(metric(&world, "lost"), 0);
}

#[test]
fn settings_that_do_not_fit_together_are_refused_with_a_reason() {
    for (lesson, setting, value, reason) in [
        ("dual-write", "service.topic", "bills", "there is no such topic"),
        ("dual-write", "rate", "5", "set its rate to 0"),
        (
            "counting-stream",
            "counts-changelog/partitions",
            "2",
            "as many partitions as the input",
        ),
        ("table-join", "enrich/join.table", "people", "one of them in join.table"),
        ("region-fails", "west.orders/rate", "5", "only MirrorMaker may write"),
        (
            "region-fails",
            "connect.workers",
            "several",
            "no effect without service.writes=outbox",
        ),
        (
            "dual-write",
            "scheduled.rebalance.max.delay.ms",
            "0",
            "without connect.workers=several",
        ),
        (
            "dual-write",
            "east.consumer.isolation.level",
            "read_committed",
            "without mirror.topic",
        ),
        ("queue-to-kafka", "rabbitmq.queue", "off", "needs the old queue"),
    ] {
        let message = scenario(lesson).settings(&[(setting, value)]).refusal();
        assert!(message.contains(reason), "{setting}: {message}");
    }
}

#[test]
fn a_setting_of_the_mirror_to_east_needs_that_mirror() {
    let message = scenario("region-fails")
        .set("mirror.direction=one-way west.consumer.isolation.level=read_committed")
        .refusal();
    assert!(message.contains("both-ways"), "{message}");
}

#[test]
fn a_failover_continues_with_the_present_rate() {
    let actions = [
        (5 * SECOND, "rate:10"),
        (10 * SECOND, "region:east:down"),
        (20 * SECOND, "failover:west"),
    ];
    let world = mirrored().actions(&actions).play(30 * SECOND);
    assert!((70..130).contains(&group_metric(&world, "billing", "written_in_west")));
}

#[test]
fn markers_of_transactions_are_not_missing_in_the_other_region() {
    let world = mirrored()
        .set("orders/transactional.id=shop")
        .at(10 * SECOND, "rate:0")
        .play(20 * SECOND);
    assert_eq!(
        group_metrics(&world, "billing", ["not_mirrored", "processed_nowhere"]),
        [0, 0]
    );
}

#[test]
fn an_application_ends_when_its_input_gets_more_partitions_than_its_changelog() {
    let world = scenario("counting-stream")
        .set("metadata.max.age.ms=1000")
        .at(5 * SECOND, "add-partitions:3")
        .play(20 * SECOND);
    assert!(world.trace().since(0).any(|event| event.fact == Fact::NotCopartitioned));
}

#[test]
fn a_restart_keeps_the_counts_of_many_windows_with_late_records() {
    let actions = [
        (90 * SECOND, "rate:0"),
        (95 * SECOND, "stop:c1"),
        (96 * SECOND, "start:c1"),
    ];
    let world = scenario("counting-stream")
        .set("window.size.ms=200 window.grace.ms=60000 counts-changelog/cleanup.policy=delete")
        .set("clicks/late.percent=50")
        .actions(&actions)
        .play(130 * SECOND);
    let [counted, miscounted] = group_metrics(&world, "counter", ["counted", "miscounted"]);
    assert!(counted > 300 && miscounted == 0, "{counted}, {miscounted}");
}

#[test]
fn a_schema_is_cached_for_each_topic() {
    let settings = [("more.topics", "returns"), ("billing/group.topics", "orders,returns")];
    let waits_for_schema = |actions: &[(Micros, &str)]| {
        let world = scenario("schema-registry")
            .settings(&settings)
            .actions(actions)
            .play(10 * SECOND);
        world.consumer_app(1).unwrap().waits_for_schema()
    };
    let crash = (6 * SECOND, "crash:registry");
    assert!(!waits_for_schema(&[crash]), "the service goes on writing to orders");
    assert!(waits_for_schema(&[
        crash,
        (7 * SECOND, "returns/send-to:0:lamp:schema 1")
    ]));
}
