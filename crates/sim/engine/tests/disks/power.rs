//! Power cuts, and the flushes that protect against them.

use super::three_brokers;
use partitura_engine::base::{Micros, NodeId, Offset, SECOND};
use partitura_engine::sim::{ProcessState, World};
use partitura_engine::trace::Fact;
use partitura_harness::metric;

/// The records of the topic that power cuts have taken from broker 1.
fn unflushed(world: &World) -> u32 {
    let (topic, _) = world.metadata().topic("orders").unwrap();
    let events = world.trace().since(0).filter(|event| event.node == NodeId::Broker(1));
    let lost = events.filter_map(|event| match event.fact {
        Fact::UnflushedLost { partition, records, .. } if partition.topic == topic => Some(records),
        _ => None,
    });
    lost.sum()
}

fn unflushed_at(time: Micros, settings: &str) -> u32 {
    unflushed(&three_brokers().set(settings).at(time, "power-cut:b1").play(time))
}

#[test]
fn the_operating_system_writes_back_after_30_to_35_seconds() {
    assert!((280..=300).contains(&unflushed_at(30 * SECOND, "")));
    assert!((10..=60).contains(&unflushed_at(37 * SECOND, "")));
    let eager = "vm.dirty_expire_centisecs=100 vm.dirty_writeback_centisecs=100";
    assert!(unflushed_at(30 * SECOND, eager) <= 21);
}

#[test]
fn a_power_cut_takes_only_what_kafka_has_not_flushed() {
    assert_eq!(unflushed_at(20 * SECOND, "flush.messages=1"), 0);
    assert_eq!(unflushed_at(20 * SECOND, "log.flush.interval.messages=1"), 0);
    assert!((1..50).contains(&unflushed_at(20 * SECOND, "flush.messages=50")));
    assert!(
        (1..=31).contains(&unflushed_at(20 * SECOND, "segment.ms=3000")),
        "a closed segment is flushed"
    );
    let by_hand = [
        (5 * SECOND, "alter-configs:topics/orders:flush.messages=1"),
        (20 * SECOND, "power-cut:b1"),
    ];
    assert_eq!(unflushed(&three_brokers().actions(&by_hand).play(20 * SECOND)), 0);
}

#[test]
fn a_dynamic_default_of_the_brokers_flushes_each_write() {
    let actions = [
        (5 * SECOND, "alter-configs:brokers/:log.flush.interval.messages=1"),
        (20 * SECOND, "power-cut:b1"),
    ];
    assert_eq!(unflushed(&three_brokers().actions(&actions).play(20 * SECOND)), 0);
}

#[test]
fn flush_ms_needs_the_flusher() {
    let flusher = "log.flush.scheduler.interval.ms=1000 log.initial.task.delay.ms=500";
    assert!((1..=11).contains(&unflushed_at(20 * SECOND, flusher)));
    assert!((21..=81).contains(&unflushed_at(20 * SECOND, &format!("{flusher} flush.ms=8000"))));
    let message = three_brokers().set("flush.ms=1000").refusal();
    assert!(message.contains("until log.flush.scheduler.interval.ms"));
    let by_hand = [
        (5 * SECOND, "alter-configs:topics/orders:flush.ms=1000"),
        (20 * SECOND, "power-cut:b1"),
    ];
    assert!(
        unflushed(&three_brokers().actions(&by_hand).play(20 * SECOND)) > 180,
        "Kafka accepts it, and never looks at it"
    );
}

#[test]
fn a_clean_shutdown_flushes_and_a_kill_leaves_that_to_the_operating_system() {
    let after = |end, cut_at| {
        let actions = [(10 * SECOND, end), (cut_at, "power-cut:b1")];
        unflushed(&three_brokers().actions(&actions).play(cut_at))
    };
    assert_eq!(after("stop:b1", 15 * SECOND), 0);
    assert!(after("crash:b1", 15 * SECOND) > 80);
    assert_eq!(after("crash:b1", 40 * SECOND), 0);
}

#[test]
fn a_flush_for_each_write_costs_the_time_of_the_leader_and_of_the_followers() {
    let delay = |settings| metric(&three_brokers().set(settings).play(10 * SECOND), "latency_us");
    let cost = delay("flush.messages=1 disk.flush.ms=10") - delay("disk.flush.ms=10");
    assert!((19_000..25_000).contains(&cost), "{cost}");
}

#[test]
fn a_machine_without_power_closes_no_connection_until_it_is_back() {
    let noticed = |fault| {
        let actions = [(10 * SECOND, fault), (12 * SECOND, "heal"), (15 * SECOND, "start:b1")];
        let world = three_brokers()
            .set("replica.assignment=1:2:3")
            .actions(&actions)
            .play(16 * SECOND);
        let mut lost = world.trace().since(0).filter(|event| event.node == NodeId::Broker(2));
        let lost = lost.find(|event| {
            event.fact
                == Fact::ConnectionLost {
                    with: NodeId::Broker(1),
                }
        });
        lost.map(|event| event.at / SECOND)
    };
    assert_eq!([noticed("crash:b1"), noticed("power-cut:b1")], [Some(10), Some(15)]);
}

#[test]
fn committed_offsets_are_lost_too_but_not_the_metadata() {
    let committed = |settings: &str| {
        let actions = [
            (15 * SECOND, "rate:0"),
            (17 * SECOND, "stop:c1"),
            (20 * SECOND, "rack:a:power-cut"),
            (22 * SECOND, "rack:a:start"),
        ];
        let world = three_brokers()
            .set("racks=1 controllers=3 process.roles=broker,controller")
            .set(settings)
            .actions(&actions)
            .play(60 * SECOND);
        assert_eq!((metric(&world, "in_sync"), metric(&world, "lost")), (3, 0));
        world.first().view().partitions[0].progress.committed
    };
    assert_eq!(committed("flush.messages=1"), None);
    assert!(committed("log.flush.interval.messages=1") > Some(Offset(130)));
}

#[test]
fn an_action_on_a_rack_is_for_its_brokers() {
    let world = three_brokers()
        .set("brokers=4 racks=2")
        .actions(&[(5 * SECOND, "rack:b:power-cut"), (5 * SECOND, "rack:a:start")])
        .play(6 * SECOND);
    let off = world
        .first()
        .view()
        .brokers
        .into_iter()
        .map(|one| one.process == ProcessState::PoweredOff);
    assert_eq!(Vec::from_iter(off), [false, true, false, true]);
    assert_eq!(world.last_not_done().unwrap().why, "it runs already");
    let message = three_brokers().set("racks=2").at(5 * SECOND, "rack:c:crash").refusal();
    assert!(message.ends_with("there is no rack c, only a, b"));
    let message = three_brokers().at(5 * SECOND, "rack:a:crash").refusal();
    assert!(message.contains("the brokers have no rack"));
}
