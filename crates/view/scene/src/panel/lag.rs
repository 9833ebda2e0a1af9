//! The group's lag by partition: records in, records out, and the expected time until the lag is gone.

use crate::drains;
use partitura_engine::observe::{DrainTime, NoDrainReason, PartitionProgress};
use partitura_format::{grouped, round_to_digits, time_up};

/// A row of the lag table.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LagRow {
    /// The partition, such as `P3`, or `group` for the sum.
    pub name: String,
    /// The committed lag, in offsets.
    pub lag: String,
    /// Records that arrive per second.
    pub in_per_s: String,
    /// Records processed per second.
    pub out_per_s: String,
    /// The expected time until the lag is gone: `3 s`, `never` or `–`.
    pub gone: String,
    /// The reason why the lag never drains, if `gone` is `never`.
    pub reason: Option<&'static str>,
}

impl LagRow {
    /// Formats the row that sums these partitions. It is done when the last of them is.
    fn new(name: String, all: &[PartitionProgress]) -> Self {
        let when = drains::longest(all.iter().map(|progress| progress.drain));
        let has_log = all.iter().any(|progress| progress.committed_lag.is_some());
        Self {
            name,
            lag: if has_log {
                grouped(PartitionProgress::total_committed_lag(all))
            } else {
                "–".to_owned()
            },
            in_per_s: rate(all.iter().map(|progress| progress.rates.in_per_s).sum()),
            out_per_s: rate(all.iter().map(|progress| progress.rates.out_per_s).sum()),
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

/// Formats a rate. A slow one keeps its decimals, so that it does not seem to stand still.
fn rate(per_s: f64) -> String {
    if per_s < 1.0 {
        round_to_digits(per_s, 2).to_string()
    } else {
        grouped(per_s.round() as u64)
    }
}

/// Returns the rows of the lag table, one per partition.
#[must_use]
pub fn rows(all: &[PartitionProgress]) -> Vec<LagRow> {
    let row = |one: &[PartitionProgress]| LagRow::new(format!("P{}", one[0].partition), one);
    all.chunks(1).map(row).collect()
}

/// The sum of all partitions. The group catches up when its last partition does. If one partition never does, the sum
/// says `never`, without a reason.
#[must_use]
pub fn sum(all: &[PartitionProgress]) -> LagRow {
    let row = LagRow::new("group".to_owned(), all);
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
pub fn remedies(all: &[PartitionProgress]) -> Vec<&'static str> {
    let mut remedies = Vec::new();
    for progress in all {
        if let DrainTime::Never(why) = progress.drain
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
    use crate::playing::progress as drain;

    #[test]
    fn the_group_catches_up_when_its_last_partition_does() {
        let quick = drain(0, 10, DrainTime::In(2_000_000));
        let slow = drain(1, 400, DrainTime::In(9_000_000));
        let total = sum(&[quick.clone(), slow.clone()]);
        assert_eq!((total.lag.as_str(), total.gone.as_str()), ("410", "9 s"));
        assert_eq!((total.in_per_s.as_str(), total.out_per_s.as_str()), ("180", "120"));
        let stuck = drain(2, 5, DrainTime::Never(NoDrainReason::NotFaster));
        assert_eq!(sum(&[quick, stuck, slow]).gone, "never");
        assert_eq!(sum(&[]).gone, "–");
    }

    #[test]
    fn every_reason_has_a_text_and_each_remedy_is_listed_once() {
        let all: Vec<PartitionProgress> = [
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
