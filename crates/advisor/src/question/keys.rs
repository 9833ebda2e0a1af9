//! Calculates how more partitions would spread the user's keys, with the Java client's hash.

use crate::cluster::KeySummary;
use crate::load::Rates;
use crate::phrases::count;
use partitura_format::{grouped, percent_exact};

impl KeySummary {
    /// Returns sentences on whether `to` partitions spread the keys better than `from`. They name no key, because a key
    /// can be a secret.
    pub(super) fn about_more_partitions(&self, from: usize, to: usize, rates: Option<&Rates>) -> Vec<String> {
        let largest = |shares: &[f64]| shares.iter().copied().fold(0.0, f64::max);
        let now = self.shares(from);
        let max_share = largest(&now);
        let max_share_after = largest(&self.shares(to));
        let heaviest = largest(&self.weights) / self.weights.iter().sum::<f64>();
        let distance = |rates: &Rates| -> f64 {
            let real = |index| rates.written.get(&index).map_or(0.0, |rate| rate / rates.total());
            (0..).zip(&now).map(|(index, share)| (share - real(index)).abs()).sum()
        };
        let mut sentences = Vec::new();
        if rates.is_some_and(|rates| rates.total() > 0.0 && distance(rates) > 0.4) {
            let doubt = "These keys do not fit the rates of this topic's partitions. They may belong to another \
                         topic, or to a client with another hash.";
            sentences.push(doubt.to_owned());
        }
        let verdict = if max_share_after > 0.8 * max_share {
            "That hardly helps"
        } else {
            "That helps"
        };
        let reason = format!(", because one key alone has {}", percent(heaviest));
        sentences.push(format!(
            "{verdict}: the busiest partition gets {} of the records instead of {}{}.",
            percent(max_share_after),
            percent(max_share),
            if heaviest > max_share_after / 2.0 { &reason } else { "" },
        ));
        let moving = self
            .hashes
            .iter()
            .filter(|hash| **hash as usize % from != **hash as usize % to)
            .count();
        sentences.push(format!(
            "{} of {} move, and lose their order.",
            grouped(moving as u64),
            count(self.hashes.len(), "key")
        ));
        sentences
    }
}

/// Formats a share from 0 to 1 as a percentage, rounded down as in the view *Keys*.
fn percent(share: f64) -> String {
    percent_exact((1_000.0 * share + 1e-6) as u64)
}
