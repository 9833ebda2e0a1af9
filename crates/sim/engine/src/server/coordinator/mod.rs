//! The group and transaction coordinators, whose state belongs to the leader of a partition of an internal topic.
//!
//! `runtime` is the common part. Each kind of state is a shard: `group_shard` has groups and their offsets,
//! `share_shard` has share groups, and `transactions` has transactions.
//!
//! In the classic protocol (`GroupMetadataManager`) a rebalance has two phases. In the *join* phase (`rebalance`) the
//! coordinator waits until every member has joined. In the *sync* phase (`sync`) it waits for the assignment, which one
//! member, the leader, computes. Members learn of a rebalance only from heartbeat responses (`session`). The
//! coordinator notices a dead member only by missing heartbeats. The members vote on the assignor (`protocol`). A
//! static member keeps its membership across a restart (`static_member`). `offsets` holds the committed offsets.
//! Everything that has to survive a failover is in the log (`records`), from which the next coordinator loads it
//! (`load`). `consumer_protocol` is the protocol of KIP-848.
//!
//! **Invariant:** the coordinator does no I/O itself. It returns [`CoordinatorEffect`]s to its broker, which owns the
//! log and unmutes a connection with each response.

mod config;
mod consumer_protocol;
mod describe;
mod expiration;
mod group;
mod group_shard;
mod join;
mod load;
mod offsets;
pub mod partition_for;
mod pending_offsets;
mod protocol;
mod rebalance;
mod records;
mod responses;
mod runtime;
mod session;
mod share_shard;
mod static_member;
mod sync;
#[cfg(test)]
pub(crate) mod tests;
mod transactions;

pub(crate) use config::{GroupCoordinatorConfig, coordinator_settings};
pub use group::Group;
pub(crate) use runtime::{Coordinator, CoordinatorEffect, CoordinatorEvent};
pub use runtime::{OFFSETS_TOPIC, TRANSACTIONS_TOPIC, is_internal_topic, partition_of};
pub(crate) use transactions::{TransactionConfig, transaction_settings};
