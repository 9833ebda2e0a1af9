//! A list of partitions from several topics.

use partitura_format::joined;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// A list names this many topics, and counts the others.
const MAX_TOPICS: usize = 5;
/// A list names this many partitions of a topic, and counts the others.
const MAX_PARTITIONS: usize = 12;

/// The numbers of some partitions, by the name of their topic.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct PartitionList(BTreeMap<String, Vec<u32>>);

impl PartitionList {
    pub(crate) fn push(&mut self, topic: &str, index: u32) {
        self.0.entry(topic.to_owned()).or_default().push(index);
    }

    /// The number of partitions.
    pub fn len(&self) -> usize {
        self.0.values().map(Vec::len).sum()
    }

    /// Whether there is no partition.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns the listed partition numbers of a topic; empty if the topic is not listed.
    pub fn of_topic(&self, name: &str) -> &[u32] {
        self.0.get(name).map_or(&[], Vec::as_slice)
    }

    /// Names the first partitions, and counts the others: `audit: P2; orders: P0, P4`.
    pub(crate) fn names(&self) -> String {
        let of_topic = |(topic, indexes): (&String, &Vec<u32>)| {
            let named = joined(indexes.iter().take(MAX_PARTITIONS), ", P");
            match indexes.len().saturating_sub(MAX_PARTITIONS) {
                0 => format!("{topic}: P{named}"),
                more => format!("{topic}: P{named} and {more} more"),
            }
        };
        let named = joined(self.0.iter().take(MAX_TOPICS).map(of_topic), "; ");
        match self.0.values().skip(MAX_TOPICS).map(Vec::len).sum() {
            0usize => named,
            more => format!("{named}; and {more} in other topics"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_list_counts_what_it_leaves_out() {
        let mut list = PartitionList::default();
        (0..14).for_each(|index| list.push("a", index));
        for topic in ["b", "c", "d", "e", "f", "g"] {
            list.push(topic, 7);
        }
        let end = "P10, P11 and 2 more; b: P7; c: P7; d: P7; e: P7; and 2 in other topics";
        assert!(list.names().ends_with(end), "{}", list.names());
    }
}
