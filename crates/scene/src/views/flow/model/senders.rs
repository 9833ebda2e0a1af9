//! Two producers that write one key with different partitioners. Their cards are drawn instead of that key.

use super::sources::partition_by;
use super::{FlowSource, ModelInputs};
use crate::computation::known_partitions;
use crate::views::flow::hash::partitioners;
use partitura_lesson::Target;

#[derive(Debug, Clone, PartialEq)]
pub(in crate::views::flow) struct FlowSender {
    /// The producer's label in the current lesson step, or a default such as `producer 2`.
    pub(in crate::views::flow) name: String,
    /// The name of the partitioner's hash function.
    pub(in crate::views::flow) hash: &'static str,
    /// The partition that the producer chooses for the key.
    pub(in crate::views::flow) partition: u16,
}

/// Whether the topic has exactly one key, and two producers with different partitioners.
pub(super) fn are_drawn(moment: &ModelInputs) -> bool {
    let world = moment.world;
    let view = moment.view;
    world.keys().len() == 1 && view.producers.len() == 2 && partitioners(world, view).len() == 2
}

/// Returns a card for each producer. `None` unless there is exactly one source and every partitioner hashes the key.
pub(super) fn senders(moment: &ModelInputs, sources: &[FlowSource]) -> Option<Vec<FlowSender>> {
    let [source] = sources else { return None };
    let sender = |number| {
        let class = moment.world.partitioner_of(number);
        let mut pointers = moment
            .request
            .playback
            .step()
            .into_iter()
            .flat_map(|step| &step.highlight);
        let label = pointers
            .find(|pointer| pointer.target == Target::Producer(number))
            .and_then(|pointer| pointer.label.clone());
        Some(FlowSender {
            name: label.unwrap_or_else(|| format!("producer {number}")),
            hash: class.by_key().hash()?.algorithm.name(),
            partition: partition_by(&class, &source.name, known_partitions(moment.view))?,
        })
    };
    let producers = moment.view.producers.iter();
    producers.map(|producer| sender(producer.node.number())).collect()
}
