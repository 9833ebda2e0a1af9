//! Where a click on a thing leads: a view, and the thing that it shows first.

use partitura_engine::base::BrokerId;
use partitura_engine::sim::{Focus, Selection};
use partitura_lesson::ViewId;
use partitura_run::RecordName;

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
    /// *Flow* with the topic and the group of `focus`. A link names neither if it is the first one.
    pub fn flow(focus: Focus) -> Self {
        let (topic, group) = (&focus.topic().name, focus.group().name());
        let is_first_topic = focus.setup().find_topic(topic) == Some(0);
        let is_first_group = focus.groups().next().is_none_or(|first| first.group().name() == group);
        Self::Flow(Selection {
            topic: (!is_first_topic || !is_first_group).then(|| topic.clone()),
            group: (!is_first_group).then(|| group.to_owned()),
        })
    }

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
