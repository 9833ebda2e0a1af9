//! Several groups on one topic, slow or stalled consumers, and changes of committed offsets.

use partitura_engine::apps::workload::Rate;
use partitura_engine::base::{ErrorCode, MS, NodeId, SECOND};
use partitura_engine::client::consumer::Protocol;
use partitura_engine::observe::GroupView;
use partitura_engine::observe::PartitionProgress;
use partitura_engine::setup::{check_command, parse_action, write_action};
use partitura_engine::sim::World;
use partitura_engine::trace::{Fact, MemberActivity, PositionWhy};
use partitura_harness::{TestSetup, metric};

/// Two consumers on four partitions. One record is sent every ten milliseconds.
fn two_consumers(seed: u64) -> TestSetup {
    let mut setup = TestSetup::new(seed, "orders");
    setup.groups[0].consumers = 2;
    setup.broker.groups.initial_rebalance_delay_us = 0;
    setup.broker.groups.min_session_timeout_us = 1_000_000;
    setup.groups[0].consumer.session_timeout_us = 2_000_000;
    setup.groups[0].consumer.heartbeat_interval_us = 500_000;
    setup.groups[0].consumer.max_poll_interval_us = 3_000_000;
    setup.groups[0].application.processing_us = 4_000;
    setup.topics[0].producers_start_us = 1_000_000;
    setup.topics[0].workload.keys = (1..=20).map(|number| format!("key-{number}")).collect();
    setup.topics[0].workload.rate = Rate {
        per_second: 100,
        bursts: Vec::new(),
    };
    setup
}

fn group(world: &World, name: &str) -> GroupView {
    let groups = world.first().view().groups;
    groups
        .into_iter()
        .find(|group| group.id == name)
        .expect("there is such a group")
}

fn committed(world: &World, name: &str) -> Vec<u64> {
    let partitions = group(world, name).partitions;
    partitions
        .iter()
        .map(|partition| partition.committed.map_or(0, |offset| offset.0))
        .collect()
}

fn happened(world: &World, is: impl Fn(&Fact) -> bool) -> bool {
    world.trace().since(0).any(|event| is(&event.fact))
}

#[test]
fn every_group_reads_all_records_and_only_the_main_one_is_counted() {
    let setup = two_consumers(1).set("more.groups=billing:3,audit:1:0.5");
    let world = setup.at(4 * SECOND, "rate:0").play(8 * SECOND);
    let writes = world.first().writes();
    let reads = world.first().reads();
    assert!(writes.sent > 200);
    assert_eq!(reads.processed, writes.sent);
    for name in ["billing", "audit"] {
        let further = group(&world, name);
        assert_eq!((further.processed, further.state), (writes.sent, "Stable"), "{name}");
        assert!(
            further
                .partitions
                .iter()
                .all(|partition| partition.committed_lag.unwrap() == 0 && partition.owner.is_some())
        );
    }
    assert_eq!(group(&world, "billing").member_list.len(), 3);
    assert_eq!(world.first().view().group.id, "readers");
    assert_eq!(world.first().view().groups.len(), 3);
    assert!(
        world
            .first()
            .view()
            .partitions
            .iter()
            .all(|row| row.progress.waiting == 0)
    );
}

#[test]
fn a_further_group_does_not_affect_the_metrics_of_the_main_group() {
    let alone = two_consumers(1).at(4 * SECOND, "rate:0").play(8 * SECOND);
    let setup = two_consumers(1).set("more.groups=billing:2");
    let beside = setup.at(4 * SECOND, "rate:0").play(8 * SECOND);
    let metrics = |world: &World| {
        let reads = world.first().reads();
        (
            reads.processed,
            reads.out_of_order,
            world.first().view().group.generation,
        )
    };
    assert_eq!(metrics(&alone), metrics(&beside));
}

#[test]
fn a_group_added_during_the_run_reads_from_the_beginning() {
    let actions = [
        (3 * SECOND, "group:billing:2"),
        (4 * SECOND, "rate:0"),
        (6 * SECOND, "group:billing:1"),
    ];
    let world = two_consumers(2).actions(&actions).play(9 * SECOND);
    let billing = group(&world, "billing");
    assert_eq!((billing.member_list.len(), billing.state), (1, "Stable"));
    assert_eq!(billing.processed, world.trace().counters().sent);
    assert_eq!(
        billing.member_list[0].consumer, 3,
        "consumers are numbered as they come"
    );
}

