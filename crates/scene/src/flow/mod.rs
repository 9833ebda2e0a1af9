//! The view *Flow*, from left to right: keys, the hash, a lane for each partition, consumers.

mod columns;
mod hash;
mod model;
mod motion;
mod record;
mod shape;
mod thing;
mod tile;

pub use columns::{ColumnHead, Columns};
pub use hash::{HashBox, HashChain};
pub use model::{FlowModel, FlowRequest};
pub use motion::Motion;
pub use shape::{Ink, Outline, Paint, Shape};
pub use thing::{FlowTarget, FlowThing, next_thing};
pub use tile::Tile;
