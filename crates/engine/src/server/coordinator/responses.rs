//! Responses to group requests.

use super::Group;
use crate::base::{Assignment, ErrorCode, MemberId};
use crate::wire::{
    Api, ConsumerGroupHeartbeatResponse, JoinGroupResponse, OffsetCommitResponse, OffsetFetchResponse, ResponseBody,
    SyncGroupResponse, TransactionResponse,
};

pub(super) fn join_error(error: ErrorCode, member: MemberId) -> ResponseBody {
    ResponseBody::JoinGroup(JoinGroupResponse {
        error,
        generation: 0,
        member,
        protocol: None,
        leader: "".into(),
        skip_assignment: false,
        members: Vec::new(),
    })
}

pub(super) fn sync_error(error: ErrorCode) -> ResponseBody {
    ResponseBody::SyncGroup(SyncGroupResponse {
        error,
        assignment: Assignment::default(),
    })
}

pub(super) fn commit_answer(error: ErrorCode) -> ResponseBody {
    ResponseBody::OffsetCommit(OffsetCommitResponse { error })
}

pub(super) fn offsets_answer(group: Option<&Group>) -> ResponseBody {
    ResponseBody::OffsetFetch(OffsetFetchResponse {
        error: ErrorCode::None,
        offsets: group
            .into_iter()
            .flat_map(|group| group.offsets.iter())
            .map(|(id, offset)| (*id, offset.clone()))
            .collect(),
        unstable: group.map(Group::unstable_partitions).unwrap_or_default(),
    })
}

pub(super) fn heartbeat_error(error: ErrorCode) -> ResponseBody {
    ResponseBody::ConsumerGroupHeartbeat(ConsumerGroupHeartbeatResponse::refusal(error))
}

/// A response that has only an error code. JoinGroup also needs the member id: see [`join_error`].
pub(super) fn error_response(api: Api, error: ErrorCode) -> ResponseBody {
    match api {
        Api::SyncGroup => sync_error(error),
        Api::LeaveGroup => ResponseBody::LeaveGroup(error),
        Api::OffsetCommit => commit_answer(error),
        Api::OffsetFetch => ResponseBody::OffsetFetch(OffsetFetchResponse {
            error,
            offsets: Vec::new(),
            unstable: Vec::new(),
        }),
        Api::ConsumerGroupHeartbeat => heartbeat_error(error),
        Api::OffsetDelete => ResponseBody::OffsetDelete(error),
        Api::DeleteGroups => ResponseBody::DeleteGroups(error),
        Api::DescribeGroups => ResponseBody::DescribeGroups(Err(error)),
        Api::InitTransactions => ResponseBody::InitTransactions(TransactionResponse::refused(error)),
        Api::EndTxn => ResponseBody::EndTxn(TransactionResponse::refused(error)),
        Api::AddPartitionsToTxn => ResponseBody::AddPartitionsToTxn(error),
        Api::AddOffsetsToTxn => ResponseBody::AddOffsetsToTxn(error),
        Api::TxnOffsetCommit => ResponseBody::TxnOffsetCommit(error),
        _ => ResponseBody::Heartbeat(error),
    }
}

/// The client's error when a write to `__consumer_offsets` fails (`CoordinatorOperationExceptionHelper`). The client
/// then retries or looks up the coordinator again.
pub(super) fn as_group_error(error: ErrorCode) -> ErrorCode {
    match error {
        ErrorCode::UnknownTopicOrPartition | ErrorCode::NotEnoughReplicas | ErrorCode::RequestTimedOut => {
            ErrorCode::CoordinatorNotAvailable
        }
        ErrorCode::NotLeaderOrFollower => ErrorCode::NotCoordinator,
        other => other,
    }
}