#[test]
fn a_stalled_consumer_stays_a_member_until_max_poll_interval_is_over() {
    let mut world = two_consumers(3)
        .actions(&[(3 * SECOND, "stall:c1"), (12 * SECOND, "go-on:c1")])
        .play(5_500 * MS);
    assert_eq!(world.first().view().group.members, 2, "its heartbeats go on");
    assert!(world.first().view().consumers[0].stalled);
    world.run_until(11 * SECOND);
    assert_eq!(world.first().view().group.members, 1, "max.poll.interval.ms is over");
    world.run_until(16 * SECOND);
    let owned: Vec<usize> = world
        .first()
        .view()
        .consumers
        .iter()
        .map(|consumer| consumer.owned.len())
        .collect();
    assert_eq!(owned, [2, 2], "it is back");
    let history = world.first().history().unwrap();
    assert!(
        history
            .past_activities()
            .any(|spell| spell.consumer == 1 && spell.activity == MemberActivity::Stalled)
    );
}

#[test]
fn a_slow_consumer_builds_up_lag_and_a_fast_one_does_not() {
    let world = two_consumers(4).at(2 * SECOND, "slow:c1:200").play(6 * SECOND);
    let consumers = world.first().view().consumers;
    let lags = [1, 2].map(|number| PartitionProgress::total_committed_lag(&world.first().progress_of_consumer(number)));
    assert!(lags[0] > 50 && lags[1] < 20, "{lags:?}");
    assert_eq!(consumers[0].slow_us, Some(200_000));
    let lagging = group(&world, "readers");
    let oldest = lagging
        .partitions
        .iter()
        .filter_map(|partition| partition.lag_us)
        .max()
        .unwrap();
    assert!(oldest > 1_000_000, "the oldest waits for more than a second: {oldest}");
}

#[test]
fn after_a_seek_committed_records_are_read_again() {
    let actions = [
        (4 * SECOND, "rate:0"),
        (6 * SECOND, "seek:c1:earliest"),
        (6 * SECOND, "seek:c2:3:2"),
    ];
    let world = two_consumers(5).actions(&actions).play(10 * SECOND);
    let writes = world.first().writes();
    let reads = world.first().reads();
    assert!(reads.processed > writes.sent, "some are processed again");
    assert!(
        world
            .first()
            .view()
            .group
            .partitions
            .iter()
            .all(|partition| partition.committed_lag.unwrap() == 0),
        "and committed again"
    );
    assert!(!happened(&world, |fact| matches!(fact, Fact::SeekRefused { .. })));
    for sought in [0, 2] {
        let is_seek =
            |fact: &Fact| matches!(*fact, Fact::PositionSet { offset, why: PositionWhy::Seek, .. } if offset == sought);
        assert!(happened(&world, is_seek), "the trace names the seek, and no reset");
    }
    let refused = two_consumers(5).at(5 * SECOND, "seek:c1:3:2").play(6 * SECOND);
    assert!(
        happened(&refused, |fact| matches!(fact, Fact::SeekRefused { partition: 3 })),
        "c2 has it"
    );
}

#[test]
fn the_offsets_of_a_group_with_members_cannot_be_reset() {
    let world = two_consumers(6)
        .at(4 * SECOND, "reset-offsets:readers:earliest")
        .play(5 * SECOND);
    let refused = |fact: &Fact| {
        matches!(
            fact,
            Fact::OffsetResetRefused {
                error: ErrorCode::UnknownMemberId,
                ..
            }
        )
    };
    assert!(happened(&world, refused));
    assert!(!happened(&world, |fact| matches!(fact, Fact::OffsetsReset { .. })));
}

#[test]
fn an_empty_group_can_be_reset_to_the_beginning_to_an_offset_and_to_a_time() {
    let empty = [(4 * SECOND, "rate:0"), (6 * SECOND, "consumers:0")];
    let reset = |to: &'static str| {
        let mut actions = empty.to_vec();
        actions.push((8 * SECOND, to));
        two_consumers(7).actions(&actions).play(9 * SECOND)
    };
    let ends: Vec<u64> = group(&reset("heal"), "readers")
        .partitions
        .iter()
        .filter_map(|partition| Some(partition.end?.0))
        .collect();
    assert_eq!(committed(&reset("reset-offsets:readers:earliest"), "readers"), [0; 4]);
    assert_eq!(committed(&reset("reset-offsets:readers:latest"), "readers"), ends);
    let to_offset = committed(&reset("reset-offsets:readers:1:7"), "readers");
    assert_eq!(to_offset, [ends[0], 7, ends[2], ends[3]]);
    let beyond = committed(&reset("reset-offsets:readers:1:99999"), "readers");
    assert_eq!(beyond, ends, "the tool moves it to the end");
    let to_time = committed(&reset("reset-offsets:readers:time:3000"), "readers");
    assert!(
        to_time.iter().zip(&ends).all(|(at, end)| at < end) && to_time.iter().sum::<u64>() > 50,
        "{to_time:?}"
    );
}

