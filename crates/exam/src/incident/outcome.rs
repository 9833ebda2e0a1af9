//! Judges a fix by what the lag does.

use super::run::FIX_S;
use super::{Fix, INSPECTION_S, IncidentRun};
use partitura_format::grouped;

/// A fix is judged by the lowest lag in the last seconds, and in as many seconds a while before. Commits and rebalances
/// make single readings noisy.
const JUDGED_S: usize = 10;
/// The lag of a partition that keeps up, at most.
const HEALTHY_LAG: u64 = 25;
const NO_SPARE_PARTITION: &str = "Each partition already had its own consumer, so more consumers add no capacity.";

/// What a fix has done to the lag.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FixOutcome {
    /// The fix that was played.
    pub fix: Fix,
    /// Whether the lag is gone, or falls.
    pub works: bool,
    /// The verdict, as a heading.
    pub heading: String,
    /// What the lag has done. Then the price of a fix that works, or else what the fix is good for.
    pub text: String,
}

impl IncidentRun {
    /// Judges the fix by the lag alone. `None` until it has been played.
    #[must_use]
    pub fn outcome(&self) -> Option<FixOutcome> {
        let fix = self.fix.filter(|_| self.is_over())?;
        let lag = grouped(self.total_lag(INSPECTION_S + FIX_S));
        let (works, trend) = if self.has_caught_up() {
            (true, "the group has caught up".to_owned())
        } else if self.lag_falls() {
            (true, format!("the lag is {lag}, and falling"))
        } else {
            (false, format!("the lag is {lag}, and is not going away"))
        };

        let facts = fix.row();
        let adds_no_capacity = fix == Fix::AddConsumers && self.had_a_consumer_per_partition();
        let (verdict, comment) = match (works, self.cause.row().fix) {
            (false, _) if adds_no_capacity => ("that does not work", NO_SPARE_PARTITION.to_owned()),
            (false, _) => ("that does not work", format!("This fix is for {}.", facts.purpose)),
            (true, best) if best == fix => ("that works", String::new()),
            (true, Fix::Wait) => (
                "that was not needed",
                "The lag had been falling since the alert. ".to_owned(),
            ),
            (true, Fix::ReplaceConsumer) if adds_no_capacity => {
                let luck = "The rebalance happened to leave the slow one idle. ";
                ("that works, but by luck", format!("{NO_SPARE_PARTITION} {luck}"))
            }
            (true, Fix::ReplaceConsumer) if !matches!(fix, Fix::AddConsumers | Fix::AddPartitions) => {
                let luck = "The redeployment has replaced the slow consumer, too. ";
                ("that works, but by luck", luck.to_owned())
            }
            (true, _) => ("that helps, but the cause stays", String::new()),
        };
        let trade_off = works.then(|| format!("The trade-off: {}.", facts.trade_off));
        Some(FixOutcome {
            fix,
            works,
            heading: format!("{}: {verdict}.", facts.title),
            text: format!("After {FIX_S} s, {trend}. {comment}{}", trade_off.unwrap_or_default()),
        })
    }

    /// Whether the group had at least as many consumers as its busy topic had partitions, before the fix.
    pub(super) fn had_a_consumer_per_partition(&self) -> bool {
        let sample = &self.samples[INSPECTION_S as usize - 1];
        sample.record_us.len() >= sample.lag.len()
    }

    fn has_caught_up(&self) -> bool {
        let mut last = self.samples.iter().rev().take(JUDGED_S);
        last.any(|sample| sample.lag.iter().all(|lag| *lag <= HEALTHY_LAG))
    }

    /// Whether the group's lag falls. That of one partition can still rise, while its consumer drains another.
    fn lag_falls(&self) -> bool {
        let periods = self.samples.rchunks(JUDGED_S);
        let mut lowest = periods.filter_map(|period| period.iter().map(|one| one.lag.iter().sum::<u64>()).min());
        let (last, earlier) = (lowest.next().unwrap_or(0), lowest.nth(1).unwrap_or(0));
        last * 10 <= earlier * 9
    }
}
