//! Same key, same order: from `send()` to the application.

use crate::{CheckContext, GroupInvariant, InvariantError, Waiver};
use partitura_engine::apps::application::{CommitStrategy, WorkerOrder};
use partitura_engine::base::{EventId, KeyId, NodeId, Offset, PartitionId};
use partitura_engine::client::producer::ProducerConfig;
use partitura_engine::setup::GroupSetup;
use partitura_engine::sim::Focus;
use partitura_engine::trace::Fact;
use partitura_engine::wire::OffsetSpec;
use std::collections::BTreeMap;

/// **A group handles the records of a key in the order in which their producer has sent them**, through all retries,
/// elections and rebalances. Only the first time that the group handles a record counts, because it can be delivered
/// again. `keyed-where-hashed` checks that the records of a key are in one partition.
///
/// Holds for an idempotent producer, and a group that starts at the beginning and commits after processing, as long as
/// no action moves the group's offsets and no committed record is lost. The group's workers must preserve order.
#[derive(Debug, Default)]
pub(super) struct Rule {
    /// The records that the group has not handled yet, by subject and sequence, each with its producer, its key and the
    /// event of its `send()`.
    sent: BTreeMap<(KeyId, u32), (NodeId, KeyId, EventId)>,
    /// For each partition, producer and key: the latest `send()` whose record the group has handled, with the record's
    /// offset.
    last: BTreeMap<(PartitionId, NodeId, KeyId), (EventId, Offset)>,
}

impl GroupInvariant for Rule {
    /// Checks that the group handles the records that one producer has sent with one key to one partition in the order
    /// in which they were sent.
    fn check(&mut self, context: &CheckContext, focus: Focus) -> Result<(), InvariantError> {
        for event in context.events() {
            let (partition, offset, record) = match event.fact {
                Fact::RecordSent {
                    partition,
                    key: Some(key),
                    subject,
                    sequence,
                } if matches!(event.node, NodeId::Producer(_)) && focus.topic_id() == Some(partition.topic) => {
                    self.sent.insert((subject, sequence), (event.node, key, event.id));
                    continue;
                }
                Fact::RecordProcessed {
                    partition,
                    offset,
                    subject,
                    sequence,
                    ..
                }
                | Fact::RecordSkipped {
                    partition,
                    offset,
                    subject,
                    sequence,
                }
                | Fact::RecordSentOn {
                    partition,
                    offset,
                    subject,
                    sequence,
                    ..
                } if focus.topic_id() == Some(partition.topic) && focus.is_of_group(event) => {
                    (partition, offset, (subject, sequence))
                }
                _ => continue,
            };
            // Skip a redriven dead letter, which no producer of the workload has written. It is a duplicate of its
            // original, and comes after later records.
            let entry = context
                .history
                .partition(partition)
                .and_then(|own| own.committed_at(offset));
            let is_redriven = entry.is_some_and(|entry| !matches!(entry.batch.producer, NodeId::Producer(_)));
            if is_redriven {
                continue;
            }
            // Only the first time that the group handles a record counts.
            let Some((producer, key, sent)) = self.sent.remove(&record) else {
                continue;
            };

            // `sent` is the event id of the `send()`, so it gives the order of sending. `last` is the latest `send()`
            // of this key whose record the group has handled.
            let last = self.last.entry((partition, producer, key)).or_insert((sent, offset));
            let (last_sent, last_offset) = *last;
            let is_late = sent < last_sent;
            // A record may come late if retention or compaction may have removed any copy of it. The group may have
            // found only its duplicate. Or a consumer that has lost its partition still processes it, after the next
            // owner has found it removed.
            let is_removed = || {
                let offsets = context
                    .history
                    .partition(partition)
                    .into_iter()
                    .flat_map(|own| own.offsets_of(record));
                offsets
                    .chain([offset])
                    .any(|stored_offset| context.may_have_removed(partition, stored_offset))
            };
            let waiver = waiver(context, focus, partition, producer);
            if context.count_unless_waived(waiver.or_else(|| (is_late && is_removed()).then_some(Waiver::Removed)))
                && is_late
            {
                let group = focus.group().name();
                let name = context.name_of(partition);
                let key = context.world.dictionary().key_text(key);
                let message = format!(
                    "{group} handles the record of {key} at {name}@{offset} after the one at {last_offset}, which \
                     {producer} sent later"
                );
                return Err(InvariantError::at(event.id, message));
            }
            *last = (sent, offset).max(*last);
        }
        Ok(())
    }
}

/// Returns why the order of this producer's records in the partition is not guaranteed, or `None` if it is.
fn waiver(context: &CheckContext, focus: Focus, partition: PartitionId, producer: NodeId) -> Option<Waiver> {
    let group = focus.group();
    let history = context.history;
    // The group must not commit ahead of its work or reset past records, and its workers must keep an order.
    let keeps_order = |group: &GroupSetup| {
        !group.consumer.commits_unfinished()
            && (group.application.workers == 1 || group.application.worker_order != WorkerOrder::None)
            && group.application.commit != CommitStrategy::BeforeProcessing
            && group.consumer.auto_offset_reset == Some(OffsetSpec::Earliest)
    };
    let is_promised =
        context.has_always(producer, ProducerConfig::is_idempotent) && focus.group_so_far().all(keeps_order);
    let is_unordered = history.numbering().may_be_unordered(partition, producer);
    (!is_promised)
        .then_some(Waiver::Settings)
        // An action has moved the group's offsets.
        .or(history.script().has_moved(group.name()).then_some(Waiver::Moved))
        // The partition has lost records, or has missed a transaction marker.
        .or(history.transaction_waiver(partition))
        // A leader that did not know the producer may have stored its batches out of order.
        .or(is_unordered.then_some(Waiver::ForgottenBatch))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tests::TestCluster;

    #[test]
    fn a_record_that_overtakes_one_with_its_key_is_noticed() {
        let finding = |order: [u32; 2]| {
            let mut cluster = TestCluster::healthy();
            let partition = cluster.partition();
            let subject = cluster.record().subject;
            let (reader, offset) = cluster.reader();
            for sequence in [1_000, 1_001] {
                let sent = Fact::RecordSent {
                    partition,
                    key: Some(subject),
                    subject,
                    sequence,
                };
                cluster.claim(NodeId::Producer(1), sent);
            }
            for sequence in order {
                cluster.process(reader, offset, subject, sequence);
            }
            cluster.finding_of_group(&mut Rule::default())
        };
        assert_eq!(finding([1_000, 1_001]), None);
        assert!(finding([1_001, 1_000]).is_some_and(|found| found.contains("sent later")));
    }
}
