//! The state of a merge: the latest partial count of each key, and their totals by subject.
//!
//! A new count replaces the last one of its key, as with `KTable.groupBy().reduce(adder, subtractor)`. So a duplicate
//! changes nothing. Windows never close here, because the counting tasks commit at different times, and their counts
//! for one window arrive far apart.

use super::emit::CountUpdate;
use super::store::{StateStore, Windows};
use crate::base::KeyId;
use crate::log::{Record, Timestamp};
use std::collections::BTreeMap;

/// Above this number of counts, a store deletes its oldest windows.
const MAX_COUNTS: usize = 250_000;

/// The partial counts that add up to the totals in a state store.
#[derive(Debug, Clone, Default)]
pub(super) struct PartialCounts {
    /// The latest partial counts, by window start and by the subject of the record that carried the count.
    latest: BTreeMap<(Timestamp, KeyId), u32>,
    /// The start of the last window that was deleted.
    deleted_to: Option<Timestamp>,
}

impl PartialCounts {
    /// Deletes the oldest windows while there are more counts than `max_counts`. The newest one stays.
    fn limit_to(&mut self, max_counts: usize) {
        while self.latest.len() > max_counts
            && let (Some((&(oldest, _), _)), Some((&(newest, _), _))) =
                (self.latest.first_key_value(), self.latest.last_key_value())
            && oldest < newest
        {
            self.latest = self.latest.split_off(&(oldest + 1, KeyId::FIRST));
            self.deleted_to = Some(oldest);
        }
    }
}

impl StateStore {
    /// Merges a partial count, the count of one salted key, into the total of `subject`. Returns the new total, or
    /// `None` if the window of its timestamp was deleted.
    pub(super) fn merge(
        &mut self,
        subject: KeyId,
        (record, timestamp): (&Record, Timestamp),
        windows: Windows,
    ) -> Option<CountUpdate> {
        let window = windows.start_of(timestamp);
        if self.partials.deleted_to.is_some_and(|deleted_to| window <= deleted_to) {
            return None;
        }

        // A record carries its count in `sequence`. The new count replaces the last one of its key in the total.
        let salted_key = record.subject;
        let partial = record.sequence;
        let replaced = self.partials.latest.insert((window, salted_key), partial);
        let total = self.counts.entry((window, subject)).or_default();
        *total = total.saturating_sub(replaced.unwrap_or(0)).saturating_add(partial);
        let update = CountUpdate {
            window,
            key: subject,
            count: *total,
            timestamp,
        };

        // To bound the memory, the oldest windows lose their partial counts, and then their totals too.
        self.partials.limit_to(MAX_COUNTS);
        if let Some(deleted_to) = self.partials.deleted_to {
            self.delete_windows(|start| start <= deleted_to);
        }
        Some(update)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::apps::application::StreamConfig;
    use crate::base::{Dictionary, TopicId};

    #[test]
    fn a_count_replaces_the_last_one_of_its_key_and_window() {
        let mut dictionary = Dictionary::default();
        let [ad, first, second] = ["ad", "ad#0", "ad#1"].map(|text| dictionary.key(text).unwrap());
        let windows = Windows::new(&StreamConfig {
            window_us: 10,
            ..StreamConfig::default()
        });
        let merge = |store: &mut StateStore, (subject, sequence, time)| {
            let count = Record {
                key: Some(subject),
                subject,
                sequence,
                value: None,
                value_bytes: 8,
                timestamp_delta_us: 0,
            };
            store.merge(ad, (&count, time), windows).map(|total| total.count)
        };
        let mut store = StateStore::new(TopicId(0).partition_at(0), 0);
        let counts = [
            (first, 3, 1),
            (second, 4, 2),
            (first, 1, 9_000),
            (first, 5, 3),
            (first, 5, 3),
        ];
        assert_eq!(counts.map(|count| merge(&mut store, count)), [3, 7, 1, 9, 9].map(Some));
        store.partials.limit_to(2);
        assert_eq!(merge(&mut store, (second, 6, 4)), None, "its window is deleted");
        assert_eq!(merge(&mut store, (second, 1, 9_001)), Some(2));
        assert_eq!((store.total(Some(ad)), store.total(None)), (2, 11));
    }
}
