//! Compares the ledger with runs whose outcome is known.

use partitura_engine::apps::workload::Rate;
use partitura_engine::base::{MS, Micros, NodeId, NodeSet, SECOND};
use partitura_engine::command::ProcessFault;
use partitura_engine::sim::Command;
use partitura_engine::trace::{Fact, LedgerColumn};
use partitura_engine::wire::Acks;
use partitura_harness::TestSetup;

fn one_producer(acks: Acks) -> TestSetup {
    let mut setup = TestSetup::new(11, "orders");
    setup.topics[0].partitions = 1;
    setup.topics[0].producers = 1;
    setup.groups[0].consumers = 0;
    setup.topics[0].producer.acks = acks;
    setup.topics[0].workload.keys = vec!["a".to_owned(), "b".to_owned()];
    setup.topics[0].workload.rate = Rate {
        per_second: 200,
        bursts: Vec::new(),
    };
    setup.topics[0].producers_start_us = 1_000_000;
    setup
}

fn leader(setup: &TestSetup) -> NodeId {
    let world = setup.play(3 * SECOND);
    NodeId::from(world.first().view().partitions[0].leader.expect("it has one"))
}

fn process(at: Micros, node: NodeId, fault: ProcessFault) -> (Micros, Command) {
    (at, Command::Process { node, fault })
}

#[test]
fn without_faults_every_record_is_acknowledged_and_none_is_lost_or_duplicated() {
    for acks in [Acks::None, Acks::Leader, Acks::All] {
        let mut world = one_producer(acks).play(4 * SECOND);
        let under_way = world.first().ledger();
        assert_eq!(
            (under_way.outcomes.lost, under_way.outcomes.stored_twice),
            (0, 0),
            "{acks:?}"
        );
        world.command(&Command::Rate(0));
        world.run_until(6 * SECOND);
        let metrics = world.first().ledger();
        assert!(metrics.sent > 500);
        assert_eq!(metrics.acknowledged, metrics.sent, "{acks:?}");
        let rest = (
            metrics.outcomes.refused,
            metrics.retried,
            metrics.outcomes.stored_twice,
            metrics.outcomes.lost,
        );
        assert_eq!(rest, (0, 0, 0, 0), "{acks:?}");
    }
}

#[test]
fn a_ledger_line_names_its_record_its_place_and_its_cause() {
    let world = one_producer(Acks::All).play(4 * SECOND);
    let lines = world.first().ledger_lines(LedgerColumn::Acknowledged, 20);
    assert_eq!(lines.len(), 20);
    for line in lines {
        let record = world
            .first()
            .record_at(line.partition, line.offset.expect("it is stored"))
            .expect("there");
        assert_eq!((record.subject, record.sequence), (line.subject, line.sequence));
        assert_eq!(record.sent_us, line.sent_us);
        assert!(record.acknowledged);
        let event = world.trace().get(line.event).expect("it is kept");
        assert!(matches!(event.fact, Fact::BatchAcknowledged { .. }));
    }
    assert_eq!(world.first().ledger_lines(LedgerColumn::Lost, 20), []);
}

#[test]
fn acks_1_loses_records_that_only_the_dead_leader_had_and_the_election_is_the_cause() {
    let mut setup = one_producer(Acks::Leader);
    let leader = leader(&setup);
    // The leader accepts records that do not reach the followers, and crashes.
    let followers: NodeSet = (1..=3).map(NodeId::Broker).filter(|node| *node != leader).collect();
    let cut = Command::Cut {
        from: followers,
        to: NodeSet::only(leader),
        both_ways: true,
    };
    setup.commands = vec![(4_000_000, cut), process(4_300_000, leader, ProcessFault::Crash)];
    let mut world = setup.play(4_400 * MS);
    assert_eq!(world.first().ledger().outcomes.lost, 0, "nobody else leads yet");
    world.run_until(30 * SECOND);
    let metrics = world.first().ledger();
    assert!(metrics.outcomes.lost > 20, "{metrics:?}");
    let lost = world.first().ledger_lines(LedgerColumn::Lost, 1_000);
    assert_eq!(lost.len() as u64, metrics.outcomes.lost);
    for line in lost {
        assert_eq!(line.offset, None);
        let election = world.trace().get(line.event).expect("it is kept");
        assert!(matches!(election.fact, Fact::LeaderElected { .. }), "{election:?}");
    }
}

#[test]
fn a_lost_response_causes_a_duplicate_only_without_idempotence() {
    for (idempotent, duplicates) in [(false, true), (true, false)] {
        let mut setup = one_producer(Acks::All);
        setup.topics[0].producer.enable_idempotence = idempotent;
        setup.topics[0].producer.request_timeout_us = 1_000_000;
        let leader = leader(&setup);
        let cut = Command::Cut {
            from: NodeSet::only(leader),
            to: NodeSet::only(NodeId::Producer(1)),
            both_ways: false,
        };
        setup.commands = vec![
            (4_000_000, cut),
            (4_500_000, Command::Heal),
            (4_600_000, Command::Rate(0)),
        ];
        setup.commands[1].0 = 6_000_000;
        let world = setup.play(20 * SECOND);
        let metrics = world.first().ledger();
        assert!(metrics.retried > 0, "{metrics:?}");
        assert_eq!(metrics.outcomes.stored_twice > 0, duplicates, "{metrics:?}");
        let lines = world.first().ledger_lines(LedgerColumn::StoredTwice, 10_000);
        assert_eq!(lines.len() as u64, metrics.outcomes.stored_twice);
        assert_eq!((metrics.outcomes.lost, metrics.acknowledged), (0, metrics.sent));
    }
}

#[test]
fn with_acks_0_a_record_that_waits_for_the_leader_is_not_lost() {
    let setup = one_producer(Acks::None);
    let leader = leader(&setup);
    let delays = [
        (format!("slow-disk:{leader}:1000"), format!("slow-disk:{leader}:off")),
        (format!("pause:{leader}"), format!("resume:{leader}")),
        (format!("cut:{leader}:p1"), "heal".to_owned()),
    ];
    for (begin, end) in delays {
        let setup = setup.clone().at(4 * SECOND, &begin).at(5 * SECOND, &end);
        let mut world = setup.at(5 * SECOND, "rate:0").play(4_900 * MS);
        let balance = world.first().balance().expect("the group is simulated");
        assert_eq!(balance.lost, 0, "{begin}");
        assert_eq!(world.first().ledger().outcomes.lost, 0, "{begin}");
        world.run_until(8 * SECOND);
        assert_eq!(world.first().ledger().outcomes.lost, 0, "{end}");
    }
}

#[test]
fn with_acks_0_a_record_that_waits_for_a_former_leader_is_lost() {
    let setup = one_producer(Acks::None);
    let pause = format!("pause:{}", leader(&setup));
    let world = setup.at(4 * SECOND, &pause).play(20 * SECOND);
    assert!(world.first().ledger().outcomes.lost > 100);
}
