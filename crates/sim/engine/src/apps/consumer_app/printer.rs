//! The application of `kafka-console-consumer`: it prints each record, and ends after `--max-messages`.

use super::ConsumerApp;
use crate::apps::ctx::AppCtx;
use crate::base::{Micros, PartitionId};
use crate::log::LogEntry;
use crate::node::ClientTimer;
use crate::wire::SeekTo;
use std::collections::VecDeque;
use std::ops::Range;

/// The options of a console consumer.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ConsoleConsumerOptions {
    /// The number of records after which the console consumer exits (`--max-messages`).
    pub max_messages: u64,
    /// Whether the tool counts all records of a poll before it compares with `max_messages`, as the performance test does.
    pub takes_whole_polls: bool,
    /// The partition and start offset from `--partition` and `--offset`. If set, the consumer joins no group.
    pub assigned: Option<(PartitionId, SeekTo)>,
    /// Whether the console consumer's group is part of the setup. Only then do its records count in the metrics.
    pub is_counted: bool,
}

/// Consecutive records of one batch that a console consumer has printed.
#[derive(Debug, Clone)]
#[allow(missing_docs)] // Plain data.
pub struct PrintedRecords {
    /// Number of records that were printed before these.
    pub before: u64,
    pub partition: PartitionId,
    /// The records' batch.
    pub entry: LogEntry,
    /// The records' indexes in the batch.
    pub indexes: Range<usize>,
}

/// The output of a console consumer.
#[derive(Debug, Clone, Default)]
pub struct Printer {
    /// The last [`Printer::MAX_KEPT`] ranges of printed records, the oldest first.
    pub last: VecDeque<PrintedRecords>,
    /// The total number of printed records.
    pub count: u64,
    /// The total size of the printed keys and values.
    pub bytes: u64,
    /// The times at which the first and the last record were printed.
    pub times_us: Option<(Micros, Micros)>,
}

impl Printer {
    /// The maximum number of record ranges that are kept. A terminal that falls further behind misses records.
    pub(crate) const MAX_KEPT: usize = 1_000;
}

impl ConsumerApp {
    /// The output of a console consumer.
    #[must_use]
    pub fn printer(&self) -> &Printer {
        &self.printer
    }

    /// Calls `assign()` and `seek()`, if a partition was given.
    pub(super) fn start_printing(&mut self) {
        if let Some((partition, to)) = self.config.printing.as_ref().and_then(|printing| printing.assigned) {
            self.consumer.assign(&[partition]);
            self.consumer.seek(to, Some(partition.topic));
        }
        if self.left_to_print() == 0 {
            self.close();
        }
    }

    /// Returns how many records remain until `--max-messages`, or `u64::MAX` for other applications. The real tool
    /// seeks back to the first record that it has not printed; here `poll()` just returns no more.
    #[inline]
    pub(super) fn left_to_print(&self) -> u64 {
        let Some(printing) = &self.config.printing else {
            return u64::MAX;
        };
        match printing.max_messages.saturating_sub(self.printer.count) {
            1.. if printing.takes_whole_polls => u64::MAX,
            left => left,
        }
    }

    /// Prints the polled records. They take no time, and none of them fails.
    #[cold]
    pub(super) fn print(&mut self, ctx: &mut AppCtx) {
        while let Some(range) = self.state.work.pop_front() {
            self.consumer.store_position(range.slot);
            // Only the latest output is kept.
            if self.printer.last.len() == Printer::MAX_KEPT {
                self.printer.last.pop_front();
            }
            self.printer.last.push_back(PrintedRecords {
                before: self.printer.count,
                partition: range.partition,
                entry: range.entry.clone(),
                indexes: range.from as usize..range.to as usize,
            });

            // Update the totals, and the times of the first and the last record.
            self.printer.count += u64::from(range.to - range.from);
            for record in range.records() {
                let key_bytes = record.key.map_or(0, |key| ctx.dictionary().key_bytes(key));
                self.printer.bytes += u64::from(key_bytes) + u64::from(record.value_bytes);
            }
            let first_us = self.printer.times_us.map_or(ctx.now(), |(first_us, _)| first_us);
            self.printer.times_us = Some((first_us, ctx.now()));

            // If the group is part of the setup, the records also count as processed in its metrics.
            let printing = self.config.printing.as_ref();
            if printing.is_some_and(|printing| printing.is_counted) {
                self.process(&range, ctx);
            }
        }

        if self.left_to_print() == 0 {
            // `--max-messages` is reached. The console consumer now seeks back to the records that it has not printed
            // (`resetUnconsumedOffsets`). The only visible effect is that its last commit has no leader epoch.
            self.consumer.forget_epochs_of_buffered();
            self.close();
        }
        // The timer only wakes the thread, so that the next `poll()` follows at once.
        ctx.timer_in(0, ClientTimer::FetchRetry);
    }
}
