//! Batches that are being filled or wait to be sent: one queue for each partition.

use super::ProducerConfig;
use super::compressor::Compressor;
use super::queued_batch::{BatchState, QueuedBatch};
use crate::base::{Dictionary, EventId, LeaderEpoch, Micros};
use crate::log::size::{NO_HEADER_BYTES, estimate_upper_bound};
use crate::log::{BatchBuilder, BatchFormat, Record, RetryHeaders, Timestamp};
use crate::trace::BatchWhy;
use std::collections::VecDeque;

/// Initial capacity of an open batch, in records.
const USUAL_RECORDS: usize = 32;

/// One queue of batches for each partition (`RecordAccumulator`). Bounded by `buffer.memory`.
#[derive(Debug, Clone, Default)]
pub(super) struct Accumulator {
    queues: Vec<VecDeque<QueuedBatch>>,
    /// The partitions whose queues have batches, ascending. The sender looks only at these.
    waiting: Vec<u32>,
    /// For each partition, the number of records that have been drained from its queue, not counting retries.
    drained_records: Vec<u32>,
    /// For each partition, whether it has ever had a batch. Kafka creates the queue with the first batch.
    opened: Vec<bool>,
    /// The format of new batches, including their compression codec.
    pub(super) format: BatchFormat,
    /// The memory that a new batch takes at least.
    pub(super) reserved_bytes: u32,
    compressor: Compressor,
    buffered_bytes: u64,
    /// Whether memory was released since the last call of `take_released`.
    released: bool,
    records: u64,
}

/// The effect of appending a record to a partition's queue of batches.
#[derive(Debug, Clone, Copy)]
pub(super) struct Appended {
    /// Bytes that the queue has grown by.
    pub(super) bytes: u32,
    /// Whether the append opened a batch.
    pub(super) new_batch: bool,
    /// Whether all batches of the queue are full now.
    pub(super) all_full: bool,
    /// Whether the record has joined a batch that waits behind another one.
    pub(super) is_behind_batch: bool,
}

/// Whether the first batch of a partition's queue is ready to be sent, or when it will be.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Readiness {
    Empty,
    Now(BatchWhy),
    At(Micros),
}

impl Accumulator {
    pub(super) fn new(config: &ProducerConfig) -> Self {
        Self {
            format: config.format(),
            reserved_bytes: config.reserved_batch_bytes(),
            ..Self::default()
        }
    }

    /// Creates an empty accumulator whose ordinals continue after the records that `old` has drained.
    pub(super) fn after(old: &Self, config: &ProducerConfig) -> Self {
        let mut new = Self::new(config);
        new.resize(old.partitions());
        new.drained_records.clone_from(&old.drained_records);
        new
    }

    /// Adds queues until there are `partitions` of them. The number never shrinks.
    pub(super) fn resize(&mut self, partitions: u32) {
        let partitions = partitions as usize;
        if partitions > self.queues.len() {
            self.queues.resize_with(partitions, VecDeque::new);
            self.opened.resize(partitions, false);
            self.drained_records.resize(partitions, 0);
        }
    }

    /// Returns whether the queue's last batch is full, closed or missing, so that a record needs a new batch.
    pub(super) fn is_tail_full(&self, partition: u32) -> bool {
        self.queues[partition as usize].back().is_none_or(QueuedBatch::is_full)
    }

    /// Appends the record to the queue's last batch. Returns `None` if there is no open batch, or if the record does
    /// not fit, which closes the batch.
    #[inline(always)]
    pub(super) fn append_to_tail(
        &mut self,
        partition: u32,
        record: Record,
        now: Micros,
        dictionary: &Dictionary,
    ) -> Option<Appended> {
        let is_behind_batch = self.queues[partition as usize].len() > 1;
        let tail = self.queues[partition as usize].back_mut()?;
        let BatchState::Open(builder) = &mut tail.state else {
            return None;
        };
        let before = builder.size_bytes();
        if !builder.try_add(record, now, dictionary) {
            let closed = builder.clone();
            tail.state = BatchState::Closed(closed);
            return None;
        }
        self.records += 1;
        let bytes = builder.size_bytes() - before;
        // The batches before the last one take no more records anyway.
        let all_full = builder.is_full();
        // The batch cannot be sent until the record is compressed. `false` leaves out the setup cost of a new batch.
        tail.compressed_at_us = self.compressor.compress(self.format.codec, bytes, false, now);
        Some(Appended {
            bytes,
            new_batch: false,
            is_behind_batch,
            all_full,
        })
    }

