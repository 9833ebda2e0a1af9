//! The destination of a click: a view, and the element that it shows first.

use partitura_engine::base::{BrokerId, TopicIndex};
use partitura_engine::sim::{Focus, Selection};
use partitura_lesson::ViewId;
use partitura_run::RecordName;

/// A view to open, optionally at a specific element. Partitions are given by their index in the shown topic.
#[derive(Debug, Clone, PartialEq)]
pub enum Destination {
    /// A view, in the state in which the user left it.
    View(ViewId),
    /// *Flow*, with this topic and group.
    Flow(Selection),
    /// The view *Keys*, showing how this key maps to its partition.
    Key(String),
    /// *Flow*, with the list of this record's attempts.
    Record(RecordName),
    /// *Brokers*, with the row of this partition selected.
    PartitionBrokers(u16),
    /// The view *Log*, with the files of this partition's leader, or of its first replica if it has no leader.
    PartitionLog(u16),
    /// *Log*, with the files of this partition on this broker.
    ReplicaLog(u16, BrokerId),
}

impl Destination {
    /// Returns the view *Flow* for the topic and group of `focus`. The first group is left unnamed in the link, and so
    /// is the first topic if the group is unnamed.
    pub fn flow(focus: Focus) -> Self {
        let topic = &focus.topic().name;
        let group = focus.group().name();
        let is_first_topic = focus.setup().find_topic(topic) == Some(TopicIndex::FIRST);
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
            Self::Flow(_) | Self::Record(_) => ViewId::Flow,
            Self::Key(_) => ViewId::Keys,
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
