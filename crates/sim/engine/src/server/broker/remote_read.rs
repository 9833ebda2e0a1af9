//! Reads from the remote store: records for consumers, and leader epochs and producers for followers (KIP-405).

use super::purgatory::ParkedFetch;
use super::remote_log::call_store;
use super::{Broker, Replica};
use crate::base::{ErrorCode, LeaderEpoch, Micros, Offset, PartitionId};
use crate::log::{EpochEnd, RemoteSegment, StoreCall};
use crate::node::{Alarm, BrokerTimer, Ctx};
use crate::trace::Fact;
use crate::wire::{ALL_BROKERS, FetchPartition, FetchedPartition};
use std::rc::Rc;

/// The result of a remote read for one partition of a fetch: the offset up to which the fetch may read, or an error.
pub(super) type RemoteResult = (PartitionId, Result<Offset, ErrorCode>);

/// The reads that wait for the store. Bounded: one for each connection, and one for each partition and leader epoch.
#[derive(Debug, Clone, Default)]
pub(super) struct RemoteReads {
    waiting: Vec<(Micros, RemoteRead)>,
    alarm: Alarm,
}

#[derive(Debug, Clone)]
enum RemoteRead {
    /// A consumer's fetch (`DelayedRemoteFetch`), and whether the read exceeds `remote.fetch.max.wait.ms`.
    Fetch(ParkedFetch, bool),
    /// A follower's retry, in this leader epoch, to read the leader epochs and producer state of a remote segment.
    Follower(PartitionId, LeaderEpoch, Rc<RemoteSegment>),
}

impl RemoteReads {
    fn add(&mut self, at: Micros, read: RemoteRead, ctx: &mut Ctx) {
        self.alarm.arm(at, BrokerTimer::RemoteRead, ctx);
        self.waiting.push((at, read));
    }
}

impl Replica {
    /// Reads the remote segment that contains `offset`, and returns the offset up to which records may be served: the
    /// segment's end, or `offset` itself if the read has timed out (`is_late`).
    ///
    /// # Errors
    /// `OFFSET_OUT_OF_RANGE` if the store has no such segment, and `UNKNOWN_SERVER_ERROR` if it refuses.
    pub(super) fn read_remote(
        &self,
        partition: PartitionId,
        offset: Offset,
        is_late: bool,
        ctx: &mut Ctx,
    ) -> Result<Offset, ErrorCode> {
        // Compaction can have emptied a segment before it was copied. The read then continues in the next one.
        let next_record = self
            .log
            .entries_from(offset)
            .next()
            .map(|entry| entry.base_offset.max(offset));
        let from = next_record.filter(|next| self.is_only_remote(*next)).unwrap_or(offset);
        let remote = ctx.remote_store.find(partition, from, self.log.epochs().at(from));
        let remote = remote.ok_or(ErrorCode::OffsetOutOfRange)?;
        let [first, last] =
            call_store(StoreCall::Read, partition, &remote, ctx).ok_or(ErrorCode::UnknownServerError)?;
        ctx.record(Fact::RemoteRead {
            partition,
            first,
            last,
            is_late,
        });
        Ok(if is_late { offset } else { remote.end })
    }

    /// Whether the offset is only in the remote store: at or after the log start offset, but before the local log start
    /// offset.
    #[inline]
    pub(super) fn is_only_remote(&self, offset: Offset) -> bool {
        offset < self.log.local_start() && offset >= self.log.start()
    }
}

impl Broker {
    /// The broker's own value of a dynamic config, or else the cluster's.
    fn dynamic_config(&self, name: &str) -> Option<&str> {
        let configs = &self.image.configs;
        let this_broker = format!("{ALL_BROKERS}{}", self.throttle.node_id);
        configs.get(&this_broker, name).or(configs.get(ALL_BROKERS, name))
    }

    /// The effective `remote.fetch.max.wait.ms`: the dynamic config if set, or else the static one.
    pub fn remote_fetch_max_wait_us(&self) -> Micros {
        let dynamic_ms = self.dynamic_config("remote.fetch.max.wait.ms");
        let dynamic_us = dynamic_ms.and_then(|ms| ms.parse::<u64>().ok()?.checked_mul(1_000));
        dynamic_us.unwrap_or(self.config.remote_fetch_max_wait_us)
    }

    /// Holds a whole fetch until the store has answered, or for `remote.fetch.max.wait.ms`. The consumer's own
    /// `fetch.max.wait.ms` and `fetch.min.bytes` do not count (`ReplicaManager.processRemoteFetches`).
    #[cold]
    pub(super) fn park_remote_fetch(&mut self, parked: ParkedFetch, ctx: &mut Ctx) {
        let max_us = self.remote_fetch_max_wait_us();
        let read_us = ctx.remote_store.read_us();
        let read = RemoteRead::Fetch(parked, read_us > max_us);
        self.remote_reads.add(ctx.now() + read_us.min(max_us), read, ctx);
    }

