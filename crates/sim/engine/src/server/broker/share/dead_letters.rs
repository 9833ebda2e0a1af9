//! Writes the records that share groups give up to their dead-letter topics (KIP-1191, `ShareGroupDLQStateManager`).
//!
//! The leader of the record's partition produces the dead letter with acks=all and without idempotence. It then
//! archives the record, whether or not the write succeeded. So a dead letter can be lost, or written twice.

use super::fetch::record_transitions;
use crate::base::{BrokerId, ErrorCode, GroupId, LeaderEpoch, Micros, Offset, PartitionId, ShortMap};
use crate::client::common::Backoff;
use crate::log::{BatchBuilder, Codec, DeadLetterHeaders, DeadLetterReason, LogEntry, PayloadRecord, Record};
use crate::node::Ctx;
use crate::server::broker::Broker;
use crate::server::share::{DEAD_LETTER_PREFIX, RecordState, SharePartition, SharedRecord, Transition};
use crate::trace::ShareStep;
use crate::wire::{Acks, Api, Channel, ConfigEntry, ProduceRequest, RequestBody, ResponseBody, ShareMember};

/// The number of attempts to find a leader, and separately to produce to it (`MAX_REQUEST_ATTEMPTS`).
const MAX_ATTEMPTS: u32 = 5;
const BACKOFF_US: Micros = 1_000_000;
const MAX_BACKOFF_US: Micros = 30_000_000;
const PRODUCE_TIMEOUT_US: Micros = 30_000_000;

/// A dead letter whose record is not archived yet.
#[derive(Debug, Clone)]
pub(super) struct PendingLetter {
    headers: DeadLetterHeaders,
    /// The record to write.
    record: Record,
    /// The member that held the original last.
    member: ShareMember,
    /// The epoch in which this broker led the original's partition.
    leader_epoch: LeaderEpoch,
    failed_lookups: u32,
    failed_writes: u32,
    state: LetterState,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum LetterState {
    Waiting { until_us: Micros },
    InFlight { correlation: u32, to: PartitionId },
    Written,
    Failed,
}

impl LetterState {
    /// Counts a retriable failure, and returns the state that follows it.
    fn after_failure(failures: &mut u32, ctx: &mut Ctx) -> Self {
        *failures += 1;
        if *failures >= MAX_ATTEMPTS {
            return Self::Failed;
        }
        let backoff = Backoff::new(BACKOFF_US, MAX_BACKOFF_US);
        let until_us = ctx.now() + backoff.after(*failures, ctx.random());
        Self::Waiting { until_us }
    }
}

impl Broker {
    /// Reports the records that were rejected or delivered too often, and queues their dead letters.
    pub(super) fn on_given_up(
        &mut self,
        group: &GroupId,
        partition: PartitionId,
        transitions: &[Transition],
        ctx: &mut Ctx,
    ) {
        let has_dead_letters = !self.share_config(group).dead_letter_topic.is_empty();
        for transition in transitions {
            let why = match transition.step {
                ShareStep::Rejected => DeadLetterReason::Rejected,
                ShareStep::Archived => DeadLetterReason::TooManyDeliveries,
                _ => continue,
            };
            let offsets = transition.first..transition.first + u64::from(transition.records);

            // The statistics count these records by their ids, which the trace events do not carry.
            if let Some(counters) = ctx.share_counters(partition) {
                for &id in &transition.given_up {
                    counters.add_given_up(group, id, has_dead_letters);
                }
            }
            self.queue_dead_letters(
                group,
                partition,
                |offset, _| offsets.contains(&offset).then_some(why),
                ctx,
            );
        }
    }

    /// Queues the dead letters that an earlier leader has not finished. The reason is not stored, so it is guessed from
    /// the delivery count (`SharePartition.maybeResumeDlqArchiving`).
    pub(super) fn resume_dead_letters(&mut self, group: &GroupId, partition: PartitionId, ctx: &mut Ctx) {
        let limit = self.share_config(group).delivery_count_limit;
        let reason = |_, record: &SharedRecord| {
            if record.delivery_count >= limit {
                Some(DeadLetterReason::TooManyDeliveries)
            } else {
                Some(DeadLetterReason::Rejected)
            }
        };
        self.queue_dead_letters(group, partition, reason, ctx);
    }

