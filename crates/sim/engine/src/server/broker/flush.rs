//! When records leave the page cache for the disk, and what a power cut leaves of the logs.
//!
//! Kafka flushes a log when a segment is closed, in a clean shutdown, and as `flush.messages` and `flush.ms` say. By
//! default these two say never, and the operating system decides.

use super::disk::PendingAppend;
use super::{Broker, BrokerConfig, Replica};
use crate::base::{BrokerId, Micros, Offset, PartitionId};
use crate::log::Log;
use crate::node::{BrokerTimer, Ctx};

const CENTISECOND_US: Micros = 10_000;

/// The unflushed records that a replica lost in a power cut.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct LostTail {
    pub partition: PartitionId,
    /// The log end offset after the loss.
    pub to: Offset,
    /// The number of lost records.
    pub records: u64,
}

impl BrokerConfig {
    /// `flush.messages` of a log: its topic's, or the broker's default. `None` for never.
    #[inline]
    pub fn flush_messages_of(&self, log: &crate::log::LogConfig) -> Option<u64> {
        log.flush_messages.0.or(self.log_flush_messages.0)
    }

    /// Returns when Linux writes back a file that is changed at `now`: in the first writeback cycle after the dirty
    /// pages expire.
    fn write_back_us(&self, broker: BrokerId, now: Micros) -> Micros {
        let cycle_us = Micros::from(self.dirty_writeback_cs.max(1)) * CENTISECOND_US;
        let expired = now + Micros::from(self.dirty_expire_cs) * CENTISECOND_US;
        // The writeback cycles of different machines are out of phase.
        let phase_us = cycle_us * (Micros::from(broker.0) * 5 % 13) / 13;
        (expired + phase_us + 1).next_multiple_of(cycle_us) - phase_us
    }
}

impl Replica {
    /// Runs `append` on the replica's log, then flushes the log if it has reached `flush.messages`
    /// (`UnifiedLog.append`).
    #[inline]
    pub(super) fn write<T>(
        &mut self,
        (broker, config): (BrokerId, &BrokerConfig),
        now: Micros,
        append: impl FnOnce(&mut Log) -> T,
    ) -> T {
        let appended = self.log.write(now, || config.write_back_us(broker, now), append);
        let max_unflushed = config.flush_messages_of(self.log.config());
        if max_unflushed.is_some_and(|max_unflushed| self.log.unflushed() >= max_unflushed) {
            self.log.flush(now);
        }
        appended
    }
}

impl Broker {
    /// Returns the number of flushes that `work` would trigger now. `None` if it appends to no log with
    /// `flush.messages`.
    pub(super) fn flushes(&self, work: &PendingAppend) -> Option<u64> {
        let mut flushes: Option<u64> = None;
        work.each_append(|partition, records| {
            if let Some(Replica { log, .. }) = self.replicas.get(partition)
                && let Some(max_unflushed) = self.config.flush_messages_of(log.config())
            {
                let count = flushes.get_or_insert(0);
                if log.unflushed() + records >= max_unflushed {
                    *count += 1;
                }
            }
        });
        flushes
    }

    /// Starts the flusher, if it has an interval (`LogManager.startup`).
    pub(super) fn start_flusher(&mut self, ctx: &mut Ctx) {
        if self.config.log_flush_scheduler_interval.0.is_some() {
            let at = ctx.now() + self.config.log_initial_task_delay_us;
            self.log_tasks.flusher.arm(at, BrokerTimer::LogFlusher, ctx);
        }
    }

    /// Flushes the logs whose `flush.ms` is over. No write waits for that (`LogManager.flushDirtyLogs`).
    pub(super) fn on_flusher_timer(&mut self, ctx: &mut Ctx) {
        let now = ctx.now();
        let Some(every_us) = self.config.log_flush_scheduler_interval.0 else {
            return;
        };
        // A timer that fires while the alarm is not due is stale.
        if !self.log_tasks.flusher.rang(now) {
            return;
        }
        self.log_tasks.flusher.arm(now + every_us, BrokerTimer::LogFlusher, ctx);
        // A topic without `flush.ms` uses `log.flush.interval.ms`, or else the interval of this timer.
        let default_us = self.config.log_flush_interval.0.unwrap_or(every_us);
        for Replica { log, .. } in self.replicas.values_mut() {
            if now - log.flushed_us() >= log.config().flush_interval.0.unwrap_or(default_us) {
                log.flush(now);
            }
        }
    }

    /// Flushes all logs, as a clean shutdown does (`LogManager.shutdown`).
    pub(super) fn flush_all(&mut self, now: Micros) {
        self.replicas.values_mut().for_each(|replica| replica.log.flush(now));
    }

    /// Drops the page cache of a broker whose process has ended, and returns what its replicas lose. The metadata log
    /// and the checkpoint files are always flushed.
    pub(crate) fn lose_page_cache(&mut self, now: Micros) -> Vec<LostTail> {
        let partitions: Vec<PartitionId> = self.replicas().map(|(partition, _)| partition).collect();
        let lost = partitions.into_iter().filter_map(|partition| {
            let replica = self.replicas.get_mut(partition)?;
            let removed = replica.log.lose_page_cache(now);
            let records = replica.note_truncation(removed, now)?;
            let to = replica.log.end();
            Some(LostTail { partition, to, records })
        });
        lost.collect()
    }
}
