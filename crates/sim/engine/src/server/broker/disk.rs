//! The broker's write capacity: appends take time, and they happen one after the other.
//!
//! Kafka appends to the page cache, which hardly ever blocks. An overloaded broker or a failing disk does block, and
//! with it the request handlers. All appends share one queue, so a busy partition delays every other partition of the
//! broker. A flush for `flush.messages` blocks in the same way. Reads come from the cache and are not slowed.

use super::verification::Guards;
use super::{Broker, BrokerConfig};
use crate::base::{BrokerId, EventId, Micros, NodeId, PartitionId};
use crate::log::{Codec, LogConfig};
use crate::node::{Alarm, BrokerTimer, Ctx, ReplyTo};
use crate::trace::{Fact, FatalError};
use crate::wire::{FetchResponse, ProduceRequest, RequestBody};
use std::collections::VecDeque;

/// The queue of writes. Unused while the broker has no limit, and no log has `flush.messages`.
///
/// Each open connection has at most one produce request here, and each leader one fetch response. Requests of closed
/// connections are still written, as in Kafka, so retries add to an overload: one per `request.timeout.ms`. (Kafka
/// stops reading at `queued.max.requests`, 500; the simulation does not.)
#[derive(Debug, Clone, Default)]
pub(super) struct Disk {
    /// Capacity of a healthy disk.
    capacity: Capacity,
    /// The limit of a disk that has become slow, in bytes per second; 0 if the disk is full.
    slow_bytes_per_s: Option<u64>,
    queue: VecDeque<Write>,
    /// When the write at the head of the queue finishes under the byte rate limit.
    bytes_until: Micros,
    /// When the write at the head of the queue finishes under the record rate limit.
    records_until: Micros,
    /// The additional time that the write at the head of the queue needs for flushes.
    flush_us: Micros,
    alarm: Alarm,
    /// The directories of deleted replicas, each as the time of its removal and its size in bytes.
    deleted_logs: Vec<(Micros, u64)>,
}

/// How much a broker can append per second; `None` means no limit.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Capacity {
    /// The limit in records per second (`broker.records.per.second`).
    pub records_per_s: Option<u64>,
    /// The limit in bytes per second: `broker.bytes.per.second`, or that of a slow disk.
    pub bytes_per_s: Option<u64>,
}

/// The `log.dirs` of the broker with that `node.id`, as tools show it.
pub fn log_dir(id: impl std::fmt::Display) -> String {
    format!("/var/lib/kafka/data-{id}")
}

impl Capacity {
    /// Returns the broker's throughput limits. A configured rate of 0 means no limit.
    fn from_config(config: &BrokerConfig) -> Self {
        // With TLS a real broker needed 1.3 times the processor time for the same records
        // (`tests/measured/tls-cost.sh`).
        let limit = |per_s: u64| {
            if per_s == 0 {
                None
            } else if config.is_secured {
                Some((per_s * 10 / 13).max(1))
            } else {
                Some(per_s)
            }
        };
        Self {
            records_per_s: limit(config.records_per_s),
            bytes_per_s: limit(config.bytes_per_s),
        }
    }

    /// Whether any limit is set.
    pub fn is_limited(&self) -> bool {
        self.records_per_s.is_some() || self.bytes_per_s.is_some()
    }

    /// The load in thousandths of the capacity: of records or of bytes, whichever is higher. `None` without a limit.
    pub fn heat_permille(&self, records_per_s: u64, bytes_per_s: u64) -> Option<u32> {
        let permille = |load: u64, limit: Option<u64>| {
            let limit = u128::from(limit?.max(1));
            let rounded = (u128::from(load) * 1000 + limit / 2) / limit;
            Some(u32::try_from(rounded).unwrap_or(u32::MAX))
        };
        permille(records_per_s, self.records_per_s).max(permille(bytes_per_s, self.bytes_per_s))
    }
}

