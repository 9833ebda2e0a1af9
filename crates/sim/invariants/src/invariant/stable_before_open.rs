//! The last stable offset waits for open transactions.

use crate::{CheckContext, InvariantError, Waiver};
use partitura_engine::base::Offset;
use partitura_engine::trace::Fact;

/// **The last stable offset never passes an open transaction** (KIP-98), and so no `read_committed` consumer does.
/// Holds as long as the partition has lost no committed record and no replica has missed a marker, and until retention
/// deletes the transaction's first record.
pub(super) fn check(context: &CheckContext) -> Result<(), InvariantError> {
    // A part is an open transaction's records in one partition.
    for part in context.history.transactions().open() {
        let id = part.partition;
        let first = part.first_offset();
        let applies = || {
            let history = context.history.partition(id);
            let is_deleted = history.is_some_and(|history| history.deleted_before() > first);
            context
                .count_unless_waived((context.history.transaction_waiver(id)).or(is_deleted.then_some(Waiver::Removed)))
        };
        let describe_open = || {
            format!(
                "the transaction of pid {} is open from {}@{first}",
                part.producer_id,
                context.name_of(id)
            )
        };
        // No leader may report a last stable offset beyond the transaction's first record.
        for change in context
            .changes()
            .filter(|change| change.partition == id && change.now.leads)
        {
            let stable = context
                .replica(change.broker, id)
                .map_or(Offset::ZERO, |leader| leader.log.last_stable(leader.high_watermark));
            if applies() && stable > first {
                return Err(InvariantError::new(format!(
                    "{}, and {} says that {stable} is stable",
                    describe_open(),
                    change.broker
                )));
            }
        }
        // No `read_committed` consumer may process that record, or a later one.
        for event in context.events() {
            if let Fact::RecordProcessed { partition, offset, .. } = event.fact
                && partition == id
                && context.reads_committed(event.node)
                && applies()
                && offset >= first
            {
                return Err(InvariantError::at(
                    event.id,
                    format!("{}, and {} has processed {offset}", describe_open(), event.node),
                ));
            }
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use crate::tests::TestCluster;
    use partitura_engine::log::ProducerStates;

    #[test]
    fn a_leader_that_forgets_a_transaction_is_noticed() {
        let mut cluster = TestCluster::in_transaction();
        *cluster.replica(cluster.leader()).log.producers_mut() = ProducerStates::default();
        assert_eq!(cluster.check_afresh(), Some("stable-before-open"));
    }
}
