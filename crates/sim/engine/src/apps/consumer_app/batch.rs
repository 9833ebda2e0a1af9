//! Batch processing: one call to the database or service has several records, which succeed or fail together.
//!
//! The fixed cost of a call is then paid once for all of them. But the application does not learn which record was at
//! fault. Spring's batch listener does the same when it throws a plain exception.

use super::ConsumerApp;
use super::processing::CurrentRecord;
use crate::apps::ctx::AppCtx;
use crate::log::FailureWhy;

impl ConsumerApp {
    pub(super) fn has_batches(&self) -> bool {
        self.config.application.batch_size > 1
    }

    /// The number of records in the next call to the downstream service; 1 without batch processing.
    pub(super) fn batch_len(&self) -> usize {
        if self.has_batches() { self.batch().count() } else { 1 }
    }

    /// Returns the unprocessed records of the poll that are in the same partition as the next one.
    pub(super) fn rest_of_partition(&self) -> impl Iterator<Item = CurrentRecord> {
        let slot = self.state.work.front().map(|run| run.slot);
        let runs = self.state.work.iter().take_while(move |run| Some(run.slot) == slot);
        runs.flat_map(|run| (run.from..run.to).filter_map(|index| CurrentRecord::at(run, index)))
    }

    /// Returns the records of the next call.
    pub(super) fn batch(&self) -> impl Iterator<Item = CurrentRecord> {
        self.rest_of_partition()
            .take(self.config.application.batch_size as usize)
    }

    /// Calls `handle` for the failed record, and then for each other record of its batch, which fails with it.
    pub(super) fn handle_failed_batch(
        &mut self,
        first: &CurrentRecord,
        attempt: u32,
        why: FailureWhy,
        handle: fn(&mut Self, &CurrentRecord, u32, FailureWhy, &mut AppCtx),
        ctx: &mut AppCtx,
    ) {
        // The batch begins with `first`, whose failure is already traced. Collect the rest now, because `handle`
        // removes records from the batch.
        let others: Vec<CurrentRecord> = self.batch().skip(1).collect();
        handle(self, first, attempt, why, ctx);
        for current in &others {
            current.record_failure(attempt, why, ctx);
            handle(self, current, attempt, why, ctx);
        }
    }
}
