//! On random clusters, the report says what happens when a broker is crashed in the simulator.

use crate::{BROKER_DOWN, cluster, describe};
use partitura_engine::setup::parse_action_for;
use partitura_format::joined;
use partitura_import::{PartitionList, Report};
use partitura_run::Action;
use partitura_run::headless::trial::{Trial, WriteAvailability};
use partitura_run::plan::link::Link;
use proptest::prelude::*;
use proptest::sample::{Index, subsequence};
use proptest::test_runner::{RngSeed, TestRunner};

/// The time from the crash until the controller has fenced the broker, and the clients have found the new leaders.
const FAILOVER_US: u64 = 25_000_000;

/// A partition as [`describe`] takes it. Brokers that are down are in no ISR.
fn partition(brokers: Vec<u32>, down: Vec<u32>, min_isr: usize) -> impl Strategy<Value = String> {
    let most = brokers.len().min(4);
    let replicas = subsequence(brokers, 1..=most).prop_shuffle();
    let is_slow = prop::array::uniform4(prop::bool::weighted(0.25));
    (replicas, is_slow, any::<Index>(), any::<bool>()).prop_map(move |(replicas, is_slow, leader, has_elr)| {
        let in_sync = replicas.iter().zip(is_slow);
        let in_sync = in_sync.filter(|(id, is_slow)| !is_slow && !down.contains(id));
        let mut isr: Vec<u32> = in_sync.map(|(id, _)| *id).collect();
        let mut elr = None;
        if isr.is_empty() {
            // An offline partition waits for a replica that is down.
            elr = replicas.iter().find(|id| down.contains(id));
            isr.extend(elr.is_none().then_some(replicas[0]));
        }
        if elr.is_none() && has_elr && isr.len() < min_isr.min(replicas.len()) {
            elr = replicas.iter().find(|id| !isr.contains(id));
        }
        let turn = leader.index(isr.len().max(1));
        isr.rotate_left(turn);
        format!(
            "{}/{}/Elr: {}",
            joined(&replicas, ","),
            joined(&isr, ","),
            joined(elr, ",")
        )
    })
}

/// The description of one topic.
fn topic() -> impl Strategy<Value = String> {
    let brokers = subsequence(vec![0, 1, 2, 3, 7, 1001], 1..=6);
    let with_down = brokers.prop_flat_map(|brokers| {
        let some = subsequence(brokers.clone(), 0..=(brokers.len() - 1).min(2));
        (Just(brokers), prop_oneof![2 => Just(Vec::new()), 1 => some])
    });
    (with_down, 1..=3usize, any::<bool>()).prop_flat_map(|((brokers, down), min_isr, is_unclean)| {
        prop::collection::vec(partition(brokers, down, min_isr), 1..=5).prop_map(move |mut partitions| {
            let is_offline = |partition: &String| partition.contains("//");
            // The controller caps the minimum at the replicas of the first partition, and then keeps fewer eligible.
            if partitions[0].split('/').next().unwrap().split(',').count() < min_isr {
                for led in partitions.iter_mut().filter(|partition| !is_offline(partition)) {
                    led.truncate(led.find("Elr: ").unwrap() + "Elr: ".len());
                }
            }
            // With unclean election, no partition stays offline beside a replica that runs.
            let is_unclean = is_unclean && !partitions.iter().any(is_offline);
            let configs = format!("min.insync.replicas={min_isr},unclean.leader.election.enable={is_unclean}");
            describe(
                "t",
                &configs,
                &partitions.iter().map(String::as_str).collect::<Vec<_>>(),
            )
        })
    })
}

/// Opens the link to a topic, crashes a broker there, and compares each partition with the report.
fn assert_agreement(text: &str, name: &str, broker: usize) {
    let cluster = cluster(text);
    let report = Report::new(&cluster);
    let running: Vec<_> = report.failures.iter().filter(|failure| !failure.is_down).collect();
    let Some(failure) = running.get(broker % running.len().max(1)) else {
        return;
    };

    let (link, problems) = Link::parse(&cluster.link_to(name).unwrap());
    assert_eq!(problems, []);
    let (mut plan, at_us) = (link.plan(link.lesson()), link.at_us.unwrap());
    let setup = plan.setup().unwrap();
    let command = parse_action_for(&format!("crash:b{}", failure.broker), &setup.broker_ids, setup.brokers).unwrap();
    plan.insert(plan.actions.len(), Action::new(at_us + 1_000, command))
        .unwrap();
    let readings = Trial::play_plan(&plan, &[at_us, at_us + FAILOVER_US]).unwrap();

    let topic = cluster.topics.iter().find(|topic| topic.name == name).unwrap();
    assert_eq!(readings[0].partitions.len(), topic.partitions.len());
    for (index, (before, after)) in (0..).zip(readings[0].partitions.iter().zip(&readings[1].partitions)) {
        use WriteAvailability::{Accepted, Offline, Refused};
        let check = |what: &str, list: &PartitionList, in_run: bool| {
            assert_eq!(
                list.of_topic(name).contains(&index),
                in_run,
                "{what}: P{index}, broker {}",
                failure.broker
            );
        };
        check("offline now", &report.offline, before.writes == Offline);
        check("refuses now", &report.under_min_isr, before.writes == Refused);
        check(
            "goes offline",
            &failure.offline,
            before.writes != Offline && after.writes == Offline,
        );
        check(
            "starts to refuse",
            &failure.under_min_isr,
            before.writes == Accepted && after.writes == Refused,
        );
        check(
            "new leader",
            &failure.new_leader,
            after.leader.is_some() && after.leader != before.leader,
        );
        if after.leader.is_some() && before.writes == Accepted {
            check("loses records", &failure.unclean, after.lost > 0);
        }
    }
}

fn check_random_topics(cases: u32) {
    let config = ProptestConfig {
        cases,
        failure_persistence: None,
        rng_seed: RngSeed::Fixed(1),
        ..ProptestConfig::default()
    };
    let outcome = TestRunner::new(config).run(&(topic(), 0..6usize), |(text, broker)| {
        assert_agreement(&text, "t", broker);
        Ok(())
    });
    outcome.unwrap();
}

#[test]
fn the_report_and_the_run_agree_on_a_real_output() {
    for topic in cluster(BROKER_DOWN).topics {
        assert_agreement(BROKER_DOWN, &topic.name, 0);
    }
}

#[test]
fn the_report_and_the_run_agree_on_a_few_topics() {
    check_random_topics(10);
}

mod sweep {
    #[test]
    fn the_report_and_the_run_agree_on_many_topics() {
        super::check_random_topics(200);
    }
}
