//! Formats events for people, one line per event.

use super::reason::Reason;
use super::text::{Style, fill};
use super::{Event, Fact};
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

/// Formats an event: `12.350000 b1  append orders-0@7 1 record`.
#[must_use]
pub fn readable(event: &Event, names: &Names) -> String {
    let fact = &event.fact;
    let told = |template: &str| fill(template, names, &mut |name| fact.field(name));
    let (to, text) = match fact {
        Fact::Sent(sent) => (format!(" → {}", names.node(sent.to)), told(&sent.line())),
        Fact::Commanded(command) => (String::new(), command.text(|texts| texts.trace, names)),
        _ => (String::new(), told(fact.trace())),
    };
    format!("{} {}{to}  {text}", readable_time(event.at), names.node(event.node))
}
