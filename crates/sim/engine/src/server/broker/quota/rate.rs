//! A client's rate and its throttle time (`Rate`, `SampledStat`, `QuotaUtils`).
//!
//! Kafka computes `round((rate - quota) / quota * window)` with doubles. With whole bytes this equals `(bytes * 1000 -
//! quota * window) / quota`, rounded half up to a millisecond, which is computed here. Only if the exact value is a
//! half can Kafka's double differ by one millisecond.

use crate::server::broker::BrokerConfig;

/// The window over which a byte rate is measured: the number of samples and their length.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Window {
    /// `quota.window.num`, including the current sample.
    samples: u64,
    /// `quota.window.size.seconds`, in milliseconds.
    size_ms: u64,
}

impl Window {
    pub(super) fn from_config(config: &BrokerConfig) -> Self {
        Self {
            samples: u64::from(config.quota_window_num.max(1)),
            size_ms: u64::from(config.quota_window_size_s.max(1)) * 1_000,
        }
    }

    /// Returns how many bytes a `quota` in bytes per second allows over the full samples of the window
    /// (`ClientQuotaManager.getMaxValueInQuotaWindow`).
    pub(super) fn max_bytes(self, quota: u64) -> u64 {
        let full_ms = u128::from((self.samples - 1) * self.size_ms);
        u64::try_from(u128::from(quota) * full_ms / 1_000).unwrap_or(u64::MAX)
    }
}

/// One part of the window (`SampledStat.Sample`).
#[derive(Debug, Clone, Copy)]
struct Sample {
    bytes: i64,
    start_ms: u64,
    last_event_ms: u64,
}

impl Sample {
    fn new(now_ms: u64) -> Self {
        Self {
            bytes: 0,
            start_ms: now_ms,
            last_event_ms: now_ms,
        }
    }
}

/// A client's bytes in the window (`Rate` over `WindowedSum`). Keeps one sample more than it counts.
#[derive(Debug, Clone, Default)]
pub(super) struct Rate {
    samples: Vec<Sample>,
    current: usize,
}

impl Rate {
    /// Adds bytes to the current sample, after starting a new one if it has run its length (`SampledStat.record`).
    pub(super) fn record(&mut self, bytes: i64, window: Window, now_ms: u64) {
        if self.samples.is_empty() {
            self.samples.push(Sample::new(now_ms));
        }
        if now_ms - self.samples[self.current].start_ms >= window.size_ms {
            // The ring has one slot more than the window, because the oldest sample can still overlap it.
            self.current = (self.current + 1) % (window.samples as usize + 1);
            match self.samples.get_mut(self.current) {
                Some(oldest) => *oldest = Sample::new(now_ms),
                None => self.samples.push(Sample::new(now_ms)),
            }
        }
        let current = &mut self.samples[self.current];
        current.bytes += bytes;
        current.last_event_ms = now_ms;
    }

    /// Returns the bytes in the window and its length in milliseconds, and resets the samples that are too old
    /// (`SampledStat.purgeObsoleteSamples`).
    fn measure(&mut self, window: Window, now_ms: u64) -> (u64, u64) {
        let max_age_ms = window.samples * window.size_ms;
        let mut bytes = 0;
        let mut oldest_ms = now_ms;
        for sample in &mut self.samples {
            if now_ms - sample.last_event_ms >= max_age_ms {
                *sample = Sample::new(now_ms);
            }
            bytes += sample.bytes;
            oldest_ms = oldest_ms.min(sample.start_ms);
        }
        // The window runs from the start of the oldest sample. A shorter one is padded to all samples but the current
        // one, so that the first bytes do not count as a very high rate (`Rate.windowSize`).
        let elapsed_ms = now_ms - oldest_ms;
        let missing_samples = (window.samples - 1).saturating_sub(elapsed_ms / window.size_ms);
        let window_ms = (elapsed_ms + missing_samples * window.size_ms).max(1);
        (u64::try_from(bytes).unwrap_or(0), window_ms)
    }

    /// Counts the bytes and returns the throttle time in milliseconds (`QuotaUtils.throttleTime`).
    pub(super) fn record_and_throttle_ms(&mut self, bytes: u64, quota: u64, window: Window, now_ms: u64) -> u64 {
        self.record(i64::try_from(bytes).unwrap_or(i64::MAX / 2), window, now_ms);
        let (bytes, window_ms) = self.measure(window, now_ms);
        throttle_ms(bytes, window_ms, quota)
    }
}

