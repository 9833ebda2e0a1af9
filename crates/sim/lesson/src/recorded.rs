//! The results of lessons on real Apache Kafka, as *Why?* shows them. A test of `partitura-differential` writes
//! `scenarios/recorded.json` from its recordings.

use crate::{IntendedSymptoms, Revision, Scenario, Text};
use serde::{Deserialize, Serialize};

const FILE: &str = include_str!("../../../../scenarios/recorded.json");

/// A few results of a lesson, in the simulation and on a real cluster.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecordedLesson {
    /// The lesson's id.
    pub id: String,
    /// The [fingerprint](Scenario::fingerprint) of the scenario that the real cluster played.
    pub fingerprint: u32,
    /// The version of the real cluster, such as `4.4.0`.
    pub kafka_version: String,
    /// Two or three results.
    pub results: Vec<RecordedResult>,
}

/// One metric of a whole run. Both values are formatted, with their units.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[allow(missing_docs)] // Plain data.
pub struct RecordedResult {
    pub label: String,
    pub simulated: String,
    pub real: String,
}

impl Scenario {
    /// A hash of the seed, the settings, the script and the length of the run. Texts and steps do not change it.
    #[must_use]
    pub fn fingerprint(&self) -> u32 {
        let run = Self {
            id: String::new(),
            revision: Revision::FIRST,
            title: String::new(),
            summary: Text::default(),
            view: None,
            producer_name: None,
            lag_axis: None,
            intended: IntendedSymptoms::default(),
            ..self.clone()
        };
        partitura_engine::base::murmur2::murmur2(run.to_toml().as_bytes()).cast_unsigned()
    }

    /// Returns the lesson's results on real Kafka, or `None` if it has no recording, or has changed since. This takes
    /// too long to be called for each frame.
    #[must_use]
    pub fn recorded(&self) -> Option<RecordedLesson> {
        let lessons: Vec<RecordedLesson> = serde_json::from_str(FILE).ok()?;
        lessons
            .into_iter()
            .find(|lesson| lesson.id == self.id && lesson.fingerprint == self.fingerprint())
    }
}
