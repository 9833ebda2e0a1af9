//! The key that the stage's buttons, fixes and headlines are about.

use partitura_engine::base::KeyId;
use partitura_engine::sim::Focus;

/// Returns the key that gets the most records, with its share of them in per cent. Of equal ones, it is the first.
pub fn busiest_key(focus: Focus) -> Option<(KeyId, u8)> {
    let weights = focus.topic().workload.key_weights(focus.keys().len());
    let total = weights.iter().sum::<u64>().max(1);
    let (key, weight) = focus
        .keys()
        .iter()
        .zip(weights)
        .rev()
        .max_by_key(|(_, weight)| *weight)?;
    Some((*key, ((100 * weight + total / 2) / total) as u8))
}
