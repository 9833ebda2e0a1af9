//! The view of the records that cannot be processed: retry topics, dead letters, blocked partitions, the journey of one
//! record, and the cost of the policy.
//!
//! The run counts during a run. [`RetriesScene`] is the data of the view at one moment, and the views show it.

pub mod cost;
pub mod flow;
pub mod followed;
pub mod scene;
pub mod standing;
pub mod switches;

pub use scene::RetriesScene;
