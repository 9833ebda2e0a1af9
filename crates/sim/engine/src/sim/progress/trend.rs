//! Decides from samples of a backlog whether it grows, stays or drains.
//!
//! Records arrive unevenly, so two seconds of a constant load can look like any trend. The trend is therefore that of all
//! samples since the load has last changed, and it must stand out from their noise.

use crate::apps::application::ApplicationConfig;
use crate::base::{Micros, SECOND};
use crate::sim::Focus;
use std::collections::VecDeque;
use std::iter::Sum;

/// The time between two samples.
pub(super) const SAMPLE_US: Micros = 500_000;
/// The most samples that a trend is based on.
const MAX_SAMPLES: usize = 60;
/// The samples that count as the last seconds. While a group keeps up, no older ones are kept.
const RECENT: usize = 10;
/// The fewest samples that show a load. A trend also stays for at least as many.
const SHORTEST: usize = 4;
/// The samples for which a backlog must last before it has a trend.
const LASTS: usize = 3;
/// A consumer that gets its partition before this time starts with the run.
const START_US: Micros = 10 * SECOND;

/// Which way a lasting lag is going.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum LagTrend {
    /// More records arrive than the group finishes.
    Grows,
    /// The group is behind, and neither gains nor loses.
    Stays,
    /// The group catches up.
    Drains,
}

/// The rates of a group in a partition, and their trend. The rates are averages over the last seconds. With a trend, they
/// cover the part of its time in which records have waited, and never contradict it.
#[derive(Debug, Clone, Copy, PartialEq, Default)]
pub struct Rates {
    /// The records a second that become readable for the group, whoever has written them.
    pub in_per_s: f64,
    /// The records a second that the group processes, skips or forwards.
    pub out_per_s: f64,
    /// The trend of the waiting records. `None` while the group keeps up.
    pub trend: Option<LagTrend>,
    /// Whether records wait, and none was finished for longer than the settings explain.
    pub is_stalled: bool,
}

/// The records that have arrived and that were finished in some time.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct Flow {
    arrived: i32,
    finished: i32,
}

impl Flow {
    /// The limit on a run's records keeps both numbers small.
    pub(super) fn new(arrived: i64, finished: u64) -> Self {
        Self {
            arrived: arrived as i32,
            finished: finished as i32,
        }
    }

    fn growth(self) -> f64 {
        f64::from(self.arrived - self.finished)
    }

    /// The records that an overloaded consumer can finish in `time_us`. A count misses the records at both ends of that
    /// time, and some for the polls. So it is used only if it is clearly lower than what fits.
    fn finished_when_overloaded(self, time_us: Micros, record_us: Micros) -> f64 {
        let counted = f64::from(self.finished);
        let fits = time_us as f64 / record_us.max(1) as f64;
        let is_close = self.finished > 0 && (fits - counted).abs() <= (0.05 * fits).max(2.0);
        if is_close && f64::from(self.arrived) > fits {
            fits
        } else {
            counted
        }
    }
}

impl Sum for Flow {
    fn sum<I: Iterator<Item = Self>>(flows: I) -> Self {
        flows.fold(Self::default(), |sum, flow| Self {
            arrived: sum.arrived + flow.arrived,
            finished: sum.finished + flow.finished,
        })
    }
}

/// The backlog and the delay that a group's settings cause even while it keeps up.
pub(super) struct Tolerance<'w> {
    application: &'w ApplicationConfig,
    record_us: Micros,
    /// The longest delay before a stored record reaches the application.
    delay_us: Micros,
}

impl<'w> Tolerance<'w> {
    pub(super) fn of(focus: Focus<'w>) -> Self {
        let group = focus.group();
        let mut delay_us = 0;
        if group.consumer.fetch_min_bytes > 1 {
            delay_us += group.consumer.fetch_max_wait_us;
        }
        if group.reads_committed() {
            let topics = focus.setup.topics.iter();
            delay_us += topics
                .map(|topic| topic.producer.transaction_interval_us)
                .max()
                .unwrap_or(0);
        }
        Self {
            application: &group.application,
            record_us: group.record_us(),
            delay_us,
        }
    }

    /// The fewest records that count as a backlog: ten, or fewer if they take more than ten seconds.
    fn min_records(&self) -> u64 {
        (10 * SECOND / self.record_us.max(1)).clamp(5, 10)
    }
}

#[derive(Debug, Clone, Copy)]
struct Sample {
    own: Flow,
    /// The sum over all partitions of the same consumer.
    total: Flow,
}

