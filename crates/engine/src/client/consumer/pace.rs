//! The application's speed, and whether it hangs. Users can change both during a run.

use super::Consumer;
use crate::base::Micros;
use crate::node::Ctx;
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

impl Consumer {
    /// How long the application will work on the next record.
    #[must_use]
    pub fn processing_us(&self) -> Micros {
        self.application.pace.processing_us.unwrap_or(self.config.processing_us)
    }

    /// Whether the application hangs.
    #[must_use]
    pub fn is_stalled(&self) -> bool {
        self.application.pace.stalled
    }

    /// Time per record, if a user has changed it.
    #[must_use]
    pub fn slow_us(&self) -> Option<Micros> {
        self.application.pace.processing_us
    }

    /// Makes the application hang, or resumes it. It hangs in the middle of the current record, or else of the next
    /// one, and does not return to `poll()`. Heartbeats continue until `max.poll.interval.ms` has passed (KIP-62).
    pub(super) fn stall(&mut self, stalled: bool, ctx: &mut Ctx) {
        if self.application.pace.stalled == stalled {
            return;
        }
        self.application.pace.stalled = stalled;
        if stalled {
            ctx.record(Fact::ApplicationStalled);
        } else {
            ctx.record_as_cause(Fact::ApplicationGoesOn);
            if let Some(number) = self.application.pace.done.take() {
                self.on_processed(number, ctx);
            }
        }
    }

    /// Called when the processing time of the record in hand has passed. Returns whether the application hangs, so that
    /// the record is not finished.
    pub(super) fn hangs(&mut self, number: u32) -> bool {
        let pace = &mut self.application.pace;
        if pace.stalled {
            pace.done = Some(number);
        }
        pace.stalled
    }
}
