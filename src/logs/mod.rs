//! The room *Log* shows the inside of partitions: segments, what retention and compaction do to them, transactions with
//! their markers, and what each group gets to read.
//!
//! [`Scene`] holds the data of one moment. Its size is bounded, however long the logs are. The views render it.

pub mod brackets;
pub mod cleanup;
pub mod files;
pub mod readers;
pub mod scene;
pub mod strip;
pub mod writers;

#[cfg(target_arch = "wasm32")]
mod strip_view;
#[cfg(target_arch = "wasm32")]
pub mod view;

pub use scene::Scene;
