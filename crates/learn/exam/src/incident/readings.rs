//! The figures of an incident at its inspection. The tables and the reveal both use these, so that they agree.

use super::run::{LogLine, Sample};
use super::{CHART_FROM_S, FAULT_S, INSPECTION_S, IncidentRun};
use partitura_engine::base::{KeyId, ShortMap};
use partitura_engine::observe::ConsumerView;
use std::cmp::Reverse;
use std::ops::Range;
use tiny_sort::stable::sort_by_key;

/// The seconds over which the present rates are averaged. A consumer turns to its partitions one after the other.
pub(super) const RECENT_S: usize = 15;
/// The seconds that the log goes back.
pub(super) const LOG_S: usize = 60;
/// The microseconds in one per cent of a second.
const US_PER_PERCENT: u64 = 10_000;
const MAX_KEYS: usize = 5;

/// A figure a minute ago, when all was well, and at the inspection.
#[derive(Debug, Clone, Copy)]
pub(super) struct Change {
    pub(super) before: u64,
    pub(super) now: u64,
}

pub(super) struct PartitionReadings {
    pub(super) index: u16,
    pub(super) has_leader: bool,
    /// Records per second.
    pub(super) rate_in: Change,
    /// Records per second.
    pub(super) rate_out: Change,
}

pub(super) struct ConsumerReadings {
    pub(super) number: u8,
    /// How many partitions of the lagging topic it has.
    pub(super) partitions: usize,
    pub(super) busy_percent: u64,
    pub(super) record_us: Change,
    /// The part of `record_us` for which it waits for the database.
    pub(super) database_us: Change,
}

pub(super) struct KeyReadings {
    pub(super) name: String,
    /// The key's share of the recent records.
    pub(super) percent: u64,
}

pub(super) struct LogReadings {
    pub(super) line: LogLine,
    pub(super) times: u64,
    pub(super) seconds_ago: usize,
}

pub(super) struct Readings {
    pub(super) partitions: Vec<PartitionReadings>,
    /// The records per second that are written to the whole topic.
    pub(super) rate_in: Change,
    /// The records per second of the whole topic that are processed.
    pub(super) rate_out: Change,
    /// Whether the lag is lower than [`RECENT_S`] ago.
    pub(super) lag_falls: bool,
    pub(super) consumers: Vec<ConsumerReadings>,
    /// The share of the time for which the database's busiest lock is held, in per cent.
    pub(super) lock_percent: u64,
    /// How long ago the last release was, if it was recent.
    pub(super) released_s_ago: Option<u64>,
    /// The most frequent keys, the busiest first.
    pub(super) keys: Vec<KeyReadings>,
    /// Each line once, the latest first.
    pub(super) log: Vec<LogReadings>,
}

/// The samples from a minute ago, and the recent ones. Each part begins with the sample from which its counters rise.
struct Windows<'a> {
    before: &'a [Sample],
    now: &'a [Sample],
}

impl Windows<'_> {
    /// Returns the rates at which a counter rose, per second.
    fn rate(&self, counter: impl Fn(&Sample) -> u64) -> Change {
        let [before, now] = [self.before, self.now].map(|samples| {
            let seconds = samples.len() as u64 - 1;
            let rise = counter(&samples[samples.len() - 1]) - counter(&samples[0]);
            (rise + seconds / 2) / seconds
        });
        Change { before, now }
    }

    /// Returns one consumer's recent utilization, and its times per record before the fault and now.
    fn consumer(&self, view: &ConsumerView) -> ConsumerReadings {
        let number = view.node.number();
        let record_us = |sample: &Sample| sample.record_us.get(&number).copied().unwrap_or(0);
        // The records that the consumer has processed in that second, times the time for each.
        let busy_us_in = |sample: &Sample| sample.by_consumer.get(&number).unwrap_or(&0) * record_us(sample);
        // Takes the consumer's figure from the last sample of each window. `of` selects the figure, by consumer number.
        let change = |of: fn(&Sample) -> &ShortMap<u8, u64>| {
            let last = |samples: &[Sample]| of(&samples[samples.len() - 1]).get(&number).copied().unwrap_or(0);
            Change {
                before: last(self.before),
                now: last(self.now),
            }
        };
        // The first sample is only the baseline of the counters, and not one of the `RECENT_S` seconds.
        let busy_us: u64 = self.now[1..].iter().map(busy_us_in).sum();
        ConsumerReadings {
            number,
            partitions: view.owned.len(),
            busy_percent: (busy_us / RECENT_S as u64).div_ceil(US_PER_PERCENT).min(100),
            record_us: change(|sample| &sample.record_us),
            database_us: change(|sample| &sample.database_us),
        }
    }
}

