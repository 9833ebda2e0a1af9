//! The state of a topic in a few numbers, for a list of topics.

use crate::server::coordinator::{OFFSETS_TOPIC, partition_of};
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
    /// The `min.insync.replicas` of the group's partition of `__consumer_offsets`, if its ISR is smaller. The coordinator
    /// then refuses commits.
    #[must_use]
    pub fn unmet_min_isr_of_offsets(self) -> Option<usize> {
        let partition = partition_of(self.group().name(), OFFSETS_TOPIC, self.image())?;
        let (_, state) = self
            .image()
            .partitions_of(partition.topic)
            .find(|(id, _)| *id == partition)?;
        let min_isr = self.effective_min_isr(partition.topic, state);
        state.is_under_min_isr(min_isr).then_some(min_isr)
    }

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
