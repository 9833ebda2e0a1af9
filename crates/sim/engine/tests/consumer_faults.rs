//! Consumers that fail: the effects on the group, repeated records, and the return of the consumer.

use partitura_engine::apps::workload::Rate;
use partitura_engine::base::{ErrorCode, MS, Micros, NodeId, SECOND};
use partitura_engine::observe::ConsumerView;
use partitura_engine::sim::{ProcessState, World};
use partitura_engine::trace::{Event, Fact, GroupStateName};
use partitura_harness::{TestSetup, act};
use std::collections::BTreeMap;

const C1: NodeId = NodeId::Consumer(1);
const C2: NodeId = NodeId::Consumer(2);

/// Two consumers on four partitions. Each has a few unprocessed records at any moment.
fn two_consumers(seed: u64) -> TestSetup {
    let mut setup = TestSetup::new(seed, "orders");
    setup.groups[0].consumers = 2;
    setup.broker.groups.initial_rebalance_delay_us = 0;
    setup.broker.groups.min_session_timeout_us = 1_000_000;
    setup.groups[0].consumer.session_timeout_us = 2_000_000;
    setup.groups[0].consumer.heartbeat_interval_us = 500_000;
    setup.groups[0].application.processing_us = 4_000;
    setup.topics[0].producers_start_us = 1_000_000;
    setup.topics[0].workload.keys = (1..=20).map(|number| format!("key-{number}")).collect();
    setup.topics[0].workload.rate = Rate {
        per_second: 100,
        bursts: Vec::new(),
    };
    setup
}

fn first(world: &World, is: impl Fn(&Event) -> bool) -> Event {
    *world.trace().since(0).find(|event| is(event)).expect("it happened")
}

fn consumer(world: &World, node: NodeId) -> ConsumerView {
    let views = world.first().view().consumers;
    views.into_iter().find(|view| view.node == node).expect("it is shown")
}

/// The number of times that each record was processed.
fn times_processed(world: &World) -> BTreeMap<(u16, u64), u32> {
    let mut times = BTreeMap::new();
    for event in world.trace().since(0) {
        if let Fact::RecordProcessed { partition, offset, .. } = event.fact {
            *times.entry((partition.index, offset.0)).or_default() += 1;
        }
    }
    times
}

#[test]
fn the_remaining_consumers_take_over_after_a_dead_consumers_session_timeout() {
    let world = two_consumers(1).at(4 * SECOND, "crash:c1").play(9 * SECOND);
    let removed = first(&world, |event| {
        matches!(event.fact, Fact::MemberRemoved { consumer: C1, .. })
    });
    let silence_us = removed.at - 4_000_000;
    assert!(
        (1_400_000..=2_010_000).contains(&silence_us),
        "a session after its last heartbeat: {silence_us}"
    );
    let dead = consumer(&world, C1);
    let heir = consumer(&world, C2);
    assert_eq!(
        (dead.process, dead.state, dead.owned.len()),
        (ProcessState::Crashed, "crashed", 0)
    );
    assert_eq!(heir.owned.len(), 4);
    let later = world
        .trace()
        .since(0)
        .filter(|event| event.node == C1 && event.at > 4_000_000);
    assert_eq!(later.count(), 0, "who is dead does nothing");
}

#[test]
fn processed_but_uncommitted_records_are_processed_again() {
    let mut setup = two_consumers(1);
    setup.groups[0].application.processing_us = 25_000;
    let world = setup.at(4_000_500, "crash:c1").play(9 * SECOND);
    let times = times_processed(&world);
    let again = times.values().filter(|times| **times > 1).count();
    assert!((1..=50).contains(&again), "what c1 had in hand: {again}");
    let gap = times
        .keys()
        .zip(times.keys().skip(1))
        .find(|((p, o), (q, r))| p == q && r - o > 1);
    assert_eq!(gap, None, "and nothing is left out");
}

#[test]
fn a_restarted_consumer_joins_as_a_new_member_with_its_old_number() {
    let world = two_consumers(2)
        .actions(&[(4 * SECOND, "crash:c1"), (4_100 * MS, "start:c1")])
        .play(9 * SECOND);
    assert_eq!(
        world.first().view().group.members,
        2,
        "the session of its former life has ended"
    );
    let back = consumer(&world, C1);
    assert_eq!((back.process, back.owned.len()), (ProcessState::Running, 2));
    assert_eq!(consumer(&world, C2).owned.len(), 2);
}

