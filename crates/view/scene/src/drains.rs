//! Formats the time until a consumer lag is drained, as texts of several lengths.

use partitura_engine::observe::{DrainTime, NoDrainReason, PartitionProgress};
use partitura_format::{grouped, time_up};

/// Formats the time to catch up for a narrow space: `3 s`, `4 min`, `↑`. `None` if there is no lag.
pub fn short(when: DrainTime) -> Option<String> {
    match when {
        DrainTime::Empty => None,
        DrainTime::In(us) => Some(time_up(us)),
        DrainTime::Never(NoDrainReason::NotFaster) => Some("↑".to_owned()),
        DrainTime::Never(_) => Some("!".to_owned()),
    }
}

/// Describes a backlog as part of a sentence: `lag 412, catches up in 3 s`.
pub fn describe(progress: &PartitionProgress) -> String {
    let lag = grouped(progress.waiting);
    match progress.drain {
        DrainTime::Empty => format!("lag {lag}"),
        DrainTime::In(us) => format!("lag {lag}, catches up in {}", time_up(us)),
        DrainTime::Never(why) => format!("lag {lag}, never catches up: {}", reason(why)),
    }
}

/// Returns why a lag never drains, as the clause that follows `never catches up:`.
pub fn reason(why: NoDrainReason) -> &'static str {
    match why {
        NoDrainReason::NoLeader => "it has no leader, so it cannot be read",
        NoDrainReason::NoOwner => "no consumer of the group owns it",
        NoDrainReason::Stalled => "its consumer has processed nothing of it lately",
        NoDrainReason::NotFaster => "its consumer is no faster than the producers",
    }
}

/// Returns the longest of several drain times, which is when a consumer or the group has caught up.
pub fn longest(drains: impl Iterator<Item = DrainTime>) -> DrainTime {
    drains.fold(DrainTime::Empty, |last, when| match (last, when) {
        (DrainTime::Never(_), _) | (_, DrainTime::Empty) => last,
        (DrainTime::In(a), DrainTime::In(b)) if a >= b => last,
        _ => when,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    const NEVER: DrainTime = DrainTime::Never(NoDrainReason::NotFaster);

    #[test]
    fn the_slowest_drain_decides_and_never_is_the_slowest() {
        let last = |all: &[DrainTime]| longest(all.iter().copied());
        assert_eq!(last(&[]), DrainTime::Empty);
        assert_eq!(
            last(&[DrainTime::In(3), DrainTime::Empty, DrainTime::In(9)]),
            DrainTime::In(9)
        );
        assert_eq!(last(&[DrainTime::In(3), NEVER, DrainTime::In(9)]), NEVER);
    }

    #[test]
    fn never_has_a_symbol_and_a_reason() {
        assert_eq!(short(NEVER).as_deref(), Some("↑"));
        let drain = crate::playing::progress(3, 1_412, NEVER);
        assert_eq!(
            describe(&drain),
            "lag 1\u{202f}412, never catches up: its consumer is no faster than the producers"
        );
        assert_eq!(short(DrainTime::Empty), None);
    }
}
