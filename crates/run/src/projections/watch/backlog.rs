//! Whether a group keeps up with one partition.
//!
//! It compares the high watermark with the position, and not with the committed offset: that one lags by
//! `auto.commit.interval.ms` in a healthy group, too.

use partitura_engine::base::{Micros, Offset};

/// A trend is taken from this many samples: two seconds.
const SAMPLES: usize = 5;
/// Fewer records are no symptom, however long they wait.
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

/// How the backlogs of one consumer have changed. It works through a poll of one partition while its others wait, so
/// only their sum has a trend.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct BacklogChange {
    /// The records that have arrived in the last two seconds.
    arrived: u64,
    /// The change of the unprocessed records in that time, and since the last sample.
    grown: (i64, i64),
}

/// The unprocessed records of one group in one partition, over the last seconds.
#[derive(Debug, Clone)]
pub(super) struct Backlog {
    /// The group's index in the setup.
    pub(super) group: usize,
    /// The next offset to process.
    position: Offset,
    /// The number of the consumer that has read it last.
    pub(super) consumer: u8,
    /// The time for which the settings keep a record from the application.
    usual_us: Micros,
    /// The high watermark and the unprocessed records, the newest first. `None` before the first sample.
    samples: Option<[(Offset, u64); SAMPLES]>,
    /// When the group last kept up.
    kept_up_us: Micros,
    /// Whether it still works off what came while it was joining, at the start of the run.
    is_starting: bool,
    /// The trend and its start; `None` while the group keeps up.
    trend: Option<(LagTrend, Micros)>,
    /// When the lag last rose.
    rose_us: Micros,
}

impl Backlog {
    /// The time between two samples.
    pub(super) const SAMPLE_US: Micros = 500_000;

    pub(super) fn new(group: usize, now_us: Micros, usual_us: Micros) -> Self {
        Self {
            group,
            position: 0,
            consumer: 0,
            usual_us,
            samples: None,
            kept_up_us: now_us,
            is_starting: now_us < START_US,
            trend: None,
            rose_us: 0,
        }
    }

    pub(super) fn trend(&self) -> Option<LagTrend> {
        self.trend.map(|(trend, _)| trend)
    }

    /// Notes that a consumer is at this position now.
    pub(super) fn read(&mut self, consumer: u8, position: Offset, high_watermark: Offset) {
        (self.consumer, self.position) = (consumer, position);
        if position >= high_watermark {
            self.trend = None;
        }
    }

    /// Takes a sample, and adds its change to that of the consumer.
    pub(super) fn sample(&mut self, high_watermark: Offset, change: &mut BacklogChange) {
        let records = high_watermark.saturating_sub(self.position);
        let samples = self.samples.get_or_insert([(high_watermark, records); SAMPLES]);
        samples.rotate_right(1);
        samples[0] = (high_watermark, records);
        let ((_, last_records), (old_end, old_records)) = (samples[1], samples[SAMPLES - 1]);
        change.arrived += high_watermark - old_end;
        change.grown.0 += records.cast_signed() - old_records.cast_signed();
        change.grown.1 += records.cast_signed() - last_records.cast_signed();
    }

    /// Updates the trend after a sample. `change` is that of its consumer.
    pub(super) fn judge(&mut self, change: BacklogChange, now_us: Micros) {
        let Some([(high_watermark, records), (last_end, _), .., (old_end, _)]) = self.samples else {
            return;
        };
        // It ends at half of the limit at which it begins.
        let (least, recent_end) = match self.trend {
            None => (MIN_RECORDS, last_end),
            Some(_) => (MIN_RECORDS / 2, last_end.midpoint(high_watermark)),
        };
        if records < least || self.position >= recent_end {
            (self.kept_up_us, self.is_starting, self.trend) = (now_us, false, None);
            return;
        }
        // Arrivals are uneven, so a smaller change says nothing.
        let noise = (change.arrived / 25).max(1).cast_signed();
        let (grown, lately) = change.grown;
        let (rises, falls) = (grown > noise, grown < -noise);
        if rises {
            self.rose_us = now_us;
        }
        let trend = match self.trend() {
            _ if rises && lately >= 0 => LagTrend::Grows,
            _ if falls => LagTrend::Drains,
            Some(LagTrend::Grows) if now_us < self.rose_us + HOLD_US => LagTrend::Grows,
            Some(LagTrend::Drains) if grown < 0 => LagTrend::Drains,
            _ => LagTrend::Stays,
        };
        let may_change = match self.trend {
            Some((before, since_us)) => trend != before && now_us >= since_us + HOLD_US,
            None => {
                let is_large = self.position < old_end && !self.is_starting;
                now_us >= self.kept_up_us + LASTS_US + self.usual_us && (trend == LagTrend::Grows || is_large)
            }
        };
        if may_change {
            self.trend = Some((trend, now_us));
        }
    }
}
