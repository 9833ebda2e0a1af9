//! The distribution of keys.

use super::shares::{AliasTable, weights};
use super::{Interval, SubjectRouting};
use crate::base::{KeyId, Random};

/// How often each key of the workload occurs.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum KeyDistribution {
    /// All keys equally often.
    Uniform,
    /// The n-th key in proportion to 1 / n^s.
    Zipf(ZipfExponent),
    /// The first key has this share of all records, and the others share the rest equally.
    Hot {
        /// The share in percent, 0 to 100.
        percent: u8,
    },
    /// By explicit weights ([`super::Workload::weights`]).
    Weights,
}

/// The exponent of a Zipf distribution, in steps of 0.5, so that the weights can be computed with integers and are
/// equal on every machine.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ZipfExponent {
    /// s = 0.5
    Half,
    /// s = 1
    One,
    /// s = 1.5
    OneAndHalf,
    /// s = 2
    Two,
}

impl ZipfExponent {
    /// Returns `rank` to the power of this exponent, scaled by 2^16. Ranks start at 1.
    pub(super) fn divisor(self, rank: u64) -> u64 {
        let rank = u128::from(rank);
        let square_times_2_32 = match self {
            ZipfExponent::Half => rank << 32,
            ZipfExponent::One => (rank * rank) << 32,
            ZipfExponent::OneAndHalf => (rank * rank * rank) << 32,
            ZipfExponent::Two => (rank * rank * rank * rank) << 32,
        };
        u64::try_from(square_times_2_32.isqrt()).unwrap_or(u64::MAX)
    }
}

/// Draws keys by a distribution, in constant time.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct KeySampler {
    keys: Vec<KeyId>,
    table: AliasTable,
    /// The total weight of this sampler's keys. `whole` is the total weight of all producers' keys.
    part: u64,
    whole: u64,
}

impl KeySampler {
    /// The maximum number of keys in a distribution. Beyond this rank, integer weights would be too inexact.
    pub(crate) const MAX_KEYS: usize = 1_000_000;

    /// Creates one sampler per producer; `None` for a producer without keys. With [`SubjectRouting::Dealt`] all records
    /// of a key come from one producer ([`KeySampler::producer_of`]), because Kafka keeps the order of records only
    /// within a producer. With [`SubjectRouting::All`] each producer has all keys and an equal part of the rate.
    /// `given` are the weights for [`KeyDistribution::Weights`].
    pub(crate) fn split(
        keys: &[KeyId],
        distribution: KeyDistribution,
        given: &[u32],
        routing: SubjectRouting,
        producers: u8,
    ) -> Vec<Option<Self>> {
        let producers = producers.max(1);
        let keys = &keys[..keys.len().min(Self::MAX_KEYS)];
        let weights = weights(keys.len(), distribution, given);
        let total_weight: u64 = weights.iter().sum();
        if routing == SubjectRouting::All {
            // A sampler's share of the rate is the sum of its weights divided by that of all producers.
            let weight_of_all = total_weight.saturating_mul(producers.into());
            let even = Self::from_weights(keys.to_vec(), &weights, weight_of_all);
            return vec![even; producers.into()];
        }
        // Each producer gets its own keys, and the share of the rate that their weights have.
        let dealt = |producer: usize| {
            let mine = || (0..keys.len()).filter(move |rank| Self::producer_of(keys[*rank], producers) == producer);
            let own: Vec<u64> = mine().map(|i| weights[i]).collect();
            Self::from_weights(mine().map(|i| keys[i]).collect(), &own, total_weight)
        };
        (0..usize::from(producers)).map(dealt).collect()
    }

    fn from_weights(keys: Vec<KeyId>, weights: &[u64], whole: u64) -> Option<Self> {
        let part: u64 = weights.iter().sum();
        if part == 0 {
            return None;
        }
        Some(Self {
            keys,
            table: AliasTable::new(weights),
            part,
            whole,
        })
    }

    /// The index of the producer that sends a key's records. It depends only on the key and the number of producers.
    pub(crate) fn producer_of(key: KeyId, producers: u8) -> usize {
        key.index() % usize::from(producers.max(1))
    }

    /// Returns the mean time between the records of this sampler's producer, given the rate of all producers together.
    /// `None` if it sends nothing.
    pub(crate) fn interval(&self, per_second: u32) -> Option<Interval> {
        Interval::from_rate(per_second, self.part, self.whole)
    }

