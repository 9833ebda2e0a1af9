//! Utilisation ("heat"): load divided by capacity over the last seconds, in thousandths.

use crate::apps::consumer_app::ConsumerApp;
use crate::base::{BrokerId, GroupIndex, Micros, PartitionId};
use crate::client::consumer::OwnedPartition;
use crate::server::broker::{Broker, Capacity};
use crate::sim::Focus;

/// Throughput in records and in bytes.
#[derive(Debug, Clone, Copy, Default)]
struct Load {
    records_per_s: u64,
    bytes_per_s: u64,
}

impl Focus<'_> {
    /// Total time that `send()` was blocked so far, summed over the producers.
    #[must_use]
    pub fn blocked_us(&self) -> Micros {
        let producers = self.producers();
        producers.map(|(_, producer)| producer.blocked_us(self.now)).sum()
    }

    /// The load that producers put on a partition.
    fn load(&self, partition: PartitionId) -> Load {
        let topic = self.trace.statistics.topic_with(partition.topic);
        let writes = topic.map(|topic| self.trace.statistics.writes(topic));
        let counted = writes.and_then(|writes| writes.partitions.get(usize::from(partition.index)));
        counted.map_or_else(Load::default, |counted| {
            let records_per_s = u64::from(counted.in_per_s(self.now));
            Load {
                records_per_s,
                bytes_per_s: counted.bytes_of(records_per_s),
            }
        })
    }

    /// Returns the share of the leader's capacity that a partition needs, in thousandths. `None` without a leader or a
    /// capacity limit.
    pub(crate) fn partition_heat(&self, partition: PartitionId, leader: Option<BrokerId>) -> Option<u32> {
        heat(self.broker(leader?)?.capacity(), self.load(partition))
    }

    /// Returns a broker's load divided by its capacity, in thousandths, or `None` without a limit. Counts all topics,
    /// as leader and as follower.
    pub(crate) fn broker_heat(&self, broker: &Broker) -> Option<u32> {
        let capacity = broker.capacity();
        if !capacity.is_limited() {
            return None;
        }
        let mut all = Load::default();
        for (id, state) in self.image().partitions.iter() {
            if state.leader.is_some() && state.replicas.contains(&broker.id()) {
                let load = self.load(*id);
                all.records_per_s += load.records_per_s;
                all.bytes_per_s += load.bytes_per_s;
            }
        }
        heat(capacity, all)
    }

    /// Returns the load on a consumer's partitions divided by its processing capacity, in thousandths. `None` if
    /// processing takes no time.
    pub(crate) fn consumer_heat(&self, group: GroupIndex, app: &ConsumerApp) -> Option<u32> {
        let each_us = app.processing_us();
        if each_us == 0 {
            return None;
        }

        let in_per_s = |owned: OwnedPartition| self.progress_samples.in_per_s(group, owned.partition);
        let per_s: f64 = app.consumer().owned().map(in_per_s).sum();
        let busy_us = per_s * each_us as f64 / f64::from(app.parallelism());
        // `busy_us` is the work that arrives in one second, so its milliseconds are thousandths of the capacity.
        Some((busy_us / 1_000.0).round() as u32)
    }
}

fn heat(capacity: Capacity, load: Load) -> Option<u32> {
    capacity.heat_permille(load.records_per_s, load.bytes_per_s)
}
