//! Fetching: one request at a time to each broker, for the partitions whose buffer has room (`AbstractFetch`,
//! `FetchBuffer`, `FetchCollector`).

use super::config::{ConsumerConfig, TruncationDetection};
use super::fetch_order::FetchOrder;
use super::gaps::Aborted;
use super::owned::{PositionState, TopicPartitionState};
use super::poll::RecordRange;
use super::prefetch::{CHANNEL_RECORDS, Prefetch, SHORT_FETCH_WAIT_US};
use super::{Consumer, ConsumerEvent};
use crate::base::{BrokerId, ErrorCode, EventId, Micros, Offset, PartitionId, TopicId};
use crate::client::common::{InFlightRequest, divergent_offset, is_stale_leader};
use crate::log::{LogEntry, Record, Timestamp};
use crate::node::{Alarm, Bug, ClientTimer, Ctx};
use crate::trace::Fact;
use crate::wire::{
    AclOperation, Api, FetchPartition, FetchRequest, FetchResponse, FetchedPartition, MetadataImage, OffsetSpec,
    RequestBody, ServedBy,
};
use std::collections::VecDeque;
use std::ops::Range;
use tiny_sort::stable::sort_by_key;

/// Fetched records of one partition that are not all handed out yet (`CompletedFetch`).
#[derive(Debug, Clone)]
struct CompletedFetch {
    slot: usize,
    entries: Vec<LogEntry>,
    aborted: Aborted,
    /// Index of the first entry with records left.
    next: usize,
    /// The event that recorded the fetch.
    why: EventId,
}

/// The owned partitions and their buffered records. [`Prefetch`] limits the buffers.
#[derive(Debug, Clone, Default)]
pub(super) struct Fetcher {
    /// The owned partitions, ascending. A partition's index in this list is called its slot.
    pub(super) owned: Vec<TopicPartitionState>,
    completed: VecDeque<CompletedFetch>,
    /// The number of fetches buffered so far, from which each partition gets its `turn`.
    turns: u64,
    /// The records that were returned from the first buffer while others waited. Only for [`Prefetch::Interleaved`].
    returned_in_turn: u32,
    order: FetchOrder,
    pub(super) alarm: Alarm,
}

impl Fetcher {
    /// Replaces the owned partitions. Partitions that stay keep their position and buffer; new ones have neither, and
    /// are tagged with the assignment round `since`. A partition's slot is its index in `owned`, so an application that
    /// holds records must look up their slots again.
    pub(super) fn set_assignment(&mut self, partitions: &[PartitionId], since: u32) {
        let mut before = std::mem::take(&mut self.owned);
        let old_ids: Vec<PartitionId> = before.iter().map(|owned| owned.id).collect();
        let kept = before.extract_if(.., |owned| partitions.contains(&owned.id));
        self.owned = kept.collect();
        for id in partitions {
            if !old_ids.contains(id) {
                self.owned.push(TopicPartitionState::new(*id, since));
            }
        }
        sort_by_key(&mut self.owned, |owned| owned.id);
        self.regroup();

        // The buffers of the partitions that stay get their new slots. The others are dropped.
        let owned = &self.owned;
        self.completed.retain_mut(|fetch| {
            let slot = owned.binary_search_by_key(&old_ids[fetch.slot], |owned| owned.id);
            fetch.slot = slot.unwrap_or(fetch.slot);
            slot.is_ok()
        });
    }

    /// Drops all buffered records, and removes and returns all owned partitions.
    pub(super) fn give_up(&mut self) -> Vec<TopicPartitionState> {
        self.completed.clear();
        self.order = FetchOrder::default();
        std::mem::take(&mut self.owned)
    }

    /// Rebuilds the fetch order, which groups the partitions by broker. Must be called before the next fetch if a read
    /// replica has changed.
    pub(super) fn regroup(&mut self) {
        self.order = FetchOrder::new(&self.owned);
    }