#[test]
fn a_stopped_consumer_commits_and_leaves_so_nothing_is_repeated() {
    let world = two_consumers(3).at(4 * SECOND, "stop:c1").play(6 * SECOND);
    let stopped = first(&world, |event| event.node == C1 && event.fact == Fact::ProcessStopped);
    assert!(stopped.at < 4_050_000, "it does not wait for anybody: {}", stopped.at);
    assert!(
        !world
            .trace()
            .since(0)
            .any(|event| matches!(event.fact, Fact::MemberRemoved { .. }))
    );
    assert!(times_processed(&world).values().all(|times| *times == 1));
    assert_eq!(
        consumer(&world, C1).process,
        ProcessState::Stopped,
        "it is shown: it could be started again"
    );
    assert_eq!(consumer(&world, C2).owned.len(), 4);
}

#[test]
fn a_paused_consumer_loses_its_partitions_and_rejoins_when_it_resumes() {
    let actions = [(4 * SECOND, "pause:c1"), (8 * SECOND, "resume:c1")];
    let mut world = two_consumers(4).actions(&actions).play(7_900 * MS);
    assert_eq!(consumer(&world, C2).owned.len(), 4, "its session has ended");
    let still = consumer(&world, C1);
    assert_eq!((still.process, still.state), (ProcessState::Paused, "paused"));
    assert_eq!(still.owned.len(), 2, "it does not know yet");
    let between = |event: &&Event| event.node == C1 && (4_000_001..8_000_000).contains(&event.at);
    assert_eq!(world.trace().since(0).filter(between).count(), 0);
    world.run_until(12 * SECOND);
    assert_eq!([C1, C2].map(|node| consumer(&world, node).owned.len()), [2, 2]);
}

#[test]
fn a_closed_consumer_is_hidden_until_it_is_started_again() {
    let actions = [(4 * SECOND, "consumers:1"), (6 * SECOND, "start:c2")];
    let mut world = two_consumers(5).actions(&actions).play(5 * SECOND);
    assert_eq!(world.first().view().consumers.len(), 1);
    world.run_until(9 * SECOND);
    assert_eq!(consumer(&world, C2).owned.len(), 2);
    act(&mut world, "consumers:3");
    world.run_until(12 * SECOND);
    let owned: Vec<usize> = world
        .first()
        .view()
        .consumers
        .iter()
        .map(|view| view.owned.len())
        .collect();
    assert_eq!(owned, [2, 1, 1], "c2 counts again, and one more has come");
}

#[test]
fn a_consumer_killed_before_its_start_time_does_not_start() {
    let mut setup = two_consumers(6);
    setup.groups[0].consumers_start_us = 2_000_000;
    let mut world = setup
        .actions(&[(SECOND, "crash:c1"), (5 * SECOND, "start:c1")])
        .play(4_900 * MS);
    assert_eq!(world.first().view().group.members, 1);
    world.run_until(8 * SECOND);
    assert_eq!(world.first().view().group.members, 2);
}

/// The usual setup, with its consumers as static members (`group.instance.id`).
fn workers(seed: u64) -> TestSetup {
    let mut setup = two_consumers(seed);
    setup.groups[0].consumer.instance_id = "worker".into();
    setup
}

fn rebalances_after(world: &World, at: Micros) -> usize {
    let begins = |event: &&Event| {
        matches!(
            event.fact,
            Fact::GroupState {
                state: GroupStateName::PreparingRebalance,
                ..
            }
        )
    };
    let events = world.trace().since(0).filter(begins);
    events.filter(|event| event.at > at).count()
}

