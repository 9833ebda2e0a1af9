//! The event queue, ordered by time and then by sequence.

use super::network::link::Parcel;
use super::processes::Incarnation;
use crate::base::{EventId, Micros, NodeId, TopicIndex};
use crate::local_call::LocalCall;
use crate::node::Timer;
use crate::sim::Command;
use crate::sim::control::admin::ControllerCall;
use std::cmp::Reverse;
use std::collections::BinaryHeap;

/// An event in the queue.
#[derive(Debug, Clone)]
pub(crate) enum QueuedEvent {
    /// A message arrives.
    Message(Parcel),
    /// A timer expires.
    Timer {
        node: NodeId,
        timer: Timer,
        cause: EventId,
        /// The incarnation in which the node set the timer.
        incarnation: Incarnation,
    },
    /// A node passes data to another node of the same process.
    LocalCall {
        to: NodeId,
        local_call: Box<LocalCall>,
        cause: EventId,
        /// The incarnation of the receiver. The sender starts and dies with it, because they share the process.
        incarnation: Incarnation,
    },
    /// A node starts.
    Start { node: NodeId, cause: EventId },
    /// A process that was told to stop restarts with this Kafka version, if it has ended.
    Restart {
        node: NodeId,
        version: crate::wire::KafkaVersion,
        cause: EventId,
    },
    /// A command of the scenario, or of a replayed run.
    Command(Box<Command>),
    /// A command that was given earlier, and had to wait. Holding the script does not cancel it.
    RepeatedCommand(Box<Command>),
    /// The producers of the topic with this index start, or a burst of its workload begins or ends.
    Rate(TopicIndex),
    /// An administrator retries a request for which there was no active controller.
    Admin(Box<ControllerCall>),
    /// A task of the operations around the cluster is due.
    Task(crate::sim::apps::operations::ScheduledTask),
}

/// The timer for the next record of a producer's application ([`AppTimer::Arrival`](crate::node::AppTimer::Arrival)).
#[derive(Debug, Clone, Copy)]
pub(in crate::sim) struct Arrival {
    pub(in crate::sim) position: QueuePosition,
    pub(in crate::sim) producer: u8,
    pub(in crate::sim) schedule: u32,
    pub(in crate::sim) cause: EventId,
}

/// The event queue. Events with the same time keep the order in which they were added. The heap moves only small keys;
/// the events stay in their slots.
#[derive(Debug, Clone, Default)]
pub(crate) struct Queue {
    /// The timers for the producers' next records, sorted with the earliest last: one for each producer, and a few
    /// stale ones. Most events are such arrivals, and a short list is faster for them than the heap.
    arrivals: Vec<Arrival>,
    heap: BinaryHeap<Reverse<QueuePosition>>,
    slots: Vec<Option<QueuedEvent>>,
    free: Vec<u32>,
    sequence: u64,
}

/// A position in the queue: time, sequence and slot in one number, which doubles the speed of comparisons in the heap.
/// 64 bits for the time, 40 for the sequence (10^12 events), and 24 for the slot (16 million events in the queue at
/// once).
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::sim) struct QueuePosition(u128);

impl QueuePosition {
    const SEQUENCE_BITS: u32 = 40;
    const SLOT_BITS: u32 = 24;

    fn new(at: Micros, sequence: u64, slot: u32) -> Self {
        assert!(
            sequence >> Self::SEQUENCE_BITS == 0 && slot >> Self::SLOT_BITS == 0,
            "invariant queue-has-room is broken: input {sequence} in slot {slot}"
        );
        let below = sequence << Self::SLOT_BITS | u64::from(slot);
        Self(u128::from(at) << 64 | u128::from(below))
    }

    pub(in crate::sim) fn at(self) -> Micros {
        (self.0 >> 64) as Micros
    }

    fn slot(self) -> usize {
        (self.0 & ((1 << Self::SLOT_BITS) - 1)) as usize
    }
}

