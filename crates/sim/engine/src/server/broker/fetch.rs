//! Fetch: reads by consumers and by followers. A follower's fetch offset also reports its progress.

use super::Broker;
use super::purgatory::ParkedFetch;
use super::remote_read::RemoteResult;
use super::replica::{Readable, Replica};
use crate::base::{BrokerId, ErrorCode, Offset, PartitionId};
use crate::node::{Bug, Ctx, ReplyTo, Shortcut};
use crate::wire::{FetchPartition, FetchRequest, FetchResponse, FetchedPartition, IsolationLevel, ServedBy};

/// The result of reading the logs for a fetch request.
pub(super) struct Read {
    response: FetchResponse,
    bytes: u64,
    /// Whether the response must be sent at once, because it has an error, a divergence or a preferred read replica.
    must_respond: bool,
    /// Whether a consumer asks for records that are only in the remote store.
    needs_store: bool,
}

impl Read {
    /// Counts the partitions of the request that the response leaves out.
    fn count_unchanged(&mut self, request: &FetchRequest) {
        let unchanged = request.partitions.len() - self.response.partitions.len();
        self.response.unchanged = u32::try_from(unchanged).unwrap_or(u32::MAX);
    }

    /// Returns the offset up to which the remote store has delivered a partition, or 0 if it has not.
    fn remote_end(&mut self, remote: &[RemoteResult], fetched: &mut FetchedPartition) -> Offset {
        match remote.iter().find(|(partition, _)| *partition == fetched.partition) {
            Some((_, Ok(end))) => return *end,
            Some((_, Err(error))) => fetched.error = *error,
            None => self.needs_store = true,
        }
        Offset::ZERO
    }

    /// Reads the batches below `up_to` that still fit into the response, and puts them in `fetched`. `self.bytes` is
    /// the size of the response so far.
    fn take_records(
        &self,
        replica: &Replica,
        request: &FetchRequest,
        wanted: &FetchPartition,
        up_to: Offset,
        fetched: &mut FetchedPartition,
    ) {
        let used = u32::try_from(self.bytes).unwrap_or(u32::MAX);
        let limit = request.max_bytes.saturating_sub(used).min(wanted.max_bytes);
        // Only the first partition with data may exceed the limits (KIP-74).
        fetched.entries = replica.log.read(wanted.fetch_offset, up_to, limit, self.bytes == 0);

        // The consumer drops aborted records itself, so it needs the aborted transactions among these batches.
        if request.isolation == IsolationLevel::ReadCommitted
            && let Some(last) = fetched.entries.last()
        {
            fetched.aborted = replica
                .log
                .producers()
                .aborted_between(wanted.fetch_offset, last.end_offset());
        }
    }

    fn add(&mut self, fetched: FetchedPartition) {
        let sizes = fetched.entries.iter().map(|entry| u64::from(entry.batch.size_bytes()));
        self.bytes += sizes.sum::<u64>();
        self.must_respond |= fetched.error != ErrorCode::None || fetched.diverging.is_some();
        self.response.partitions.push(fetched);
    }
}

impl Broker {
    /// Handles a fetch: reads the logs, records a follower's progress, and parks the request in the purgatory if fewer
    /// than `min_bytes` are available (`ReplicaManager.fetchMessages`).
    #[inline(never)]
    pub(super) fn fetch(&mut self, to: ReplyTo, mut request: FetchRequest, ctx: &mut Ctx) {
        request.max_bytes = self.fetch_max_bytes(to, &request);
        // A quota can have lowered `max_bytes`, and a fetch must not wait for more than it may return.
        request.min_bytes = request.min_bytes.min(request.max_bytes);
        // A response leaves out idle partitions, whose reader is caught up. That only saves time: tests turn the
        // shortcut off, which makes every partition active, and expect the same results.
        if !ctx.shortcuts.take(Shortcut::IdlePartitions) {
            let active = |wanted: &FetchPartition| FetchPartition {
                is_idle: false,
                ..*wanted
            };
            request.partitions = request.partitions.iter().map(active).collect();
        }
        // Continue the fetch session of a follower, or begin one.
        self.replicas.begin_fetch(to, &request, ctx);

        // There are no results from the remote store yet. If the read needs any, it sets `needs_store`.
        let mut read = self.read(to, &request, &[], ctx.bug);
        let appends_at_read = self.append_count;
        self.note_follower(to, &request, &mut read, ctx);
        read.count_unchanged(&request);

        // Answer at once if there is nothing to wait for. Otherwise park the request.
        let has_min_bytes = read.bytes >= u64::from(request.min_bytes) && read.bytes > 0;
        let is_ready = has_min_bytes || read.must_respond || request.max_wait_us == 0 || request.partitions.is_empty();
        if is_ready && !read.needs_store {
            return self.answer_fetch(to, request.replica.is_some(), read.response, ctx);
        }

        let deadline_us = ctx.now() + request.max_wait_us;
        let cause = ctx.cause();
        let parked = ParkedFetch {
            to,
            request,
            deadline_us,
            cause,
        };
        if read.needs_store {
            self.park_remote_fetch(parked, ctx);
        } else if self.append_count != appends_at_read && self.can_complete(&parked, ctx.bug) {
            // This fetch has committed a coordinator's record, and the coordinator has appended another since the
            // read. Kafka also checks again before it parks (`DelayedOperationPurgatory.tryCompleteElseWatch`).
            let read = self.read_parked(&parked, &[], ctx.bug);
            self.answer_parked(&parked, read, ctx);
        } else {
            self.purgatory.park_fetch(parked, ctx);
        }
    }

