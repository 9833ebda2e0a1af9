//! The broker's work on its logs in the background: retention and compaction (`LogManager`, `LogCleaner`). Each replica
//! does this by itself, so replicas can have different segments.

use super::{Broker, Replica};
use crate::base::{ErrorCode, Offset, PartitionId, TopicId};
use crate::log::{Breach, Cleanable, CleanupPolicy, LogConfig};
use crate::node::{Alarm, BrokerTimer, Bug, CoordinatorTimer, Ctx};
use crate::server::coordinator::{CoordinatorEvent, is_internal_topic};
use crate::trace::Fact;
use std::sync::Arc;

/// The schedule of the background tasks.
#[derive(Debug, Clone, Default)]
pub(super) struct LogTasks {
    retention: Alarm,
    cleaner: Alarm,
    offsets_retention: Alarm,
    pub(super) flusher: Alarm,
    pub(super) remote_log: Alarm,
}

impl Broker {
    pub(super) fn start_log_tasks(&mut self, ctx: &mut Ctx) {
        let config = &self.config;
        let tasks = &mut self.log_tasks;
        let now = ctx.now();
        tasks
            .retention
            .arm(now + config.log_initial_task_delay_us, BrokerTimer::LogRetention, ctx);
        tasks
            .cleaner
            .arm(now + config.log_cleaner_backoff_us, BrokerTimer::LogCleaner, ctx);
        let at = now + config.groups.offsets_retention_check_interval_us;
        tasks.offsets_retention.arm(at, BrokerTimer::OffsetsRetention, ctx);
    }

    /// Returns the times of the next retention check and of the next log cleaner run.
    pub fn next_log_tasks(&self) -> [Option<crate::base::Micros>; 2] {
        [self.log_tasks.retention.due(), self.log_tasks.cleaner.due()]
    }

    /// Returns the log config of a topic. Internal topics are compacted.
    pub(super) fn log_config(&self, topic: TopicId) -> Arc<LogConfig> {
        let configs = &self.image.configs;
        // The broker's `node.id` selects its own dynamic configs, which are defaults for its logs.
        let node_id = Some(self.throttle.node_id);
        match self.image.topics.get(&topic) {
            Some(state) if is_internal_topic(&state.name) => {
                let topic_config = Arc::new(LogConfig {
                    cleanup: CleanupPolicy::COMPACT,
                    internal_segment_bytes: self.config.groups.offsets_topic_segment_bytes,
                    ..LogConfig::default()
                });
                let mut config = configs.with_broker_defaults(topic_config, &state.name, node_id);
                // These topics have a `compression.type` of their own, so the broker's default does not apply.
                Arc::make_mut(&mut config).compression = None;
                config
            }
            // Some defaults depend on the Kafka version of this broker.
            Some(state) => self.with_own_defaults(configs.log_config(state, node_id), &state.name),
            None => Arc::default(),
        }
    }

    /// Reconfigures all logs after a change of topic or broker configs (`DynamicLogConfig`).
    pub(super) fn reconfigure_logs(&mut self) {
        let replicas = self.replicas.iter().map(|(partition, _)| partition);
        let known = replicas.filter(|partition| self.image.topics.get(&partition.topic).is_some());
        for partition in known.collect::<Vec<_>>() {
            let config = self.log_config(partition.topic);
            self.may_flush |= config.flush_messages.0.is_some();
            self.replicas.or_default(partition).log.configure(&config);
        }
    }

    /// Applies retention to every log, and schedules the next check.
    pub(super) fn on_retention_timer(&mut self, ctx: &mut Ctx) {
        if !self.log_tasks.retention.rang(ctx.now()) {
            return;
        }
        let at = ctx.now() + self.config.log_retention_check_interval_us;
        self.log_tasks.retention.arm(at, BrokerTimer::LogRetention, ctx);

        // A broker that has not applied its own registration yet does not act on metadata.
        if self.has_caught_up {
            let partitions: Vec<PartitionId> = self.replicas().map(|(partition, _)| partition).collect();
            for partition in partitions {
                // The retention limits: the log start offset, `retention.bytes` and `retention.ms`.
                for breach in Breach::ALL {
                    self.delete_old_segments(partition, breach, ctx);
                }
            }
        }
        // The replicas may have changed without a fetch, so the next fetch from each leader must be a full one.
        self.reset_fetch_sessions();
        // An answer to a parked fetch unmutes its connection, which may have requests waiting.
        self.drain_held(ctx);
    }

    /// Deletes the partition's oldest segments that exceed the retention limit `breach`.
    fn delete_old_segments(&mut self, partition: PartitionId, breach: Breach, ctx: &mut Ctx) {
        let Some(replica) = self.replicas.get_mut(partition) else {
            return;
        };
        // With tiered storage, the limits of size and time delete only local segments that the remote store has.
        if replica.log.config().is_copy_enabled() && breach != Breach::StartOffset {
            return self.free_copied_segments(partition, breach, ctx);
        }

        let mut now = ctx.now();
        // An injected bug deletes a second too early, to test that the invariants notice it.
        if ctx.has_bug(Bug::RetentionTooEarly) {
            now += 1_000_000;
        }
        let Some(deletion) = replica.log.delete_old_segments(breach, replica.high_watermark, now) else {
            return;
        };
        // Report the records as deleted, so that they do not count as lost.
        for (entry, is_aborted) in deletion.entries.iter().zip(&deletion.are_aborted) {
            ctx.deleted(partition, &entry.batch, 0..entry.batch.offsets(), *is_aborted);
        }
        ctx.record(Fact::SegmentsDeleted {
            partition,
            segments: deletion.segments,
            records: deletion.entries.iter().map(|entry| entry.batch.len()).sum(),
            start: replica.log.start(),
            breach,
            as_leader: replica.is_leader(),
        });
        // A parked fetch may now be out of range.
        self.complete_fetches(partition, ctx);
    }

