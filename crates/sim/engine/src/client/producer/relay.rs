//! A producer in the process of a consumer. It relays the records of the consumer's application, and reports the
//! outcome of each record, like the callback of `send()`.

use super::Producer;
use super::append::AppendResult;
use super::blocking::{PendingSend, SendAttempt};
use super::queued_batch::QueuedBatch;
use crate::base::murmur2::to_positive;
use crate::base::{ErrorCode, NodeId, Offset, PartitionId};
use crate::local_call::{Destination, Exception, LocalCall, Partitioning, RelayedRecord, ThrownException};
use crate::log::Record;
use crate::log::size::{NO_HEADER_BYTES, estimate_upper_bound};
use crate::node::Ctx;
use crate::trace::Fact;
use std::sync::Arc;

/// The state of a producer in a consumer's process: the records that have no outcome yet. Bounded by the consumer to
/// the records of one poll.
#[derive(Debug, Clone, Default)]
pub(super) struct Relay {
    /// Records that are not in a batch yet.
    waiting: Vec<RelayedRecord>,
    /// The records that are in a batch, as (partition index, ordinal in that partition, id of the `send()` call).
    batched: Vec<(u32, u32, u32)>,
    /// The number of output topics. These come first among the producer's additional topics.
    outputs: usize,
    /// The index of the dead-letter topic among the producer's topics, where it comes last.
    dead_letters: usize,
    /// The records that the last Produce response reported as invalid, as (partition, index in the batch).
    pub(super) record_errors: Vec<(PartitionId, u32)>,
}

impl Relay {
    /// Returns the index of a destination among the producer's topics.
    fn topic_index(&self, to: Destination) -> usize {
        match to {
            Destination::Main => MAIN_TOPIC,
            Destination::Tier(tier) => self.outputs + usize::from(tier),
            Destination::Output(index) => usize::from(index) + 1,
            Destination::DeadLetters => self.dead_letters,
        }
    }
}

/// The index of the producer's own topic. Its other topics only get relayed records.
pub(super) const MAIN_TOPIC: usize = 0;

impl Producer {
    /// Returns the index of a record's topic among the producer's topics.
    pub(super) fn topic_of(&self, pending: &PendingSend) -> usize {
        let mut waiting = self.relay.waiting.iter();
        let relayed = waiting.find(|relayed| Some(relayed.ticket) == pending.relay_token);
        relayed.map_or(MAIN_TOPIC, |relayed| self.relay.topic_index(relayed.to))
    }

    /// Turns the producer into a relay that also writes to these output topics, retry topics (`tiers`) and dead-letter
    /// topic.
    pub(crate) fn make_relay(&mut self, outputs: Vec<Arc<str>>, tiers: Vec<Arc<str>>, dead_letters: Option<Arc<str>>) {
        self.relay.outputs = outputs.len();
        self.relay.dead_letters = outputs.len() + tiers.len() + 1;
        let topics = outputs.into_iter().chain(tiers).chain(dead_letters);
        self.metadata.write_also(topics.collect());
    }

    /// Calls `send()` for a record that the consumer in this process forwards, such as to a retry topic. A record that
    /// is too large fails at once.
    pub(super) fn send_on(&mut self, relayed: RelayedRecord, ctx: &mut Ctx) {
        let RelayedRecord {
            ticket,
            record,
            headers,
            ..
        } = relayed;
        let key_bytes = record.key.map(|key| ctx.dictionary().key_bytes(key));
        let bytes = estimate_upper_bound(
            key_bytes,
            Some(record.value_bytes),
            headers.map_or(NO_HEADER_BYTES, |headers| headers.bytes),
        );
        if bytes > self.config.max_request_size || u64::from(bytes) > self.config.buffer_memory {
            ctx.record(Fact::RecordTooLarge { key: record.key, bytes });
            self.fail_transaction(ErrorCode::MessageTooLarge, ctx);
            return self.tell_relayed(ticket, Err(Exception::Of(ErrorCode::MessageTooLarge)), ctx);
        }

        self.relay.waiting.push(relayed);
        let pending = PendingSend {
            relay_token: Some(ticket),
            ..PendingSend::new(record, ctx.cause())
        };
        // The caller `()` ignores all callbacks. The outcome reaches the application through the ticket instead.
        self.send(pending, &mut (), ctx);
    }

