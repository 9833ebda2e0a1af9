//! The view *Groups*: who owns which partition over time, why each rebalance happened and what it cost, and the
//! assignment as Kafka's own tools print it.
//!
//! [`GroupsScene`] is the data of one moment. [`chart`] turns the history into lanes, bars and bands.
//! `src/views/groups` draws them.

pub mod chart;
pub mod described;
pub mod head;
pub mod lanes;
pub mod scene;

pub use scene::GroupsScene;
