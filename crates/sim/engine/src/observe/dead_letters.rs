//! Counts the dead letters of consumer groups, Kafka Streams and share groups in the logs of their topics.
//!
//! The page asks for every frame, so each count comes from an index that reads only what has changed.

use crate::apps::application::ConsumerRole;
use crate::base::{Chunked, GroupId, RecordId};
use crate::sim::Focus;
use crate::sim::accounting::unread::{IndexScope, ShareLetterFilter, UnreadRange};
use std::collections::BTreeSet;

impl<'w> Focus<'w> {
    /// Counts the records in the group's DLQ that no redrive has committed. Kafka Streams has no redrive, so all
    /// records in its DLQ count.
    #[must_use]
    pub fn dead_letters(self) -> u64 {
        if self.group().application.stream_dlq().is_some() {
            self.count_records(IndexScope::StreamDlq(self.group), &self.stream_dlq_ranges())
        } else {
            self.retry_logs().waiting(ConsumerRole::DeadLetter)
        }
    }

    /// Counts the dead letters of this topic's records in the dead-letter topics of all share groups.
    #[must_use]
    pub fn share_dead_letters(self) -> u64 {
        let filter = ShareLetterFilter::Topic(self.topic().name.clone());
        let ranges = self.share_dlq_ranges(&filter);
        self.count_records(IndexScope::ShareDlq(filter), &ranges)
    }

    /// Counts the records that share groups have given up, and whose dead letter is in no log.
    #[must_use]
    pub fn lost_share_dead_letters(self) -> u64 {
        let groups = 0..self.topic().share_groups.len();
        groups.filter_map(|group| self.lost_dead_letters_of(group)).sum()
    }

    /// Counts the records that the share group with this index has given up for its DLQ, and that are neither there nor
    /// processed. `None` if it has given up none.
    fn lost_dead_letters_of(self, group: usize) -> Option<u64> {
        let name: GroupId = self.topic().share_groups[group].name.as_str().into();
        let counters = &self.writes().share;
        let given_up = counters.given_up.get(&name)?;
        let processed = counters.group(group).map(|group| &group.processed);
        let belongs_in_dlq = |(subject, sequence)| {
            given_up.for_dlq.contains(subject, sequence)
                && !processed.is_some_and(|processed| processed.contains(subject, sequence))
        };

        // A cached index tracks which of those records the DLQ has. Bring it up to date with the DLQ's logs.
        let filter = self.letters_of_share_group(&name)?;
        let ranges = self.share_dlq_ranges(&filter);
        let mut index = self.world().unread.get(IndexScope::ShareDlq(filter));
        index.refresh(&ranges, &given_up.changes, belongs_in_dlq);

        // Of the records that the DLQ lacks, one that is still in flight is not lost: its dead letter is being written.
        let missing = index.missing();
        let being_written = self.in_flight_records(&name).intersection(missing).count();
        Some((missing.len() - being_written) as u64)
    }

    fn in_flight_records(self, group: &GroupId) -> BTreeSet<RecordId> {
        let mut records = BTreeSet::new();
        for (partition, log) in self.logs_for(ConsumerRole::Main) {
            let record_at = |offset| log.entries_from(offset).next()?.record_at(offset);
            let offsets = self.share_states.in_flight(partition, group);
            records.extend(offsets.filter_map(record_at).map(|(_, record)| record.id()));
        }
        records
    }

    fn count_records(self, scope: IndexScope, ranges: &[UnreadRange]) -> u64 {
        let mut index = self.world().unread.get(scope);
        index.refresh(ranges, &Chunked::default(), |_| false);
        index.count()
    }

    /// The logs of the group's dead-letter topic, if the group is a Kafka Streams application that has one.
    pub(super) fn stream_dlq_ranges(self) -> Vec<UnreadRange<'w>> {
        let dlq = self.group().application.stream_dlq();
        self.world().dead_letter_ranges(|name| dlq == Some(name), None)
    }

    /// Returns the filter for a share group's dead letters of this topic. `None` until the topic exists.
    pub(super) fn letters_of_share_group(self, group: &GroupId) -> Option<ShareLetterFilter> {
        Some(ShareLetterFilter::Group {
            topic: self.topic_id()?,
            group: group.clone(),
        })
    }
}