impl Queue {
    pub(in crate::sim) fn push(&mut self, at: Micros, due: QueuedEvent) {
        let slot = match self.free.pop() {
            Some(slot) => {
                self.slots[slot as usize] = Some(due);
                slot
            }
            None => {
                self.slots.push(Some(due));
                u32::try_from(self.slots.len() - 1).expect("the queue has fewer than four thousand million entries")
            }
        };
        self.sequence += 1;
        self.heap.push(Reverse(QueuePosition::new(at, self.sequence, slot)));
    }

    pub(in crate::sim) fn any(&self, predicate: fn(&QueuedEvent) -> bool) -> bool {
        self.slots.iter().flatten().any(predicate)
    }

    /// Removes the events for which `keep` returns false. Arrivals always stay.
    pub(in crate::sim) fn retain(&mut self, keep: fn(&QueuedEvent) -> bool) {
        for Reverse(position) in std::mem::take(&mut self.heap) {
            match self.slots[position.slot()].take_if(|due| !keep(due)) {
                Some(_) => self.free.push(position.slot() as u32),
                None => self.heap.push(Reverse(position)),
            }
        }
    }

    /// Schedules a producer's next record, by an insertion sort into `arrivals`, where the earliest comes last. An
    /// arrival is not in the heap, so its slot is a dummy 0. `schedule` lets the application ignore an old timer.
    #[inline(always)]
    pub(in crate::sim) fn push_arrival(&mut self, at: Micros, producer: u8, schedule: u32, cause: EventId) {
        self.sequence += 1;
        let arrival = Arrival {
            position: QueuePosition::new(at, self.sequence, 0),
            producer,
            schedule,
            cause,
        };
        let mut hole = self.arrivals.len();
        self.arrivals.push(arrival);
        let arrivals = &mut self.arrivals[..=hole];
        // The new arrival has the highest sequence, so the time alone decides.
        while hole > 0 && arrivals[hole - 1].position.at() <= at {
            arrivals[hole] = arrivals[hole - 1];
            hole -= 1;
        }
        arrivals[hole] = arrival;
    }

    /// Whether the next event is the arrival of a record at a producer's application.
    #[inline]
    pub(in crate::sim) fn is_arrival_next(&self) -> bool {
        let is_first = |arrival: &Arrival| {
            self.heap
                .peek()
                .is_none_or(|Reverse(position)| arrival.position < *position)
        };
        self.arrivals.last().is_some_and(is_first)
    }

    /// Removes and returns the next arrival, if it is due by `moment` and no other event comes before it.
    #[inline]
    pub(in crate::sim) fn pop_arrival(&mut self, moment: Micros) -> Option<Arrival> {
        let is_next = self.is_arrival_next();
        self.arrivals
            .pop_if(|arrival| is_next && arrival.position.at() <= moment)
    }

    #[inline]
    pub(in crate::sim) fn next_at(&self) -> Option<Micros> {
        let arrival = self.arrivals.last().map(|arrival| arrival.position.at());
        let other = self.heap.peek().map(|Reverse(position)| position.at());
        arrival.into_iter().chain(other).min()
    }

    pub(in crate::sim) fn len(&self) -> usize {
        self.arrivals.len() + self.heap.len()
    }

    /// Removes and returns the next event that is not an arrival.
    pub(in crate::sim) fn pop(&mut self) -> Option<(Micros, QueuedEvent)> {
        let Reverse(position) = self.heap.pop()?;
        Some((position.at(), self.take_slot(position)))
    }

