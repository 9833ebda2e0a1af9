//! The state that an application keeps for one partition (`StateStore`).

use crate::base::{KeyId, Micros, PartitionId};
use crate::log::Timestamp;
use std::collections::BTreeMap;

/// The most windows of a store. Older ones are deleted.
const MOST_WINDOWS: i64 = 64;

/// Counts by window and subject. A table has a count for each row.
#[derive(Debug, Clone)]
pub struct Store {
    /// The partition whose records it is made of.
    pub partition: PartitionId,
    /// The round in which the consumer has got the partition.
    pub(super) since: u32,
    /// By the start of the window and the subject. Without windows, the start is 0.
    pub counts: BTreeMap<(Timestamp, KeyId), u32>,
    /// The sum of the counts in windows that were deleted.
    expired: u64,
    /// The latest time of an event so far. Only this closes windows, and no clock.
    pub stream_time: Timestamp,
    /// Whether it is complete, so that new records may be added.
    pub is_restored: bool,
}

impl Store {
    pub(super) fn new(partition: PartitionId, since: u32) -> Self {
        Self {
            partition,
            since,
            counts: BTreeMap::new(),
            expired: 0,
            stream_time: Timestamp::MIN,
            is_restored: false,
        }
    }

    /// Counts a record. Returns the start of its window and the new count, or `None` if that window has closed
    /// (`KStreamWindowAggregate`).
    pub(super) fn count(
        &mut self,
        subject: KeyId,
        time: Timestamp,
        (size_us, grace_us): (Micros, Micros),
    ) -> Option<(Timestamp, u32)> {
        self.stream_time = self.stream_time.max(time);
        let size = size_us.cast_signed();
        let start = time.checked_div_euclid(size).map_or(0, |window| window * size);
        if size > 0 && start + size + grace_us.cast_signed() <= self.stream_time {
            return None;
        }
        let oldest = self.stream_time - MOST_WINDOWS * size - grace_us.cast_signed();
        if size > 0 && self.counts.keys().next().is_some_and(|(first, _)| *first < oldest) {
            let expired = self.counts.extract_if(.., |(start, _), _| *start < oldest);
            self.expired += expired.map(|(_, count)| u64::from(count)).sum::<u64>();
        }
        let count = self.counts.entry((start, subject)).or_default();
        *count += 1;
        Some((start, *count))
    }

    /// The counts of a subject in all windows together, or those of all subjects, also in deleted windows.
    pub fn total(&self, subject: Option<KeyId>) -> u64 {
        let asked = self
            .counts
            .iter()
            .filter(|((_, of), _)| subject.is_none_or(|subject| subject == *of));
        asked.map(|(_, count)| u64::from(*count)).sum::<u64>() + subject.map_or(self.expired, |_| 0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::{Dictionary, TopicId};

    #[test]
    fn a_window_closes_when_the_stream_time_reaches_its_end_and_its_grace() {
        let page = Dictionary::default().key("page").unwrap();
        let mut store = Store::new(TopicId(0).partition_at(0), 0);
        let counted = [5, 12, 9, 13, 9, -1].map(|time| store.count(page, time, (10, 3)));
        assert_eq!(
            counted,
            [Some((0, 1)), Some((10, 1)), Some((0, 2)), Some((10, 2)), None, None]
        );
    }
}
