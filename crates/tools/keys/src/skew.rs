//! Metrics for the skew of a load.

use crate::keys::Weight;
use tiny_sort::stable::sort;

/// The skew of a load, in thousandths.
#[derive(Clone, Copy, Debug, Default, Eq, PartialEq)]
pub struct Skew {
    /// The largest part divided by the mean part: 1000 if all parts are equal, n × 1000 if one of n parts has the whole
    /// load. 0 without load.
    pub max_over_mean_permille: u64,
    /// The Gini coefficient: 0 if all parts are equal, close to 1000 if one of many parts has the whole load. It covers
    /// all parts, while max ÷ mean covers only the largest one.
    pub gini_permille: u64,
}

impl Skew {
    /// Computes the skew of these parts. Parts without load are included.
    #[must_use]
    pub fn from_parts(mut parts: Vec<Weight>) -> Self {
        let count = parts.len() as Weight;
        let total: Weight = parts.iter().sum();
        if total == 0 {
            return Self::default();
        }
        sort(&mut parts);
        let max = parts.last().copied().unwrap_or(0);
        // Gini = Σ (2i − n − 1) xᵢ ÷ (n Σ xᵢ), with the parts sorted by size and i from 1.
        let ranked: Weight = (1..).zip(&parts).map(|(rank, part): (Weight, _)| rank * part).sum();
        let numerator = 2 * ranked - (count + 1) * total;
        Self {
            max_over_mean_permille: (max * 1000 * count / total) as u64,
            gini_permille: (numerator * 1000 / (count * total)) as u64,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn equal_parts_have_no_skew_and_a_single_load_the_most() {
        let skew = |parts: &[Weight]| {
            let skew = Skew::from_parts(parts.to_vec());
            (skew.max_over_mean_permille, skew.gini_permille)
        };
        assert_eq!(skew(&[7, 7, 7, 7]), (1000, 0));
        assert_eq!(skew(&[0, 0, 12, 0]), (4000, 750));
        assert_eq!(skew(&[1, 2, 3, 4]), (1600, 250));
        assert_eq!(skew(&[]), (0, 0));
        assert_eq!(skew(&[0, 0]), (0, 0));
    }
}