    /// Reads the requested partitions, without yet counting this fetch towards the high watermark. A partition whose
    /// records are only in the remote store stays empty, unless `remote` has a result for it.
    fn read(&self, to: ReplyTo, request: &FetchRequest, remote: &[RemoteResult], bug: Option<Bug>) -> Read {
        let follower = request.replica.map(|replica| replica.broker);
        let mut read = Read {
            response: FetchResponse::default(),
            bytes: 0,
            must_respond: false,
            needs_store: false,
        };

        for (_, wanted) in self.replicas.active(to, request) {
            let replica = self.replicas.get(wanted.partition);
            // As in a fetch session (KIP-227), the response leaves out a partition in which the reader is up to date.
            if replica.is_some_and(|replica| self.has_no_news(replica, request, wanted, bug)) {
                continue;
            }

            let replica = replica.ok_or_else(|| self.missing_replica_error(wanted.partition));
            let found = replica.and_then(|replica| Ok((replica, replica.readable(wanted, follower, bug)?)));
            let mut fetched = FetchedPartition::without_records(wanted.partition, ErrorCode::None);
            fetched.fetch_offset = wanted.fetch_offset;
            match found {
                Ok((replica, readable)) => {
                    fetched.last_stable = replica.log.last_stable(replica.high_watermark);
                    fetched.high_watermark = replica.high_watermark;
                    fetched.log_start = replica.log.start();
                    fetched.log_end = replica.log.end();
                    if follower.is_none() {
                        fetched.served_by = self.served_by(replica, readable, request, wanted);
                    }
                    match readable {
                        // A consumer that is redirected to another replica gets no records, and is told at once.
                        _ if matches!(fetched.served_by, ServedBy::PreferredReplica(_)) => read.must_respond = true,
                        // A follower does not replicate records that are only in the remote store.
                        Readable::UpTo(_) if follower.is_some() && replica.is_only_remote(wanted.fetch_offset) => {
                            fetched.error = ErrorCode::OffsetMovedToTieredStorage;
                            // The field carries the offset at which the follower must restart its log.
                            fetched.diverging = self.start_for_follower(replica, wanted);
                        }
                        Readable::UpTo(mut up_to) if wanted.fetch_offset < up_to => {
                            if replica.is_only_remote(wanted.fetch_offset) {
                                // Read only as far as the remote store has delivered.
                                up_to = up_to.min(read.remote_end(remote, &mut fetched));
                            }
                            // `read_committed` stops at the last stable offset.
                            let up_to = visible(replica, up_to, request.isolation, bug);
                            debug_assert!(
                                bug.is_some() || follower.is_some() || up_to <= replica.high_watermark,
                                "consumers read only committed records"
                            );
                            read.take_records(replica, request, wanted, up_to, &mut fetched);
                        }
                        // The reader has all records that it may read.
                        Readable::UpTo(_) => {}
                        Readable::Diverging(end) => fetched.diverging = Some(end),
                    }
                }
                Err(error) => self.refuse_partition(error, &mut fetched),
            }

            read.add(fetched);
        }
        read
    }

    /// Puts an error into the response for one partition.
    fn refuse_partition(&self, error: ErrorCode, fetched: &mut FetchedPartition) {
        // In Kafka, a follower gets these offsets with a separate ListOffsets request.
        if let Some(replica) = self.replicas.get(fetched.partition) {
            fetched.log_start = replica.log.start();
            fetched.log_end = replica.log.end();
            if !replica.is_leader() {
                fetched.served_by = ServedBy::Follower;
            }
        }
        fetched.error = error;
    }

