//! The timestamps that an application gives its records, and the clock skew of a producer whose clock is wrong.

use crate::base::{Micros, Random};
use crate::log::{Timestamp, millis_since_1970, timestamp_from_millis};

/// The clock from which a producer's application takes record timestamps, and how that clock is wrong.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum ProducerClock {
    /// The application's clock agrees with the brokers' clock.
    #[default]
    Right,
    /// The application gives seconds. Kafka reads them as milliseconds, which yields a date in January 1970.
    Seconds,
    /// The application gives microseconds. Kafka reads them as milliseconds, which yields a date about 57,000 years
    /// away.
    Microseconds,
    /// The application's clock is fast by this much.
    Ahead(Micros),
    /// The application's clock is slow by this much.
    Behind(Micros),
}

impl ProducerClock {
    /// Returns the timestamp that this clock shows at the simulated time `at_us`.
    #[must_use]
    pub fn read(self, at_us: Micros) -> Timestamp {
        let correct = at_us.cast_signed();
        match self {
            Self::Right => correct,
            Self::Seconds => timestamp_from_millis(millis_since_1970(correct) / 1_000),
            Self::Microseconds => timestamp_from_millis(millis_since_1970(correct) * 1_000),
            Self::Ahead(by_us) => correct.saturating_add_unsigned(by_us),
            Self::Behind(by_us) => correct.saturating_sub_unsigned(by_us).max(timestamp_from_millis(0)),
        }
    }
}

/// The rule by which one application sets the timestamps of its records.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct TimestampRule {
    pub clock: ProducerClock,
    /// The percentage of records that are late: their event time is `late_us` before they are sent.
    pub late_percent: u8,
    /// The delay between a late record's event time and its sending.
    pub late_us: Micros,
}

impl TimestampRule {
    /// The timestamp of a record that is made now. Draws a random number only if records can be late.
    pub(crate) fn draw(&self, now: Micros, random: &mut Random) -> Timestamp {
        let is_late = self.late_percent > 0 && random.below_u64(100) < u64::from(self.late_percent);
        // An event time cannot be before the start of the run.
        self.clock
            .read(now.saturating_sub(if is_late { self.late_us } else { 0 }))
    }
}
