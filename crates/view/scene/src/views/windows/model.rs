//! The data of the *Windows* view: the latest windows of the state stores of a windowed count.

use partitura_engine::apps::application::StreamOperation;
use partitura_engine::apps::consumer_app::{StateStore, Windows};
use partitura_engine::base::{Micros, NodeId};
use partitura_engine::log::Timestamp;
use partitura_engine::setup::GroupSetup;
use partitura_engine::sim::Focus;
use partitura_run::derived::projections::streams::{StreamActivity, StreamOutcome, StreamRecord};
use partitura_run::derived::projections::traffic::RecordId;
use std::collections::BTreeSet;
use tiny_sort::stable::sort_by_key;

/// The number of windows on the axis.
pub(super) const WINDOWS: i64 = 3;

/// A record that has arrived in a window.
#[derive(Debug, Clone, Copy)]
pub(super) struct Arrival {
    pub(super) id: RecordId,
    pub(super) timestamp: Timestamp,
    /// The virtual time at which the application processed the record.
    pub(super) at_us: Micros,
}

/// One window of one store, for all keys together.
#[derive(Debug, Clone)]
pub(super) struct Window {
    pub(super) start: Timestamp,
    pub(super) end: Timestamp,
    /// The end of the window's grace period.
    pub(super) closes_at: Timestamp,
    pub(super) is_closed: bool,
    pub(super) count: u64,
    /// The last records that were counted, the oldest first. There are at most `count`.
    pub(super) counted: Vec<Arrival>,
    /// The last records that were dropped because the window was closed, the oldest first.
    pub(super) dropped: Vec<Arrival>,
}

impl Window {
    /// The index of the window on the time line. The window in which the run begins has 0 or −1.
    pub(super) fn number(&self) -> i64 {
        self.start.div_euclid(self.end - self.start)
    }
}

/// One state store of one application, drawn as a row of windows.
#[derive(Debug, Clone)]
pub(super) struct WindowRow {
    pub(super) group: String,
    /// The partition of the store; `None` if the application has only one store.
    pub(super) partition: Option<u16>,
    pub(super) grace_us: Micros,
    /// The stream time of the store; `None` before the first record.
    pub(super) stream_time: Option<Timestamp>,
    /// Records that the whole application has dropped as late.
    pub(super) late: u64,
    /// The number of records that this store should get in one window, at the configured rate.
    pub(super) expected: u64,
    pub(super) windows: Vec<Window>,
}

/// The stores that count one topic in windows of one size.
#[derive(Debug, Clone)]
pub(super) struct WindowsModel {
    /// The start of the first window on the axis.
    pub(super) from: Timestamp,
    pub(super) size_us: i64,
    /// One row for each drawn state store, and at least one.
    pub(super) rows: Vec<WindowRow>,
    /// The number of state stores that did not get a row.
    pub(super) left_out: usize,
}

pub(super) fn has_windows(group: &GroupSetup) -> bool {
    let stream = &group.application.stream;
    stream.operation == StreamOperation::Count && stream.window_us > 0
}

impl WindowsModel {
    /// Builds the model for the shown group, or else for the first group with a windowed count. `None` if the run has
    /// no such group.
    pub(super) fn new(shown: Focus, activity: &StreamActivity, max_rows: usize) -> Option<Self> {
        let all = shown.world().topics().flat_map(Focus::groups);
        let main = [shown].into_iter().chain(all).find(|app| has_windows(app.group()))?;
        let config = &main.group().application.stream;
        // Other applications on the same topic get rows too, if their windows have the same size and so fit the axis.
        let is_alike =
            |app: &Focus| has_windows(app.group()) && app.group().application.stream.window_us == config.window_us;
        let mut stores: Vec<(Focus, Option<&StateStore>)> =
            main.groups().filter(is_alike).flat_map(stores_of).collect();
        if stores.is_empty() {
            // While no consumer has a store, an empty row shows the windows.
            stores.push((main, None));
        }
        let left_out = stores.len().saturating_sub(max_rows);
        let index = |store: Option<&StateStore>| store.map(|store| store.partition.index);
        // If not all stores fit, those of the main application are kept.
        sort_by_key(&mut stores, |(app, store)| (app.group != main.group, index(*store)));
        stores.truncate(max_rows);
        sort_by_key(&mut stores, |(app, store)| (app.group, index(*store)));

        let size_us = config.window_us.cast_signed();
        let now = main.now().cast_signed();
        let newest = stores.iter().filter_map(|(_, store)| stream_time((*store)?)).max();
        // The anchor is the latest time that the axis must show: the later of the clock and the newest stream time. If
        // they are more than two windows apart, it is the stream time.
        let anchor = match newest {
            Some(newest) if newest.abs_diff(now) > 2 * config.window_us => newest,
            newest => newest.map_or(now, |newest| newest.max(now)),
        };
        let windows = Windows::new(config);
        // The anchor is in the last of the `WINDOWS` windows. But the axis does not begin before the run, at time 0,
        // unless the anchor is earlier.
        let earliest_from = windows.start_of(anchor.min(0));
        let from = (windows.start_of(anchor) - (WINDOWS - 1) * size_us).max(earliest_from);
        let rows = stores
            .iter()
            .map(|(app, store)| WindowRow::new(*app, *store, from, activity));
        Some(Self {
            from,
            size_us,
            rows: rows.collect(),
            left_out,
        })
    }

