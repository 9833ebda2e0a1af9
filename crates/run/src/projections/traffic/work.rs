//! What each consumer has done last, how fast it works, and how far the group has come in each partition.

use super::meter::Meter;
use super::{RecordId, grown};
use partitura_engine::base::{Micros, NodeId, Offset};
use partitura_engine::trace::Event;
use std::collections::VecDeque;
use std::ops::Range;

/// Who has handled a record.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Handler {
    /// A consumer of the topic, or a member of a share group.
    Node(NodeId),
    /// The consumers of the retry topic with that number, from 1.
    Tier(u8),
}

/// How a consumer was done with a record.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Outcome {
    /// Processed for the first time, and in order.
    Done,
    /// Processed once more.
    Again,
    /// Processed after a later record about its subject.
    Late,
    /// Given up after a failure.
    Skipped,
}

impl Outcome {
    pub(super) fn new(is_again: bool, is_late: bool) -> Self {
        match (is_again, is_late) {
            (true, _) => Self::Again,
            (false, true) => Self::Late,
            (false, false) => Self::Done,
        }
    }
}

/// A record that a consumer is done with.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct HandledRecord {
    /// The record's subject and its number.
    pub id: RecordId,
    /// The partition that it was read from.
    pub partition: u16,
    /// When the consumer was done.
    pub at_us: Micros,
    /// When it was sent; `at_us` if the event does not say.
    pub sent_us: Micros,
    /// How the consumer was done.
    pub outcome: Outcome,
}

impl HandledRecord {
    pub(super) fn new(event: &Event, id: RecordId, partition: u16, latency_us: Micros) -> Self {
        Self {
            id,
            partition,
            at_us: event.at,
            sent_us: event.at.saturating_sub(latency_us),
            outcome: Outcome::Done,
        }
    }
}

#[derive(Debug, Clone, Default)]
struct HandlerWork {
    last: VecDeque<HandledRecord>,
    meter: Meter<600>,
    /// By [`Routes::place_of`](super::Routes::place_of).
    counts: Vec<u64>,
    polled_us: Micros,
}

#[derive(Debug, Clone, Copy, Default)]
struct PartitionWork {
    meter: Meter<600>,
    position: Option<Offset>,
    reached: Offset,
    skipped: u64,
    committed: Offset,
}

/// The work of the shown group, of its retry topics, and of the share groups.
#[derive(Debug, Clone, Default)]
pub struct Work {
    /// Consumers, share consumers and retry topics, each by its number.
    handlers: [Vec<HandlerWork>; 3],
    partitions: Vec<PartitionWork>,
    /// Whether workers process the records, in any order.
    pub(super) has_workers: bool,
    /// With workers: the offsets of each partition that a later record has overtaken, the oldest first.
    overtaken: VecDeque<(u16, Range<Offset>)>,
}

impl Work {
    /// Records that are kept for each consumer.
    pub const LAST: usize = 8;
    /// The offsets of markers are never processed, so old ones must be forgotten.
    const MAX_OVERTAKEN: usize = 2_048;

    /// Its last records, the newest first.
    pub fn last(&self, handler: Handler) -> impl Iterator<Item = &HandledRecord> {
        self.find(handler).into_iter().flat_map(|work| work.last.iter().rev())
    }

    /// The records that it handles in a second of virtual time.
    pub fn per_s(&self, handler: Handler, now: Micros) -> f64 {
        self.find(handler).map_or(0.0, |work| work.meter.per_s(now))
    }

    /// How many records it has processed about the subject with that [place](super::Routes::place_of).
    pub fn count(&self, handler: Handler, index: usize) -> u64 {
        let counts = self.find(handler).and_then(|work| work.counts.get(index));
        counts.copied().unwrap_or(0)
    }

    /// The records of that partition that the group handles in a second of virtual time.
    pub fn out_per_s(&self, partition: u16, now: Micros) -> f64 {
        self.partition(partition).meter.per_s(now)
    }

    /// The next offset of the last consumer that has read the partition. It stays after that consumer has crashed.
    pub fn position(&self, partition: u16) -> Option<Offset> {
        self.partition(partition).position
    }

    /// The group has been past all offsets below this one. Without workers, a record there that is read now is read again.
    pub fn reached(&self, partition: u16) -> Offset {
        self.partition(partition).reached
    }