/// Returns the time needed for `amount` bytes or records at the rate `per_s`; `None` means no limit.
fn time_for(amount: u64, per_s: Option<u64>) -> Micros {
    let rate = u128::from(per_s.unwrap_or(u64::MAX).max(1));
    Micros::try_from(u128::from(amount) * 1_000_000 / rate).unwrap_or(Micros::MAX / 2)
}

#[derive(Debug, Clone)]
struct Write {
    bytes: u64,
    records: u64,
    /// The time that the write needs for flushes, estimated from the state of the logs when it was queued.
    flush_us: Micros,
    work: PendingAppend,
    cause: EventId,
}

/// An append that the broker performs once its simulated disk write has finished.
#[derive(Debug, Clone)]
pub(super) enum PendingAppend {
    /// Append a producer's batches. Transactional batches come with verification guards.
    Produce(ReplyTo, ProduceRequest, Guards),
    /// Append the batches fetched from this leader.
    Fetched(BrokerId, FetchResponse),
}

impl PendingAppend {
    /// Calls `each` for every partition that is appended to, with the number of offsets that the append takes.
    pub(super) fn each_append(&self, mut each: impl FnMut(PartitionId, u64)) {
        match self {
            PendingAppend::Produce(_, request, _) => {
                for (partition, batch) in &request.batches {
                    each(*partition, batch.offsets().into());
                }
            }
            PendingAppend::Fetched(_, response) => {
                for fetched in response.partitions.iter().filter(|fetched| !fetched.entries.is_empty()) {
                    let offsets = fetched.entries.iter().map(|entry| u64::from(entry.batch.offsets()));
                    each(fetched.partition, offsets.sum());
                }
            }
        }
    }

    /// Number of bytes and of records.
    fn size(&self) -> (u64, u64) {
        let add =
            |sum: (u64, u64), (bytes, records): (u32, u32)| (sum.0 + u64::from(bytes), sum.1 + u64::from(records));
        match self {
            PendingAppend::Produce(_, request, _) => {
                let batches = request.batches.iter();
                batches.map(|(_, b)| (b.size_bytes(), b.len())).fold((0, 0), add)
            }
            PendingAppend::Fetched(_, response) => {
                let entries = response.partitions.iter().flat_map(|fetched| &fetched.entries);
                entries.map(|e| (e.batch.size_bytes(), e.batch.len())).fold((0, 0), add)
            }
        }
    }
}

impl Disk {
    /// The disk of a new broker.
    pub(super) fn new(config: &BrokerConfig) -> Self {
        Self {
            capacity: Capacity::from_config(config),
            ..Self::default()
        }
    }

    /// Returns the disk as it is after a restart: with the same speed and files, and an empty queue.
    pub(super) fn restarted(&self) -> Self {
        Self {
            capacity: self.capacity,
            slow_bytes_per_s: self.slow_bytes_per_s,
            deleted_logs: self.deleted_logs.clone(),
            ..Self::default()
        }
    }

    /// Schedules the deletion of a replica's directory, which still takes up `bytes` for the default
    /// `file.delete.delay.ms` (`LogManager.asyncDelete`).
    pub(super) fn delete_log(&mut self, bytes: u64, now: Micros) {
        self.deleted_logs.retain(|(until_us, _)| *until_us > now);
        self.deleted_logs
            .push((now + LogConfig::default().file_delete_delay_us, bytes));
    }

    /// Returns the bytes that deleted replicas still take up.
    pub(super) fn deleted_logs_bytes(&self, now: Micros) -> u64 {
        let remaining = self.deleted_logs.iter().filter(|(until_us, _)| *until_us > now);
        remaining.map(|(_, bytes)| bytes).sum()
    }

    /// Removes all files.
    pub(super) fn erase(&mut self) {
        self.deleted_logs.clear();
    }

    /// The current capacity.
    pub(super) fn capacity(&self) -> Capacity {
        Capacity {
            bytes_per_s: self.slow_bytes_per_s.or(self.capacity.bytes_per_s),
            ..self.capacity
        }
    }

    /// Whether the disk has a throughput limit, so that writes have to queue.
    pub(super) fn is_slow(&self) -> bool {
        self.slow_bytes_per_s.is_some() || self.capacity.is_limited()
    }

