//! The producer's sender loop: each iteration sends the batches that are ready.

use super::Producer;
use super::accumulator::Readiness;
use super::availability::NodeLatencies;
use super::queued_batch::QueuedBatch;
use crate::base::{BrokerId, BrokerSet, Micros, Offset};
use crate::node::{Alarm, ClientTimer, Ctx};
use crate::trace::{BatchWhy, Fact};
use crate::wire::{Acks, ProduceRequest, RequestBody};

/// The sender's state (`Sender`).
#[derive(Debug, Clone, Default)]
pub(super) struct Sender {
    /// Produce requests without a response yet, the oldest first.
    pub(super) requests: Vec<SentBatches>,
    /// For each broker, the index of the partition at which the last drain stopped (`nodesDrainIndex`).
    drain_index: Vec<usize>,
    alarm: Alarm,
    pub(super) delivery_alarm: Alarm,
    /// Timer for the next request for a producer id after a failed one.
    pub(super) id_alarm: Alarm,
    pub(super) id_not_before_us: Micros,
    /// When the sender's thread last woke up.
    pub(super) last_run_us: Micros,
    /// Whether a request timed out while the sender's thread was asleep.
    pub(super) has_missed_timeout: bool,
    latencies: NodeLatencies,
    /// The brokers whose last connection was refused or closed by the broker, and did not time out.
    pub(super) refused_by: BrokerSet,
}

/// Brokers with batches that are ready, and the time at which more will be ready
/// (`RecordAccumulator.ReadyCheckResult`).
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct ReadyCheckResult {
    /// The brokers with ready batches.
    pub(super) brokers: BrokerSet,
    /// Earliest time at which another partition is ready.
    pub(super) wake: Option<Micros>,
    /// Whether batches wait for a partition without a leader.
    leaderless: bool,
}

/// The batches of one Produce request in flight, each with its partition.
#[derive(Debug, Clone)]
pub(super) struct SentBatches {
    pub(super) correlation: u32,
    pub(super) batches: Vec<(u32, QueuedBatch)>,
}

impl Sender {
    pub(super) fn in_flight(&self) -> u32 {
        u32::try_from(self.requests.len()).unwrap_or(u32::MAX)
    }

    /// Schedules an iteration of the sender for the current time.
    pub(super) fn wake(&mut self, ctx: &mut Ctx) {
        self.alarm.arm(ctx.now(), ClientTimer::Sender, ctx);
    }

    pub(super) fn has_in_flight(&self, partition: u32) -> bool {
        self.requests
            .iter()
            .any(|request| request.batches.iter().any(|(p, _)| *p == partition))
    }

    /// Removes and returns the batches of a request. Empty for other requests than Produce.
    pub(super) fn take_batches(&mut self, correlation: u32) -> Vec<(u32, QueuedBatch)> {
        let index = self.requests.iter().position(|sent| sent.correlation == correlation);
        index.map_or_else(Vec::new, |index| self.requests.remove(index).batches)
    }

    pub(super) fn drain_index(&mut self, broker: BrokerId) -> &mut usize {
        let index = usize::from(broker.0);
        if index >= self.drain_index.len() {
            self.drain_index.resize(index + 1, 0);
        }
        &mut self.drain_index[index]
    }
}

impl Producer {
    pub(super) fn on_sender_timer(&mut self, ctx: &mut Ctx) {
        if self.sender.alarm.rang(ctx.now()) {
            self.run_sender(ctx);
        }
    }

    /// Runs one iteration of the sender (`Sender.runOnce`): updates the producer's epoch, metadata and id as needed,
    /// then sends the batches that are ready.
    pub(super) fn run_sender(&mut self, ctx: &mut Ctx) {
        self.sender.last_run_us = ctx.now();
        // A request that timed out while the sender was asleep is noticed only now.
        if std::mem::take(&mut self.sender.has_missed_timeout) {
            self.requests.check_deadlines_at(ctx.now(), ctx);
        }

        // What happens in this iteration must not become the cause of the caller's later events in the trace.
        let trigger = ctx.cause();
        if let Some(epoch) = self.idempotence.maybe_bump_epoch() {
            ctx.record_as_cause(Fact::ProducerEpochBumped { epoch });
        }
        self.maybe_ask_metadata(ctx);
        if self.transactions.is_some() {
            self.run_transaction(ctx);
        }
        if self.has_producer_id(ctx) {
            self.send_ready(ctx);
            self.watch_delivery(ctx);
        }
        ctx.set_cause(trigger);
    }

    /// Sends the batches that are ready, and schedules the sender's next iteration (`Sender.sendProducerData`).
    fn send_ready(&mut self, ctx: &mut Ctx) {
        // Unlike Java's producer, some clients use up their retries while a leader cannot be reached.
        if self.config.counts_unreachable && !self.config.is_idempotent() {
            self.count_unreachable(ctx);
        }

        let mut ready = self.ready(ctx.now());
        for broker in ready.brokers.iter() {
            self.note_latency(broker, ctx.now());
            if let Some(until) = self.requests.throttled_until(broker, ctx.now()) {
                ready.wake = Some(ready.wake.map_or(until, |wake| wake.min(until)));
            } else if self.requests.is_ready(broker) {
                self.send_to(broker, ctx);
            } else {
                // The broker is disconnected. A Metadata request finds out whether it is back.
                self.probe_connection(broker, ctx);
            }
        }

        if let Some(at) = ready.wake {
            self.sender.alarm.arm(at, ClientTimer::Sender, ctx);
        }
        if ready.leaderless {
            self.metadata.request_update();
            self.maybe_ask_metadata(ctx);
        }
    }