    /// Draws the next key.
    #[must_use]
    #[inline]
    pub(crate) fn draw(&self, random: &mut Random) -> KeyId {
        self.keys[self.table.draw(random)]
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::Dictionary;

    fn shares(count: usize, distribution: KeyDistribution) -> Vec<u32> {
        let mut dictionary = Dictionary::default();
        let keys: Vec<KeyId> = (0..count).map(|i| dictionary.key(&format!("k{i}")).unwrap()).collect();
        let sampler = only_sampler(&keys, distribution, &[]);
        let mut random = Random::named(1, "test");
        let mut shares = vec![0; count];
        for _ in 0..100_000 {
            shares[sampler.draw(&mut random).index()] += 1;
        }
        shares
    }

    fn only_sampler(keys: &[KeyId], distribution: KeyDistribution, weights: &[u32]) -> KeySampler {
        let mut samplers = KeySampler::split(keys, distribution, weights, SubjectRouting::Dealt, 1);
        samplers.remove(0).unwrap()
    }

    fn assert_near(got: u32, expected: u32) {
        assert!(got.abs_diff(expected) < 600, "{got} of 100 000 is far from {expected}");
    }

    #[test]
    fn uniform_is_even() {
        for share in shares(10, KeyDistribution::Uniform) {
            assert_near(share, 10_000);
        }
    }

    #[test]
    fn zipf_follows_its_exponent() {
        let one = shares(4, KeyDistribution::Zipf(ZipfExponent::One));
        for (share, expected) in one.iter().zip([48_000, 24_000, 16_000, 12_000]) {
            assert_near(*share, expected);
        }
        let two = shares(2, KeyDistribution::Zipf(ZipfExponent::Two));
        assert_near(two[0], 80_000);
        let half = shares(2, KeyDistribution::Zipf(ZipfExponent::Half));
        assert_near(half[0], 58_579);
    }

    #[test]
    fn a_hot_key_takes_its_share() {
        let hot = shares(5, KeyDistribution::Hot { percent: 60 });
        assert_near(hot[0], 60_000);
        assert_near(hot[4], 10_000);
        assert_eq!(shares(1, KeyDistribution::Hot { percent: 60 }), [100_000]);
        assert_eq!(shares(3, KeyDistribution::Hot { percent: 100 })[1..], [0, 0]);
    }

    #[test]
    fn producers_share_the_rate_by_the_weight_of_their_keys() {
        let mut dictionary = Dictionary::default();
        let keys: Vec<KeyId> = (0..5).map(|i| dictionary.key(&format!("k{i}")).unwrap()).collect();
        let samplers = KeySampler::split(
            &keys,
            KeyDistribution::Hot { percent: 60 },
            &[],
            SubjectRouting::Dealt,
            2,
        );
        let means: Vec<u64> = samplers
            .iter()
            .flatten()
            .map(|s| s.interval(1000).unwrap().mean_ns)
            .collect();
        assert_eq!(means, [1_250_000, 5_000_000]); // 80 % and 20 % of a thousand records a second
        assert_eq!(
            KeySampler::split(&keys, KeyDistribution::Uniform, &[], SubjectRouting::Dealt, 6)[5],
            None,
            "more producers than keys"
        );
    }

    #[test]
    fn weights_are_taken_as_they_are() {
        let mut dictionary = Dictionary::default();
        let keys: Vec<KeyId> = (0..4).map(|i| dictionary.key(&format!("k{i}")).unwrap()).collect();
        let sampler = only_sampler(&keys, KeyDistribution::Weights, &[600, 0, 300, 100]);
        let mut random = Random::named(1, "test");
        let mut shares = [0; 4];
        (0..100_000).for_each(|_| shares[sampler.draw(&mut random).index()] += 1);
        assert_near(shares[0], 60_000);
        assert_eq!(shares[1], 0, "a key of weight 0 never comes");
        assert_near(shares[2], 30_000);
        assert_near(shares[3], 10_000);
        let none = KeySampler::split(&keys, KeyDistribution::Weights, &[0, 0, 0, 0], SubjectRouting::Dealt, 2);
        assert_eq!(none, [None, None], "nothing comes when nothing weighs anything");
    }

    #[test]
    fn where_all_producers_have_all_keys_each_sends_its_even_part() {
        let mut dictionary = Dictionary::default();
        let keys: Vec<KeyId> = (0..5).map(|i| dictionary.key(&format!("k{i}")).unwrap()).collect();
        let samplers = KeySampler::split(&keys, KeyDistribution::Hot { percent: 60 }, &[], SubjectRouting::All, 4);
        for sampler in samplers.iter().flatten() {
            assert_eq!(sampler.keys.len(), 5);
            assert_eq!(sampler.interval(1000).unwrap().mean_ns, 4_000_000);
        }
        assert_eq!(samplers.iter().flatten().count(), 4);
    }
}
