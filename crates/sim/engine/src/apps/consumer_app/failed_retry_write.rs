//! A record that cannot be written to its retry topic or dead-letter topic blocks its partition. The application may
//! not commit it, so it reads the record again and again (Spring's `DeadLetterPublishingRecoverer` with
//! `failIfSendResultIsError`, the default).

use super::ConsumerApp;
use super::poll::Phase;
use crate::apps::ctx::AppCtx;
use crate::base::{ErrorCode, Micros, Offset, PartitionId};
use crate::local_call::Destination;
use crate::trace::PauseWhy;

/// The delay before a record is read again after its retry write has failed. Spring seeks at once, and then waits this
/// long for the pending fetch of an idle partition. The fixed delay keeps a run without latency from spinning.
const READ_AGAIN_US: Micros = 500_000;

/// A record that could not be written to a retry topic or the dead-letter topic.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct FailedRetryWrite {
    /// The partition that the record blocks, in the main topic or in a retry topic.
    pub partition: PartitionId,
    /// The record's offset in that partition.
    pub offset: Offset,
    /// The topic that the record was to be forwarded to.
    pub to: Destination,
    /// The error of the last send.
    pub error: ErrorCode,
}

impl ConsumerApp {
    /// The records that block a partition of this consumer now. At most one for each partition.
    pub fn failed_retry_writes(&self) -> impl Iterator<Item = FailedRetryWrite> {
        self.state.failed_retry_writes.iter().copied().filter(|write| {
            let mut owned = self.consumer.owned();
            self.state.sending.has(write.partition, write.offset)
                || owned.any(|owned| (owned.partition, owned.processed) == (write.partition, write.offset))
        })
    }

    /// Notes the failure, unless an earlier record blocks the partition.
    pub(super) fn note_failed_retry_write(&mut self, write: FailedRetryWrite) {
        let is_before = |other: FailedRetryWrite| other.partition == write.partition && other.offset < write.offset;
        if !self.failed_retry_writes().any(is_before) {
            let noted = &mut self.state.failed_retry_writes;
            noted.retain(|other| other.partition != write.partition);
            noted.push(write);
        }
    }

    /// Seeks back to a record whose retry write has failed, and pauses its partition briefly. Later records that are
    /// already done are processed again. A worker only retries its own record.
    pub(super) fn stop_at(&mut self, write: FailedRetryWrite, ctx: &mut AppCtx) {
        let until_us = ctx.now() + READ_AGAIN_US;
        if self.has_workers() {
            return self
                .state
                .workers
                .end_retry_write((write.partition, write.offset), Some(until_us));
        }
        // A slot is the index of a partition among those that the consumer owns. It may have lost this one.
        let Some(slot) = self.consumer.slot(write.partition) else {
            return;
        };
        // The consumer is already back at or before this record, so it will read it again anyway.
        if self.consumer.stored_offset(slot) <= write.offset {
            return;
        }

        let is_current_partition = self.state.work.front().is_some_and(|run| run.slot == slot);
        self.pause_at(
            (slot, write.partition),
            write.offset,
            until_us,
            PauseWhy::ForwardFailed,
            ctx,
        );
        if is_current_partition {
            // The timer and the attempt count belonged to a record that has just been dropped. A new timer number makes
            // the pending timer stale.
            self.state.timer += 1;
            self.state.failed = None;
            if self.phase() == Phase::Processing {
                self.work(ctx);
            }
        }
    }
}
