//! The systems around Kafka, in cases that their lessons do not play.

use crate::played::Played;
use partitura_engine::command::ProcessFault;
use partitura_engine::setup::validate;
use partitura_engine::sim::Command;
use partitura_engine::trace::Fact;

fn metrics<const N: usize>(run: &Played, group: &str, names: [&str; N]) -> [u64; N] {
    names.map(|metric| run.read(group, metric))
}

#[test]
fn only_an_outbox_agrees_after_each_kill_between_two_writes() {
    let mut actions = vec![(22_000, "service.rate:0")];
    for at in [5_500, 10_500, 15_500] {
        actions.extend([(at, "crash-between"), (at + 2_000, "start:service")]);
    }
    actions.sort_unstable();
    for (writes, missing) in [("database-first", [3, 0]), ("kafka-first", [0, 3]), ("outbox", [0, 0])] {
        let run = Played::new("dual-write", &[("service.writes", writes)], &actions).until(25);
        assert_eq!(
            metrics(&run, "shipping", ["only_in_database", "only_in_kafka"]),
            missing,
            "{writes}"
        );
    }
}

#[test]
fn a_request_ends_in_the_way_in_which_it_has_begun() {
    // Each change comes at the moment of a request, or between its two writes.
    let actions = [
        (6_000, "service.writes:kafka-first"),
        (7_070, "service.writes:outbox"),
        (9_070, "service.writes:database-first"),
        (10_070, "service.writes:outbox"),
        (12_500, "service.rate:0"),
    ];
    let run = Played::new("dual-write", &[], &actions).until(15);
    let names = ["rows", "only_in_database", "only_in_kafka", "events_repeated"];
    assert_eq!(metrics(&run, "shipping", names), [8, 0, 0, 0]);
    assert_eq!(run.0.database().unwrap().outbox().len(), 4);
}

#[test]
fn a_change_of_the_writes_starts_the_systems_that_it_needs_and_leaves_them_running() {
    let actions = [
        (5_500, "service.writes:outbox"),
        (6_500, "crash:connect"),
        (7_500, "service.writes:kafka-only"),
        (8_500, "start:connect"),
        (9_500, "service.rate:0"),
    ];
    let run = Played::new("dual-write", &[("service.writes", "kafka-only")], &actions).until(12);
    let names = ["requests", "rows", "only_in_database", "effects"];
    assert_eq!(metrics(&run, "shipping", names), [5, 2, 0, 5]);
}

#[test]
fn connect_repeats_nothing_after_a_clean_stop_and_its_task_waits_for_the_delay() {
    let settings = [
        ("service.writes", "outbox"),
        ("connect.workers", "several"),
        ("scheduled.rebalance.max.delay.ms", "10000"),
    ];
    let actions = [
        (8_500, "stop:connect"),
        (10_000, "start:connect"),
        (20_500, "service.rate:0"),
    ];
    let waiting = Played::new("dual-write", &settings, &actions).until(21);
    assert_eq!(waiting.read("shipping", "only_in_database"), 12);
    let moved = waiting.until(23);
    assert_eq!(
        metrics(&moved, "shipping", ["only_in_database", "events_repeated"]),
        [0, 0]
    );
}

/// Recorded with Debezium 3.7.1 and PostgreSQL 15: one event, a kill of the worker, two events, its restart, and one more.
#[test]
fn debezium_loses_deleted_outbox_rows_until_it_has_stored_a_position() {
    let play = |rows: &str, killed_ms: u64| {
        let settings = [
            ("service.writes", "outbox"),
            ("outbox.rows", rows),
            ("offset.flush.interval.ms", "60000"),
        ];
        let actions = [
            (5_500, "service.rate:0"),
            (killed_ms, "crash:connect"),
            (killed_ms + 1_000, "service.rate:1"),
            (killed_ms + 3_500, "service.rate:0"),
            (killed_ms + 4_000, "start:connect"),
            (killed_ms + 8_000, "service.rate:1"),
            (killed_ms + 9_500, "service.rate:0"),
        ];
        let run = Played::new("dual-write", &settings, &actions).until(140);
        metrics(
            &run,
            "shipping",
            ["rows", "missing_events", "events_repeated", "effects"],
        )
    };
    assert_eq!(play("deleted", 10_000), [4, 2, 0, 2]);
    assert_eq!(play("deleted", 70_000), [4, 0, 0, 4], "the position is stored");
    assert_eq!(play("kept", 10_000), [4, 0, 1, 4], "the snapshot has all rows");
}

