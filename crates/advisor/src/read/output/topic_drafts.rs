//! Collects the topics of a paste, line by line.

use super::values::{self, MAX_REPLICAS};
use crate::cluster::{Leader, NodeNumber, Notation, Partition, Topic};
use std::collections::BTreeMap;
use tiny_sort::stable::sort_by_key;

/// The topics that were read so far.
#[derive(Default)]
pub(super) struct TopicDrafts {
    drafts: Vec<TopicDraft>,
    index_by_name: BTreeMap<String, usize>,
    /// The index in `drafts` of the topic that the last line was about.
    pub(super) current: Option<usize>,
    /// Whether a later description of a topic has replaced an earlier one.
    has_replaced: bool,
}

struct TopicDraft {
    /// The topic without its partitions.
    topic: Topic,
    /// The partitions, in the order of their lines.
    partitions: Vec<Partition>,
    /// Whether a new description has begun, and has had no partition yet.
    is_described_again: bool,
}

impl TopicDrafts {
    /// Returns the draft of the topic `name`, creating it if needed, and makes it current. Returns `None` if the name
    /// is not valid.
    fn draft(&mut self, name: &str) -> Option<&mut TopicDraft> {
        if self.current_name() != Some(name) {
            let index = match self.index_by_name.get(values::topic_name(name)?) {
                Some(index) => *index,
                None => {
                    self.index_by_name.insert(name.to_owned(), self.drafts.len());
                    self.drafts.push(TopicDraft {
                        topic: Topic::new(name, Notation::default()),
                        partitions: Vec::new(),
                        is_described_again: false,
                    });
                    self.drafts.len() - 1
                }
            };
            self.current = Some(index);
        }
        self.drafts.get_mut(self.current?)
    }

    pub(super) fn current_name(&self) -> Option<&str> {
        Some(&self.drafts[self.current?].topic.name)
    }

    pub(super) fn has_partitions(&self, name: &str) -> bool {
        self.index_by_name
            .get(name)
            .is_some_and(|index| !self.drafts[*index].partitions.is_empty())
    }

    pub(super) fn partition_count(&self, name: &str) -> Option<u32> {
        self.drafts[*self.index_by_name.get(name)?].topic.partition_count
    }

    /// Adds what a line says about a whole topic. Returns whether its name is valid.
    pub(super) fn add_topic(&mut self, topic: Topic) -> bool {
        let Some(draft) = self.draft(&topic.name) else {
            return false;
        };
        draft.is_described_again |= topic.partition_count.is_some();
        draft.topic.merge(topic);
        true
    }

    /// Adds a partition to `topic`. Returns `false` if the topic name is invalid, or the partition contradicts itself
    /// or the partition count.
    pub(super) fn add_partition(&mut self, topic: &str, partition: Partition) -> bool {
        let Some(draft) = is_consistent(&partition).then(|| self.draft(topic)).flatten() else {
            return false;
        };
        if draft
            .topic
            .partition_count
            .is_some_and(|count| partition.index >= count)
        {
            return false;
        }
        let replaces = std::mem::take(&mut draft.is_described_again) && !draft.partitions.is_empty();
        draft.partitions.push(partition);
        self.has_replaced |= replaces;
        true
    }

    pub(super) fn has_replaced(&self) -> bool {
        self.has_replaced
    }

    pub(super) fn finish(self) -> BTreeMap<String, Topic> {
        let finish = |TopicDraft {
                          mut topic,
                          mut partitions,
                          ..
                      }| {
            if !partitions.is_sorted_by(|one, next| one.index < next.index) {
                // Of two lines about one partition, the later one counts.
                sort_by_key(&mut partitions, |partition| partition.index);
                partitions.dedup_by(|later, earlier| {
                    let is_same = later.index == earlier.index;
                    if is_same {
                        later.complete_from(earlier);
                        std::mem::swap(later, earlier);
                    }
                    is_same
                });
            }
            partitions.retain(|partition| topic.partition_count.is_none_or(|count| partition.index < count));
            topic.partitions = partitions;
            (topic.name.clone(), topic)
        };
        self.drafts.into_iter().map(finish).collect()
    }
}

fn is_consistent(partition: &Partition) -> bool {
    let replicas = &partition.replicas;
    let are_replicas = |nodes: &[NodeNumber]| {
        let mut indexed = nodes.iter().enumerate();
        indexed.all(|(index, node)| replicas.contains(node) && !nodes[..index].contains(node))
    };
    let isr = partition.isr.as_deref().unwrap_or_default();
    values::is_partition_index(partition.index)
        && (1..=MAX_REPLICAS).contains(&replicas.len())
        && replicas.iter().all(|node| i32::try_from(*node).is_ok())
        && [replicas, isr, &partition.elr, &partition.adding, &partition.removing]
            .into_iter()
            .all(are_replicas)
        && partition.adding.len() < replicas.len()
        && !matches!(partition.leader, Leader::Broker(leader) if !replicas.contains(&leader))
}
