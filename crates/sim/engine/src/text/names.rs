//! The names that a trace has for keys, topics, nodes and times.

use super::Style;
use super::reason::Reason;
use crate::base::{BrokerIds, Dictionary, KeyId, Micros, NodeId, NodeSet, PartitionId, TopicId};
use std::sync::Arc;

/// The names of keys, topics and brokers, which events only refer to by id.
#[derive(Debug, Clone, Copy)]
pub struct Names<'a> {
    /// The dictionary with the texts of keys.
    pub dictionary: &'a Dictionary,
    /// Topic names, by id.
    pub topics: &'a [Arc<str>],
    /// The ids of the brokers.
    pub brokers: &'a BrokerIds,
}

impl<'a> Names<'a> {
    /// The name of a partition: `orders-0`.
    #[must_use]
    pub fn partition(&self, partition: PartitionId) -> String {
        format!("{}-{}", self.topic(partition.topic), partition.index)
    }

    /// The name of a topic: `orders`.
    #[must_use]
    pub fn topic(&self, topic: TopicId) -> &'a str {
        self.topics.get(usize::from(topic.0)).map_or("?", |name| name)
    }

    /// The text of a key, `null` without one.
    pub(super) fn key(&self, key: Option<KeyId>) -> &'a str {
        key.map_or("null", |key| self.dictionary.key_text(key))
    }
}

/// Formats nodes, partitions and reasons as they appear in the lines of a trace.
impl Style for Names<'_> {
    fn names(&self) -> Names<'_> {
        *self
    }

    fn node(&self, node: NodeId) -> String {
        self.brokers.node(node)
    }

    fn nodes(&self, nodes: NodeSet) -> String {
        nodes.written(self.brokers)
    }

    fn partition(&self, partition: PartitionId) -> String {
        self.partition(partition)
    }

    fn reason(&self, reason: Reason) -> &'static str {
        reason.name()
    }
}

/// Formats a time as seconds with six decimal places: `12.350000`.
#[must_use]
pub(crate) fn readable_time(at: Micros) -> String {
    format!("{}.{:06}", at / 1_000_000, at % 1_000_000)
}
