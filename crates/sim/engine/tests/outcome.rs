//! The outcome of a run. Each metric has a run in which it is above zero, and all metrics must add up.

use partitura_engine::apps::application::{CommitStrategy, FailurePolicy, Poison, PoisonTarget, RetryDelays};
use partitura_engine::base::{ErrorCode, MS, Micros, NodeId, SECOND};
use partitura_engine::setup::write_action;
use partitura_engine::sim::World;
use partitura_engine::trace::Fact;
use partitura_harness::TestSetup;
use std::collections::BTreeMap;

/// One partition, one producer and ten keys, with 200 records per second from 1 s on.
fn ten_keys() -> TestSetup {
    TestSetup::new(11, "orders")
        .set("partitions=1 producers=1 consumers=1 rate=200 own.keys=a,b,c,d,e,f,g,h,i,j")
        .set("start.producers.ms=1000 group.initial.rebalance.delay.ms=0")
}

/// The leader of partition 0 after 3 s.
fn leader(setup: &TestSetup) -> u8 {
    let world = setup.play(3 * SECOND);
    world.first().view().partitions[0].leader.expect("it has one").0
}

/// The slowest acknowledgement, computed from the events of each record.
fn slowest_by_events(world: &World) -> Micros {
    let mut sent: BTreeMap<(NodeId, u16), Vec<Micros>> = BTreeMap::new();
    let mut slowest = 0;
    for event in world.trace().since(0) {
        match event.fact {
            Fact::RecordSent { partition, .. } => {
                sent.entry((event.node, partition.index)).or_default().push(event.at);
            }
            Fact::BatchAcknowledged { partition, ordinal, .. } => {
                slowest = slowest.max(event.at - sent[&(event.node, partition.index)][ordinal as usize]);
            }
            _ => {}
        }
    }
    slowest
}

#[test]
fn the_slowest_acknowledgement_covers_all_records() {
    let few = ten_keys().set("rate=50 partitions=3 producers=2");
    let crash = format!("crash:b{}", leader(&few));
    let world = few.at(4 * SECOND, &crash).play(18 * SECOND);
    let slowest = world.first().writes().ledger.slowest_ack().expect("there are some");
    assert!(world.trace().get(1).is_some(), "all events are kept");
    assert_eq!(slowest.waited_us(), slowest_by_events(&world));
    assert!(slowest.waited_us() > 6 * SECOND);

    let many = ten_keys().set("rate=8000 consumers=0");
    let crash = format!("crash:b{}", leader(&many));
    let world = many.at(6 * SECOND, &crash).play(18 * SECOND);
    assert!(world.first().view().partitions[0].sent > 60_000);
    let slowest = world.first().writes().ledger.slowest_ack().expect("there are some");
    assert!(slowest.waited_us() > 6 * SECOND, "{slowest:?}");
    assert!((5_900_000..6_100_000).contains(&slowest.sent_us), "{slowest:?}");
}

#[test]
fn an_outage_lasts_from_the_crash_of_the_leader_until_the_next_leader_accepts_writes() {
    let setup = ten_keys();
    let crash = format!("crash:b{}", leader(&setup));
    let world = setup.at(5 * SECOND, &crash).play(20 * SECOND);
    let leads = |fact: &Fact| matches!(fact, Fact::BecameLeader { partition, .. } if Some(partition.topic) == world.first().topic_id());
    let next = world
        .trace()
        .since(0)
        .filter(|event| event.at > 5 * SECOND && leads(&event.fact));
    let outage = world.first().longest_outage(0).expect("there was one");
    assert_eq!(
        (outage.from_us, outage.until_us),
        (5 * SECOND, next.map(|event| event.at).next())
    );
    let lasts = setup
        .at(5 * SECOND, &crash)
        .play(8 * SECOND)
        .first()
        .longest_outage(0)
        .expect("it lasts");
    assert_eq!((lasts.lasted_us, lasts.until_us), (3 * SECOND, None));
    assert_eq!(setup.play(8 * SECOND).first().longest_outage(0), None);
}

