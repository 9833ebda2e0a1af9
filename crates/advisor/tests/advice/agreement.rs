//! On random clusters, the table says what the runs do, and each remedy remedies without stopping a write.

use crate::{describe, report};
use partitura_advisor::Report;
use partitura_advisor::failure::Elections;
use partitura_advisor::proof::Proof;
use partitura_advisor::question::{Experiment, Question, WhatIf};
use partitura_run::trial::WriteAvailability;
use proptest::prelude::*;
use proptest::sample::{Index, subsequence};
use proptest::test_runner::RngSeed;

/// A partition as [`describe`] takes it. Brokers that are down are in no ISR.
fn partition(brokers: Vec<u32>, down: Vec<u32>, minimum: usize) -> impl Strategy<Value = String> {
    let most = brokers.len().min(4);
    let replicas = subsequence(brokers, 1..=most).prop_shuffle();
    (
        replicas,
        any::<[bool; 4]>(),
        any::<[bool; 4]>(),
        any::<Index>(),
        any::<bool>(),
    )
        .prop_map(move |(replicas, slow, unlucky, leader, has_elr)| {
            let running = (0..replicas.len()).filter(|index| !down.contains(&replicas[*index]));
            let mut isr: Vec<u32> = running
                .clone()
                .filter(|index| !(slow[*index] && unlucky[*index]))
                .map(|index| replicas[index])
                .collect();
            // An offline partition waits for a copy that is down.
            let last = replicas
                .iter()
                .copied()
                .find(|id| down.contains(id))
                .filter(|_| isr.is_empty());
            isr.extend((isr.is_empty() && last.is_none()).then_some(replicas[0]));
            let turn = leader.index(isr.len().max(1));
            isr.rotate_left(turn);
            let is_small = isr.len() < minimum.min(replicas.len());
            let elr = last.or(replicas
                .iter()
                .copied()
                .find(|id| !isr.contains(id))
                .filter(|_| has_elr && is_small));
            let list = |ids: &[u32]| ids.iter().map(u32::to_string).collect::<Vec<_>>().join(",");
            format!("{}/{}/Elr: {}", list(&replicas), list(&isr), list(elr.as_slice()))
        })
}

/// The describe of one topic, perhaps with a quorum and with racks.
fn cluster() -> impl Strategy<Value = Vec<String>> {
    let brokers = subsequence(vec![0, 1, 2, 3, 7, 1001], 1..=6);
    (brokers, 1..=3usize, any::<bool>()).prop_flat_map(|(brokers, minimum, is_unclean)| {
        let all = brokers.clone();
        let number = brokers.len();
        let down = prop_oneof![2 => Just(Vec::new()), 1 => subsequence(brokers.clone(), 0..=(number - 1).min(2))];
        let voters = subsequence([brokers.clone(), vec![50, 51]].concat(), 0..=3);
        (down, voters, any::<bool>()).prop_flat_map(move |(down, voters, has_racks)| {
            let all = all.clone();
            prop::collection::vec(partition(all.clone(), down, minimum), 1..=5).prop_map(move |mut partitions| {
                // The controller counts with the copies of the first partition. With fewer than the minimum, it keeps
                // fewer eligible.
                if partitions[0].split('/').next().unwrap().split(',').count() < minimum {
                    for led in partitions.iter_mut().filter(|partition| !partition.contains("//")) {
                        led.truncate(led.find("Elr: ").unwrap() + 5);
                    }
                }
                // With unclean election, no partition stays offline beside a copy that runs.
                let is_unclean = is_unclean && partitions.iter().all(|partition| !partition.contains("//"));
                let configs = format!("min.insync.replicas={minimum},unclean.leader.election.enable={is_unclean}");
                let mut texts = vec![describe(
                    "t",
                    &configs,
                    &partitions.iter().map(String::as_str).collect::<Vec<_>>(),
                )];
                texts.extend((!voters.is_empty()).then(|| {
                    format!("ClusterId: c\nLeaderId: {}\nCurrentVoters: {voters:?}", voters[0]).replace(", ", ",")
                }));
                let racks = all
                    .iter()
                    .enumerate()
                    .map(|(index, id)| format!("node.id={id}\nbroker.rack=r{}", index % 3));
                texts.extend(racks.filter(|_| has_racks));
                texts
            })
        })
    })
}

