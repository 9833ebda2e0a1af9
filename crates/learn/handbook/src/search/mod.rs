//! Full-text search. A [`SearchIndex`] is built from the [`SearchTexts`] loaded so far, and is queried on every
//! keystroke.

mod document;
mod index;
mod query;
mod words;

pub use document::{HitKind, SearchTexts};
pub use index::SearchIndex;
pub use query::{Hit, SearchResults};
