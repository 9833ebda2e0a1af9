//! What a trial reads from its world.

use partitura_engine::base::{BrokerId, Micros};
use partitura_engine::observe::{ClusterView, Measure, PartitionView};
use partitura_engine::sim::World;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The first topic and its group at one moment.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Reading {
    /// Each [`Measure`] of the run by its name, in its unit.
    pub metrics: BTreeMap<String, u64>,
    /// The partitions, by their index.
    pub partitions: Vec<PartitionReading>,
}

/// One partition at one moment. Brokers have their `node.id`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PartitionReading {
    /// The partition's leader, if it has one that runs.
    pub leader: Option<u32>,
    /// The partition's replicas.
    pub replicas: Vec<u32>,
    /// The replicas that are in sync.
    pub isr: Vec<u32>,
    /// The replicas that may lead although they are not in sync (KIP-966).
    pub elr: Vec<u32>,
    /// What happens to a write with `acks=all`.
    pub writes: Writes,
    /// The longest time since the reading before in which it could not be written.
    pub stopped_us: Micros,
    /// The partition's leader's high watermark.
    pub high_watermark: u64,
    /// Acknowledged records that its leader does not have.
    pub lost: u64,
}

/// What happens to a write with `acks=all`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Writes {
    /// The write is acknowledged.
    Accepted,
    /// The leader refuses it, or waits for a dead follower that is still in its ISR.
    Refused,
    /// There is no leader.
    Offline,
}

impl Reading {
    pub(super) fn from_world(world: &World, mut stops: Stops) -> Self {
        let (focus, ids) = (world.first(), &world.setup().broker_ids);
        let view = focus.view();
        stops.note(&view);
        let runs = |broker: &BrokerId| world.is_running((*broker).into());
        let numbers = |brokers: &[BrokerId]| brokers.iter().map(|broker| ids.of(*broker)).collect();
        let partition = |(partition, sampled_us): (&PartitionView, Micros)| {
            let leader = partition.leader.filter(runs);
            let metric = |measure: &Measure| measure.read(focus, Some(partition.index), None);
            // Samples miss a short stop, and the end of a long one. The account is exact, but has only the longest.
            let longest = focus.longest_outage(partition.index);
            let longest = longest.filter(|outage| outage.from_us >= stops.from_us);
            PartitionReading {
                leader: leader.map(|leader| ids.of(leader)),
                replicas: numbers(&partition.replicas),
                isr: numbers(&partition.isr),
                elr: numbers(&partition.elr),
                writes: match leader {
                    None => Writes::Offline,
                    Some(_) if partition.under_min_isr || !partition.isr.iter().all(runs) => Writes::Refused,
                    Some(_) => Writes::Accepted,
                },
                stopped_us: sampled_us.max(longest.map_or(0, |outage| outage.lasted_us)),
                high_watermark: metric(Measure::HIGH_WATERMARK),
                lost: metric(Measure::LOST),
            }
        };
        let metrics = Measure::of_run(focus).into_iter();
        Self {
            metrics: metrics.map(|(name, value)| (name.to_owned(), value)).collect(),
            partitions: view
                .partitions
                .iter()
                .zip(stops.longest_us.iter().copied())
                .map(partition)
                .collect(),
        }
    }

    /// The value of a measure; 0 for one that only a partition or a key has.
    pub fn metric(&self, measure: &Measure) -> u64 {
        self.metrics.get(measure.name).copied().unwrap_or(0)
    }

    /// The longest time since the reading before in which any partition could not be written.
    pub fn stopped_us(&self) -> Micros {
        self.partitions
            .iter()
            .map(|partition| partition.stopped_us)
            .max()
            .unwrap_or(0)
    }
}

/// The longest stop of each partition since a moment, from samples.
pub(super) struct Stops {
    from_us: Micros,
    longest_us: Vec<Micros>,
}

impl Stops {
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
