//! The way of a new count from its store to `output.topic`: through the cache, and perhaps until its window has closed.

use super::store::Windows;
use crate::apps::application::{Emit, StreamConfig};
use crate::base::{KeyId, Micros};
use crate::log::Timestamp;
use std::collections::BTreeMap;
use tiny_sort::stable::sort_by_key;

/// What an entry of the cache needs beside its key: the count, its timestamp, the pointers of its list, and where its
/// record came from. It is an estimate.
const ENTRY_BYTES: u64 = 80;
/// The least time between two searches for closed windows (`AbstractKStreamTimeWindowAggregateProcessor`).
const EMIT_INTERVAL_US: Micros = 1_000_000;

/// A new count.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Update {
    /// The start of its window; 0 without windows.
    pub(super) window: Timestamp,
    pub(super) key: KeyId,
    pub(super) count: u32,
    /// The latest timestamp of its records.
    pub(super) timestamp: Timestamp,
}

/// The counts of one store that are not written yet. Each map has at most one entry for each count of the store.
#[derive(Debug, Clone, Default)]
pub(super) struct Unwritten {
    /// The cache, by window and key. The number tells the order of the last changes.
    cache: BTreeMap<(Timestamp, KeyId), (u64, Update)>,
    changes: u64,
    pub(super) cache_bytes: u64,
    /// Counts that wait for the end of their window.
    held: BTreeMap<(Timestamp, KeyId), Update>,
    /// The latest timestamp that has reached `held` since the task began.
    held_time: Option<Timestamp>,
    /// With `onWindowClose`: the stream time of the last search for closed windows, and when the next search may be.
    emitted_to: Option<Timestamp>,
    next_search_us: Micros,
}

impl Unwritten {
    /// Number of counts in the cache.
    pub(super) fn cached(&self) -> usize {
        self.cache.len()
    }

    /// Puts a count into the cache, in the place of an older one. `key_bytes` is the size of its key.
    pub(super) fn put(&mut self, mut update: Update, key_bytes: u32) {
        match self.cache.get(&(update.window, update.key)) {
            Some((_, before)) => update.timestamp = update.timestamp.max(before.timestamp),
            None => self.cache_bytes += ENTRY_BYTES + u64::from(key_bytes),
        }
        self.changes += 1;
        self.cache.insert((update.window, update.key), (self.changes, update));
    }

    /// Empties the cache. Returns its counts in the order of their last changes.
    pub(super) fn take_cached(&mut self) -> Vec<Update> {
        let mut cached: Vec<(u64, Update)> = std::mem::take(&mut self.cache).into_values().collect();
        sort_by_key(&mut cached, |(change, _)| *change);
        self.cache_bytes = 0;
        cached.into_iter().map(|(_, update)| update).collect()
    }

    /// Passes on the counts that have left the cache. Returns the results that are to be written now.
    pub(super) fn emit(&mut self, changes: &[Update], config: &StreamConfig) -> Vec<Update> {
        match (config.emit, self.held_time) {
            (Emit::Updates, _) => changes.to_vec(),
            (Emit::Suppress, _) => changes
                .iter()
                .flat_map(|update| self.suppress(*update, Windows::new(config)))
                .collect(),
            // The next owner takes all that was closed at the commit for written.
            (Emit::OnWindowClose, Some(time)) => self.search(time, config),
            (Emit::OnWindowClose, None) => Vec::new(),
        }
    }

    /// Holds a count back, and returns those whose windows it closes (`KTableSuppressProcessorSupplier`).
    fn suppress(&mut self, update: Update, windows: Windows) -> Vec<Update> {
        let time = self.hold(update);
        self.take_closed(time, windows)
    }

    /// Returns the latest timestamp so far.
    fn hold(&mut self, update: Update) -> Timestamp {
        self.held.insert((update.window, update.key), update);
        *self
            .held_time
            .insert(update.timestamp.max(self.held_time.unwrap_or(Timestamp::MIN)))
    }

    fn take_closed(&mut self, time: Timestamp, windows: Windows) -> Vec<Update> {
        let mut closed = Vec::new();
        while let Some(first) = self
            .held
            .first_entry()
            .filter(|first| windows.is_closed(first.key().0, time))
        {
            closed.push(first.remove());
        }
        closed
    }

    /// With `onWindowClose`: holds a count back, and returns those of closed windows that were not written before.
    /// They are read from the store. So without a cache, a window is lost if it has expired there before the search.
    pub(super) fn on_window_close(&mut self, update: Update, config: &StreamConfig, now: Micros) -> Vec<Update> {
        let time = self.hold(update);
        if now < self.next_search_us {
            return Vec::new();
        }
        self.next_search_us = now + EMIT_INTERVAL_US;
        self.search(time, config)
    }

    fn search(&mut self, time: Timestamp, config: &StreamConfig) -> Vec<Update> {
        let windows = Windows::new(config);
        let (mut closed, before) = (self.take_closed(time, windows), self.emitted_to);
        closed.retain(|closed| {
            let is_written = before.is_some_and(|before| windows.is_closed(closed.window, before));
            // This store still has a window that is exactly as old as its retention.
            !is_written && (config.cache_bytes > 0 || !windows.is_expired(closed.window + 1, windows.start_of(time)))
        });
        self.emitted_to = before.max(Some(time));
        closed
    }

    /// Takes over a count of an earlier owner. What that has written stays written, but its stream time is not kept.
    pub(super) fn restore(&mut self, update: Update, windows: Windows) {
        let time = self.hold(update);
        self.take_closed(time, windows);
        (self.held_time, self.emitted_to) = (None, self.emitted_to.max(Some(time)));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The counts are those of `TopologyTestDriver` in Kafka 4.4.0, with a record every 300 ms for a minute.
    #[test]
    fn on_window_close_loses_steady_traffic_only_without_a_cache_and_with_an_odd_grace() {
        for (cache_bytes, grace_ms, written) in [(0, 0, 11), (0, 9_900, 3), (0, 10_000, 9), (10 << 20, 9_900, 9)] {
            let config = StreamConfig {
                window_us: 5_000_000,
                grace_us: grace_ms * 1_000,
                cache_bytes,
                ..StreamConfig::default()
            };
            let windows = Windows::new(&config);
            let mut unwritten = Unwritten::default();
            let closed = (0..60_000_000).step_by(300_000).flat_map(|timestamp: Timestamp| {
                let update = Update {
                    window: windows.start_of(timestamp),
                    key: KeyId::from_index(0).unwrap(),
                    count: 1,
                    timestamp,
                };
                // The driver has found windows that only one record could close in time. So each one gets a search.
                unwritten.on_window_close(update, &config, 4 * timestamp.cast_unsigned())
            });
            assert_eq!(closed.count(), written, "{grace_ms} ms of grace");
        }
    }
}
