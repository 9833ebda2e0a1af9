//! Offsets without a record for the application: transaction markers, aborted records, and gaps left by compaction
//! (`CompletedFetch`).

use super::ConsumerEvent;
use super::owned::TopicPartitionState;
use crate::base::Offset;
use crate::log::{AbortedTransaction, LogEntry};
use crate::node::{Bug, Ctx};
use crate::trace::Fact;
use std::collections::VecDeque;

/// The aborted transactions that a fetch has reported to a `read_committed` consumer.
#[derive(Debug, Clone, Default)]
pub(super) struct Aborted(pub(super) Vec<AbortedTransaction>);

impl Aborted {
    /// Whether the batch belongs to an aborted transaction. The broker sends such batches, and the client drops them.
    #[inline]
    pub(super) fn has(&self, entry: &LogEntry, ctx: &Ctx) -> bool {
        self.contains(entry) && !ctx.has_bug(Bug::AbortedDelivered)
    }

    #[inline]
    pub(super) fn contains(&self, entry: &LogEntry) -> bool {
        self.0.iter().any(|aborted| aborted.contains(entry))
    }
}

impl TopicPartitionState {
    /// Moves the position over offsets without records.
    #[inline]
    pub(super) fn skip_to(&mut self, to: Offset, events: &mut VecDeque<ConsumerEvent>, ctx: &mut Ctx) {
        if to > self.position {
            let partition = self.id;
            let from = std::mem::replace(&mut self.position, to);
            self.skipped_from.get_or_insert(from);
            // `Fetcher::collect` sets the epoch at each batch, so it is always known here.
            events.push_back(ConsumerEvent::Skipped(
                partition,
                self.position_epoch.unwrap_or(0),
                from..to,
            ));
            ctx.record(Fact::OffsetsSkipped { partition, from, to });
        }
    }

    /// Advances `processed` over the skipped offsets that follow the last returned record, once that record is
    /// processed. Returns whether it moved.
    pub(super) fn catch_up(&mut self) -> bool {
        let has_moved = self.skipped_from.take_if(|from| *from == self.processed).is_some();
        if has_moved {
            self.processed = self.position;
            self.processed_epoch = self.position_epoch;
        }
        has_moved
    }
}