#[test]
fn with_acks_all_a_partition_is_available_only_with_enough_running_replicas() {
    let two = [("replication.factor", "2"), ("min.insync.replicas", "2")];
    let all = ten_keys().settings(&two);
    let replicas = all.play(3 * SECOND).first().view().partitions[0].replicas.clone();
    let crash = format!("crash:b{}", replicas[1].0);
    let start = format!("start:b{}", replicas[1].0);
    let actions = [(5 * SECOND, &*crash), (20 * SECOND, &*start)];
    let outage = all
        .actions(&actions)
        .play(40 * SECOND)
        .first()
        .longest_outage(0)
        .expect("there was one");
    assert_eq!(outage.from_us, 5 * SECOND, "not only when it is fenced");
    assert!(outage.until_us.is_some_and(|until| until > 20 * SECOND), "{outage:?}");
    let leader_alone = ten_keys().settings(&[two[0], two[1], ("acks", "1")]);
    let world = leader_alone.actions(&actions).play(40 * SECOND);
    assert_eq!(world.first().longest_outage(0), None);
}

#[test]
fn records_skipped_by_auto_offset_reset_in_added_partitions_are_never_read() {
    let latest = ten_keys().settings(&[
        ("auto.offset.reset", "latest"),
        ("metadata.max.age.ms", "8000"),
        ("more.groups", "audit:1"),
        // The producers therefore refresh their metadata at 9 s and 17 s, and the groups at 12 s and 20 s.
        ("start.consumers.ms", "4000"),
    ]);
    let actions = [(13 * SECOND, "add-partitions:4"), (40 * SECOND, "rate:0")];
    let world = latest.actions(&actions).play(60 * SECOND);
    for group in world.first().group_reads() {
        let never = group.never_read;
        assert!(
            never.records > 0 && never.skipped_by_reset == never.records,
            "{group:?}"
        );
        assert!(
            group.partitions[1..].iter().any(|partition| partition.records > 0),
            "{group:?}"
        );
        assert_eq!(
            group.processed + never.records,
            world.trace().counters().sent,
            "{group:?}"
        );
    }
    let effects = world.first().effects();
    assert_eq!(effects.lost, world.first().group_reads()[0].never_read.records);
    let earliest = ten_keys().set("metadata.max.age.ms=8000");
    assert_eq!(earliest.actions(&actions).play(60 * SECOND).first().effects().lost, 0);
}

#[test]
fn a_share_group_does_not_read_records_from_before_its_start() {
    let late = ten_keys().set("share.groups=pick:1 start.consumers.ms=6000");
    let world = late.at(20 * SECOND, "rate:0").play(40 * SECOND);
    let groups = world.first().group_reads();
    let share = groups.iter().find(|group| group.is_share).expect("there is one");
    assert!(share.never_read.skipped_by_reset > 0, "{share:?}");
    assert_eq!(
        share.processed + share.never_read.records,
        world.trace().counters().sent
    );
}

#[test]
fn commands_without_effect_are_listed_with_their_reason() {
    let actions = [
        (5 * SECOND, "reassign:7:1,2"),
        (6 * SECOND, "add-partitions:1"),
        (7 * SECOND, "elect:preferred"),
        (8 * SECOND, "reset-offsets:readers:latest"),
        (9 * SECOND, "delete-group:nobody"),
        (10 * SECOND, "start:b2"),
        (11 * SECOND, "crash:c9"),
        (12 * SECOND, "add-partitions:2"),
    ];
    let world = ten_keys().actions(&actions).without_validation().play(20 * SECOND);
    let listed: Vec<(String, Option<ErrorCode>)> = world
        .not_done()
        .iter()
        .map(|not_done| (write_action(&not_done.command).unwrap(), not_done.error))
        .collect();
    let expected = [
        ("reassign:7:1,2", Some(ErrorCode::UnknownTopicOrPartition)),
        ("add-partitions:1", Some(ErrorCode::InvalidPartitions)),
        ("elect:preferred", Some(ErrorCode::ElectionNotNeeded)),
        ("reset-offsets:readers:latest", Some(ErrorCode::UnknownMemberId)),
        ("delete-group:nobody", Some(ErrorCode::GroupIdNotFound)),
        ("start:b2", None),
        ("crash:c9", None),
    ];
    assert_eq!(listed, expected.map(|(action, error)| (action.to_owned(), error)));
    assert_eq!((world.refused_requests(), world.actions_without_effect()), (5, 2));
    assert!(world.not_done().iter().all(|not_done| !not_done.why.is_empty()));
}

