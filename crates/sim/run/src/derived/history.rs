//! The data of the timeline: throughput and lag over virtual time, and markers for events.
//!
//! Memory is bounded: the number of buckets is fixed, and if the run outgrows them, neighbouring buckets are merged in
//! pairs.

use partitura_engine::base::Micros;
use partitura_engine::trace::{Event, Fact, MarkKind};

/// The throughput and lag in one interval of the timeline, which is [`History::width_us`] long.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Bucket {
    /// Acknowledged records.
    pub records: u64,
    /// The highest sample of the group's committed lag.
    pub lag: u64,
}

/// A marker on the timeline, for an event or an action.
#[derive(Debug, Clone, PartialEq)]
pub struct Mark {
    /// The marker's position on the timeline, in virtual time.
    pub at_us: Micros,
    /// The kind of the marker, which determines its symbol and colour.
    pub kind: MarkKind,
    /// A few words beside the symbol: `broker 3 is back`.
    pub label: String,
    /// The marked event; `None` for an action that is still to come.
    pub event: Option<Event>,
}

/// The curves and marks of one run, from its start.
#[derive(Debug, Clone, Default)]
pub struct History {
    /// How many times the buckets have been merged in pairs.
    halved: u32,
    buckets: Vec<Bucket>,
    lag: u64,
    /// When the lag is sampled next.
    lag_due_us: Micros,
    marks: Vec<Mark>,
}

impl History {
    /// The maximum number of buckets.
    pub(crate) const MAX_BUCKETS: usize = 1024;
    /// The width of a bucket at first.
    pub(crate) const FIRST_WIDTH_US: Micros = 10_000;
    /// The maximum number of markers. Later ones are dropped, except that a symptom or a fault replaces a marker of a
    /// less important kind.
    pub(crate) const MAX_MARKS: usize = 200;

    /// The time between two samples of the lag.
    const LAG_INTERVAL_US: Micros = 250_000;

    /// The time at which the next sample of the lag is due.
    pub(crate) fn lag_due_us(&self) -> Micros {
        self.lag_due_us
    }

    /// The virtual time that one bucket covers. It doubles whenever the buckets are full.
    pub fn width_us(&self) -> Micros {
        Self::FIRST_WIDTH_US << self.halved
    }

    /// The buckets from time 0 on, without gaps.
    pub fn buckets(&self) -> &[Bucket] {
        &self.buckets
    }

    /// Returns this history without throughput and lag.
    pub(crate) fn only_marks(&self) -> Self {
        let marks = self.marks.clone();
        Self {
            marks,
            lag_due_us: self.lag_due_us,
            ..Self::default()
        }
    }

    /// The timeline's markers in time order; at most [`History::MAX_MARKS`].
    pub fn marks(&self) -> &[Mark] {
        &self.marks
    }

    /// Adds `records` that were acknowledged to a producer at `at_us` to the throughput.
    pub fn acknowledged(&mut self, at_us: Micros, records: u32) {
        self.bucket(at_us).records += u64::from(records);
    }

    /// Records the lag from `at_us` on. Skipped buckets before that get the last known lag.
    pub fn lag(&mut self, at_us: Micros, lag: u64) {
        let bucket = self.bucket(at_us);
        bucket.lag = bucket.lag.max(lag);
        self.lag = lag;
        self.lag_due_us = (at_us / Self::LAG_INTERVAL_US + 1) * Self::LAG_INTERVAL_US;
    }

    /// Adds a mark, unless the last one is equal.
    pub fn mark(&mut self, mark: Mark) {
        let is_last = |last: &Mark| last.kind == mark.kind && last.label == mark.label;
        if self.marks.last().is_some_and(is_last) {
            return;
        }
        // A full timeline takes only an important mark, in place of the newest unimportant one.
        if self.marks.len() == Self::MAX_MARKS {
            let is_important = |mark: &Mark| matches!(mark.kind, MarkKind::Symptom | MarkKind::Fault);
            if !is_important(&mark) {
                return;
            }
            let Some(replaced) = self.marks.iter().rposition(|mark| !is_important(mark)) else {
                return;
            };
            self.marks.remove(replaced);
        }
        // Some markers are only detected later, and belong to an earlier moment.
        let index = self.marks.partition_point(|before| before.at_us <= mark.at_us);
        self.marks.insert(index, mark);
    }

    /// Merges the markers of a slider drag into one: the marker of the user's action at `now` replaces those of the
    /// same kind of action in the previous five seconds.
    pub(crate) fn merge_drag(&mut self, now: Micros) {
        const SHORTLY_US: Micros = 5_000_000;
        let action_kind = |mark: &Mark| match (mark.kind, mark.event?.fact) {
            (MarkKind::You, Fact::Commanded(command)) => Some(std::mem::discriminant(&command)),
            _ => None,
        };
        let is_new = |mark: &Mark| mark.at_us == now && action_kind(mark).is_some();
        let Some(last) = self.marks.iter().rposition(is_new) else {
            return;
        };
        let kind = action_kind(&self.marks[last]);
        // Set the new marker and those after it aside, so that only earlier ones are removed.
        let later = self.marks.split_off(last);
        self.marks
            .retain(|mark| action_kind(mark) != kind || mark.at_us + SHORTLY_US < now);
        self.marks.extend(later);
    }