    pub(super) fn slot(&self, partition: PartitionId) -> Option<usize> {
        self.owned.binary_search_by_key(&partition, |owned| owned.id).ok()
    }

    /// Returns the partition's slot if the consumer already owned it in the assignment round `asked`, in which a
    /// request was sent. `None` means that the response is stale.
    pub(super) fn slot_since(&self, partition: PartitionId, asked: u32) -> Option<usize> {
        self.slot(partition).filter(|slot| self.owned[*slot].since <= asked)
    }

    /// Updates each partition's leader and leader epoch from the metadata, and groups the partitions by broker again. A
    /// change clears the partition's backoff and preferred read replica.
    pub(super) fn follow_leaders(&mut self, image: &MetadataImage) {
        for owned in &mut self.owned {
            let state = image.partitions.get(&owned.id);
            let leader = state.and_then(|state| state.leader);
            // An unknown partition has no leader either, so no fetch carries its epoch of 0.
            let epoch = state.map_or(0, |state| state.leader_epoch);
            if (leader, epoch) != (owned.leader, owned.leader_epoch) {
                owned.retry_at = 0;
                owned.preferred = None;
            }
            owned.leader = leader;
            owned.leader_epoch = epoch;
        }
        self.regroup();
    }

    /// Discards the partition's buffered records.
    pub(super) fn drop_buffered(&mut self, slot: usize) {
        self.completed.retain(|fetch| fetch.slot != slot);
    }

    /// Resets the position of all partitions, or of those of one topic (`SubscriptionState.requestOffsetReset`).
    pub(super) fn reset_all(&mut self, to: OffsetSpec, topic: Option<TopicId>) {
        for (slot, owned) in self.owned.iter_mut().enumerate() {
            if topic.is_none_or(|topic| topic == owned.id.topic) {
                self.completed.retain(|fetch| fetch.slot != slot);
                owned.position_state = PositionState::Reset;
                owned.reset = Some(to);
                owned.fetched = owned.position;
            }
        }
    }

    pub(super) fn back_off(&mut self, slot: usize, backoff_us: Micros, ctx: &mut Ctx) {
        let retry_at = ctx.now() + backoff_us;
        self.owned[slot].retry_at = retry_at;
        self.alarm.arm(retry_at, ClientTimer::FetchRetry, ctx);
    }

    #[inline(never)]
    pub(super) fn on_timer(&mut self, ctx: &mut Ctx) {
        let now = ctx.now();
        if !self.alarm.rang(now) {
            return;
        }
        let retries = self.owned.iter().map(|owned| owned.retry_at);
        if let Some(next) = retries.filter(|at| *at > now).min() {
            self.alarm.arm(next, ClientTimer::FetchRetry, ctx);
        }
    }

