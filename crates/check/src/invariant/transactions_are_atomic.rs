//! A transaction ends in the same way in all its partitions.

use crate::{Broken, Moment};
use partitura_engine::log::TransactionState::{CompleteAbort, CompleteCommit};

/// **A committed transaction is visible in all its partitions in the end** (KIP-98): each marker says what the
/// coordinator has decided, and a transaction is complete only when every partition with its records has a marker. That
/// each transaction becomes complete is a part of a storm's recovery.
///
/// Holds with `transaction.version` 2, as long as no committed record is lost. Before that version a late marker or a
/// late batch can end up in the next transaction (KIP-890).
pub(super) fn check(moment: &Moment) -> Result<(), Broken> {
    let transactions = moment.history.transactions();
    if moment.world.setup().broker.groups.transactions.version < 2 {
        return Ok(());
    }
    for (part, marker) in &transactions.ended {
        if transactions.decision(*marker) != Some(marker.commit) {
            let name = moment.name_of(part.partition);
            return Err(Broken::new(format!(
                "{name} has {marker:?}, which no coordinator has decided"
            )));
        }
    }
    let completed = transactions
        .states
        .iter()
        .filter(|state| matches!(state.state, CompleteCommit | CompleteAbort));
    for state in completed {
        let mut open = transactions.open();
        if let Some(part) = open.find(|part| part.producer_id == state.producer_id && part.epoch() < state.epoch) {
            return Err(Broken::new(format!(
                "the transaction of pid {} is {}, and its records from {}@{} on have no marker",
                state.producer_id,
                state.state.name(),
                moment.name_of(part.partition),
                part.first_offset()
            )));
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use crate::tests::Patient;

    #[test]
    fn a_marker_without_a_decision_is_noticed() {
        let mut patient = Patient::in_transaction();
        patient.end_transaction(1, false);
        assert_eq!(patient.diagnosis(), Some("transactions-are-atomic"));
    }
}
