//! What is derived from a run: its summaries, its symptoms, and the causes of its events. Nothing here changes a run.

pub mod capacity;
pub mod gestures;
pub mod headline;
pub mod history;
mod load;
pub mod metric_change;
pub mod milestone;
pub mod projections;
pub mod real_client;
pub(crate) mod record_name;
pub mod remedy;
pub mod symptom;
pub mod units;
pub mod why;