    /// Queues dead letters for the records in the state `Archiving`, which the group has given up. `reason` selects
    /// them: it says why a record was given up, or returns `None` to skip it.
    fn queue_dead_letters(
        &mut self,
        group: &GroupId,
        partition: PartitionId,
        reason: impl Fn(Offset, &SharedRecord) -> Option<DeadLetterReason>,
        ctx: &mut Ctx,
    ) {
        let shared = self.sharing.partitions.get(&(partition, group.clone()));
        let (Some(shared), Some(topic)) = (shared, self.image.topics.get(&partition.topic)) else {
            return;
        };

        for (offset, record) in shared
            .records()
            .filter(|(_, record)| record.state == RecordState::Archiving)
        {
            let (Some(why), Some(id)) = (reason(offset, record), record.id) else {
                continue;
            };

            let mut headers = DeadLetterHeaders {
                topic: topic.name.clone(),
                partition,
                offset,
                group: group.clone(),
                delivery_count: record.delivery_count,
                why,
                copied_from: None,
            };
            let letter = PendingLetter {
                // Without a copy of the original, the dead letter has only its headers.
                record: self.copy_original(&mut headers).unwrap_or(Record::empty(id)),
                headers,
                member: record.member,
                leader_epoch: shared.leader_epoch(),
                failed_lookups: 0,
                failed_writes: 0,
                state: LetterState::Waiting { until_us: ctx.now() },
            };

            self.sharing.dead_letters.push(letter);
            // The dead letter is sent when the broker wakes up.
            self.peers.wake_at(ctx.now(), ctx);
        }
    }

    fn entry_at(&self, partition: PartitionId, offset: Offset) -> Option<&LogEntry> {
        self.replicas.get(partition)?.log.entries_from(offset).next()
    }

    /// Returns the original for its dead letter, and notes in `headers` where a real client's bytes are. `None` unless
    /// the group copies records, and the original can be read within the dead-letter topic's `max.message.bytes`
    /// (`ShareGroupDLQRecordFetcher`).
    fn copy_original(&self, headers: &mut DeadLetterHeaders) -> Option<Record> {
        let entry = self.entry_at(headers.partition, headers.offset)?;
        let (index, original) = entry.record_at(headers.offset)?;
        // A record in a compressed batch can only be read by decompressing all of it.
        let bytes_to_read = match entry.batch.codec() {
            Codec::None => original.value_bytes,
            _ => entry.batch.plain_bytes(),
        };
        let fits = |to| bytes_to_read <= self.max_message_bytes(to);

        if self.share_config(&headers.group).copies_dead_letters && self.destination(headers).is_some_and(fits) {
            headers.copied_from = entry.batch.payload().map(|payload| PayloadRecord {
                payload: payload.id,
                offset_delta: entry.batch.offset_delta(index),
            });
            return Some(*original);
        }
        None
    }

    fn max_message_bytes(&self, partition: PartitionId) -> u32 {
        let topic_limit = self.log_config(partition.topic).max_message_bytes.0;
        topic_limit.map_or(self.config.message_max_bytes, |bytes| {
            bytes.try_into().unwrap_or(u32::MAX)
        })
    }

    /// Returns the partition that a dead letter goes to, or `None` if the topic does not exist or does not accept dead
    /// letters (`validateDlqTopic`, `populateDLQTopicData`).
    fn destination(&self, headers: &DeadLetterHeaders) -> Option<PartitionId> {
        let name = &self.share_config(&headers.group).dead_letter_topic;
        let (topic, state) = self.image.topic(name)?;
        let enabled = self
            .image
            .configs
            .get(&format!("topics/{name}"), ConfigEntry::ACCEPTS_DEAD_LETTERS)?;
        let index = headers.partition.index.checked_rem(state.partitions)?;
        let accepts_dead_letters = name.starts_with(DEAD_LETTER_PREFIX) && enabled.eq_ignore_ascii_case("true");
        accepts_dead_letters.then(|| topic.partition_at(index))
    }

    /// Sends the dead letters that are due, with at most one request in flight to each leader. Then archives the
    /// records whose dead letters are done.
    pub(in crate::server::broker) fn send_dead_letters(&mut self, ctx: &mut Ctx) {
        // Group the dead letters that are due by leader and partition. A failure leads to a backoff, until the attempts
        // are used up.
        let mut letters = std::mem::take(&mut self.sharing.dead_letters);
        let mut due: ShortMap<BrokerId, ShortMap<PartitionId, Vec<&mut PendingLetter>>> = ShortMap::new();
        for letter in &mut letters {
            if !matches!(letter.state, LetterState::Waiting { until_us } if until_us <= ctx.now()) {
                continue;
            }
            let Some(to) = self.destination(&letter.headers) else {
                letter.state = LetterState::Failed;
                continue;
            };
            match self.image.leader(to) {
                None => letter.state = LetterState::after_failure(&mut letter.failed_lookups, ctx),
                // Keep waiting until the request in flight is answered.
                Some(leader) if self.peers.client.in_flight_to(leader, Api::Produce) > 0 => {}
                Some(leader) if self.peers.client.can_send(leader, Channel::DeadLetters, ctx.now()) => {
                    due.or_default(leader).or_default(to).push(letter);
                }
                Some(_) => letter.state = LetterState::after_failure(&mut letter.failed_writes, ctx),
            }
        }
        for (leader, by_partition) in due {
            self.produce_dead_letters(leader, by_partition, ctx);
        }

        // Wake up when a backoff ends. A dead letter that is due and still waits needs no timer: it goes out after the
        // leader's next response.
        for letter in &letters {
            if let LetterState::Waiting { until_us } = letter.state
                && until_us > ctx.now()
            {
                self.peers.wake_at(until_us, ctx);
            }
        }

        // Archive the originals, with one write for each run of dead letters from the same share partition.
        let is_done = |letter: &mut PendingLetter| matches!(letter.state, LetterState::Written | LetterState::Failed);
        let done: Vec<_> = letters.extract_if(.., is_done).collect();
        self.sharing.dead_letters = letters;
        let is_same_share_partition = |a: &PendingLetter, b: &PendingLetter| {
            a.headers.partition == b.headers.partition && a.headers.group == b.headers.group
        };
        for letters in done.chunk_by(is_same_share_partition) {
            self.archive_originals(letters, ctx);
        }
    }

