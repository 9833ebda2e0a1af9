//! The response to a request that fails as a whole (`AbstractRequest.getErrorResponse`).

use super::{
    Api, ConsumerGroupHeartbeatResponse, FetchResponse, FindCoordinatorResponse, InitProducerIdResponse,
    JoinGroupResponse, ListOffsetsResponse, OffsetCommitResponse, OffsetFetchResponse, ProduceResponse, ResponseBody,
    ShareFetchResponse, ShareGroupHeartbeatResponse, SyncGroupResponse, TransactionResponse,
};
use crate::base::{Assignment, ErrorCode, MemberId};

impl ResponseBody {
    /// A response with nothing but an error. Where each partition has an error of its own, the list is empty.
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
            Api::Envelope => Self::Envelope(Err(error.into())),
            _ => Self::Heartbeat(error),
        }
    }

    /// A JoinGroup response with an error, and with the id that the member has or gets.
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