#[test]
fn a_static_member_that_returns_within_its_session_keeps_its_partitions_without_a_rebalance() {
    let mut before = workers(7).play(4 * SECOND);
    let had = consumer(&before, C1).owned;
    let had: Vec<u16> = had.iter().map(|owned| owned.partition).collect();
    for (gone, back) in [("crash:c1", "start:c1"), ("stop:c1", "start:c1")] {
        let world = workers(7)
            .actions(&[(4 * SECOND, gone), (4_700 * MS, back)])
            .play(9 * SECOND);
        assert_eq!(rebalances_after(&world, 4 * SECOND), 0, "{gone}");
        let owned: Vec<u16> = consumer(&world, C1).owned.iter().map(|owned| owned.partition).collect();
        assert_eq!(owned, had, "{gone}");
        let stopped = |event: &&Event| event.node == C2 && matches!(event.fact, Fact::PartitionRevoked { .. });
        assert_eq!(
            world
                .trace()
                .since(0)
                .filter(stopped)
                .filter(|event| event.at > 4_000_000)
                .count(),
            0
        );
        assert_eq!(world.first().view().group.members, 2);
        let processed = first(&world, |event| {
            event.node == C1 && event.at > 4_700_000 && matches!(event.fact, Fact::RecordProcessed { .. })
        });
        assert!(processed.at < 5_500_000, "it reads on at once: {}", processed.at);
    }
    before.run_until(9 * SECOND);
    assert_eq!(consumer(&before, C1).owned.len(), had.len());
}

#[test]
fn a_dynamic_member_that_returns_as_quickly_causes_a_rebalance() {
    let world = two_consumers(7)
        .actions(&[(4 * SECOND, "crash:c1"), (4_700 * MS, "start:c1")])
        .play(9 * SECOND);
    assert!(rebalances_after(&world, 4 * SECOND) > 0);
}

#[test]
fn a_static_member_that_does_not_return_in_time_is_removed() {
    let world = workers(7).at(4 * SECOND, "stop:c1").play(9 * SECOND);
    let removed = first(&world, |event| {
        matches!(event.fact, Fact::MemberRemoved { consumer: C1, .. })
    });
    assert!(removed.at > 5_400_000, "close() says no good bye: {}", removed.at);
    assert_eq!(consumer(&world, C2).owned.len(), 4);
}

/// Kafka's consumer treats `UNRELEASED_INSTANCE_ID` as fatal (`AbstractHeartbeatRequestManager.onErrorResponse`).
#[test]
fn under_kip_848_a_crashed_static_member_cannot_rejoin_before_its_session_timeout() {
    let mut setup = workers(8);
    setup.topics[0].workload.rate.per_second = 10;
    let setup = setup.set("group.protocol=consumer group.consumer.session.timeout.ms=45000");
    // The consumers keep their session.timeout.ms, which a user cannot set with this protocol.
    let setup = setup.without_validation();
    let actions = [
        (20 * SECOND, "crash:c1"),
        (25 * SECOND, "start:c1"),
        (80 * SECOND, "start:c1"),
    ];
    let mut world = setup.actions(&actions).play(40 * SECOND);
    let refused = |event: &Event| {
        let error = ErrorCode::UnreleasedInstanceId;
        event.node == C1 && matches!(event.fact, Fact::CoordinatorRefused { error: told, .. } if told == error)
    };
    assert!(first(&world, refused).at < 26_000_000);
    assert_eq!(consumer(&world, C1).process, ProcessState::Stopped, "poll() has thrown");
    assert_eq!(consumer(&world, C2).owned.len(), 2, "what c1 had lies idle");
    world.run_until(79 * SECOND);
    assert_eq!(consumer(&world, C2).owned.len(), 4);
    world.run_until(100 * SECOND);
    assert_eq!([C1, C2].map(|node| consumer(&world, node).owned.len()), [2, 2]);
}

#[test]
fn under_kip_848_a_static_member_that_leaves_temporarily_keeps_its_partitions() {
    let setup = workers(9).set("group.protocol=consumer").without_validation();
    let actions = [(20 * SECOND, "stop:c1"), (25 * SECOND, "start:c1")];
    let world = setup.actions(&actions).play(40 * SECOND);
    let bumped = |event: &&Event| matches!(event.fact, Fact::GroupEpochBumped { .. }) && event.at > 20_000_000;
    assert_eq!(world.trace().since(0).filter(bumped).count(), 0);
    assert_eq!([C1, C2].map(|node| consumer(&world, node).owned.len()), [2, 2]);
}

#[test]
fn the_lag_is_not_that_of_a_paused_former_member() {
    let setup = two_consumers(5).at(4 * SECOND, "pause:c1").at(20 * SECOND, "crash:c2");
    let world = setup.play(20 * SECOND + 100 * MS);
    for row in world.first().progress() {
        assert_ne!(row.owner, Some(1));
        // The group commits every 5 s, and each partition gets about 25 records a second.
        assert!(row.waiting < 250, "{row:?}");
    }
}
