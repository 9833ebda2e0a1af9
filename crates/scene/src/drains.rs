//! Formats the time until a consumer lag is drained, as texts of several lengths.

use partitura_engine::observe::{Drain, DrainTime, NoDrainReason};
use partitura_format::{grouped, time_up};

/// Formats the time to catch up for a narrow space: `3 s`, `4 min`, `↑`. `None` if there is no lag.
pub fn short(when: DrainTime) -> Option<String> {
    drain_text(when, "", 0)
}

/// Formats the time to catch up for use beside a lag: `in 3 s`, `grows`. `None` if there is no lag.
pub fn brief(when: DrainTime) -> Option<String> {
    drain_text(when, "in ", 1)
}

/// Formats the time to catch up as a line of its own: `done in 3 s`, `falling behind`. `None` if there is no lag.
pub fn line(when: DrainTime) -> Option<String> {
    drain_text(when, "done in ", 2)
}

/// Formats a time after the words `before`. If the lag never drains, `length` is the index of its text in `never`.
fn drain_text(when: DrainTime, before: &str, length: usize) -> Option<String> {
    match when {
        DrainTime::Empty => None,
        DrainTime::In(us) => Some(format!("{before}{}", time_up(us))),
        DrainTime::Never(why) => Some(never(why)[length].to_owned()),
    }
}

/// Describes a committed lag as part of a sentence: `committed lag 412, catches up in 3 s`.
pub fn describe(drain: &Drain) -> String {
    let lag = grouped(drain.lag);
    match drain.when {
        DrainTime::Empty => format!("committed lag {lag}"),
        DrainTime::In(us) => format!("committed lag {lag}, catches up in {}", time_up(us)),
        DrainTime::Never(why) => format!("committed lag {lag}, never catches up: {}", reason(why)),
    }
}

/// A symbol, a short word, a longer one and the reason for a lag that never drains.
fn never(why: NoDrainReason) -> [&'static str; 4] {
    match why {
        NoDrainReason::NoLeader => ["!", "stuck", "no leader", "it has no leader, so it cannot be read"],
        NoDrainReason::NoOwner => ["!", "stuck", "no owner", "no consumer of the group owns it"],
        NoDrainReason::Stalled => ["!", "stuck", "stuck", "its consumer has processed nothing of it lately"],
        NoDrainReason::NotFaster => [
            "↑",
            "grows",
            "falling behind",
            "its consumer is no faster than the producers",
        ],
    }
}

/// Returns why a lag never drains, as the clause that follows `never catches up:`.
pub fn reason(why: NoDrainReason) -> &'static str {
    never(why)[3]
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
    fn never_has_a_symbol_a_word_and_a_reason() {
        assert_eq!(short(NEVER).as_deref(), Some("↑"));
        assert_eq!(line(NEVER).as_deref(), Some("falling behind"));
        let drain = Drain {
            partition: 3,
            lag: 1_412,
            in_per_s: 90,
            out_per_s: 60.0,
            when: NEVER,
        };
        assert_eq!(
            describe(&drain),
            "committed lag 1\u{202f}412, never catches up: its consumer is no faster than the producers"
        );
        assert_eq!((short(DrainTime::Empty), line(DrainTime::Empty)), (None, None));
    }
}
