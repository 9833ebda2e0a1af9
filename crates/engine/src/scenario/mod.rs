//! Scenarios as data: the initial setup of a run, the events in it, and the steps that explain it. All scenarios use
//! one file format, described in `scenarios/README.md`. Files, links, the page and the command line share one catalogue
//! of [`Setting`]s.
//!
//! **Invariant:** an invalid file is rejected with all of its mistakes, each with line and column, and no file can make
//! the engine panic.

mod action;
mod ask;
mod broker_names;
mod built_in;
mod checkpoint;
mod clip;
mod decimal;
mod doubts;
mod error;
mod faults;
mod figure;
mod glossary;
mod measure;
mod nodes;
mod parse;
mod parse_lists;
mod parse_script;
mod parse_settings;
mod parse_step;
mod reader;
mod reference;
mod setting;
mod shown_event;
mod speed;
mod target;
mod text;
mod validate;
mod variant;
mod verify;
mod write;

pub use crate::trace::ActionForm;
pub use action::{parse_action, write_action};
pub use ask::{Answers, Ask, Choice, Number, Solution};
pub use broker_names::{parse_action_for, write_action_for};
pub use built_in::{BEFORE_AN_INTERVIEW, BUILT_IN, EMPTY, SUBJECTS, question_of};
pub use checkpoint::Checkpoint;
pub use clip::LEAST_VIEWING_US;
pub use decimal::{format_seconds, parse_duration, parse_seconds, thousands};
pub use error::{Place, ScenarioError, ScenarioErrors, did_you_mean};
pub use figure::Figure;
pub use glossary::Glossary;
pub use measure::{Better, Compared, Condition, Measure, Of, Readings, Unit};
pub(crate) use setting::OF_CLASSIC_GROUPS;
pub use setting::{Area, Form, Kind, MAX_KEY_BYTES, MAX_KEYS, ScopedSetting, Setting, apply_all};
pub use shown_event::ShownEvent;
pub use speed::Speed;
pub use target::{Row, Target, partition_of};
pub use text::{Span, Text};
pub use validate::{MAX_SENT_BYTES, SetupProblem, check_command, check_nodes, notes, problems, validate};
pub use variant::Variant;
pub use verify::{Failure, Report, Wrong};

use crate::base::Micros;
use crate::world::{Selection, Setup};
use std::ops::Range;

/// A scenario, as read from its file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Scenario {
    /// Identifier in links.
    pub id: String,
    /// Title as shown to users.
    pub title: String,
    /// Summary of one or two sentences.
    pub summary: Text,
    /// The question that the scenario answers.
    pub question: Option<String>,
    /// Three sentences to remember, or none.
    pub remember: Vec<Text>,
    /// Initial setup of the run.
    pub setup: Setup,
    /// Length of the run, unless the user stops it earlier.
    pub until_us: Micros,
    /// Steps in order of time.
    pub steps: Vec<Step>,
    /// Variants of the run with other settings.
    pub variants: Vec<Variant>,
    /// All terms that the texts can use: the general ones and the scenario's own.
    pub glossary: Glossary,
}

/// A moment of a scenario, with its explanation.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Step {
    /// Time in the run at which the step begins.
    pub at_us: Micros,
    /// Heading of the step.
    pub title: String,
    /// The topic and the group that the step shows.
    pub selection: Selection,
    /// Question that is asked before the rest of the step is shown.
    pub ask: Option<Ask>,
    /// Explanation, as paragraphs.
    pub paragraphs: Vec<Text>,
    /// Further explanation for interested readers.
    pub why: Vec<Text>,
    /// Sentence to use in an interview.
    pub say: Option<Text>,
    /// Playback speed from this step on; `None` keeps the current speed.
    pub speed: Option<Speed>,
    /// Length of the clip that is played before the run pauses; `None` pauses at once.
    pub run_us: Option<Micros>,
    /// Parts of the clip that are skipped because nothing happens in them.
    pub skips: Vec<Range<Micros>>,
    /// Events that the step explains.
    pub shows: Vec<ShownEvent>,
    /// The main number of the step.
    pub figure: Option<Figure>,
    /// Parts of the page that are highlighted.
    pub highlight: Vec<Pointer>,
    /// Conditions that must hold when the run arrives at the step.
    pub checkpoints: Vec<Checkpoint>,
}

/// A highlight on the page, with an optional label.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Pointer {
    /// The part of the page to highlight.
    pub target: Target,
    /// Label beside the target in the picture.
    pub label: Option<String>,
    /// Time range in which the label is shown, because it is only true then.
    pub during: Range<Micros>,
}
