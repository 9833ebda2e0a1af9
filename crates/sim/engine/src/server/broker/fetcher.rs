//! A broker as follower: it fetches from the leaders of its partitions, with log truncation where its log diverges.

use super::Broker;
use super::disk::PendingAppend;
use super::replica::Replica;
use crate::base::{BrokerId, ErrorCode, EventId, LeaderEpoch, Micros, NodeId, Offset, PartitionId, ShortMap};
use crate::log::EpochEnd;
use crate::node::{Alarm, BrokerTimer, Bug, Ctx};
use crate::trace::Fact;
use crate::wire::{
    Channel, FetchPartition, FetchRequest, FetchResponse, FetchedPartition, FetchingReplica, IsolationLevel,
    RequestBody,
};
use std::sync::Arc;

/// Fetches from one leader, one request at a time (`ReplicaFetcherThread`; `num.replica.fetchers` is 1).
#[derive(Debug, Clone, Default)]
pub(super) struct Fetcher {
    partitions: ShortMap<PartitionId, PartitionFetchState>,
    in_flight: Option<InFlight>,
    /// The partitions of the last request, ascending.
    requested: Arc<[FetchPartition]>,
    /// Whether the next request can be an incremental one (KIP-227): `requested` has all partitions that are to be
    /// fetched, and only the last response has changed any of them.
    is_incremental: bool,
    correlation: u32,
    /// Fires when the backoff or throttle of the next delayed partition ends.
    delayed: Alarm,
    /// Fires when the request in flight times out.
    timeout: Alarm,
}

#[derive(Debug, Clone, Copy)]
struct PartitionFetchState {
    /// The end of the backoff after an error. The partition is not fetched before then.
    delayed_until: Micros,
    /// Whether fetching is suspended until metadata brings a new leader epoch, because the leader has a later epoch
    /// (`AbstractFetcherThread.onPartitionFenced`) or its records cannot be appended.
    has_failed: bool,
    /// Whether the leader has responded in this leader epoch.
    answered: bool,
    /// The event that made this broker follow the leader.
    because: EventId,
}

#[derive(Debug, Clone, Copy)]
struct InFlight {
    deadline_us: Micros,
    /// Whether the response has arrived and is being written to disk.
    answered: bool,
}

impl PartitionFetchState {
    /// Builds this partition's entry for the next fetch request.
    fn request(&self, partition: PartitionId, replica: &Replica, max_bytes: u32, ctx: &Ctx) -> FetchPartition {
        FetchPartition {
            partition,
            fetch_offset: replica.log.end(),
            current_leader_epoch: Some(replica.leader_epoch),
            last_fetched_epoch: self.last_fetched_epoch(replica, ctx),
            log_start: replica.log.start(),
            max_bytes,
            is_idle: self.answered && replica.high_watermark == replica.log.end(),
        }
    }

    /// Returns the epoch of the log's last record, from which the leader detects a divergence (KIP-595). Injected bugs
    /// emulate older Kafka versions, which sent none, or one only in the first fetch.
    fn last_fetched_epoch(&self, replica: &Replica, ctx: &Ctx) -> Option<LeaderEpoch> {
        let is_silent = ctx.has_bug(Bug::NoTruncation)
            || ctx.has_bug(Bug::TruncateToHighWatermark)
            || (ctx.has_bug(Bug::SingleEpochLookup) && self.answered);
        if is_silent { None } else { replica.log.latest_epoch() }
    }
}

impl Fetcher {
    fn delay(&mut self, partition: PartitionId, until: Micros) {
        if let Some(following) = self.partitions.get_mut(&partition) {
            following.delayed_until = until;
            self.is_incremental = false;
        }
    }

    /// Stops fetching the partition until metadata brings a new epoch.
    fn fail(&mut self, partition: PartitionId) {
        if let Some(following) = self.partitions.get_mut(&partition) {
            following.has_failed = true;
            self.is_incremental = false;
        }
    }
}

impl Broker {
    /// Stops fetching the partition.
    pub(super) fn unfollow(&mut self, partition: PartitionId) {
        for fetcher in self.fetchers.values_mut() {
            fetcher.partitions.remove(&partition);
            fetcher.is_incremental = false;
        }
    }

    /// Makes the next fetch to each leader a full one. Call this when a replica or its throttle may have changed by
    /// other means than a fetch.
    pub(super) fn reset_fetch_sessions(&mut self) {
        for fetcher in self.fetchers.values_mut() {
            fetcher.is_incremental = false;
        }
    }

