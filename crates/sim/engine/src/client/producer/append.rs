//! From `send()` into a batch: chooses the partition and appends.

use super::Producer;
use super::accumulator::Appended;
use super::blocking::{Caller, PendingSend, SendAttempt};
use super::partitioner::{PartitionChoice, UnpartitionedRecord};
use super::relay::MAIN_TOPIC;
use crate::base::{EventId, KeyId, Micros};
use crate::log::{Record, Timestamp};
use crate::node::Ctx;
use crate::trace::Fact;

/// The last record that was sent, and its partition.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct LastSent {
    /// Time of `send()`.
    pub at_us: Micros,
    /// Key of the record, if it has one.
    pub key: Option<KeyId>,
    /// Subject of the record.
    pub subject: KeyId,
    /// Partition that was chosen.
    pub partition: u32,
}

/// Partition of an appended record, and the effect on its queue.
#[derive(Debug, Clone, Copy)]
pub(super) struct AppendResult {
    pub(super) partition: u32,
    pub(super) appended: Appended,
}

impl Producer {
    /// Whether the simulated client library never sends a key.
    pub(crate) fn drops_keys(&self) -> bool {
        self.partitioner.drops_keys()
    }

    /// Whether the simulated client library rejects a record that has neither a key nor a partition.
    pub(crate) fn needs_keys(&self) -> bool {
        self.partitioner.needs_keys()
    }

    /// Chooses the partition and appends the record. While there is no memory, `pending` keeps the chosen partition:
    /// Kafka's `send()` blocks after it has called the partitioner, which is called only once.
    #[inline(always)]
    pub(super) fn try_send(
        &mut self,
        pending: &mut PendingSend,
        caller: &mut (impl Caller + ?Sized),
        ctx: &mut Ctx,
    ) -> SendAttempt {
        // The record is forwarded for a consumer in the same process, such as to a retry topic.
        if let Some(token) = pending.relay_token {
            return self.try_relay(token, ctx);
        }
        // The run may create no more records, so this one is not sent.
        if ctx.is_record_limit_reached() {
            return SendAttempt::Done;
        }

        // Block while the topic or partition is unknown, or after a failed authentication or authorization.
        let partitions = self.metadata.partitions();
        let given = pending.partition.map(u32::from);
        if partitions == 0 || given.is_some_and(|given| given >= partitions) || self.refusals.blocks(MAIN_TOPIC) {
            // `KafkaProducer.waitOnMetadata` requests metadata until the partition exists.
            self.metadata.request_update();
            return SendAttempt::NoMetadata;
        }

        let record = pending.record;
        let choice = match pending.chosen.or(given) {
            Some(partition) => Some(PartitionChoice::Partition(partition)),
            None => self.choose(record, ctx),
        };
        let result = match choice {
            None => return SendAttempt::NoMetadata,
            Some(PartitionChoice::Sticky) => return self.send_sticky(record, pending.timestamp, caller, ctx),
            // `Moved` is a partition that has just become the sticky one.
            Some(PartitionChoice::Partition(partition) | PartitionChoice::Moved(partition)) => {
                self.append_chosen(partition, record, pending, ctx)
            }
        };
        let Some(result) = result else {
            return SendAttempt::NoMemory;
        };
        let sent = self.on_appended(result, record, caller, ctx);
        self.wake_sender(result.appended, sent, ctx);
        SendAttempt::Done
    }

    /// Sends a record without a key to the sticky partition.
    #[inline(never)]
    fn send_sticky(
        &mut self,
        record: Record,
        timestamp: Option<Timestamp>,
        caller: &mut (impl Caller + ?Sized),
        ctx: &mut Ctx,
    ) -> SendAttempt {
        let Some(result) = self.append_sticky(record, timestamp, ctx) else {
            return SendAttempt::NoMemory;
        };
        let sent = self.on_appended(result, record, caller, ctx);
        // Count the record's bytes. After enough of them, the next record goes to a new sticky partition.
        self.switch_sticky(result.appended.bytes, result.appended.all_full, ctx);
        self.wake_sender(result.appended, sent, ctx);
        SendAttempt::Done
    }

    /// Tells the trace, the caller and the transaction of a record that is now in a batch. Returns its event.
    #[inline(always)]
    fn on_appended(
        &mut self,
        result: AppendResult,
        record: Record,
        caller: &mut (impl Caller + ?Sized),
        ctx: &mut Ctx,
    ) -> EventId {
        let sent = self.note_appended(result, record, ctx);
        caller.on_sent(record, sent, ctx);
        if self.transactions.is_some() {
            // The application ignores an exception here, because its commit will throw too.
            _ = self.add_to_transaction(result.partition, ctx);
            self.on_sent_in_transaction(ctx);
        }
        sent
    }

