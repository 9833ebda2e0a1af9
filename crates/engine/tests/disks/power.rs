//! Power cuts, and the flushes that protect against them.

use super::{SECOND, metric, play, refusal};
use partitura_engine::base::NodeId;
use partitura_engine::sim::{ProcessState, World};
use partitura_engine::trace::Fact;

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

fn unflushed_at(second: u64, settings: &str) -> u32 {
    unflushed(&play(settings, &[(second, "power-cut:b1")], second))
}

#[test]
fn the_operating_system_writes_back_after_30_to_35_seconds() {
    assert!((280..=300).contains(&unflushed_at(30, "")));
    assert!((10..=60).contains(&unflushed_at(37, "")));
    assert!(unflushed_at(30, "vm.dirty_expire_centisecs=100 vm.dirty_writeback_centisecs=100") <= 21);
}

#[test]
fn a_power_cut_takes_only_what_kafka_has_not_flushed() {
    assert_eq!(unflushed_at(20, "flush.messages=1"), 0);
    assert_eq!(unflushed_at(20, "log.flush.interval.messages=1"), 0);
    assert!((1..50).contains(&unflushed_at(20, "flush.messages=50")));
    assert!(
        (1..=31).contains(&unflushed_at(20, "segment.ms=3000")),
        "a closed segment is flushed"
    );
    let by_hand = [
        (5, "alter-configs:topics/orders:flush.messages=1"),
        (20, "power-cut:b1"),
    ];
    assert_eq!(unflushed(&play("", &by_hand, 20)), 0);
}

#[test]
fn a_dynamic_default_of_the_brokers_flushes_each_write() {
    let actions = [
        (5, "alter-configs:brokers/:log.flush.interval.messages=1"),
        (20, "power-cut:b1"),
    ];
    assert_eq!(unflushed(&play("", &actions, 20)), 0);
}

#[test]
fn flush_ms_needs_the_flusher() {
    let flusher = "log.flush.scheduler.interval.ms=1000 log.initial.task.delay.ms=500";
    assert!((1..=11).contains(&unflushed_at(20, flusher)));
    assert!((21..=81).contains(&unflushed_at(20, &format!("{flusher} flush.ms=8000"))));
    assert!(refusal("flush.ms=1000", &[]).contains("until log.flush.scheduler.interval.ms"));
    let by_hand = [(5, "alter-configs:topics/orders:flush.ms=1000"), (20, "power-cut:b1")];
    assert!(
        unflushed(&play("", &by_hand, 20)) > 180,
        "Kafka accepts it, and never looks at it"
    );
}

#[test]
fn a_clean_shutdown_flushes_and_a_kill_leaves_that_to_the_operating_system() {
    let after = |end, cut_at| unflushed(&play("", &[(10, end), (cut_at, "power-cut:b1")], cut_at));
    assert_eq!(after("stop:b1", 15), 0);
    assert!(after("crash:b1", 15) > 80);
    assert_eq!(after("crash:b1", 40), 0);
}

#[test]
fn a_flush_for_each_write_costs_the_time_of_the_leader_and_of_the_followers() {
    let delay = |settings| metric(&play(settings, &[], 10), "latency_us");
    let cost = delay("flush.messages=1 disk.flush.ms=10") - delay("disk.flush.ms=10");
    assert!((19_000..25_000).contains(&cost), "{cost}");
}

#[test]
fn a_machine_without_power_closes_no_connection_until_it_is_back() {
    let noticed = |fault| {
        let actions = [(10, fault), (12, "heal"), (15, "start:b1")];
        let world = play("replica.assignment=1:2:3", &actions, 16);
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
            (15, "rate:0"),
            (17, "stop:c1"),
            (20, "rack:a:power-cut"),
            (22, "rack:a:start"),
        ];
        let world = play(
            &format!("racks=1 controllers=3 process.roles=broker,controller {settings}"),
            &actions,
            60,
        );
        assert_eq!((metric(&world, "in_sync"), metric(&world, "lost")), (3, 0));
        world.first().view().partitions[0].committed
    };
    assert_eq!(committed("flush.messages=1"), None);
    assert!(committed("log.flush.interval.messages=1") > Some(130));
}

#[test]
fn an_action_on_a_rack_is_for_its_brokers() {
    let world = play("brokers=4 racks=2", &[(5, "rack:b:power-cut"), (5, "rack:a:start")], 6);
    let off = world
        .first()
        .view()
        .brokers
        .into_iter()
        .map(|one| one.process == ProcessState::PoweredOff);
    assert_eq!(Vec::from_iter(off), [false, true, false, true]);
    assert_eq!(world.last_not_done().unwrap().why, "it runs already");
    assert!(refusal("racks=2", &[(5, "rack:c:crash")]).ends_with("there is no rack c, only a, b"));
    assert!(refusal("", &[(5, "rack:a:crash")]).contains("the brokers have no rack"));
}