    /// Starts following a partition in a new leader epoch. Does not truncate, because the leader reports any
    /// divergence. Only a log without epochs is first truncated to its high watermark (KIP-101,
    /// `ReplicaManager.initialFetchOffset`).
    pub(super) fn start_following(&mut self, partition: PartitionId, ctx: &mut Ctx) {
        let Some(replica) = self.replicas.get(partition) else {
            return;
        };
        // A command has told this broker to fall behind in this partition.
        if self.behind.contains(&partition) {
            return;
        }
        let epochs_known = replica.log.latest_epoch().is_some();
        let high_watermark = replica.high_watermark;
        // Without epochs, the leader cannot detect a divergence. Only the committed records are sure to match its log.
        if !epochs_known || ctx.has_bug(Bug::TruncateToHighWatermark) {
            self.truncate(partition, high_watermark, ctx);
        }
        let Some(leader) = self.replicas.get(partition).and_then(Replica::leader) else {
            return;
        };
        let fetcher = self.fetchers.or_default(leader);
        let following = PartitionFetchState {
            delayed_until: 0,
            has_failed: false,
            answered: false,
            because: ctx.cause(),
        };
        fetcher.partitions.insert(partition, following);
        // An incremental fetch repeats the last list of partitions, which lacks this one.
        fetcher.is_incremental = false;
    }

    /// Sends a fetch to every leader that has none in flight.
    pub(super) fn send_fetches(&mut self, ctx: &mut Ctx) {
        let leaders: Vec<BrokerId> = self.fetchers.keys().copied().collect();
        for leader in leaders {
            self.send_fetch(leader, ctx);
        }
    }

    /// Lists the partitions for a full fetch from a leader: all that are neither delayed, throttled nor failed. Sets a
    /// timer if all of them have to wait.
    #[inline(never)]
    fn list_partitions(&mut self, leader: BrokerId, ctx: &mut Ctx) {
        let Some(fetcher) = self.fetchers.get_mut(&leader) else {
            return;
        };
        let now = ctx.now();
        let mut partitions = Vec::with_capacity(fetcher.partitions.len());
        // The earliest time at which one of the waiting partitions may be fetched.
        let mut next_due: Option<Micros> = None;
        let mut is_throttled = false;
        for (&partition, following) in fetcher.partitions.iter().filter(|(_, following)| !following.has_failed) {
            let rate = self.throttle.rate(partition, self.id, &self.image);
            is_throttled |= rate.is_some();
            let throttled_until = rate.and_then(|rate| self.throttle.holds_until(rate, now));
            let due = throttled_until.unwrap_or(0).max(following.delayed_until);
            if due > now {
                next_due = Some(next_due.map_or(due, |next| next.min(due)));
            } else if let Some(replica) = self.replicas.get(partition) {
                partitions.push(following.request(partition, replica, self.config.replica_fetch_max_bytes, ctx));
            }
        }
        if partitions.is_empty()
            && let Some(at) = next_due
        {
            fetcher.delayed.arm(at, BrokerTimer::Fetcher(leader.0), ctx);
        }
        // With a backoff or a throttle, the list changes as time passes, so the next fetch must be a full one.
        fetcher.is_incremental = next_due.is_none() && !is_throttled && !partitions.is_empty();
        fetcher.requested = partitions.into();
    }

    /// Sends the next fetch to a leader, unless one is in flight.
    fn send_fetch(&mut self, leader: BrokerId, ctx: &mut Ctx) {
        debug_assert!(leader != self.id, "a broker does not fetch from itself");
        let is_incremental = match self.fetchers.get(&leader) {
            Some(fetcher) if fetcher.in_flight.is_none() => fetcher.is_incremental,
            _ => return,
        };

        // An incremental fetch (KIP-227) reuses `fetcher.requested`. A full one lists the partitions again.
        if !is_incremental {
            self.list_partitions(leader, ctx);
        }
        let Some(fetcher) = self
            .fetchers
            .get_mut(&leader)
            .filter(|fetcher| !fetcher.requested.is_empty())
        else {
            return;
        };

        let deadline_us = ctx.now() + self.config.replica_socket_timeout_us;
        fetcher.in_flight = Some(InFlight {
            deadline_us,
            answered: false,
        });
        fetcher
            .timeout
            .arm(deadline_us, BrokerTimer::FetcherTimeout(leader.0), ctx);

        fetcher.correlation = fetcher.correlation.wrapping_add(1);
        let request = FetchRequest {
            replica: Some(FetchingReplica {
                broker: self.id,
                // A broker has no epoch while it registers again. To the leader, 0 is a stale one.
                epoch: self.controller.broker_epoch().unwrap_or(0),
            }),
            rack: None,
            isolation: IsolationLevel::ReadUncommitted,
            max_wait_us: self.config.replica_fetch_wait_max_us,
            min_bytes: self.config.replica_fetch_min_bytes,
            max_bytes: self.config.replica_fetch_response_max_bytes,
            partitions: fetcher.requested.clone(),
            is_incremental,
        };
        let correlation = fetcher.correlation;
        ctx.request(leader.into(), Channel::Data, correlation, RequestBody::Fetch(request));
    }

