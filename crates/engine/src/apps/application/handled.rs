//! The records that a group has handled, by partition. A record that the group has passed without handling
//! it is never read.

use crate::base::{Intervals, LeaderEpoch, Offset, PartitionId, RecordSet, ShortMap, TopicId};
use crate::log::{Log, Record};
use std::iter::Sum;
use std::ops::Range;

/// Handled records by partition: processed, skipped on purpose, or sent to another topic.
#[derive(Debug, Clone, Default)]
pub(crate) struct Handled {
    partitions: ShortMap<PartitionId, Lane>,
    /// By the topic that they came from: the records that were skipped on purpose.
    skipped: ShortMap<TopicId, RecordSet>,
    /// By the topic that they came from: the records that were sent to a retry topic, to the DLQ, or back.
    sent_on: ShortMap<TopicId, RecordSet>,
}

#[derive(Debug, Clone, Default)]
struct Lane {
    /// The offset of the group's last `auto.offset.reset`.
    reset_to: Offset,
    done: Intervals,
    /// For each leader epoch: the offsets from its first to its last handled record.
    epochs: ShortMap<LeaderEpoch, Range<Offset>>,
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
        let span = lane.epochs.or_default(epoch);
        let start = if span.is_empty() {
            offsets.start
        } else {
            offsets.start.min(span.start)
        };
        *span = start..offsets.end.max(span.end);
    }

    /// Notes that the record with this leader epoch and offset was skipped on purpose.
    pub(crate) fn skip(&mut self, partition: PartitionId, (epoch, offset): (LeaderEpoch, Offset), record: &Record) {
        self.processed(partition, epoch, offset..offset + 1);
        self.skipped
            .or_default(partition.topic)
            .insert(record.subject, record.sequence);
    }

    /// Notes that the record with this leader epoch and offset was sent to another topic.
    pub(crate) fn send_on(&mut self, partition: PartitionId, (epoch, offset): (LeaderEpoch, Offset), record: &Record) {
        self.processed(partition, epoch, offset..offset + 1);
        self.sent_on
            .or_default(partition.topic)
            .insert(record.subject, record.sequence);
    }

    /// The records of a topic that were skipped on purpose.
    pub(crate) fn skipped(&self, topic: TopicId) -> Option<&RecordSet> {
        self.skipped.get(&topic)
    }

    /// The records of a topic that were sent to another topic.
    pub(crate) fn sent_on(&self, topic: TopicId) -> Option<&RecordSet> {
        self.sent_on.get(&topic)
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

    /// The offsets at which the group has handled records that this log does not have, for example after an unclean
    /// election. Other records can be there now.
    pub(crate) fn reused(&self, partition: PartitionId, log: &Log) -> impl Iterator<Item = Range<Offset>> {
        let lane = self.partitions.get(&partition);
        let epochs = lane.into_iter().flat_map(|lane| lane.epochs.iter());
        let lost = epochs.filter_map(|(epoch, span)| {
            let in_log = log.end_offset_for(*epoch)?;
            // If the log lacks the whole epoch, it answers with the end of an earlier one, which can be longer there.
            let start = if in_log.epoch == *epoch {
                in_log.end_offset
            } else {
                in_log.end_offset.min(span.start)
            };
            Some(start..span.end)
        });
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