#[test]
fn snapshots_rebuild_a_state_in_a_tenth_of_the_time() {
    let actions = [
        (50_000, "rate:0"),
        (70_000, "crash:c1"),
        (70_000, "crash:c2"),
        (72_000, "start:c1"),
        (72_000, "start:c2"),
    ];
    let run = Played::new("two-restores", &[], &actions).until(90);
    let [replay, snapshots] = ["replays", "from-snapshot"].map(|group| metrics(&run, group, ["restore_ms", "counted"]));
    assert_eq!(replay[1], snapshots[1]);
    assert!(
        snapshots[0] > 0 && snapshots[0] * 10 <= replay[0],
        "{snapshots:?} against {replay:?}"
    );
}

#[test]
fn a_failover_repeats_fewer_records_the_better_its_offsets_are() {
    let actions = [(14_300, "region:east:down"), (21_000, "failover:west")];
    let repeated = |settings: &[(&str, &str)]| {
        Played::mirrored(settings, &actions)
            .until(35)
            .read("billing", "processed_in_both")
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
    let actions = [(6_000, "stop:b1"), (15_000, "stop:b2"), (20_000, "crash:b3")];
    let stop = |broker: u8| Command::Process {
        node: partitura_engine::base::NodeId::Broker(broker),
        fault: if broker == 3 {
            ProcessFault::Crash
        } else {
            ProcessFault::Stop
        },
    };
    for (seconds, broker) in [(10, 1), (19, 2)] {
        let world = Played::new("alerts", &[], &actions).until(seconds).0;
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
    let run = Played::new("upgrade", &[], &[(6_000, "upgrade"), (8_000, "rolling-restart")]).until(40);
    assert!(
        run.0
            .rolling()
            .is_some_and(|rolling| rolling.is_upgrade && rolling.is_done)
    );
    assert_eq!(run.read("billing", "lost"), 0);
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
        let problem = validate(&Played::setup(lesson, &[(setting, value)], &[])).unwrap_err();
        assert!(problem.message.contains(reason), "{setting}: {}", problem.message);
    }
}

#[test]
fn a_setting_of_the_mirror_to_east_needs_that_mirror() {
    let settings = [
        ("mirror.direction", "one-way"),
        ("west.consumer.isolation.level", "read_committed"),
    ];
    let problem = validate(&Played::setup("region-fails", &settings, &[])).unwrap_err();
    assert!(problem.message.contains("both-ways"), "{}", problem.message);
}

#[test]
fn a_failover_continues_with_the_present_rate() {
    let actions = [
        (5_000, "rate:10"),
        (10_000, "region:east:down"),
        (20_000, "failover:west"),
    ];
    let run = Played::mirrored(&[], &actions).until(30);
    assert!((70..130).contains(&run.read("billing", "written_in_west")));
}

#[test]
fn markers_of_transactions_are_not_missing_in_the_other_region() {
    let run = Played::mirrored(&[("orders/transactional.id", "shop")], &[(10_000, "rate:0")]).until(20);
    assert_eq!(metrics(&run, "billing", ["not_mirrored", "processed_nowhere"]), [0, 0]);
}

#[test]
fn an_application_ends_when_its_input_gets_more_partitions_than_its_changelog() {
    let run = Played::new(
        "counting-stream",
        &[("metadata.max.age.ms", "1000")],
        &[(5_000, "add-partitions:3")],
    )
    .until(20);
    assert!(run.0.trace().since(0).any(|event| event.fact == Fact::NotCopartitioned));
}

#[test]
fn a_restart_keeps_the_counts_of_many_windows_with_late_records() {
    let settings = [
        ("window.size.ms", "200"),
        ("window.grace.ms", "60000"),
        ("counts-changelog/cleanup.policy", "delete"),
        ("counter/late.percent", "50"),
    ];
    let actions = [(90_000, "rate:0"), (95_000, "stop:c1"), (96_000, "start:c1")];
    let run = Played::new("counting-stream", &settings, &actions).until(130);
    let [counted, miscounted] = metrics(&run, "counter", ["counted", "miscounted"]);
    assert!(counted > 300 && miscounted == 0, "{counted}, {miscounted}");
}

#[test]
fn a_schema_is_cached_for_each_topic() {
    let settings = [("more.topics", "returns"), ("billing/group.topics", "orders,returns")];
    let waits_for_schema = |actions: &[(u64, &str)]| {
        let run = Played::new("schema-registry", &settings, actions).until(10);
        run.0.consumer_app(1).unwrap().waits_for_schema()
    };
    let crash = (6_000, "crash:registry");
    assert!(!waits_for_schema(&[crash]), "the service goes on writing to orders");
    assert!(waits_for_schema(&[crash, (7_000, "returns/send-to:0:lamp:schema 1")]));
}