    /// Moves up to `max_records` from the buffers to `into`, one partition after the other, in the order in which the
    /// fetches arrived. Skipped offsets are reported in `events`. Returns the number of records and the trace event of
    /// the first fetch, or `None` if there were no records.
    pub(super) fn collect(
        &mut self,
        max_records: u32,
        into: &mut VecDeque<RecordRange>,
        events: &mut VecDeque<ConsumerEvent>,
        ctx: &mut Ctx,
    ) -> Option<(u32, EventId)> {
        let fetch_event = self.completed.front()?.why;
        let mut left = max_records;
        while left > 0
            && let Some(fetch) = self.completed.front_mut()
        {
            let owned = &mut self.owned[fetch.slot];
            while left > 0
                && let Some(entry) = fetch.entries.get(fetch.next)
            {
                owned.position_epoch = Some(entry.leader_epoch);

                // A batch may begin before the position: brokers send whole batches.
                let start = entry.index_of(owned.position);
                // Take the records up to the batch's next gap in offsets, and none of an aborted batch.
                let records = if fetch.aborted.has(entry, ctx) {
                    0
                } else {
                    entry.stretch_from(start) as u32
                };
                let from = start as u32;
                let to = from + records.min(left);
                left -= to - from;

                if from < to {
                    debug_assert!(
                        entry.offset_at(from as usize) >= owned.position,
                        "a poll returns no record before the position"
                    );
                    // The offset after the last returned record, before any offsets without records were skipped.
                    let follows = owned.skipped_from.unwrap_or(owned.position);
                    owned.skip_to(entry.offset_at(from as usize), events, ctx);
                    owned.position = entry.offset_at(to as usize - 1) + 1;
                    owned.skipped_from = None;
                    into.push_back(RecordRange {
                        partition: owned.id,
                        slot: fetch.slot,
                        follows,
                        entry: entry.clone(),
                        from,
                        to,
                    });
                }

                // Move on once the batch has nothing left. It may have more if the poll is full, or after a gap.
                if records == 0 || owned.position >= entry.end_offset() {
                    fetch.next += 1;
                }
            }

            if fetch.next == fetch.entries.len() {
                // The fetch may end with markers or aborted records, which the position has to pass too.
                owned.skip_to(
                    fetch.entries.last().map_or(Offset::ZERO, LogEntry::end_offset),
                    events,
                    ctx,
                );
                self.completed.pop_front();
            }
        }

        if left < max_records {
            Some((max_records - left, fetch_event))
        } else {
            None
        }
    }

    /// Counts the records of a poll, and moves on to the next partition once it has waited behind a full channel.
    pub(super) fn take_turns(&mut self, returned: u32) {
        self.returned_in_turn += returned;
        if self.completed.len() <= 1 {
            self.returned_in_turn = 0;
        } else if self.returned_in_turn >= CHANNEL_RECORDS {
            self.returned_in_turn = 0;
            self.completed.rotate_left(1);
        }
    }

    /// Like [`Fetcher::collect`], but takes records only from the buffer of one partition.
    pub(super) fn collect_from(
        &mut self,
        (slot, max_records): (usize, u32),
        into: &mut VecDeque<RecordRange>,
        events: &mut VecDeque<ConsumerEvent>,
        ctx: &mut Ctx,
    ) -> Option<(u32, EventId)> {
        let index = self.completed.iter().position(|fetch| fetch.slot == slot)?;
        // Hide the other buffers from `collect`. Whatever remains of this one then stays in front of them.
        let of_partition = self.completed.remove(index).into_iter().collect();
        let others = std::mem::replace(&mut self.completed, of_partition);
        let collected = self.collect(max_records, into, events, ctx);
        self.completed.extend(others);
        collected
    }

    /// The timestamp of the next record in a partition's buffer.
    pub(super) fn next_timestamp(&self, slot: usize, ctx: &Ctx) -> Option<Timestamp> {
        let fetch = self.completed.iter().find(|fetch| fetch.slot == slot)?;
        let mut entries = fetch.entries[fetch.next..]
            .iter()
            .filter(|entry| !fetch.aborted.has(entry, ctx));
        entries.find_map(|entry| {
            let index = entry.index_of(self.owned[slot].position);
            (index < entry.batch.records().len()).then(|| entry.batch.timestamp_at(index))
        })
    }
}

impl TopicPartitionState {
    /// Whether the partition can be fetched now, if its buffer has room.
    fn is_fetchable(&self, now: Micros) -> bool {
        self.position_state == PositionState::Known && self.retry_at <= now && self.paused_until <= now
    }

    /// Builds this partition's entry in a Fetch request.
    fn request(&self, config: &ConsumerConfig, ctx: &Ctx) -> FetchPartition {
        // Before KIP-320, consumers did not send the epoch of the last fetched record.
        let sends_epoch =
            config.truncation_detection != TruncationDetection::Never && !ctx.has_bug(Bug::NoFetchFencing);
        FetchPartition {
            partition: self.id,
            fetch_offset: self.fetched,
            current_leader_epoch: Some(self.leader_epoch),
            last_fetched_epoch: if sends_epoch { self.last_epoch } else { None },
            log_start: Offset::ZERO,
            max_bytes: config.max_partition_fetch_bytes,
            is_idle: self.knows_end && self.high_watermark == self.fetched && self.last_stable == self.fetched,
        }
    }
}

