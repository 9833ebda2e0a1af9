//! Lessons as data. A [`Scenario`] holds a run's initial setup, its events, and the [`Step`]s that explain it.
//! All scenarios use one file format, described in `docs/reference/scenarios.md`. A [`Draft`] is a file in the editor.
//!
//! **Invariant:** an invalid file is rejected with a list of all its errors, each with a line and column, and no file
//! can cause a panic.

mod action_answer;
mod ask;
mod basis;
mod built_in;
pub mod challenge;
mod checkpoint;
mod clip;
mod control;
mod detail;
mod draft;
mod file;
pub mod former;
mod glossary;
pub mod journal;
mod metric;
mod moved;
mod name;
pub mod practice;
mod recorded;
mod revision;
mod scenario;
mod shown_event;
mod speed;
mod step;
mod subject;
mod symptom;
mod tap;
mod target;
mod text;
mod variant;
mod verify;
mod view;
mod view_id;

pub use action_answer::ANSWER_DELAY_US;
pub use ask::{Answers, Ask, Choice, Number, Solution};
pub use basis::{Basis, Evidence};
pub use built_in::{
    BEFORE_AN_INTERVIEW, BUILT_IN, CORE_LESSONS, DEFAULT, EMPTY, STAGE, STAGE_TABS, STORY, is_free_mode, is_of_stage,
    question_of,
};
pub use checkpoint::Checkpoint;
pub use clip::MIN_VIEWING_US;
pub use control::{Control, ControlChange, ControlCounts, ControlEffect, ControlKind, ControlOutcome, ControlValue};
pub use detail::{Detail, Details};
pub use draft::{
    ControlExample, Draft, DraftHighlight, DraftMistake, Drafts, FieldPath, ObservedMetric, ScriptEntry, StepRecording,
    StoredDraft,
};
pub use file::error::{FilePosition, ScenarioError, ScenarioErrors};
pub use glossary::Glossary;
pub use metric::StepMetric;
pub use moved::{MOVED, MovedLesson};
pub use name::NamedAnswer;
pub use recorded::{RecordedLesson, RecordedResult};
pub use revision::{EarlierRevision, FirstQuestion, Revision, lesson_address, link_to_current};
pub use scenario::Scenario;
pub use shown_event::ShownEvent;
pub use speed::Speed;
pub use step::{Pointer, Situation, Step};
pub use subject::{ListedLesson, SUBJECTS, Subject};
pub use symptom::{IntendedSymptom, IntendedSymptoms};
pub use tap::Tap;
pub use target::{PartitionRef, Target};
pub use text::{Span, Text};
pub use variant::Variant;
pub use verify::{Failure, FailureKind, VerificationReport};
pub use view_id::ViewId;
