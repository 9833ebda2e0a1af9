//! The view *Retries* shows the records that cannot be processed: retry topics, dead letters, blocked partitions, the
//! journey of one record, and the cost of the policy.
//!
//! The counts come from the run's [`FailedRecords`](partitura_run::projections::failed_records::FailedRecords).
//! [`RetriesScene`] is the data of one moment, and `src/views/retries` draws it.

pub mod blocked;
pub mod cost;
pub mod flow;
pub mod followed;
pub mod scene;
pub mod share_groups;
pub mod switches;

pub use scene::RetriesScene;
