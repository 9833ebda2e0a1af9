//! The state of a topic in a few numbers, for a list of topics.

use crate::sim::Focus;

/// A summary of a topic's availability and replication.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct TopicHealth {
    /// Number of partitions.
    pub partitions: u16,
    /// The number of partitions that cannot be written to (see `Outage`).
    pub unwritable: u16,
    /// Partitions with a replica that is not in sync.
    pub under_replicated: u16,
}

impl Focus<'_> {
    /// Counts the topic's partitions, and those that are unwritable or under-replicated. Much cheaper than a
    /// [view](Self::view).
    #[must_use]
    pub fn health(&self) -> TopicHealth {
        let mut health = TopicHealth::default();
        for (id, state) in self.topic_partitions() {
            health.partitions += 1;
            health.unwritable += u16::from(self.unavailable_since(id.index).is_some());
            health.under_replicated += u16::from(state.isr.len() + state.adding.len() < state.replicas.len());
        }
        health
    }
}
