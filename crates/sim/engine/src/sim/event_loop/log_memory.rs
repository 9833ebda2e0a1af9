//! Saves memory in the logs: replicas share their equal parts, and old batches are packed. No node can notice that.

use crate::base::Micros;
use crate::log::Pack;
use crate::node::Shortcut;
use crate::server::broker::Broker;
use crate::sim::World;

/// The virtual time between two passes.
const INTERVAL_US: Micros = 2_000_000;
/// Packing can take a tenth of the time of a busy run. That pays off only in a long one, so it starts at this time.
const PACK_FROM_US: Micros = 30_000_000;

impl World {
    #[cold]
    pub(in crate::sim) fn shrink_logs(&mut self) {
        self.next_log_shrink_us = self.now + INTERVAL_US;
        if self.shortcuts.take(Shortcut::SharedChunks) {
            self.deduplicate_logs();
        }
        // Packing comes second, so that a shared chunk is packed only once.
        self.pack_logs(Pack::Old);
    }

    fn deduplicate_logs(&mut self) {
        let mut brokers = self.nodes.brokers.as_mut_slice();
        while let [(first, _), others @ ..] = brokers {
            for (other, _) in others.iter_mut() {
                first.deduplicate_logs(other);
                other.deduplicate_logs(first);
            }
            brokers = others;
        }
    }

    pub(in crate::sim) fn pack_logs(&mut self, which: Pack) {
        let has_long_log = || {
            self.brokers()
                .flat_map(Broker::replicas)
                .any(|(_, replica)| replica.log.is_long())
        };
        if self.now < PACK_FROM_US || !has_long_log() || !self.shortcuts.take(Shortcut::PackedBatches) {
            return;
        }
        for (broker, _) in &mut self.nodes.brokers {
            broker.pack_logs(which);
        }
    }
}
