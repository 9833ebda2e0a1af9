//! The same seed gives the same trace, on every machine and in every version. The tests compare digests on file.
//! `links.rs` and the browser tests do the same for wasm.

use partitura_engine::apps::workload::{KeyDistribution, KeyRule, Rate, ZipfExponent};
use partitura_engine::base::{BrokerId, Micros, NodeId, NodeSet, SECOND};
use partitura_engine::command::ProcessFault;
use partitura_engine::sim::{Command, World};
use partitura_harness::TestSetup;

const END: Micros = 15 * SECOND;

/// A run with many features: Zipf-distributed keys, bursts, rebalances, records with and without keys, a crash, a
/// network cut, a pause and a slow disk.
fn many_faults(seed: u64) -> TestSetup {
    let mut setup = TestSetup::new(seed, "events");
    setup.brokers = 5;
    setup.controllers = 3;
    setup.combined = true;
    setup.broker.min_insync_replicas = 2;
    setup.controller.min_insync_replicas = 2;
    setup.controller.broker_session_timeout_us = 2_000_000;
    setup.broker.heartbeat_interval_us = 500_000;
    setup.topics[0].partitions = 7;
    setup.topics[0].workload.keys = (0..100).map(|number| format!("ключ-{number}")).collect();
    setup.topics[0].workload.distribution = KeyDistribution::Zipf(ZipfExponent::OneAndHalf);
    setup.topics[0].workload.rate = Rate {
        per_second: 2_000,
        bursts: Vec::new(),
    };
    setup.groups[0].application.processing_us = 700;
    setup.commands = vec![
        (2_000_000, Command::Key(KeyRule::None)),
        (3_000_000, Command::Consumers(5)),
        (6_000_000, Command::Rate(500)),
        (
            7_000_000,
            Command::Send {
                key: Some("by hand".to_owned()),
                value: "⚽".to_owned(),
                partition: None,
            },
        ),
        (8_000_000, Command::Consumers(2)),
        (9_000_000, Command::Key(KeyRule::Subject)),
    ];
    setup.commands.extend(faults());
    setup
}

fn faults() -> [(u64, Command); 9] {
    let process = |node, fault| Command::Process { node, fault };
    let b2 = NodeId::Broker(2);
    let b4 = NodeId::Broker(4);
    let b5 = NodeId::Broker(5);
    let [from, to] = [NodeId::Broker(3), NodeId::Broker(1)].map(NodeSet::only);
    let cut = Command::Cut {
        from,
        to,
        both_ways: true,
    };
    let slow = |bytes_per_s| Command::SlowDisk {
        broker: BrokerId(1),
        bytes_per_s,
    };
    [
        (3_500_000, process(b2, ProcessFault::Crash)),
        (5_000_000, process(b5, ProcessFault::Pause)),
        (6_500_000, cut),
        (7_500_000, process(b5, ProcessFault::Resume)),
        (8_500_000, Command::Heal),
        (8_600_000, process(b4, ProcessFault::LoseDisk)),
        (9_500_000, process(b2, ProcessFault::Start)),
        (10_000_000, slow(Some(50_000))),
        (11_000_000, process(b4, ProcessFault::Start)),
    ]
}

/// A run with all features of groups: the consumer protocol, a further group, retry topics and dead letters, share
/// groups, and consumers that crash and hang.
fn many_groups(seed: u64) -> TestSetup {
    let mut setup = TestSetup::new(seed, "orders");
    setup.topics[0].workload.keys = (0..50).map(|number| format!("order-{number}")).collect();
    let actions = [
        (4 * SECOND, "crash:c1"),
        (5 * SECOND, "stall:c2"),
        (6 * SECOND, "group:billing:3"),
        (7 * SECOND, "start:c1"),
        (8 * SECOND, "go-on:c2"),
        (9 * SECOND, "redrive:all"),
    ];
    setup
        .set("rate=400 processing.ms=0.5 group.protocol=consumer more.groups=billing:2,audit:1")
        .set("failure.percent=10 poison=key:order-7 failure.policy=retry-topics retry.delays.ms=300,900")
        .set("retry.jitter.percent=20 dead.letters=on retry.keep.order=on sink.dedup=on share.groups=workers:3")
        .actions(&actions)
}

fn assert_digest(seed: u64, expected: &str) {
    is_digest_of(&many_faults(seed).play(END), seed, expected);
}

fn is_digest_of(world: &World, seed: u64, expected: &str) {
    assert!(
        world.first().reads().processed > 1_000,
        "the run must be about something"
    );
    assert_eq!(format!("{:016x}", world.trace().digest()), expected, "seed {seed}");
}

#[test]
fn seed_1_has_the_digest_on_file() {
    assert_digest(1, "81a2493dea0fd11c");
}

#[test]
fn seed_5_has_its_own_digest_on_file() {
    assert_digest(5, "2f27b4fd87848450");
}

#[test]
fn a_run_of_groups_has_the_digest_on_file() {
    is_digest_of(&many_groups(2).play(END), 2, "cfc43f875b218051");
}

#[test]
fn the_same_seed_gives_the_same_digest_twice() {
    assert_eq!(
        many_faults(3).play(END).trace().digest(),
        many_faults(3).play(END).trace().digest()
    );
}

#[test]
fn a_clone_continues_exactly_like_the_original() {
    let mut original = many_faults(4).play(END);
    let mut copy = original.clone();
    original.run_until(20 * SECOND);
    while copy.next_event_at().is_some_and(|at| at <= 20_000_000) {
        copy.step();
    }
    assert_eq!(original.trace().digest(), copy.trace().digest());
}
