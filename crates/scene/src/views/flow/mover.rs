//! Identifies the parts of the picture that are animated when the layout changes.

use super::record::BandId;
use partitura_engine::base::{KeyId, NodeId};

#[derive(Debug, Clone, Copy, Hash)]
pub(super) enum FlowPartId {
    Source(Option<KeyId>),
    Band(BandId),
    /// The end of a band at the lane of a partition. It never slides to another lane, because records travel on it.
    BandEnd(BandId, Option<u16>),
    /// The lane of a partition; `None` for the lane shared by all other partitions.
    Lane(Option<u16>),
    Consumer(Option<NodeId>),
    Link(u16, NodeId),
}
