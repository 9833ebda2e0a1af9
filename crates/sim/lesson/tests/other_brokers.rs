//! The models of RabbitMQ and Pulsar in a run, in cases that neither their lessons nor the recordings play.

use partitura_engine::base::{KeyId, MS, NodeId, SECOND, System};
use partitura_engine::setup::notes;
use partitura_engine::sim::World;
use partitura_engine::trace::Fact;
use partitura_harness::{TestSetup, metric, metrics};
use partitura_lesson::Scenario;
use std::collections::BTreeMap;

const JOBS: &str = "
    format = 1
    id = 'jobs'
    title = 'Jobs'
    summary = 'Jobs in one partition.'
    seed = 1
    until = 200
    [settings]
    brokers = 3
    replication.factor = 3
    min.insync.replicas = 2
    group.initial.rebalance.delay.ms = 100
    topic = 'jobs'
    group.id = 'workers'
    producers = 1
    partitions = 1
    max.poll.records = 1
";

fn jobs() -> TestSetup {
    TestSetup::from(Scenario::parse(JOBS).unwrap().setup)
}

/// A quorum queue with one consumer, and no load.
fn rabbitmq() -> TestSetup {
    jobs()
        .set("consumers=1 start.producers.ms=2000 own.keys=job.a,job.b,job.c processing.ms=200")
        .set("rabbitmq.queue=on rabbitmq.type=quorum rabbitmq.prefetch=1 rabbitmq.priority.key=urgent")
}

/// This subscription with two consumers, and three jobs a second.
fn pulsar(subscription: &str) -> TestSetup {
    jobs()
        .set("consumers=2 start.producers.ms=3000 own.keys=anna,cleo,hugo processing.ms=100 rate=3")
        .settings(&[("pulsar.subscription", subscription)])
}

/// Each processing of a message: its time in milliseconds, its key, and its consumer.
fn processed(world: &World, product: System) -> Vec<(u64, KeyId, u8)> {
    let events = world.trace().since(0);
    let own = events.filter(|event| event.node == NodeId::System(product));
    own.filter_map(|event| match event.fact {
        Fact::MessageProcessed { subject, consumer, .. } => Some((event.at / 1_000, subject, consumer)),
        _ => None,
    })
    .collect()
}

fn first_by(world: &World, consumer: u8) -> Option<u64> {
    let all = processed(world, System::Pulsar);
    all.iter().find(|(.., by)| *by == consumer).map(|(ms, ..)| *ms)
}

#[test]
fn a_binding_matches_whole_words() {
    for (binding, is_routed) in [
        ("job.*", true),
        ("*.*", true),
        ("#", true),
        ("job.#", true),
        ("#.job.#.*", true),
        ("job", false),
        ("job.", false),
        ("jo*.*", false),
        ("job#", false),
        ("*", false),
        ("job.*.*", false),
    ] {
        let world = rabbitmq()
            .settings(&[("rabbitmq.binding.key", binding)])
            .at(3 * SECOND, "rate:5")
            .play(5 * SECOND);
        let dropped = metric(&world, "rabbitmq_dropped");
        assert_eq!(dropped == 0, is_routed, "{binding}");
        assert_eq!(metric(&world, "rabbitmq_processed") > 0, is_routed, "{binding}");
    }
}

#[test]
fn a_prefetch_of_0_has_a_limit_only_in_a_quorum_queue() {
    let held = |queue_type| {
        let settings = [("rabbitmq.type", queue_type), ("rabbitmq.prefetch", "0")];
        let world = rabbitmq()
            .settings(&settings)
            .at(3 * SECOND, "rate:2500")
            .play(4 * SECOND);
        world.other_broker(System::RabbitMq).unwrap().in_flight()
    };
    assert_eq!(held("quorum"), 2_000);
    assert!(held("classic") > 2_400);
}

#[test]
fn each_type_of_queue_refuses_the_arguments_of_the_other() {
    let classic = ("rabbitmq.type", "classic");
    for (settings, reason) in [
        (
            &[classic, ("rabbitmq.delivery.limit", "3")][..],
            "refuses a delivery limit",
        ),
        (&[("rabbitmq.max.priority", "9")], "always has two priorities"),
    ] {
        let message = rabbitmq().settings(settings).refusal();
        assert!(message.contains(reason), "{message}");
    }
    assert!(notes(&rabbitmq().settings(&[classic]))[0].contains("ignores priorities"));
}

