//! The content of a scenario's file.

use crate::challenge::Challenge;
use crate::{Basis, Glossary, IntendedSymptoms, ScenarioError, Step, Text, Variant};
use partitura_engine::base::Micros;
use partitura_engine::setup::Setup;
use std::sync::Arc;

/// A scenario, as read from its file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Scenario {
    /// Identifier in links.
    pub id: String,
    /// The number of the file's [revision](crate::Revision), from 1.
    pub revision: u32,
    /// Title as shown to users.
    pub title: String,
    /// Summary of one or two sentences.
    pub summary: Text,
    /// The question that the scenario answers.
    pub question: Option<String>,
    /// Three sentences to remember, or none.
    pub remember: Vec<Text>,
    /// The evidence for the lesson's claims: simulated, measured or assumed.
    pub rests_on: Vec<Basis>,
    /// Initial setup of the run.
    pub setup: Setup,
    /// Length of the run, unless the user stops it earlier.
    pub until_us: Micros,
    /// The view of all steps that name none, by its [name](crate::ViewId::name).
    pub view: Option<&'static str>,
    /// The name that the pictures give the producers, such as `shop`.
    pub producer_name: Option<String>,
    /// The lag up to which the axis of *Flow* reaches. A lesson that has one draws its records as squares.
    pub lag_axis: Option<u64>,
    /// The symptoms that are expected throughout the lesson, and so are not shown as faults.
    pub intended: IntendedSymptoms,
    /// Steps in order of time.
    pub steps: Vec<Step>,
    /// Variants of the run with other settings.
    pub variants: Vec<Variant>,
    /// The design task and its requirements, if the scenario is a challenge.
    pub challenge: Option<Arc<Challenge>>,
    /// All terms that the texts can use: the general ones and the scenario's own.
    pub glossary: Glossary,
    /// A notice for each part of an older file that no longer exists, and that the scenario therefore lacks.
    pub left_out: Vec<ScenarioError>,
}
