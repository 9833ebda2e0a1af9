//! Compacts busy internal topics sooner than Kafka does, to save memory.
//!
//! A segment of 100 MiB holds almost a million superseded commits, and a keyframe keeps those that it has seen. Short
//! runs behave like Kafka. Early compaction is no part of Kafka, so it adds no events to the trace.

use super::{Broker, Replica};
use crate::base::{Micros, PartitionId};
use crate::log::Log;
use crate::node::{BrokerTimer, Ctx};
use crate::server::coordinator::is_internal_topic;

/// A broker starts early compaction once an active segment of an internal topic is larger than this.
const START_BYTES: u32 = 1 << 20;
/// From then on, it rolls each such segment that is larger than this.
const ROLL_BYTES: u32 = 16 << 10;
const INTERVAL_US: Micros = 1_000_000;

impl Broker {
    pub(super) fn maybe_start_early_compaction(&mut self, ctx: &mut Ctx) {
        let is_busy = |(_, replica): (_, &Replica)| active_bytes(&replica.log) > START_BYTES;
        if self.log_tasks.early_compaction.due().is_none() && self.internal_replicas().any(is_busy) {
            self.compact_early(ctx);
        }
    }

    pub(super) fn on_early_compaction_timer(&mut self, ctx: &mut Ctx) {
        if self.log_tasks.early_compaction.rang(ctx.now()) {
            self.compact_early(ctx);
        }
    }

    fn compact_early(&mut self, ctx: &mut Ctx) {
        let now = ctx.now();
        let alarm = &mut self.log_tasks.early_compaction;
        alarm.arm(now + INTERVAL_US, BrokerTimer::EarlyCompaction, ctx);

        let is_large = |(partition, replica): (_, &Replica)| {
            (self.has_caught_up && replica.log.bytes() > ROLL_BYTES.into()).then_some(partition)
        };
        for partition in self.internal_replicas().filter_map(is_large).collect::<Vec<_>>() {
            let replica = self.replicas.or_default(partition);
            if active_bytes(&replica.log) > ROLL_BYTES {
                replica.log.roll();
            }
            let cleanable = replica.log.cleanable(replica.high_watermark, now.cast_signed());
            if cleanable.is_due {
                replica.clean(partition, &cleanable, ctx);
            }
        }
    }

    fn internal_replicas(&self) -> impl Iterator<Item = (PartitionId, &Replica)> {
        self.replicas().filter(|(partition, _)| {
            let topic = self.image.topics.get(&partition.topic);
            topic.is_some_and(|topic| is_internal_topic(&topic.name))
        })
    }
}

fn active_bytes(log: &Log) -> u32 {
    log.segments().last().map_or(0, |active| active.bytes)
}
