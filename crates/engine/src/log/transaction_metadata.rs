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

/// `TransactionMetadata`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TransactionMetadata {
    /// The producer id.
    pub producer_id: ProducerId,
    /// The producer epoch.
    pub epoch: ProducerEpoch,
    /// The producer id and epoch before the last bump that the producer asked for. A request with them is a retry.
    pub previous: Option<(ProducerId, ProducerEpoch)>,
    /// The producer id that follows this transaction, because the epochs are used up.
    pub next_producer_id: Option<ProducerId>,
    /// `transaction.timeout.ms`.
    pub timeout_us: Micros,
    /// The state.
    pub state: TransactionState,
    /// The partitions that still need a marker, ascending.
    pub partitions: Vec<PartitionId>,
    /// When the first partition was added. The timeout counts from here.
    pub started_us: Micros,
    /// When the state was last written.
    pub updated_us: Micros,
    /// Whether the markers have the next epoch (`transaction.version` 2).
    pub bumps_epoch: bool,
}

impl TransactionMetadata {
    /// Whether the transaction commits, while its markers are being written.
    pub fn decision(&self) -> Option<bool> {
        match self.state {
            TransactionState::PrepareCommit => Some(true),
            TransactionState::PrepareAbort => Some(false),
            _ => None,
        }
    }
}