    pub(super) fn on_fetcher_timer(&mut self, leader: BrokerId, ctx: &mut Ctx) {
        let rang = |fetcher: &mut Fetcher| fetcher.delayed.rang(ctx.now());
        if self.fetchers.get_mut(&leader).is_some_and(rang) {
            self.send_fetch(leader, ctx);
        }
    }

    /// Treats the connection to a leader as lost if the fetch in flight has exceeded `replica.socket.timeout.ms`.
    pub(super) fn on_fetcher_timeout(&mut self, leader: BrokerId, ctx: &mut Ctx) {
        let Some(fetcher) = self.fetchers.get_mut(&leader) else {
            return;
        };
        if !fetcher.timeout.rang(ctx.now()) {
            return;
        }
        match fetcher.in_flight {
            // A fetch whose response has arrived stays in flight until it is written to disk, but cannot time out.
            Some(in_flight) if !in_flight.answered && in_flight.deadline_us <= ctx.now() => {
                self.on_leader_lost(leader, ctx);
            }
            // The timer was set for an earlier fetch.
            Some(InFlight { deadline_us, .. }) if deadline_us > ctx.now() => {
                fetcher
                    .timeout
                    .arm(deadline_us, BrokerTimer::FetcherTimeout(leader.0), ctx);
            }
            _ => {}
        }
    }

    /// Handles a closed connection to a leader. The fetch is sent again after `replica.fetch.backoff.ms`
    /// (`AbstractFetcherThread.processFetchRequest`).
    pub(super) fn on_leader_lost(&mut self, leader: BrokerId, ctx: &mut Ctx) {
        let Some(fetcher) = self.fetchers.get_mut(&leader) else {
            return;
        };
        // Nothing is lost unless a response is outstanding. One that has arrived is still written to disk, and the next
        // fetch follows that.
        if fetcher.in_flight.is_none_or(|in_flight| in_flight.answered) {
            return;
        }
        fetcher.in_flight = None;
        let cause = ctx.cause();
        ctx.record_as_cause(Fact::ConnectionLost { with: leader.into() });

        let until = ctx.now() + self.config.replica_fetch_backoff_us;
        fetcher.is_incremental = false;
        for asked in std::mem::take(&mut fetcher.requested).iter() {
            fetcher.delay(asked.partition, until);
        }
        // This fetches any partitions that are not delayed, or else sets the timer for the retry.
        self.send_fetch(leader, ctx);
        ctx.set_cause(cause);
    }

    /// Handles a leader's fetch response by queueing its batches for the disk. Ignores the response to a fetch that has
    /// timed out.
    #[inline(never)]
    pub(super) fn on_fetched(&mut self, from: NodeId, correlation: u32, response: FetchResponse, ctx: &mut Ctx) {
        let NodeId::Broker(leader) = from else { return };
        let leader = BrokerId(leader);
        let Some(fetcher) = self.fetchers.get_mut(&leader) else {
            return;
        };
        match &mut fetcher.in_flight {
            Some(in_flight) if !in_flight.answered && fetcher.correlation == correlation => in_flight.answered = true,
            _ => return, // The request had timed out.
        }
        self.write(PendingAppend::Fetched(leader, response), ctx);
    }

    /// Appends the fetched batches, takes over the leader's high watermark, and fetches again. Skips partitions whose
    /// epoch or log end has changed since the request (`AbstractFetcherThread.processFetchRequest`).
    pub(super) fn append_fetched(&mut self, leader: BrokerId, response: FetchResponse, ctx: &mut Ctx) {
        let Some(fetcher) = self.fetchers.get_mut(&leader) else {
            return;
        };
        fetcher.in_flight = None;
        for fetched in response.partitions {
            let Some(index) = self.index_in_request(leader, fetched.partition) else {
                continue;
            };
            self.take_fetched(leader, index, fetched, ctx);
        }
        self.send_fetch(leader, ctx);
    }

