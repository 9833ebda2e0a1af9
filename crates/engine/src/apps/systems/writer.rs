//! The producer inside a system.

use crate::base::{BrokerId, KeyId, Micros, Offset, PartitionId};
use crate::client::common::Reader;
use crate::client::producer::{Producer, ProducerConfig};
use crate::local_call::{Destination, Exception, LocalCall, Partitioning, RelayedRecord};
use crate::log::{Record, Timestamp};
use crate::node::{Alarm, AppTimer, Ctx, Input};
use std::sync::Arc;

/// What a system needs to connect to Kafka.
#[derive(Debug, Clone)]
pub(crate) struct SystemClient {
    /// The config's `topic` is the first one that the system writes to.
    pub(crate) config: Arc<ProducerConfig>,
    pub(crate) bootstrap: Arc<[BrokerId]>,
}

impl SystemClient {
    /// A reader of the topic in which the system keeps its state.
    pub(super) fn loader(&self, topic: &str) -> Reader {
        Reader::to_the_end_of(topic, self.bootstrap.clone()).with_login(self.config.login.as_ref())
    }
}

/// A producer with `acks=all`, and the records that it has no result for. `T` is what the system knows about each.
#[derive(Debug, Clone)]
pub(super) struct Writer<T> {
    pub(super) producer: Producer,
    /// By ticket, ascending.
    pending: Vec<(u32, T)>,
    last_ticket: u32,
}

/// Where a record is stored, or why it is not.
pub(super) type Stored = Result<(PartitionId, Offset), Exception>;

impl<T> Writer<T> {
    /// The most records without a result. A system that has as many reads no further ones.
    pub(super) const MAX_PENDING: usize = 2_000;

    /// `also` is a second topic, for [`Destination::Output`].
    pub(super) fn new(client: &SystemClient, also: Option<&str>) -> Self {
        let mut producer = Producer::new(1, client.config.clone(), client.bootstrap.clone());
        producer.make_relay(also.into_iter().map(Into::into).collect(), Vec::new(), None);
        Self {
            producer,
            pending: Vec::new(),
            last_ticket: 0,
        }
    }

    /// Calls `send()` for the first topic. The key chooses the partition.
    pub(super) fn send(&mut self, record: Record, about: T, ctx: &mut Ctx) {
        self.send_to((Destination::Main, Partitioning::ByKey), record, None, about, ctx);
    }

    pub(super) fn send_to(
        &mut self,
        (to, partition): (Destination, Partitioning),
        record: Record,
        timestamp: Option<Timestamp>,
        about: T,
        ctx: &mut Ctx,
    ) {
        self.last_ticket += 1;
        self.pending.push((self.last_ticket, about));
        let relayed = RelayedRecord {
            ticket: self.last_ticket,
            to,
            partition,
            record,
            headers: None,
            timestamp,
            source: None,
        };
        self.producer
            .on(Input::LocalCall(LocalCall::Send(Box::new(relayed))), ctx);
    }

    /// Passes an input to the producer. Returns the result of a `send()`, if the input is one.
    pub(super) fn on(&mut self, input: Input, ctx: &mut Ctx) -> Option<(T, Stored)> {
        let Input::LocalCall(LocalCall::Sent { ticket, stored }) = input else {
            self.producer.on(input, ctx);
            return None;
        };
        let index = self.pending.iter().position(|(known, _)| *known == ticket)?;
        Some((self.pending.remove(index).1, stored))
    }

    /// The records without a result, the oldest first.
    pub(super) fn pending(&self) -> impl ExactSizeIterator<Item = &T> {
        self.pending.iter().map(|(_, about)| about)
    }

    pub(super) fn is_full(&self) -> bool {
        self.pending.len() >= Self::MAX_PENDING
    }
}

/// The stop of a task of Kafka Connect. The task reads no more, and waits for the records that it has sent.
#[derive(Debug, Clone, Default)]
pub(super) struct GracefulStop(Alarm);

impl GracefulStop {
    /// The longest wait (`task.shutdown.graceful.timeout.ms`).
    const TIMEOUT_US: Micros = 5_000_000;

    pub(super) fn begin(&mut self, ctx: &mut Ctx) {
        self.0.arm(ctx.now() + Self::TIMEOUT_US, AppTimer::Flush, ctx);
    }

    pub(super) fn has_begun(&self) -> bool {
        self.0.due().is_some()
    }

    /// Returns `true` once: when the task is done, or has no more time.
    pub(super) fn is_over(&mut self, is_done: bool, ctx: &Ctx) -> bool {
        self.0.rang(if is_done { Micros::MAX } else { ctx.now() })
    }
}

/// A record with its subject as key.
pub(super) fn keyed(subject: KeyId, sequence: u32, value_bytes: u32) -> Record {
    Record {
        key: Some(subject),
        subject,
        sequence,
        value: None,
        value_bytes,
        timestamp_delta_us: 0,
    }
}
