//! How records reach the producers: which producer gets a subject, and what happens while `send()` blocks.

use crate::base::{Micros, Random, config};

/// Which producers send the records of a subject.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum SubjectRouting {
    /// Each subject always goes to the same producer, so that its records are sent in order.
    #[default]
    Dealt,
    /// Every producer sends every subject at an equal rate, like several services that write the same keys. There is no
    /// order between the producers.
    All,
}

/// What happens to records while `send()` blocks.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum SourceKind {
    /// The application waits and creates no records, like a loop that calls `send()`.
    #[default]
    Waits,
    /// Records keep arriving and queue up before `send()`, like clicks of visitors.
    Queues,
}

/// A rate limit before `send()`. Records beyond it wait in a queue.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SendLimit {
    /// The subject whose records are rate limited.
    pub subject: String,
    /// Records per second and producer.
    pub per_second: u32,
}

impl SendLimit {
    /// The maximum number of rate limits in force at the same time.
    pub const MAX: usize = 100;
    /// The highest rate that a limit may allow, in records per second.
    pub const MAX_RATE: u32 = 1_000_000;
}

/// A record that the scenario lists explicitly, to be sent at a given time.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ListedEvent {
    /// Time since the start of the run.
    pub at_us: Micros,
    /// The subject, from which the key rule makes the key.
    pub key: String,
    /// The value's text.
    pub value: String,
    /// The record's timestamp in ms since 1970, or `None` to use the producer's clock.
    pub timestamp_ms: Option<i64>,
}

config! {
    /// Records per second, with bursts.
    #[derive(Debug, Clone, PartialEq, Eq)]
    pub struct Rate as rate_settings {
        /// Records per second, of all producers together. Records that the scenario lists are added.
        #[setting(
            440, rate, Workload, number(0, Limits::MAX_RATE as u64),
            live(n => Command::Rate(n)), label("rate"), section(Traffic, 1)
        )]
        pub per_second: u32 = 0,
        /// The periods in which another rate replaces `per_second`.
        pub bursts: Vec<Burst> = Vec::new(),
    }
}

/// A period in which the producers send at a different rate than usual.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Burst {
    /// Start of the burst.
    pub from_us: Micros,
    /// End of the burst, exclusive.
    pub until_us: Micros,
    /// Records per second during the burst.
    pub per_second: u32,
}

/// The mean time between two records of a producer.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Interval {
    /// The mean interval in nanoseconds, because whole microseconds are too coarse for high rates.
    pub mean_ns: u64,
}

impl Interval {
    /// Returns the interval of a producer that sends the fraction `part / whole` of the rate, or `None` if it sends
    /// nothing.
    pub(crate) fn from_rate(per_second: u32, part: u64, whole: u64) -> Option<Self> {
        let mean_ns = (u128::from(whole) * 1_000_000_000).checked_div(u128::from(per_second) * u128::from(part))?;
        Some(Self {
            mean_ns: u64::try_from(mean_ns).unwrap_or(u64::MAX >> 2).clamp(1, u64::MAX >> 2),
        })
    }

    /// The time to the next record in nanoseconds: uniform between 0.5 and 1.5 times the mean, so that producers do
    /// not send in step.
    pub(crate) fn draw_ns(self, random: &mut Random) -> u64 {
        self.mean_ns / 2 + random.below_u64(self.mean_ns + 1)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_drawn_intervals_average_to_the_rate() {
        let mut random = Random::named(7, "p1");
        let interval = Interval::from_rate(300_000, 1, 4).unwrap();
        let total: u64 = (0..100_000).map(|_| interval.draw_ns(&mut random)).sum();
        let expected = 100_000 * interval.mean_ns;
        assert!(
            total.abs_diff(expected) < expected / 100,
            "{total} is far from {expected}"
        );
        assert_eq!(Interval::from_rate(0, 1, 4), None);
        assert_eq!(Interval::from_rate(10, 0, 4), None);
    }
}
