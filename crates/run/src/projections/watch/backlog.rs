//! Decides whether a group keeps up with one partition.
//!
//! The high watermark is compared with the position, not with the committed offset, which lags by
//! `auto.commit.interval.ms` even in a healthy group.

use partitura_engine::apps::application::ApplicationConfig;
use partitura_engine::base::{GroupIndex, Micros, Offset};

/// The number of samples that a trend is computed from. They span two seconds.
const SAMPLES: usize = 5;
/// The smallest backlog that counts as a symptom, however long its records wait.
const MIN_RECORDS: u64 = 10;
/// A backlog is a symptom once it has lasted this long.
const LASTS_US: Micros = 1_500_000;
/// A trend stays for at least this long, so it does not flicker.
const HOLD_US: Micros = 2_000_000;
/// A group that begins to read before this time starts with the run.
const START_US: Micros = 10_000_000;

/// Which way a lag is going.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum LagTrend {
    Grows,
    Stays,
    Drains,
}

/// The total change in the backlogs of one consumer. A consumer works through the polled records of one partition while
/// its other partitions wait, so only the sum has a trend.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct BacklogChange {
    /// The records that have arrived in the last two seconds.
    arrived: u64,
    /// The change in the number of unprocessed records over the last two seconds.
    grown: i64,
    /// The same change since the last sample.
    grown_lately: i64,
}

/// The unprocessed records of one group in one partition, over the last seconds.
#[derive(Debug, Clone)]
pub(super) struct Backlog {
    /// The group's index in the setup.
    pub(super) group: GroupIndex,
    /// The next offset to process. With workers, the offset that they would have reached in order.
    pub(super) position: Offset,
    /// The number of the consumer that last read the partition.
    pub(super) consumer: u8,
    /// Whether the partition has been assigned again, and its owner may still go back to the committed offset.
    pub(super) is_reassigned: bool,
    /// The longest delay that the settings can add before a record reaches the application.
    usual_us: Micros,
    /// Samples of the high watermark and the number of unprocessed records, newest first. `None` before the first
    /// sample.
    samples: Option<[(Offset, u64); SAMPLES]>,
    /// When the group last kept up.
    kept_up_us: Micros,
    /// Whether the group is still catching up on the records that arrived while it was joining at the start of the run.
    is_starting: bool,
    /// The trend and its start; `None` while the group keeps up.
    trend: Option<(LagTrend, Micros)>,
    /// When the lag of the partition's consumer last rose.
    rose_us: Micros,
    /// When the lag of this very partition last rose.
    own_rose_us: Micros,
}

impl Backlog {
    /// The time between two samples.
    pub(super) const SAMPLE_US: Micros = 500_000;

    pub(super) fn new(group: GroupIndex, now_us: Micros, usual_us: Micros) -> Self {
        Self {
            group,
            position: Offset::ZERO,
            consumer: 0,
            is_reassigned: false,
            usual_us,
            samples: None,
            kept_up_us: now_us,
            is_starting: now_us < START_US,
            trend: None,
            rose_us: 0,
            own_rose_us: 0,
        }
    }

    pub(super) fn trend(&self) -> Option<LagTrend> {
        self.trend.map(|(trend, _)| trend)
    }

    /// Records the current position of the consumer that reads the partition.
    pub(super) fn read(&mut self, consumer: u8, position: Offset, high_watermark: Offset) {
        // A new owner starts at the committed offset, and repeats some records. So does one that has lost the partition
        // and got it back. They are added to all earlier samples, so that this step does not look like a growing lag.
        if consumer != self.consumer || (self.is_reassigned && position < self.position) {
            self.is_reassigned = false;
            let repeated = self.position.since(position).offsets();
            self.samples
                .iter_mut()
                .flatten()
                .for_each(|(_, records)| *records += repeated);
        }
        self.consumer = consumer;
        self.position = position;
        // A group that has caught up has no trend.
        if position >= high_watermark {
            self.trend = None;
        }
    }

    /// Samples the backlog, and adds its change to `change`, the total for its consumer.
    pub(super) fn sample(&mut self, high_watermark: Offset, change: &mut BacklogChange) {
        let records = high_watermark.since(self.position).offsets();
        let samples = self.samples.get_or_insert([(high_watermark, records); SAMPLES]);
        samples.rotate_right(1);
        samples[0] = (high_watermark, records);
        let (_, last_records) = samples[1];
        let (old_end, old_records) = samples[SAMPLES - 1];
        // The high watermark goes back when committed records are lost.
        change.arrived += high_watermark.since(old_end).offsets();
        change.grown += records.cast_signed() - old_records.cast_signed();
        change.grown_lately += records.cast_signed() - last_records.cast_signed();
    }

    /// Decides after a sample whether the backlog grows, stays or drains. It has no trend while the group keeps up.
    /// `change` is the total over all backlogs of the same consumer.
    pub(super) fn judge(&mut self, change: BacklogChange, application: &ApplicationConfig, now_us: Micros) {
        // Each sample has the high watermark and the number of unprocessed records, newest first.
        let Some([(high_watermark, records), (last_end, last_records), .., (old_end, _)]) = self.samples else {
            return;
        };
        if records > last_records {
            self.own_rose_us = now_us;
        }

        // Hysteresis: a trend ends at half the threshold at which it begins.
        let (min_records, recent_end) = match self.trend {
            None => (MIN_RECORDS, last_end),
            Some(_) => (MIN_RECORDS / 2, Offset(last_end.0.midpoint(high_watermark.0))),
        };
        let per_s = high_watermark.since(old_end).offsets() * 1_000_000 / (Self::SAMPLE_US * (SAMPLES as u64 - 1));
        // The group keeps up if its backlog is small, or has only records that arrived since the last sample.
        let is_small = records < min_records.max(application.usual_batch_backlog(per_s));
        if is_small || self.position >= recent_end {
            self.kept_up_us = now_us;
            self.is_starting = false;
            self.trend = None;
            return;
        }

        // Records arrive unevenly, so a change of up to 4 % of the arrivals is only noise.
        let noise = (change.arrived / 25).max(1).cast_signed();
        // A rise of the consumer's total counts only if this partition's own backlog has risen lately, too.
        let rises = change.grown > noise && now_us < self.own_rose_us + HOLD_US;
        let falls = change.grown < -noise;
        if rises {
            self.rose_us = now_us;
        }
        // `grown` covers the last two seconds, and `grown_lately` the time since the last sample.
        let trend = if rises && change.grown_lately >= 0 {
            LagTrend::Grows
        } else if falls {
            LagTrend::Drains
        } else {
            match self.trend() {
                Some(LagTrend::Grows) if now_us < self.rose_us + HOLD_US => LagTrend::Grows,
                Some(LagTrend::Drains) if change.grown < 0 => LagTrend::Drains,
                _ => LagTrend::Stays,
            }
        };

        // A trend is held for a while, so that it does not flicker. A first one needs a backlog that has outlasted the
        // usual delays, and that grows or is older than all samples.
        let may_change = match self.trend {
            Some((before, since_us)) => trend != before && now_us >= since_us + HOLD_US,
            None => {
                let is_old = self.position < old_end && !self.is_starting;
                let has_lasted = now_us >= self.kept_up_us + LASTS_US + self.usual_us;
                has_lasted && (trend == LagTrend::Grows || is_old)
            }
        };
        if may_change {
            self.trend = Some((trend, now_us));
        }
    }
}
