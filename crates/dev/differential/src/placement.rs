//! The partitions that each key has gone to.

use crate::experiment::Experiment;
use crate::history::History;
use crate::plan::Plan;
use partitura_engine::base::{NodeId, TopicIndex};
use partitura_engine::sim::World;
use partitura_engine::trace::Fact;
use std::collections::{BTreeMap, BTreeSet};

/// The partitions of each key, by `topic/key`. A key has several if partitions were added, or partitioners differ.
pub(crate) type Placement = BTreeMap<String, BTreeSet<u16>>;

/// The number of keys that a recording keeps.
const SAMPLE_KEYS: usize = 24;

/// Plays an experiment with its own seed. Returns the finished world, and the placement of all keys that were hashed.
pub(crate) fn simulate(experiment: &Experiment) -> (World, Placement) {
    // The trace drops old events, so the world runs in rounds that are short enough for it to keep all of theirs.
    const INPUTS_PER_ROUND: u32 = 20;
    // Run 0 has the scenario's own seed.
    let mut world = experiment.start(0);
    let mut placed = BTreeSet::new();
    let mut is_over = false;
    while !is_over {
        let seen = world.trace().count();
        is_over = world.run_some(experiment.end_us, INPUTS_PER_ROUND);
        for event in world.trace().since(seen) {
            if let (
                NodeId::Producer(producer),
                Fact::RecordSent {
                    partition,
                    key: Some(key),
                    ..
                },
            ) = (event.node, event.fact)
            {
                placed.insert((producer, key, partition.index));
            }
        }
    }

    let mut placement = Placement::new();
    for (producer, key, partition) in placed {
        let focus = world.on_topic(world.topic_of(NodeId::Producer(producer)).unwrap_or(TopicIndex::FIRST));
        // Only a hashed key must reach the same partition in real Kafka.
        let has_hash = focus.partitioner_of(producer).by_key().hash().is_some();
        if has_hash && !focus.topic().producer.partitioner_ignore_keys {
            let name = format!("{}/{}", focus.topic().name, world.dictionary().key_text(key));
            placement.entry(name).or_default().insert(partition);
        }
    }
    (world, placement)
}

/// Returns a sample of the real placement. Keys that differ from the simulation are chosen first, so comparing the
/// sample is as good as comparing all keys.
pub(crate) fn sample_real(plan: &Plan, history: &History, simulated: &Placement) -> Placement {
    let mut real = Placement::new();
    for done in &history.completions {
        // A record that `send()` itself refuses has a negative partition, and is left out.
        if let (Some(key), Ok(partition)) = (&plan.sends[done.record].key, u16::try_from(done.partition)) {
            real.entry(format!("{}/{key}", plan.topic_of(done.record)))
                .or_default()
                .insert(partition);
        }
    }
    real.retain(|key, _| simulated.contains_key(key));

    let (same, different): (Placement, Placement) = real
        .into_iter()
        .partition(|(key, partitions)| simulated[key] == *partitions);
    // Spread the sample evenly over the keys that agree.
    let stride = same.len().div_ceil(SAMPLE_KEYS).max(1);
    different
        .into_iter()
        .chain(same.into_iter().step_by(stride))
        .take(SAMPLE_KEYS)
        .collect()
}
