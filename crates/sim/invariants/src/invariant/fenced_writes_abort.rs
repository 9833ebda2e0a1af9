//! A fenced producer commits nothing.

use crate::{CheckContext, InvariantError};

/// **No write of a fenced producer is committed** (KIP-98): a commit marker ends only batches of the epoch that has
/// asked for the commit. With `transaction.version` 2 the marker has the epoch after that. Holds as long as
/// neither the partition nor the coordinator's log has lost a committed record.
pub(super) fn check(context: &CheckContext) -> Result<(), InvariantError> {
    let transactions = context.history.transactions();
    // How far a marker's epoch may be above that of its batches.
    let bump = u16::from(transactions.may_bump_epochs());
    // `ended` has each marker of this step with its part: the transaction's batches in that partition.
    let committed = transactions.ended.iter().filter(|(_, marker)| marker.commit);
    let mut not_waived =
        committed.filter(|(part, _)| context.count_unless_waived(transactions.coordinator_loss(part.producer_id)));
    match not_waived.find(|(part, marker)| part.epoch() + bump < marker.epoch) {
        Some((part, marker)) => Err(InvariantError::new(format!(
            "a batch of pid {} with the epoch {}, at or after {}@{}, is committed by a marker with the epoch {}",
            part.producer_id,
            part.epoch(),
            context.name_of(part.partition),
            part.first_offset(),
            marker.epoch
        ))),
        None => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use crate::tests::TestCluster;

    #[test]
    fn a_commit_by_a_later_producer_is_noticed() {
        let mut cluster = TestCluster::in_transaction();
        cluster.end_transaction(2, true);
        assert_eq!(cluster.violation(), Some("fenced-writes-abort"));
    }
}
