//! Decides what happens to a record after a failed attempt, with `failure.policy=retry-topics`.

use super::RetryDelays;
use crate::base::Micros;

/// A failed attempt at a record.
#[derive(Debug, Clone, Copy)]
pub(crate) struct FailedAttempt {
    /// The number of the attempt, from 1. A redrive starts the count again.
    pub(crate) attempt: u32,
    /// The retry topic that the record was read from, or 0 for the main topic.
    pub(crate) tier: u8,
    /// Whether later records of the same key must stay behind this one.
    pub(crate) is_ordered: bool,
}

/// The next step for a record that has failed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum RetryStep {
    /// Write the record to a retry topic, where it waits for that topic's delay.
    Forward { tier: u8, delay_us: Micros },
    /// Pause the partition, and try the record again where it is.
    PauseAndRetry { delay_us: Micros },
    /// Send the record to the DLQ, or skip it.
    GiveUp,
}

impl FailedAttempt {
    /// Returns the next step. There is one retry topic per delay, and each record gets one retry per delay, whichever
    /// topic it was first tried in.
    pub(crate) fn next_step(self, delays: &RetryDelays) -> RetryStep {
        let Some(backoff_us) = delays.after(self.attempt) else {
            return RetryStep::GiveUp;
        };

        // A tier is the number of a retry topic, from 1, and is usually that of the failed attempt. But an ordered
        // record can only move on. In this topic or an earlier one, it would land behind later records of its key.
        let tier = if self.is_ordered {
            self.tier + 1
        } else {
            self.attempt as u8
        };
        match delays.after(tier.into()) {
            Some(delay_us) => RetryStep::Forward { tier, delay_us },
            // The record is in the last retry topic, but has retries left.
            None => RetryStep::PauseAndRetry { delay_us: backoff_us },
        }
    }
}

#[cfg(test)]
mod tests {
    use super::RetryStep::{Forward, GiveUp, PauseAndRetry};
    use super::*;

    #[test]
    fn each_record_gets_one_retry_per_delay() {
        let delays = RetryDelays::Listed(vec![1, 5, 30]);
        #[rustfmt::skip]
        let table = [
            // case, attempt, tier, is_ordered, next step
            ("first failure", 1, 0, false, Forward { tier: 1, delay_us: 1 }),
            ("first failure, ordered", 1, 0, true, Forward { tier: 1, delay_us: 1 }),
            ("third failure", 3, 2, false, Forward { tier: 3, delay_us: 30 }),
            ("last attempt", 4, 3, false, GiveUp),
            ("last attempt, ordered", 4, 3, true, GiveUp),
            ("redriven to the first retry topic", 1, 1, false, Forward { tier: 1, delay_us: 1 }),
            ("followed its key to the first topic", 1, 1, true, Forward { tier: 2, delay_us: 5 }),
            ("followed its key to the last topic", 1, 3, true, PauseAndRetry { delay_us: 1 }),
            ("one attempt left in the last topic", 3, 3, true, PauseAndRetry { delay_us: 30 }),
        ];
        for (case, attempt, tier, is_ordered, expected) in table {
            let failed = FailedAttempt {
                attempt,
                tier,
                is_ordered,
            };
            assert_eq!(failed.next_step(&delays), expected, "{case}");
        }
    }
}