#[test]
fn a_frozen_consumer_keeps_its_messages_until_its_heartbeats_are_missed() {
    let settings = [("rabbitmq.queue", "on"), ("rabbitmq.prefetch", "1")];
    let mut world = pulsar("shared")
        .settings(&settings)
        .actions(&[(4 * SECOND, "pause:c1"), (8 * SECOND, "rate:0")])
        .start();
    for (seconds, has_them) in [
        (59, [true, true]),
        (63, [true, false]),
        (179, [true, false]),
        (183, [false; 2]),
    ] {
        world.run_until(seconds * SECOND);
        let waits = ["rabbitmq_waiting", "pulsar_waiting"].map(|name| metric(&world, name) > 0);
        assert_eq!(waits, has_them, "at {seconds} s");
    }
}

#[test]
fn a_consumer_that_hangs_keeps_its_messages_and_then_continues() {
    let actions = [
        (4 * SECOND, "stall:c1"),
        (8 * SECOND, "rate:0"),
        (70 * SECOND, "go-on:c1"),
    ];
    let mut world = pulsar("shared").actions(&actions).play(69 * SECOND);
    assert!(metric(&world, "pulsar_waiting") >= 5);
    world.run_until(72 * SECOND);
    assert_eq!(metrics(&world, ["pulsar_waiting", "pulsar_repeated"]), [0, 0]);
}

#[test]
fn a_failover_takes_a_second_and_its_way_back_does_work_twice() {
    let actions = [(4 * SECOND, "crash:c1"), (12 * SECOND, "start:c1")];
    let world = pulsar("failover")
        .set("processing.ms=1000")
        .actions(&actions)
        .play(22 * SECOND);
    assert_eq!(first_by(&world, 2), Some(6_000));
    assert!(metric(&world, "pulsar_repeated") >= 5);
}

#[test]
fn a_refused_consumer_takes_an_exclusive_subscription_over() {
    let world = pulsar("exclusive")
        .actions(&[(10_500 * MS, "crash:c1"), (14 * SECOND, "rate:0")])
        .play(16 * SECOND);
    assert!(first_by(&world, 2).is_some_and(|ms| (10_500..12_000).contains(&ms)));
    assert_eq!(metric(&world, "pulsar_waiting"), 0);
}

#[test]
fn only_the_keys_of_a_dead_consumer_move() {
    let keys: Vec<String> = (0..40).map(|number| format!("user-{number}")).collect();
    let keys = keys.join(",");
    let settings = [
        ("consumers", "3"),
        ("own.keys", &keys),
        ("rate", "60"),
        ("processing.ms", "1"),
    ];
    let world = pulsar("key_shared")
        .settings(&settings)
        .at(6 * SECOND, "crash:c1")
        .play(9 * SECOND);
    let mut owners = BTreeMap::new();
    let mut moved = 0;
    for (_, key, consumer) in processed(&world, System::Pulsar) {
        if let Some(old) = owners.insert(key, consumer).filter(|old| *old != consumer) {
            assert_eq!(old, 1);
            moved += 1;
        }
    }
    assert!(moved >= 5, "{moved}");
}

#[test]
fn a_dead_broker_of_pulsar_closes_the_ledger_and_costs_51_seconds() {
    let actions = [
        (6 * SECOND, "rate:0"),
        (7 * SECOND, "crash:pulsar"),
        (50 * SECOND, "rate:1"),
        (52_500 * MS, "rate:0"),
    ];
    let rewinds = [&actions[..], &[(60 * SECOND, "seek:c1:earliest")]].concat();
    let repeated = |retention| {
        let world = pulsar("shared")
            .settings(&[("pulsar.retention", retention)])
            .actions(&rewinds)
            .play(63 * SECOND);
        let times = processed(&world, System::Pulsar).into_iter().map(|(ms, ..)| ms);
        assert_eq!(times.filter(|ms| *ms > 7_000).min(), Some(58_200));
        metrics(&world, ["pulsar_repeated", "pulsar_processed"])
    };
    let [kept, all] = repeated("on");
    let [left, _] = repeated("off");
    assert!(kept == all && (1..=3).contains(&left), "{kept} and {left} of {all}");
}
