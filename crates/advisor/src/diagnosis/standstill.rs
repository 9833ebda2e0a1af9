//! Diagnoses stalled consumption: partitions in which records wait and nothing is committed.

use super::root_cause::{Explanation, RootCause};
use super::{Cause, Diagnosis, Health, NOTABLE_LAG, hot, partitions};
use crate::cluster::GroupState;
use crate::load::{GroupLoad, MemberRates, Pace, Progress, Rates, STUCK_LAG};
use crate::phrases::{per_second, rounded};
use partitura_format::{capitalised, for_count};

const OWNER_WORKS: Explanation = Explanation {
    causes: &[RootCause::PoisonPill, RootCause::OpenTransaction],
    check: "Look in the consumer's log for errors at the committed offset. Without any, a transaction may hold back a \
            read_committed consumer.",
};
/// A consumer commits between its polls, so from outside, a long poll looks the same as a failing record.
const LOG_THE_OFFSETS: &str = "Log the offset of each record that the member starts. If one offset repeats, that record \
    fails. If they advance, but far behind the log, its poll is not finished: read again in a few minutes. If they keep \
    up with the log, only the commits are missing. If none comes, it hangs or waits for an open transaction.";
const NO_OWNER: Explanation = Explanation {
    causes: &[RootCause::StoppedConsumers, RootCause::RebalanceLoop],
    check: "Check whether the consumers run, and still subscribe to this topic. One that exceeds \
            max.poll.interval.ms leaves the group until its next poll.",
};
const NOT_ASSIGNED: Explanation = Explanation {
    causes: &[RootCause::StoppedConsumers, RootCause::PoisonPill],
    check: "With assign(), nobody takes over a partition. Check that a running consumer has assigned it, and look for \
            errors in its log.",
};

/// Diagnoses a stall that the offset snapshots prove: the committed offsets do not advance, or the partitions have no
/// owner.
pub(super) fn of(load: &GroupLoad) -> Option<Diagnosis> {
    if !load.commits && load.has_no_owner && !waiting(load).is_empty() {
        return Some(without_owner(load));
    }
    let stuck = load.partitions_at(Progress::Stuck);
    if stuck.is_empty() {
        return None;
    }
    if !load.commits && (stuck.len() > 1 || load.lags.len() == 1) {
        let how = "it has members, but has committed nothing between its two readings";
        return Some(no_progress(load, Health::Broken, how).explained(&why_stuck(load, &stuck)));
    }

    let text = format!(
        "{} of {} {} stuck: the group {} has committed nothing there between its two readings. {}. A consumer with \
         workers may have finished most of them.",
        capitalised(&partitions(&stuck)),
        load.topic,
        for_count(stuck.len(), "is", "are"),
        load.label(),
        not_committed(load, &stuck)
    );
    let explanation = why_stuck(load, &stuck);
    Some(Diagnosis::new(Cause::StuckPartition, Health::Broken, load, stuck, text).explained(&explanation))
}

/// Explains why partitions have no new commit, from what the rest of the group does.
pub(super) fn why_stuck(load: &GroupLoad, stuck: &[u32]) -> Explanation {
    use RootCause::{EarlierBacklog, HotKey, MissingCommits, PoisonPill, SlowMember, SlowRecords, TooFewConsumers};

    if load.state == GroupState::Empty && load.commits {
        return NOT_ASSIGNED;
    }

    let owner = |index: &u32| load.offsets[index].member;
    let working: Vec<u32> = load
        .partitions_at(Progress::Advanced)
        .iter()
        .filter_map(owner)
        .collect();
    if stuck
        .iter()
        .all(|index| owner(index).is_some_and(|member| working.contains(&member)))
    {
        return OWNER_WORKS;
    }

    let rates = load.rates.as_ref();
    let others = rates.map_or(&[][..], |rates| &rates.members);
    let most_others = |test: fn(&&MemberRates) -> bool| 2 * others.iter().filter(test).count() > others.len();
    let is_hot = rates.is_some_and(|rates| stuck.iter().any(|index| hot::stands_out(*index, rates)));
    let causes = if load.lags.is_empty() {
        &[MissingCommits, PoisonPill, TooFewConsumers]
    } else if is_hot {
        &[HotKey, PoisonPill, SlowMember]
    } else if most_others(|member| member.pace == Pace::FallsBehind) {
        &[TooFewConsumers, SlowRecords, PoisonPill]
    } else if most_others(|member| member.committed > 1.5 * member.written) {
        &[EarlierBacklog, PoisonPill, SlowMember]
    } else if load.commits {
        &[PoisonPill, SlowMember, SlowRecords]
    } else {
        &[PoisonPill, TooFewConsumers, MissingCommits]
    };
    Explanation {
        causes,
        check: LOG_THE_OFFSETS,
    }
}

fn without_owner(load: &GroupLoad) -> Diagnosis {
    let how = match load.state {
        GroupState::Empty => "it has no members",
        _ => "none of its members has a partition of it",
    };
    match load.rates {
        Some(_) => no_progress(load, Health::Broken, how).explained(&NO_OWNER),
        None => no_progress(load, Health::Warning, how).with_doubt(
            "That may be intended, or its consumers may assign their partitions themselves. A second reading after a \
             minute shows whether it commits.",
        ),
    }
}

fn no_progress(load: &GroupLoad, health: Health, how: &str) -> Diagnosis {
    let waiting = waiting(load);
    let growth = load.rates.as_ref().map(Rates::total).filter(|rate| *rate > 0.0);
    let growth = growth.map(|rate| format!(", and the lag grows by {} per second", per_second(rate)));
    let text = format!(
        "The group {} shows no progress in {}: {how}. {}{}.",
        load.label(),
        load.topic,
        not_committed(load, &waiting),
        growth.unwrap_or_default()
    );
    Diagnosis::new(Cause::NotReading, health, load, waiting, text)
}

/// The partitions that have a lag.
fn waiting(load: &GroupLoad) -> Vec<u32> {
    let lags = load.lags.iter().filter(|(_, lag)| **lag >= STUCK_LAG);
    lags.map(|(index, _)| *index).collect()
}

/// Diagnoses partitions that a single offset snapshot suggests are stuck: at most half of the partitions have a lag,
/// and the others have almost none.
pub(super) fn suspected(load: &GroupLoad) -> Option<Diagnosis> {
    let (_, max_lag) = load.worst().filter(|(_, lag)| *lag >= NOTABLE_LAG)?;
    let behind = load.lags.iter().filter(|(_, lag)| **lag > max_lag / 50);
    let behind: Vec<u32> = behind.map(|(index, _)| *index).collect();
    let text = format!(
        "{} of {} may be stuck. {} there by the group {}, and few in the others. The end offsets show no hot \
         key there.",
        capitalised(&partitions(&behind)),
        load.topic,
        not_committed(load, &behind),
        load.label(),
    );
    let doubt = "One reading does not tell a stuck partition from a slow member, or from a key that has just become \
                 hot. Paste it again after a minute.";
    (2 * behind.len() <= load.lags.len())
        .then(|| Diagnosis::new(Cause::StuckPartition, Health::Warning, load, behind, text).with_doubt(doubt))
}

fn not_committed(load: &GroupLoad, indexes: &[u32]) -> String {
    let lags = indexes.iter().filter_map(|index| load.lags.get(index));
    format!(
        "{} records are not committed",
        rounded(lags.map(|lag| *lag as f64).sum())
    )
}
