//! Tracks the recent records of each consumer, and the group's progress in each partition.

use super::{RecordId, grown};
use partitura_engine::base::{Micros, NodeId, Offset};
use partitura_engine::trace::Event;
use smart_default::SmartDefault;
use std::collections::VecDeque;
use std::ops::Range;

/// The consumer, or the consumers of a retry topic, that handled a record.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Handler {
    /// A consumer of the topic, or a member of a share group.
    Node(NodeId),
    /// The consumers of the retry topic with that number, from 1.
    Tier(u8),
}

/// The result of a consumer's handling of a record.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum HandlingOutcome {
    /// Processed for the first time, and in order.
    Done,
    /// The record was processed again, as a duplicate.
    Again,
    /// Processed after a later record about its subject.
    Late,
    /// The record was skipped after a failure.
    Skipped,
}

impl HandlingOutcome {
    pub(super) fn new(is_again: bool, is_late: bool) -> Self {
        match (is_again, is_late) {
            (true, _) => Self::Again,
            (false, true) => Self::Late,
            (false, false) => Self::Done,
        }
    }
}

/// A record that a consumer has processed or skipped.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub struct HandledRecord {
    /// The record's subject and sequence number.
    pub id: RecordId,
    /// The partition that the record was read from.
    pub partition: u16,
    /// When the consumer finished the record.
    pub at_us: Micros,
    /// When the record was sent. Equal to `at_us` if the latency is unknown.
    pub sent_us: Micros,
    pub outcome: HandlingOutcome,
}

impl HandledRecord {
    pub(super) fn new(event: &Event, id: RecordId, partition: u16, latency_us: Micros) -> Self {
        Self {
            id,
            partition,
            at_us: event.at,
            sent_us: event.at.saturating_sub(latency_us),
            outcome: HandlingOutcome::Done,
        }
    }
}

#[derive(Debug, Clone, Default)]
struct HandlerWork {
    last: VecDeque<HandledRecord>,
    /// The number of processed records of each subject, indexed by [`Routes::index_of`](super::Routes::index_of).
    counts: Vec<u64>,
    polled_us: Micros,
}

#[derive(Debug, Clone, Copy, SmartDefault)]
struct PartitionWork {
    position: Option<Offset>,
    #[default(Offset::ZERO)]
    reached: Offset,
    #[default(Offset::ZERO)]
    committed: Offset,
}

/// The recent records and the progress of the shown group, the consumers of its retry topics, and the share
/// groups.
#[derive(Debug, Clone, Default)]
pub struct ConsumerActivity {
    /// The activity of the consumers, the share consumers and the retry topics: three lists, each indexed by number.
    handlers: [Vec<HandlerWork>; 3],
    partitions: Vec<PartitionWork>,
    /// Whether worker threads process the records, possibly out of order.
    pub(super) has_workers: bool,
    /// The offset ranges that workers have not finished although they have finished a later record, with their
    /// partition, oldest first.
    overtaken: VecDeque<(u16, Range<Offset>)>,
}

impl ConsumerActivity {
    /// The number of recent records kept for each consumer.
    pub const LAST: usize = 8;
    /// The maximum number of overtaken offset ranges kept. Transaction markers are never processed, so their offsets
    /// would stay forever.
    const MAX_OVERTAKEN: usize = 2_048;

    /// Returns the most recent records of `handler`, newest first.
    pub fn last(&self, handler: Handler) -> impl Iterator<Item = &HandledRecord> {
        self.find(handler).into_iter().flat_map(|work| work.last.iter().rev())
    }

    /// Returns how many records `handler` has processed for the subject with this [index](super::Routes::index_of).
    pub fn count(&self, handler: Handler, index: usize) -> u64 {
        let counts = self.find(handler).and_then(|work| work.counts.get(index));
        counts.copied().unwrap_or(0)
    }

    /// Returns the position of the last consumer that read the partition, even if it has crashed. `None` before any
    /// consumer has a position, and after an offset reset.
    pub fn position(&self, partition: u16) -> Option<Offset> {
        self.partition(partition).position
    }