    /// Whether the disk is full.
    pub(super) fn is_full(&self) -> bool {
        self.slow_bytes_per_s == Some(0)
    }

    /// How long a write that arrives now waits before it starts.
    pub(super) fn queue_us(&self, now: Micros) -> Micros {
        let capacity = self.capacity();
        let behind = self.queue.iter().skip(1);
        let behind = behind.map(|write| {
            time_for(write.bytes, capacity.bytes_per_s).max(time_for(write.records, capacity.records_per_s))
                + write.flush_us
        });
        let first = self.busy_until().saturating_sub(now);
        behind.fold(if self.queue.is_empty() { 0 } else { first }, Micros::saturating_add)
    }

    /// Returns when the write at the head of the queue finishes: the later of its byte time and its record time, plus
    /// its flushes.
    fn busy_until(&self) -> Micros {
        self.bytes_until.max(self.records_until).saturating_add(self.flush_us)
    }

    /// Starts the write at the head of the queue, and sets the alarm for its end.
    fn begin_first(&mut self, ctx: &mut Ctx) {
        if let Some(first) = self.queue.front() {
            self.flush_us = first.flush_us;
            let capacity = self.capacity();
            self.bytes_until = ctx.now().saturating_add(time_for(first.bytes, capacity.bytes_per_s));
            self.records_until = ctx
                .now()
                .saturating_add(time_for(first.records, capacity.records_per_s));
            self.alarm.arm(self.busy_until(), BrokerTimer::Disk, ctx);
        }
    }

    /// Changes the byte rate limit, also for the rest of the current write. The time that its records need is
    /// unchanged.
    fn set_rate(&mut self, bytes_per_s: Option<u64>, ctx: &mut Ctx) {
        let left = u128::from(self.bytes_until.saturating_sub(ctx.now()));
        // Without a limit, the bytes took no time, so none are left.
        let left_bytes = left * u128::from(self.capacity().bytes_per_s.unwrap_or(0)) / 1_000_000;
        self.slow_bytes_per_s = bytes_per_s;
        let capacity = self.capacity();
        if let Some(first) = self.queue.front_mut() {
            first.bytes = first.bytes.min(u64::try_from(left_bytes).unwrap_or(u64::MAX));
            self.bytes_until = ctx.now().saturating_add(time_for(first.bytes, capacity.bytes_per_s));
            self.alarm.arm(self.busy_until(), BrokerTimer::Disk, ctx);
        }
    }

    fn take_first(&mut self) -> Option<Write> {
        self.queue.pop_front()
    }
}

impl Broker {
    /// The produce requests of a client that have arrived, and wait for the disk or for their turn on the connection.
    pub(crate) fn queued_produces(&self, client: NodeId) -> impl Iterator<Item = &ProduceRequest> {
        let at_disk = self.disk.queue.iter().filter_map(move |write| match &write.work {
            PendingAppend::Produce(to, request, _) if to.node == client => Some(request),
            _ => None,
        });
        let on_connection = self
            .connections
            .waiting(client)
            .filter_map(|request| match &request.body {
                RequestBody::Produce(produce) => Some(produce),
                _ => None,
            });
        at_disk.chain(on_connection)
    }

    /// Sets the disk speed before the process starts, in bytes per second; `None` means no limit.
    pub(crate) fn set_initial_disk_rate(&mut self, bytes_per_s: Option<u64>) {
        self.disk.slow_bytes_per_s = bytes_per_s;
    }

    /// Changes the disk speed of a running broker, in bytes per second; `None` restores the configured capacity.
    pub(super) fn set_disk(&mut self, bytes_per_s: Option<u64>, ctx: &mut Ctx) {
        self.disk.set_rate(bytes_per_s, ctx);
        if !self.disk.is_slow() {
            while let Some(write) = self.disk.take_first() {
                self.written(write, ctx);
            }
            self.drain_held(ctx);
        }
    }

