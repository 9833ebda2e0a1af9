//! The handbook as the app shows it, and the [`search`] over lessons, practice questions, glossary and handbook.
//!
//! A [`Chapter`] comes from the Markdown in `docs/handbook`, which the site serves as `handbook/`.
//!
//! **Invariant:** nothing here reads a file. The caller supplies the text.

mod address;
mod chapter;
mod moments;
pub mod search;

pub use address::HandbookAddress;
pub use chapter::{Chapter, Section};
pub use moments::{HandbookStep, HandbookSteps};
pub use partitura_lesson::lesson_address;
