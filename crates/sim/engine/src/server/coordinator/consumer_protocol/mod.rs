//! The consumer group protocol of KIP-848 (`org.apache.kafka.coordinator.group.modern`).
//!
//! It has no barrier and no common generation. The group epoch rises when a member joins, leaves or changes its
//! subscription, or when a topic gets partitions. For that epoch the coordinator itself computes an assignment, the
//! *target*. Each member then moves to its target by its own heartbeats (`reconcile`). First it revokes partitions, and
//! stays in its epoch until it has confirmed that. Then it enters the new epoch with all partitions that are free. A
//! member without changes only gets a new epoch.
//!
//! - `heartbeat`: the only request, from joining to leaving.
//! - `target`: computes the target.
//! - `reconcile`: a member's next step towards the target.
//! - `expire`: session and revocation timeouts.
//! - `records`: the group's records in `__consumer_offsets`, and their replay.

mod expire;
mod group;
mod heartbeat;
mod member;
mod reconcile;
mod records;
mod requests;
mod target;

pub(super) use group::{ConsumerGroup, Topics};
pub(super) use member::ConsumerGroupMember;