    /// Queues an append for the disk, or performs it at once if there is no throughput limit and none of its logs has
    /// `flush.messages`. Halts the broker if the disk is full.
    pub(super) fn write(&mut self, work: PendingAppend, ctx: &mut Ctx) {
        // A `disk_bytes` of 0 means unlimited space.
        if self.config.disk_bytes > 0 {
            let (bytes, _) = work.size();
            let free_bytes = self.config.disk_bytes.saturating_sub(self.stored_bytes(ctx.now()));
            if bytes > free_bytes {
                return self.fail_log_dir(ctx);
            }
        }

        // The number of flushes that this write triggers, or `None` if none of its logs has `flush.messages`.
        // `may_flush` spares the check on a broker where no log has ever had that setting.
        let flushes = if self.may_flush { self.flushes(&work) } else { None };
        if !self.disk.is_slow() && flushes.is_none() {
            return self.perform_append(work, ctx);
        }

        let (bytes, records) = work.size();
        let records = records + self.recompression(&work);
        // A fault can also fill the disk, whatever its size. A fetch response without records writes nothing, so it
        // does not halt the broker.
        if self.disk.is_full() && records > 0 {
            return self.fail_log_dir(ctx);
        }
        let write = Write {
            bytes,
            records,
            flush_us: flushes.unwrap_or(0) * self.config.disk_flush_us,
            work,
            cause: ctx.cause(),
        };
        self.disk.queue.push_back(write);
        // The disk was idle. Otherwise this write begins when those in front of it are done.
        if self.disk.queue.len() == 1 {
            self.disk.begin_first(ctx);
        }
    }

    /// Returns the cost of compressing batches on the broker, as a number of extra records. A real broker needs about
    /// 1.4 times the CPU time when the topic compresses uncompressed batches.
    fn recompression(&self, work: &PendingAppend) -> u64 {
        let PendingAppend::Produce(_, request, _) = work else {
            return 0;
        };
        let topic_compresses = |partition| {
            let codec = self
                .replicas
                .get(partition)
                .and_then(|replica| replica.log.config().compression);
            codec.is_some_and(|codec| codec != Codec::None)
        };
        let plain = request.batches.iter().filter(|(_, batch)| batch.codec() == Codec::None);
        let recompressed = plain.filter(|(partition, _)| topic_compresses(*partition));
        // The extra cost is 0.4 for each record.
        recompressed.map(|(_, batch)| u64::from(batch.len())).sum::<u64>() * 2 / 5
    }

    /// Halts the process without a controlled shutdown, because its only log directory cannot be written
    /// (`ReplicaManager.handleLogDirFailure`). The broker cannot start again until there is space.
    pub(super) fn fail_log_dir(&mut self, ctx: &mut Ctx) {
        ctx.record_as_cause(Fact::LogDirFailed);
        ctx.fatal_error(FatalError::DiskFull);
        ctx.crash();
    }

    /// Finishes the write at the head of the disk queue, and starts the next one. Ignores a stale timer.
    pub(super) fn on_disk_timer(&mut self, ctx: &mut Ctx) {
        if !self.disk.alarm.rang(ctx.now()) {
            return;
        }
        if ctx.now() < self.disk.busy_until() {
            // The disk has become slower since the alarm was set.
            let at = self.disk.busy_until();
            return self.disk.alarm.arm(at, BrokerTimer::Disk, ctx);
        }
        if let Some(write) = self.disk.take_first() {
            self.disk.begin_first(ctx);
            self.written(write, ctx);
            // The response to the write unmutes its connection, which may have requests waiting.
            self.drain_held(ctx);
        }
    }

    fn written(&mut self, write: Write, ctx: &mut Ctx) {
        let cause = ctx.cause();
        ctx.set_cause(write.cause);
        self.perform_append(write.work, ctx);
        ctx.set_cause(cause);
    }

    fn perform_append(&mut self, work: PendingAppend, ctx: &mut Ctx) {
        match work {
            PendingAppend::Produce(to, request, guards) => self.append_produced(to, request, &guards, ctx),
            PendingAppend::Fetched(leader, response) => self.append_fetched(leader, response, ctx),
        }
    }
}
