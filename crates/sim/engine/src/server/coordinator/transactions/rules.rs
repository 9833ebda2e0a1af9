//! The transitions of a transactional id (`TransactionCoordinator`, `TransactionMetadata`). Each rule returns the next
//! state, which counts only once it is committed in `__transaction_state`. A new producer epoch fences zombies.

use crate::base::{ErrorCode, Micros, ProducerEpoch, ProducerId};
use crate::log::{TransactionMetadata, TransactionState};
use crate::wire::{AddPartitionsRequest, EndTransactionRequest, InitTransactionsRequest};
use tiny_sort::stable::sort;

/// The highest epoch that a producer can get. The next one is reserved for the marker that fences it.
const LAST_EPOCH: ProducerEpoch = i16::MAX.cast_unsigned() - 1;

/// The result of a transition: the next state of the transactional id, or `None` if the request is already fulfilled.
pub(super) type Next = Result<Option<TransactionMetadata>, ErrorCode>;

/// Takes the spare producer id. If there is none, fails with `COORDINATOR_LOAD_IN_PROGRESS`, so that the client
/// retries.
fn take(spare_id: &mut Option<ProducerId>) -> Result<ProducerId, ErrorCode> {
    spare_id.take().ok_or(ErrorCode::CoordinatorLoadInProgress)
}

/// Handles InitProducerId for a transactional id without an open transaction: bumps the epoch, or assigns a new
/// producer id (`prepareInitProducerIdTransit`). `known` is the id's state, if it has one. Returns its next state, or
/// `None` for a retry.
pub(super) fn init(
    known: Option<&TransactionMetadata>,
    request: &InitTransactionsRequest,
    spare_id: &mut Option<ProducerId>,
) -> Next {
    // A running producer sends its current id and epoch (KIP-360). A new one sends none.
    if let Some((known, current)) = known.zip(request.current) {
        // The producer repeats a request that has already bumped its epoch.
        if known.previous == Some(current) {
            return Ok(None);
        }
        if (known.producer_id, known.epoch) != current {
            return Err(ErrorCode::ProducerFenced);
        }
    }
    // A transactional id that is new, or whose epochs are exhausted, gets a new producer id.
    let (producer_id, epoch) = match known.filter(|known| known.epoch < LAST_EPOCH) {
        Some(known) => (known.producer_id, known.epoch + 1),
        None => (take(spare_id)?, 0),
    };
    Ok(Some(TransactionMetadata {
        producer_id,
        epoch,
        previous: request.current,
        next_producer_id: None,
        timeout_us: request.timeout_us,
        state: TransactionState::Empty,
        partitions: Vec::new(),
        started_us: 0,
        updated_us: 0,
        bumps_epoch: false,
    }))
}

/// Handles AddPartitionsToTxn. The first partition opens the transaction, and starts its timeout. Returns the next
/// state, or `None` if the transaction already has all the partitions.
pub(super) fn add_partitions(known: &TransactionMetadata, request: &AddPartitionsRequest, now: Micros) -> Next {
    if known.producer_id != request.producer.producer_id {
        return Err(ErrorCode::InvalidProducerIdMapping);
    }
    if known.epoch != request.producer.epoch {
        return Err(ErrorCode::ProducerFenced);
    }

    let mut next = known.clone();
    let new = request
        .partitions
        .iter()
        .filter(|partition| !known.partitions.contains(partition));
    next.partitions.extend(new);
    if next.partitions.len() == known.partitions.len() {
        return Ok(None);
    }
    // The broker only wanted to verify that the producer had added the partitions, and it had not.
    if request.verify_only {
        return Err(ErrorCode::TransactionAbortable);
    }
    sort(&mut next.partitions);
    if known.state != TransactionState::Ongoing {
        next.state = TransactionState::Ongoing;
        next.started_us = now;
    }
    Ok(Some(next))
}