    /// Returns the index of a partition in the last request to a leader; `None` if it was not in that request, or its
    /// leader, its epoch or its log end has changed since.
    fn index_in_request(&self, leader: BrokerId, partition: PartitionId) -> Option<usize> {
        let asked = &self.fetchers.get(&leader)?.requested;
        debug_assert!(
            asked.is_sorted_by_key(|asked| asked.partition),
            "the partitions of a fetch are sorted"
        );
        let index = asked.binary_search_by_key(&partition, |asked| asked.partition).ok()?;
        let replica = self.replicas.get(partition)?;
        let is_same = replica.leader() == Some(leader)
            && Some(replica.leader_epoch) == asked[index].current_leader_epoch
            && replica.log.end() == asked[index].fetch_offset;
        if is_same { Some(index) } else { None }
    }

    /// Brings one partition of the last request up to date, for the next incremental fetch.
    fn update_requested(&mut self, leader: BrokerId, index: usize, following: PartitionFetchState, ctx: &Ctx) {
        if let Some(fetcher) = self.fetchers.get_mut(&leader) {
            let asked = &mut Arc::make_mut(&mut fetcher.requested)[index];
            if let Some(replica) = self.replicas.get(asked.partition) {
                *asked = following.request(asked.partition, replica, asked.max_bytes, ctx);
            }
        }
    }

    /// Handles one partition of a fetch response: appends its records, truncates a diverged log, or reacts to its
    /// error. `index` is the partition's index in the last request.
    fn take_fetched(&mut self, leader: BrokerId, index: usize, fetched: FetchedPartition, ctx: &mut Ctx) {
        let retry_us = ctx.now() + self.config.replica_fetch_backoff_us;
        let Some(fetcher) = self.fetchers.get_mut(&leader) else {
            return;
        };
        let Some(following) = fetcher.partitions.get_mut(&fetched.partition) else {
            return;
        };

        // An incremental fetch is kept up to date only for appends. After an error or a divergence, the next fetch is a
        // full one.
        fetcher.is_incremental &= fetched.error == ErrorCode::None && fetched.diverging.is_none();
        match fetched.error {
            ErrorCode::None => {
                // Whether the leader has already responded in this leader epoch.
                let answered_before = std::mem::replace(&mut following.answered, true);
                let following = *following;
                match fetched.diverging {
                    Some(end) => {
                        // The cause is the change of leader, not this fetch.
                        let cause = ctx.cause();
                        ctx.set_cause(following.because);
                        self.on_diverging(fetched.partition, end, answered_before, ctx);
                        ctx.set_cause(cause);
                    }
                    None => {
                        self.prepare_append(leader, &fetched, ctx);
                        self.append_as_follower(fetched, ctx);
                        self.update_requested(leader, index, following, ctx);
                    }
                }
            }
            // The leader has a later epoch, so a retry is useless until new metadata arrives.
            ErrorCode::FencedLeaderEpoch => fetcher.fail(fetched.partition),
            // After an unclean election the follower can be ahead, with no epoch to compare
            // (`AbstractFetcherThread.fetchOffsetAndTruncate`).
            ErrorCode::OffsetOutOfRange if fetched.log_end < fetched.fetch_offset => {
                self.truncate(fetched.partition, fetched.log_end, ctx);
            }
            // The leader has deleted the records that the follower needs next.
            ErrorCode::OffsetOutOfRange if fetched.log_start > fetched.fetch_offset => {
                self.restart_log(fetched.partition, fetched.log_start, ctx);
            }
            ErrorCode::OffsetMovedToTieredStorage => {
                // The follower restarts its log behind the records in tiered storage, or retries if the store lacks
                // them.
                if !self.follow_after_store(&fetched, ctx) {
                    self.fetchers.or_default(leader).delay(fetched.partition, retry_us);
                }
            }
            _ => fetcher.delay(fetched.partition, retry_us),
        }
    }

    /// Counts fetched records against the replication throttle, and stops fetching a partition if they do not continue
    /// its log.
    fn prepare_append(&mut self, leader: BrokerId, fetched: &FetchedPartition, ctx: &Ctx) {
        if let Some(rate) = self.throttle.rate(fetched.partition, self.id, &self.image) {
            let bytes = fetched.entries.iter().map(|entry| u64::from(entry.batch.size_bytes()));
            self.throttle.count(bytes.sum(), rate, ctx.now());
        }

        if let Some(first) = fetched.entries.first()
            && let Some(replica) = self.replicas.get_mut(fetched.partition)
        {
            // A log without records drops its leftover segments if the first batch begins before its end.
            replica.log.prepare_to_follow(first, ctx.now());
            if !replica.log.can_follow(first) {
                self.fetchers.or_default(leader).fail(fetched.partition);
            }
        }
    }

