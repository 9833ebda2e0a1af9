//! The records that a group has handled, by partition. A record that the group has passed without handling
//! it is never read.

use crate::base::{Intervals, Offset, PartitionId, ShortMap};
use std::iter::Sum;
use std::ops::Range;

/// Handled records by partition: processed, skipped on purpose, or sent to another topic.
#[derive(Debug, Clone, Default)]
pub struct Handled {
    partitions: ShortMap<PartitionId, Lane>,
}

#[derive(Debug, Clone, Default)]
struct Lane {
    /// The offset of the group's last `auto.offset.reset`.
    reset_to: Offset,
    done: Intervals,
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
    pub fn reset(&mut self, partition: PartitionId, to: Offset) {
        self.partitions.or_default(partition).reset_to = to;
    }

    /// Where the group starts while it has no committed offset.
    pub fn reset_to(&self, partition: PartitionId) -> Offset {
        self.partitions.get(&partition).map_or(0, |lane| lane.reset_to)
    }

    /// Records a range of handled records.
    pub fn done(&mut self, partition: PartitionId, offsets: Range<Offset>) {
        let range = narrow(offsets.start)..narrow(offsets.end);
        self.partitions.or_default(partition).done.add(range);
    }

    /// The records from `start` to `next` that the group has not handled. `next` is the next offset that it would read.
    pub fn never_read(&self, partition: PartitionId, start: Offset, next: Offset) -> NeverRead {
        let Some(lane) = self.partitions.get(&partition) else {
            return NeverRead {
                records: next.saturating_sub(start),
                skipped_by_reset: 0,
            };
        };
        let left_out = |to: Offset| {
            let within = narrow(start)..narrow(to).max(narrow(start));
            let done = lane.done.common(&within).map(|part| u64::from(part.end - part.start));
            u64::from(within.end - within.start) - done.sum::<u64>()
        };
        NeverRead {
            records: left_out(next),
            skipped_by_reset: left_out(next.min(lane.reset_to)),
        }
    }
}

/// Offsets of a run fit into 32 bits.
fn narrow(offset: Offset) -> u32 {
    u32::try_from(offset).unwrap_or(u32::MAX)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::TopicId;

    #[test]
    fn records_passed_without_handling_are_never_read() {
        let partition = TopicId(0).partition_at(1);
        let mut handled = Handled::default();
        let never_read = |handled: &Handled, next| {
            let never = handled.never_read(partition, 0, next);
            (never.records, never.skipped_by_reset)
        };
        assert_eq!(never_read(&handled, 0), (0, 0), "it has not begun");
        handled.reset(partition, 3);
        assert_eq!(never_read(&handled, 3), (3, 3));
        handled.done(partition, 3..6);
        handled.done(partition, 8..10);
        assert_eq!(never_read(&handled, 6), (3, 3));
        assert_eq!(never_read(&handled, 9), (5, 3));
        assert_eq!(never_read(&handled, 0), (0, 0), "it reads everything again");
        handled.done(partition, 0..12);
        assert_eq!(never_read(&handled, 12), (0, 0));
    }
}
