//! How the calls of `send()` in one producer have gone lately.

use partitura_engine::base::Micros;
use partitura_engine::trace::{Event, Fact};

/// A streak of blocked calls or of errors ends after this time without another one.
const QUIET_US: Micros = 3_000_000;
/// The time allowed at the start of a run for the first `send()` to block while the cluster and the topic are created.
const START_US: Micros = 5_000_000;

/// Tracks whether one producer's calls to `send()` have recently blocked or failed.
#[derive(Debug, Clone, Default)]
pub(crate) struct Sends {
    /// Whether `send()` has accepted a record. Before that, it blocks because it has no metadata.
    has_sent: bool,
    /// When `send()` last blocked, not counting calls before the first accepted record.
    blocked_us: Option<Micros>,
    /// The time of the last error, and the number of records that have failed in the same streak of errors.
    failed: Option<(Micros, u64)>,
}

impl Sends {
    /// Records when `send()` last blocked, and adds failed records to the current streak of errors.
    pub(super) fn absorb(&mut self, event: &Event) {
        let failed_records = match event.fact {
            Fact::RecordSent { .. } => {
                self.has_sent = true;
                return;
            }
            // Before the first record, `send()` blocks only because it has no metadata yet.
            Fact::SendBlocked if self.has_sent => {
                self.blocked_us = Some(event.at);
                return;
            }
            Fact::RecordsFailed { records, .. } => records.into(),
            Fact::SendTimedOut
            | Fact::SourceDropped { .. }
            | Fact::RecordTooLarge { .. }
            | Fact::KeyRequired { .. }
            | Fact::NotAuthorized { fails_send: true, .. }
            | Fact::AuthenticationFailed { .. } => 1,
            _ => return,
        };
        let failed_in_streak = self.failed(event.at).unwrap_or(0);
        self.failed = Some((event.at, failed_in_streak + failed_records));
    }

    /// Returns whether `send()` keeps blocking. `blocks` is whether a call is blocked right now.
    pub(crate) fn is_blocked(&self, now_us: Micros, blocks: bool) -> bool {
        match self.blocked_us {
            Some(at_us) => blocks || now_us < at_us + QUIET_US,
            None => blocks && now_us >= START_US && !self.has_sent,
        }
    }

    /// Returns the number of records that have failed in the current streak of errors, or `None` if there is no streak.
    pub(crate) fn failed(&self, now_us: Micros) -> Option<u64> {
        let lasts = self.failed.filter(|(at_us, _)| now_us < at_us + QUIET_US);
        lasts.map(|(_, records)| records)
    }
}
