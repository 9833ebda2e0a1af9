//! The state of a transactional id, as `__transaction_state` stores it.

use crate::base::{Micros, PartitionId, ProducerEpoch, ProducerId};
use partitura_format::table;

table! {
    /// The state of a producer's last transaction (`TransactionState`).
    #[derive(Hash)]
    pub enum TransactionState {
        /// The producer has not written anything yet.
        Empty = "Empty",
        /// The transaction is open.
        Ongoing = "Ongoing",
        /// The commit is decided, and the markers are being written.
        PrepareCommit = "PrepareCommit",
        /// The abort is decided, and the markers are being written.
        PrepareAbort = "PrepareAbort",
        /// All markers of the commit are written.
        CompleteCommit = "CompleteCommit",
        /// All markers of the abort are written.
        CompleteAbort = "CompleteAbort",
    }
}

/// The coordinator's state of one transactional id (`TransactionMetadata`).
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub struct TransactionMetadata {
    pub producer_id: ProducerId,
    pub epoch: ProducerEpoch,
    /// The producer id and epoch before the last bump that the producer requested. A request that carries them is a
    /// retry.
    pub previous: Option<(ProducerId, ProducerEpoch)>,
    /// The new producer id that takes over after this transaction, because the epochs of the current one are exhausted.
    pub next_producer_id: Option<ProducerId>,
    /// `transaction.timeout.ms`.
    pub timeout_us: Micros,
    pub state: TransactionState,
    /// The partitions that still need a marker, ascending.
    pub partitions: Vec<PartitionId>,
    /// When the first partition was added to the transaction. The timeout counts from this time.
    pub started_us: Micros,
    /// When the state was last written.
    pub updated_us: Micros,
    /// Whether the markers have the next epoch (`transaction.version` 2).
    pub bumps_epoch: bool,
}

impl TransactionMetadata {
    /// Whether the transaction commits (`true`) or aborts (`false`), while its markers are being written. `None` in all
    /// other states.
    pub fn decision(&self) -> Option<bool> {
        match self.state {
            TransactionState::PrepareCommit => Some(true),
            TransactionState::PrepareAbort => Some(false),
            _ => None,
        }
    }
}
