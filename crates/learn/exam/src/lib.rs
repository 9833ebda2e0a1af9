//! Graded work: a class's [`Assignment`], each student's submission ([`StudentSubmission`]), their grading
//! ([`Marking`]), the [`MockInterview`], and random [`Incident`]s. The crate has no I/O and no browser code.
//!
//! **Invariant:** a submission or a shared link contains guesses and designs, but no verdict. Each verdict is
//! recomputed by simulation.

mod address;
mod assignment;
mod best_design;
mod design_marks;
mod homework;
mod incident;
mod marking;
mod mock;
mod packing;
pub mod ready_class;
mod row_notes;
mod sheet;
mod submission;
#[cfg(test)]
mod tests;
mod unversioned;

pub use address::ClassPage;
pub use assignment::{Assignment, is_challenge, title_of};
pub use best_design::{best_choices, best_design};
pub use design_marks::{DesignMarks, plan_in, plan_of};
pub use homework::{AssignmentWork, FirstAnswer, Homework};
pub use incident::{
    CauseFacts, Evidence, Fix, FixFacts, FixMark, FixOutcome, Incident, IncidentRun, Inspection, LagCause, LagChart,
    Observation, OnCallMemory,
};
pub use marking::{FORGERY, Marking};
pub use mock::{
    Clarification, Criterion, Estimate, MockInterview, MockReport, MockRuns, MockStage, MockSubmission, RUBRIC,
    ReportLine, ReportLinkError, TriedFix,
};
pub use packing::{pack, unpack, unpack_within};
pub use sheet::{ColumnKind, Mark, MarkColumn, MarkRow, MarkSheet};
pub use submission::StudentSubmission;

#[cfg(test)]
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;
