//! Control records: the markers that end a transaction in a partition (KIP-98).

use crate::base::{ProducerEpoch, ProducerId};
use serde::{Deserialize, Serialize};

/// Counts the leaders of a partition of `__transaction_state`.
pub(crate) type CoordinatorEpoch = u32;

/// The end of a transaction in one partition (`EndTransactionMarker`). It uses up one offset.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Marker {
    /// The transaction's producer.
    pub producer_id: ProducerId,
    /// The producer's epoch. With `transaction.version` 2 it is that of the next transaction (KIP-890).
    pub epoch: ProducerEpoch,
    /// Whether the transaction is committed. If not, it is aborted.
    pub commit: bool,
    /// The epoch of the coordinator that sent it. An older coordinator is fenced.
    pub coordinator_epoch: CoordinatorEpoch,
}

impl Marker {
    /// Size of a batch with a marker.
    pub const BYTES: u32 = 78;
}
