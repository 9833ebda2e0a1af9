//! The view *Brokers*: partitions as rows, brokers as columns, replicas as cells, and records in flight above them.
//!
//! [`layout`] turns the engine's [`ClusterView`](partitura_engine::observe::ClusterView) into rectangles, lines and
//! labels. `src/views/brokers` turns these into SVG. It draws what moves in each frame on a canvas above the SVG, along
//! the paths of [`journey`].
//!
//! **Invariant:** nothing here decides anything about Kafka, and nothing here reads a clock of the run.

pub mod captions;
pub mod cells;
pub mod close_up;
pub mod columns;
pub mod computation;
pub mod consumer_box;
pub mod consumers;
pub mod cursors;
pub mod describe;
pub mod drains;
pub mod excerpt;
mod face;
pub mod failover;
pub mod focus;
pub mod grid;
pub mod journey;
pub mod label;
mod lamps;
pub mod layout;
mod marks;
mod metrics;
mod offices;
pub mod parts;
pub mod rolling;
pub mod rows;
#[cfg(test)]
pub(crate) mod sample;
pub mod strip;
pub mod tags;
pub mod warmth;

pub use grid::Counts;
pub use layout::Captions;
pub use tags::Tagged;