    /// Opens a batch with the record in it. Returns `None` if `buffer.memory` has too little left for `batch.size`, or
    /// for the record if that is larger. An empty buffer always accepts a batch.
    pub(super) fn append_new(
        &mut self,
        partition: u32,
        record: Record,
        now: Micros,
        batch_size: u32,
        buffer_memory: u64,
        dictionary: &Dictionary,
    ) -> Option<Appended> {
        let key_bytes = record.key.map(|key| dictionary.key_bytes(key));
        // A batch holds its memory from the start. `reserved_bytes` is the least that it takes.
        let held_bytes = self.reserved_bytes.max(estimate_upper_bound(
            key_bytes,
            Some(record.value_bytes),
            NO_HEADER_BYTES,
        ));
        if self.buffered_bytes > 0 && self.buffered_bytes + u64::from(held_bytes) > buffer_memory {
            return None;
        }
        let mut builder = BatchBuilder::new(now, batch_size)
            .with_format(self.format)
            .with_capacity_for(USUAL_RECORDS);
        builder.try_add(record, now, dictionary);
        let (appended, _ordinal) = self.open(partition, builder, held_bytes, now);
        Some(appended)
    }

    /// Queues a new batch with its first record, and takes `held_bytes` of `buffer.memory` for it. Also returns that
    /// record's ordinal, its number in the order of appends to the partition.
    fn open(&mut self, partition: u32, builder: BatchBuilder, held_bytes: u32, now: Micros) -> (Appended, u32) {
        let appended = Appended {
            bytes: builder.size_bytes(),
            new_batch: true,
            is_behind_batch: false,
            all_full: builder.is_full(),
        };
        self.buffered_bytes += u64::from(held_bytes);
        self.records += 1;
        self.opened[partition as usize] = true;

        let ordinal = self.next_ordinal(partition);
        let mut batch = QueuedBatch::open(builder, ordinal, held_bytes, now);
        // `true` adds the setup cost of compressing a new batch.
        batch.compressed_at_us = self.compressor.compress(self.format.codec, appended.bytes, true, now);
        self.queue_to_fill(partition).push_back(batch);
        (appended, ordinal)
    }

    /// Marks the partition as having batches, and returns its queue. The caller must add a batch.
    fn queue_to_fill(&mut self, partition: u32) -> &mut VecDeque<QueuedBatch> {
        if let Err(index) = self.waiting.binary_search(&partition) {
            self.waiting.insert(index, partition);
        }
        &mut self.queues[partition as usize]
    }

    /// Returns the partitions whose queues have batches, ascending.
    pub(super) fn waiting_partitions(&self) -> impl Iterator<Item = u32> {
        self.waiting.iter().copied()
    }

    /// All batches, each with its partition.
    pub(super) fn all_batches(&self) -> impl Iterator<Item = (u32, &QueuedBatch)> {
        let queue = |partition| {
            self.queues[partition as usize]
                .iter()
                .map(move |batch| (partition, batch))
        };
        self.waiting_partitions().flat_map(queue)
    }

    /// Like [`Accumulator::append_to_tail`], for a record with headers or a timestamp. Also returns the record's
    /// ordinal, its number in the order of appends to the partition.
    pub(super) fn append_to_tail_with(
        &mut self,
        partition: u32,
        (record, headers_and_time): (Record, (Option<RetryHeaders>, Option<Timestamp>)),
        now: Micros,
        dictionary: &Dictionary,
    ) -> Option<(Appended, u32)> {
        let is_behind_batch = self.queues[partition as usize].len() > 1;
        let tail = self.queues[partition as usize].back_mut()?;
        let BatchState::Open(builder) = &mut tail.state else {
            return None;
        };
        let before = builder.size_bytes();
        if !builder.try_add_with(record, headers_and_time, now, dictionary) {
            let closed = builder.clone();
            tail.state = BatchState::Closed(closed);
            return None;
        }
        self.records += 1;
        let appended = Appended {
            bytes: builder.size_bytes() - before,
            new_batch: false,
            is_behind_batch,
            all_full: builder.is_full(),
        };
        // `false` leaves out the setup cost of compressing a new batch.
        tail.compressed_at_us = self.compressor.compress(self.format.codec, appended.bytes, false, now);
        Some((appended, tail.ordinal + tail.records() - 1))
    }

