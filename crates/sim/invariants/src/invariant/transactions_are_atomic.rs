//! A transaction ends in the same way in all its partitions.

use crate::history::transactions::TransactionPart;
use crate::{CheckContext, InvariantError};
use partitura_engine::log::TransactionState::{CompleteAbort, CompleteCommit};

/// **A committed transaction is visible in all its partitions in the end** (KIP-98): each marker says what the
/// coordinator has decided, and a transaction is complete only when every partition with its records has a marker. That
/// each transaction becomes complete is a part of a storm's recovery.
///
/// Holds as long as neither the partition nor the coordinator's log has lost a committed record, and the topic exists.
/// With `transaction.version` 1 many transactions have one epoch, and a repeated marker can end the next one (KIP-890).
/// So a marker need only be one that the coordinator has decided on in its epoch.
pub(super) fn check(context: &CheckContext) -> Result<(), InvariantError> {
    let transactions = context.history.transactions();
    let waiver = |part: &TransactionPart| context.history.marker_waiver(part);
    // A part is a transaction's records in one partition.
    for (part, marker) in &transactions.ended {
        if context.count_unless_waived(waiver(part)) && !transactions.is_decided(part.partition, *marker) {
            let name = context.name_of(part.partition);
            return Err(InvariantError::new(format!(
                "{name} has {marker:?}, which no coordinator has decided"
            )));
        }
    }

    let completed = transactions
        .states
        .iter()
        .filter(|state| matches!(state.state, CompleteCommit | CompleteAbort));
    for state in completed {
        // With `transaction.version` 2, the coordinator has already bumped the epoch when it completes a transaction.
        let last_epoch = state.epoch.saturating_sub(transactions.may_bump_epochs().into());
        // Look for records of the completed transaction, or of an earlier one, that still have no marker.
        let mut open = transactions.open();
        let open = open.find(|part| part.producer_id == state.producer_id && part.epoch() <= last_epoch);
        // Without such records nothing fails, and the waiver only decides how the check is counted.
        let state_waiver = open.map_or(transactions.coordinator_loss(state.producer_id), waiver);
        if context.count_unless_waived(state_waiver)
            && let Some(part) = open
        {
            return Err(InvariantError::new(format!(
                "the transaction of pid {} is {}, and its records from {}@{} on have no marker",
                state.producer_id,
                state.state.name(),
                context.name_of(part.partition),
                part.first_offset()
            )));
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use crate::tests::TestCluster;

    #[test]
    fn a_marker_without_a_decision_is_noticed() {
        let mut cluster = TestCluster::in_transaction();
        cluster.end_transaction(1, false);
        assert_eq!(cluster.violation(), Some("transactions-are-atomic"));
    }
}
