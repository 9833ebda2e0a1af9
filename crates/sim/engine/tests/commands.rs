//! Commands in rare situations: without a field, on a topic that is created again, or on an offline partition.

use partitura_engine::base::SECOND;
use partitura_engine::observe::{Metric, Readings};
use partitura_engine::sim::World;
use partitura_harness::{TestSetup, act, act_at, metric};

fn two_keys() -> TestSetup {
    TestSetup::new(1, "orders").set("own.keys=anna,ben rate=10 partitions=1")
}

/// Crashes the only replica of partition 0, and waits until the controller has noticed.
fn take_offline(world: &mut World) {
    let partition = world.first().topic_id().unwrap().partition_at(0);
    let leader = world.metadata().leader(partition).unwrap();
    act(world, &format!("crash:b{}", leader.0));
    world.run_until(world.now() + 15 * SECOND);
    assert_eq!(world.metadata().leader(partition), None);
}

#[test]
fn a_commit_without_an_offset_is_refused() {
    let mut world = two_keys()
        .at(5 * SECOND, "commit-offsets:billing:orders-0=3")
        .play(7 * SECOND);
    assert_eq!(world.refused_requests(), 0);
    act(&mut world, "commit-offsets:billing:orders-0");
    world.run_until(9 * SECOND);
    assert_eq!(world.refused_requests(), 1);
}

#[test]
fn order_is_still_repaired_in_a_topic_that_is_created_again() {
    let mut world = two_keys()
        .set("order.repair=on")
        .at(5 * SECOND, "rate:0")
        .play(10 * SECOND);
    let merged = |world: &World| world.first().reads().merge_metrics(world.now());
    let before = merged(&world).unwrap();

    act(&mut world, "delete-topic:orders");
    act_at(
        &mut world,
        12 * SECOND,
        "create-topic:orders:partitions=1,replication.factor=3",
    );
    act_at(&mut world, 32 * SECOND, "rate:10");
    world.run_until(42 * SECOND);
    let after = merged(&world).expect("the merge step is still there");
    assert!(after.released > before.released, "{after:?}");
    assert_eq!((after.held, after.given_up), (0, 0));
}

#[test]
fn a_transactional_id_that_waits_for_its_acl_is_set_although_the_script_is_held() {
    let mut world = two_keys()
        .set("security.protocol=SASL_SSL transactional.id=shop")
        .play(5 * SECOND);
    act(&mut world, "hold-script");
    act(&mut world, "transactional-id:p1:other");
    world.run_until(15 * SECOND);
    let (id, _) = world.producer(1).unwrap().transaction().unwrap();
    assert_eq!(&**id, "other");
}

#[test]
fn the_lag_of_a_share_group_stays_while_its_partition_is_offline() {
    let mut world = two_keys()
        .set("replication.factor=1 share.groups=workers:1 share.auto.offset.reset=earliest processing.ms=20")
        .at(5 * SECOND, "rate:150")
        .play(30 * SECOND);
    take_offline(&mut world);
    let described = world.share_offsets("workers")[0].1.unwrap().lag;
    let measured = metric(&world, "share_lag");
    assert!(described > 1_000 && measured > 1_000, "{described} and {measured}");
}

#[test]
fn an_offline_partition_has_no_readings_of_its_leader() {
    let mut world = two_keys().set("replication.factor=1").play(5 * SECOND);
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