    /// Appends a record with headers or a timestamp to the queue's last batch or to a new one, and returns the record's
    /// ordinal too. Returns `None` if there is no memory for a new batch.
    pub(super) fn append_with(
        &mut self,
        partition: u32,
        (record, headers_and_time): (Record, (Option<RetryHeaders>, Option<Timestamp>)),
        now: Micros,
        batch_size: u32,
        buffer_memory: u64,
        dictionary: &Dictionary,
    ) -> Option<(Appended, u32)> {
        if let Some(appended) = self.append_to_tail_with(partition, (record, headers_and_time), now, dictionary) {
            return Some(appended);
        }
        let key_bytes = record.key.map(|key| dictionary.key_bytes(key));
        // The memory is reserved as in `append_new`: at least `reserved_bytes`, and an empty buffer always accepts a
        // batch.
        let (headers, _) = headers_and_time;
        let header_bytes = headers.map_or(NO_HEADER_BYTES, |headers| headers.bytes);
        let held_bytes =
            self.reserved_bytes
                .max(estimate_upper_bound(key_bytes, Some(record.value_bytes), header_bytes));
        if self.buffered_bytes > 0 && self.buffered_bytes + u64::from(held_bytes) > buffer_memory {
            return None;
        }
        let mut builder = BatchBuilder::new(now, batch_size).with_format(self.format);
        builder.try_add_with(record, headers_and_time, now, dictionary);
        Some(self.open(partition, builder, held_bytes, now))
    }

    /// Returns the ordinal (number in append order) that the first record of the partition's next batch will get.
    fn next_ordinal(&self, partition: u32) -> u32 {
        let drained = self.drained_records[partition as usize];
        let tail = self.queues[partition as usize].back();
        tail.map_or(drained, |tail| drained.max(tail.ordinal + tail.records()))
    }

    /// Sets the event that opened the queue's last batch.
    pub(super) fn set_tail_cause(&mut self, partition: u32, cause: EventId) {
        if let Some(tail) = self.queues[partition as usize].back_mut() {
            tail.cause = cause;
        }
    }

    /// Returns whether and when the partition's first batch may be sent to the leader with `leader_epoch`
    /// (`RecordAccumulator.batchReady`). `hurry` is a reason not to wait for `linger_us`.
    #[inline(always)]
    pub(super) fn readiness(
        &self,
        partition: u32,
        leader_epoch: LeaderEpoch,
        now: Micros,
        linger_us: Micros,
        hurry: Option<BatchWhy>,
    ) -> Readiness {
        let queue = &self.queues[partition as usize];
        let Some(head) = queue.front() else {
            return Readiness::Empty;
        };

        // A retried or split batch does not linger again.
        if let Some(why_requeued) = head.again {
            return if head.backs_off(now, leader_epoch) {
                Readiness::At(head.retry_at_us)
            } else {
                Readiness::Now(why_requeued)
            };
        }
        if now < head.compressed_at_us {
            return Readiness::At(head.compressed_at_us);
        }

        let linger_end_us = head.created_us + linger_us;
        // A batch with another one behind it takes no more records, so it counts as full.
        if queue.len() > 1 || head.is_full() {
            Readiness::Now(BatchWhy::Full)
        } else if linger_end_us <= now {
            Readiness::Now(BatchWhy::Linger)
        } else if let Some(why) = hurry {
            Readiness::Now(why)
        } else {
            Readiness::At(linger_end_us)
        }
    }

    pub(super) fn head(&self, partition: u32) -> Option<&QueuedBatch> {
        self.queues[partition as usize].front()
    }

