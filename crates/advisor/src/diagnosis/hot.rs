//! Diagnoses a hot partition: one that gets far more records than the others. [`Heat`] has the thresholds.

use super::root_cause::{Explanation, RootCause};
use super::{Cause, Diagnosis, Health, NOTABLE_LAG, partitions, slow};
use crate::load::{GroupLoad, MemberRates, Pace, Progress, Rates};
use crate::phrases::{per_second, rounded};
use partitura_format::{capitalised, for_count, percent_rounded};
use partitura_run::symptom::Heat;
use std::collections::BTreeMap;

/// The minimum number of records needed to judge the skew between a topic's partitions.
const MIN_RECORDS: f64 = 1_000.0;
const KEYS: Explanation = Explanation {
    causes: &[RootCause::HotKey, RootCause::ManyKeys],
    check: "Offsets do not show which.",
};

/// Diagnoses hot partitions from the produce rates between two offset snapshots.
pub(super) fn by_rates(load: &GroupLoad, rates: &Rates) -> Option<Diagnosis> {
    let mut hot = at_least(Heat::Hot, &rates.written);
    if hot.is_empty() {
        hot = at_least(Heat::Warm, &rates.written);
        hot.retain(|index| overloads_its_owner(*index, rates));
    }
    let behind = rates.members_at(Pace::FallsBehind);
    let owners: Vec<&MemberRates> = behind.filter(|member| member.owns_any(&hot)).collect();
    if hot.is_empty() || (owners.is_empty() && rates.total() * f64::from(load.seconds) < MIN_RECORDS) {
        return None;
    }

    let mut text = format!(
        "{} of {} {} hot: {} {} of the records, {} per second.",
        capitalised(&partitions(&hot)),
        load.topic,
        for_count(hot.len(), "is", "are"),
        for_count(hot.len(), "it gets", "they get"),
        share(&hot, &rates.written),
        per_second(hot.iter().map(|index| rates.written[index]).sum()),
    );
    let group = load.label();
    let growth: f64 = owners.iter().map(|owner| owner.growth()).sum();
    let limit = owners.iter().map(|owner| owner.committed).reduce(f64::max);
    match limit.map(per_second) {
        Some(limit) if growth > 0.0 => {
            let growth = per_second(growth);
            text += &format!(" A member of {group} processes only {limit}, so its lag grows by {growth} per second.");
        }
        Some(limit) => text += &format!(" A member of {group} processes only {limit}, so it does not catch up."),
        None if rates.members.iter().any(|member| member.owns_any(&hot)) => {
            text += &format!(" The group {group} does not fall behind there yet.");
        }
        None => {}
    }

    let mut starved = load.partitions_at(Progress::Starved);
    starved.retain(|index| !hot.contains(index) && owners.iter().any(|owner| owner.partitions.contains(index)));
    if !starved.is_empty() {
        text += &format!(
            " {} {} behind that backlog in the same consumer. A separate consumer would end that wait, and a smaller \
             max.partition.fetch.bytes would shorten it.",
            capitalised(&partitions(&starved)),
            for_count(starved.len(), "probably waits", "probably wait"),
        );
    }

    let health = if owners.is_empty() {
        Health::Warning
    } else {
        Health::Broken
    };
    Some(Diagnosis::new(Cause::HotPartition, health, load, hot, text).explained(&KEYS))
}

/// Whether a partition with a small skew explains a lag: it alone is too much for an owner of normal speed.
fn overloads_its_owner(index: u32, rates: &Rates) -> bool {
    let mut behind = rates.members_at(Pace::FallsBehind);
    let others_keep_up = 2 * behind.clone().count() <= rates.members.len();
    (others_keep_up || stands_out(index, rates))
        && behind.any(|owner| {
            owner.partitions.contains(&index)
                && owner.committed < rates.written[&index]
                && !slow::is_outpaced(owner.committed, rates)
        })
}

/// Whether a partition gets more than twice as many records as any other.
pub(super) fn stands_out(index: u32, rates: &Rates) -> bool {
    let others = rates.written.iter().filter(|(other, _)| **other != index);
    others
        .map(|(_, rate)| *rate)
        .reduce(f64::max)
        .is_some_and(|next| rates.written[&index] > 2.0 * next)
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
        return Some(Diagnosis::new(Cause::HotPartition, Health::Note, load, hot, text).with_doubt(past));
    }
    let text = format!(
        "A hot partition is likely, and not a stuck consumer: {fact}. The group {} has a lag of {} there.",
        load.label(),
        rounded(lag)
    );
    let diagnosis = Diagnosis::new(Cause::HotPartition, Health::Warning, load, hot, text).explained(&KEYS);
    let doubt = format!("{past} {}", diagnosis.doubt);
    Some(diagnosis.with_doubt(&doubt))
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
