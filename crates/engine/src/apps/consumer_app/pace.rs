//! The application's speed, and whether it hangs. Users can change both during a run.

use super::ConsumerApp;
use crate::base::Micros;
use crate::node::AppCtx;
use crate::trace::Fact;

/// The application's speed.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct Pace {
    /// Time per record, if it differs from `processing.ms`.
    pub(super) processing_us: Option<Micros>,
    /// Whether the application hangs.
    stalled: bool,
    /// The timer that has expired for the record in hand while the application hangs.
    done: Option<u32>,
}

impl ConsumerApp {
    /// How long the application works on a record. With batches, that includes its part of a full batch's call.
    #[must_use]
    pub fn processing_us(&self) -> Micros {
        let application = &self.config.application;
        let full_batch = application.batch_size.min(self.consumer.config().max_poll_records);
        self.record_us() + application.call_us.div_ceil(full_batch.max(1).into())
    }

    /// How long the next call takes, with all of its records.
    pub(super) fn next_call_us(&self) -> Micros {
        self.config.application.call_us + self.record_us() * self.batch_len() as u64
    }

    fn record_us(&self) -> Micros {
        self.state
            .pace
            .processing_us
            .unwrap_or(self.config.application.processing_us)
    }

    /// Whether the application hangs.
    #[must_use]
    pub(crate) fn is_stalled(&self) -> bool {
        self.state.pace.stalled
    }

    /// Time per record, if a user has changed it.
    #[must_use]
    pub fn slow_us(&self) -> Option<Micros> {
        self.state.pace.processing_us
    }

    /// Makes the application hang, or resumes it. It hangs in the middle of the current record, or else of the next
    /// one, and does not return to `poll()`. Heartbeats continue until `max.poll.interval.ms` has passed (KIP-62).
    /// Workers hang all together, and their consumer polls on.
    pub(super) fn stall(&mut self, stalled: bool, ctx: &mut AppCtx) {
        if self.state.pace.stalled == stalled {
            return;
        }
        self.state.pace.stalled = stalled;
        if stalled {
            ctx.record(Fact::ApplicationStalled);
        } else {
            ctx.record_as_cause(Fact::ApplicationGoesOn);
            if self.has_workers() {
                self.run_workers(ctx);
            } else if let Some(number) = self.state.pace.done.take() {
                self.on_processed(number, ctx);
            }
        }
    }

    /// Called when the processing time of the record in hand has passed. Returns whether the application hangs, so that
    /// the record is not finished.
    pub(super) fn hangs(&mut self, number: u32) -> bool {
        let pace = &mut self.state.pace;
        if pace.stalled {
            pace.done = Some(number);
        }
        pace.stalled
    }
}
