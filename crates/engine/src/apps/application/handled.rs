//! The records that a group has handled, by partition. A record that the group has passed without handling
//! it is never read.

use super::Sink;
use crate::base::{Intervals, LeaderEpoch, Offset, PartitionId, ShortMap, TopicId};
use crate::log::{Log, Record};
use std::iter::Sum;
use std::ops::Range;

/// Handled records by partition: processed, skipped on purpose, or sent to another topic.
#[derive(Debug, Clone, Default)]
pub(crate) struct Handled {
    partitions: ShortMap<PartitionId, Lane>,
    /// By the topic that they came from: the records that were skipped on purpose, or sent to another topic.
    passed_on: ShortMap<TopicId, Sink>,
}

#[derive(Debug, Clone, Default)]
struct Lane {
    /// The offset of the group's last `auto.offset.reset`.
    reset_to: Offset,
    done: Intervals,
    /// For each leader epoch: the offset after its last processed record.
    epochs: ShortMap<LeaderEpoch, Offset>,
}

/// Records of a partition that a group has passed without reading them.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct NeverRead {
    /// Number of such records.
    pub records: u64,
    /// Records skipped by `auto.offset.reset`. The others were committed before they were processed, or a seek or an
    /// offset reset skipped them.
    pub skipped_by_reset: u64,
}

impl Sum for NeverRead {
    fn sum<I: Iterator<Item = Self>>(all: I) -> Self {
        all.fold(Self::default(), |sum, more| Self {
            records: sum.records + more.records,
            skipped_by_reset: sum.skipped_by_reset + more.skipped_by_reset,
        })
    }
}

impl Handled {
    /// Records an `auto.offset.reset`.
    pub(crate) fn reset(&mut self, partition: PartitionId, to: Offset) {
        self.partitions.or_default(partition).reset_to = to;
    }

    /// Where the group starts while it has no committed offset.
    pub(crate) fn reset_to(&self, partition: PartitionId) -> Offset {
        self.partitions.get(&partition).map_or(0, |lane| lane.reset_to)
    }

    /// Records a range of handled records.
    pub(crate) fn done(&mut self, partition: PartitionId, offsets: Range<Offset>) {
        let range = narrow(offsets.start)..narrow(offsets.end);
        self.partitions.or_default(partition).done.add(range);
    }

    /// Records a range of processed records, which were appended in this leader epoch.
    pub(crate) fn processed(&mut self, partition: PartitionId, epoch: LeaderEpoch, offsets: Range<Offset>) {
        let lane = self.partitions.or_default(partition);
        lane.done.add(narrow(offsets.start)..narrow(offsets.end));
        let end = lane.epochs.or_default(epoch);
        *end = offsets.end.max(*end);
    }

    /// Records that a record was skipped on purpose, or sent to another topic.
    pub(crate) fn pass_on(&mut self, partition: PartitionId, offset: Offset, record: &Record) {
        self.done(partition, offset..offset + 1);
        let passed_on = self.passed_on.or_default(partition.topic);
        passed_on.apply(record.subject, record.sequence, true);
    }

    /// The records of a topic that were skipped on purpose, or sent to another topic.
    pub(crate) fn passed_on(&self, topic: TopicId) -> Option<&Sink> {
        self.passed_on.get(&topic)
    }

    /// Whether the group has handled this offset.
    pub(crate) fn has(&self, partition: PartitionId, offset: Offset) -> bool {
        let lane = self.partitions.get(&partition);
        lane.is_some_and(|lane| lane.done.contains(narrow(offset)))
    }

    /// The offsets before `next` that the group has not handled, ascending.
    pub(crate) fn gaps(&self, partition: PartitionId, next: Offset) -> Vec<Range<Offset>> {
        let (mut all, none) = (Intervals::default(), Intervals::default());
        all.add(0..narrow(next));
        let done = self.partitions.get(&partition).map_or(&none, |lane| &lane.done);
        all.without(done).map(|gap| gap.start.into()..gap.end.into()).collect()
    }

    /// The offsets at which the group has processed records that this log does not have, for example after an unclean
    /// election. Other records can be there now.
    pub(crate) fn reused(&self, partition: PartitionId, log: &Log) -> impl Iterator<Item = Range<Offset>> {
        let epochs = self
            .partitions
            .get(&partition)
            .into_iter()
            .flat_map(|lane| lane.epochs.iter());
        let lost = epochs.filter_map(|(epoch, end)| Some(log.end_offset_for(*epoch)?.end_offset..*end));
        lost.filter(|offsets| !offsets.is_empty())
    }
}

/// Offsets of a run fit into 32 bits.
fn narrow(offset: Offset) -> u32 {
    u32::try_from(offset).unwrap_or(u32::MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn offsets_passed_without_handling_are_gaps() {
        let partition = TopicId(0).partition_at(1);
        let mut handled = Handled::default();
        assert!(handled.gaps(partition, 0).is_empty(), "it has not begun");
        handled.done(partition, 3..6);
        handled.processed(partition, 0, 8..10);
        assert_eq!(handled.gaps(partition, 9), [0..3, 6..8]);
        assert!(handled.gaps(partition, 0).is_empty(), "it reads everything again");
        handled.done(partition, 0..12);
        assert!(handled.gaps(partition, 12).is_empty());
    }
}
