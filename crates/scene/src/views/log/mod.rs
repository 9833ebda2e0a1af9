//! The view *Log* shows the inside of partitions: segments, what retention and compaction do to them, transactions with
//! their markers, and what each group gets to read.
//!
//! [`LogScene`] holds the data of one moment. Its size is bounded, however long the logs are. `src/views/log` draws it.

pub mod brackets;
pub mod cleanup;
pub mod files;
pub mod lifetimes;
pub mod readers;
pub mod scene;
pub mod strip;
pub mod writers;

pub use scene::LogScene;
