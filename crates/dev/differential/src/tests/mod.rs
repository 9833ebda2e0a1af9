//! Tests that need no Java: they compare the engine with the saved recordings.

mod planning;
mod published;
mod recordings;

use crate::experiment::Experiment;
use crate::recording::{self, Recording};
use partitura_lesson::Scenario;
use std::fs;

/// Loads a recording, and the scenario that it played.
fn load(id: &str) -> Option<(Experiment, Recording)> {
    let read = |extension| fs::read_to_string(recording::folder().join(id).with_extension(extension)).ok();
    let scenario = Scenario::parse(&read("toml")?).unwrap();
    Some((Experiment::new(scenario), serde_json::from_str(&read("json")?).unwrap()))
}