    /// Appends a waiting relayed record to a batch. `ticket` identifies the application's `send()` call.
    pub(super) fn try_relay(&mut self, ticket: u32, ctx: &mut Ctx) -> SendAttempt {
        let waiting = &self.relay.waiting;
        let Some(index) = waiting.iter().position(|relayed| relayed.ticket == ticket) else {
            return SendAttempt::Done;
        };
        let RelayedRecord {
            to,
            partition,
            record,
            headers,
            timestamp,
            ..
        } = waiting[index].clone();

        // Find the partition's queue. `partition_index` counts through the partitions of all the producer's topics.
        let topic = self.relay.topic_index(to);
        let choice = self.relay_partition(partition, &record, ctx);
        let partition_index = match self.metadata.partition_index(topic, choice) {
            Some(index) if !self.refusals.blocks(topic) => index,
            _ => {
                self.metadata.request_update();
                return SendAttempt::NoMetadata;
            }
        };

        let now = ctx.now();
        let batch_size = self.config.batch_size;
        let memory = self.config.buffer_memory;
        let appended = self.accumulator.append_with(
            partition_index,
            (record, (headers, timestamp)),
            now,
            batch_size,
            memory,
            ctx.dictionary(),
        );
        let Some((appended, ordinal)) = appended else {
            return SendAttempt::NoMemory;
        };

        // The record is in a batch now. Remember its place, so that the batch's outcome can be reported for the ticket.
        self.relay.waiting.remove(index);
        match self.add_to_transaction(partition_index, ctx) {
            Ok(()) => self.relay.batched.push((partition_index, ordinal, ticket)),
            // `send()` passes an `ApiException` to the callback, and throws any other exception.
            Err(ThrownException {
                class: class @ Exception::Of(_),
                ..
            }) => self.tell_relayed(ticket, Err(class), ctx),
            Err(thrown) => ctx.hand_over(
                NodeId::Consumer(ctx.me().number()),
                LocalCall::Refused { ticket, thrown },
            ),
        }

        let placed = AppendResult {
            partition: partition_index,
            appended,
        };
        let cause = ctx.cause();
        let sent = self.note_appended(placed, record, ctx);
        if self.wakes_sender(appended, ctx) {
            ctx.set_cause(sent);
            self.run_sender(ctx);
            ctx.set_cause(cause);
        }
        SendAttempt::Done
    }

    /// Returns the partition of a relayed record, before it is reduced to the topic's partition count.
    fn relay_partition(&self, partitioning: Partitioning, record: &Record, ctx: &Ctx) -> u32 {
        match partitioning {
            Partitioning::Index(index) => index.into(),
            Partitioning::Available(choice) => {
                let available = self.metadata.reachable().available;
                let partition_index = (choice as usize).checked_rem(available.len());
                partition_index.map_or(choice, |partition_index| available[partition_index])
            }
            Partitioning::ByKey => to_positive(ctx.dictionary().key_hash(record.key.unwrap_or(record.subject))),
            Partitioning::ByHashOf(key) => to_positive(ctx.dictionary().key_hash(key)),
        }
    }

    pub(super) fn relayed_are_stored(
        &mut self,
        partition: u32,
        batch: &QueuedBatch,
        id: PartitionId,
        base_offset: Offset,
        ctx: &mut Ctx,
    ) {
        for (ordinal, ticket) in self.take_batched(partition, batch) {
            let offset = base_offset + u64::from(ordinal - batch.ordinal);
            self.tell_relayed(ticket, Ok((id, offset)), ctx);
        }
    }

    /// Reports to the application that each relayed record of `batch` has failed, with the exception that its callback
    /// gets.
    pub(super) fn relayed_have_failed(&mut self, partition: u32, batch: &QueuedBatch, error: ErrorCode, ctx: &mut Ctx) {
        let is_aborted = self.transactions.as_ref().is_some_and(|manager| manager.is_aborting());
        let id = self.metadata.partition_id(partition);
        // `record_errors` has the records that the broker has named as invalid, by partition and index in the batch.
        let has_record_errors = self.relay.record_errors.iter().any(|(of, _)| Some(*of) == id);
        for (ordinal, ticket) in self.take_batched(partition, batch) {
            let index_in_batch = ordinal - batch.ordinal;
            let is_invalid = id.is_some_and(|id| self.relay.record_errors.contains(&(id, index_in_batch)));
            let exception = match error {
                ErrorCode::TransactionAbortable if is_aborted => Exception::TransactionAborted,
                // A valid record has failed only because another one in its batch is invalid.
                ErrorCode::InvalidRecord | ErrorCode::InvalidTimestamp if has_record_errors && !is_invalid => {
                    Exception::Kafka
                }
                error => Exception::Of(error),
            };
            self.tell_relayed(ticket, Err(exception), ctx);
        }
    }

    /// Stops tracking the relayed records of a batch. Returns the ordinal and the `send()` id of each.
    fn take_batched(&mut self, partition: u32, batch: &QueuedBatch) -> Vec<(u32, u32)> {
        if self.relay.batched.is_empty() {
            return Vec::new();
        }
        let ordinals = batch.ordinal..batch.ordinal + batch.records();
        let is_in_batch = |(partition_index, ordinal, _): &mut (u32, u32, u32)| {
            *partition_index == partition && ordinals.contains(ordinal)
        };
        let taken = self.relay.batched.extract_if(.., is_in_batch);
        taken.map(|(_, ordinal, ticket)| (ordinal, ticket)).collect()
    }

    /// Reports the outcome of a relayed record to the consumer, like the callback of `send()`.
    pub(super) fn tell_relayed(
        &mut self,
        ticket: u32,
        stored: Result<(PartitionId, Offset), Exception>,
        ctx: &mut Ctx,
    ) {
        self.relay.waiting.retain(|relayed| relayed.ticket != ticket);
        let application = match ctx.me() {
            NodeId::Relay(number) => NodeId::Consumer(number),
            system @ NodeId::System(_) => system,
            _ => return,
        };
        ctx.hand_over(application, LocalCall::Sent { ticket, stored });
    }
}
