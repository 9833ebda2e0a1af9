//! Emits new counts from a state store to `output.topic`. They pass through the cache, and may be held back until their
//! window has closed.

use super::store::Windows;
use crate::apps::application::{Emit, StreamConfig};
use crate::base::{KeyId, Micros};
use crate::log::Timestamp;
use std::collections::BTreeMap;
use tiny_sort::stable::sort_by_key;

/// The estimated size of a cache entry without its key: the count, its timestamp, the list pointers, and the origin of
/// its record.
const ENTRY_BYTES: u64 = 80;
/// The minimum time between two searches for closed windows (`AbstractKStreamTimeWindowAggregateProcessor`).
const EMIT_INTERVAL_US: Micros = 1_000_000;

/// An updated count for one key and window.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct CountUpdate {
    /// The start of the count's window; 0 without windows.
    pub(super) window: Timestamp,
    pub(super) key: KeyId,
    pub(super) count: u32,
    /// The latest timestamp among the counted records.
    pub(super) timestamp: Timestamp,
}

/// The counts of one state store that are not emitted yet. Each map has at most one entry for each count of the store.
#[derive(Debug, Clone, Default)]
pub(super) struct PendingCounts {
    /// The cached counts, by window and key. The `u64` orders them by their last change.
    cache: BTreeMap<(Timestamp, KeyId), (u64, CountUpdate)>,
    changes: u64,
    pub(super) cache_bytes: u64,
    /// Counts that wait for the end of their window.
    held: BTreeMap<(Timestamp, KeyId), CountUpdate>,
    /// The latest timestamp that has reached `held` since the task began.
    held_time: Option<Timestamp>,
    /// With `onWindowClose`, the stream time of the last search for closed windows. `next_search_us` is the earliest
    /// time of the next one.
    emitted_to: Option<Timestamp>,
    next_search_us: Micros,
}

impl PendingCounts {
    /// Number of counts in the cache.
    pub(super) fn cached(&self) -> usize {
        self.cache.len()
    }

    /// Puts a count into the cache, replacing an older one for the same window and key. `key_bytes` is the size of its
    /// key.
    pub(super) fn put(&mut self, mut update: CountUpdate, key_bytes: u32) {
        match self.cache.get(&(update.window, update.key)) {
            // The cached count covers the earlier records too, so it keeps the latest of their timestamps.
            Some((_, before)) => update.timestamp = update.timestamp.max(before.timestamp),
            None => self.cache_bytes += ENTRY_BYTES + u64::from(key_bytes),
        }
        self.changes += 1;
        self.cache.insert((update.window, update.key), (self.changes, update));
    }

    /// Empties the cache. Returns its counts in the order of their last changes.
    pub(super) fn take_cached(&mut self) -> Vec<CountUpdate> {
        let mut cached: Vec<(u64, CountUpdate)> = std::mem::take(&mut self.cache).into_values().collect();
        sort_by_key(&mut cached, |(change, _)| *change);
        self.cache_bytes = 0;
        cached.into_iter().map(|(_, update)| update).collect()
    }

    /// Applies `window.emit` to the counts that were flushed from the cache. Returns the results to write now.
    pub(super) fn emit(&mut self, changes: &[CountUpdate], config: &StreamConfig) -> Vec<CountUpdate> {
        match (config.emit, self.held_time) {
            (Emit::Updates, _) => changes.to_vec(),
            (Emit::Suppress, _) => changes
                .iter()
                .flat_map(|update| self.suppress(*update, Windows::new(config)))
                .collect(),
            // The task's next owner assumes that every window that was closed at the commit has been emitted.
            (Emit::OnWindowClose, Some(time)) => self.search(time, config),
            (Emit::OnWindowClose, None) => Vec::new(),
        }
    }

    /// Holds a count back, and returns those whose windows it closes (`KTableSuppressProcessorSupplier`).
    fn suppress(&mut self, update: CountUpdate, windows: Windows) -> Vec<CountUpdate> {
        let time = self.hold(update);
        self.take_closed(time, windows)
    }

    /// Holds a count back until its window closes. Returns the latest timestamp of any count held so far.
    fn hold(&mut self, update: CountUpdate) -> Timestamp {
        self.held.insert((update.window, update.key), update);
        let time = update.timestamp.max(self.held_time.unwrap_or(Timestamp::MIN));
        self.held_time = Some(time);
        time
    }

    fn take_closed(&mut self, time: Timestamp, windows: Windows) -> Vec<CountUpdate> {
        let mut closed = Vec::new();
        while let Some(first) = self.held.first_entry()
            && windows.is_closed(first.get().window, time)
        {
            closed.push(first.remove());
        }
        closed
    }

    /// With `onWindowClose`: holds a count back, and returns those of closed windows that were not written before.
    /// They are read from the store. So without a cache, a window is lost if it has expired there before the search.
    pub(super) fn on_window_close(
        &mut self,
        update: CountUpdate,
        config: &StreamConfig,
        now: Micros,
    ) -> Vec<CountUpdate> {
        let time = self.hold(update);
        if now < self.next_search_us {
            return Vec::new();
        }
        self.next_search_us = now + EMIT_INTERVAL_US;
        self.search(time, config)
    }

    /// Takes the held counts whose windows have closed between the last search and the stream time `time`.
    fn search(&mut self, time: Timestamp, config: &StreamConfig) -> Vec<CountUpdate> {
        let windows = Windows::new(config);
        let mut closed = self.take_closed(time, windows);
        let before = self.emitted_to;
        closed.retain(|closed| {
            let is_written = before.is_some_and(|before| windows.is_closed(closed.window, before));
            // This store still has a window that is exactly as old as its retention.
            !is_written && (config.cache_bytes > 0 || !windows.is_expired(closed.window + 1, windows.start_of(time)))
        });
        self.emitted_to = before.max(Some(time));
        closed
    }

    /// Restores a count of the task's previous owner. Windows that were already emitted are not emitted again, but the
    /// stream time is not kept.
    pub(super) fn restore(&mut self, update: CountUpdate, windows: Windows) {
        let time = self.hold(update);
        self.take_closed(time, windows);
        self.held_time = None;
        self.emitted_to = self.emitted_to.max(Some(time));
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
            let mut unwritten = PendingCounts::default();
            let closed = (0..60_000_000).step_by(300_000).flat_map(|timestamp: Timestamp| {
                let update = CountUpdate {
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
