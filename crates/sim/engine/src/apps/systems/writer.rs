//! The Kafka producer inside a system such as Connect, MirrorMaker or the schema registry.

use crate::base::{BrokerId, KeyId, Micros, Offset, PartitionId};
use crate::client::common::TopicReader;
use crate::client::producer::{Producer, ProducerConfig};
use crate::local_call::{Destination, Exception, LocalCall, Partitioning, RelayedRecord};
use crate::log::{Record, Timestamp};
use crate::node::{Alarm, AppTimer, Ctx, Input};
use std::sync::Arc;

/// The client settings that a system such as Connect or MirrorMaker needs to connect to Kafka.
#[derive(Debug, Clone)]
pub(crate) struct SystemClient {
    /// The producer's settings. Their `topic` is the first topic that the system writes to.
    pub(crate) config: Arc<ProducerConfig>,
    pub(crate) bootstrap: Arc<[BrokerId]>,
}

impl SystemClient {
    /// Creates a reader that loads the topic in which the system keeps its state.
    pub(super) fn loader(&self, topic: &str) -> TopicReader {
        TopicReader::to_the_end_of(topic, self.bootstrap.clone()).with_login(self.config.login.as_ref())
    }
}

/// A producer with `acks=all` that tracks its records in flight. `T` is the context that the system keeps for each
/// record.
#[derive(Debug, Clone)]
pub(super) struct SystemProducer<T> {
    pub(super) producer: Producer,
    /// The records in flight, each with the id of its `send()`, in ascending order.
    pending: Vec<(u32, T)>,
    last_ticket: u32,
}

/// The result of a `send()`: the record's partition and offset, or the exception.
pub(super) type SendResult = Result<(PartitionId, Offset), Exception>;

impl<T> SystemProducer<T> {
    /// The maximum number of records in flight. At this limit, a system stops reading from its source.
    pub(super) const MAX_PENDING: usize = 2_000;

    /// Creates the producer of a system. `also` is a second topic, for [`Destination::Output`].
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

    /// Sends a record to the topic `to`. `about` is the caller's context for it, which comes back with the result of
    /// the send. A ticket number links the two.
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

    /// Passes an input to the producer. If the input is the result of a `send()`, returns that result with the record's
    /// context instead.
    pub(super) fn on(&mut self, input: Input, ctx: &mut Ctx) -> Option<(T, SendResult)> {
        let Input::LocalCall(LocalCall::Sent { ticket, stored }) = input else {
            self.producer.on(input, ctx);
            return None;
        };
        let index = self.pending.iter().position(|(known, _)| *known == ticket)?;
        Some((self.pending.remove(index).1, stored))
    }

    /// The context of each record in flight, the oldest first.
    pub(super) fn pending(&self) -> impl ExactSizeIterator<Item = &T> {
        self.pending.iter().map(|(_, about)| about)
    }

    pub(super) fn is_full(&self) -> bool {
        self.pending.len() >= Self::MAX_PENDING
    }
}

/// The graceful shutdown of a Kafka Connect task. The task stops reading, and waits for its records in flight.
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

    /// Whether the shutdown ends now, because the task is done or the timeout has expired. Returns `true` only once.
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
