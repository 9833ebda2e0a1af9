//! Counts brokers, partitions and consumers.

use super::inputs::SizingInputs;
use super::load::{ClusterLoad, PartitionNeed};
use super::numbers::whole;
use super::resource::BrokerResource;
use partitura_format::round_to_digits;

/// The result of the calculator.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct ClusterSize {
    /// What it was calculated from.
    pub inputs: SizingInputs,
    /// What it carries.
    pub load: ClusterLoad,
    /// The resource that fills the most brokers.
    pub tightest: BrokerResource,
    /// The brokers that the tightest resource fills, rounded up.
    pub working_brokers: u64,
    /// The brokers that may be down: 1, but 0 with one copy, because a spare broker has no data to take over then.
    pub spare_brokers: u64,
    /// The working and the spare brokers, and at least one for each copy.
    pub brokers: u64,
    /// A multiple of the brokers, so that each of them leads the same number.
    pub partitions: u64,
    /// The whole partitions that one consumer can handle.
    pub partitions_per_consumer: u64,
    /// The consumers of each group.
    pub consumers: u64,
}

impl ClusterSize {
    /// The exact size.
    pub fn new(inputs: SizingInputs) -> Self {
        Self::from_load(inputs, ClusterLoad::new(&inputs))
    }

    pub(super) fn from_load(inputs: SizingInputs, load: ClusterLoad) -> Self {
        let tightest = largest(BrokerResource::ALL, |resource| resource.need(&inputs, &load));
        let working_brokers = whole(tightest.need(&inputs, &load)) as u64;
        let spare_brokers = u64::from(inputs.copies > 1.0);
        let brokers = (working_brokers + spare_brokers).max(inputs.copies as u64);
        let partitions = (load.min_partitions(&inputs) as u64).next_multiple_of(brokers);
        // A consumer reads whole partitions. So 16 partitions overload one of 15 consumers that are just enough.
        let share = round_to_digits(partitions as f64 / load.min_consumers(&inputs), 12);
        let partitions_per_consumer = (share as u64).clamp(1, partitions);
        Self {
            inputs,
            load,
            tightest,
            working_brokers,
            spare_brokers,
            brokers,
            partitions,
            partitions_per_consumer,
            consumers: partitions.div_ceil(partitions_per_consumer),
        }
    }

    /// How many brokers that resource fills, as a fraction.
    pub fn brokers_for(&self, resource: BrokerResource) -> f64 {
        resource.need(&self.inputs, &self.load)
    }

    /// How many partitions that need fills, as a fraction.
    pub fn partitions_for(&self, need: PartitionNeed) -> f64 {
        need.partitions(&self.inputs, &self.load)
    }

    /// The resource that sets the number of brokers. `None` if the copies alone need as many.
    pub fn brokers_set_by(&self) -> Option<BrokerResource> {
        (self.brokers > self.inputs.copies as u64).then_some(self.tightest)
    }

    /// The need that sets the number of partitions. `None` if one partition for each broker is enough.
    pub fn partitions_set_by(&self) -> Option<PartitionNeed> {
        (self.partitions > self.brokers).then(|| largest(PartitionNeed::ALL, |need| self.partitions_for(need)))
    }

    /// Whether one broker with one copy would carry the load.
    pub fn is_one_broker_enough(&self) -> bool {
        let alone = SizingInputs {
            copies: 1.0,
            ..self.inputs
        };
        Self::new(alone).brokers == 1
    }
}

/// The first of those with the largest value.
fn largest<T: Copy, const N: usize>(all: [T; N], value: impl Fn(T) -> f64) -> T {
    all.into_iter()
        .fold(all[0], |most, one| if value(one) > value(most) { one } else { most })
}