fn report_on(texts: &[String]) -> Report {
    report(&texts.iter().map(String::as_str).collect::<Vec<_>>())
}

/// A configuration that tests the same cases each time. `PROPTEST_CASES` asks for new ones.
fn config(cases: u32) -> ProptestConfig {
    let asked = std::env::var("PROPTEST_CASES")
        .ok()
        .and_then(|cases| cases.parse().ok());
    ProptestConfig {
        cases: asked.unwrap_or(cases),
        failure_persistence: None,
        rng_seed: if asked.is_some() {
            RngSeed::Random
        } else {
            RngSeed::Fixed(1)
        },
        max_global_rejects: 100_000,
        ..ProptestConfig::default()
    }
}

proptest! {
    #![proptest_config(config(200))]

    #[test]
    fn the_table_and_the_run_agree(texts in cluster(), row in any::<Index>()) {
        let report = report_on(&texts);
        let rows: Vec<_> = report.table.rows.iter().filter(|row| !row.is_down).collect();
        // A cluster without a majority of controllers cannot have come into its state in order.
        prop_assume!(!rows.is_empty() && report.state.brokers.has_controller_without(&[]));
        let row = *row.get(&rows);
        let topic = &report.state.topics[0];
        let what_if = WhatIf::Failure(row.brokers.clone());
        let question = Question { label: String::new(), topic: "t".to_owned(), what_if };
        let experiment = Experiment::new(&report, &question).unwrap();
        let mut trial = experiment.trials[1].clone();
        trial.moments_us.insert(1, trial.moments_us[1] - 3_000_000);
        let readings = trial.play().unwrap();
        let mut elections = Elections::new(&report.state);
        for (number, index) in experiment.partitions().enumerate() {
            let [before, late, after] = [0, 1, 2].map(|moment| &readings[moment].partitions[number]);
            let partition = &topic.partitions[index as usize];
            let is_in = |list: &partitura_advisor::PartitionList| list.of_topic("t").contains(&index);
            prop_assert_eq!(before.leader, partition.leader, "the present leader of {}", index);
            prop_assert_eq!(before.writes == WriteAvailability::Refused, is_in(&report.now.under_min_isr), "{} now", index);
            let elected = elections.outcome(topic, partition, &row.brokers).leader;
            prop_assert_eq!(after.leader, elected, "the leader of {}", index);
            let goes_offline = before.writes != WriteAvailability::Offline && after.writes == WriteAvailability::Offline;
            prop_assert_eq!(goes_offline, is_in(&row.offline), "{} offline", index);
            let starts_refusing = before.writes == WriteAvailability::Accepted && after.writes == WriteAvailability::Refused;
            prop_assert_eq!(starts_refusing, is_in(&row.refusing), "{} refuses", index);
            if after.writes == WriteAvailability::Refused {
                prop_assert_eq!(late.high_watermark, after.high_watermark, "{} commits nothing", index);
            }
            if after.leader.is_some() && before.writes == WriteAvailability::Accepted {
                prop_assert_eq!(after.lost > 0, is_in(&row.unclean), "{} loses records", index);
            }
        }
    }
}

proptest! {
    #![proptest_config(config(60))]

    #[test]
    fn a_remedy_stops_no_write_and_ends_the_harm(texts in cluster(), pair in 0..partitura_advisor::proof::RUNS) {
        let report = report_on(&texts);
        for risk in &report.risks {
            let proof = Proof::new(&report, risk).unwrap();
            let played: Vec<_> = proof.trials().skip(2 * pair).take(2).map(|trial| trial.play().unwrap()).collect();
            let left = &played[0];
            let right = &played[1];
            let title = risk.rule.title;
            for (left, right) in left[1].partitions.iter().zip(&right[1].partitions) {
                prop_assert!(left.stopped_us > 0 || right.stopped_us == 0, "the remedy of {} stops writes", title);
                prop_assert_eq!(right.isr.len(), right.replicas.len(), "{}: a replica is not in sync", title);
            }
            prop_assert!(!risk.rule.harm.has_occurred(&right[1], &right[2]), "{} is not remedied", title);
        }
    }
}