    /// Cleans every log that is due. A pass takes no time here, so their order does not matter.
    pub(super) fn on_cleaner_timer(&mut self, ctx: &mut Ctx) {
        if !self.log_tasks.cleaner.rang(ctx.now()) {
            return;
        }

        let now = ctx.now();
        let at = now + self.config.log_cleaner_backoff_us;
        self.log_tasks.cleaner.arm(at, BrokerTimer::LogCleaner, ctx);

        // A broker that has not applied its own registration yet does not act on metadata.
        if !self.has_caught_up {
            return;
        }

        // The active segment is never cleaned, so a log needs at least one other.
        let has_closed_segments =
            |(partition, replica): (_, &Replica)| (replica.log.segments().len() > 1).then_some(partition);
        for partition in self.replicas().filter_map(has_closed_segments).collect::<Vec<_>>() {
            let replica = self.replicas.or_default(partition);
            // An expired producer no longer keeps its last batch from being removed.
            replica
                .log
                .producers_mut()
                .expire(now, self.config.producer_id_expiration_us);

            // The range of the log that may be compacted, and whether a pass is due.
            let mut cleanable = replica.log.cleanable(replica.high_watermark, now.cast_signed());
            // Deliberate bugs, to test that the invariants notice them.
            if ctx.has_bug(Bug::CleanerPassesOpenTransactions) {
                let log = &replica.log;
                cleanable.first_uncleanable = log.segments()[log.segment_of(replica.high_watermark)].base;
            } else if ctx.has_bug(Bug::DeleteRetentionIgnored) {
                let mut config = replica.log.config().clone();
                Arc::make_mut(&mut config).delete_retention_us = 0;
                replica.log.configure(&config);
            }
            if !cleanable.is_due {
                continue;
            }

            let records = replica.clean(partition, &cleanable, ctx);
            ctx.record(Fact::LogCleaned {
                partition,
                records,
                to: cleanable.first_uncleanable,
                as_leader: replica.is_leader(),
            });
        }
    }

    pub(super) fn on_offsets_retention_timer(&mut self, ctx: &mut Ctx) {
        if self.log_tasks.offsets_retention.rang(ctx.now()) {
            let at = ctx.now() + self.config.groups.offsets_retention_check_interval_us;
            self.log_tasks
                .offsets_retention
                .arm(at, BrokerTimer::OffsetsRetention, ctx);
            self.coordinate(CoordinatorEvent::Timer(CoordinatorTimer::OffsetsRetention), ctx);
            self.drain_held(ctx);
        }
    }

    /// Advances the log start offset for DeleteRecords, and returns it (KIP-107, `Partition.deleteRecordsOnLeader`).
    /// The segments are deleted at the next retention check. Fails on a non-leader, for an offset above the high
    /// watermark, and for a compact-only topic.
    pub(super) fn move_log_start(
        &mut self,
        partition: PartitionId,
        before: Offset,
        ctx: &mut Ctx,
    ) -> Result<Offset, ErrorCode> {
        let to = self.leader_of(partition).and_then(|replica| {
            if before > replica.high_watermark {
                return Err(ErrorCode::OffsetOutOfRange);
            }
            if replica.log.config().cleanup == CleanupPolicy::COMPACT {
                return Err(ErrorCode::PolicyViolation);
            }
            replica.report_deleted(partition, before, ctx);
            replica.log.delete_records_before(before);
            Ok(replica.log.start())
        })?;
        ctx.record_as_cause(Fact::LogStartMoved { partition, to });
        // A parked fetch may now be out of range.
        self.complete_fetches(partition, ctx);
        Ok(to)
    }

    /// Performs DeleteRecords for a command, which has no connection to respond on. An error is recorded as an event.
    pub(super) fn delete_records(&mut self, partition: PartitionId, before: Offset, ctx: &mut Ctx) {
        if let Err(error) = self.move_log_start(partition, before, ctx) {
            ctx.record(Fact::AdminRefused { error });
        }
        self.drain_held(ctx);
    }
}

impl Replica {
    /// Compacts the log, and returns the number of removed records. They do not count as lost.
    fn clean(&mut self, partition: PartitionId, cleanable: &Cleanable, ctx: &mut Ctx) -> u32 {
        let mut records = 0;
        let now = ctx.now();
        let dictionary = ctx.dictionary();
        self.log.clean(cleanable, now, dictionary, &mut |(batch, index)| {
            records += 1;
            let delta = batch.offset_delta(index);
            ctx.expired(partition, batch, delta..delta + 1);
        });
        records
    }

    /// Reports the records below `before` as deleted by retention or an administrator, so that they do not count as
    /// lost.
    pub(super) fn report_deleted(&self, partition: PartitionId, before: Offset, ctx: &mut Ctx) {
        for entry in self.log.scan_between(self.log.start(), before) {
            let offsets = entry.end_offset().min(before) - entry.base_offset;
            ctx.deleted(
                partition,
                &entry.batch,
                0..offsets.offsets() as u32,
                self.log.is_aborted(&entry),
            );
        }
    }
}