/// The recent samples of one backlog, and their trend.
#[derive(Debug, Clone, Default)]
pub(crate) struct LagHistory {
    /// The newest first.
    samples: VecDeque<Sample>,
    /// How many of the samples have the present load.
    window: usize,
    trend: Option<LagTrend>,
    /// The samples since the trend has changed, or without one since the group has last kept up.
    age: usize,
    /// Whether the trend has stood out from the noise at the present load. It then holds until it points the other way.
    is_confirmed: bool,
    /// The latest samples in a row at whose end records have waited.
    waited: usize,
    /// The time that the consumer needs for a record.
    record_us: Micros,
    /// The time for which records have waited, and none was finished.
    idle_us: Micros,
    is_stalled: bool,
    pub(super) has_had_consumer: bool,
    /// Whether the group still works off what has arrived while it was joining at the start of the run.
    is_starting: bool,
}

impl LagHistory {
    /// Notes that the partition has a new consumer, whose pace the earlier samples do not tell.
    pub(super) fn change_consumer(&mut self, now_us: Micros) {
        self.window = 0;
        self.is_confirmed = false;
        self.idle_us = 0;
        self.is_stalled = false;
        if !self.has_had_consumer {
            self.has_had_consumer = true;
            self.is_starting = now_us < START_US;
            self.trend = None;
            self.age = 0;
        }
    }

    /// Adds a sample: the partition's `own` flow, the `total` of its consumer, and the records that wait now.
    pub(super) fn add(&mut self, own: Flow, total: Flow, waiting: u64, tolerance: &Tolerance) {
        self.samples.truncate(MAX_SAMPLES - 1);
        self.samples.push_front(Sample { own, total });
        self.window = (self.window + 1).min(self.samples.len());
        self.age += 1;
        self.waited = if waiting > 0 { self.waited + 1 } else { 0 };
        self.record_us = tolerance.record_us;
        self.idle_us = if waiting > 0 && own.finished == 0 {
            self.idle_us + SAMPLE_US
        } else {
            0
        };
        self.is_stalled = self.idle_us > SHORTEST as Micros * SAMPLE_US + 2 * tolerance.record_us + tolerance.delay_us;

        if self.keeps_up(waiting, tolerance) {
            self.samples.truncate(RECENT);
            self.window = self.window.min(RECENT);
            self.trend = None;
            self.age = 0;
            self.is_confirmed = false;
            self.is_starting = false;
            return;
        }

        let noise = self.noise();
        if let Some(changed) = self.samples_since_change(noise) {
            self.window = changed;
            self.is_confirmed = false;
        }
        // A consumer that has stopped has changed the load, however noisy that was before.
        if self.is_stalled && self.total(RECENT).finished == 0 {
            self.window = self.window.min(RECENT);
        }
        let trend = self.judge(noise);
        let may_change = match self.trend {
            Some(before) => trend != before && self.age >= SHORTEST && self.window >= LASTS,
            None => {
                let is_old = waiting.cast_signed() > self.own(SHORTEST).arrived.into() && !self.is_starting;
                let has_lasted = self.age >= LASTS + (tolerance.delay_us / SAMPLE_US) as usize;
                has_lasted && (trend == LagTrend::Grows || is_old)
            }
        };
        if may_change {
            self.trend = Some(trend);
            self.age = 0;
        }
    }

    /// Whether the backlog is small, or has only records that have arrived since the last sample.
    fn keeps_up(&self, waiting: u64, tolerance: &Tolerance) -> bool {
        let arrived = |samples| u64::try_from(self.own(samples).arrived).unwrap_or(0);
        let per_s = arrived(SHORTEST) * SECOND / (SHORTEST as Micros * SAMPLE_US);
        let limit = tolerance.min_records().max(arrived(1) + 1);
        // A trend ends at half the limit at which it begins, so that it does not come and go.
        let limit = if self.trend.is_some() { limit / 2 } else { limit };
        waiting < limit.max(tolerance.application.usual_batch_backlog(per_s))
    }

    /// Estimates the standard deviation of a sample's growth. It compares samples that are a second apart, so that a
    /// regular rate has no noise.
    fn noise(&self) -> f64 {
        /// The standard deviation of normal noise, as a multiple of the mean difference of two values.
        const SCALE: f64 = 0.9;
        let pairs = self.samples.iter().zip(self.samples.iter().skip(2));
        let count = pairs.len().max(1) as f64;
        let differences = pairs.map(|(later, earlier)| (later.total.growth() - earlier.total.growth()).abs());
        // A change of the load makes two large differences, which are no noise.
        let largest = differences.clone().fold(0.0, f64::max);
        SCALE * (differences.sum::<f64>() - largest) / count
    }