/// Checks that every acknowledged record has exactly one outcome: processed, dead letter, skipped, never
/// read, still unread, or lost.
fn outcomes_add_up(case: &str, world: &World) -> [u64; 6] {
    let ledger = world.first().ledger();
    let effects = world.first().effects();
    let counters = world.trace().counters();
    let waiting = world
        .first()
        .view()
        .partitions
        .iter()
        .map(|row| row.progress.waiting)
        .sum::<u64>();
    let retries = world.first().retries();
    let outcomes = [
        effects.applied,
        retries.dead + retries.in_retry(),
        world.first().reads().retries.skipped,
        effects.lost,
        waiting,
        ledger.outcomes.lost,
    ];
    let counted = (counters.sent, world.first().writes().acknowledged);
    assert_eq!(counted, (ledger.sent, ledger.acknowledged), "{case}");
    assert_eq!(ledger.outcomes.refused, 0, "{case}: what is refused may be stored");
    assert_eq!(
        outcomes.iter().sum::<u64>(),
        ledger.acknowledged,
        "{case}: {outcomes:?}"
    );
    outcomes
}

#[test]
fn every_acknowledged_record_has_one_outcome() {
    let stop = (10 * SECOND, "rate:0");
    let usual = ten_keys();
    outcomes_add_up("all is well", &usual.actions(&[stop]).play(30 * SECOND));

    let latest = ten_keys().set("auto.offset.reset=latest start.consumers.ms=4000");
    let outcomes = outcomes_add_up("a group that comes late", &latest.actions(&[stop]).play(30 * SECOND));
    assert!(outcomes[3] > 0);

    let slow = ten_keys().set("processing.ms=20");
    let outcomes = outcomes_add_up("a group that is slow", &slow.actions(&[stop]).play(20 * SECOND));
    assert!(outcomes[4] > 0);

    let hasty = ten_keys().set("acks=1");
    let leader = leader(&hasty);
    let others: Vec<String> = (1..=3).filter(|n| *n != leader).map(|n| format!("b{n}")).collect();
    let cut = format!("cut:b{leader}:{}", others.join(","));
    let crash = format!("crash:b{leader}");
    let actions = [(6 * SECOND, &*cut), (6_300 * MS, &*crash), (6_400 * MS, "rate:0")];
    let outcomes = outcomes_add_up("a leader that dies alone", &hasty.actions(&actions).play(60 * SECOND));
    assert!(outcomes[5] > 0);

    let mut failing = ten_keys();
    failing.groups[0].application.delays = RetryDelays::Listed(vec![200_000]);
    failing.groups[0].downstream.poison = vec![Poison {
        what: PoisonTarget::Key("a".to_owned()),
        crash: false,
    }];
    failing.groups[0].application.policy = FailurePolicy::RetryTopics;
    let outcomes = outcomes_add_up("dead letters", &failing.actions(&[stop]).play(30 * SECOND));
    assert!(outcomes[1] > 0);
    failing.groups[0].application.policy = FailurePolicy::Skip;
    let outcomes = outcomes_add_up("records passed over", &failing.actions(&[stop]).play(30 * SECOND));
    assert!(outcomes[2] > 0);

    let mut early = ten_keys().set("processing.ms=4 session.timeout.ms=6000");
    early.groups[0].application.commit = CommitStrategy::BeforeProcessing;
    let actions = [(5 * SECOND, "crash:c1"), (6 * SECOND, "start:c1"), stop];
    let outcomes = outcomes_add_up("commits before the work", &early.actions(&actions).play(40 * SECOND));
    assert!(outcomes[3] > 0);
}
