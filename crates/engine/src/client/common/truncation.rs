//! How a client notices that the log was cut under it (KIP-320). Its fetch names the leader epoch of the record before
//! its position, and the leader answers with the end of that epoch if the logs differ.

use crate::base::{LeaderEpoch, OffsetAndMetadata};
use crate::wire::FetchedPartition;

/// Where the leader's log diverges from what the client has read, if the response says so
/// (`SubscriptionState.maybeCompleteValidation`).
#[inline]
pub(crate) fn divergent_offset(fetched: &FetchedPartition) -> Option<OffsetAndMetadata> {
    fetched
        .diverging
        .map(|end| OffsetAndMetadata::new(end.end_offset.min(fetched.fetch_offset), Some(end.epoch)))
}

/// Whether the leader of `leader_epoch` is older than the record before the client's position. Such a broker cannot
/// judge the position, so the client needs newer metadata (`Metadata.updateLastSeenEpochIfNewer`).
pub(crate) fn is_former_leader(leader_epoch: LeaderEpoch, last_epoch: Option<LeaderEpoch>) -> bool {
    Some(leader_epoch) < last_epoch
}
