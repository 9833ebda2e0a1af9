//! A list of partitions from several topics, for use in a report.

use partitura_format::joined;

/// The indexes of some partitions, by topic.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct PartitionList {
    /// The topic names with their partition numbers. Each topic has at least one.
    pub topics: Vec<(String, Vec<u32>)>,
}

impl PartitionList {
    /// Adds a partition. The partitions of one topic must be pushed consecutively.
    pub(crate) fn push(&mut self, topic: &str, index: u32) {
        match self.topics.last_mut() {
            Some((last, indexes)) if last == topic => indexes.push(index),
            _ => self.topics.push((topic.to_owned(), vec![index])),
        }
    }

    /// The number of partitions.
    pub fn len(&self) -> usize {
        self.topics.iter().map(|(_, indexes)| indexes.len()).sum()
    }

    /// Whether there is no partition.
    pub fn is_empty(&self) -> bool {
        self.topics.is_empty()
    }

    /// Returns the listed partition numbers of the topic `name`; empty if the topic is not listed.
    pub fn of_topic(&self, name: &str) -> &[u32] {
        let found = self.topics.iter().find(|(topic, _)| topic == name);
        found.map_or(&[], |(_, indexes)| indexes)
    }

    /// Returns a line such as `orders: P0, P4, P5` for each of the first `max_topics` topics, with up to 3 ×
    /// `max_topics` partitions per line. The flag says whether anything was left out.
    pub fn lines(&self, max_topics: usize) -> (Vec<String>, bool) {
        let max_indexes = max_topics.saturating_mul(3);
        let line = |(topic, indexes): &(String, Vec<u32>)| {
            let more = if indexes.len() > max_indexes { ", …" } else { "" };
            format!("{topic}: P{}{more}", joined(indexes.iter().take(max_indexes), ", P"))
        };
        let is_cut =
            self.topics.len() > max_topics || self.topics.iter().any(|(_, indexes)| indexes.len() > max_indexes);
        (self.topics.iter().take(max_topics).map(line).collect(), is_cut)
    }
}
