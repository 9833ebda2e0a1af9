//! The steps of a lesson.

use crate::{
    Ask, Checkpoint, Control, Details, IntendedSymptoms, ListedLesson, ShownEvent, Speed, StepMetric, Tap, Target, Text,
};
use partitura_engine::base::Micros;
use partitura_engine::sim::Selection;
use std::ops::Range;

/// A moment of a scenario, with its explanation.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Step {
    /// The name that identifies the step in all revisions of its lesson.
    pub name: String,
    /// Time in the run at which the step begins.
    pub at_us: Micros,
    /// Heading of the step.
    pub title: String,
    /// The topic and the group that the step shows.
    pub selection: Selection,
    /// The view that the step opens, by its [name](crate::ViewId::name): its own, or else that of the lesson. `None` if the
    /// file names none.
    pub view: Option<&'static str>,
    /// The details that the picture draws: the step's own list, or else that of the previous step.
    pub details: Details,
    /// The symptoms that are expected in this step, and so are not shown as faults. Includes those of the whole lesson.
    pub intended: IntendedSymptoms,
    /// Question that is asked before the rest of the step is shown.
    pub ask: Option<Ask>,
    /// The label of the button that plays the clip, which names its event: `Kill broker 3`. A step with a question has
    /// none, because the answer plays its clip.
    pub button: Option<String>,
    /// Where a tap in the picture does the same as that button.
    pub tap: Option<Tap>,
    /// What the reader sees until the clip is over, in place of the title and the explanation. A step with a question
    /// has none, because its question says what the situation is.
    pub situation: Option<Situation>,
    /// Explanation, as paragraphs.
    pub paragraphs: Vec<Text>,
    /// Further explanation for interested readers.
    pub why: Vec<Text>,
    /// Sentence to use in an interview.
    pub say: Option<Text>,
    /// The built-in lesson that goes deeper, which the explanation links to.
    pub see_also: Option<&'static ListedLesson>,
    /// Playback speed from this step on; `None` keeps the current speed.
    pub speed: Option<Speed>,
    /// Length of the clip that is played before the run pauses; `None` pauses at once.
    pub run_us: Option<Micros>,
    /// Parts of the clip that are skipped because nothing happens in them.
    pub skips: Vec<Range<Micros>>,
    /// Parts of the clip that are played fast, such as the wait for a timeout.
    pub fast: Vec<Range<Micros>>,
    /// Events that the step explains.
    pub shows: Vec<ShownEvent>,
    /// The main number of the step.
    pub metric: Option<StepMetric>,
    /// The interactive control that the step offers the reader, if any.
    pub control: Option<Control>,
    /// Parts of the page that are highlighted.
    pub highlight: Vec<Pointer>,
    /// Conditions that must hold when the run arrives at the step.
    pub checkpoints: Vec<Checkpoint>,
}

impl Step {
    /// Maximum length of [`Step::button`], in characters: one line on a phone.
    pub const LONGEST_BUTTON: usize = 26;

    /// The label of the button that the step waits for. `None` if it has a question, or no clip.
    #[must_use]
    pub fn button_label(&self) -> Option<&str> {
        let waits = self.ask.is_none() && self.run_us.is_some();
        waits.then(|| self.button.as_deref().unwrap_or("Play"))
    }

    /// The texts that the reader sees without opening *Why?*, in their order. Those of a question are not included.
    pub fn open_texts(&self) -> impl Iterator<Item = &Text> {
        let situation = self.situation.iter().map(|situation| &situation.text);
        situation.chain(&self.paragraphs).chain(&self.say)
    }
}

/// The text of a step before its clip. It must not give the result away.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Situation {
    /// The heading, which the title of the step replaces after the clip.
    pub title: String,
    /// The one paragraph that describes the situation.
    pub text: Text,
}

/// A highlight on the page, with an optional label.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Pointer {
    /// The part of the page to highlight.
    pub target: Target,
    /// Label beside the target in the picture.
    pub label: Option<String>,
    /// The time range in which the label is true, and therefore shown.
    pub during: Range<Micros>,
}

impl Pointer {
    /// Maximum length of a label, in characters.
    pub const LONGEST_LABEL: usize = 24;
}
