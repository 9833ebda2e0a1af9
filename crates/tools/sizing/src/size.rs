//! Counts brokers, partitions and consumers.

use crate::inputs::SizingInputs;
use crate::load::{ClusterLoad, PartitionNeed};
use crate::numbers::whole;
use crate::resource::BrokerResource;
use partitura_format::round_to_digits;

/// The result of the sizing calculator: how many brokers, partitions and consumers a load needs.
#[derive(Debug, Clone, Copy, PartialEq)]
#[allow(missing_docs)] // Plain data.
pub struct ClusterSize {
    pub inputs: SizingInputs,
    /// The throughput and storage that follow from the inputs.
    pub load: ClusterLoad,
    /// The bottleneck: the resource that requires the most brokers.
    pub bottleneck: BrokerResource,
    /// The number of brokers that the bottleneck resource requires, rounded up.
    pub working_brokers: u64,
    /// The number of brokers that may be down: 1, or 0 with replication factor 1, where a spare broker has no data to
    /// take over with.
    pub spare_brokers: u64,
    /// The total of working and spare brokers, and at least the replication factor.
    pub brokers: u64,
    /// The number of partitions, a multiple of `brokers` so that each broker leads equally many.
    pub partitions: u64,
    /// The whole partitions that one consumer can handle.
    pub partitions_per_consumer: u64,
    /// The consumers of each group.
    pub consumers: u64,
}

impl ClusterSize {
    /// Calculates the cluster size from `inputs`, without rounding intermediate results.
    pub fn new(inputs: SizingInputs) -> Self {
        Self::from_load(inputs, ClusterLoad::new(&inputs))
    }

    /// Sizes the cluster for its scarcest resource, with a spare broker if records are replicated. Each broker gets the
    /// same number of partitions.
    pub(crate) fn from_load(inputs: SizingInputs, load: ClusterLoad) -> Self {
        let bottleneck = largest(BrokerResource::ALL, |resource| resource.need(&inputs, &load));
        let working_brokers = whole(bottleneck.need(&inputs, &load)) as u64;
        let spare_brokers = u64::from(inputs.copies > 1.0);
        let brokers = (working_brokers + spare_brokers).max(inputs.copies as u64);
        let partitions = (load.min_partitions(&inputs) as u64).next_multiple_of(brokers);

        // A consumer reads whole partitions. If 15 consumers are just enough, 16 partitions overload one of them.
        let share = round_to_digits(partitions as f64 / load.min_consumers(&inputs), 12);
        // Rounding to 12 digits has removed float errors, so this rounds down only a real fraction.
        let partitions_per_consumer = (share as u64).clamp(1, partitions);
        Self {
            inputs,
            load,
            bottleneck,
            working_brokers,
            spare_brokers,
            brokers,
            partitions,
            partitions_per_consumer,
            consumers: partitions.div_ceil(partitions_per_consumer),
        }
    }

    /// Returns the fractional number of brokers that `resource` requires.
    pub fn brokers_for(&self, resource: BrokerResource) -> f64 {
        resource.need(&self.inputs, &self.load)
    }

    /// Returns the fractional number of partitions that `need` requires.
    pub fn partitions_for(&self, need: PartitionNeed) -> f64 {
        need.partitions(&self.inputs, &self.load)
    }

    /// The resource that determines the number of brokers. `None` if the replication factor alone requires as many.
    pub fn brokers_set_by(&self) -> Option<BrokerResource> {
        (self.brokers > self.inputs.copies as u64).then_some(self.bottleneck)
    }

    /// The need that sets the number of partitions. `None` if one partition for each broker is enough.
    pub fn partitions_set_by(&self) -> Option<PartitionNeed> {
        (self.partitions > self.brokers).then(|| largest(PartitionNeed::ALL, |need| self.partitions_for(need)))
    }

    /// Whether one broker with replication factor 1 would carry the load.
    pub fn is_one_broker_enough(&self) -> bool {
        let alone = SizingInputs {
            copies: 1.0,
            ..self.inputs
        };
        Self::new(alone).brokers == 1
    }
}

/// Returns the item with the largest `value`, or the first of them in a tie.
fn largest<T: Copy, const N: usize>(all: [T; N], value: impl Fn(T) -> f64) -> T {
    all.into_iter()
        .fold(all[0], |max, one| if value(one) > value(max) { one } else { max })
}
