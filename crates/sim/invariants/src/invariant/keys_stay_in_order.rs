//! Retries keep the order of each key.

use crate::{CheckContext, GroupInvariant, InvariantError, Waiver};
use partitura_engine::base::{GroupId, Intervals, KeyId, NodeId, Offset, PartitionId};
use partitura_engine::setup::Limits;
use partitura_engine::sim::Focus;
use partitura_engine::trace::Fact;
use std::collections::{BTreeMap, BTreeSet};

/// **With `retry.keep.order` the records of a key are processed in order**, also across retry topics. The order is that
/// of the original topic's partition. Records that were given up are ignored, and so are redriven dead letters, because
/// later records did not wait for them.
///
/// Holds if the relays (the producers of retry records) are idempotent, no record is read twice, and no send to a retry
/// topic fails: a record that is read again follows later ones. So a partition is only checked while it and its retry
/// topics each have one consumer that reads on from a single position, and only until a relay fails.
#[derive(Debug, Default)]
pub(super) struct Rule {
    /// The last processed record of each key, by its original offset.
    last: BTreeMap<(u16, KeyId), Offset>,
    /// Partitions that already have a reader.
    read: BTreeSet<(GroupId, PartitionId)>,
    /// The indexes of the original partitions that are exempt, because their records may be read again.
    exempt_indexes: Intervals,
    /// Whether a relay has failed, which ends the check.
    has_relay_failed: bool,
}

impl Rule {
    /// Excludes a partition whose records are read again. A retry topic may have fewer partitions than the original
    /// topic, so one of its partitions can hold records of several.
    fn exempt(&mut self, partition: PartitionId, context: &CheckContext) {
        let topics = &context.world.authoritative_image().topics;
        let count = topics.get(&partition.topic).map_or(0, |topic| topic.partitions).max(1);
        for index in (partition.index..Limits::MAX_PARTITIONS).step_by(count.into()) {
            self.exempt_indexes.add(u32::from(index)..u32::from(index) + 1);
        }
    }
}

/// Key, original partition and original offset of a record; `None` for a redriven one.
fn origin(context: &CheckContext, partition: PartitionId, offset: Offset) -> Option<(KeyId, u16, Offset)> {
    let entry = context.history.partition(partition)?.committed_at(offset)?;
    let (index, record) = entry.record_at(offset)?;
    let key = record.key?;
    match entry.batch.headers().get(index) {
        None => Some((key, partition.index, offset)),
        Some(headers) if headers.redrives == 0 => {
            Some((key, headers.original_partition.index, headers.original_offset))
        }
        Some(_) => None,
    }
}

impl GroupInvariant for Rule {
    /// Checks that the group processes the records of each key in their original order, also across retry topics. A
    /// partition whose records may be read again is exempt.
    fn check(&mut self, context: &CheckContext, focus: Focus) -> Result<(), InvariantError> {
        for event in context.events().filter(|event| focus.is_of_group(event)) {
            if self.has_relay_failed {
                break;
            }
            match (event.fact, event.node) {
                // A relay is the producer of retry records. Once it fails to send one, no order is guaranteed.
                (Fact::RecordsFailed { .. }, NodeId::Relay(_)) => self.has_relay_failed = true,
                // A retry record whose `send()` has timed out is sent again, after the records that were passed to the
                // producer meanwhile.
                (
                    Fact::ForwardFailed {
                        partition,
                        is_resent: true,
                        ..
                    }
                    | Fact::LogTruncationDetected { partition, .. },
                    _,
                ) => self.exempt(partition, context),
                (Fact::PositionSet { partition, .. }, node) => {
                    // A second position in a partition may lead the group to read records again.
                    let group = context.world.group_of(node).cloned();
                    if group.is_some_and(|group| !self.read.insert((group, partition))) {
                        self.exempt(partition, context);
                    }
                }
                (Fact::RecordProcessed { partition, offset, .. }, _) => {
                    // A retry record is ordered by its place in the original topic.
                    let Some((key, index, original_offset)) = origin(context, partition, offset) else {
                        continue;
                    };
                    let last = self.last.entry((index, key)).or_insert(original_offset);
                    let is_exempt = self.exempt_indexes.contains(index.into());
                    if context.count_unless_waived(is_exempt.then_some(Waiver::ReadAgain)) && original_offset < *last {
                        let text = context.world.dictionary().key_text(key);
                        let message = format!(
                            "the record of {text} at offset {original_offset} of partition {index} is processed \
                             after the one at {last}"
                        );
                        return Err(InvariantError::at(event.id, message));
                    }
                    *last = original_offset.max(*last);
                }
                _ => {}
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tests::TestCluster;
    use partitura_engine::log::Record;

    #[test]
    fn an_earlier_record_of_a_key_after_a_later_one_is_noticed() {
        let mut cluster = TestCluster::with(|setup| setup.groups[0].consumers = 1);
        assert_eq!(cluster.finding_of_group(&mut Rule::default()), None);
        let entries = cluster.batches(cluster.leader());
        let records: Vec<(Offset, Record)> = entries
            .iter()
            .flat_map(|entry| {
                entry
                    .base_offset
                    .until(Offset::MAX)
                    .zip(entry.batch.records().iter().copied())
            })
            .collect();
        let is_followed = |(offset, record): &&(Offset, Record)| {
            records
                .iter()
                .any(|(later, other)| later > offset && other.key == record.key)
        };
        let (offset, record) = *records.iter().find(is_followed).expect("a key comes again");
        let (reader, _) = cluster.reader();
        cluster.process(reader, offset, record.subject, record.sequence);
        let found = cluster.finding_of_group(&mut Rule::default());
        assert!(found.is_some_and(|found| found.contains(&format!("at offset {offset} of partition 0"))));
    }
}
