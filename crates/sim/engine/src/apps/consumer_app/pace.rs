//! The application's speed, and whether it hangs. Users can change both during a run.

use super::ConsumerApp;
use crate::apps::ctx::AppCtx;
use crate::base::Micros;
use crate::log::Record;
use crate::trace::Fact;

/// The number of records after which older ones count half in the average processing time.
const RECENT_RECORDS: u64 = 1_000;
/// The last call counts as one of this many in the average wait for the sink.
const RECENT_CALLS: u64 = 8;

/// The application's speed.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct ProcessingSpeed {
    /// Time per record, if it differs from `processing.ms`.
    pub(super) processing_us: Option<Micros>,
    /// Whether the application hangs.
    stalled: bool,
    /// The number of the processing timer that expired while the application was hanging. The record is finished when
    /// it resumes.
    pub(super) done: Option<u32>,
    /// The number of recently processed records. Only counted with `slow.records`.
    recent_records: u64,
    /// The time that the slow ones among them took beyond the usual.
    recent_extra_us: Micros,
    /// The moving average of the time that a record has waited for the sink's delay and for its lock.
    recent_sink_us: Micros,
}

impl ProcessingSpeed {
    /// Adds the wait of a call with that many `records` to the average. A call without a wait ends it: the sink has
    /// recovered.
    pub(super) fn note_sink_wait(&mut self, wait_us: Micros, records: usize) {
        if wait_us == 0 {
            self.recent_sink_us = 0;
            return;
        }
        let per_record_us = wait_us / records as u64;
        self.recent_sink_us = (self.recent_sink_us * (RECENT_CALLS - 1) + per_record_us) / RECENT_CALLS;
    }
}

impl ConsumerApp {
    /// The average processing time per record. It includes the recent slow records and waits for the sink, and with batch
    /// processing the record's share of the fixed cost of a full batch.
    #[must_use]
    pub fn processing_us(&self) -> Micros {
        let application = &self.config.application;
        let call_us = application.call_us_per_record(self.consumer.config().max_poll_records);
        let pace = &self.state.pace;
        let extra_us = pace.recent_extra_us.checked_div(pace.recent_records).unwrap_or(0);
        self.usual_record_us() + extra_us + call_us + pace.recent_sink_us
    }

    /// The processing time of one record, without the fixed cost of its call.
    pub(super) fn record_us(&self, record: &Record, ctx: &AppCtx) -> Micros {
        self.config
            .application
            .record_us(record.id(), self.usual_record_us(), ctx.dictionary())
    }

    /// Adds processed records to the average of [`ConsumerApp::processing_us`].
    #[cold]
    pub(super) fn count_slow_records(&mut self, records: &[Record], ctx: &AppCtx) {
        for record in records {
            let extra_us = self.record_us(record, ctx) - self.usual_record_us();
            let pace = &mut self.state.pace;
            if pace.recent_records == RECENT_RECORDS {
                pace.recent_records /= 2;
                pace.recent_extra_us /= 2;
            }
            pace.recent_records += 1;
            pace.recent_extra_us += extra_us;
        }
    }

    pub(super) fn usual_record_us(&self) -> Micros {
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
    /// one, and does not return to `poll()`. Heartbeats continue until `max.poll.interval.ms` has passed (KIP-62). With
    /// workers, all of them hang, and the consumer keeps polling.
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
            } else if let Some(timer) = self.state.pace.done.take() {
                // The timer of the current record has expired during the stall, so the record is finished now.
                self.on_processed(timer, ctx);
            }
        }
    }
}
