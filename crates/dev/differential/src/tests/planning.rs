//! What the driver is asked to play, and what it refuses.

use crate::experiment::Experiment;
use crate::plan::Plan;
use crate::source;
use partitura_engine::setup::validate;
use partitura_engine::sim::World;
use serde_json::{Value, json};

fn experiment(source: &str) -> Experiment {
    Experiment::new(source::read(source).unwrap())
}

#[test]
fn each_setting_and_action_that_cannot_be_played_is_named() {
    let mut experiment = experiment("#v1;scenario=broker-dies;workers=4;compression.type=zstd");
    for action in ["power-cut:b1", "pause:c1", "pause:b2"] {
        experiment
            .setup
            .commands
            .push((1, partitura_engine::setup::parse_action(action).unwrap()));
    }
    let mut parts = Plan::new(&experiment).unwrap_err().0;
    parts.sort();
    assert_eq!(
        parts,
        ["`compression.type=zstd`", "`pause:c1`", "`power-cut:b1`", "`workers=4`"]
    );
}

#[test]
fn a_change_of_the_number_of_consumers_becomes_starts_and_stops() {
    let plan = serde_json::to_value(Plan::new(&experiment("rewind-the-group")).unwrap()).unwrap();
    let consumers = |kind: &str, at_s: u64| -> Value {
        let steps = plan["actions"].as_array().unwrap().iter();
        let matching = steps.filter(|step| step["at_us"] == at_s * 1_000_000 && step["action"]["type"] == kind);
        matching.map(|step| step["action"]["consumer"].clone()).collect()
    };
    assert_eq!(consumers("StopConsumer", 32), json!([1]));
    assert_eq!(consumers("StartConsumer", 40), json!([2]));
}

#[test]
fn capturing_the_workload_does_not_change_the_run() {
    for id in ["broker-dies", "backpressure", "world-cup"] {
        let experiment = experiment(id);
        let [plain, captured] = [World::new(&experiment.setup), experiment.start(0)].map(|mut world| {
            world.run_until(experiment.end_us);
            world
        });
        assert_eq!(plain.trace().digest(), captured.trace().digest(), "{id}");
        assert_eq!(
            captured.captured_workload(1).len() as u64,
            plain.first().writes().sent,
            "{id}"
        );
    }
}

#[test]
fn variations_are_valid_and_can_be_played() {
    for number in 1..=15 {
        let experiment = experiment(&format!("variation-{number}"));
        validate(&experiment.setup).unwrap();
        Plan::new(&experiment).unwrap();
    }
}

#[test]
fn a_misspelled_lesson_gets_a_suggestion() {
    let message = source::read("broker-dis").unwrap_err().to_string();
    assert!(message.contains("broker-dies"), "{message}");
}
