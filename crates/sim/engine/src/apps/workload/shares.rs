//! Integer weights, and weighted random choice in constant time.

use super::KeyDistribution;
use crate::base::Random;

/// Weighted random choice (Vose's alias method, with integers).
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct AliasTable {
    /// By slot: draws below this value select the slot's own index, others its alias.
    threshold: Vec<u32>,
    alias: Vec<u32>,
}

impl AliasTable {
    /// Builds the table for Vose's alias method, which draws a weighted index in constant time. It splits the weights
    /// into one slot of equal size for each index. A draw below a slot's `threshold` selects its own index, and any
    /// other its `alias`.
    pub(super) fn new(weights: &[u64]) -> Self {
        let count = weights.len() as u128;
        let total: u128 = weights.iter().map(|w| u128::from(*w)).sum::<u128>().max(1);
        // With each weight multiplied by the count, a slot holds exactly `total`.
        let mut scaled: Vec<u128> = weights.iter().map(|w| u128::from(*w) * count).collect();
        let mut threshold = vec![u32::MAX; weights.len()];
        let mut alias: Vec<u32> = (0..weights.len() as u32).collect();

        // An index that is too light for its slot gets the rest from a heavy one, which becomes its alias.
        let (mut small, mut large): (Vec<usize>, Vec<usize>) = (0..weights.len()).partition(|i| scaled[*i] < total);
        while let (Some(light), Some(heavy)) = (small.pop(), large.pop()) {
            // The share of the slot that the light index keeps, scaled to the range of a `u32`.
            threshold[light] = u32::try_from((scaled[light] << 32) / total).unwrap_or(u32::MAX);
            alias[light] = heavy as u32;
            scaled[heavy] -= total - scaled[light];
            if scaled[heavy] < total {
                small.push(heavy);
            } else {
                large.push(heavy);
            }
        }
        Self { threshold, alias }
    }

    /// Draws a random index in proportion to the weights. The table must not be empty.
    #[inline]
    pub(super) fn draw(&self, random: &mut Random) -> usize {
        // One random number is enough: its low half chooses the slot, and its high half the index within it.
        let bits = random.bits();
        let slot = (((bits & 0xffff_ffff) * self.threshold.len() as u64) >> 32) as usize;
        let coin = (bits >> 32) as u32;
        if coin < self.threshold[slot] {
            slot
        } else {
            self.alias[slot] as usize
        }
    }
}

/// The weight of each of `count` keys. For [`KeyDistribution::Weights`] these are the `given` ones, and 0 beyond them.
pub(super) fn weights(count: usize, distribution: KeyDistribution, given: &[u32]) -> Vec<u64> {
    // The weights are in fixed point, with `ONE` for 1.
    const ONE: u64 = 1 << 36; // a million such weights times 100 still fit into 64 bits
    match distribution {
        KeyDistribution::Uniform => vec![ONE; count],
        KeyDistribution::Zipf(exponent) => (1..=count as u64)
            // `ONE / rank^exponent`. `divisor` returns `rank^exponent` times 2^16, which the shift cancels.
            .map(|rank| (u128::from(ONE) << 16) / u128::from(exponent.divisor(rank).max(1)))
            .map(|w| w as u64)
            .collect(),
        KeyDistribution::Hot { .. } if count == 1 => vec![ONE],
        KeyDistribution::Hot { percent } => {
            // The first key gets `percent` of the records, and the others share the rest equally.
            let percent = u64::from(percent.min(100));
            let others = (count as u64).saturating_sub(1).max(1);
            let mut weights = vec![ONE * (100 - percent) / others; count];
            if let Some(first) = weights.first_mut() {
                *first = ONE * percent;
            }
            weights
        }
        KeyDistribution::Weights => {
            let given = given.iter().map(|weight| u64::from(*weight));
            given.chain(std::iter::repeat(0)).take(count).collect()
        }
    }
}
