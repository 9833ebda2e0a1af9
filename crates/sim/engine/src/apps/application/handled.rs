//! Tracks which records a group has handled in each partition. A record that the group has moved past without handling
//! it counts as never read.

use crate::base::{Chunked, Intervals, LeaderEpoch, Offset, PartitionId, RecordId, RecordSet, ShortMap, TopicId};
use crate::log::{Log, Record};
use smart_default::SmartDefault;
use std::iter::Sum;
use std::ops::Range;

/// The records that a group has handled in each partition: processed, skipped on purpose, or forwarded to another
/// topic.
#[derive(Debug, Clone, Default)]
pub(crate) struct HandledRecords {
    partitions: ShortMap<PartitionId, HandledPartition>,
    /// The records that were skipped on purpose, by source topic.
    skipped: ShortMap<TopicId, RecordSet>,
    /// The records that were forwarded to a retry topic or the DLQ, or were redriven, by source topic.
    sent_on: ShortMap<TopicId, RecordSet>,
    /// Lists a record when it is first forwarded, and again when it is finished. This lets the search for lost records
    /// look only at what has changed.
    changes: Chunked<RecordId>,
}

#[derive(Debug, Clone, SmartDefault)]
struct HandledPartition {
    /// The offset that the group's last `auto.offset.reset` moved it to.
    #[default(Offset::ZERO)]
    reset_to: Offset,
    done: Intervals,
    /// The offset range from the first to the last handled record of each leader epoch.
    epochs: ShortMap<LeaderEpoch, Range<Offset>>,
}

/// Counts of the records that a group has moved past without reading them.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct NeverRead {
    /// The total number of records that were never read.
    pub records: u64,
    /// The number of unread records that `auto.offset.reset` skipped. The rest were committed before they were
    /// processed, or skipped by a seek or an offset reset.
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

impl HandledRecords {
    /// Records an `auto.offset.reset`.
    pub(crate) fn reset(&mut self, partition: PartitionId, to: Offset) {
        self.partitions.or_default(partition).reset_to = to;
    }

    /// Returns the offset at which the group starts while it has no committed offset: the target of its last
    /// `auto.offset.reset`, or 0.
    pub(crate) fn reset_to(&self, partition: PartitionId) -> Offset {
        self.partitions
            .get(&partition)
            .map_or(Offset::ZERO, |handled| handled.reset_to)
    }

    /// Marks a range of offsets as handled. `epoch` is the leader epoch in which their records were appended.
    pub(crate) fn processed(&mut self, partition: PartitionId, epoch: LeaderEpoch, offsets: Range<Offset>) {
        let handled = self.partitions.or_default(partition);
        handled.done.add(narrow(offsets.start)..narrow(offsets.end));
        let span = handled.epochs.or_insert_with(epoch, || offsets.clone());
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
        self.finish(std::slice::from_ref(record));
        self.skipped
            .or_default(partition.topic)
            .insert(record.subject, record.sequence);
    }

    /// Notes that the record with this leader epoch and offset was forwarded to another topic.
    pub(crate) fn send_on(&mut self, partition: PartitionId, (epoch, offset): (LeaderEpoch, Offset), record: &Record) {
        self.processed(partition, epoch, offset..offset + 1);
        if !self.has_forwarded(record.id()) {
            self.changes.push(record.id());
        }
        self.sent_on
            .or_default(partition.topic)
            .insert(record.subject, record.sequence);
    }

    /// Notes that these records were processed or skipped.
    #[inline]
    pub(crate) fn finish(&mut self, records: &[Record]) {
        if self.sent_on.is_empty() {
            return;
        }
        for record in records {
            if self.has_forwarded(record.id()) {
                self.changes.push(record.id());
            }
        }
    }

    pub(crate) fn changes(&self) -> &Chunked<RecordId> {
        &self.changes
    }

    /// Whether the record was ever forwarded. Only a group with a single topic forwards records.
    pub(crate) fn has_forwarded(&self, (subject, sequence): RecordId) -> bool {
        self.sent_on.values().any(|set| set.contains(subject, sequence))
    }

    /// The records that were skipped on purpose, with the topic in which that happened.
    pub(crate) fn all_skipped(&self) -> impl Iterator<Item = (&TopicId, &RecordSet)> {
        self.skipped.iter()
    }

    /// The records of a topic that were skipped on purpose.
    pub(crate) fn skipped(&self, topic: TopicId) -> Option<&RecordSet> {
        self.skipped.get(&topic)
    }

    /// The records of a topic that were forwarded to a retry topic or the DLQ, or were redriven.
    pub(crate) fn sent_on(&self, topic: TopicId) -> Option<&RecordSet> {
        self.sent_on.get(&topic)
    }

    /// Whether the group has handled this offset.
    pub(crate) fn has(&self, partition: PartitionId, offset: Offset) -> bool {
        let handled = self.partitions.get(&partition);
        handled.is_some_and(|handled| handled.done.contains(narrow(offset)))
    }

    /// The offsets before `next` that the group has not handled, ascending.
    pub(crate) fn gaps(&self, partition: PartitionId, next: Offset) -> Vec<Range<Offset>> {
        let mut all = Intervals::default();
        let none = Intervals::default();
        all.add(0..narrow(next));
        let done = self.partitions.get(&partition).map_or(&none, |handled| &handled.done);
        all.without(done)
            .map(|gap| Offset(gap.start.into())..Offset(gap.end.into()))
            .collect()
    }

    /// Returns the offset ranges at which the group has handled records that `log` does not have, for example after an
    /// unclean election. Other records can be there now.
    pub(crate) fn reused(&self, partition: PartitionId, log: &Log) -> impl Iterator<Item = Range<Offset>> {
        let handled = self.partitions.get(&partition);
        let epochs = handled.into_iter().flat_map(|handled| handled.epochs.iter());
        // `span` covers the offsets that the group has handled in a leader epoch. Those beyond the end of that epoch in
        // the log were truncated.
        let lost = epochs.filter_map(|(epoch, span)| {
            let in_log = log.end_offset_for(*epoch)?;
            // If the log lacks the whole epoch, `end_offset_for` returns the end of an earlier epoch, which can be
            // longer in this log.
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

/// Converts an offset to `u32`. All offsets of a run fit into 32 bits.
pub(super) fn narrow(offset: Offset) -> u32 {
    u32::try_from(offset.0).unwrap_or(u32::MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn offsets_passed_without_handling_are_gaps() {
        let partition = TopicId(0).partition_at(1);
        let mut handled = HandledRecords::default();
        assert!(handled.gaps(partition, Offset::ZERO).is_empty(), "it has not begun");
        handled.processed(partition, 0, Offset(3)..Offset(6));
        handled.processed(partition, 0, Offset(8)..Offset(10));
        assert_eq!(
            handled.gaps(partition, Offset(9)),
            [Offset(0)..Offset(3), Offset(6)..Offset(8)]
        );
        assert!(
            handled.gaps(partition, Offset::ZERO).is_empty(),
            "it reads everything again"
        );
        handled.processed(partition, 0, Offset::ZERO..Offset(12));
        assert!(handled.gaps(partition, Offset(12)).is_empty());
    }
}
