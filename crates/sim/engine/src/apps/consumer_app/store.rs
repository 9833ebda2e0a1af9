//! The state that an application keeps for one partition (`StateStore`).

use super::emit::{CountUpdate, PendingCounts};
use super::partial_counts::PartialCounts;
use crate::apps::application::StreamConfig;
use crate::base::{KeyId, PartitionId};
use crate::log::{Timestamp, timestamp_from_millis};
use std::collections::BTreeMap;

/// The maximum number of windows that a store keeps. Older ones are deleted.
const MAX_WINDOWS: i64 = 64;

/// Tumbling windows, aligned to the Unix epoch (`TimeWindows`). A size of 0 means a single window without an end.
#[derive(Debug, Clone, Copy)]
pub struct Windows {
    size_us: i64,
    grace_us: i64,
}

impl Windows {
    /// Creates the windows from `window.size.ms` and `window.grace.ms`.
    #[must_use]
    pub fn new(config: &StreamConfig) -> Self {
        Self {
            size_us: config.window_us.cast_signed(),
            grace_us: config.grace_us.cast_signed(),
        }
    }

    /// Returns the start of the window that contains `time`, or 0 without windows.
    #[must_use]
    pub fn start_of(self, time: Timestamp) -> Timestamp {
        let since_1970 = time - timestamp_from_millis(0);
        since_1970
            .checked_rem_euclid(self.size_us)
            .map_or(0, |rest| time - rest)
    }

    /// The stream time that closes the window that begins at `start`: its end plus the grace period.
    #[must_use]
    pub fn closes_at(self, start: Timestamp) -> Timestamp {
        start + self.size_us + self.grace_us
    }

    /// Whether the window that begins at `start` takes no more records at this stream time (`KStreamWindowAggregate`).
    #[must_use]
    pub fn is_closed(self, start: Timestamp, stream_time: Timestamp) -> bool {
        self.size_us > 0 && self.closes_at(start) <= stream_time
    }

    /// Whether a Kafka Streams store has dropped the window that begins at `start`. The default retention is the window
    /// size plus the grace period, counted from the start of the newest window.
    pub(super) fn is_expired(self, start: Timestamp, newest_start: Timestamp) -> bool {
        self.is_closed(start, newest_start)
    }
}

/// The state store of one partition, with counts by window and key. The table of a join has one entry for each row.
#[derive(Debug, Clone)]
pub struct StateStore {
    /// The input partition of the store. A count over several topics has one store for each partition number.
    pub partition: PartitionId,
    /// The version of the consumer's assignment in which it got the partition.
    pub(super) since: u32,
    /// The counts, by window start and key. Without windows, the start is 0.
    pub counts: BTreeMap<(Timestamp, KeyId), u32>,
    /// The sum of the counts in windows that were deleted.
    expired: u64,
    /// The latest record timestamp so far. Only this closes windows, never wall-clock time.
    pub stream_time: Timestamp,
    /// Whether the state restore is complete, so that new records may be added.
    pub is_restored: bool,
    pub(super) unwritten: PendingCounts,
    /// The partial counts that add up to `counts`, if the operation is a merge.
    pub(super) partials: PartialCounts,
}

impl StateStore {
    pub(super) fn new(partition: PartitionId, since: u32) -> Self {
        Self {
            partition,
            since,
            counts: BTreeMap::new(),
            expired: 0,
            stream_time: Timestamp::MIN,
            is_restored: false,
            unwritten: PendingCounts::default(),
            partials: PartialCounts::default(),
        }
    }

    /// Counts a record. Returns the new count, or `None` if the window of its timestamp has closed.
    pub(super) fn count(&mut self, key: KeyId, timestamp: Timestamp, windows: Windows) -> Option<CountUpdate> {
        let window = self.advance(timestamp, windows);
        if windows.is_closed(window, self.stream_time) {
            return None;
        }
        let count = self.counts.entry((window, key)).or_default();
        *count += 1;
        Some(CountUpdate {
            window,
            key,
            count: *count,
            timestamp,
        })
    }

    /// Sets a count from a changelog record, and returns it as an update.
    pub(super) fn set_count(
        &mut self,
        key: KeyId,
        (timestamp, count): (Timestamp, u32),
        windows: Windows,
    ) -> CountUpdate {
        // This advances the stream time, and returns the start of the timestamp's window.
        let window = self.advance(timestamp, windows);
        self.counts.insert((window, key), count);
        CountUpdate {
            window,
            key,
            count,
            timestamp,
        }
    }

    /// Advances the stream time, and deletes the windows that are too old. Returns the start of the timestamp's window.
    fn advance(&mut self, timestamp: Timestamp, windows: Windows) -> Timestamp {
        self.stream_time = self.stream_time.max(timestamp);
        let long_ago = self.stream_time - MAX_WINDOWS * windows.size_us;
        self.delete_windows(|start| windows.is_closed(start, long_ago));
        windows.start_of(timestamp)
    }

    /// Resets the stream time at the end of a restore, as Kafka Streams does: there it is a field of the processor, not
    /// part of the state. So the next record sets it, even a late one (`AbstractKStreamTimeWindowAggregateProcessor`).
    pub(super) fn forget_stream_time(&mut self, windows: Windows) {
        if let Some(&(newest, _)) = self.counts.keys().next_back() {
            self.delete_windows(|start| windows.is_expired(start, newest));
        }
        self.stream_time = Timestamp::MIN;
    }

    pub(super) fn delete_windows(&mut self, is_old: impl Fn(Timestamp) -> bool) {
        while let Some(first) = self.counts.first_entry().filter(|first| is_old(first.key().0)) {
            self.expired += u64::from(first.remove());
        }
    }

    /// Number of counts that are only in the cache of Kafka Streams.
    #[must_use]
    pub fn cached(&self) -> usize {
        self.unwritten.cached()
    }

    /// Returns the sum of a subject's counts over all windows in the store. For `None`, returns the sum over all
    /// subjects, including deleted windows.
    pub fn total(&self, subject: Option<KeyId>) -> u64 {
        let counts = self.counts.iter();
        let selected = counts.filter(|((_, key), _)| subject.is_none_or(|subject| subject == *key));
        let stored: u64 = selected.map(|(_, count)| u64::from(*count)).sum();
        if subject.is_some() {
            stored
        } else {
            stored + self.expired
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::{Dictionary, TopicId};

    #[test]
    fn a_window_closes_when_the_stream_time_reaches_its_end_and_its_grace() {
        let page = Dictionary::default().key("page").unwrap();
        let mut store = StateStore::new(TopicId(0).partition_at(0), 0);
        let windows = Windows {
            size_us: 10,
            grace_us: 3,
        };
        let counted =
            [5, 12, 9, 13, 9, -1].map(|time| store.count(page, time, windows).map(|new| (new.window, new.count)));
        assert_eq!(
            counted,
            [Some((0, 1)), Some((10, 1)), Some((0, 2)), Some((10, 2)), None, None]
        );
    }
}