    /// Finds the split of the window whose two parts differ most. Returns the number of newer samples, if the
    /// difference exceeds four standard deviations, and has lasted.
    fn samples_since_change(&self, noise: f64) -> Option<usize> {
        let all = self.total(self.window).growth();
        let mut newer = 0.0;
        let mut best = (4.0 * noise, 0);
        for (count, sample) in (1..=self.window.saturating_sub(LASTS)).zip(&self.samples) {
            newer += sample.total.growth();
            let ratio = count as f64 / (self.window - count) as f64;
            let excess = (newer - (all - newer) * ratio).abs() - 1.0;
            let score = excess / (count as f64 * (1.0 + ratio)).sqrt();
            if score > best.0 {
                best = (score, count);
            }
        }
        (best.1 >= LASTS).then_some(best.1)
    }

    /// Returns the trend of the window. A new one must exceed three standard deviations, or two if all samples agree.
    fn judge(&mut self, noise: f64) -> LagTrend {
        let total = self.total(self.window);
        let growth = total.growth();
        let mut samples = self.samples.iter().take(self.window);
        let all_agree = samples.all(|sample| sample.total.growth() * growth > 0.0);
        let deviations = if all_agree { 2.0 } else { 3.0 };
        // If records only come or only go, no change is by chance.
        let is_one_way = total.arrived <= 0 || total.finished == 0;
        let limit = if is_one_way {
            0.0
        } else {
            1.0 + deviations * noise * (self.window as f64).sqrt()
        };
        let direction = if growth > 0.0 {
            LagTrend::Grows
        } else {
            LagTrend::Drains
        };
        if growth.abs() > limit {
            self.is_confirmed = true;
        } else if growth == 0.0 || self.trend != Some(direction) {
            self.is_confirmed = false;
        }
        if self.is_confirmed { direction } else { LagTrend::Stays }
    }

    /// Returns the rates and the trend. `waiting` and `is_read` are the present state, which can be newer than the samples.
    pub(crate) fn rates(&self, waiting: u64, is_read: bool) -> Rates {
        let flow_of = |samples| {
            let mut flow = self.own(samples);
            // The average would take seconds to fall to 0.
            if !is_read || self.is_stalled {
                flow.finished = 0;
            }
            flow
        };
        let mut samples = self.window.max(1);
        let mut flow = flow_of(samples);
        let trend = self.trend.map(|trend| match trend {
            LagTrend::Grows if self.has_grown(flow) => trend,
            LagTrend::Drains if flow.growth() < 0.0 && self.has_moved_lately(-1.0, flow.finished) => trend,
            _ => LagTrend::Stays,
        });
        // The rates of a backlog leave out the time before it, in which the consumer had time to spare. It began
        // somewhere in its first sample.
        let busy = self.waited.saturating_sub(1);
        if trend.is_some() && (1..samples).contains(&busy) && flow_of(busy).growth() * flow.growth() > 0.0 {
            samples = busy;
            flow = flow_of(busy);
        }
        let time_us = samples as Micros * SAMPLE_US;
        let per_s = |records: f64| records.max(0.0) * SECOND as f64 / time_us as f64;
        let finished = if trend == Some(LagTrend::Grows) && samples <= busy {
            flow.finished_when_overloaded(time_us, self.record_us)
        } else {
            flow.finished.into()
        };
        Rates {
            in_per_s: per_s(flow.arrived.into()),
            out_per_s: per_s(finished),
            trend: if waiting > 0 { trend } else { None },
            is_stalled: self.is_stalled && waiting > 0,
        }
    }

    /// Whether this very backlog has grown. The trend alone is that of its consumer, and is held for a while.
    fn has_grown(&self, window: Flow) -> bool {
        // Neither a record or two nor a single jump makes a trend.
        let samples = self.samples.iter().take(self.window);
        let rises = samples.filter(|sample| sample.own.growth() > 0.0).count();
        window.growth() >= 3.0 && rises >= 2 && self.has_moved_lately(1.0, window.arrived)
    }

    /// Whether the backlog has moved in the direction `sign` in the last seconds. If the window has few of the `records`
    /// that move it that way, it gets the time for two of them.
    fn has_moved_lately(&self, sign: f64, records: i32) -> bool {
        let lately = RECENT.max(2 * self.window / records.max(1) as usize);
        let mut samples = self.samples.iter().take(lately);
        records > 0 && samples.any(|sample| sign * sample.own.growth() > 0.0)
    }

    fn own(&self, samples: usize) -> Flow {
        self.samples.iter().take(samples).map(|sample| sample.own).sum()
    }

    fn total(&self, samples: usize) -> Flow {
        self.samples.iter().take(samples).map(|sample| sample.total).sum()
    }
}
