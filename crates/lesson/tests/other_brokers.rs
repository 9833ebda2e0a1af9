//! The models of RabbitMQ and Pulsar in a run, in cases that neither their lessons nor the recordings play.

use crate::played::Played;
use partitura_engine::base::{KeyId, NodeId, System};
use partitura_engine::setup::{Setup, notes, validate};
use partitura_engine::trace::Fact;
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

fn setup(own: &[(&str, &str)], settings: &[(&str, &str)], actions: &[(u64, &str)]) -> Setup {
    Played::changed(Scenario::parse(JOBS).unwrap().setup, &[own, settings].concat(), actions)
}

/// A quorum queue with one consumer, and no load.
fn rabbitmq(settings: &[(&str, &str)], actions: &[(u64, &str)]) -> Setup {
    let own = [
        ("consumers", "1"),
        ("start.producers.ms", "2000"),
        ("own.keys", "job.a,job.b,job.c"),
        ("processing.ms", "200"),
        ("rabbitmq.queue", "on"),
        ("rabbitmq.type", "quorum"),
        ("rabbitmq.prefetch", "1"),
        ("rabbitmq.priority.key", "urgent"),
    ];
    setup(&own, settings, actions)
}

/// This subscription with two consumers, and three jobs a second.
fn pulsar(subscription: &str, settings: &[(&str, &str)], actions: &[(u64, &str)]) -> Played {
    let own = [
        ("consumers", "2"),
        ("start.producers.ms", "3000"),
        ("own.keys", "anna,cleo,hugo"),
        ("processing.ms", "100"),
        ("rate", "3"),
        ("pulsar.subscription", subscription),
    ];
    Played::start(&setup(&own, settings, actions))
}

/// Each processing of a message: its time in milliseconds, its key, and its consumer.
fn processed(run: &Played, product: System) -> Vec<(u64, KeyId, u8)> {
    let events = run.0.trace().since(0);
    let own = events.filter(|event| event.node == NodeId::System(product));
    own.filter_map(|event| match event.fact {
        Fact::MessageProcessed { subject, consumer, .. } => Some((event.at / 1_000, subject, consumer)),
        _ => None,
    })
    .collect()
}

fn first_by(run: &Played, consumer: u8) -> Option<u64> {
    let all = processed(run, System::Pulsar);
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
        let run = Played::start(&rabbitmq(&[("rabbitmq.binding.key", binding)], &[(3_000, "rate:5")])).until(5);
        let dropped = run.read("workers", "rabbitmq_dropped");
        assert_eq!(dropped == 0, is_routed, "{binding}");
        assert_eq!(run.read("workers", "rabbitmq_processed") > 0, is_routed, "{binding}");
    }
}

#[test]
fn a_prefetch_of_0_has_a_limit_only_in_a_quorum_queue() {
    let held = |queue_type| {
        let settings = [("rabbitmq.type", queue_type), ("rabbitmq.prefetch", "0")];
        let run = Played::start(&rabbitmq(&settings, &[(3_000, "rate:2500")])).until(4);
        run.0.other_broker(System::RabbitMq).unwrap().in_flight()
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
        let problem = validate(&rabbitmq(settings, &[])).unwrap_err();
        assert!(problem.message.contains(reason), "{}", problem.message);
    }
    assert!(notes(&rabbitmq(&[classic], &[]))[0].contains("ignores priorities"));
}

#[test]
fn a_frozen_consumer_keeps_its_messages_until_its_heartbeats_are_missed() {
    let settings = [("rabbitmq.queue", "on"), ("rabbitmq.prefetch", "1")];
    let mut run = pulsar("shared", &settings, &[(4_000, "pause:c1"), (8_000, "rate:0")]);
    for (seconds, has_them) in [
        (59, [true, true]),
        (63, [true, false]),
        (179, [true, false]),
        (183, [false; 2]),
    ] {
        run = run.until(seconds);
        let waits = ["rabbitmq_waiting", "pulsar_waiting"].map(|metric| run.read("workers", metric) > 0);
        assert_eq!(waits, has_them, "at {seconds} s");
    }
}

#[test]
fn a_consumer_that_hangs_keeps_its_messages_and_then_continues() {
    let actions = [(4_000, "stall:c1"), (8_000, "rate:0"), (70_000, "go-on:c1")];
    let run = pulsar("shared", &[], &actions).until(69);
    assert!(run.read("workers", "pulsar_waiting") >= 5);
    let run = run.until(72);
    assert_eq!(
        ["pulsar_waiting", "pulsar_repeated"].map(|one| run.read("workers", one)),
        [0, 0]
    );
}

#[test]
fn a_failover_takes_a_second_and_its_way_back_does_work_twice() {
    let actions = [(4_000, "crash:c1"), (12_000, "start:c1")];
    let run = pulsar("failover", &[("processing.ms", "1000")], &actions).until(22);
    assert_eq!(first_by(&run, 2), Some(6_000));
    assert!(run.read("workers", "pulsar_repeated") >= 5);
}

#[test]
fn a_refused_consumer_takes_an_exclusive_subscription_over() {
    let run = pulsar("exclusive", &[], &[(10_500, "crash:c1"), (14_000, "rate:0")]).until(16);
    assert!(first_by(&run, 2).is_some_and(|ms| (10_500..12_000).contains(&ms)));
    assert_eq!(run.read("workers", "pulsar_waiting"), 0);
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
    let run = pulsar("key_shared", &settings, &[(6_000, "crash:c1")]).until(9);
    let mut owners = BTreeMap::new();
    let mut moved = 0;
    for (_, key, consumer) in processed(&run, System::Pulsar) {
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
        (6_000, "rate:0"),
        (7_000, "crash:pulsar"),
        (50_000, "rate:1"),
        (52_500, "rate:0"),
    ];
    let rewinds = [&actions[..], &[(60_000, "seek:c1:earliest")]].concat();
    let repeated = |retention| {
        let run = pulsar("shared", &[("pulsar.retention", retention)], &rewinds).until(63);
        let times = processed(&run, System::Pulsar).into_iter().map(|(ms, ..)| ms);
        assert_eq!(times.filter(|ms| *ms > 7_000).min(), Some(58_200));
        ["pulsar_repeated", "pulsar_processed"].map(|metric| run.read("workers", metric))
    };
    let [kept, all] = repeated("on");
    let [left, _] = repeated("off");
    assert!(kept == all && (1..=3).contains(&left), "{kept} and {left} of {all}");
}
