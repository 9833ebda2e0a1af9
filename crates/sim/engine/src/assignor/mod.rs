//! Kafka's partition assignors, as pure functions.
//!
//! Four run in the leader of a classic group (`partition.assignment.strategy`): `range`, `roundrobin`, `sticky` and
//! `cooperative-sticky`. Two run in the coordinator for groups of the consumer protocol (KIP-848): `range`, which is
//! the same since 4.0, and `server_uniform`. Where Kafka's result depends on the order of a hash map, members are
//! sorted by id here, topics by their order, and partitions ascending. Racks (KIP-881) are ignored.
//!
//! **Invariant:** each partition of a subscribed topic gets one owner that subscribes to it. Only `cooperative-sticky`
//! holds back partitions that change their owner, and only `simple`, the assignor of share groups, gives them several.

mod constrained;
pub(crate) mod cooperative_sticky;
mod general;
mod numbered;
pub mod range;
pub(crate) mod roundrobin;
pub mod server_uniform;
mod server_uniform_mixed;
pub mod simple;
pub(crate) mod sticky;
mod strategy;

pub use strategy::Strategy;

/// A member as input of an assignor.
#[derive(Clone, Copy, Debug)]
pub struct MemberSubscription<'a, Topic> {
    /// The member id, unique within the group.
    pub member_id: &'a str,
    /// `group.instance.id` of a static member.
    pub instance_id: Option<&'a str>,
    /// The subscribed topics, in any order, each once.
    pub topics: &'a [Topic],
    /// Partitions that the member reports as owned. For the server's assignors: its previous target.
    pub owned: &'a [(Topic, u32)],
    /// The generation in which the member got its `owned` partitions, if known. The server's assignors ignore it.
    pub generation: Option<u32>,
}

/// The partitions of each member, in the order of the members.
pub type MemberAssignments<Topic> = Vec<Vec<(Topic, u32)>>;
