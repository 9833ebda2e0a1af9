//! The search. A [`SearchIndex`] is made from the [`SearchTexts`] that have arrived, and answers each key that is
//! typed.

mod document;
mod index;
mod query;
mod words;

pub use document::{HitKind, SearchTexts};
pub use index::SearchIndex;
pub use query::{Hit, SearchResults};
