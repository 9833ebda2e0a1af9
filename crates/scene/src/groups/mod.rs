//! The view of the groups: who owns which partition over time, why each rebalance happened and what it cost, and the
//! assignment as Kafka's own tools print it.
//!
//! [`GroupsScene`] is the data of the view at one moment. [`chart`] turns the history into lanes, bars and bands; the views
//! show them.

pub mod chart;
pub mod described;
pub mod head;
pub mod lanes;
pub mod scene;

pub use scene::GroupsScene;
