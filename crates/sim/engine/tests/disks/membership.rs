//! Brokers that are added and removed.

use super::three_brokers;
use partitura_engine::base::{BrokerId, SECOND};
use partitura_engine::sim::{ProcessState, World};
use partitura_harness::{metric, metrics};

/// The number of a topic's replicas on each broker.
fn replica_counts(world: &World, topic: &str) -> Vec<usize> {
    let (topic, _) = world.metadata().topic(topic).unwrap();
    let on = |broker| {
        let partitions = world.metadata().partitions_of(topic);
        partitions.filter(|(_, state)| state.replicas.contains(&broker)).count()
    };
    (1..=world.setup().brokers).map(BrokerId).map(on).collect()
}

#[test]
fn a_new_broker_gets_only_new_topics_until_a_reassignment() {
    let actions = [
        (5 * SECOND, "add-broker"),
        (9 * SECOND, "create-topic:new:partitions=4,replication.factor=3"),
        (20 * SECOND, "reassign-topic:1,2,3,4"),
    ];
    let mut world = three_brokers().set("partitions=4").actions(&actions).play(19 * SECOND);
    assert_eq!(
        (replica_counts(&world, "orders"), replica_counts(&world, "new")),
        (vec![4, 4, 4, 0], vec![3; 4])
    );
    assert_eq!(
        (metric(&world, "live_brokers"), metric(&world, "empty_brokers")),
        (4, 1)
    );
    world.run_until(30 * SECOND);
    assert_eq!(replica_counts(&world, "orders"), [3; 4]);
    assert_eq!(metrics(&world, ["lost", "reassigning", "under_replicated"]), [0; 3]);
}

#[test]
fn a_broker_leaves_only_without_replicas_and_a_rolling_restart_leaves_it_out() {
    let actions = [
        (5 * SECOND, "add-broker"),
        (6 * SECOND, "remove-broker:b1"),
        (9 * SECOND, "reassign-topic:2,3,4"),
        (12 * SECOND, "remove-broker:b1"),
        (13 * SECOND, "reassign-all:2,3,4"),
        (18 * SECOND, "remove-broker:b1"),
        (25 * SECOND, "rolling-restart"),
    ];
    let world = three_brokers().actions(&actions).play(90 * SECOND);
    let whys: Vec<&str> = world.not_done().iter().map(|one| &*one.why).collect();
    assert!(matches!(whys[..], [first, second] if first.contains("reassign them") && second.contains("own topics")));
    assert_eq!(world.first().view().brokers[0].process, ProcessState::Removed);
    assert!(!world.metadata().brokers.contains_key(&BrokerId(1)));
    assert!(world.rolling().unwrap().is_done);
    assert_eq!(metrics(&world, ["lost", "failed", "restarted_brokers"]), [0, 0, 3]);
}

#[test]
fn a_new_broker_joins_the_smallest_rack_unless_one_is_named() {
    let world = three_brokers()
        .set("racks=2")
        .actions(&[(2 * SECOND, "add-broker"), (3 * SECOND, "add-broker:x")])
        .play(7 * SECOND);
    let racks = world
        .metadata()
        .brokers
        .values()
        .map(|state| state.rack.as_deref().unwrap());
    assert_eq!(Vec::from_iter(racks), ["a", "b", "a", "b", "x"]);
}

#[test]
fn an_action_may_name_only_a_broker_that_is_there_or_is_added() {
    let message = three_brokers()
        .actions(&[(2 * SECOND, "add-broker"), (3 * SECOND, "crash:b5")])
        .refusal();
    assert!(message.ends_with("there is no b5, only b1 to b4"));
    let early = three_brokers()
        .actions(&[
            (2 * SECOND, "reassign-topic:2,3,4"),
            (2 * SECOND, "reassign-topic:2,3"),
            (3 * SECOND, "add-broker"),
        ])
        .play(4 * SECOND);
    assert_eq!(
        (early.refused_requests(), replica_counts(&early, "orders")),
        (2, vec![1, 1, 1, 0])
    );
}
