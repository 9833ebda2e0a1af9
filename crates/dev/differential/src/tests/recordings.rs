//! The engine agrees with each recording of real Kafka.

use super::load;
use crate::compare::{Verdict, compare};
use crate::experiment::Experiment;
use crate::recording::{self, Recording};
use rayon::prelude::*;

/// The metrics that are outside their tolerance, as `ID: METRIC`. *What is simplified* explains each.
pub(super) fn known_differences() -> impl Iterator<Item = &'static str> {
    let lines = include_str!("../../known-differences.txt").lines();
    lines.filter(|line| !line.is_empty() && !line.starts_with('#'))
}

fn differences(experiment: &Experiment, recording: &Recording) -> Vec<String> {
    let rows = compare(experiment, recording)
        .into_iter()
        .filter(|row| row.verdict == Verdict::Differs);
    rows.map(|row| {
        format!(
            "{}: {}: simulated {}, real {}",
            experiment.id(),
            row.metric,
            row.simulated,
            row.real
        )
    })
    .collect()
}

fn assert_only_known_differences(ids: &[String]) {
    let compare = |id: &String| {
        let (experiment, recording) = load(id).unwrap();
        differences(&experiment, &recording)
    };
    let mut found: Vec<String> = ids.par_iter().flat_map_iter(compare).collect();
    for known in known_differences().filter(|known| ids.iter().any(|id| known.starts_with(&format!("{id}: ")))) {
        match found.iter().position(|difference| difference.starts_with(known)) {
            Some(index) => _ = found.remove(index),
            None => found.push(format!("{known} agrees now: remove it from known-differences.txt")),
        }
    }
    assert!(found.is_empty(), "{}", found.join("\n"));
}

#[test]
fn the_core_lessons_agree_with_kafka() {
    let ids = [
        "keys-and-partitions",
        "hot-partition",
        "salting",
        "broker-dies",
        "retry-topics",
    ];
    assert_only_known_differences(&ids.map(str::to_owned));
}

#[test]
fn one_lost_record_or_misplaced_key_is_a_difference() {
    let (experiment, mut recording) = load("kafka-in-one-picture").unwrap();
    recording.metrics.insert("orders: lost".to_owned(), vec![Some(1)]);
    *recording.placement.values_mut().next().unwrap() = [9].into();
    let found = differences(&experiment, &recording);
    assert_eq!(found.len(), 2, "{found:?}");
    assert!(
        found[0].ends_with("real 9") && found[1].ends_with("lost: simulated 0, real 1"),
        "{found:?}"
    );
}

/// Java 3.9 fetched as aiokafka still does, and so did the engine.
#[test]
fn an_outdated_fetch_rule_is_a_difference() {
    let (mut experiment, recording) = load("hot-beside-idle").unwrap();
    experiment.setup.groups[0].consumer.library = partitura_engine::client::defaults::ClientLibrary::Aiokafka;
    let found = differences(&experiment, &recording).join("\n");
    assert!(found.contains("backlog"), "{found}");
}

mod sweep {
    use super::*;

    #[test]
    fn the_engine_agrees_with_each_recording() {
        let names = std::fs::read_dir(recording::folder())
            .unwrap()
            .map(|entry| entry.unwrap().file_name());
        let ids: Vec<String> = names
            .filter_map(|name| Some(name.to_str()?.strip_suffix(".json")?.to_owned()))
            .collect();
        assert!(ids.len() >= 30);
        assert_only_known_differences(&ids);
    }
}
