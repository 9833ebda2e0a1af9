//! Stores the equal parts of a partition's replicas only once. No node can notice that.

use super::World;
use crate::base::Micros;

/// The virtual time between two passes.
const INTERVAL_US: Micros = 2_000_000;

impl World {
    #[cold]
    pub(super) fn deduplicate_logs(&mut self) {
        self.next_deduplication_us = self.now + INTERVAL_US;
        let mut brokers = self.nodes.brokers.as_mut_slice();
        while let [(first, _), others @ ..] = brokers {
            for (other, _) in others.iter_mut() {
                first.deduplicate_logs(other);
                other.deduplicate_logs(first);
            }
            brokers = others;
        }
    }
}