    /// Removes the queue's first batch.
    pub(super) fn pop(&mut self, partition: u32) -> Option<QueuedBatch> {
        let queue = &mut self.queues[partition as usize];
        let batch = queue.pop_front()?;
        if queue.is_empty() {
            self.waiting.retain(|waiting| *waiting != partition);
        }
        self.records -= u64::from(batch.records());

        // Update the estimated compression ratio. A retried or split batch is already `Built`, and is not counted
        // again.
        if let BatchState::Open(builder) | BatchState::Closed(builder) = &batch.state {
            self.format
                .estimate
                .update(builder.size_bytes(), builder.compressed_bytes());
        }

        // Counting by ordinal, the position in the order of appends, keeps a retried batch from counting twice.
        let drained = &mut self.drained_records[partition as usize];
        *drained = (*drained).max(batch.ordinal + batch.records());
        Some(batch)
    }

    /// Removes the queue's first batch if it was created at `moment` or earlier.
    pub(super) fn pop_created_before(&mut self, partition: u32, moment: Micros) -> Option<QueuedBatch> {
        let due = self.queues[partition as usize]
            .front()
            .is_some_and(|head| head.created_us <= moment);
        if due { self.pop(partition) } else { None }
    }

    /// Puts a batch back at the front of its queue, so that it is the next to be sent.
    pub(super) fn push_front(&mut self, partition: u32, batch: QueuedBatch) {
        self.records += u64::from(batch.records());
        self.queue_to_fill(partition).push_front(batch);
    }

    /// Puts a batch back into its queue in sequence number order (`RecordAccumulator.insertInSequenceOrder`). It
    /// compares the batches' ordinals, which have the same order.
    pub(super) fn insert_in_order(&mut self, partition: u32, batch: QueuedBatch) {
        self.records += u64::from(batch.records());
        let queue = self.queue_to_fill(partition);
        let index = queue.iter().position(|other| other.ordinal > batch.ordinal);
        queue.insert(index.unwrap_or(queue.len()), batch);
    }

    /// Releases the memory of a batch that is finished.
    pub(super) fn release(&mut self, batch: &QueuedBatch) {
        debug_assert!(
            self.buffered_bytes >= u64::from(batch.held_bytes),
            "the memory of a batch is released once"
        );
        self.buffered_bytes = self.buffered_bytes.saturating_sub(u64::from(batch.held_bytes));
        self.released = true;
    }

    /// Returns whether memory was released since the last call.
    pub(super) fn take_released(&mut self) -> bool {
        std::mem::take(&mut self.released)
    }

    /// Creation time of the oldest batch in the queues.
    pub(super) fn oldest_us(&self) -> Option<Micros> {
        let heads = self.waiting_partitions().filter_map(|partition| self.head(partition));
        heads.map(|head| head.created_us).min()
    }

    /// Reserves memory for a batch that was split off another one.
    pub(super) fn hold(&mut self, batch: &QueuedBatch) {
        self.buffered_bytes += u64::from(batch.held_bytes);
    }

    /// Used bytes of `buffer.memory`: batches in the queues and in flight.
    pub(super) fn buffered_bytes(&self) -> u64 {
        self.buffered_bytes
    }

    /// Records in all queues.
    pub(super) fn records(&self) -> u64 {
        self.records
    }

    /// Number of batches in the queue.
    #[cfg(test)]
    pub(super) fn batches(&self, partition: u32) -> usize {
        self.queues[partition as usize].len()
    }

    /// Number of partitions that have a queue.
    pub(super) fn partitions(&self) -> u32 {
        u32::try_from(self.queues.len()).unwrap_or(0)
    }

    /// Writes the queue lengths to `lengths` if every partition has had a batch. Returns whether it did
    /// (`RecordAccumulator.partitionReady`).
    pub(super) fn lengths_if_all_opened(&self, lengths: &mut Vec<(u32, u32)>) -> bool {
        if !self.opened.iter().all(|opened| *opened) {
            return false;
        }
        lengths.clear();
        let all = self.queues.iter().zip(0u32..);
        lengths.extend(all.map(|(queue, index)| (index, u32::try_from(queue.len()).unwrap_or(u32::MAX))));
        true
    }
}
