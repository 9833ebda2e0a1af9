//! How a client detects log truncation (KIP-320). Its fetch carries the leader epoch of the record before its position,
//! and if the logs diverge, the leader responds with the end offset of that epoch.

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

/// Whether a leader is stale: its `leader_epoch` is older than `last_epoch`, the epoch of the record before the
/// client's position. Such a broker cannot validate the position, so the client needs newer metadata
/// (`Metadata.updateLastSeenEpochIfNewer`).
pub(crate) fn is_stale_leader(leader_epoch: LeaderEpoch, last_epoch: Option<LeaderEpoch>) -> bool {
    Some(leader_epoch) < last_epoch
}