    /// Whether a fetch response can omit a partition, because it would report nothing new to the reader.
    #[inline]
    fn has_no_news(
        &self,
        replica: &Replica,
        request: &FetchRequest,
        wanted: &FetchPartition,
        bug: Option<Bug>,
    ) -> bool {
        let follower = request.replica.map(|replica| replica.broker);
        // The leader may redirect a consumer that has a rack to another replica.
        let may_be_redirected = request.rack.is_some() && self.config.is_rack_aware;
        replica.is_unchanged_for(wanted, follower)
            && !may_be_redirected
            && replica.readable(wanted, follower, bug) == Ok(Readable::UpTo(wanted.fetch_offset))
    }

    /// Records that the follower has everything before its fetch offset. This happens when the request arrives, not
    /// when it is answered, and not for diverging logs (`Partition.fetchRecords`).
    fn note_follower(&mut self, to: ReplyTo, request: &FetchRequest, read: &mut Read, ctx: &mut Ctx) {
        let Some(follower) = request.replica else { return };
        let response = &mut read.response;
        // The response has the partitions in the order of the request, but leaves out those without news. This index
        // follows the loop through the response.
        let mut next_in_response = 0;

        // These are the partitions that the fetch session does not skip as idle. They are collected first, because the
        // loop can change that.
        let active: Vec<(usize, &FetchPartition)> = self.replicas.active(to, request).collect();
        for (index, wanted) in active {
            let partition = wanted.partition;
            let next = response.partitions.get_mut(next_in_response);
            let fetched = next.filter(|fetched| fetched.partition == partition);
            if let Some(fetched) = &fetched {
                next_in_response += 1;
                if fetched.error != ErrorCode::None || fetched.diverging.is_some() {
                    continue;
                }
            }

            let context = replica_context!(self, partition, ctx);
            let Some(replica) = self.replicas.fetched_mut(partition) else {
                continue;
            };
            match replica.note_fetch(follower, wanted.fetch_offset, ctx.cause(), &context) {
                Ok(has_log_end_moved) => {
                    // The leader needs this only to choose a preferred read replica.
                    if self.config.is_rack_aware {
                        replica.note_log_start(follower.broker, wanted.log_start);
                    }
                    if let Some(proposal) = replica.expand_isr(follower.broker, &context) {
                        self.propose_isr(partition, proposal, ctx);
                    }
                    if has_log_end_moved {
                        self.advance_high_watermark(partition, ctx);
                    } else if fetched.is_none() && self.is_idle(wanted, follower.broker) {
                        // The follower is caught up, so the next fetches of its session skip the partition.
                        self.replicas.deactivate(partition, follower.broker, index);
                    }
                }
                Err(error) => {
                    // The error replaces the partition's entry in the response, or is inserted if it has none.
                    let refused = FetchedPartition::without_records(partition, error);
                    if let Some(fetched) = fetched {
                        *fetched = refused;
                    } else {
                        response.partitions.insert(next_in_response, refused);
                        next_in_response += 1;
                    }
                    read.must_respond = true;
                }
            }
        }
    }

    /// Whether a follower's fetches of a partition have no effect until the leader's replica changes. A follower
    /// outside the ISR is never idle, because each of its fetches may propose to add it.
    fn is_idle(&self, wanted: &FetchPartition, follower: BrokerId) -> bool {
        self.replicas.get(wanted.partition).is_some_and(|replica| {
            replica.log.end() == wanted.fetch_offset
                && replica.is_unchanged_for(wanted, Some(follower))
                && replica.leading().is_some_and(|leading| leading.is_in_sync(follower))
        })
    }

    /// Answers parked fetches that now have enough data, or an error. Called when the partition has more to read or
    /// another leader (`DelayedFetch.tryComplete`).
    pub(super) fn complete_fetches(&mut self, partition: PartitionId, ctx: &mut Ctx) {
        if !self.sharing.is_idle() {
            self.complete_share_fetches(partition, ctx);
        }
        let mut index = 0;
        while let Some(parked) = self.purgatory.fetches().get(index) {
            // `None` if this fetch does not ask for the partition, or its session skips it as idle.
            let changed = self.replicas.find_active(parked.to, &parked.request, partition);
            if changed.is_some_and(|changed| self.has_enough(parked, changed, ctx.bug)) {
                let parked = self.purgatory.take_fetch(index);
                // As in the first read, there are no results from the remote store yet.
                let read = self.read_parked(&parked, &[], ctx.bug);
                debug_assert!(
                    read.bytes > 0 || read.must_respond || read.needs_store,
                    "a parked fetch is answered early only with records or an error"
                );
                self.answer_parked(&parked, read, ctx);
            } else {
                index += 1;
            }
        }
    }

