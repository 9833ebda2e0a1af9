//! The background tasks of tiered storage: uploading segments, deleting local ones, and expiring remote ones (KIP-405,
//! `RemoteLogManager`). Only a leader writes to the remote store. These calls take no simulated time.

use super::Broker;
use crate::base::{Offset, PartitionId};
use crate::log::{Breach, RemoteSegment, StoreCall};
use crate::node::{BrokerTimer, Ctx};
use crate::trace::Fact;
use std::rc::Rc;

impl Broker {
    /// Schedules the tiered storage task to run now, as Kafka does when a leader or a topic's config changes.
    pub(super) fn wake_remote_log_task(&mut self, ctx: &mut Ctx) {
        let alarm = &mut self.log_tasks.remote_log;
        alarm.arm(ctx.now(), BrokerTimer::RemoteLogTask, ctx);
    }

    /// Runs the periodic task. Leaders upload and expire segments, and every replica notes how much the remote store
    /// has.
    pub(super) fn on_remote_log_timer(&mut self, ctx: &mut Ctx) {
        if !self.log_tasks.remote_log.rang(ctx.now()) {
            return;
        }
        let at = ctx.now() + self.config.remote_task_interval_us;
        self.log_tasks.remote_log.arm(at, BrokerTimer::RemoteLogTask, ctx);
        let partitions: Vec<PartitionId> = self.replicas().map(|(partition, _)| partition).collect();
        for partition in partitions {
            if self.replicas.or_default(partition).is_leader() {
                self.copy_segments(partition, ctx);
                self.expire_remote_segments(partition, ctx);
            }
            let log = &mut self.replicas.or_default(partition).log;
            log.note_copied(ctx.remote_store.segments(partition));
        }
        // An expiry may have completed a fetch, and so unmuted a connection with queued requests.
        self.drain_held(ctx);
    }

    /// Uploads closed segments to the remote store in order, until one fails (`RLMCopyTask.copyLogSegmentsToRemote`).
    fn copy_segments(&mut self, partition: PartitionId, ctx: &mut Ctx) {
        let replica = self.replicas.or_default(partition);
        let now = ctx.now().cast_signed();
        // If nothing is copied yet, `next_remote_segment` begins at the log start offset.
        let mut from = replica
            .log
            .copied_end(ctx.remote_store.segments(partition))
            .unwrap_or(Offset::ZERO);
        while let Some(remote_segment) = replica.log.next_remote_segment(from, replica.high_watermark, now) {
            from = remote_segment.end;
            // If the store refuses, the next run of the task tries this segment again.
            let Some([first, last]) = call_store(StoreCall::Write, partition, &remote_segment, ctx) else {
                break;
            };
            ctx.remote_store.add(partition, remote_segment);
            ctx.record(Fact::SegmentCopied { partition, first, last });
        }
        replica.log.note_copied(ctx.remote_store.segments(partition));
    }

    /// Moves the log start offset past the expired remote segments, and then deletes them. Without
    /// `remote.storage.enable`, all remote segments are deleted.
    fn expire_remote_segments(&mut self, partition: PartitionId, ctx: &mut Ctx) {
        let replica = self.replicas.or_default(partition);
        let log = &replica.log;
        let stored = ctx.remote_store.segments(partition);
        let start = log.start();
        let first_available = log.first_available(stored);

        // The offset below which records have expired. With tiering switched off, that is all that is not on disk.
        let expired_end = if log.config().is_tiered {
            log.expired_end(stored, replica.high_watermark, ctx.now().cast_signed())
        } else {
            Some(log.local_start())
        };
        if let Some(end) = expired_end {
            replica.report_deleted(partition, end, ctx);
        }

        // The log start also skips the records before `first_available`, which neither tier has. They are lost, unless
        // an earlier leader has deleted them. The expired ones were reported above, so that they do not count as lost.
        let to = first_available.max(expired_end.unwrap_or(Offset::ZERO));
        let cause = ctx.cause();
        if to > start {
            replica.log.delete_records_before(to);
            ctx.record_as_cause(Fact::LogStartMoved { partition, to });
            // A parked fetch may now be out of range.
            self.complete_fetches(partition, ctx);
        }

        let log = &self.replicas.or_default(partition).log;
        delete_remote(
            partition,
            &|remote| !log.config().is_tiered || log.is_obsolete_remote_segment(remote),
            ctx,
        );
        ctx.set_cause(cause);
    }

    /// Deletes local segments that are already in the remote store, according to `local.retention.*`. `breach` says
    /// which limit is applied: size or time. Each replica does this for its own disk.
    pub(super) fn free_copied_segments(&mut self, partition: PartitionId, breach: Breach, ctx: &mut Ctx) {
        let replica = self.replicas.or_default(partition);
        let stored = ctx.remote_store.segments(partition);
        let segments = replica
            .log
            .free_copied(breach, stored, replica.high_watermark, ctx.now());
        if segments > 0 {
            ctx.record(Fact::SegmentsFreed {
                partition,
                segments: segments as u32,
                local_start: replica.log.local_start(),
                as_leader: replica.is_leader(),
            });
        }
    }
}

/// Deletes the remote segments for which `should_delete` returns `true`, until a deletion fails.
pub(super) fn delete_remote(partition: PartitionId, should_delete: &dyn Fn(&RemoteSegment) -> bool, ctx: &mut Ctx) {
    let stored = ctx.remote_store.segments(partition).iter();
    let selected: Vec<Rc<RemoteSegment>> = stored.filter(|remote| should_delete(remote)).cloned().collect();
    for remote in selected {
        let Some([first, last]) = call_store(StoreCall::Delete, partition, &remote, ctx) else {
            return;
        };
        ctx.remote_store.remove(partition, &remote);
        ctx.record(Fact::RemoteSegmentDeleted { partition, first, last });
    }
}

/// Simulates a call to the remote store for a segment, and returns its first and last offset. If the store refuses,
/// records an event and returns `None`.
pub(super) fn call_store(
    call: StoreCall,
    partition: PartitionId,
    remote: &RemoteSegment,
    ctx: &mut Ctx,
) -> Option<[Offset; 2]> {
    let first = remote.segment.base;
    let last = remote.end - 1;
    if !ctx.remote_store.refuses(call) {
        return Some([first, last]);
    }
    ctx.record(Fact::StoreRefused {
        partition,
        first,
        last,
        call,
    });
    None
}
