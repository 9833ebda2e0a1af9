//! Events, and the trace that keeps the latest of them.

use super::latest::RingBuffer;
use super::statistics::Statistics;
use super::{Counters, Fact, Groups, digest::Digest};
use crate::base::{EventId, Micros, NodeId};
use std::ops::Range;

/// An event: a fact, with its time, its node and its cause.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
#[allow(missing_docs)] // Plain data.
pub struct Event {
    /// Number of the event, from 1.
    pub id: EventId,
    /// Virtual time of the event.
    pub at: Micros,
    /// The node that the fact concerns.
    pub node: NodeId,
    /// The event that caused this one; 0 for none.
    pub cause: EventId,
    pub fact: Fact,
}

/// The events of a run, and the sums over them. Counters and digest cover the whole run. Of the events, only the latest
/// are kept, up to a limit, so that a long run does not fill the memory.
#[derive(Debug, Clone)]
pub struct Trace {
    events: RingBuffer<Event>,
    next: EventId,
    digest: Digest,
    counters: Counters,
    pub(crate) statistics: Statistics,
    pub(crate) groups: Groups,
}

/// The retained events of a trace, while they are temporarily taken out of it.
pub(crate) struct Events(RingBuffer<Event>);

impl Trace {
    /// An empty trace that keeps the last `limit` events.
    #[must_use]
    pub fn new(limit: usize) -> Self {
        Self {
            events: RingBuffer::new(limit),
            next: 1,
            digest: Digest::default(),
            counters: Counters::default(),
            statistics: Statistics::default(),
            groups: Groups::default(),
        }
    }

    /// Adds an event, and returns its number.
    #[inline]
    pub fn record(&mut self, at: Micros, node: NodeId, cause: EventId, fact: Fact) -> EventId {
        let event = Event {
            id: self.next,
            at,
            node,
            cause,
            fact,
        };
        self.keep(&event);
        event.id
    }

    /// [`Trace::record`] as a copy in its caller, for the two facts that occur once per record. The compiler knows the
    /// fact there, and leaves out the sums that it does not affect.
    #[inline(always)]
    pub(crate) fn record_inlined(&mut self, at: Micros, node: NodeId, cause: EventId, fact: Fact) -> EventId {
        let event = Event {
            id: self.next,
            at,
            node,
            cause,
            fact,
        };
        self.keep_inlined(&event);
        event.id
    }

    #[inline(never)]
    fn keep(&mut self, event: &Event) {
        self.keep_inlined(event);
    }

    /// Stores the event, and updates the digest and all sums.
    #[inline(always)]
    fn keep_inlined(&mut self, event: &Event) {
        self.next += 1;
        self.digest.add(event);
        self.counters.add(event);
        self.groups.add(event);
        self.statistics.add(event);
        self.events.push(*event);
    }

    /// Number of events so far.
    #[must_use]
    pub fn count(&self) -> u64 {
        self.next - 1
    }

    /// A digest of the whole trace. Equal digests mean equal runs.
    #[must_use]
    pub fn digest(&self) -> u64 {
        self.digest.value()
    }

    /// Sums over the whole run.
    #[must_use]
    pub fn counters(&self) -> &Counters {
        &self.counters
    }

    /// The histories of the groups.
    #[must_use]
    pub fn groups(&self) -> &Groups {
        &self.groups
    }

    /// Number of the oldest event that is kept, or of the next event if none is.
    fn first(&self) -> EventId {
        self.next - self.events.len() as EventId
    }

    /// The ids of the events that the trace has capacity for but lacks, because the run has continued from a keyframe.
    /// `None` if no event is missing.
    #[must_use]
    pub fn missing(&self) -> Option<Range<EventId>> {
        let oldest = self.next.saturating_sub(self.events.limit() as EventId).max(1);
        let first = self.first();
        (oldest < first).then_some(oldest..first)
    }

    /// Takes the events out, and leaves a copy of the last `keep`.
    pub(crate) fn take_events(&mut self, keep: usize) -> Events {
        let mut last = RingBuffer::new(self.events.limit());
        let newest = self.events.from(self.events.len().saturating_sub(keep));
        newest.for_each(|event| last.push(*event));
        Events(std::mem::replace(&mut self.events, last))
    }

    pub(crate) fn put_events(&mut self, events: Events) {
        self.events = events.0;
    }

    /// Prepends the older events of `earlier`, a trace of the same run, to the retained events.
    pub(crate) fn prepend_events(&mut self, earlier: Self) {
        let older = earlier.before(self.first()).count();
        let mut all = earlier.events;
        all.truncate(older);
        self.since(0).for_each(|event| all.push(*event));
        self.events = all;
    }

    /// The event with this number, if it is still kept.
    #[must_use]
    pub fn get(&self, id: EventId) -> Option<&Event> {
        self.events.get(usize::try_from(id.checked_sub(self.first())?).ok()?)
    }

    /// The kept events after `id`, the oldest first.
    pub fn since(&self, id: EventId) -> impl DoubleEndedIterator<Item = &Event> {
        let skip = (id + 1).saturating_sub(self.first());
        self.events.from(usize::try_from(skip).unwrap_or(usize::MAX))
    }

    /// The kept events before `id`, the oldest first.
    pub fn before(&self, id: EventId) -> impl DoubleEndedIterator<Item = &Event> {
        let count = id.saturating_sub(self.first());
        self.events.until(usize::try_from(count).unwrap_or(usize::MAX))
    }

    /// An event and its chain of causes, as far as they are kept.
    #[must_use]
    pub fn chain(&self, id: EventId) -> Vec<Event> {
        let mut chain = Vec::new();
        let mut next = self.get(id);
        while let Some(event) = next {
            chain.push(*event);
            next = self.get(event.cause);
        }
        chain
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_limit_drops_the_oldest_events_but_not_the_sums() {
        let mut trace = Trace::new(3);
        let mut cause = 0;
        for at in 0..5 {
            cause = trace.record(at, NodeId::User, cause, Fact::BrokerStarted);
        }
        assert_eq!(trace.count(), 5);
        assert_eq!(trace.since(0).map(|e| e.id).collect::<Vec<_>>(), [3, 4, 5]);
        assert_eq!(trace.since(4).map(|e| e.id).collect::<Vec<_>>(), [5]);
        assert_eq!(trace.before(5).map(|e| e.id).collect::<Vec<_>>(), [3, 4]);
        assert_eq!(trace.before(2).count(), 0);
        assert_eq!(trace.chain(5).iter().map(|e| e.id).collect::<Vec<_>>(), [5, 4, 3]);
        assert!(trace.get(2).is_none());
    }
}
