//! Consumers read only committed records.

use crate::{CheckContext, InvariantError};
use partitura_engine::trace::Fact;

/// **Processed records are committed and stay**: each was below the high watermark of a leader, and all later leaders
/// have the same record there. Holds as long as no committed record is lost (`history/promise.rs`).
pub(super) fn check(context: &CheckContext) -> Result<(), InvariantError> {
    for event in context.events() {
        let Fact::RecordProcessed {
            partition,
            offset,
            subject,
            sequence,
            ..
        } = event.fact
        else {
            continue;
        };
        let Some(history) = context.history.partition(partition) else {
            continue;
        };
        if !context.count_unless_waived(history.loss()) {
            continue;
        }
        // A subject and a sequence number identify a record.
        let committed = history.record_at(offset);
        if committed.is_none_or(|record| (record.subject, record.sequence) != (subject, sequence)) {
            let partition = context.name_of(partition);
            return Err(InvariantError::at(
                event.id,
                format!(
                    "{} has processed {partition}@{offset}, which is not committed: that ends at {}",
                    event.node,
                    history.committed_end()
                ),
            ));
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use crate::tests::TestCluster;
    use partitura_engine::base::{NodeId, Offset};

    #[test]
    fn a_read_of_uncommitted_records_is_noticed() {
        let mut cluster = TestCluster::healthy();
        let subject = cluster.record().subject;
        cluster.process(NodeId::Consumer(1), Offset(1_000_000), subject, 1);
        assert_eq!(cluster.violation(), Some("committed-reads-only"));
    }
}
