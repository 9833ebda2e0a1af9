//! Diagnoses a hot partition: one that gets far more records than the others. [`Heat`] has the thresholds.

use super::{Cause, Diagnosis, Health, NOTABLE_LAG, partitions};
use crate::load::{GroupLoad, Pace, Rates};
use crate::phrases::{per_second, rounded};
use partitura_format::{capitalised, for_count, percent_rounded};
use partitura_run::symptom::Heat;
use std::collections::BTreeMap;

/// The minimum number of records needed to judge the skew between a topic's partitions.
const MIN_RECORDS: f64 = 1_000.0;
const KEYS: &str = "Offsets do not show whether that is one hot key, or many keys that meet there.";

/// Diagnoses hot partitions from the produce rates between two offset snapshots.
pub(super) fn by_rates(load: &GroupLoad, rates: &Rates) -> Option<Diagnosis> {
    let behind = rates.members_at(Pace::FallsBehind);
    let owners_of = |hot: &[u32]| -> Vec<_> {
        let owners = behind.clone();
        owners
            .filter(|member| hot.iter().any(|index| member.partitions.contains(index)))
            .collect()
    };
    let mut hot = at_least(Heat::Hot, &rates.written);
    if hot.is_empty() && behind.clone().count() < rates.members.len() {
        // If other members keep up, a smaller skew counts as hot when the partition gets more than its owner can
        // process.
        hot = at_least(Heat::Warm, &rates.written);
        hot.retain(|index| {
            owners_of(&[*index])
                .iter()
                .any(|owner| rates.written[index] > owner.committed)
        });
    }
    let owners = owners_of(&hot);
    if hot.is_empty() || (owners.is_empty() && rates.total() * f64::from(load.seconds) < MIN_RECORDS) {
        return None;
    }
    let group = load.label();
    let rate = hot.iter().map(|index| rates.written[index]).sum();
    let growth: f64 = owners.iter().map(|owner| owner.growth()).sum();
    let limit = owners.iter().map(|owner| owner.committed).reduce(f64::max);
    let (health, effect) = match limit.map(per_second) {
        None if hot.iter().any(|index| load.stuck.contains(index)) => (Health::Warning, String::new()),
        None => (
            Health::Warning,
            format!("The group {group} does not fall behind there yet."),
        ),
        Some(limit) if growth > 0.0 => (
            Health::Broken,
            format!(
                "A member of {group} processes only {limit}, so its lag grows by {} per second.",
                per_second(growth)
            ),
        ),
        Some(limit) => (
            Health::Broken,
            format!("A member of {group} processes only {limit}, so it does not catch up."),
        ),
    };
    let text = format!(
        "{} of {} {} hot: {} {} of the records, {} per second. {effect}",
        capitalised(&partitions(&hot)),
        load.topic,
        for_count(hot.len(), "is", "are"),
        for_count(hot.len(), "it gets", "they get"),
        share(&hot, &rates.written),
        per_second(rate),
    );
    let text = text.trim_end().to_owned();
    Some(Diagnosis::new(Cause::HotPartition, health, load, hot, text, KEYS))
}

/// Diagnoses hot partitions from the log end offsets of one snapshot, which count all records since each partition was
/// created.
pub(super) fn by_end_offsets(load: &GroupLoad) -> Option<Diagnosis> {
    let ends = load.end_offsets();
    let worst = load
        .worst()
        .filter(|(_, lag)| *lag >= NOTABLE_LAG)
        .map(|(index, _)| index);
    let mut hot = at_least(Heat::Hot, &ends);
    if hot.is_empty() {
        // A smaller skew counts if the partition has the largest lag, and no other partition has more than half as many
        // records.
        let dwarfs = |own: &u32| ends.iter().all(|(index, end)| index == own || 2.0 * end <= ends[own]);
        hot = at_least(Heat::Warm, &ends);
        hot.retain(|index| Some(*index) == worst && dwarfs(index));
    }
    if hot.is_empty() || ends.values().sum::<f64>() < MIN_RECORDS {
        return None;
    }
    let fact = format!(
        "{} of {} {} got {} of all records, by the end offsets",
        partitions(&hot),
        load.topic,
        for_count(hot.len(), "has", "have"),
        share(&hot, &ends),
    );
    // Partitions that were added later have higher indexes, so the first ones can be fuller without a hot key.
    let are_first = hot.iter().copied().eq(0..hot.len() as u32);
    let are_alike = hot
        .iter()
        .all(|index| (0.5..2.0).contains(&(ends[index] / ends[&hot[0]])));
    let seem_older = are_first && are_alike && hot.len() > 1;
    let lag: f64 = hot.iter().filter_map(|index| Some(*load.lags.get(index)? as f64)).sum();
    let has_the_lag = worst.is_some_and(|index| hot.contains(&index));
    let past = if are_first {
        "End offsets also differ if partitions were added later. A second reading after a minute shows what comes now."
    } else {
        "End offsets count the past. A second reading after a minute shows what comes now."
    };
    if seem_older || !has_the_lag {
        let text = format!("{}.", capitalised(&fact));
        return Some(Diagnosis::new(Cause::HotPartition, Health::Note, load, hot, text, past));
    }
    let text = format!(
        "A hot partition is likely, and not a stuck consumer: {fact}. The group {} has a lag of {} there.",
        load.label(),
        rounded(lag)
    );
    let doubt = format!("{past} {KEYS}");
    Some(Diagnosis::new(
        Cause::HotPartition,
        Health::Warning,
        load,
        hot,
        text,
        &doubt,
    ))
}

/// Returns the partitions whose share of `records` is rated `heat` or hotter.
fn at_least(heat: Heat, records: &BTreeMap<u32, f64>) -> Vec<u32> {
    let total = records.values().sum::<f64>();
    let count = records.len();
    let heat_of = |own: f64| Heat::from_fair_shares((1_000.0 * own / total * count as f64) as u64, count as u64);
    let hot = records.iter().filter(|(_, own)| heat_of(**own) >= heat);
    hot.map(|(index, _)| *index).collect()
}

fn share(indexes: &[u32], records: &BTreeMap<u32, f64>) -> String {
    let own: f64 = indexes.iter().map(|index| records[index]).sum();
    percent_rounded((1_000.0 * own / records.values().sum::<f64>()) as u64)
}