    /// Truncates a diverged log to the last offset that it may share with the leader's, so that the next fetch starts
    /// there. The leader's high watermark is only adopted with the next response.
    ///
    /// `leader` is the last epoch that both logs can share, and where it ends on the leader. `answered_before` is
    /// whether the leader has already responded in this leader epoch, which matters only to an injected bug.
    fn on_diverging(&mut self, partition: PartitionId, leader: EpochEnd, answered_before: bool, ctx: &mut Ctx) {
        let Some(replica) = self.replicas.get(partition) else {
            return;
        };
        let cause = ctx.cause();
        ctx.record_as_cause(Fact::Diverged {
            partition,
            epoch: leader.epoch,
            end_offset: leader.end_offset,
        });
        // The injected bug emulates Kafka before KIP-279: the leader reported only an offset, and the follower relied
        // on the first response.
        let trusts_offset = ctx.has_bug(Bug::SingleEpochLookup) && !answered_before;
        let to = if trusts_offset {
            leader.end_offset.min(replica.log.end())
        } else {
            replica.truncation_offset(leader)
        };
        self.truncate(partition, to, ctx);
        ctx.set_cause(cause);
    }

    /// Discards the local log and restarts it at the leader's log start offset, because the leader has deleted the
    /// records that would come next (`AbstractFetcherThread.fetchOffsetAndTruncate`).
    fn restart_log(&mut self, partition: PartitionId, to: Offset, ctx: &mut Ctx) {
        if let Some(replica) = self.replicas.get_mut(partition) {
            let from = replica.log.end();
            debug_assert!(
                !replica.is_leader() && to > from,
                "only a follower that has fallen behind restarts its log"
            );
            replica.log.restart_at(to, ctx.now());
            replica.high_watermark = to;
            ctx.record(Fact::LogRestarted { partition, from, to });
        }
    }

    /// Truncates a follower's log to the offset `to`, and records that in the trace if anything was removed.
    fn truncate(&mut self, partition: PartitionId, to: Offset, ctx: &mut Ctx) {
        debug_assert!(
            self.replicas.get(partition).is_some_and(|replica| !replica.is_leader()),
            "only a follower truncates its log"
        );
        let Some(replica) = self.replicas.get_mut(partition) else {
            return;
        };
        let old_high_watermark = replica.high_watermark;
        let Some(records) = replica.truncate_to(to, ctx.now()) else {
            return;
        };
        let high_watermark = replica.high_watermark;
        ctx.record(Fact::Truncated {
            partition,
            to,
            records: u32::try_from(records).unwrap_or(u32::MAX),
        });
        if high_watermark != old_high_watermark {
            ctx.record(Fact::HighWatermarkMoved {
                partition,
                to: high_watermark,
            });
        }
    }

    /// Appends the fetched records, and adopts the leader's high watermark and log start offset.
    fn append_as_follower(&mut self, fetched: FetchedPartition, ctx: &mut Ctx) {
        let FetchedPartition {
            partition,
            high_watermark,
            log_start,
            entries,
            ..
        } = fetched;
        let Some(replica) = self.replicas.get_mut(partition) else {
            return;
        };
        debug_assert!(!replica.is_leader(), "a leader does not fetch");
        debug_assert!(
            ctx.bug.is_some() || entries.iter().all(|entry| entry.leader_epoch <= replica.leader_epoch),
            "a leader has no record of a later epoch than its own"
        );

        let base_offset = replica.log.end();
        let records = replica.write((self.id, &self.config), ctx.now(), |log| {
            log.append_as_follower(entries)
        });
        let cause = ctx.cause();
        if records > 0 {
            ctx.record_as_cause(Fact::Appended {
                partition,
                base_offset,
                records,
                as_leader: false,
            });
        }

        let moved = replica.follow_high_watermark(high_watermark);
        if let Some(to) = moved {
            ctx.record_as_cause(Fact::HighWatermarkMoved { partition, to });
        }
        // The follower adopts the leader's log start offset, but deletes nothing above its own high watermark.
        replica.log.delete_records_before(log_start.min(replica.high_watermark));
        // Consumers that fetch from this follower may be waiting (`ReplicaFetcherThread.completeDelayedFetchRequests`).
        if moved.is_some() {
            self.complete_fetches(partition, ctx);
        }
        ctx.set_cause(cause);
    }
}
