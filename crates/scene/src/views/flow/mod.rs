//! The view *Flow*, from left to right: keys, the hash, a lane for each partition, consumers. Retry topics and the
//! dead-letter topic are further lanes. A rate is a width, and a lag is a length.
//!
//! A [`FlowModel`] is what the run has at one moment. A [`FlowScene`] gives all of it a place, and [`Motion`] turns
//! each change of a place into a short movement. [`Sprites`] and [`dots`] are the records in flight, once a frame.
//!
//! **Invariant:** each tile and each dot is a record of the run. The only exception is the key that a person types.

mod animated;
mod columns;
mod consumer_look;
mod describe;
mod dots;
mod hash;
mod layout;
mod legend;
mod model;
mod mover;
mod record;
#[cfg(test)]
pub(crate) mod tests;
mod thing;
mod way;

pub use animated::Animated;
pub use columns::{ColumnHead, Columns};
pub use describe::describe;
pub use dots::dots;
pub use hash::{HashBox, HashChain};
pub use layout::FlowScene;
pub use legend::{LEGEND_SAMPLE, legend};
pub use model::{FlowModel, FlowRequest};
pub use thing::{FlowTarget, FlowThing, next_thing};

pub(crate) use consumer_look::ConsumerLook;
pub(crate) use layout::{PileScale, rate_words, striped};
pub(crate) use model::{usual_rate, virtual_per_wall};