    /// The throughput in that bucket, in records per second of virtual time.
    pub fn per_second(&self, bucket: &Bucket) -> u64 {
        bucket.records.saturating_mul(1_000_000) / self.width_us()
    }

    /// Returns the acknowledged records per second, from the buckets that cover the last second before `now`.
    pub fn recent_per_second(&self, now: Micros) -> u64 {
        const SPAN_US: Micros = 1_000_000;
        // The indexes of the last and the first of those buckets. There are no buckets after the last recorded event.
        let last = usize::try_from(now / self.width_us())
            .unwrap_or(usize::MAX)
            .min(self.buckets.len().saturating_sub(1));
        let from = usize::try_from(now.saturating_sub(SPAN_US) / self.width_us())
            .unwrap_or(0)
            .min(last);
        let Some(recent) = self.buckets.get(from..=last) else {
            return 0;
        };
        // The last bucket has not ended yet, so the time is counted only up to `now`, but as at least one bucket.
        let span = (now - from as u64 * self.width_us()).max(self.width_us());
        let records: u64 = recent.iter().map(|bucket| bucket.records).sum();
        records.saturating_mul(1_000_000) / span
    }

    /// Returns the bucket for `at_us`, and adds those up to it. If that would be too many, merges them into wider ones.
    fn bucket(&mut self, at_us: Micros) -> &mut Bucket {
        while at_us / self.width_us() >= Self::MAX_BUCKETS as u64 {
            self.halve();
        }
        let index = usize::try_from(at_us / self.width_us()).unwrap_or(Self::MAX_BUCKETS - 1);
        if index >= self.buckets.len() {
            // The new buckets start with the last known lag.
            self.buckets.resize(
                index + 1,
                Bucket {
                    records: 0,
                    lag: self.lag,
                },
            );
        }
        &mut self.buckets[index]
    }

    fn halve(&mut self) {
        self.halved += 1;
        let join = |two: &[Bucket]| Bucket {
            records: two.iter().map(|b| b.records).sum(),
            lag: two.iter().map(|b| b.lag).max().unwrap_or(0),
        };
        self.buckets = self.buckets.chunks(2).map(join).collect();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_run_keeps_its_sums_within_the_bounds() {
        let mut history = History::default();
        for second in 0..3_600 {
            history.acknowledged(second * 1_000_000, 10);
            history.lag(second * 1_000_000, second);
        }
        assert!(history.buckets().len() <= History::MAX_BUCKETS);
        assert_eq!(history.buckets().iter().map(|b| b.records).sum::<u64>(), 36_000);
        assert_eq!(history.buckets().last().unwrap().lag, 3_599);
        let middle = history.buckets()[history.buckets().len() / 2];
        assert!(
            history.per_second(&middle).abs_diff(10) <= 1,
            "{}",
            history.per_second(&middle)
        );
    }

    #[test]
    fn a_quiet_time_has_no_records_and_the_lag_of_before() {
        let mut history = History::default();
        history.lag(0, 7);
        history.acknowledged(1_000_000, 1);
        let quiet = history.buckets()[50];
        assert_eq!(quiet, Bucket { records: 0, lag: 7 });
    }

    #[test]
    fn the_recent_rate_fades() {
        let mut history = History::default();
        assert_eq!(history.recent_per_second(0), 0);
        for at in 0..40 {
            history.acknowledged(at * 50_000, 5);
        }
        let rate = history.recent_per_second(1_990_000);
        assert!(rate.abs_diff(100) <= 5, "{rate}");
        assert_eq!(history.recent_per_second(10_000_000), 0);
    }

    #[test]
    fn a_distant_moment_stays_within_the_bounds() {
        let mut history = History::default();
        history.acknowledged(Micros::MAX / 2, 1);
        assert!(history.buckets().len() <= History::MAX_BUCKETS);
    }

    #[test]
    fn marks_are_bounded_and_not_repeated() {
        let mut history = History::default();
        let mark = |n: usize| Mark {
            at_us: n as u64,
            kind: MarkKind::You,
            label: format!("{n}"),
            event: None,
        };
        history.mark(mark(0));
        history.mark(mark(0));
        assert_eq!(history.marks().len(), 1);
        for n in 1..=History::MAX_MARKS {
            history.mark(mark(n));
        }
        assert_eq!(history.marks().len(), History::MAX_MARKS);
    }
}
