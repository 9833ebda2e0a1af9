//! The backoff before a retry (`ExponentialBackoff`, KIP-580).

use crate::base::{Micros, Random};

/// A backoff that doubles with each failure up to `max_us`, with 20% jitter. Clients that lost the same broker
/// therefore do not reconnect at the same time.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Backoff {
    initial_us: Micros,
    max_us: Micros,
}

impl Backoff {
    pub(crate) fn new(initial_us: Micros, max_us: Micros) -> Self {
        Self { initial_us, max_us }
    }

    /// Returns the backoff after a failure. `failures` is the number of earlier failures.
    pub(crate) fn after(self, failures: u32, random: &mut Random) -> Micros {
        // The maximum also caps the first backoff. One that cannot grow has no jitter.
        if self.max_us <= self.initial_us {
            return self.max_us;
        }
        let doubled = self.initial_us.saturating_mul(1 << failures.min(32)).min(self.max_us);
        let jittered = doubled * 4 / 5 + random.below_u64(doubled * 2 / 5 + 1);
        jittered.min(self.max_us)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn waits(backoff: Backoff, failures: u32) -> Vec<Micros> {
        let mut random = Random::named(1, "c1");
        (0..100).map(|_| backoff.after(failures, &mut random)).collect()
    }

    #[test]
    fn a_wait_doubles_up_to_its_maximum_give_or_take_a_fifth() {
        for (failures, middle) in [
            (0, 50_000),
            (1, 100_000),
            (4, 800_000),
            (9, 1_000_000),
            (u32::MAX, 1_000_000),
        ] {
            let waits = waits(Backoff::new(50_000, 1_000_000), failures);
            let around = middle * 8 / 10..=(middle * 12 / 10).min(1_000_000);
            assert!(waits.iter().all(|wait| around.contains(wait)));
            assert!(waits.iter().any(|wait| *wait != waits[0]));
        }
    }

    #[test]
    fn a_wait_that_starts_at_or_above_its_maximum_is_the_maximum() {
        for initial_us in [1_000_000, 10_000_000] {
            assert_eq!(waits(Backoff::new(initial_us, 1_000_000), 0), [1_000_000; 100]);
        }
    }
}
