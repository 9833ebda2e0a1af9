//! Marks a fix by what it does to the lag, and by its harm.

use super::readings::RECENT_S;
use super::run::{FIX_S, Sample};
use super::{Fix, INSPECTION_S, IncidentRun, LagCause};
use partitura_engine::observe::Metric;
use partitura_format::{counted, grouped, table};

/// A fix is judged by the lowest lag in the last seconds, and in as many seconds a while before. Commits and rebalances
/// make single readings noisy.
const JUDGED_S: usize = 10;
/// The lag of a partition that keeps up, at most.
const HEALTHY_LAG: u64 = 25;
/// The throughput from which a fix has made the group faster, in per cent of that at the inspection.
const FASTER_PERCENT: u64 = 130;
/// The seconds over which that throughput is measured. A faster group soon has no backlog left.
const PEAK_S: usize = 3;

table! {
    /// How good a fix is, with the words that follow its name.
    pub enum FixMark {
        /// It removes the cause.
        Right = "that is right",
        /// It helps, and does no harm.
        Acceptable = "that is acceptable",
        /// The lag falls, but the fix does harm, or has no part in that.
        WrongAlthoughLagFell = "wrong, although the lag fell",
        /// The lag stays.
        DoesNotWork = "that does not work",
    }
}

impl FixMark {
    /// Whether a senior engineer would accept the fix.
    #[must_use]
    pub fn is_accepted(self) -> bool {
        matches!(self, Self::Right | Self::Acceptable)
    }
}

/// What a fix has done.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FixOutcome {
    /// The fix that was played.
    pub fix: Fix,
    /// How good it is.
    pub mark: FixMark,
    /// The fix and its mark, as a heading.
    pub heading: String,
    /// What the lag has done. Then the harm or the trade-off of the fix, or else what it is good for.
    pub text: String,
}

impl IncidentRun {
    /// Marks the fix. `None` until it has been played.
    #[must_use]
    pub fn outcome(&self) -> Option<FixOutcome> {
        let fix = self.fix?;
        if !self.is_over() {
            return None;
        }

        let works = self.has_caught_up() || self.lag_falls();
        let objection = self.harm_of(fix).or_else(|| self.why_useless(fix));
        let removes_cause = fix == self.incident.fix || fix == Fix::RollBack && self.incident.rollback.is_some();
        let mark = match (works, &objection) {
            (false, _) => FixMark::DoesNotWork,
            (true, Some(_)) => FixMark::WrongAlthoughLagFell,
            (true, None) if removes_cause => FixMark::Right,
            (true, None) => FixMark::Acceptable,
        };

        let fix_texts = fix.row();
        let comment = match objection {
            Some(objection) => objection,
            None if works => format!("The trade-off: {}.", fix_texts.trade_off),
            None => format!("This fix is for {}.", fix_texts.purpose),
        };
        Some(FixOutcome {
            fix,
            mark,
            heading: format!("{}: {}.", fix_texts.title, mark.name()),
            text: format!("After {FIX_S} s, {}. {comment}", self.trend()?),
        })
    }

    /// Describes what the lag has done since the fix, as a clause.
    fn trend(&self) -> Option<String> {
        let last = self.samples.last()?;
        let lag: u64 = last.lag.iter().sum();
        // The lag of the partitions without a leader.
        let unreported = lag - last.total_reported_lag();
        Some(if unreported > 0 {
            let waiting = counted(unreported, "record");
            format!(
                "the alert has cleared, because lag tools leave out a partition without a leader. It still has {waiting} to read"
            )
        } else if self.has_caught_up() {
            "the group has caught up".to_owned()
        } else if self.lag_falls() {
            format!("the lag is {}, and falling", grouped(lag))
        } else {
            format!("the lag is {}, and is not going away", grouped(lag))
        })
    }

    /// Returns the harm that the fix has done, if any, in sentences.
    fn harm_of(&self, fix: Fix) -> Option<String> {
        // Reads a metric of the whole first topic, not of one partition or key.
        let read = |metric: &Metric| metric.read(self.world().first(), None, None);
        let mut harms = Vec::new();
        if self.incident.needs_ordering && fix.gives_up_ordering() {
            harms.push(match read(Metric::OUT_OF_ORDER) {
                0 => "The records of one key can now overtake each other.".to_owned(),
                late => format!("It broke the ordering of {}.", counted(late, "record")),
            });
        }
        // The one poison pill of an incident belongs in the DLQ.
        let poison_pills = u64::from(self.incident.cause == LagCause::PoisonPill);
        let good_records = read(Metric::DEAD_LETTERS).saturating_sub(poison_pills);
        if good_records > 0 {
            harms.push(format!(
                "It retried {}, and moved them to the DLQ.",
                counted(good_records, "good record")
            ));
        }
        if fix == Fix::AddPartitions && fix != self.incident.fix {
            harms.push("More partitions were not needed, and cannot be undone.".to_owned());
        }
        (!harms.is_empty()).then(|| harms.join(" "))
    }

    /// Returns why the fix can have no part in a falling lag, if that is so.
    fn why_useless(&self, fix: Fix) -> Option<String> {
        if fix == Fix::AddConsumers && self.had_a_consumer_per_partition() {
            Some("Each partition already had its own consumer, so more consumers add no capacity.".to_owned())
        } else if self.incident.fix == Fix::Wait && fix != Fix::Wait && !self.has_got_faster() {
            Some("The lag would have fallen anyway, and this did not speed it up.".to_owned())
        } else {
            None
        }
    }

    /// Whether the group had at least as many consumers as its busy topic had partitions, before the fix.
    fn had_a_consumer_per_partition(&self) -> bool {
        let sample = &self.samples[INSPECTION_S as usize - 1];
        sample.record_us.len() >= sample.lag.len()
    }

    /// Whether the group's throughput has clearly risen at some time after the fix.
    fn has_got_faster(&self) -> bool {
        let processed = |sample: &Sample| sample.processed.iter().sum::<u64>();
        let per_s = |window: &[Sample]| {
            let seconds = window.len() - 1;
            (processed(&window[seconds]) - processed(&window[0])) / seconds as u64
        };
        let (before, after) = self.samples.split_at(INSPECTION_S as usize);
        let usual = per_s(&before[before.len() - RECENT_S - 1..]);
        after
            .windows(PEAK_S + 1)
            .any(|window| 100 * per_s(window) >= FASTER_PERCENT * usual)
    }

    fn has_caught_up(&self) -> bool {
        let mut last = self.samples.iter().rev().take(JUDGED_S);
        last.any(|sample| sample.lag.iter().all(|lag| *lag <= HEALTHY_LAG))
    }

    /// Whether the group's lag falls. That of one partition can still rise, while its consumer drains another.
    fn lag_falls(&self) -> bool {
        let periods = self.samples.rchunks(JUDGED_S);
        let mut lowest = periods.filter_map(|period| period.iter().map(|one| one.lag.iter().sum::<u64>()).min());
        let last = lowest.next().unwrap_or(0);
        // Leave out one period between the two, and require a fall of a tenth.
        let earlier = lowest.nth(1).unwrap_or(0);
        last * 10 <= earlier * 9
    }
}
