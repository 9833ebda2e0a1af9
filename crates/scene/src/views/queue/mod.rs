//! The view *Queue* compares the same records in a plain work queue, in the topic with its groups, and in share groups
//! (KIP-932).
//!
//! [`QueueScene`] holds the data of one moment. Its size is bounded, however many records there are. `src/views/queue`
//! draws it.

pub mod metrics;
pub mod scene;
pub mod sharing;
pub mod topic;
pub mod work;
pub mod worker;

pub use scene::QueueScene;