    /// Removes the `wanted` events, and returns them in queue order. Scans the whole queue, so use it only for rare
    /// operations.
    pub(in crate::sim) fn take_out(&mut self, wanted: impl Fn(&QueuedEvent) -> bool) -> Vec<QueuedEvent> {
        let slots = &self.slots;
        let mut taken = BinaryHeap::new();
        self.heap.retain(|&Reverse(position)| {
            let is_wanted = slots[position.slot()].as_ref().is_some_and(&wanted);
            if is_wanted {
                taken.push(Reverse(position));
            }
            !is_wanted
        });
        let mut out = Vec::with_capacity(taken.len());
        while let Some(Reverse(position)) = taken.pop() {
            out.push(self.take_slot(position));
        }
        out
    }

    /// All events except arrivals, with their times, in no particular order.
    pub(crate) fn iter(&self) -> impl Iterator<Item = (Micros, &QueuedEvent)> {
        self.heap
            .iter()
            .filter_map(|Reverse(position)| Some((position.at(), self.slots[position.slot()].as_ref()?)))
    }

    fn take_slot(&mut self, position: QueuePosition) -> QueuedEvent {
        self.free.push(position.slot() as u32);
        self.slots[position.slot()]
            .take()
            .expect("invariant queued-slot-is-filled is broken")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn arrivals_and_other_events_come_in_order() {
        let mut queue = Queue::default();
        let other = || QueuedEvent::Start {
            node: NodeId::User,
            cause: 0,
        };
        queue.push_arrival(5, 1, 0, 0);
        queue.push(5, other());
        queue.push_arrival(5, 2, 0, 0);
        queue.push_arrival(3, 3, 0, 0);
        queue.push(2, other());
        queue.push_arrival(9, 4, 0, 0);
        assert_eq!(queue.len(), 6);
        let order = std::iter::from_fn(|| {
            let at = queue.next_at()?;
            let next = queue
                .pop_arrival(at)
                .map(|arrival| (arrival.position.at(), arrival.producer));
            Some((at, next.or_else(|| queue.pop().map(|(at, _)| (at, 0)))?))
        });
        let order: Vec<_> = order.collect();
        assert_eq!(
            order,
            [(2, 0), (3, 3), (5, 1), (5, 0), (5, 2), (9, 4)].map(|next| (next.0, next))
        );
    }

    #[test]
    fn events_at_the_same_time_keep_their_order() {
        let mut queue = Queue::default();
        for (at, node) in [(5, 1), (3, 2), (5, 3), (3, 4)] {
            queue.push(
                at,
                QueuedEvent::Start {
                    node: NodeId::Broker(node),
                    cause: 0,
                },
            );
        }
        let mut order = Vec::new();
        while let Some((at, QueuedEvent::Start { node, .. })) = queue.pop() {
            order.push((at, node.to_string()));
            if order.len() == 1 {
                queue.push(
                    3,
                    QueuedEvent::Start {
                        node: NodeId::Broker(5),
                        cause: 0,
                    },
                );
            }
        }
        let expected = [(3, "b2"), (3, "b4"), (3, "b5"), (5, "b1"), (5, "b3")];
        assert_eq!(order, expected.map(|(at, node)| (at, node.to_owned())));
    }

    #[test]
    fn taken_events_keep_their_order_and_the_rest_stays() {
        let mut queue = Queue::default();
        let start = |n| QueuedEvent::Start {
            node: NodeId::Broker(n),
            cause: 0,
        };
        for (at, n) in [(5, 1), (3, 2), (5, 3), (3, 4), (1, 5)] {
            queue.push(at, start(n));
        }
        let number = |due: &QueuedEvent| match due {
            QueuedEvent::Start {
                node: NodeId::Broker(n),
                ..
            } => *n,
            _ => 0,
        };
        let taken: Vec<u8> = queue.take_out(|due| number(due) != 4).iter().map(number).collect();
        assert_eq!(taken, [5, 2, 1, 3]);
        queue.push(2, start(6));
        let left: Vec<(Micros, u8)> = std::iter::from_fn(|| queue.pop().map(|(at, due)| (at, number(&due)))).collect();
        assert_eq!(left, [(2, 6), (3, 4)]);
    }
}
