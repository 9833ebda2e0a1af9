//! Records of an idempotent producer are stored once.

use super::sequences::Sequences;
use crate::{CheckContext, Invariant, InvariantError};
use partitura_engine::base::Intervals;

/// **No record of an idempotent producer is committed twice** (KIP-98, `ProducerStateManager`). Holds with
/// `enable.idempotence`, as long as no committed record is lost (`history/promise.rs`), and except for the
/// gaps that [`crate::history::numbering::SequenceTracker`] describes.
#[derive(Debug, Default)]
pub(super) struct Rule(Sequences<Intervals>);

impl Invariant for Rule {
    /// Checks that no record of an idempotent producer is committed twice.
    fn check(&mut self, context: &CheckContext) -> Result<(), InvariantError> {
        // This runs for each newly committed batch. Ordinals number the records of one producer in one partition, and
        // `stored` has those committed so far. `add` returns how many are new.
        self.0.check(context, |stored, partition, entry| {
            let first = entry.batch.ordinal;
            let records = entry.batch.len();
            if stored.add(first..first.saturating_add(records)) == u64::from(records) {
                return Ok(());
            }
            Err(format!(
                "records {first} to {} of {} in {} are committed again at offset {}",
                first + records - 1,
                entry.batch.producer,
                context.name_of(partition),
                entry.base_offset
            ))
        })
    }
}

#[cfg(test)]
mod tests {
    use crate::tests::TestCluster;

    #[test]
    fn a_duplicate_batch_is_noticed() {
        let mut cluster = TestCluster::healthy();
        let leader = cluster.leader();
        let first = cluster.batches(leader)[0].batch.clone();
        cluster.commit(first);
        assert_eq!(cluster.violation(), Some("no-duplicates"));
    }
}
