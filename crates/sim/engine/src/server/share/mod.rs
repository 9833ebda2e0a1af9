//! Share groups (KIP-932), Kafka's queues. Many consumers read a partition together. Its leader gives each record to
//! one of them at a time, and tracks which records are acquired, finished or available again.
//!
//! [`SharePartition`] holds these record states for one partition (`SharePartition.java`). [`ShareGroup`] is the
//! membership at the group coordinator (`ShareGroup.java`). `broker/share` and `coordinator/share_shard` pass requests
//! to them, and `client/share_consumer` is the client.
//!
//! **Invariant:** neither type reads a log or sends messages.

mod call;
mod config;
mod group;
mod partition;
mod record;
pub mod settings;
mod states;
#[cfg(test)]
mod tests;

pub use call::ShareCall;
pub use config::{AcknowledgementMode, DEAD_LETTER_PREFIX, ShareGroupSetup};
pub use group::ShareGroup;
pub(crate) use group::{ReadyTopic, ShareGroupMember};
pub(crate) use partition::{AcquireLimits, SharePartition};
pub use record::RecordState;
pub(crate) use record::{SharedRecord, Transition};
pub use states::ShareOffsets;
pub(crate) use states::{ShareState, ShareStates};
