//! Reading from a follower (KIP-392): a leader names a replica in the consumer's rack, and that replica serves it.
//!
//! A follower serves records up to its *own* high watermark. It learns that only from the response to its next fetch,
//! and a new high watermark alone does not end the wait of a fetch (`DelayedFetch.tryComplete`). So on a quiet
//! partition a record is readable at a follower up to `replica.fetch.wait.max.ms` later than at the leader.

use super::Broker;
use super::isr::Follower;
use super::replica::{Readable, Replica};
use crate::base::{BrokerId, ErrorCode, Offset};
use crate::wire::{FetchPartition, FetchRequest, ServedBy};

impl Broker {
    /// Decides which replica serves a consumer's fetch: this one, or a preferred read replica to which the leader
    /// redirects it.
    #[inline]
    pub(super) fn served_by(
        &self,
        replica: &Replica,
        readable: Readable,
        request: &FetchRequest,
        wanted: &FetchPartition,
    ) -> ServedBy {
        if !replica.is_leader() {
            return ServedBy::Follower;
        }
        match (&request.rack, readable) {
            // `UpTo` means that the consumer has not diverged. Kafka's consumer validates its position at the leader
            // before it fetches, so a divergence takes precedence over a redirect.
            (Some(rack), Readable::UpTo(_)) if self.config.is_rack_aware => self
                .preferred_read_replica(replica, rack, wanted.fetch_offset)
                .map_or(ServedBy::Leader, ServedBy::PreferredReplica),
            _ => ServedBy::Leader,
        }
    }

    /// The follower in `rack` that is in the ISR and has `offset` in its log; of several, the one with the longest log.
    /// `None` if the leader itself is in that rack (`ReplicaManager.findPreferredReadReplica`,
    /// `RackAwareReplicaSelector`).
    fn preferred_read_replica(&self, replica: &Replica, rack: &str, offset: Offset) -> Option<BrokerId> {
        let is_in_rack = |broker: BrokerId| {
            let state = self.image.brokers.get(&broker);
            state.is_some_and(|state| !state.fenced && state.rack.as_deref() == Some(rack))
        };
        if is_in_rack(self.id) {
            return None;
        }

        let leading = replica.leading()?;
        let can_serve = |follower: &&Follower| {
            leading.isr().contains(&follower.broker)
                && follower.log_start <= offset
                && follower.log_end.is_some_and(|end| offset <= end)
                && is_in_rack(follower.broker)
        };
        let followers = leading.followers.iter().filter(can_serve);
        let best = followers.max_by_key(|follower| (follower.log_end, follower.broker))?;
        Some(best.broker)
    }
}

impl Replica {
    /// Returns the part of the log that a consumer may read from this follower, in the ISR or not
    /// (`Partition.readRecords`).
    ///
    /// An offset between the high watermark and the end of the log gets no records and no error. KIP-392 proposed
    /// `OFFSET_NOT_AVAILABLE` for it, but brokers send that only for ListOffsets.
    ///
    /// # Errors
    /// `OFFSET_OUT_OF_RANGE` for an offset that this log does not have. The consumer then goes back to the leader.
    pub(super) fn readable_at_follower(&self, wanted: &FetchPartition) -> Result<Readable, ErrorCode> {
        let has_offset = (self.log.start()..=self.log.end()).contains(&wanted.fetch_offset);
        if has_offset && self.divergence(wanted)?.is_none() {
            Ok(Readable::UpTo(self.high_watermark))
        } else {
            Err(ErrorCode::OffsetOutOfRange)
        }
    }

    /// Records the log start offset in a follower's fetch (`Replica.updateFetchStateOrThrow`).
    pub(super) fn note_log_start(&mut self, broker: BrokerId, log_start: Offset) {
        if let Some(follower) = self.follower_mut(broker) {
            follower.log_start = log_start;
        }
    }
}