impl Consumer {
    /// The fetched batches of a partition that `poll()` has yet to return, each with its offsets that are left.
    pub(crate) fn buffered_batches(&self, slot: usize) -> impl Iterator<Item = (&LogEntry, Range<Offset>)> {
        let position = self.fetcher.owned[slot].position;
        let fetches = self.fetcher.completed.iter().filter(move |fetch| fetch.slot == slot);
        let entries = fetches.flat_map(|fetch| {
            let left = fetch.entries[fetch.next..].iter();
            left.filter(|entry| !fetch.aborted.contains(entry))
        });
        entries.map(move |entry| (entry, position.max(entry.base_offset)..entry.end_offset()))
    }

    /// The fetched records that `poll()` has not returned yet.
    pub(crate) fn buffered_records(&self) -> impl Iterator<Item = &Record> {
        self.fetcher.completed.iter().flat_map(|fetch| {
            let position = self.fetcher.owned[fetch.slot].position;
            let records = fetch.entries[fetch.next..].iter().flat_map(LogEntry::records);
            records
                .filter(move |(offset, _)| *offset >= position)
                .map(|(_, record)| record)
        })
    }

    /// Sends a fetch to every broker that has none in flight, as far as the library's [`Prefetch`] allows.
    pub(super) fn send_fetches(&mut self, ctx: &mut Ctx) {
        if self.fetcher.order.lacks_leader {
            self.metadata.request_update();
            self.metadata.refresh(&mut self.requests, ctx);
        }
        let rack = if self.config.rack.is_empty() {
            None
        } else {
            Some(self.config.rack.clone())
        };
        if rack.is_some() {
            // With a rack, the replica to read from can change, so the partitions are grouped by broker again.
            self.check_preferred_replicas(ctx);
            self.fetcher.regroup();
        }

        let prefetch = Prefetch::from_config(&self.config);
        if prefetch.is_full(&self.fetcher.owned) {
            return;
        }
        let now = ctx.now();
        let busy = self.requests.busy_brokers(Api::Fetch, now);
        for (broker, slots) in self.fetcher.order.iter().filter(|(broker, _)| !busy.contains(*broker)) {
            let is_from_broker = |fetch: &CompletedFetch| self.fetcher.owned[fetch.slot].read_replica() == Some(broker);
            let has_buffered = || self.fetcher.completed.iter().any(is_from_broker);
            // If records of this broker are still buffered, Java's client does not fetch from it. kafka-go
            // (`Interleaved`) does, with a short wait, so that an idle partition holds up no other.
            let max_wait_us = match prefetch {
                Prefetch::PerBroker if has_buffered() => continue,
                Prefetch::Interleaved if has_buffered() => self.config.fetch_max_wait_us.min(SHORT_FETCH_WAIT_US),
                _ => self.config.fetch_max_wait_us,
            };

            let mut partitions = Vec::with_capacity(slots.len());
            for owned in slots.iter().map(|slot| &self.fetcher.owned[*slot]) {
                debug_assert_eq!(owned.read_replica(), Some(broker), "the partitions were not regrouped");
                if owned.is_fetchable(now) && prefetch.has_room_in(owned) {
                    partitions.push(owned.request(&self.config, ctx));
                }
            }
            if partitions.is_empty() {
                continue;
            }
            let fetch = FetchRequest {
                replica: None,
                rack: rack.clone(),
                isolation: self.config.isolation,
                max_wait_us,
                min_bytes: self.config.fetch_min_bytes,
                max_bytes: self.config.fetch_max_bytes,
                partitions: partitions.into(),
                is_incremental: false,
            };
            // The round counts assignment changes, and shows later whether the response is stale.
            let round = self.membership.round;
            self.requests.send(broker, round, RequestBody::Fetch(fetch), ctx);
        }
    }

