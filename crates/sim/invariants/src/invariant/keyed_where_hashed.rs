//! A key always maps to its partition.

use crate::{CheckContext, Invariant, InvariantError, Waiver};
use partitura_engine::base::{KeyId, NodeId, TopicIndex};
use partitura_engine::client::producer::partitioner_class::PartitionerClass;
use partitura_engine::command::CommandFact;
use partitura_engine::trace::Fact;
use std::collections::BTreeSet;

/// **A record with a key is in the partition that its producer's partitioner computes**, for the topic's current number
/// of partitions or an earlier one that the producer still knew. Holds for partitioners that use the key, without
/// `partitioner.ignore.keys`, and for keys that were never sent to an explicit partition.
#[derive(Debug, Default)]
pub(super) struct Rule {
    /// The keys that were sent to an explicit partition.
    explicit_keys: BTreeSet<KeyId>,
}

/// Returns the partition that the partitioner computes for a key, or `None` if it does not partition by key.
fn partition_for_key(ignores_keys: bool, class: &PartitionerClass, key: &str, partitions: u32) -> Option<u32> {
    let hash = class.by_key().hash()?;
    if ignores_keys && class.is_built_in() {
        return None;
    }
    hash.partition(class.part_of(key).as_bytes(), partitions)
}

impl Invariant for Rule {
    /// Checks that a producer sends each keyed record to the partition that its partitioner computes from the key.
    fn check(&mut self, context: &CheckContext) -> Result<(), InvariantError> {
        let world = context.world;
        for event in context.events() {
            let (partition, key, producer) = match (event.fact, event.node) {
                (
                    Fact::Commanded(CommandFact::Send {
                        key: Some(key),
                        partition: Some(_),
                        ..
                    }),
                    _,
                ) => {
                    // A key that was sent to an explicit partition is exempt from then on.
                    self.explicit_keys.insert(key);
                    continue;
                }
                (
                    Fact::RecordSent {
                        partition,
                        key: Some(key),
                        ..
                    },
                    NodeId::Producer(producer),
                ) if !self.explicit_keys.contains(&key) => (partition, key, producer),
                _ => continue,
            };

            let focus = world.on_topic(world.topic_of(event.node).unwrap_or(TopicIndex::FIRST));
            let class = focus.partitioner_of(producer);
            let initial_count = focus.topic().partitions.into();
            let ignores_keys = focus.topic().producer.partitioner_ignore_keys;
            let text = world.dictionary().key_text(key);
            let partition_ids = world.authoritative_image().partitions.keys();
            let current_count = partition_ids.filter(|id| id.topic == partition.topic).count();
            let current_count = u32::try_from(current_count).unwrap_or(u32::MAX).max(initial_count);

            // The producer may not know of added partitions yet, so it can have hashed with any count so far.
            let mut candidates = (initial_count..=current_count)
                .filter_map(|count| partition_for_key(ignores_keys, &class, text, count))
                .peekable();
            // There is no candidate if the partitioner does not choose by key.
            let hashes_keys = candidates.peek().is_some();
            let is_expected = candidates.any(|candidate| candidate == u32::from(partition.index));
            if context.count_unless_waived((!hashes_keys).then_some(Waiver::Settings)) && !is_expected {
                let partition = world.names().partition(partition);
                let message = format!(
                    "{} has put the key {text} into {partition}, where {class} does not",
                    event.node
                );
                return Err(InvariantError::at(event.id, message));
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tests::TestCluster;
    use partitura_engine::base::PartitionId;

    #[test]
    fn a_key_in_the_wrong_partition_is_noticed() {
        let mut cluster = TestCluster::with(|setup| setup.topics[0].partitions = 4);
        let partition = cluster.partition();
        let record = cluster.record();
        for (index, expected) in [(0, None), (1, Some("keyed-where-hashed"))] {
            let sent = Fact::RecordSent {
                partition: PartitionId { index, ..partition },
                key: record.key,
                subject: record.subject,
                sequence: 1,
            };
            cluster.claim(NodeId::Producer(1), sent);
            assert_eq!(cluster.violation(), expected);
        }
    }
}