    /// Returns the brokers to which batches can be sent (`RecordAccumulator.ready`). Also updates the load statistics
    /// of the built-in partitioner.
    pub(super) fn ready(&mut self, now: Micros) -> ReadyCheckResult {
        self.rebuild_load();
        let mut ready = ReadyCheckResult::default();
        for partition in self.accumulator.waiting_partitions() {
            let readiness = self.readiness(partition, now);
            let Some(leader) = self.metadata.leader(partition) else {
                ready.leaderless = true;
                continue;
            };
            match readiness {
                Readiness::Empty => {}
                // The partition must wait for its request in flight, or until it is added to the transaction.
                _ if self.is_muted(partition) => {}
                Readiness::Now(_) => ready.brokers.insert(leader),
                Readiness::At(at) => ready.wake = Some(ready.wake.map_or(at, |wake| wake.min(at))),
            }
        }
        ready
    }

    /// Returns whether the partition is muted. With a maximum of one request in flight, a partition is muted during its
    /// request, so that no batch can overtake a retry (`RecordAccumulator.mutePartition`). A partition that has not
    /// been added to the transaction is muted, too.
    #[inline(always)]
    pub(super) fn is_muted(&self, partition: u32) -> bool {
        if self.config.max_in_flight == 1 && self.sender.has_in_flight(partition) {
            return true;
        }
        self.transactions
            .as_ref()
            .is_some_and(|manager| !manager.has_partition(partition))
    }

    /// Notes that batches are ready for the broker, and whether they can be sent now
    /// (`RecordAccumulator.updateNodeLatencyStats`).
    fn note_latency(&mut self, broker: BrokerId, now: Micros) {
        if self.config.partitioner_availability_timeout_us > 0 {
            let may_send = self.requests.is_ready(broker) && self.requests.throttled_until(broker, now).is_none();
            let can_drain = may_send && self.requests.can_send_more(broker);
            self.sender.latencies.note(broker, now, can_drain);
        }
    }

    #[inline(always)]
    pub(super) fn readiness(&self, partition: u32, now: Micros) -> Readiness {
        let leader_epoch = self.metadata.leader_epoch(partition);
        let hurry = if self.waits_for_memory() {
            Some(BatchWhy::MemoryExhausted)
        } else {
            self.is_flushing().then_some(BatchWhy::Flush)
        };
        self.accumulator
            .readiness(partition, leader_epoch, now, self.config.linger_us, hurry)
    }

    /// Gives the partitioner the length of each partition's queue, by which it weights the partitions for records
    /// without a key.
    fn rebuild_load(&mut self) {
        if !self.config.adaptive_partitioning {
            return;
        }
        let timeout_us = self.config.partitioner_availability_timeout_us;
        let latencies = &self.sender.latencies;
        let metadata = &self.metadata;
        self.partitioner.note_queues(|lengths| {
            // As in Kafka, lengths count only once every partition has had a batch. `None` keeps the old ones.
            if !self.accumulator.lengths_if_all_opened(lengths) {
                return None;
            }
            // The partitioner also needs the number of queues before any are left out.
            let queues_of_topic = lengths.len();
            // Records without a key avoid partitions that have no leader, or that wait for a slow one.
            if timeout_us > 0 || !metadata.has_all_leaders() {
                lengths.retain(|(partition, length)| {
                    let leader = metadata.leader(*partition);
                    leader.is_some_and(|leader| *length == 0 || !latencies.is_slow(leader, timeout_us))
                });
            }
            Some(queues_of_topic)
        });
    }

    /// Sends Produce requests to a broker until no batch is ready or the in-flight limit is reached.
    fn send_to(&mut self, broker: BrokerId, ctx: &mut Ctx) {
        let trigger = ctx.cause();
        while self.requests.can_send_more(broker) && self.has_ready(broker, ctx.now()) {
            let (batches, cause) = self.drain(broker, ctx);
            if batches.is_empty() {
                break;
            }
            ctx.set_cause(cause);
            self.send_request(broker, batches, ctx);
            ctx.set_cause(trigger);
        }
    }

    fn has_ready(&self, broker: BrokerId, now: Micros) -> bool {
        let mut led = self
            .accumulator
            .waiting_partitions()
            .filter(|p| self.metadata.leader(*p) == Some(broker));
        led.any(|partition| matches!(self.readiness(partition, now), Readiness::Now(_)) && !self.is_muted(partition))
    }

    /// Sends a Produce request with `batches`, each given with the index of its partition.
    fn send_request(&mut self, broker: BrokerId, mut batches: Vec<(u32, QueuedBatch)>, ctx: &mut Ctx) {
        let me = ctx.me();
        let transaction = self.transactional().map(Box::new);
        let built = batches.iter_mut().filter_map(|(partition, batch)| {
            batch.attempts += 1;
            batch.sent_in_epoch = self.metadata.leader_epoch(*partition);
            let sequence = self.idempotence.number(*partition, batch.ordinal, batch.records());
            Some((self.metadata.partition_id(*partition)?, batch.build(me, sequence)))
        });
        let request = ProduceRequest {
            acks: self.config.acks,
            transaction,
            timeout_us: self.config.request_timeout_us,
            batches: built.collect(),
        };

        // The 0 is the round counter, by which a consumer recognises stale responses. A producer has none.
        let correlation = self.requests.send(broker, 0, RequestBody::Produce(request), ctx);
        if self.config.acks == Acks::None {
            // There is no response: the client treats the batches as stored once the bytes are handed to the socket.
            // It never learns their base offset, so that is 0.
            for (partition, batch) in batches {
                self.acknowledge(partition, &batch, Offset::ZERO, ctx);
            }
        } else {
            self.sender.requests.push(SentBatches { correlation, batches });
        }
    }
}
