//! Work that is judged: the [`Assignment`] of a class, each student's [`HandIn`] and their [`Marking`], and a
//! [`MockInterview`]. The crate has no I/O and no browser code.
//!
//! **Invariant:** what is handed in or shared has guesses and designs, and no verdict. Each verdict is played again.

mod address;
mod assignment;
mod best_design;
mod design_marks;
mod hand_in;
mod homework;
mod marking;
mod mock;
mod packing;
pub mod ready_class;
mod sheet;
#[cfg(test)]
mod tests;

pub use address::ClassPage;
pub use assignment::{Assignment, is_challenge, title_of};
pub use best_design::{best_choices, best_design};
pub use design_marks::{DesignMarks, plan_of};
pub use hand_in::HandIn;
pub use homework::{Homework, Work};
pub use marking::{FORGERY, Marking};
pub use mock::{
    Clarification, Criterion, Estimate, MockInterview, MockReport, MockRuns, MockStage, RUBRIC, ReportLine, Submission,
    brief,
};
pub use packing::{pack, unpack};
pub use sheet::{ColumnKind, Mark, MarkColumn, MarkRow, MarkSheet};
