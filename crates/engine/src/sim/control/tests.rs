//! Tests of commands in a whole world.

use crate::base::SECOND;
use crate::observe::{Metric, Readings};
use crate::setup::{Setting, Setup, parse_action, validate};
use crate::sim::World;

/// A world with the topic `orders` that has run for five seconds.
fn world(settings: &[(&str, &str)]) -> World {
    let mut setup = Setup::new(1, "orders");
    let common = [("own.keys", "anna,ben"), ("rate", "10"), ("partitions", "1")];
    for (name, value) in common.iter().chain(settings) {
        Setting::named(name).unwrap().apply(value, &mut setup).unwrap();
    }
    validate(&setup).unwrap();
    let mut world = World::new(&setup);
    world.run_until(5 * SECOND);
    world
}

/// Executes an action, and lets some seconds pass.
fn act(world: &mut World, action: &str, seconds: u64) {
    world.command(&parse_action(action).unwrap());
    world.run_until(world.now() + seconds * SECOND);
}

#[test]
fn a_commit_without_an_offset_is_refused() {
    let mut world = world(&[]);
    act(&mut world, "commit-offsets:billing:orders-0=3", 2);
    assert_eq!(world.refused_requests(), 0);
    act(&mut world, "commit-offsets:billing:orders-0", 2);
    assert_eq!(world.refused_requests(), 1);
}

#[test]
fn order_is_still_repaired_in_a_topic_that_is_created_again() {
    let mut world = world(&[("order.repair", "on")]);
    act(&mut world, "rate:0", 5);
    let merged = |world: &World| world.first().reads().merge_metrics(world.now());
    let before = merged(&world).unwrap();

    act(&mut world, "delete-topic:orders", 2);
    act(&mut world, "create-topic:orders:partitions=1,replication.factor=3", 20);
    act(&mut world, "rate:10", 10);
    let after = merged(&world).expect("the merge step is still there");
    assert!(after.released > before.released, "{after:?}");
    assert_eq!((after.held, after.given_up), (0, 0));
}

#[test]
fn a_transactional_id_that_waits_for_its_acl_is_set_although_the_script_is_held() {
    let mut world = world(&[("security.protocol", "SASL_SSL"), ("transactional.id", "shop")]);
    act(&mut world, "hold-script", 0);
    act(&mut world, "transactional-id:p1:other", 10);
    let (id, _) = world.producer(1).unwrap().transaction().unwrap();
    assert_eq!(&**id, "other");
}

/// Crashes the only replica of partition 0, and waits until the controller has noticed.
fn take_offline(world: &mut World) {
    let partition = world.first().topic_id().unwrap().partition_at(0);
    let leader = world.image().leader(partition).unwrap();
    act(world, &format!("crash:b{}", leader.0), 15);
    assert_eq!(world.image().leader(partition), None);
}

#[test]
fn the_lag_of_a_share_group_stays_while_its_partition_is_offline() {
    let mut world = world(&[
        ("replication.factor", "1"),
        ("share.groups", "workers:1"),
        ("share.auto.offset.reset", "earliest"),
        ("processing.ms", "20"),
    ]);
    act(&mut world, "rate:150", 25);
    take_offline(&mut world);
    let described = world.share_offsets("workers")[0].1.unwrap().lag;
    let measured = Metric::SHARE_LAG.read(world.first(), None, None);
    assert!(described > 1_000 && measured > 1_000, "{described} and {measured}");
}

#[test]
fn an_offline_partition_has_no_readings_of_its_leader() {
    let mut world = world(&[("replication.factor", "1")]);
    take_offline(&mut world);
    let mut readings = Readings::new(world.first());
    for name in ["log_end", "log_start", "local_start", "last_stable", "dirty"] {
        assert_eq!(
            readings.get(Metric::named(name).unwrap(), Some(0), None),
            None,
            "{name}"
        );
    }
}
