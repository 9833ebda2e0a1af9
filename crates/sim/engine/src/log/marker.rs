//! Control records: the markers that end a transaction in a partition (KIP-98).

use crate::base::{ProducerEpoch, ProducerId};
use serde::{Deserialize, Serialize};

/// The epoch of a transaction coordinator, which rises with each new leader of its `__transaction_state` partition.
pub(crate) type CoordinatorEpoch = u32;

/// The control record that ends a transaction in one partition (`EndTransactionMarker`). A marker takes up one offset.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Marker {
    /// The transaction's producer.
    pub producer_id: ProducerId,
    /// The producer epoch. With `transaction.version` 2, this is the bumped epoch of the next transaction (KIP-890).
    pub epoch: ProducerEpoch,
    /// Whether the transaction is committed. If not, it is aborted.
    pub commit: bool,
    /// The epoch of the coordinator that sent the marker. An older coordinator is fenced.
    pub coordinator_epoch: CoordinatorEpoch,
}

impl Marker {
    /// The size of a control batch with one marker.
    pub const BYTES: u32 = 78;
}
