//! Diagnoses group members that process records more slowly than they are produced, although none of their partitions
//! is hot.

use super::root_cause::{Explanation, RootCause};
use super::{Cause, Diagnosis, Health, NOTABLE_LAG, partitions};
use crate::load::{GroupLoad, MemberRates, Pace, Rates};
use crate::phrases::{count, per_second};
use partitura_format::{grouped, time_up};

/// The smallest lag of a partition, in records, that counts as large in a single snapshot. The lag must also be at
/// least a thousandth of the log end offset.
const LARGE_LAG: u64 = 10_000;
/// How many times as fast another member must be for a member to count as slow.
const FASTER: f64 = 1.2;
/// The shortest time between two readings in which a small change of the lag shows a trend, in seconds.
const TREND_SECONDS: f64 = 30.0;

const ONE_IS_SLOWER: Explanation = Explanation {
    causes: &[RootCause::SlowMember, RootCause::SlowRecords],
    check: "Stop that member, and look at the time per record in the member that takes over. If \
            the time drops, it was the member. If it stays above that of other partitions, it is the records.",
};
const SOME_FALL_BEHIND: Explanation = Explanation {
    causes: &[
        RootCause::TooFewConsumers,
        RootCause::SlowMember,
        RootCause::SlowRecords,
    ],
    check: "Measure the time per record in each member. With too few consumers it is the same everywhere. A slow \
            member needs longer for all records, and slow records stand out from the rest.",
};
const ALL_FALL_BEHIND: Explanation = Explanation {
    causes: &[RootCause::TooFewConsumers, RootCause::SlowRecords],
    check: "Measure the time per record. If the mean is far above the median, a few slow records take most of it.",
};
const JUST_BEGAN: Explanation = Explanation {
    causes: &[
        RootCause::TooFewConsumers,
        RootCause::SlowRecords,
        RootCause::MissingCommits,
    ],
    check: "The first reading has almost no lag, so take a third: the commits may have stopped. If they advance, \
            measure the time per record. A mean far above the median points to a few slow records.",
};
const NO_TREND: Explanation = Explanation {
    causes: &[
        RootCause::TooFewConsumers,
        RootCause::SlowMember,
        RootCause::EarlierBacklog,
    ],
    check: "Take two readings a few minutes apart. An old backlog shrinks, and a slow member falls behind alone.",
};
const SHRINKS: Explanation = Explanation {
    causes: &[RootCause::EarlierBacklog],
    check: "",
};

/// Whether a member that keeps up processes clearly more than `committed` records per second.
pub(super) fn is_outpaced(committed: f64, rates: &Rates) -> bool {
    fastest_healthy(rates) > FASTER * committed
}

fn fastest_healthy(rates: &Rates) -> f64 {
    let healthy = rates.members.iter().filter(|member| member.pace != Pace::FallsBehind);
    healthy.map(|member| member.committed).fold(0.0, f64::max)
}

