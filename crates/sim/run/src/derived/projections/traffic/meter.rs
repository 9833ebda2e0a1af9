//! Measures a rate that reacts to a change within a few records, and is stable otherwise.
//!
//! The engine's rates are averages over five seconds, like Kafka's metrics. At a twentieth of the real speed, a picture
//! would take 100 seconds to follow them.

use partitura_engine::base::Micros;

/// Measures a record rate over a window that is halved when it gets too long: after `SHORT_MS`, if it holds enough
/// records for a stable rate.
#[derive(Debug, Clone, Copy, Default)]
pub(in crate::derived::projections) struct Meter<const SHORT_MS: u64> {
    records: f32,
    since_us: Micros,
    last_us: Micros,
}

impl<const SHORT_MS: u64> Meter<SHORT_MS> {
    const SHORT_US: Micros = SHORT_MS * 1_000;
    const ENOUGH: f32 = SHORT_MS as f32 / 5.0;
    /// The length at which the window is halved, however few records it holds.
    const LONG_US: Micros = 3 * Self::SHORT_US;
    /// The maximum weight of the earlier records after a change in load, as a number of records.
    const PAST: f32 = 48.0;
    /// The shortest pause that can count as stopped traffic. Shorter pauses are normal, because records come in
    /// batches.
    const PAUSE_US: Micros = 600_000;
    /// After a pause of this length, the earlier records say nothing about the rate.
    const EXPIRY_US: Micros = 5_000_000;
    /// The minimum window length while there are few records, because a single record or burst does not define a rate.
    const MIN_SPAN_US: Micros = 1_000_000;

    /// Counts a record in the window over which the rate is measured. The window shrinks after a pause, and when it
    /// gets too long. Returns the factor by which that has scaled the weight of the earlier records, which is usually
    /// 1.
    #[inline]
    pub(in crate::derived::projections) fn add(&mut self, at_us: Micros) -> f32 {
        let span = at_us - self.since_us.min(at_us);
        let factor = if self.records == 0.0 {
            self.since_us = at_us;
            1.0
        } else if self.is_silent(at_us) && at_us - self.last_us > Self::EXPIRY_US {
            // After so long a pause, the window starts again from nothing.
            self.shorten(0.0, at_us)
        } else if self.is_silent(at_us) {
            // Exclude the pause from the new rate, and shrink the window so that the next records dominate it.
            self.since_us += at_us - self.last_us;
            self.forget(at_us)
        } else if span > Self::LONG_US || (span > Self::SHORT_US && self.records > Self::ENOUGH) {
            // Halve the window and its count. The rate stays the same, but follows a change sooner.
            self.shorten(0.5, at_us)
        } else {
            1.0
        };
        self.records += 1.0;
        self.last_us = at_us;
        factor
    }

    /// Shrinks the window without changing the rate, so that the next records dominate it. Returns the factor by which
    /// the weight of the earlier records was scaled.
    pub(super) fn forget(&mut self, now: Micros) -> f32 {
        self.shorten((Self::PAST / self.records).min(1.0), now)
    }

    fn shorten(&mut self, factor: f32, now: Micros) -> f32 {
        self.records *= factor;
        self.since_us = now - (now.saturating_sub(self.since_us) as f64 * f64::from(factor)) as Micros;
        factor
    }

    /// Whether the traffic has paused for so long that eight records should have come at its earlier rate.
    fn is_silent(&self, now: Micros) -> bool {
        let pause = now.saturating_sub(self.last_us);
        pause > Self::PAUSE_US && pause as f32 * self.records > 8.0 * self.span_us(self.last_us) as f32
    }

    fn span_us(&self, now: Micros) -> Micros {
        let is_one_burst = self.last_us == self.since_us;
        let min_us = if self.records < 4.0 || is_one_burst {
            Self::MIN_SPAN_US
        } else {
            1
        };
        now.saturating_sub(self.since_us).max(min_us)
    }

    /// Returns the rate in records per second of virtual time.
    pub(in crate::derived::projections) fn per_s(&self, now: Micros) -> f64 {
        f64::from(self.records) * self.per_record(now)
    }

    /// Returns how much one record in the window adds to the rate, in records per second.
    pub(super) fn per_record(&self, now: Micros) -> f64 {
        if self.is_silent(now) {
            return 0.0;
        }
        1e6 / self.span_us(now) as f64
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn count(meter: &mut Meter<2_000>, from_us: Micros, records: u64, every_us: Micros) -> Micros {
        for record in 1..=records {
            meter.add(from_us + record * every_us);
        }
        from_us + records * every_us
    }

    #[test]
    fn it_follows_a_change_within_a_few_records() {
        let mut meter = Meter::default();
        let now = count(&mut meter, 3_000_000, 20_000, 1_000);
        assert!((meter.per_s(now) - 1_000.0).abs() < 5.0, "{}", meter.per_s(now));
        meter.forget(now);
        let now = count(&mut meter, now, 400, 2_000);
        assert!((meter.per_s(now) - 500.0).abs() < 35.0, "{}", meter.per_s(now));
    }

    #[test]
    fn a_burst_after_a_long_pause_does_not_revive_the_old_rate() {
        let mut meter = Meter::default();
        let now = count(&mut meter, 0, 500, 10_000);
        let now = count(&mut meter, now + 60_000_000, 5, 0);
        assert_eq!(meter.per_s(now), 5.0);
    }

    #[test]
    fn a_pause_is_no_traffic_and_no_part_of_the_next_rate() {
        let mut meter = Meter::default();
        let now = count(&mut meter, 0, 500, 10_000);
        assert!(meter.per_s(now + 400_000) > 80.0, "the next batch may come");
        assert_eq!(meter.per_s(now + 700_000), 0.0);
        let now = count(&mut meter, now + 60_000_000, 50, 10_000);
        assert!((meter.per_s(now) - 100.0).abs() < 5.0, "{}", meter.per_s(now));
    }
}
