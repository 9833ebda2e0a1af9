//! Interview practice and the cheat sheet: the questions, which of them comes next, and the addresses of the pages.
//! `docs/reference/questions.md` describes the files in `scenarios/questions`.
//!
//! **Invariant:** nothing here reads a file, a clock or a browser's storage. The caller supplies the texts and the
//! time.

mod address;
mod bank;
mod cheat_sheet;
mod common;
mod guesses;
mod memory;
mod path;
mod proof;
mod question;
mod round;
#[cfg(test)]
mod sample;

pub use address::{PracticeAddress, PracticePage, PracticeSection};
pub use bank::{QuestionBank, QuestionSubject};
pub use cheat_sheet::{CheatSheet, SheetSection};
pub use common::COMMON;
pub use guesses::{JudgedGuess, SavedGuess, SavedGuesses};
pub use memory::{OpenCard, OpenRound, PracticeMemory, QuestionStatus};
pub use path::{PathId, PathPage};
pub use proof::{OpenedProof, Proof};
pub use question::{InterviewQuestion, Level, MadePoints, ProofCheckpoint, prose};
pub use round::{Round, RoundOptions};
