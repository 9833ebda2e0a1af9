//! Aborted records do not reach the application.

use crate::{CheckContext, InvariantError};
use partitura_engine::trace::Fact;

/// **No aborted record reaches a `read_committed` consumer** (KIP-98), and a consumer drops no other record. Holds as
/// long as the partition has lost no committed record, and no replica has missed a marker.
pub(super) fn check(context: &CheckContext) -> Result<(), InvariantError> {
    for event in context.events() {
        let (partition, offsets, is_dropped) = match event.fact {
            Fact::RecordProcessed { partition, offset, .. } => (partition, offset..offset + 1, false),
            Fact::OffsetsSkipped { partition, from, to } => (partition, from..to, true),
            _ => continue,
        };
        let Some(history) = context.history.partition(partition) else {
            continue;
        };
        if !context.count_unless_waived(history.transaction_waiver()) {
            continue;
        }
        for offset in offsets.start.until(offsets.end) {
            // Offsets without a record, such as markers and compacted gaps, have nothing to check.
            let Some(entry) = history
                .committed_at(offset)
                .filter(|entry| entry.record_at(offset).is_some())
            else {
                continue;
            };
            let must_be_hidden = context.reads_committed(event.node) && history.removal().is_aborted(entry);
            let what = match (is_dropped, must_be_hidden) {
                (false, true) => "processed the aborted record",
                (true, false) if !context.may_have_removed(partition, offset) => "dropped the valid record",
                _ => continue,
            };
            return Err(InvariantError::at(
                event.id,
                format!("{} has {what} {}@{offset}", event.node, context.name_of(partition)),
            ));
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use crate::tests::TestCluster;
    use partitura_engine::base::Offset;
    use partitura_engine::wire::IsolationLevel;

    #[test]
    fn an_aborted_record_in_an_application_is_noticed() {
        let mut cluster = TestCluster::with(|setup| {
            setup.topics[0].producer.transactional_id = "patient".into();
            setup.topics[0].producer.abort_percent = 100;
            setup.groups[0].consumer.isolation = IsolationLevel::ReadCommitted;
        });
        let record = cluster.record();
        cluster.process(cluster.reader().0, Offset::ZERO, record.subject, record.sequence);
        assert_eq!(cluster.violation(), Some("aborted-stays-unread"));
    }
}
