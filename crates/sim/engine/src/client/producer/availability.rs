//! Detects brokers that accept no batches for too long (KIP-794, `partitioner.availability.timeout.ms`).

use crate::base::{BrokerId, Micros};

/// For each broker, how long its batches have been waiting (`RecordAccumulator.NodeLatencyStats`).
#[derive(Debug, Clone, Default)]
pub(super) struct NodeLatencies {
    /// Indexed by broker id.
    nodes: Vec<Option<NodeLatency>>,
}

#[derive(Debug, Clone, Copy)]
struct NodeLatency {
    /// Last time at which a batch was ready for the broker.
    ready_us: Micros,
    /// Last time at which the broker could accept a batch.
    drained_us: Micros,
}

impl NodeLatencies {
    /// Notes that a batch is ready for the broker, and whether it can be sent now.
    pub(super) fn note(&mut self, broker: BrokerId, now: Micros, can_drain: bool) {
        let index = usize::from(broker.0);
        if index >= self.nodes.len() {
            self.nodes.resize(index + 1, None);
        }
        let node = self.nodes[index].get_or_insert(NodeLatency {
            ready_us: now,
            drained_us: now,
        });
        node.ready_us = now;
        if can_drain {
            node.drained_us = now;
        }
    }

    /// Returns whether batches have waited for the broker for longer than `timeout_us`. A timeout of 0 turns this off.
    pub(super) fn is_slow(&self, broker: BrokerId, timeout_us: Micros) -> bool {
        let node = self.nodes.get(usize::from(broker.0)).copied().flatten();
        timeout_us > 0 && node.is_some_and(|node| node.ready_us - node.drained_us > timeout_us)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_broker_is_slow_when_batches_wait_longer_than_the_timeout() {
        let b1 = BrokerId(1);
        let b2 = BrokerId(2);
        let mut nodes = NodeLatencies::default();
        nodes.note(b1, 100, false);
        nodes.note(b1, 600, false);
        assert!(!nodes.is_slow(b1, 500), "exactly so long is not too long");
        nodes.note(b1, 601, false);
        assert!(nodes.is_slow(b1, 500) && !nodes.is_slow(b2, 500) && !nodes.is_slow(b1, 0));
        nodes.note(b1, 700, true);
        assert!(!nodes.is_slow(b1, 500));
    }
}
