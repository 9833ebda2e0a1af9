//! The parts of the picture that keep their identity while its layout changes.

use super::record::BandId;
use partitura_engine::base::{KeyId, NodeId};

#[derive(Debug, Clone, Copy, Hash)]
pub(super) enum Mover {
    Source(Option<KeyId>),
    Band(BandId),
    /// `None` for the lane of all other partitions.
    Lane(Option<u16>),
    Consumer(Option<NodeId>),
    Link(u16, NodeId),
}