    /// Returns whether the sender must run after an append: if that opened a batch, or filled the last one.
    ///
    /// Java also wakes its sender whenever another batch waits in the same queue (`RecordAccumulator.tryAppend`). That
    /// makes no batch ready, so it only matters for when the sender notices a timeout.
    #[inline(always)]
    pub(super) fn wakes_sender(&mut self, appended: Appended, ctx: &Ctx) -> bool {
        if appended.is_behind_batch {
            self.sender.last_run_us = ctx.now();
        }
        appended.new_batch || appended.all_full || (appended.is_behind_batch && self.sender.has_missed_timeout)
    }

    /// Runs the sender if the append wakes it.
    #[inline(always)]
    fn wake_sender(&mut self, appended: Appended, sent: EventId, ctx: &mut Ctx) {
        if self.wakes_sender(appended, ctx) {
            let cause = ctx.cause();
            ctx.set_cause(sent);
            self.run_sender(ctx);
            ctx.set_cause(cause);
        }
    }

    #[inline(always)]
    fn choose(&mut self, record: Record, ctx: &mut Ctx) -> Option<PartitionChoice> {
        match self
            .partitioner
            .by_key(record.key, self.metadata.partitions(), ctx.dictionary)
        {
            Some(partition) => Some(PartitionChoice::Partition(partition)),
            None => self.choose_without_key(record, ctx),
        }
    }

    /// Lets the partitioner choose for a record whose key does not decide, and traces a change of the sticky partition.
    #[inline(never)]
    fn choose_without_key(
        &mut self,
        Record { key, value_bytes, .. }: Record,
        ctx: &mut Ctx,
    ) -> Option<PartitionChoice> {
        let topic = self.metadata.reachable();
        let record = UnpartitionedRecord { key, value_bytes };
        // Only librdkafka's partitioner asks whether a partition's leader is connected. At the moment when the metadata
        // arrives, it has no connections yet (`is_settled`). A partition without a leader has none to wait for.
        let is_connected = |partition| {
            let leader = self.metadata.leader(partition);
            self.metadata.is_settled(ctx.now) && leader.is_none_or(|leader| self.requests.was_connected(leader))
        };
        let choice =
            self.partitioner
                .choose_without_key(record, topic, is_connected, ctx.now, ctx.random, ctx.dictionary);
        if let Some(PartitionChoice::Moved(partition)) = choice {
            self.record_sticky_change(partition, ctx);
        }
        choice
    }

    /// Appends to the chosen partition. If that needs a new batch and the partitioner implements `onNewBatch`, the
    /// partition is chosen again first.
    #[inline(always)]
    fn append_chosen(
        &mut self,
        partition: u32,
        record: Record,
        pending: &mut PendingSend,
        ctx: &mut Ctx,
    ) -> Option<AppendResult> {
        if let Some(appended) = self.append_to_tail(partition, record, pending.timestamp, ctx) {
            return Some(AppendResult { partition, appended });
        }
        // A `send()` that has blocked for memory keeps the partition that it chose before.
        let chooses_again = pending.chosen.is_none() && self.partitioner.class().hears_of_new_batches();
        let partition = if chooses_again {
            self.choose_again(partition, *pending, ctx)
        } else {
            partition
        };
        pending.chosen = Some(partition);
        self.append(partition, record, pending.timestamp, ctx)
    }

    /// Calls `onNewBatch` and chooses the partition again, as partitioners of KIP-480 do. A keyed record that opens a
    /// batch in the sticky partition changes the sticky partition, too.
    #[inline(never)]
    fn choose_again(&mut self, partition: u32, pending: PendingSend, ctx: &mut Ctx) -> u32 {
        let topic = self.metadata.reachable();
        if let Some(sticky) = self.partitioner.on_new_batch(partition, topic, ctx.random) {
            self.record_sticky_change(sticky, ctx);
        }
        if pending.partition.is_some() {
            return partition; // The application has chosen it.
        }
        match self.choose(pending.record, ctx) {
            Some(PartitionChoice::Partition(partition) | PartitionChoice::Moved(partition)) => partition,
            Some(PartitionChoice::Sticky) | None => partition,
        }
    }

    /// Appends to the partition's last batch, or to a new one. Returns `None` if there is no memory for a new one.
    #[inline(never)]
    pub(super) fn append(
        &mut self,
        partition: u32,
        record: Record,
        timestamp: Option<Timestamp>,
        ctx: &mut Ctx,
    ) -> Option<AppendResult> {
        let appended = match self.append_to_tail(partition, record, timestamp, ctx) {
            Some(appended) => appended,
            None => self.append_new(partition, record, timestamp, ctx)?,
        };
        Some(AppendResult { partition, appended })
    }

