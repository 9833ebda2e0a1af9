//! The backoff before a retry (`ExponentialBackoff`, KIP-580).

use super::ClientKind;
use crate::base::{Micros, Random};

/// A backoff that doubles with each failure up to `max_us`, with 20% jitter. Clients that lost the same broker
/// therefore do not reconnect at the same time.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Backoff {
    /// Selects the variant of the formula. Kafka has only one, but here producers and consumers round and draw the
    /// jitter differently, and recorded runs depend on that.
    kind: ClientKind,
    initial_us: Micros,
    max_us: Micros,
}

impl Backoff {
    pub(crate) fn new(kind: ClientKind, initial_us: Micros, max_us: Micros) -> Self {
        Self {
            kind,
            initial_us,
            max_us,
        }
    }

    /// Returns the backoff after a failure. `failures` is the number of earlier failures.
    pub(crate) fn after(self, failures: u32, random: &mut Random) -> Micros {
        let Self { initial_us, max_us, .. } = self;
        let doubled = |max_exponent| initial_us.saturating_mul(1 << failures.min(max_exponent)).min(max_us);
        // Both formulas draw from 80% to 120% of the doubled backoff.
        let wait = match self.kind {
            ClientKind::Producer if max_us <= initial_us => return initial_us,
            ClientKind::Producer => doubled(16) * 4 / 5 + random.below_u64(doubled(16) * 2 / 5 + 1),
            ClientKind::Consumer => doubled(20) * (800 + u64::from(random.below(401))) / 1000,
        };
        wait.min(max_us)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_wait_doubles_up_to_its_maximum_give_or_take_a_fifth() {
        for kind in [ClientKind::Producer, ClientKind::Consumer] {
            let backoff = Backoff::new(kind, 50_000, 1_000_000);
            let mut random = Random::named(1, "c1");
            for (failures, middle) in [
                (0, 50_000),
                (1, 100_000),
                (4, 800_000),
                (9, 1_000_000),
                (u32::MAX, 1_000_000),
            ] {
                let waits: Vec<Micros> = (0..100).map(|_| backoff.after(failures, &mut random)).collect();
                let around = middle * 8 / 10..=(middle * 12 / 10).min(1_000_000);
                assert!(waits.iter().all(|wait| around.contains(wait)));
                assert!(waits.iter().any(|wait| *wait != waits[0]));
            }
        }
    }
}
