//! Records of an idempotent producer stay in order.

use super::sequences::Sequences;
use crate::{CheckContext, Invariant, InvariantError};

/// **The records of an idempotent producer are committed in the order in which they were sent**, except for failed
/// ones. Sequence numbers ensure that with up to five requests in flight (KIP-98, KAFKA-5494). Holds with
/// `enable.idempotence`, as long as no committed record is lost (`history/promise.rs`), and except for the
/// gaps that [`crate::history::numbering::SequenceTracker`] describes.
#[derive(Debug, Default)]
pub(super) struct Rule(Sequences<u32>);

impl Invariant for Rule {
    /// Checks that the records of an idempotent producer are committed in the order in which it sent them.
    fn check(&mut self, context: &CheckContext) -> Result<(), InvariantError> {
        // The closure gets each newly committed batch. A batch's ordinal counts the records that its producer sent to
        // the partition before it, and `next` is the lowest ordinal that may still follow.
        self.0.check(context, |next, partition, entry| {
            let first = entry.batch.ordinal;
            if first < *next {
                return Err(format!(
                    "record {first} of {} in {} is committed at offset {} after record {}",
                    entry.batch.producer,
                    context.name_of(partition),
                    entry.base_offset,
                    *next - 1
                ));
            }
            *next = first.saturating_add(entry.batch.len());
            Ok(())
        })
    }
}

#[cfg(test)]
mod tests {
    use crate::tests::TestCluster;
    use partitura_engine::log::Batch;

    #[test]
    fn a_batch_after_a_later_one_is_noticed() {
        let mut cluster = TestCluster::healthy();
        cluster.commit(Batch::sample(1_000, 1));
        cluster.commit(Batch::sample(999, 1));
        assert_eq!(cluster.violation(), Some("producer-order"));
    }
}
