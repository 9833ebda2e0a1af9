//! Where a click on a thing leads: a view, and the thing that it shows first.

use partitura_engine::base::BrokerId;
use partitura_engine::sim::Selection;
use partitura_run::RecordName;
use partitura_run::view_id::ViewId;

/// A view with an optional thing in it. Partitions are given by their index in the shown topic.
#[derive(Debug, Clone, PartialEq)]
pub enum Destination {
    /// A view as it was left.
    View(ViewId),
    /// *Flow*, with this topic and group.
    Flow(Selection),
    /// *Keys*, with the way of this key to its partition.
    Key(String),
    /// *Retries*, with the history of this record.
    Record(RecordName),
    /// *Brokers*, with the row of this partition selected.
    PartitionBrokers(u16),
    /// *Log*, with the files of this partition's leader. Without a leader, they are those of its first replica.
    PartitionLog(u16),
    /// *Log*, with the files of this partition on this broker.
    ReplicaLog(u16, BrokerId),
}

impl Destination {
    /// The view that opens.
    pub fn view(&self) -> ViewId {
        match self {
            Self::View(view) => *view,
            Self::Flow(_) => ViewId::Flow,
            Self::Key(_) => ViewId::Keys,
            Self::Record(_) => ViewId::Retries,
            Self::PartitionBrokers(_) => ViewId::Brokers,
            Self::PartitionLog(_) | Self::ReplicaLog(..) => ViewId::Log,
        }
    }
}

impl From<ViewId> for Destination {
    fn from(view: ViewId) -> Self {
        Self::View(view)
    }
}