    /// Reads the logs again for a parked fetch. `remote` has the results of reads from the remote store.
    #[inline]
    pub(super) fn read_parked(&self, parked: &ParkedFetch, remote: &[RemoteResult], bug: Option<Bug>) -> Read {
        self.read(parked.to, &parked.request, remote, bug)
    }

    /// Responds to a parked fetch with the result of [`Self::read_parked`].
    #[inline]
    pub(super) fn answer_parked(&mut self, parked: &ParkedFetch, mut read: Read, ctx: &mut Ctx) {
        read.count_unchanged(&parked.request);
        self.answer_fetch(parked.to, parked.request.replica.is_some(), read.response, ctx);
    }

    /// Whether a parked fetch has an error or `min_bytes` now, after a change in any of its partitions.
    fn can_complete(&self, parked: &ParkedFetch, bug: Option<Bug>) -> bool {
        let mut active = self.replicas.active(parked.to, &parked.request);
        active.any(|(_, wanted)| self.has_enough(parked, wanted, bug))
    }

    /// Whether a parked fetch has an error or `min_bytes` now. `changed` is the partition that has just changed.
    fn has_enough(&self, parked: &ParkedFetch, changed: &FetchPartition, bug: Option<Bug>) -> bool {
        let request = &parked.request;
        // Even with a `min_bytes` of 0, the fetch waits for a record.
        let enough = u64::from(request.min_bytes.max(1));
        let follower = request.replica.map(|replica| replica.broker);
        // The bytes that one partition would add to the response. An error or a divergence counts as enough, because it
        // is reported at once.
        let available = |wanted: &FetchPartition| {
            let Some(replica) = self.replicas.get(wanted.partition) else {
                return enough;
            };
            let Ok(Readable::UpTo(up_to)) = replica.readable(wanted, follower, bug) else {
                return enough;
            };
            let up_to = visible(replica, up_to, request.isolation, bug);
            let bytes = replica.log.bytes_between(wanted.fetch_offset, up_to, enough);
            bytes.min(u64::from(wanted.max_bytes.max(1)))
        };
        let of_each_partition = || {
            self.replicas
                .active(parked.to, request)
                .map(|(_, wanted)| available(wanted))
        };
        // The other partitions matter only if the changed one adds something, but not enough.
        let of_changed = available(changed);
        of_changed >= enough || (of_changed > 0 && of_each_partition().sum::<u64>() >= enough)
    }

    pub(super) fn on_fetch_timeout(&mut self, ctx: &mut Ctx) {
        for parked in self.purgatory.expired_fetches(ctx) {
            ctx.set_cause(parked.cause);
            let read = self.read_parked(&parked, &[], ctx.bug);
            let was_missed = |fetched: &FetchedPartition| !fetched.entries.is_empty();
            debug_assert!(
                parked.request.min_bytes > 1 || ctx.bug.is_some() || !read.response.partitions.iter().any(was_missed),
                "a fetch that waits for any record is answered when one is readable, and not at its deadline"
            );
            self.answer_parked(&parked, read, ctx);
        }
        self.drain_held(ctx);
    }
}

impl Replica {
    /// Whether a reader at the end of the log already knows all the offsets that a fetch response would report.
    #[inline]
    fn is_unchanged_for(&self, wanted: &FetchPartition, follower: Option<BrokerId>) -> bool {
        wanted.is_idle
            && self.high_watermark == wanted.fetch_offset
            && match follower {
                Some(_) => self.log.start() <= wanted.log_start,
                None => self.log.last_stable(self.high_watermark) == wanted.fetch_offset,
            }
    }
}

/// Limits a read to the last stable offset, for `read_committed`.
#[inline]
fn visible(replica: &Replica, up_to: Offset, isolation: IsolationLevel, bug: Option<Bug>) -> Offset {
    match isolation {
        IsolationLevel::ReadCommitted if bug != Some(Bug::ReadsOpenTransactions) => replica.log.last_stable(up_to),
        _ => up_to,
    }
}