    /// Returns the number of records that fill a bucket. This is a power of two, so that the scale seldom changes.
    pub(super) fn capacity(&self) -> u64 {
        let counts = self.rows.iter().flat_map(|row| &row.windows).map(|window| window.count);
        let expected = self.rows.iter().map(|row| row.expected);
        counts.chain(expected).fold(16, u64::max).next_power_of_two()
    }
}

fn stores_of(app: Focus<'_>) -> impl Iterator<Item = (Focus<'_>, Option<&StateStore>)> {
    let running = app
        .own_apps()
        .filter(move |(number, _)| app.is_alive(NodeId::Consumer(*number)));
    running
        .flat_map(|(_, consumer)| consumer.stores())
        .map(move |store| (app, Some(store)))
}

fn stream_time(store: &StateStore) -> Option<Timestamp> {
    (store.stream_time > Timestamp::MIN).then_some(store.stream_time)
}

impl WindowRow {
    /// Builds the row of `store`, with the windows that begin at `from`. Without a store, the windows are empty.
    fn new(app: Focus, store: Option<&StateStore>, from: Timestamp, activity: &StreamActivity) -> Self {
        let config = &app.group().application.stream;
        let windows = Windows::new(config);
        let size_us = config.window_us.cast_signed();
        let partition = store.map(|store| store.partition.index);
        let partitions = app.partition_count().max(1);

        let arrival_in_store = |record: &StreamRecord| {
            if Some(record.partition.index) == partition {
                arrival(app, record)
            } else {
                None
            }
        };
        let processed = activity.processed(app.group);
        let taken = processed.filter(|record| record.outcome == StreamOutcome::Taken);
        let counted: Vec<Arrival> = taken.filter_map(arrival_in_store).collect();
        let dropped: Vec<Arrival> = activity.late(app.group).filter_map(arrival_in_store).collect();

        let window = |start: Timestamp| {
            let counts = store.into_iter().flat_map(|store| &store.counts);
            let counts = counts.filter(|((window_start, _), _)| *window_start == start);
            let count = counts.map(|(_, count)| u64::from(*count)).sum();
            let last_in_window = |all: &[Arrival], max| {
                last_of_each(all.iter().filter(|one| windows.start_of(one.timestamp) == start), max)
            };
            Window {
                start,
                end: start + size_us,
                closes_at: windows.closes_at(start),
                is_closed: store.is_some_and(|store| windows.is_closed(start, store.stream_time)),
                count,
                // `activity` can have more records than the store counts, so only the last `count` are shown.
                counted: last_in_window(&counted, usize::try_from(count).unwrap_or(usize::MAX)),
                dropped: last_in_window(&dropped, usize::MAX),
            }
        };
        Self {
            group: app.group().name().to_owned(),
            // The row names its partition only if there are several.
            partition: if partitions > 1 { partition } else { None },
            grace_us: config.grace_us,
            stream_time: store.and_then(stream_time),
            late: app.stream().late,
            // The records that this store should get in one window, at the configured rate.
            expected: u64::from(app.rate()) * config.window_us / 1_000_000 / u64::from(partitions),
            windows: (0..WINDOWS).map(|index| window(from + index * size_us)).collect(),
        }
    }
}

/// Returns the last `max` distinct records, the oldest first. A reprocessed record appears once.
fn last_of_each<'a>(all: impl DoubleEndedIterator<Item = &'a Arrival>, max: usize) -> Vec<Arrival> {
    let mut seen = BTreeSet::new();
    let mut last: Vec<Arrival> = all.rev().filter(|one| seen.insert(one.id)).take(max).copied().collect();
    last.reverse();
    last
}

/// The record with its timestamp; `None` if the leader's log does not have it now.
fn arrival(topic: Focus, record: &StreamRecord) -> Option<Arrival> {
    let log = topic.leader_of(record.partition.index)?.log();
    let entry = log.entries_from(record.offset).next()?;
    let (index, stored) = entry.record_at(record.offset)?;
    ((stored.subject, stored.sequence) == record.id).then(|| Arrival {
        id: record.id,
        timestamp: entry.batch.timestamp_at(index),
        at_us: record.at_us,
    })
}