#[test]
fn a_group_reset_to_the_beginning_reads_everything_again() {
    let actions = [
        (4 * SECOND, "rate:0"),
        (6 * SECOND, "consumers:0"),
        (8 * SECOND, "reset-offsets:readers:earliest"),
        (9 * SECOND, "consumers:1"),
    ];
    let world = two_consumers(8).actions(&actions).play(16 * SECOND);
    let writes = world.first().writes();
    let reads = world.first().reads();
    assert_eq!(reads.processed, 2 * writes.sent);
}

#[test]
fn a_deleted_group_is_dead_and_later_starts_from_scratch() {
    let empty = [
        (4 * SECOND, "rate:0"),
        (6 * SECOND, "consumers:0"),
        (8 * SECOND, "delete-group:readers"),
    ];
    let dead = two_consumers(8).actions(&empty).play(9 * SECOND);
    assert_eq!(group(&dead, "readers").state, "Dead");
    assert!(
        group(&dead, "readers")
            .partitions
            .iter()
            .all(|partition| partition.committed.is_none())
    );
    let mut again = empty.to_vec();
    again.push((9 * SECOND, "consumers:1"));
    let again = two_consumers(8).actions(&again).play(16 * SECOND);
    let writes = again.first().writes();
    let reads = again.first().reads();
    assert_eq!(reads.processed, 2 * writes.sent, "auto.offset.reset is earliest here");
    let view = group(&again, "readers");
    assert_eq!((view.state, view.generation), ("Stable", 1));
}

#[test]
fn a_group_with_members_or_an_unknown_group_cannot_be_deleted() {
    let refused = |name: &'static str, why: ErrorCode| {
        let world = two_consumers(6).at(4 * SECOND, name).play(5 * SECOND);
        happened(
            &world,
            |fact| matches!(fact, Fact::GroupDeletionRefused { error, .. } if *error == why),
        )
    };
    assert!(refused("delete-group:readers", ErrorCode::NonEmptyGroup));
    assert!(refused("delete-group:nobody", ErrorCode::GroupIdNotFound));
}

#[test]
fn a_rebalance_is_recorded_with_its_reason_and_cost() {
    let world = two_consumers(9).at(4 * SECOND, "crash:c1").play(9 * SECOND);
    let history = world.first().history().unwrap();
    let last = history.rebalances().last().unwrap();
    let reason = world.trace().get(last.reason).unwrap();
    let removed = Fact::MemberRemoved {
        has_successor: false,
        consumer: NodeId::Consumer(1),
    };
    assert_eq!(reason.fact, removed);
    assert_eq!((last.members, last.moved), (1, 2));
    let unowned = metric(&world, "unowned_ms");
    assert!(
        (1_400..2_600).contains(&unowned),
        "from the crash to the new owner: {unowned}"
    );
}

#[test]
fn a_group_reads_its_other_topics_while_one_is_deleted() {
    for protocol in [Protocol::Classic, Protocol::Consumer] {
        // The consumers keep their session.timeout.ms, which a user cannot set with the consumer protocol.
        let mut setup = two_consumers(1).without_validation();
        setup.topics.add("refunds").workload.rate.per_second = 0;
        setup.broker.groups.consumer_heartbeat_interval_us = 500_000;
        let group = &mut setup.groups[0];
        (group.consumer.protocol, group.consumer.topics) = (protocol, vec!["orders".into(), "refunds".into()]);
        let actions = [
            (3 * SECOND, "delete-topic:refunds"),
            (8 * SECOND, "create-topic:refunds:partitions=2"),
        ];
        let mut world = setup.actions(&actions).play(7_900 * MS);
        assert!(world.first().reads().processed > 650, "{protocol:?}");
        world.run_until(14 * SECOND);
        let (again, _) = world.authoritative_image().topic("refunds").unwrap();
        let is_assigned =
            |fact: &Fact| matches!(fact, Fact::PartitionAssigned { partition, .. } if partition.topic == again);
        assert!(happened(&world, is_assigned), "{protocol:?}");
    }
}

#[test]
fn the_actions_of_these_tests_are_valid_and_are_written_as_they_were_read() {
    let actions = "rate:0 group:billing:2 group:billing:1 stall:c1 go-on:c1 slow:c1:200 seek:c1:earliest seek:c2:3:2 \
        seek:c1:3:2 reset-offsets:readers:earliest consumers:0 heal reset-offsets:readers:latest \
        reset-offsets:readers:1:7 reset-offsets:readers:1:99999 reset-offsets:readers:time:3000 \
        consumers:1 delete-group:readers delete-group:nobody crash:c1 delete-topic:refunds \
        create-topic:refunds:partitions=2";
    for action in actions.split(' ') {
        let command = parse_action(action).unwrap();
        check_command(&command).unwrap();
        assert_eq!(write_action(&command).as_deref(), Some(action));
    }
}