    /// Appends to the partition's last batch, or returns `None` if the record needs a new one.
    #[inline(always)]
    fn append_to_tail(
        &mut self,
        partition: u32,
        record: Record,
        timestamp: Option<Timestamp>,
        ctx: &Ctx,
    ) -> Option<Appended> {
        if timestamp.is_some() {
            let headers = None;
            let record = (record, (headers, timestamp));
            let appended = self
                .accumulator
                .append_to_tail_with(partition, record, ctx.now, ctx.dictionary);
            return appended.map(|(appended, _ordinal)| appended);
        }
        self.accumulator
            .append_to_tail(partition, record, ctx.now, ctx.dictionary)
    }

    /// Appends a record that needs a new batch, or returns `None` if there is no memory for one.
    fn append_new(
        &mut self,
        partition: u32,
        record: Record,
        timestamp: Option<Timestamp>,
        ctx: &mut Ctx,
    ) -> Option<Appended> {
        let batch_size = self.config.batch_size;
        let memory = self.config.buffer_memory;
        let now = ctx.now();
        if timestamp.is_some() {
            // Only `append_with` takes a timestamp.
            let headers = None;
            let record = (record, (headers, timestamp));
            let appended = self
                .accumulator
                .append_with(partition, record, now, batch_size, memory, ctx.dictionary());
            return appended.map(|(appended, _ordinal)| appended);
        }
        self.accumulator
            .append_new(partition, record, now, batch_size, memory, ctx.dictionary())
    }

    /// Appends a record without a key to the sticky partition. Checks whether to switch partitions before the append,
    /// and again before it opens a batch (`RecordAccumulator.append`, `partitionChanged`).
    #[inline(never)]
    pub(super) fn append_sticky(
        &mut self,
        record: Record,
        timestamp: Option<Timestamp>,
        ctx: &mut Ctx,
    ) -> Option<AppendResult> {
        loop {
            let partition = self.partitioner.sticky(ctx.random, self.metadata.reachable())?;
            // A switch that is due waits for a full batch. After a switch, start over with the new partition.
            let tail_full = self.accumulator.is_tail_full(partition);
            if tail_full && self.switch_sticky_if_due(ctx) {
                continue;
            }
            let to_tail = self.append_to_tail(partition, record, timestamp, ctx);
            let appended = match to_tail {
                Some(appended) => appended,
                // The record did not fit, so the batch has only now turned out to be full.
                None if !tail_full && self.switch_sticky_if_due(ctx) => continue,
                None => self.append_new(partition, record, timestamp, ctx)?,
            };
            return Some(AppendResult { partition, appended });
        }
    }

    /// Makes the switch of the sticky partition that has waited for a full batch, if any. Returns whether it did.
    fn switch_sticky_if_due(&mut self, ctx: &mut Ctx) -> bool {
        let bytes = 0;
        let all_full = true;
        self.switch_sticky(bytes, all_full, ctx)
    }

    /// Counts appended bytes, switches the sticky partition after enough of them, and returns whether it did. Kafka
    /// does this before it wakes the sender (`KafkaProducer.doSend`).
    pub(super) fn switch_sticky(&mut self, bytes: u32, all_full: bool, ctx: &mut Ctx) -> bool {
        let topic = self.metadata.reachable();
        let switched = self.partitioner.appended(bytes, all_full, ctx.random, topic);
        if switched && let Some(next) = self.partitioner.sticky(ctx.random, topic) {
            self.record_sticky_change(next, ctx);
        }
        switched
    }

    fn record_sticky_change(&mut self, partition: u32, ctx: &mut Ctx) {
        if let Some(partition) = self.metadata.partition_id(partition) {
            ctx.record(Fact::StickyPartitionChanged { partition });
        }
    }

    /// Records the append in the trace and returns its event.
    #[inline(always)]
    pub(super) fn note_appended(&mut self, result: AppendResult, record: Record, ctx: &mut Ctx) -> EventId {
        let AppendResult { partition, appended } = result;
        let Some(id) = self.metadata.partition_id(partition) else {
            return ctx.cause();
        };
        let Record {
            key, subject, sequence, ..
        } = record;
        let sent = ctx.record_inlined(Fact::RecordSent {
            partition: id,
            key,
            subject,
            sequence,
        });
        self.last_sent = Some(LastSent {
            at_us: ctx.now(),
            key,
            subject,
            partition,
        });
        if appended.new_batch {
            self.accumulator.set_tail_cause(partition, sent);
        }
        sent
    }
}
