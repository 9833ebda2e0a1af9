//! An administrator resets offsets while brokers fail.

use partitura_engine::base::{ErrorCode, SECOND};
use partitura_engine::sim::World;
use partitura_harness::{TestSetup, act};

fn committed(world: &World) -> u64 {
    world
        .first()
        .view()
        .group
        .partitions
        .iter()
        .map(|partition| partition.committed.unwrap().0)
        .sum()
}

/// A run at 12 s, whose group has read some records and is empty now.
fn with_empty_group() -> World {
    let mut world = TestSetup::new(3, "orders")
        .set("own.keys=a,b,c,d,e,f,g,h rate=20")
        .play(10 * SECOND);
    act(&mut world, "consumers:0");
    world.run_until(12 * SECOND);
    assert!(committed(&world) > 100);
    world
}

#[test]
fn a_reset_finds_the_next_coordinator_and_the_next_leaders() {
    for fault in ["crash:b1", "crash:b2", "crash:b3", "pause:b1", "pause:b2", "pause:b3"] {
        let mut world = with_empty_group();
        act(&mut world, fault);
        act(&mut world, "reset-offsets:readers:earliest");
        world.run_until(75 * SECOND);
        act(&mut world, &fault.replace("crash", "start").replace("pause", "resume"));
        world.run_until(80 * SECOND);
        assert_eq!((world.not_done(), committed(&world)), (&[][..], 0), "{fault}");
    }
}

#[test]
fn each_call_gives_up_after_a_minute_without_brokers() {
    let mut world = with_empty_group();
    for action in [
        "crash:b1",
        "crash:b2",
        "crash:b3",
        "reset-offsets:readers:latest",
        "delete-group:readers",
    ] {
        act(&mut world, action);
    }
    world.run_until(140 * SECOND);
    let refused: Vec<_> = world.not_done().iter().map(|one| (one.at_us, one.error)).collect();
    assert_eq!(
        refused,
        [72, 132].map(|second| (second * SECOND, Some(ErrorCode::RequestTimedOut)))
    );
}

#[test]
fn calls_take_effect_in_their_order() {
    let mut world = with_empty_group();
    act(&mut world, "reset-offsets:readers:latest");
    act(&mut world, "reset-offsets:readers:earliest");
    world.run_until(13 * SECOND);
    assert_eq!((world.refused_requests(), committed(&world)), (0, 0));
}
