//! The metrics and partition states that a trial reads from its world.

use partitura_engine::base::{BrokerId, Micros};
use partitura_engine::observe::{ClusterView, Metric, PartitionView};
use partitura_engine::sim::World;
use std::collections::BTreeMap;

/// The state of a trial's first topic and its group at one point in time.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Reading {
    /// Each [`Metric`] of the run by its name, in its unit.
    pub metrics: BTreeMap<String, u64>,
    /// The partitions, by their index.
    pub partitions: Vec<PartitionReading>,
}

/// The state of one partition at one point in time. Brokers are identified by their `node.id`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PartitionReading {
    /// The partition's leader, or `None` if it has no running leader.
    pub leader: Option<u32>,
    /// The replicas that are in sync.
    pub isr: Vec<u32>,
    /// The replicas that may lead although they are not in sync (KIP-966).
    pub elr: Vec<u32>,
    /// What happens to a write with `acks=all`.
    pub writes: WriteAvailability,
    /// The partition's longest write outage since the previous reading.
    pub stopped_us: Micros,
    /// The number of acknowledged records that the partition's leader does not have.
    pub lost: u64,
}

/// What happens to a write with `acks=all`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum WriteAvailability {
    /// The write is acknowledged.
    Accepted,
    /// The leader rejects the write, or waits for a dead follower that is still in the ISR.
    Refused,
    /// There is no leader.
    Offline,
}

impl Reading {
    /// Reads the metrics and the partitions of the first topic. `outages` has the write outages that were sampled since
    /// the previous reading.
    pub(super) fn from_world(world: &World, mut outages: WriteOutages) -> Self {
        let focus = world.first();
        let ids = &world.setup().broker_ids;
        let view = focus.view();
        outages.note(&view);
        // The metadata can still name a broker that has crashed, but is not fenced yet.
        let is_up = |broker: &BrokerId| world.is_running((*broker).into());
        let shown_ids = |brokers: &[BrokerId]| brokers.iter().map(|broker| ids.of(*broker)).collect();
        let partition = |(partition, sampled_us): (&PartitionView, Micros)| {
            let leader = partition.leader.filter(is_up);
            // Sampling misses short outages and the end of a long one. The engine's record is exact, but holds only the
            // longest outage.
            let longest = focus.longest_outage(partition.index);
            let longest = longest.filter(|outage| outage.from_us >= outages.from_us);
            PartitionReading {
                leader: leader.map(|leader| ids.of(leader)),
                isr: shown_ids(&partition.isr),
                elr: shown_ids(&partition.elr),
                writes: match leader {
                    None => WriteAvailability::Offline,
                    // A write with `acks=all` needs enough replicas in the ISR, and waits for every one of them.
                    Some(_) if partition.under_min_isr || !partition.isr.iter().all(is_up) => {
                        WriteAvailability::Refused
                    }
                    Some(_) => WriteAvailability::Accepted,
                },
                stopped_us: sampled_us.max(longest.map_or(0, |outage| outage.lasted_us)),
                lost: Metric::LOST.read(focus, Some(partition.index), None),
            }
        };
        let metrics = Metric::of_run(focus).into_iter();
        Self {
            metrics: metrics.map(|(name, value)| (name.to_owned(), value)).collect(),
            partitions: view
                .partitions
                .iter()
                .zip(outages.longest_us.iter().copied())
                .map(partition)
                .collect(),
        }
    }

    /// Returns the value of a metric, or 0 if the metric exists only per partition or per key.
    pub fn metric(&self, metric: &Metric) -> u64 {
        self.metrics.get(metric.name).copied().unwrap_or(0)
    }

    /// Returns the longest write outage of any partition since the previous reading.
    pub fn stopped_us(&self) -> Micros {
        self.partitions
            .iter()
            .map(|partition| partition.stopped_us)
            .max()
            .unwrap_or(0)
    }
}

/// The longest write outage of each partition since `from_us`, found by sampling.
pub(super) struct WriteOutages {
    from_us: Micros,
    longest_us: Vec<Micros>,
}

impl WriteOutages {
    pub(super) fn new(from_us: Micros) -> Self {
        Self {
            from_us,
            longest_us: Vec::new(),
        }
    }

    pub(super) fn note(&mut self, view: &ClusterView) {
        self.longest_us.resize(view.partitions.len(), 0);
        for (longest, partition) in self.longest_us.iter_mut().zip(&view.partitions) {
            if let Some(since) = partition.unavailable_since_us {
                *longest = (*longest).max(view.now_us - since.max(self.from_us));
            }
        }
    }
}
