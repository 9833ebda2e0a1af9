//! The timestamps that an application gives its records.

use crate::base::{Micros, Random};
use crate::log::{Timestamp, millis_since_1970, timestamp_from_millis};

/// How the application of a producer reads the time.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum ProducerClock {
    /// As the brokers do.
    #[default]
    Right,
    /// In seconds. Kafka takes them for milliseconds, which makes a day in January 1970.
    Seconds,
    /// In microseconds, which Kafka takes for a time in 57,000 years.
    Microseconds,
    /// The application's clock is fast by this much.
    Ahead(Micros),
    /// The application's clock is slow by this much.
    Behind(Micros),
}

impl ProducerClock {
    /// The timestamp that it gives a moment of the run.
    #[must_use]
    pub fn read(self, at_us: Micros) -> Timestamp {
        let right = at_us.cast_signed();
        match self {
            Self::Right => right,
            Self::Seconds => timestamp_from_millis(millis_since_1970(right) / 1_000),
            Self::Microseconds => timestamp_from_millis(millis_since_1970(right) * 1_000),
            Self::Ahead(by_us) => right.saturating_add_unsigned(by_us),
            Self::Behind(by_us) => right.saturating_sub_unsigned(by_us).max(timestamp_from_millis(0)),
        }
    }
}

/// The rule by which one application sets the timestamps of its records.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct TimestampRule {
    /// The application's clock.
    pub clock: ProducerClock,
    /// Percentage of the records that are sent later than their event has happened.
    pub late_percent: u8,
    /// How much later.
    pub late_us: Micros,
}

impl TimestampRule {
    /// The timestamp of a record that is made now. Draws a random number only if records can be late.
    pub(crate) fn draw(&self, now: Micros, random: &mut Random) -> Timestamp {
        let is_late = self.late_percent > 0 && random.below_u64(100) < u64::from(self.late_percent);
        // No event has happened before the run began.
        self.clock
            .read(now.saturating_sub(if is_late { self.late_us } else { 0 }))
    }
}