/// Returns how long a client must be silent for its rate to fall to the quota: (rate − quota) / quota × window, to the
/// nearest millisecond.
fn throttle_ms(bytes: u64, window_ms: u64, quota: u64) -> u64 {
    let quota = u128::from(quota.max(1));
    let over = (u128::from(bytes) * 1_000).saturating_sub(quota * u128::from(window_ms));
    u64::try_from((2 * over + quota) / (2 * quota)).unwrap_or(u64::MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    const WINDOW: Window = Window {
        samples: 11,
        size_ms: 1_000,
    };

    /// The numbers of `ClientQuotaManagerTest.testQuotaViolation`.
    #[test]
    fn a_spike_is_throttled_as_kafka_throttles_it() {
        let mut rate = Rate::default();
        let mut now_ms = 50_000;
        for _ in 0..10 {
            assert_eq!(rate.record_and_throttle_ms(400, 500, WINDOW, now_ms), 0);
            now_ms += 1_000;
        }
        now_ms += 500;
        // 400 × 10 + 2300 = 6300 bytes in 10.5 s are 600 a second: (600 − 500) / 500 × 10.5 s.
        assert_eq!(rate.record_and_throttle_ms(2_300, 500, WINDOW, now_ms), 2_100);
        now_ms += 2_100;
        for _ in 0..10 {
            rate.record_and_throttle_ms(400, 500, WINDOW, now_ms);
            now_ms += 1_000;
        }
        let after = rate.record_and_throttle_ms(0, 500, WINDOW, now_ms);
        assert_eq!(after, 0, "the spike is out of the window");
    }

    /// `ClientQuotaManagerTest.testQuotaParsing`: a new quota also applies to earlier traffic.
    #[test]
    fn a_new_quota_applies_to_earlier_traffic() {
        let mut rate = Rate::default();
        let bytes = 2_500 * 11;
        // 27 500 bytes in the shortest window, 10 s: 2750 per second.
        assert_eq!(rate.record_and_throttle_ms(bytes, 2_000, WINDOW, 0), 3_750);
        assert_eq!(rate.record_and_throttle_ms(0, 3_000, WINDOW, 0), 0);
        assert_eq!(rate.record_and_throttle_ms(0, 500, WINDOW, 0), 45_000);
        assert_eq!(rate.record_and_throttle_ms(1_000 * 11, 4_000, WINDOW, 0), 0); // 38 500 in 10 s
    }

    /// `ClientQuotaManagerTest.testGetMaxValueInQuotaWindowWithNonDefaultQuotaWindow`
    #[test]
    fn a_window_holds_its_full_samples_of_the_quota() {
        let window = |samples| Window {
            samples,
            size_ms: 1_000,
        };
        assert_eq!(window(4).max_bytes(10), 30);
        assert_eq!(window(11).max_bytes(500), 5_000);
        let mut rate = Rate::default();
        assert_eq!(rate.record_and_throttle_ms(30, 10, window(4), 0), 0); // as much as may be
        assert_eq!(rate.record_and_throttle_ms(1, 10, window(4), 0), 100); // a tenth of a second too much
    }

    #[test]
    fn the_throttle_time_is_rounded_half_up() {
        assert_eq!(throttle_ms(10_000, 10_000, 1_000), 0, "exactly the quota");
        assert_eq!(throttle_ms(10_001, 10_000, 1_000), 1);
        assert_eq!(throttle_ms(20_001, 10_000, 2_000), 1); // half a millisecond rounds up, as Math.round does
        assert_eq!(throttle_ms(30_001, 10_000, 3_000), 0, "a third rounds down");
        assert_eq!(throttle_ms(u64::MAX, 1, 1), u64::MAX);
    }

    #[test]
    fn an_empty_response_is_not_counted() {
        let mut rate = Rate::default();
        assert_eq!(rate.record_and_throttle_ms(6_000, 500, WINDOW, 0), 2_000);
        rate.record(-6_000, WINDOW, 0);
        assert_eq!(rate.record_and_throttle_ms(5_000, 500, WINDOW, 0), 0);
    }

    #[test]
    fn after_a_long_silence_the_window_is_empty_and_ten_seconds_long() {
        let mut rate = Rate::default();
        rate.record_and_throttle_ms(100_000, 500, WINDOW, 0);
        assert_eq!(rate.record_and_throttle_ms(5_000, 500, WINDOW, 100_000), 0);
        assert_eq!(rate.record_and_throttle_ms(500, 500, WINDOW, 100_000), 1_000);
    }
}
