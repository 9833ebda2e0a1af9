//! The view *Log* shows the inside of partitions: segments, what retention and compaction do to them, transactions with
//! their markers, and what each group gets to read.
//!
//! `LogScene` holds the data of one moment. Its size is bounded, however long the logs are. `picture` draws it.

mod brackets;
mod cleanup;
pub mod files;
mod lifetimes;
mod picture;
mod readers;
pub(crate) mod scene;
mod strip;
pub mod writers;

pub use scene::OpenedReplica;

pub(super) use picture::{draw, legend};