/// Handles EndTxn (`endTransaction`, `endTransactionWithTV1`). Returns the next state, or `None` for a retry.
///
/// With `transaction.version` 2, a request with the previous epoch is a retry. A request that arrives after the
/// transaction timed out looks the same, so a late abort succeeds, and a late commit gets `INVALID_TXN_STATE`.
pub(super) fn end(
    known: &TransactionMetadata,
    request: &EndTransactionRequest,
    spare_id: &mut Option<ProducerId>,
) -> Next {
    let EndTransactionRequest { producer, commit } = request;
    let asked = (producer.producer_id, producer.epoch);
    // Whether the last transaction was committed, if it is complete.
    let completed = match known.state {
        TransactionState::CompleteCommit => Some(true),
        TransactionState::CompleteAbort => Some(false),
        _ => None,
    };
    let current = (known.producer_id, known.epoch);
    // With `transaction.version` 2, the end of a transaction bumps the epoch. `previous` has the id and epoch before a
    // bump that the producer asked for. After a timeout, only the epoch tells.
    let has_ended_this_epoch = if producer.bumps_epoch {
        known.previous == Some(asked) || current == (producer.producer_id, producer.epoch.saturating_add(1))
    } else {
        current == asked
    };
    let is_retry = completed.is_some() && has_ended_this_epoch;
    if is_retry {
        return if completed == Some(*commit) {
            Ok(None)
        } else {
            Err(ErrorCode::InvalidTxnState)
        };
    }

    if known.producer_id != producer.producer_id {
        return Err(ErrorCode::InvalidProducerIdMapping);
    }
    if known.epoch != producer.epoch {
        return Err(ErrorCode::ProducerFenced);
    }
    // With `transaction.version` 2, an abort needs no open transaction: a producer that does not know whether its write
    // arrived aborts to get a new epoch.
    if known.state != TransactionState::Ongoing && (*commit || !producer.bumps_epoch) {
        return Err(ErrorCode::InvalidTxnState);
    }

    let mut next = prepared(known, *commit, producer.bumps_epoch);
    if producer.bumps_epoch {
        next.epoch = known.epoch + 1;
        next.previous = Some(asked);
        // When the epochs are exhausted, a new producer id takes over after this transaction.
        next.next_producer_id = if known.epoch >= LAST_EPOCH {
            Some(take(spare_id)?)
        } else {
            None
        };
    }
    Ok(Some(next))
}

/// Aborts an open transaction with the next epoch, which fences its producer (`prepareFenceProducerEpoch`).
pub(super) fn fence(known: &TransactionMetadata, bumps_epoch: bool) -> TransactionMetadata {
    debug_assert_eq!(
        known.state,
        TransactionState::Ongoing,
        "only an open transaction is aborted to fence its producer"
    );
    TransactionMetadata {
        epoch: known.epoch + 1,
        previous: None,
        ..prepared(known, false, bumps_epoch)
    }
}

/// The state in which a decision is made and its markers are still to be written.
fn prepared(known: &TransactionMetadata, commit: bool, bumps_epoch: bool) -> TransactionMetadata {
    debug_assert!(known.decision().is_none(), "a decision is final");
    let state = if commit {
        TransactionState::PrepareCommit
    } else {
        TransactionState::PrepareAbort
    };
    TransactionMetadata {
        state,
        bumps_epoch,
        ..known.clone()
    }
}

/// The state after all markers are written (`prepareComplete`).
pub(super) fn completed(known: &TransactionMetadata) -> TransactionMetadata {
    debug_assert!(
        known.decision().is_some() && known.partitions.is_empty(),
        "a transaction completes after its decision and its last marker"
    );
    // The id and the epoch stay, unless the epochs are exhausted and a new producer id takes over.
    let (producer_id, epoch) = next_identity(known);
    let state = match known.decision() {
        Some(true) => TransactionState::CompleteCommit,
        _ => TransactionState::CompleteAbort,
    };
    TransactionMetadata {
        producer_id,
        epoch,
        next_producer_id: None,
        state,
        ..known.clone()
    }
}

/// The producer id and epoch of the next transaction.
pub(super) fn next_identity(known: &TransactionMetadata) -> (ProducerId, ProducerEpoch) {
    known
        .next_producer_id
        .map_or((known.producer_id, known.epoch), |next| (next, 0))
}
