//! A histogram of latencies with a fixed size, like `HdrHistogram` with two significant digits.
//!
//! A bucket is at most 1/128 of its values wide, so the error of a percentile is below 0.8 %. Uses only integers, and
//! allocates memory only for the first value.

use crate::base::Micros;

/// Number of buckets per power of two.
const HALF: usize = 128;
/// The number of bits of the largest value. Longer latencies (above 19 hours) are clamped to it.
const BITS: u32 = 36;

/// A histogram of times in microseconds.
#[derive(Debug, Clone, Default)]
pub struct LatencyHistogram {
    /// Empty until the first value.
    buckets: Vec<u32>,
    count: u64,
}

/// The bucket of a value. Values below 256 have a bucket each; above that, each power of two has 128 buckets.
fn bucket_index(value: Micros) -> usize {
    let value = value.min((1 << BITS) - 1);
    let shift = (u64::BITS - (value | 255).leading_zeros()) - 8;
    shift as usize * HALF + (value >> shift) as usize
}

/// The largest value of a bucket.
fn upper_us(index: usize) -> Micros {
    let shift = (index / HALF).saturating_sub(1);
    let part = (index - shift * HALF) as u64;
    ((part + 1) << shift) - 1
}

impl LatencyHistogram {
    const BUCKETS: usize = ((BITS - 8) as usize + 2) * HALF;

    /// Adds a value. Called about a million times in a run.
    #[inline]
    pub(super) fn add(&mut self, value: Micros) {
        if self.buckets.is_empty() {
            self.buckets = vec![0; Self::BUCKETS];
        }
        self.buckets[bucket_index(value)] += 1;
        self.count += 1;
    }

    /// Number of values.
    #[must_use]
    pub fn count(&self) -> u64 {
        self.count
    }

    /// The `permille` percentile, rounded up to the largest value of its bucket; 0 without values.
    #[must_use]
    pub fn percentile_us(&self, permille: u64) -> Micros {
        let wanted = (self.count * permille.min(1000)).div_ceil(1000).max(1);
        let mut seen = 0;
        for (index, count) in self.buckets.iter().enumerate() {
            seen += u64::from(*count);
            if seen >= wanted {
                return upper_us(index);
            }
        }
        0
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_bucket_is_less_than_a_128th_of_its_values_wide() {
        let mut value = 0;
        while value < 1 << BITS {
            let upper = upper_us(bucket_index(value));
            assert!(upper >= value, "{value}");
            assert!((upper - value) * 128 <= value.max(1), "{value} is told as {upper}");
            assert_eq!(bucket_index(upper), bucket_index(value), "{value}");
            assert_eq!(
                bucket_index(upper + 1) - bucket_index(value),
                usize::from(upper + 1 < 1 << BITS),
                "{value}"
            );
            value += 1 + value / 77;
        }
    }

    #[test]
    fn percentiles_match_the_values() {
        let mut histogram = LatencyHistogram::default();
        assert_eq!(histogram.percentile_us(500), 0);
        for value in 1..=1000 {
            histogram.add(value * 1000);
        }
        let median = histogram.percentile_us(500);
        assert!((500_000..504_000).contains(&median), "{median}");
        let high = histogram.percentile_us(990);
        assert!((990_000..998_000).contains(&high), "{high}");
        assert_eq!(histogram.count(), 1000);
    }

    #[test]
    fn values_beyond_the_range_count_as_the_longest() {
        let mut histogram = LatencyHistogram::default();
        histogram.add(u64::MAX);
        assert_eq!(histogram.percentile_us(1000), (1 << BITS) - 1);
        assert_eq!(bucket_index(u64::MAX), LatencyHistogram::BUCKETS - 1);
    }
}
