//! Responses to group requests.

use super::Group;
use crate::base::ErrorCode;
use crate::wire::{Api, OffsetFetchResponse, ResponseBody};

pub(super) fn sync_error(error: ErrorCode) -> ResponseBody {
    ResponseBody::with_error(Api::SyncGroup, error)
}

pub(super) fn commit_answer(error: ErrorCode) -> ResponseBody {
    ResponseBody::with_error(Api::OffsetCommit, error)
}

pub(super) fn offsets_answer(group: Option<&Group>) -> ResponseBody {
    ResponseBody::OffsetFetch(OffsetFetchResponse {
        error: ErrorCode::None,
        offsets: group
            .into_iter()
            .flat_map(|group| group.offsets.iter())
            .map(|(id, offset)| (*id, offset.clone()))
            .collect(),
        unstable: group.map_or_default(Group::unstable_partitions),
        unauthorized: Vec::new(),
    })
}

pub(super) fn heartbeat_error(error: ErrorCode) -> ResponseBody {
    ResponseBody::with_error(Api::ConsumerGroupHeartbeat, error)
}

/// Maps the error of a failed coordinator write to the error that the client gets
/// (`CoordinatorOperationExceptionHelper`). The client then retries or looks up the coordinator again.
pub(super) fn as_group_error(error: ErrorCode) -> ErrorCode {
    match error {
        ErrorCode::UnknownTopicOrPartition | ErrorCode::NotEnoughReplicas | ErrorCode::RequestTimedOut => {
            ErrorCode::CoordinatorNotAvailable
        }
        ErrorCode::NotLeaderOrFollower => ErrorCode::NotCoordinator,
        other => other,
    }
}
