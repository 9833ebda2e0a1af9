//! The requests of transactions (KIP-98, KIP-890).

use super::OffsetCommitRequest;
use crate::base::{ErrorCode, GroupId, Micros, PartitionId, ProducerEpoch, ProducerId};
use crate::log::{BatchSequence, Marker};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// A producer's `transactional.id`.
pub(crate) type TransactionalId = Arc<str>;

/// The sender of a transactional request.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Transactional {
    /// `transactional.id`.
    pub id: TransactionalId,
    /// The producer id.
    pub producer_id: ProducerId,
    /// The producer epoch.
    pub epoch: ProducerEpoch,
    /// Whether the client uses `transaction.version` 2: each transaction has its own epoch, and brokers add its
    /// partitions. Kafka infers this from the version of the request.
    pub bumps_epoch: bool,
}

impl Transactional {
    /// Returns the producer id and epoch for a batch that has no sequence numbers. The base sequence is 0.
    pub(crate) fn without_sequence(&self) -> BatchSequence {
        BatchSequence {
            producer_id: self.producer_id,
            epoch: self.epoch,
            base: 0,
        }
    }
}

/// InitProducerId with a transactional id. It fences every earlier producer with that id.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct InitTransactionsRequest {
    /// `transactional.id`.
    pub id: TransactionalId,
    /// `transaction.timeout.ms`.
    pub timeout_us: Micros,
    /// The id and epoch of a running producer that needs the next epoch (KIP-360).
    pub current: Option<(ProducerId, ProducerEpoch)>,
}

/// The response to InitProducerId or EndTxn: the producer id and epoch for the next transaction.
#[derive(Debug, Clone, Copy)]
pub struct TransactionResponse {
    pub error: ErrorCode,
    pub producer_id: ProducerId,
    pub epoch: ProducerEpoch,
    /// Whether the cluster has `transaction.version` 2. Kafka's clients learn that from ApiVersions.
    pub bumps_epoch: bool,
}

impl TransactionResponse {
    /// A response with only an error.
    pub fn refused(error: ErrorCode) -> Self {
        Self {
            error,
            producer_id: 0,
            epoch: 0,
            bumps_epoch: false,
        }
    }
}

/// AddPartitionsToTxn, from a leader or from a producer before `transaction.version` 2.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[allow(missing_docs)] // Plain data.
pub struct AddPartitionsRequest {
    pub producer: Transactional,
    /// The partitions to add to the transaction. Each will get a transaction marker.
    pub partitions: Vec<PartitionId>,
    /// Whether to only verify that the producer has already added the partitions, without adding them.
    pub verify_only: bool,
}

/// AddOffsetsToTxn: adds a group's partition of `__consumer_offsets` to the transaction. Used before
/// `transaction.version` 2.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[allow(missing_docs)] // Plain data.
pub struct AddOffsetsRequest {
    pub producer: Transactional,
    pub group: GroupId,
}

/// EndTxn: asks the coordinator to commit or abort the producer's transaction.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[allow(missing_docs)] // Plain data.
pub struct EndTransactionRequest {
    pub producer: Transactional,
    /// Whether to commit the transaction (`true`) or to abort it (`false`).
    pub commit: bool,
}

/// WriteTxnMarkers, for one transaction.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[allow(missing_docs)] // Plain data.
pub struct WriteMarkersRequest {
    pub marker: Marker,
    /// Whether the marker must have a newer epoch than the transaction's records.
    pub bumps_epoch: bool,
    /// The partitions that the receiver leads.
    pub partitions: Vec<PartitionId>,
}

/// TxnOffsetCommit: offsets that count only if the transaction commits.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[allow(missing_docs)] // Plain data.
pub struct TransactionalCommitRequest {
    pub producer: Transactional,
    /// The offsets, with the consumer's membership (KIP-447).
    pub commit: OffsetCommitRequest,
}
