//! Replaces a producer by one with other settings, as a redeployment of its application does.

use super::{Caller, Producer, ProducerConfig};
use crate::base::Micros;
use crate::node::Ctx;
use std::mem::replace;
use std::sync::Arc;

/// A `close()` that waits for the producer's last records.
#[derive(Debug, Clone)]
pub(super) struct Closing {
    since_us: Micros,
    /// The settings of the producer that will take over.
    config: Arc<ProducerConfig>,
}

impl Producer {
    /// Closes the producer, which sends its buffered records without waiting for `linger.ms`. Once each has a result,
    /// a producer with `config` takes over. New records wait for that one.
    pub(crate) fn redeploy(&mut self, config: Arc<ProducerConfig>, caller: &mut dyn Caller, ctx: &mut Ctx) {
        debug_assert!(
            self.transactions.is_none(),
            "a transactional producer is not redeployed"
        );
        let since_us = self.closing.as_ref().map_or(ctx.now(), |closing| closing.since_us);
        self.closing = Some(Closing { since_us, config });
        self.source.is_calling = true;
        self.run_sender(ctx);
        self.finish_redeployment(caller, ctx);
    }

    /// Whether a redeployment waits for this producer to send its last records.
    pub(crate) fn is_closing(&self) -> bool {
        self.closing.is_some()
    }

    /// The total time for which redeployments have kept the application from sending.
    pub(crate) fn downtime_us(&self, now: Micros) -> Micros {
        self.closed_us + self.closing.as_ref().map_or(0, |closing| now - closing.since_us)
    }

    /// Starts the new producer if the old one has nothing left to send.
    #[cold]
    pub(super) fn finish_redeployment(&mut self, caller: &mut dyn Caller, ctx: &mut Ctx) {
        let is_closed = self.waiting() == 0 && self.in_flight() == 0;
        if is_closed && let Some(config) = self.end_closing(ctx.now()) {
            self.replace_with(config, ctx);
            self.send_blocked(caller, ctx);
            self.run_sender(ctx);
        }
    }

    /// Ends the wait in `close()`, if there is one, and returns the settings of the next producer.
    pub(super) fn end_closing(&mut self, now: Micros) -> Option<Arc<ProducerConfig>> {
        let closing = self.closing.take()?;
        self.closed_us += now - closing.since_us;
        Some(closing.config)
    }

    /// Replaces a producer that has no batches with a new one.
    pub(crate) fn replace_with(&mut self, config: Arc<ProducerConfig>, ctx: &Ctx) {
        let new = Self::new(ctx.me().number(), config, self.metadata.bootstrap().into());
        let mut old = replace(self, new);

        // Keep the old accumulator, with the new settings. It numbers the records, and the ledger (the audit of lost
        // and duplicated records) needs those numbers to continue.
        old.accumulator.format = self.accumulator.format;
        old.accumulator.reserved_bytes = self.accumulator.reserved_bytes;
        self.accumulator = old.accumulator;

        // Late responses to the old producer must match no request of the new one.
        self.requests.continue_from(&old.requests);
        self.last_sent = old.last_sent;
        self.closed_us = old.closed_us;

        // Records that wait for `send()` start over: their partition is chosen again, and `max.block.ms` begins again.
        self.blocked = old.blocked;
        self.blocked.forget_chosen_partitions();
        self.source.has_queued = self.is_blocked();
    }
}
