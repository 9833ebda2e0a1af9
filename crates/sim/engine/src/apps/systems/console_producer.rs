//! The process of `kafka-console-producer`, and of `kafka-producer-perf-test`.

use super::perf_test::{PerfLoad, PerfTest};
use super::writer::{SystemClient, SystemProducer};
use crate::client::producer::partitioner_class::{NamedPartitioner, PartitionerClass};
use crate::local_call::{Destination, Exception, LocalCall, Partitioning, ProducerCall};
use crate::log::Record;
use crate::node::{Ctx, Input};

/// The console producer, which sends the lines that a user types. With a transactional id, it only fences the producers
/// with that id.
#[derive(Debug, Clone)]
pub struct ConsoleProducer {
    writer: SystemProducer<Record>,
    topic: std::sync::Arc<str>,
    batch_size: u32,
    /// The sticky partition for records without a key: a random number that chooses it, and the bytes sent there so far
    /// (KIP-794).
    sticky: Option<(u32, u32)>,
    /// The counter of `RoundRobinPartitioner`, or `None` for the built-in partitioner.
    round_robin: Option<u32>,
    is_in_call: bool,
    failed: Vec<(Record, Exception)>,
    test: Option<PerfTest>,
}

impl ConsoleProducer {
    /// The maximum number of failed records that are kept.
    pub const MAX_FAILED: usize = 1_000;

    pub(crate) fn new(client: &SystemClient) -> Self {
        let is_round_robin = client.config.partitioner_of(1) == PartitionerClass::Named(NamedPartitioner::ROUND_ROBIN);
        Self {
            writer: SystemProducer::new(client, None),
            topic: client.config.topic.clone(),
            batch_size: client.config.batch_size,
            sticky: None,
            round_robin: is_round_robin.then_some(0),
            is_in_call: false,
            failed: Vec::new(),
            test: None,
        }
    }

    /// `client.id`.
    #[must_use]
    pub fn client_id(&self) -> &str {
        self.writer.producer.client_id()
    }

    /// The topic that the producer writes to.
    #[must_use]
    pub fn topic(&self) -> &str {
        &self.topic
    }

    /// Whether a record or a call has no result yet.
    #[must_use]
    pub fn is_busy(&self) -> bool {
        self.is_in_call || self.writer.pending().len() > 0
    }

    /// The first records that could not be sent, with the reason.
    #[must_use]
    pub fn failed(&self) -> &[(Record, Exception)] {
        &self.failed
    }

    /// The performance test, if this process is `kafka-producer-perf-test`.
    #[must_use]
    pub fn test(&self) -> Option<&PerfTest> {
        self.test.as_ref()
    }

    pub(crate) fn start_test(&mut self, load: PerfLoad, ctx: &mut Ctx) {
        self.test = Some(PerfTest::new(load, &mut self.writer.producer, ctx));
    }

    /// Sends a record to the given partition, or else to the one that the partitioner chooses.
    pub(crate) fn send(&mut self, record: Record, partition: Option<u16>, ctx: &mut Ctx) {
        // `Partitioning::Available(n)` takes the nth available partition, modulo their number.
        let to = match (partition, record.key) {
            (Some(index), _) => Partitioning::Index(index),
            (None, _) if let Some(turn) = self.round_robin => {
                self.round_robin = Some(turn.wrapping_add(1));
                Partitioning::Available(turn)
            }
            (None, Some(_)) => Partitioning::ByKey,
            (None, None) => {
                // The producer moves on once it has sent `batch.size` bytes to the sticky partition.
                self.sticky.take_if(|(_, bytes)| *bytes >= self.batch_size);
                let (choice, bytes) = self.sticky.get_or_insert_with(|| (ctx.random().below(u32::MAX), 0));
                *bytes = bytes.saturating_add(record.value_bytes);
                Partitioning::Available(*choice)
            }
        };
        let timestamp = None;
        // The record is also the context that comes back with the result, so that a failure can name it.
        self.writer
            .send_to((Destination::Main, to), record, timestamp, record, ctx);
    }

    /// Fences the other producers with this transactional id by calling `initTransactions()`, which is all that
    /// `Admin.fenceProducers` does.
    pub(crate) fn fence(&mut self, ctx: &mut Ctx) {
        self.is_in_call = true;
        self.on(Input::LocalCall(LocalCall::Call(ProducerCall::Init)), ctx);
    }

    /// Calls `flush()`, unless a call is already in progress.
    pub(crate) fn flush(&mut self, ctx: &mut Ctx) {
        if !self.is_in_call {
            self.is_in_call = true;
            self.on(Input::LocalCall(LocalCall::Call(ProducerCall::Flush)), ctx);
        }
    }

    pub(super) fn on(&mut self, input: Input, ctx: &mut Ctx) {
        if let Some(test) = &mut self.test {
            test.on(input, &mut self.writer.producer, ctx);
        } else if let Input::LocalCall(LocalCall::Returned(..)) = input {
            self.is_in_call = false;
        } else if let Some((record, Err(exception))) = self.writer.on(input, ctx)
            && self.failed.len() < Self::MAX_FAILED
        {
            self.failed.push((record, exception));
        }
    }
}
