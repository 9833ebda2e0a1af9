//! Brokers that are added and removed.

use super::{SECOND, metric, play, refusal};
use partitura_engine::base::BrokerId;
use partitura_engine::sim::{ProcessState, World};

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
        (5, "add-broker"),
        (9, "create-topic:new:partitions=4,replication.factor=3"),
        (20, "reassign-topic:1,2,3,4"),
    ];
    let mut world = play("partitions=4", &actions, 19);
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
    assert_eq!(
        ["lost", "reassigning", "under_replicated"].map(|name| metric(&world, name)),
        [0; 3]
    );
}

#[test]
fn a_broker_leaves_only_without_replicas_and_a_rolling_restart_leaves_it_out() {
    let actions = [
        (5, "add-broker"),
        (6, "remove-broker:b1"),
        (9, "reassign-topic:2,3,4"),
        (12, "remove-broker:b1"),
        (13, "reassign-all:2,3,4"),
        (18, "remove-broker:b1"),
        (25, "rolling-restart"),
    ];
    let world = play("", &actions, 90);
    let whys: Vec<&str> = world.not_done().iter().map(|one| &*one.why).collect();
    assert!(matches!(whys[..], [first, second] if first.contains("reassign them") && second.contains("own topics")));
    assert_eq!(world.first().view().brokers[0].process, ProcessState::Removed);
    assert!(!world.metadata().brokers.contains_key(&BrokerId(1)));
    assert!(world.rolling().unwrap().is_done);
    assert_eq!(
        ["lost", "failed", "restarted_brokers"].map(|name| metric(&world, name)),
        [0, 0, 3]
    );
}

#[test]
fn a_new_broker_joins_the_smallest_rack_unless_one_is_named() {
    let world = play("racks=2", &[(2, "add-broker"), (3, "add-broker:x")], 7);
    let racks = world
        .metadata()
        .brokers
        .values()
        .map(|state| state.rack.as_deref().unwrap());
    assert_eq!(Vec::from_iter(racks), ["a", "b", "a", "b", "x"]);
}

#[test]
fn an_action_may_name_only_a_broker_that_is_there_or_is_added() {
    assert!(refusal("", &[(2, "add-broker"), (3, "crash:b5")]).ends_with("there is no b5, only b1 to b4"));
    let early = play(
        "",
        &[
            (2, "reassign-topic:2,3,4"),
            (2, "reassign-topic:2,3"),
            (3, "add-broker"),
        ],
        4,
    );
    assert_eq!(
        (early.refused_requests(), replica_counts(&early, "orders")),
        (2, vec![1, 1, 1, 0])
    );
}
