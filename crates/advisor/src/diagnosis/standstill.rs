//! Diagnoses stalled consumption: partitions in which records wait and nothing is committed.

use super::{Cause, Diagnosis, Health, NOTABLE_LAG, partitions};
use crate::cluster::GroupState;
use crate::load::{GroupLoad, Rates, STUCK_LAG};
use crate::phrases::{per_second, rounded};
use partitura_format::{capitalised, for_count};

const WHY_STUCK: &str = "The paste does not show why: a record that fails again and again, a consumer that hangs, an \
                         open transaction, or commits that are rare. Look at the log of the consumer.";

/// Diagnoses a stall that the offset snapshots prove: the committed offsets do not advance, or the partitions have no
/// owner.
pub(super) fn of(load: &GroupLoad) -> Option<Diagnosis> {
    let group = load.label();
    let topic = &load.topic;
    let waiting = load.lags.iter().filter(|(_, lag)| **lag >= STUCK_LAG);
    let waiting: Vec<u32> = waiting.map(|(index, _)| *index).collect();
    let growth = load.rates.as_ref().map(Rates::total).filter(|rate| *rate > 0.0);
    let growth = growth.map(|rate| format!(", and the lag grows by {} per second", per_second(rate)));
    let not_reading = |health, how: &str, doubt| {
        let text = format!(
            "The group {group} reads {topic} no more: {how}. {}{}.",
            records_wait(load, &waiting),
            growth.as_deref().unwrap_or_default()
        );
        Diagnosis::new(Cause::NotReading, health, load, waiting.clone(), text, doubt)
    };
    if !load.commits && !waiting.is_empty() && load.has_no_owner {
        let how = match load.state {
            GroupState::Empty => "it has no members",
            _ => "none of its members has a partition of it",
        };
        return Some(match load.rates {
            Some(_) => not_reading(Health::Broken, how, "The paste does not show whether that is meant."),
            None => not_reading(
                Health::Warning,
                how,
                "That may be meant, or its consumers may assign their partitions themselves. A second reading after a \
                 minute shows whether it commits.",
            ),
        });
    }
    let stuck = &load.stuck;
    if stuck.is_empty() {
        return None;
    }
    if !load.commits && (stuck.len() > 1 || load.lags.len() == 1) {
        let how = match load.state {
            GroupState::Rebalancing => "it rebalances, and has committed nothing between its two readings",
            _ => "it has members, but has committed nothing between its two readings",
        };
        return Some(not_reading(Health::Broken, how, WHY_STUCK));
    }
    let text = format!(
        "{} of {topic} {} stuck: the group {group} has committed nothing there between its two readings. {}.",
        capitalised(&partitions(stuck)),
        for_count(stuck.len(), "is", "are"),
        records_wait(load, stuck)
    );
    Some(Diagnosis::new(
        Cause::StuckPartition,
        Health::Broken,
        load,
        stuck.clone(),
        text,
        WHY_STUCK,
    ))
}

/// Diagnoses partitions that a single offset snapshot suggests are stuck: at most half of the partitions have a lag,
/// and the others have almost none.
pub(super) fn suspected(load: &GroupLoad) -> Option<Diagnosis> {
    let (_, max_lag) = load.worst().filter(|(_, lag)| *lag >= NOTABLE_LAG)?;
    let behind = load.lags.iter().filter(|(_, lag)| **lag > max_lag / 50);
    let behind: Vec<u32> = behind.map(|(index, _)| *index).collect();
    let text = format!(
        "{} of {} may be stuck. {} there for the group {}, and few in the others. The end offsets show no hot \
         key there.",
        capitalised(&partitions(&behind)),
        load.topic,
        records_wait(load, &behind),
        load.label(),
    );
    let doubt = "One reading does not tell a stuck partition from a slow member, or from a key that has just become \
                 hot. Paste it again after a minute.";
    (2 * behind.len() <= load.lags.len())
        .then(|| Diagnosis::new(Cause::StuckPartition, Health::Warning, load, behind, text, doubt))
}

fn records_wait(load: &GroupLoad, indexes: &[u32]) -> String {
    let lags = indexes.iter().filter_map(|index| load.lags.get(index));
    format!("{} records wait", rounded(lags.map(|lag| *lag as f64).sum()))
}
