//! The view *Groups*: who owns which partition over time, why each rebalance happened and what it cost, and the
//! assignment as Kafka's own tools print it.
//!
//! [`GroupsScene`] is the data of one moment. `chart` turns the history into lanes, bars and bands.

pub(crate) mod chart;
pub mod described;
pub mod head;
mod lanes;
mod picture;
pub mod scene;

pub(super) use picture::{draw, legend};
pub use scene::GroupsScene;
