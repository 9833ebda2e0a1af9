//! Handles an exception that the code of a Kafka Streams application throws for a record. By default the application
//! shuts down. With `failure.policy=skip` it continues.

use super::ConsumerApp;
use super::processing::CurrentRecord;
use crate::apps::ctx::AppCtx;
use crate::local_call::Partitioning;
use crate::trace::FatalError;

impl ConsumerApp {
    /// Ends the application without a commit. So its next start fails at the same record.
    pub(super) fn shut_down_at(&mut self, current: &CurrentRecord, ctx: &mut AppCtx) {
        ctx.fatal_error(FatalError::Record(current.partition, current.offset));
        self.send_stream_dead_letter(current, ctx);
        self.state.work.clear();
        if self.guarantee().is_some() {
            // These flags force a commit that only waits for the producer, or aborts the transaction.
            self.state.transform.has_failed = true;
            self.state.transform.gives_up = true;
        } else {
            self.state.interval.due_us = None;
            self.close();
        }
    }

    /// Sends a failed record to the dead-letter topic of Kafka Streams, if there is one. The producer of the results
    /// writes it, so it is aborted together with them.
    pub(super) fn send_stream_dead_letter(&mut self, current: &CurrentRecord, ctx: &mut AppCtx) {
        if self.config.application.stream_dlq().is_some() {
            let after_outputs = self.config.outputs.len();
            self.send_to(after_outputs, (Partitioning::ByKey, None), current.record, None, ctx);
        }
    }
}