    /// Handles a Fetch response: buffers the records of each partition, or handles its error or its truncation.
    #[inline(never)]
    pub(super) fn on_fetched(&mut self, asked: InFlightRequest, response: FetchResponse, ctx: &mut Ctx) {
        if response.throttle_ms > 0 {
            self.requests.throttle(asked.to, response.throttle_ms, ctx);
        }

        for fetched in response.partitions {
            // A slot is the partition's index in `owned`. Skip a partition that was revoked since the request was sent.
            let Some(slot) = self.fetcher.slot_since(fetched.partition, asked.round) else {
                continue;
            };

            // A response is stale if it does not continue the buffered records, as when a newer leader has answered
            // meanwhile, or if the partition no longer has a position (`FetchCollector`).
            let owned = &self.fetcher.owned[slot];
            let has_room = Prefetch::from_config(&self.config).has_room_in(owned);
            let follows_buffer = owned.buffered() == 0 || (has_room && fetched.fetch_offset == owned.fetched);
            let is_stale = !follows_buffer || owned.position_state != PositionState::Known;
            // An offset that is out of range, or a diverging log, moves the position.
            let moves_position = fetched.error == ErrorCode::OffsetOutOfRange || fetched.diverging.is_some();

            match fetched.error {
                ErrorCode::None | ErrorCode::OffsetOutOfRange if is_stale => {}
                // The application first gets the records that are already in the queue.
                _ if moves_position && owned.buffered() > 0 => {
                    self.fetcher.back_off(slot, self.config.retry_backoff_us, ctx);
                }
                // Only a response for the current position may move it.
                _ if moves_position && fetched.fetch_offset != owned.position => {}
                // A follower may lag, so only the leader can say that an offset does not exist.
                ErrorCode::OffsetOutOfRange if fetched.served_by == ServedBy::Follower => {
                    self.fetcher.owned[slot].clear_preferred(ctx);
                }
                // The broker may be a former leader: the metadata is older than the position's epoch, or names another
                // leader by now. Refresh it instead of resetting the position.
                ErrorCode::OffsetOutOfRange
                    if is_stale_leader(owned.leader_epoch, owned.last_epoch)
                        || (owned.last_epoch.is_some() && owned.leader != Some(asked.to)) =>
                {
                    self.fetcher.back_off(slot, self.config.retry_backoff_us, ctx);
                    self.metadata.request_update();
                }
                ErrorCode::None if fetched.diverging.is_some() => self.rewind(slot, &fetched, ctx),
                ErrorCode::None => self.buffer(slot, fetched, ctx),
                ErrorCode::OffsetOutOfRange => self.on_offset_out_of_range(slot, fetched.log_start, ctx),
                error => self.on_fetch_error(slot, error, ctx),
            }
        }
    }

    /// Gives up a position that is not in the leader's log, so that `auto.offset.reset` applies.
    fn on_offset_out_of_range(&mut self, slot: usize, log_start: Offset, ctx: &mut Ctx) {
        let owned = &mut self.fetcher.owned[slot];
        if owned.position < log_start {
            ctx.record_as_cause(Fact::PositionDeleted {
                partition: owned.id,
                offset: owned.position,
                start: log_start,
            });
        }
        owned.position_state = PositionState::Reset;
    }

    fn on_fetch_error(&mut self, slot: usize, error: ErrorCode, ctx: &mut Ctx) {
        if error.is_auth_error() {
            self.raise_topic_refusal(AclOperation::Read, self.fetcher.owned[slot].id.topic, ctx);
        }
        // `UNKNOWN_LEADER_EPOCH` only means that the broker's metadata is behind, so the consumer retries
        // at the same replica.
        if error != ErrorCode::UnknownLeaderEpoch {
            self.fetcher.owned[slot].clear_preferred(ctx);
        }
        self.fetcher.back_off(slot, self.config.retry_backoff_us, ctx);
        if error.refreshes_metadata() {
            self.metadata.request_update();
        }
    }

