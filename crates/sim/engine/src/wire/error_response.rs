//! The response to a request that fails, as a whole or in part (`AbstractRequest.getErrorResponse`).

use super::{
    Api, ConsumerGroupHeartbeatResponse, FetchResponse, FetchedPartition, FindCoordinatorResponse,
    InitProducerIdResponse, JoinGroupResponse, ListOffsetsResponse, ListedOffset, OffsetCommitResponse,
    OffsetFetchResponse, ProduceResponse, ProducedPartition, ResponseBody, ShareFetchResponse,
    ShareGroupHeartbeatResponse, SharePartitionResponse, SyncGroupResponse, TransactionResponse,
};
use crate::base::{Assignment, ErrorCode, MemberId, Offset, PartitionId};

/// A partition that was removed from a request, with the error to report for it.
#[derive(Debug, Clone, Copy)]
pub(crate) struct RefusedPartition {
    /// The index of the partition in the original request.
    pub(crate) index: usize,
    pub(crate) partition: PartitionId,
    pub(crate) error: ErrorCode,
}

impl ResponseBody {
    /// Creates a response to `api` that contains only `error`. For an API with per-partition errors, the response has
    /// an empty list of partitions instead.
    pub(crate) fn with_error(api: Api, error: ErrorCode) -> Self {
        let coordinator = FindCoordinatorResponse {
            error,
            coordinator: None,
        };
        match api {
            Api::Produce => Self::Produce(ProduceResponse::default()),
            Api::Fetch => Self::Fetch(FetchResponse::default()),
            Api::ShareFetch => Self::ShareFetch(ShareFetchResponse { partitions: Vec::new() }),
            Api::ListOffsets => Self::ListOffsets(ListOffsetsResponse { partitions: Vec::new() }),
            Api::OffsetForLeaderEpoch => Self::OffsetForLeaderEpoch(Vec::new()),
            Api::DeleteRecords => Self::DeleteRecords(Err(error)),
            Api::FindCoordinator => Self::FindCoordinator(coordinator),
            Api::JoinGroup => Self::join_error(error, "".into()),
            Api::SyncGroup => Self::SyncGroup(SyncGroupResponse {
                error,
                assignment: Assignment::default(),
            }),
            Api::LeaveGroup => Self::LeaveGroup(error),
            Api::OffsetCommit => Self::OffsetCommit(OffsetCommitResponse { error }),
            Api::OffsetFetch => Self::OffsetFetch(OffsetFetchResponse {
                error,
                offsets: Vec::new(),
                unstable: Vec::new(),
                unauthorized: Vec::new(),
            }),
            Api::ConsumerGroupHeartbeat => Self::ConsumerGroupHeartbeat(ConsumerGroupHeartbeatResponse::refusal(error)),
            Api::ShareGroupHeartbeat => Self::ShareGroupHeartbeat(ShareGroupHeartbeatResponse {
                error,
                epoch: 0,
                interval_us: 0,
                assignment: [].into(),
            }),
            Api::AlterShareGroupOffsets => Self::AlterShareGroupOffsets(error),
            Api::DeleteShareGroupOffsets => Self::DeleteShareGroupOffsets(error),
            Api::OffsetDelete => Self::OffsetDelete(error),
            Api::DeleteGroups => Self::DeleteGroups(error),
            Api::DescribeGroups => Self::DescribeGroups(Err(error)),
            Api::InitProducerId => Self::InitProducerId(InitProducerIdResponse {
                error,
                producer_id: 0,
                epoch: 0,
            }),
            Api::FindTransactionCoordinator => Self::FindTransactionCoordinator(coordinator),
            Api::InitTransactions => Self::InitTransactions(TransactionResponse::refused(error)),
            Api::EndTxn => Self::EndTxn(TransactionResponse::refused(error)),
            Api::AddPartitionsToTxn => Self::AddPartitionsToTxn(error),
            Api::AddOffsetsToTxn => Self::AddOffsetsToTxn(error),
            Api::TxnOffsetCommit => Self::TxnOffsetCommit(error),
            Api::WriteTxnMarkers => Self::WriteTxnMarkers(Vec::new()),
            Api::Envelope => Self::Envelope(Err(error.into())),
            // This is for `Api::Heartbeat`, and the fallback for any API that is not listed.
            _ => Self::Heartbeat(error),
        }
    }

    /// Inserts the error of a refused partition at its index in the request. If the response has a single error code
    /// for all partitions, sets that instead, unless it already has an error.
    pub(crate) fn add_error(&mut self, refused: RefusedPartition) {
        fn insert<T>(list: &mut Vec<T>, index: usize, item: T) {
            list.insert(index.min(list.len()), item);
        }
        let RefusedPartition {
            index,
            partition,
            error,
        } = refused;
        match self {
            Self::Produce(response) => {
                let refused = ProducedPartition {
                    partition,
                    error,
                    base_offset: Offset::ZERO,
                };
                insert(&mut response.partitions, index, refused);
            }
            // A fetch response to a throttled client has no partitions.
            Self::Fetch(response) if response.throttle_ms == 0 => {
                let refused = FetchedPartition::without_records(partition, error);
                insert(&mut response.partitions, index, refused);
            }
            Self::ShareFetch(response) => {
                let refused = SharePartitionResponse {
                    partition,
                    error,
                    acknowledge_error: error,
                    entries: Vec::new(),
                    acquired: Vec::new(),
                };
                insert(&mut response.partitions, index, refused);
            }
            Self::ListOffsets(response) => {
                insert(&mut response.partitions, index, ListedOffset::refused(partition, error));
            }
            Self::OffsetForLeaderEpoch(ends) => insert(ends, index, Err(error)),
            Self::OffsetCommit(OffsetCommitResponse { error: own })
            | Self::TxnOffsetCommit(own)
            | Self::OffsetDelete(own)
                if *own == ErrorCode::None =>
            {
                *own = error;
            }
            _ => {}
        }
    }

    /// Creates a JoinGroup response with an error, and with the member's existing or newly assigned id.
    pub(crate) fn join_error(error: ErrorCode, member: MemberId) -> Self {
        Self::JoinGroup(JoinGroupResponse {
            error,
            generation: 0,
            member,
            protocol: None,
            leader: "".into(),
            skip_assignment: false,
            members: Vec::new(),
        })
    }
}
