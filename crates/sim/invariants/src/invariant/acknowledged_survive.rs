//! No acknowledged record is lost.

use crate::{CheckContext, Invariant, InvariantError, Waiver};
use partitura_engine::base::{NodeId, Offset, PartitionId};
use partitura_engine::trace::{Event, Fact};
use partitura_engine::wire::Acks;
use std::collections::BTreeMap;

/// **No acknowledged record is lost**: with `acks=all`, acknowledged records are committed, and every later leader has
/// them. Holds as long as nothing committed may be lost (`history/promise.rs`): no unclean election, and fewer
/// than `min.insync.replicas` lost disks between two moments of full replication.
#[derive(Debug, Default)]
pub(super) struct Rule {
    acknowledged: BTreeMap<PartitionId, Vec<Acknowledged>>,
}

#[derive(Debug, Clone, Copy)]
struct Acknowledged {
    base_offset: Offset,
    producer: NodeId,
    ordinal: u32,
    records: u32,
}

impl Invariant for Rule {
    /// Checks that each acknowledged batch is committed, and that each new leader has all of them.
    fn check(&mut self, context: &CheckContext) -> Result<(), InvariantError> {
        for event in context.events() {
            self.note(event, context)?;
        }

        for change in context.changes().filter(|change| change.became_leader()) {
            let Some(history) = context.history.partition(change.partition) else {
                continue;
            };
            // A leader of an older epoch need not have records that were committed later. Nor need any leader, once the
            // partition's durability guarantee (its promise) is waived.
            if change.now.epoch < history.epoch() || !context.count_unless_waived(history.promise().waiver()) {
                continue;
            }
            let Some(replica) = context.replica(change.broker, change.partition) else {
                continue;
            };
            let acknowledged = self.acknowledged.get(&change.partition);
            for batch in acknowledged.into_iter().flatten() {
                let entry = history.committed_at(batch.base_offset);
                if !entry.is_some_and(|entry| history.has(replica, entry)) {
                    return Err(InvariantError::new(format!(
                        "{} leads {} in epoch {} without {}@{}, {} records, which was acknowledged",
                        change.broker,
                        context.name_of(change.partition),
                        change.now.epoch,
                        batch.producer,
                        batch.base_offset,
                        batch.records,
                    )));
                }
            }
        }
        Ok(())
    }
}

impl Rule {
    /// Checks that an acknowledged batch is committed, and remembers it for the check of later leaders.
    fn note(&mut self, event: &Event, context: &CheckContext) -> Result<(), InvariantError> {
        let Fact::BatchAcknowledged {
            partition,
            base_offset,
            records,
            ordinal,
        } = event.fact
        else {
            return Ok(());
        };
        let batch = Acknowledged {
            base_offset,
            producer: event.node,
            ordinal,
            records,
        };
        let Some(history) = context.history.partition(partition) else {
            return Ok(());
        };
        let entry = history.committed_at(base_offset);
        let is_committed = entry.is_some_and(|entry| is_same_batch(entry.base_offset, &entry.batch, &batch));

        // The batch need not be committed if the producer has ever run without `acks=all`, or if the partition has lost
        // records. Nor if its transaction coordinator has lost its log: that reuses a producer epoch, and the leader
        // then mistakes new batches for duplicates.
        let waiver = (!context.has_always(event.node, |config| config.acks == Acks::All))
            .then_some(Waiver::Settings)
            .or(history.loss())
            .or_else(|| context.history.transactions().coordinator_loss_of(event.node))
            // A former leader is not told to truncate records before its successor's log start offset. So it can
            // mistake a retry for a duplicate (`docs/findings/retention-hides-a-divergence-and-a-retry-is-a-duplicate.sh`).
            .or((!is_committed && base_offset < history.deleted_before()).then_some(Waiver::Removed));
        if !context.count_unless_waived(waiver) {
            return Ok(());
        }

        self.acknowledged.entry(partition).or_default().push(batch);
        if is_committed {
            return Ok(());
        }
        Err(InvariantError::at(
            event.id,
            format!(
                "{} was told that {}@{base_offset} is stored, which is not committed: that ends at {}",
                event.node,
                context.name_of(partition),
                history.committed_end()
            ),
        ))
    }
}

fn is_same_batch(base_offset: Offset, stored: &partitura_engine::log::Batch, wanted: &Acknowledged) -> bool {
    (base_offset, stored.producer, stored.ordinal) == (wanted.base_offset, wanted.producer, wanted.ordinal)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tests::TestCluster;

    #[test]
    fn a_lost_acknowledged_record_is_noticed() {
        let mut cluster = TestCluster::healthy();
        let partition = cluster.partition();
        let word = Fact::BatchAcknowledged {
            partition,
            base_offset: Offset(1_000_000),
            records: 1,
            ordinal: 1_000_000,
        };
        cluster.claim(NodeId::Producer(1), word);
        assert_eq!(cluster.violation(), Some("acknowledged-survive"));
    }
}