    /// Moves the position back to where the leader's log diverges from the fetched records (KIP-320,
    /// `OffsetFetcher.maybeValidatePositions`). Records that were handed to the application stay processed. With
    /// `auto.offset.reset=none` the position is invalid instead, and `poll()` throws (`LogTruncationException`).
    fn rewind(&mut self, slot: usize, fetched: &FetchedPartition, ctx: &mut Ctx) {
        let owned = &mut self.fetcher.owned[slot];
        let Some(to) = divergent_offset(fetched) else { return };
        if self.config.auto_offset_reset.is_none() {
            owned.position_state = PositionState::Reset;
            return;
        }
        owned.seek_with_epoch(to.clone());
        owned.high_watermark = fetched.high_watermark;
        ctx.record(Fact::LogTruncationDetected {
            partition: owned.id,
            to: to.offset,
        });
    }

    /// Adds the fetched records to the buffer of the partition in `slot`, unless they are stale.
    fn buffer(&mut self, slot: usize, fetched: FetchedPartition, ctx: &mut Ctx) {
        let owned = &mut self.fetcher.owned[slot];
        debug_assert!(
            owned.position_state == PositionState::Known && Prefetch::from_config(&self.config).has_room_in(owned),
            "a fetch needs a position, and room in the buffer"
        );
        owned.high_watermark = fetched.high_watermark;
        owned.last_stable = fetched.last_stable;
        owned.knows_end = true;

        if let ServedBy::PreferredReplica(follower) = fetched.served_by
            && !self.config.rack.is_empty()
        {
            owned.prefer(follower, self.config.metadata_max_age_us, ctx);
        }

        if owned.paused_until > ctx.now() {
            return; // The fetch was sent before the pause.
        }
        let (Some(first), Some(last)) = (fetched.entries.first(), fetched.entries.last()) else {
            return;
        };
        let end = last.end_offset();
        let last_epoch = last.leader_epoch;
        // `owned.fetched` is the next offset to fetch. The response is useless if it ends before that, or leaves a gap.
        if end <= owned.fetched || first.base_offset.min(fetched.fetch_offset) > owned.fetched {
            return; // The fetch was sent before the position moved.
        }

        let base_offset = first.base_offset.max(owned.fetched);
        let records = (end - base_offset).to_u32();
        let fetch_event = ctx.record(Fact::RecordsFetched {
            partition: owned.id,
            base_offset,
            records,
        });

        // The partition goes last in the next fetch, so that it cannot starve the others.
        self.fetcher.turns += 1;
        owned.turn = self.fetcher.turns;
        owned.last_epoch = Some(last_epoch);
        owned.fetched = end;
        // One record serves to estimate the bytes in the buffer.
        if let Some(record) = first.batch.records().first() {
            owned.record_bytes = record.value_bytes;
        }
        if let Some(broker) = owned.read_replica() {
            self.fetcher.order.move_to_end(slot, broker);
        }

        self.fetcher.completed.push_back(CompletedFetch {
            slot,
            entries: fetched.entries,
            aborted: Aborted(fetched.aborted),
            next: 0,
            why: fetch_event,
        });
    }

    /// Pauses fetches from a broker that does not respond, and requests new metadata.
    pub(super) fn back_off_fetches(&mut self, broker: BrokerId, ctx: &mut Ctx) {
        for slot in 0..self.fetcher.owned.len() {
            let owned = &mut self.fetcher.owned[slot];
            let was_read_there = owned.read_replica() == Some(broker);
            if was_read_there {
                owned.clear_preferred(ctx);
            }
            if was_read_there || owned.leader == Some(broker) {
                self.fetcher.back_off(slot, self.config.retry_backoff_us, ctx);
            }
        }
        self.metadata.request_update();
    }
}
