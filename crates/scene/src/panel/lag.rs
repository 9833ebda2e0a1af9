//! The group's lag by partition: records in, records out, and the expected time until the lag is gone.

use crate::drains;
use partitura_engine::observe::{Drain, DrainTime, NoDrainReason};
use partitura_format::{grouped, round_to_digits, time_up};

/// A row of the lag table.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LagRow {
    /// The partition, such as `P3`, or `group` for the sum.
    pub name: String,
    /// Records that the group has not committed yet.
    pub lag: String,
    /// Records produced per second.
    pub in_per_s: String,
    /// Records processed per second.
    pub out_per_s: String,
    /// The expected time until the lag is gone: `3 s`, `never` or `–`.
    pub gone: String,
    /// The reason why the lag never drains, if `gone` is `never`.
    pub reason: Option<&'static str>,
}

impl LagRow {
    /// Formats a row of the lag table from a lag, the rates of writing and processing, and the time until the lag is
    /// gone.
    fn new(name: String, (lag, in_per_s, out_per_s): (u64, u64, f64), when: DrainTime) -> Self {
        Self {
            name,
            lag: grouped(lag),
            in_per_s: grouped(in_per_s),
            // A slow consumer keeps its decimals, so that it does not seem to stand still.
            out_per_s: if out_per_s < 1.0 {
                round_to_digits(out_per_s, 2).to_string()
            } else {
                grouped(out_per_s.round() as u64)
            },
            gone: match when {
                DrainTime::Empty => "–".to_owned(),
                DrainTime::In(us) => time_up(us),
                DrainTime::Never(_) => "never".to_owned(),
            },
            reason: match when {
                DrainTime::Never(why) => Some(drains::reason(why)),
                _ => None,
            },
        }
    }
}

/// Returns the rows of the lag table, one per partition.
#[must_use]
pub fn rows(drains: &[Drain]) -> Vec<LagRow> {
    let row = |drain: &Drain| {
        let metrics = (drain.lag, drain.in_per_s.into(), drain.out_per_s);
        LagRow::new(format!("P{}", drain.partition), metrics, drain.when)
    };
    drains.iter().map(row).collect()
}

/// The sum of all partitions. The group catches up when its last partition does. If one partition never does, the sum
/// says `never`, without a reason.
#[must_use]
pub fn sum(all: &[Drain]) -> LagRow {
    let mut lag = 0;
    let mut in_per_s = 0;
    let mut out_per_s = 0.0;
    for drain in all {
        lag += drain.lag;
        in_per_s += u64::from(drain.in_per_s);
        out_per_s += drain.out_per_s;
    }
    let when = drains::longest(all.iter().map(|drain| drain.when));
    let row = LagRow::new("group".to_owned(), (lag, in_per_s, out_per_s), when);
    LagRow { reason: None, ..row }
}

/// A remedy for a lag that never shrinks, by its reason.
#[must_use]
pub fn remedy(why: NoDrainReason) -> &'static str {
    match why {
        NoDrainReason::NoLeader => "It needs a leader. Start its brokers.",
        NoDrainReason::NoOwner => "It needs a consumer. The group has none, or it is rebalancing.",
        NoDrainReason::Stalled => "Check its consumer. It may be down, paused, or unable to fetch.",
        NoDrainReason::NotFaster => {
            "If its consumer is busy, do less work per record, spread the keys or send less. More consumers help only up \
             to one per partition, and not with one hot key. If it is idle, the brokers slow it down."
        }
    }
}

/// Returns the remedies for all lags in `all` that never drain, without duplicates.
#[must_use]
pub fn remedies(all: &[Drain]) -> Vec<&'static str> {
    let mut remedies = Vec::new();
    for drain in all {
        if let DrainTime::Never(why) = drain.when
            && !remedies.contains(&remedy(why))
        {
            remedies.push(remedy(why));
        }
    }
    remedies
}

#[cfg(test)]
mod tests {
    use super::*;

    fn drain(partition: u16, lag: u64, when: DrainTime) -> Drain {
        Drain {
            partition,
            lag,
            in_per_s: 90,
            out_per_s: 60.0,
            when,
        }
    }

    #[test]
    fn the_group_catches_up_when_its_last_partition_does() {
        let quick = drain(0, 10, DrainTime::In(2_000_000));
        let slow = drain(1, 400, DrainTime::In(9_000_000));
        let total = sum(&[quick, slow]);
        assert_eq!((total.lag.as_str(), total.gone.as_str()), ("410", "9 s"));
        assert_eq!((total.in_per_s.as_str(), total.out_per_s.as_str()), ("180", "120"));
        let stuck = drain(2, 5, DrainTime::Never(NoDrainReason::NotFaster));
        assert_eq!(sum(&[quick, stuck, slow]).gone, "never");
        assert_eq!(sum(&[]).gone, "–");
    }

    #[test]
    fn every_reason_has_a_text_and_each_remedy_is_listed_once() {
        let all: Vec<Drain> = [
            NoDrainReason::NoLeader,
            NoDrainReason::NoOwner,
            NoDrainReason::Stalled,
            NoDrainReason::NotFaster,
            NoDrainReason::NotFaster,
        ]
        .into_iter()
        .enumerate()
        .map(|(p, why)| drain(p as u16, 5, DrainTime::Never(why)))
        .collect();
        assert!(rows(&all).iter().all(|row| row.gone == "never" && row.reason.is_some()));
        assert_eq!(remedies(&all).len(), 4);
        assert!(remedies(&[drain(0, 0, DrainTime::Empty)]).is_empty());
    }
}