    /// Returns the offset after the highest one that the group has consumed. Without workers, reading a lower offset
    /// means reading it again.
    pub fn reached(&self, partition: u16) -> Offset {
        self.partition(partition).reached
    }

    /// Returns when the consumer's `poll()` last returned records, or 0 if it never has.
    pub fn polled_us(&self, consumer: NodeId) -> Micros {
        self.find(Handler::Node(consumer)).map_or(0, |work| work.polled_us)
    }

    pub(super) fn polled(&mut self, consumer: NodeId, at_us: Micros) {
        let (kind, number) = slot_of(Handler::Node(consumer));
        grown(&mut self.handlers[kind], number).polled_us = at_us;
    }

    fn partition(&self, index: u16) -> PartitionWork {
        self.partitions.get(usize::from(index)).copied().unwrap_or_default()
    }

    fn find(&self, handler: Handler) -> Option<&HandlerWork> {
        let (kind, number) = slot_of(handler);
        self.handlers[kind].get(number)
    }

    /// Records that a consumer has finished `offset`. Returns whether the group had already consumed that offset.
    #[inline]
    pub(super) fn pass(&mut self, partition: u16, offset: Offset) -> bool {
        let work = grown(&mut self.partitions, partition.into());
        let reached = work.reached;
        work.position = Some(offset + 1);
        work.reached = reached.max(offset + 1);
        let is_overtaken = self.has_workers && self.pass_out_of_order(partition, offset, reached);
        offset < reached && !is_overtaken
    }

    /// Records the unfinished offsets that `offset` overtakes. Returns whether `offset` had itself been overtaken.
    ///
    /// A worker has just finished `offset`. `reached` is the offset after the highest one that was finished before.
    fn pass_out_of_order(&mut self, partition: u16, offset: Offset, reached: Offset) -> bool {
        let has_offset = |(own, offsets): &(u16, Range<Offset>)| *own == partition && offsets.contains(&offset);
        let index = if offset < reached {
            self.overtaken.iter().rposition(has_offset)
        } else {
            None
        };
        let containing = index.and_then(|index| self.overtaken.remove(index));
        // An overtaken offset splits its range in two. Any other one leaves a gap between `reached` and itself.
        let unfinished = match &containing {
            Some((_, offsets)) => [offsets.start..offset, offset + 1..offsets.end],
            None => [reached..offset, Offset::ZERO..Offset::ZERO],
        };
        let unfinished = unfinished.into_iter().filter(|offsets| !offsets.is_empty());
        self.overtaken.extend(unfinished.map(|offsets| (partition, offsets)));
        self.overtaken
            .drain(..self.overtaken.len().saturating_sub(Self::MAX_OVERTAKEN));
        containing.is_some()
    }

    /// Records a committed offset. A commit that goes backwards is an offset reset, so it clears the last position.
    pub(super) fn commit(&mut self, partition: u16, offset: Offset) {
        let work = grown(&mut self.partitions, partition.into());
        if offset < std::mem::replace(&mut work.committed, offset) {
            work.position = None;
        }
    }

    /// Records that a consumer's position was set to `offset`.
    pub(super) fn move_to(&mut self, partition: u16, offset: Offset) {
        grown(&mut self.partitions, partition.into()).position = Some(offset);
    }

    #[inline]
    pub(super) fn add(&mut self, handler: Handler, record: HandledRecord, subject_index: Option<usize>) {
        let (kind, number) = slot_of(handler);
        let work = grown(&mut self.handlers[kind], number);
        if work.last.len() == Self::LAST {
            work.last.pop_front();
        }
        work.last.push_back(record);
        if record.outcome != HandlingOutcome::Skipped
            && let Some(index) = subject_index
        {
            *grown(&mut work.counts, index) += 1;
        }
    }
}

/// Returns the list of `handler` in [`ConsumerActivity::handlers`], and its index in that list.
fn slot_of(handler: Handler) -> (usize, usize) {
    match handler {
        Handler::Node(NodeId::ShareConsumer(number)) => (1, number.into()),
        Handler::Node(node) => (0, node.number().into()),
        Handler::Tier(tier) => (2, tier.into()),
    }
}
