//! A batch of the producer, from its first record to its outcome.

use crate::base::{Dictionary, EventId, LeaderEpoch, Micros, NodeId};
use crate::log::{Batch, BatchBuilder, BatchSequence};
use crate::trace::BatchWhy;
use std::rc::Rc;

/// A batch in a queue or in flight.
#[derive(Debug, Clone)]
pub(super) struct QueuedBatch {
    pub(super) state: BatchState,
    /// Ordinal of the batch's first record within its partition ([`Batch::ordinal`]).
    pub(super) ordinal: u32,
    /// Creation time, from which `delivery.timeout.ms` and `linger.ms` are measured.
    pub(super) created_us: Micros,
    /// The time at which compression of the last record ends. The batch cannot be sent earlier.
    pub(super) compressed_at_us: Micros,
    /// Bytes of `buffer.memory` that the batch holds.
    pub(super) held_bytes: u32,
    /// Whether the batch was split off one that was too large.
    is_split: bool,
    /// Why the batch was requeued: a retry or a split. `None` if it never was.
    pub(super) again: Option<BatchWhy>,
    /// Whether `delivery.timeout.ms` has expired in flight. The application has the error, so a response no longer
    /// changes the outcome.
    pub(super) expired: bool,
    /// The number of send attempts so far.
    pub(super) attempts: u32,
    /// Leader epoch of the last attempt.
    pub(super) sent_in_epoch: LeaderEpoch,
    /// Earliest time of the next attempt after an error.
    pub(super) retry_at_us: Micros,
    /// The trace event that added the first record, or that of the latest retry or split.
    pub(super) cause: EventId,
}

#[derive(Debug, Clone)]
pub(super) enum BatchState {
    Open(BatchBuilder),
    /// The batch takes no more records, because one did not fit.
    Closed(BatchBuilder),
    /// The batch is in its final form, and has been sent or split off a larger one.
    Built(Rc<Batch>),
}

impl QueuedBatch {
    /// Creates an open batch from `builder`. `ordinal` is the number of records appended to the partition before it,
    /// and `held_bytes` its share of `buffer.memory`.
    pub(super) fn open(builder: BatchBuilder, ordinal: u32, held_bytes: u32, now: Micros) -> Self {
        Self {
            state: BatchState::Open(builder),
            ordinal,
            created_us: now,
            compressed_at_us: 0,
            held_bytes,
            is_split: false,
            again: None,
            expired: false,
            attempts: 0,
            sent_in_epoch: 0,
            retry_at_us: 0,
            cause: 0,
        }
    }

    pub(super) fn records(&self) -> u32 {
        match &self.state {
            BatchState::Open(builder) | BatchState::Closed(builder) => builder.count(),
            BatchState::Built(batch) => batch.len(),
        }
    }

    /// Time at which `send()` took the first record.
    pub(super) fn first_sent_us(&self) -> Micros {
        match &self.state {
            BatchState::Built(batch) => batch.base_timestamp_us,
            BatchState::Open(_) | BatchState::Closed(_) => self.created_us,
        }
    }

    pub(super) fn size_bytes(&self) -> u32 {
        match &self.state {
            BatchState::Open(builder) | BatchState::Closed(builder) => builder.compressed_bytes(),
            BatchState::Built(batch) => batch.size_bytes(),
        }
    }

    /// Schedules the next attempt.
    pub(super) fn retry_at(&mut self, at: Micros, cause: EventId) {
        self.retry_at_us = at;
        self.again = Some(BatchWhy::Retry);
        self.cause = cause;
    }

    /// Returns whether the last attempt failed (`ProducerBatch.inRetry`).
    pub(super) fn is_retried(&self) -> bool {
        self.again == Some(BatchWhy::Retry)
    }

    /// Returns whether the batch waits for its backoff. There is no backoff if the partition has had a new leader since
    /// the last attempt (KIP-951, `ProducerBatch.hasLeaderChangedForTheOngoingRetry`).
    pub(super) fn backs_off(&self, now: Micros, leader_epoch: LeaderEpoch) -> bool {
        self.is_retried() && now < self.retry_at_us && leader_epoch <= self.sent_in_epoch
    }

    /// Producer id, epoch and sequence number of the last attempt.
    pub(super) fn sequence(&self) -> Option<BatchSequence> {
        match &self.state {
            BatchState::Built(batch) => batch.sequence(),
            BatchState::Open(_) | BatchState::Closed(_) => None,
        }
    }

    pub(super) fn is_full(&self) -> bool {
        match &self.state {
            BatchState::Open(builder) => builder.is_full(),
            BatchState::Closed(_) | BatchState::Built(_) => true,
        }
    }

    /// Closes the batch for good and sets its sequence number.
    pub(super) fn build(&mut self, producer: NodeId, sequence: Option<BatchSequence>) -> Rc<Batch> {
        let batch = match std::mem::replace(&mut self.state, BatchState::Open(BatchBuilder::new(0, 0))) {
            BatchState::Open(builder) | BatchState::Closed(builder) => builder.build(producer, self.ordinal, sequence),
            BatchState::Built(batch) if batch.sequence() == sequence => batch,
            BatchState::Built(batch) => batch.renumbered(sequence),
        };
        self.state = BatchState::Built(batch.clone());
        batch
    }

    /// Splits the records into smaller batches after `MESSAGE_TOO_LARGE` (`ProducerBatch.split`). The parts have
    /// `batch.size` the first time and then half the previous size, so that splitting ends
    /// (`RecordAccumulator.splitAndReenqueue`, KAFKA-8350).
    pub(super) fn split(mut self, producer: NodeId, batch_size: u32, dictionary: &Dictionary) -> Vec<QueuedBatch> {
        // If a part is refused again, `batch.size` itself is too large.
        let batch_size = if self.is_split {
            self.size_bytes() / 2
        } else {
            batch_size
        };

        // Each part is cloned from `self`, and so inherits these fields.
        self.is_split = true;
        self.again = Some(BatchWhy::Split);
        self.attempts = 0;
        let sequence = self.sequence();
        let batch = self.build(producer, sequence);

        // Add each record to the last part, or start a new part if it does not fit.
        let mut parts: Vec<QueuedBatch> = Vec::new();
        for (index, (ordinal, record)) in (self.ordinal..).zip(batch.records()).enumerate() {
            let timestamp = batch.has_own_timestamps().then(|| batch.timestamp_at(index));
            let headers_and_time = (batch.headers().get(index).copied(), timestamp);
            let add = |builder: &mut BatchBuilder, sent_us| {
                builder.try_add_with(*record, headers_and_time, sent_us, dictionary)
            };
            let sent_us = batch.sent_us(index);
            let added = parts.last_mut().is_some_and(|part| match &mut part.state {
                BatchState::Open(builder) => add(builder, sent_us),
                BatchState::Closed(_) | BatchState::Built(_) => false,
            });
            if !added {
                let mut builder = BatchBuilder::new(sent_us, batch_size).with_format(batch.format());
                add(&mut builder, sent_us);
                parts.push(QueuedBatch {
                    state: BatchState::Open(builder),
                    ordinal,
                    held_bytes: 0,
                    ..self.clone()
                });
            }
        }

        // Close the parts, which have no sequence numbers yet.
        for part in &mut parts {
            part.build(producer, None);
            part.held_bytes = part.size_bytes();
        }
        parts
    }
}
