//! Tracks the bytes that one node sends to another in messages that carry records.

use partitura_engine::base::Micros;
use std::collections::VecDeque;

/// Messages within this time count as one transfer.
const TOGETHER_US: Micros = 100_000;

/// The start time and the bytes of each transfer between two nodes in the last [`Transfers::KEPT_US`].
#[derive(Debug, Clone, Default)]
pub struct Transfers(VecDeque<(Micros, u64)>);

impl Transfers {
    /// The window over which the throughput is measured. A throttled client can be silent for seconds.
    pub const KEPT_US: Micros = 3_000_000;

    pub(super) fn add(&mut self, at_us: Micros, bytes: u32) {
        match self.0.back_mut() {
            Some((since_us, sum)) if at_us < *since_us + TOGETHER_US => *sum += u64::from(bytes),
            _ => {
                self.0.retain(|(since_us, _)| since_us + Self::KEPT_US > at_us);
                self.0.push_back((at_us, bytes.into()));
            }
        }
    }

    /// The age and the bytes of each transfer that is younger than `within_us`.
    pub fn recent(&self, now: Micros, within_us: Micros) -> impl Iterator<Item = (Micros, u64)> {
        let aged = self
            .0
            .iter()
            .map(move |(at_us, bytes)| (now.saturating_sub(*at_us), *bytes));
        aged.filter(move |(age_us, _)| *age_us < within_us)
    }

    /// Returns the throughput in bytes per second of virtual time.
    pub fn bytes_per_s(&self, now: Micros) -> u64 {
        let bytes: u64 = self.recent(now, Self::KEPT_US).map(|(_, bytes)| bytes).sum();
        bytes * 1_000_000 / Self::KEPT_US
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_rate_is_that_of_the_last_seconds_and_old_transfers_are_dropped() {
        let mut transfers = Transfers::default();
        (0..10_000).for_each(|ms| transfers.add(ms * 1_000, 50));
        assert_eq!(transfers.bytes_per_s(9_999_000), 50_000);
        assert_eq!(transfers.0.len(), 30);
        assert_eq!(transfers.bytes_per_s(13_000_000), 0);
    }
}
