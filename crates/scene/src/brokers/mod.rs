//! The picture of the cluster: partitions as rows, brokers as columns, replicas as cells, records in flight above them.
//!
//! [`layout`] turns the engine's [`View`](partitura_engine::observe::View) into rectangles, lines and labels. It is pure and
//! tested natively. `view` turns these into SVG. `flights` draws what moves in each frame on a canvas above the SVG, along
//! the paths of [`journey`].
//!
//! **Invariant:** nothing here decides anything about Kafka, and nothing here reads a clock of the run.
//!
//! The stage fills its box, which needs a definite size, and scrolls if even compact rows do not fit. It observes its size, the
//! theme, the pixel ratio and `prefers-reduced-motion` by itself. `FlightHandle::draw` is called once in each frame.
//! `static/css/brokers.css` belongs to the stage.

pub mod aside;
pub mod captions;
pub mod cells;
pub mod columns;
pub mod computation;
pub mod consumer_box;
pub mod consumers;
pub mod cursors;
pub mod describe;
pub mod drains;
mod face;
pub mod focus;
pub mod geometry;
pub mod grid;
pub mod journey;
pub mod label;
pub mod layout;
pub mod member;
mod metrics;
pub mod rows;
#[cfg(test)]
mod sample;
pub mod standing;
pub mod strip;
pub mod tags;
pub mod warmth;

pub use focus::Target;
pub use grid::Counts;
pub use layout::Captions;
pub use tags::Tagged;