    /// Sends one batch for each partition. The dead letters that do not fit keep waiting (`coalesceProduceRequests`).
    fn produce_dead_letters(
        &mut self,
        leader: BrokerId,
        mut by_partition: ShortMap<PartitionId, Vec<&mut PendingLetter>>,
        ctx: &mut Ctx,
    ) {
        let mut batches = Vec::new();
        for (to, letters) in by_partition.iter_mut() {
            let mut builder = BatchBuilder::new(ctx.now(), self.max_message_bytes(*to));
            letters.retain(|letter| builder.try_add_dead_letter(letter.record, &letter.headers, ctx.dictionary()));
            // The batch needs neither an ordinal (0) nor a sequence number, because this producer is not idempotent.
            batches.push((*to, builder.build(ctx.me(), 0, None)));
        }

        let request = RequestBody::Produce(ProduceRequest {
            acks: Acks::All,
            timeout_us: PRODUCE_TIMEOUT_US,
            transaction: None,
            batches,
        });
        // Responses are matched by their correlation id alone, so the `round` argument is always 0.
        let correlation = self.peers.client.send_on(Channel::DeadLetters, leader, 0, request, ctx);
        for (to, letters) in by_partition {
            for letter in letters {
                letter.state = LetterState::InFlight { correlation, to };
            }
        }
    }

    /// Handles the response to the produce request with the correlation id `request`; `body` is `None` if it was lost.
    /// Only a lost request and `NOT_LEADER_OR_FOLLOWER` are retried. Any other error loses the dead letters, even
    /// `NOT_ENOUGH_REPLICAS` (`handleProduceResponse`).
    pub(in crate::server::broker) fn on_dead_letters_produced(
        &mut self,
        request: Option<u32>,
        body: Option<&ResponseBody>,
        ctx: &mut Ctx,
    ) {
        let results = match body {
            Some(ResponseBody::Produce(response)) => &response.partitions[..],
            _ => &[],
        };
        for letter in &mut self.sharing.dead_letters {
            if let LetterState::InFlight { correlation, to } = letter.state
                && Some(correlation) == request
            {
                let result = results.iter().find(|result| result.partition == to);
                letter.state = match result.map(|result| result.error) {
                    Some(ErrorCode::None) => LetterState::Written,
                    Some(ErrorCode::NotLeaderOrFollower) | None => {
                        LetterState::after_failure(&mut letter.failed_writes, ctx)
                    }
                    Some(_) => LetterState::Failed,
                };
            }
        }
        self.send_dead_letters(ctx);
    }

    /// Archives the records of finished dead letters, which all belong to one share partition, in a single write.
    fn archive_originals(&mut self, letters: &[PendingLetter], ctx: &mut Ctx) {
        let Some(last) = letters.last() else { return };
        let DeadLetterHeaders {
            partition, ref group, ..
        } = last.headers;
        let transitions = letters.iter().map(|letter| Transition {
            step: match letter.state {
                LetterState::Written => ShareStep::DeadLettered,
                _ => ShareStep::DeadLetterLost,
            },
            first: letter.headers.offset,
            records: 1,
            delivery_count: letter.headers.delivery_count,
            member: letter.member,
            given_up: Vec::new(),
        });
        record_transitions(partition, &transitions.collect::<Vec<_>>(), ctx);

        let offsets = letters.iter().map(|letter| letter.headers.offset);
        if let Some(shared) = self.sharing.partitions.get_mut(&(partition, group.clone())) {
            // If the start offset has moved, parked share fetches may be able to acquire more records.
            let has_start_moved = shared.archive(offsets);
            if self.write_shared(group, partition, ctx).is_ok() && has_start_moved {
                self.complete_share_fetches(partition, ctx);
            }
        } else if let Ok(Some(written)) = ctx.share_states().read(partition, group, last.leader_epoch) {
            // The broker has dropped its cached share partition meanwhile, so it changes the stored state. The read
            // fails if another leader has taken that over.
            let mut shared = SharePartition::restored(self.share_config(group).clone(), last.leader_epoch, written);
            shared.archive(offsets);
            ctx.share_states().write(partition, group, &shared);
        }
    }
}