/// Diagnoses slow members, or a shrinking lag, from the rates between two offset snapshots. Skips the owners of the
/// `hot` partitions, whose lag is already explained.
pub(super) fn by_rates(load: &GroupLoad, rates: &Rates, hot: &[u32]) -> Option<Diagnosis> {
    if rates.member_capacity().is_none() {
        return too_close(load, rates).or_else(|| catching_up(load, rates));
    }
    let is_explained = |member: &&MemberRates| member.owns_any(hot);
    // A constant lag does not show that a member is at capacity if another member processes far more.
    let max_committed = rates.members.iter().map(|member| member.committed).fold(0.0, f64::max);
    let is_at_limit = |member: &&MemberRates| member.growth() > 0.0 || member.committed > max_committed / 2.0;
    let behind = rates.members_at(Pace::FallsBehind).filter(is_at_limit);
    let behind: Vec<&MemberRates> = behind.filter(|member| !is_explained(member)).collect();
    let limit = behind.iter().map(|member| member.committed).fold(0.0, f64::max);
    let worst = behind
        .iter()
        .max_by(|one, other| one.growth().total_cmp(&other.growth()))?;
    let mut indexes: Vec<u32> = behind.iter().flat_map(|member| &member.partitions).copied().collect();
    tiny_sort::stable::sort(&mut indexes);
    let group = load.label();
    let topic = &load.topic;
    let location = match indexes.len() {
        2 if load.lags.len() == 2 => format!("both partitions of {topic}"),
        all @ 3.. if all == load.lags.len() => format!("all {all} partitions of {topic}"),
        _ => format!("{} of {topic}", partitions(&indexes)),
    };
    let growth: f64 = behind.iter().map(|member| member.growth()).sum();
    let (health, lag) = if growth > 0.0 {
        let growth = per_second(growth);
        (
            Health::Broken,
            format!("The lag grows in {location}, by {growth} per second in all."),
        )
    } else {
        (
            Health::Warning,
            format!("The lag in {location} is large, and does not shrink."),
        )
    };
    let gets = per_second(worst.written);
    let does = per_second(worst.committed);
    let others = rates.members.iter().filter(|member| member.pace != Pace::FallsBehind);
    let fewest = others.map(|member| member.partitions.len()).min();
    let (cause, text) = if is_outpaced(limit, rates) {
        let text = format!(
            "A member of {group} is slower than the others: it processes {does} records per second, and another \
             one {}.",
            per_second(fastest_healthy(rates))
        );
        (Cause::SlowMember, text)
    } else if let Some(fewest) = fewest.filter(|fewest| *fewest < worst.partitions.len()) {
        let text = format!(
            "A member of {group} has {}, and another one only {fewest}. It gets {gets} records per second, and \
             processes {does}.",
            count(worst.partitions.len(), "partition")
        );
        (Cause::UnevenMembers, text)
    } else {
        let text =
            format!("The group {group} is too slow: a member gets {gets} records per second, and processes {does}.");
        (Cause::TooSlow, text)
    };

    let explanation = match cause {
        Cause::SlowMember => &ONE_IS_SLOWER,
        _ if fewest.is_some() => &SOME_FALL_BEHIND,
        _ if !worst.lagged_before(rates.seconds) => &JUST_BEGAN,
        _ => &ALL_FALL_BEHIND,
    };
    let cool = if hot.is_empty() { " No partition is hot." } else { "" };
    Some(Diagnosis::new(cause, health, load, indexes, format!("{text} {lag}{cool}")).explained(explanation))
}

/// Reports a backlog whose trend the readings cannot show, because they are too close together.
fn too_close(load: &GroupLoad, rates: &Rates) -> Option<Diagnosis> {
    let is_unclear = |member: &MemberRates| member.has_unclear_trend(rates.seconds);
    if rates.seconds >= TREND_SECONDS || !rates.members.iter().any(is_unclear) {
        return None;
    }
    let text = format!(
        "The group {} has a lag of {} in {}. The readings are too close together to show whether it grows.",
        load.label(),
        grouped(load.lag()?),
        load.topic
    );
    let unclear = rates.members.iter().filter(|member| is_unclear(member));
    let indexes = unclear.flat_map(|member| &member.partitions).copied().collect();
    Some(Diagnosis::new(Cause::UnexplainedLag, Health::Warning, load, indexes, text).explained(&NO_TREND))
}

fn catching_up(load: &GroupLoad, rates: &Rates) -> Option<Diagnosis> {
    let members = rates.members_at(Pace::CatchesUp);
    let seconds = members.clone().map(|member| member.lag / -member.growth());
    let seconds = seconds.reduce(f64::max)?.min(1e9);
    let text = format!(
        "The group {} catches up in {}: its lag shrinks by {} per second. At this pace it is gone in {}.",
        load.label(),
        load.topic,
        per_second(members.map(|member| -member.growth()).sum()),
        time_up(seconds.ceil() as u64 * 1_000_000)
    );
    Some(Diagnosis::new(Cause::CatchingUp, Health::Note, load, Vec::new(), text).explained(&SHRINKS))
}

/// Reports a notable lag from a single offset snapshot, which cannot show the cause.
pub(super) fn by_lag(load: &GroupLoad) -> Option<Diagnosis> {
    let behind = load.lags.iter().filter(|(_, lag)| **lag >= NOTABLE_LAG);
    let indexes: Vec<u32> = behind.clone().map(|(index, _)| *index).collect();
    let ends = load.end_offsets();
    let is_large =
        |(index, lag): (&u32, &u64)| *lag >= LARGE_LAG && ends.get(index).is_none_or(|end| *lag as f64 >= end / 1e3);
    let health = if behind.clone().any(is_large) {
        Health::Warning
    } else {
        Health::Note
    };
    let text = format!(
        "The group {} has a lag of {} in {}.",
        load.label(),
        grouped(load.lag()?),
        load.topic
    );
    let doubt = "One reading does not show whether the group is too slow, is stuck, or catches up. Paste it again \
                 after a minute.";
    (!indexes.is_empty()).then(|| Diagnosis::new(Cause::UnexplainedLag, health, load, indexes, text).with_doubt(doubt))
}