    /// Finishes the reads that are due: answers a consumer's fetch, or retries a follower's read of the leader epochs
    /// and producer state.
    pub(super) fn on_remote_read_timer(&mut self, ctx: &mut Ctx) {
        let RemoteReads { waiting, alarm } = &mut self.remote_reads;
        for (_, read) in alarm.take_due(waiting, |(at, _)| *at, BrokerTimer::RemoteRead, ctx) {
            match read {
                RemoteRead::Fetch(parked, is_late) => self.finish_remote_fetch(&parked, is_late, ctx),
                RemoteRead::Follower(partition, epoch, remote) => {
                    // The retry is stale if the leadership has changed since. If it succeeds, the follower fetches
                    // again.
                    let follows = |replica: &Replica| replica.leader_epoch == epoch && !replica.is_leader();
                    if self.replicas.get(partition).is_some_and(follows) && self.read_state(partition, remote, ctx) {
                        self.start_following(partition, ctx);
                        self.send_fetches(ctx);
                    }
                }
            }
        }
        // A response unmutes its connection, so the requests that were queued behind it can be handled.
        self.drain_held(ctx);
    }

    /// Answers a fetch that has waited for the remote store. `is_late` is whether the read has exceeded
    /// `remote.fetch.max.wait.ms`.
    fn finish_remote_fetch(&mut self, parked: &ParkedFetch, is_late: bool, ctx: &mut Ctx) {
        ctx.set_cause(parked.cause);
        let read = |wanted: &FetchPartition| {
            let partition = wanted.partition;
            let offset = wanted.fetch_offset;
            let replica = self.replicas.get(partition)?;
            if !replica.is_only_remote(offset) {
                return None;
            }
            Some((partition, replica.read_remote(partition, offset, is_late, ctx)))
        };
        let results: Vec<RemoteResult> = parked.request.partitions.iter().filter_map(read).collect();
        // The other partitions of the fetch are read from the local logs.
        let read = self.read_parked(parked, &results, ctx.bug);
        self.answer_parked(parked, read, ctx);
    }

    /// Returns where a follower restarts its log when its next record is only in the remote store: at the leader's
    /// local log start offset. With `follower.fetch.last.tiered.offset.enable`, an empty follower starts after the last
    /// uploaded record (KIP-1023).
    #[cold]
    pub(super) fn start_for_follower(&self, replica: &Replica, wanted: &FetchPartition) -> Option<EpochEnd> {
        let dynamic = self.dynamic_config("follower.fetch.last.tiered.offset.enable");
        let is_enabled = dynamic.map_or(self.config.follows_from_last_tiered, |value| value == "true");
        let is_follower_empty = wanted.fetch_offset == wanted.log_start;

        let mut end_offset = replica.log.local_start();
        if is_enabled
            && is_follower_empty
            && let Some(pending) = replica.log.earliest_pending_upload()
        {
            // `pending` is the first offset that is not uploaded yet. The follower must not skip uncommitted records.
            end_offset = end_offset.max(pending.min(replica.high_watermark));
        }
        // The follower finds the remote segment before its new start by the epoch of the last record there.
        let epoch = replica.log.epochs().at(end_offset - 1)?;
        Some(EpochEnd { epoch, end_offset })
    }

    /// Handles `OFFSET_MOVED_TO_TIERED_STORAGE` as a follower: drops the log, and continues where the leader says
    /// (`TierStateMachine.start`). Returns whether the store lists the segment before that offset.
    #[cold]
    pub(super) fn follow_after_store(&mut self, fetched: &FetchedPartition, ctx: &mut Ctx) -> bool {
        let partition = fetched.partition;
        // With this error, `diverging` has the offset to start at, and the epoch of the record before it.
        let Some(EpochEnd { epoch, end_offset }) = fetched.diverging else {
            return false;
        };
        let Some(last_segment) = ctx.remote_store.find(partition, end_offset - 1, Some(epoch)) else {
            return false;
        };
        let replica = self.replicas.or_default(partition);
        let stored = ctx.remote_store.segments(partition);
        replica
            .log
            .restart_after(&last_segment, stored, [fetched.log_start, end_offset], ctx.now());
        // Only committed records are uploaded, so everything before the new start is committed.
        replica.high_watermark = end_offset;
        // If the store fails, fetch nothing until a retry has read the leader epochs and the producer state.
        if !self.read_state(partition, last_segment, ctx) {
            self.unfollow(partition);
        }
        true
    }

    /// Reads the leader epochs and producer state of a remote segment, and returns whether that succeeded. If not, the
    /// follower retries after `replica.fetch.backoff.ms`, and fetches nothing until then.
    fn read_state(&mut self, partition: PartitionId, remote: Rc<RemoteSegment>, ctx: &mut Ctx) -> bool {
        if let Some([first, last]) = call_store(StoreCall::Read, partition, &remote, ctx) {
            ctx.record(Fact::FollowsAfterStore { partition, first, last });
            return true;
        }
        let read = RemoteRead::Follower(partition, self.replicas.or_default(partition).leader_epoch, remote);
        // The backoff can be 0, and time has to pass between the retries.
        let at = ctx.now() + self.config.replica_fetch_backoff_us.max(1_000);
        self.remote_reads.add(at, read, ctx);
        false
    }
}