impl Readings {
    /// Reads a run that has stopped for the inspection.
    pub(super) fn new(run: &IncidentRun) -> Self {
        // There is one sample per second. These start a little before the chart, and end shortly before the earliest
        // time at which a fault can begin.
        const HEALTHY: Range<usize> = CHART_FROM_S as usize - 5..FAULT_S.start as usize - 2;
        let windows = Windows {
            before: &run.samples[HEALTHY],
            // One more sample, as the baseline from which the counters rise.
            now: &run.samples[run.samples.len() - RECENT_S - 1..],
        };
        let view = run.world().first().view();
        let partitions = view.partitions.iter().map(|partition| {
            let index = usize::from(partition.index);
            PartitionReadings {
                index: partition.index,
                has_leader: partition.leader.is_some(),
                rate_in: windows.rate(|sample| sample.written[index]),
                rate_out: windows.rate(|sample| sample.processed[index]),
            }
        });
        let lag = |index: usize| windows.now[index].lag.iter().sum::<u64>();
        let rate_out = windows.rate(|sample| sample.processed.iter().sum());
        let fault_s_ago = INSPECTION_S - run.incident.fault_ms / 1_000;
        Self {
            partitions: partitions.collect(),
            rate_in: windows.rate(|sample| sample.written.iter().sum()),
            rate_out,
            // Each processed record holds the lock of the database once.
            lock_percent: (rate_out.now * run.world().first().sink_lock_us() / US_PER_PERCENT).min(100),
            // Only an incident that a release has caused can be rolled back.
            released_s_ago: run.incident.rollback.is_some().then_some(fault_s_ago),
            lag_falls: lag(RECENT_S) < lag(0),
            consumers: view.consumers.iter().map(|one| windows.consumer(one)).collect(),
            keys: keys(run, windows.now),
            log: log(&run.samples),
        }
    }

    /// The number of the consumer with the longest time per record.
    pub(super) fn slowest_consumer(&self) -> Option<u8> {
        Some(self.consumers.iter().max_by_key(|one| one.record_us.now)?.number)
    }

    /// The average over all consumers of a time per record.
    pub(super) fn mean(&self, of: fn(&ConsumerReadings) -> Change) -> Change {
        let count = self.consumers.len().max(1) as u64;
        Change {
            before: self.consumers.iter().map(|one| of(one).before).sum::<u64>() / count,
            now: self.consumers.iter().map(|one| of(one).now).sum::<u64>() / count,
        }
    }
}

/// Returns the most frequent keys in `samples`, the busiest first.
fn keys(run: &IncidentRun, samples: &[Sample]) -> Vec<KeyReadings> {
    let mut counts = ShortMap::<KeyId, u64>::default();
    for (key, count) in samples.iter().flat_map(|sample| sample.by_key.iter()) {
        *counts.or_default(*key) += count;
    }
    let total = counts.values().sum::<u64>().max(1);
    let mut counts = Vec::from_iter(counts.iter());
    sort_by_key(&mut counts, |(_, count)| Reverse(**count));

    let readings = counts.into_iter().take(MAX_KEYS).map(|(key, count)| KeyReadings {
        name: run.world().dictionary().key_text(*key).to_string(),
        // Rounded to the nearest whole number.
        percent: (100 * count + total / 2) / total,
    });
    readings.collect()
}

/// Returns each distinct line of the last [`LOG_S`] seconds with its count, the latest first.
fn log(samples: &[Sample]) -> Vec<LogReadings> {
    let mut log = Vec::<LogReadings>::new();
    for (seconds_ago, sample) in (1..=LOG_S).zip(samples.iter().rev()) {
        for &line in &sample.log {
            match log.iter_mut().find(|known| known.line == line) {
                Some(known) => known.times += 1,
                None => log.push(LogReadings {
                    line,
                    times: 1,
                    seconds_ago,
                }),
            }
        }
    }
    log
}