    /// Records of that partition that the group has never processed, because a commit or a seek has put it behind them.
    pub fn skipped(&self, partition: u16) -> u64 {
        self.partition(partition).skipped
    }

    /// When its `poll()` has last returned records.
    pub fn polled_us(&self, consumer: NodeId) -> Micros {
        self.find(Handler::Node(consumer)).map_or(0, |work| work.polled_us)
    }

    pub(super) fn polled(&mut self, consumer: NodeId, at_us: Micros) {
        let (kind, number) = place(Handler::Node(consumer));
        grown(&mut self.handlers[kind], number).polled_us = at_us;
    }

    fn partition(&self, index: u16) -> PartitionWork {
        self.partitions.get(usize::from(index)).copied().unwrap_or_default()
    }

    fn find(&self, handler: Handler) -> Option<&HandlerWork> {
        let (kind, number) = place(handler);
        self.handlers[kind].get(number)
    }

    /// A consumer is past that offset. Returns whether one was there before.
    #[inline]
    pub(super) fn pass(&mut self, partition: u16, offset: Offset) -> bool {
        let work = grown(&mut self.partitions, partition.into());
        let reached = work.reached;
        (work.position, work.reached) = (Some(offset + 1), reached.max(offset + 1));
        let is_overtaken = self.has_workers && self.pass_out_of_order(partition, offset, reached);
        offset < reached && !is_overtaken
    }

    /// Notes the offsets that this one overtakes. Returns whether it was overtaken itself.
    fn pass_out_of_order(&mut self, partition: u16, offset: Offset, reached: Offset) -> bool {
        let has_it = |(own, offsets): &(u16, Range<Offset>)| *own == partition && offsets.contains(&offset);
        let index = (offset < reached)
            .then(|| self.overtaken.iter().rposition(has_it))
            .flatten();
        let around = index.and_then(|index| self.overtaken.remove(index));
        let left = match &around {
            Some((_, offsets)) => [offsets.start..offset, offset + 1..offsets.end],
            None => [reached..offset, 0..0],
        };
        let left = left.into_iter().filter(|offsets| !offsets.is_empty());
        self.overtaken.extend(left.map(|offsets| (partition, offsets)));
        self.overtaken
            .drain(..self.overtaken.len().saturating_sub(Self::MAX_OVERTAKEN));
        around.is_some()
    }

    /// An offset that goes back was reset, and the last position says nothing any more.
    pub(super) fn commit(&mut self, partition: u16, offset: Offset) {
        let work = grown(&mut self.partitions, partition.into());
        if offset < std::mem::replace(&mut work.committed, offset) {
            work.position = None;
        }
    }

    pub(super) fn move_to(&mut self, partition: u16, offset: Offset) {
        let work = grown(&mut self.partitions, partition.into());
        match work.position {
            // It reads everything again.
            _ if offset == 0 => work.skipped = 0,
            Some(position) if position < offset => work.skipped += offset.saturating_sub(work.reached.max(position)),
            _ => {}
        }
        work.position = Some(offset);
    }

    /// Counts a record for the rates, whatever has become of it.
    #[inline]
    pub(super) fn count_work(&mut self, handler: Handler, partition: u16, at_us: Micros) {
        if matches!(handler, Handler::Node(NodeId::Consumer(_))) {
            grown(&mut self.partitions, partition.into()).meter.add(at_us);
        }
        let (kind, number) = place(handler);
        grown(&mut self.handlers[kind], number).meter.add(at_us);
    }

    #[inline]
    pub(super) fn add(&mut self, handler: Handler, record: HandledRecord, subject_place: Option<usize>) {
        self.count_work(handler, record.partition, record.at_us);
        let (kind, number) = place(handler);
        let work = &mut self.handlers[kind][number];
        if work.last.len() == Self::LAST {
            work.last.pop_front();
        }
        work.last.push_back(record);
        if let Some(place) = subject_place.filter(|_| record.outcome != Outcome::Skipped) {
            *grown(&mut work.counts, place) += 1;
        }
    }
}

fn place(handler: Handler) -> (usize, usize) {
    match handler {
        Handler::Node(NodeId::ShareConsumer(number)) => (1, number.into()),
        Handler::Node(node) => (0, node.number().into()),
        Handler::Tier(tier) => (2, tier.into()),
    }
}
