//! The lock that all calls of a group to its database take in turn (`sink.lock.ms`).

use crate::base::Micros;
use std::collections::VecDeque;

/// Identifies a call's place in the queue for the lock.
pub(crate) type LockTicket = u64;

/// A call that holds the lock, or waits for it.
#[derive(Debug, Clone, Copy)]
struct QueuedCall {
    ticket: LockTicket,
    /// The number of the consumer that makes the call.
    consumer: u8,
    hold_us: Micros,
    release_us: Micros,
}

/// A lock that serves calls in the order of their arrival.
#[derive(Debug, Clone, Default)]
pub(crate) struct SinkLock {
    queue: VecDeque<QueuedCall>,
    last_ticket: LockTicket,
}

impl SinkLock {
    /// Queues a call of `consumer` that holds the lock for `hold_us`, and returns its ticket.
    pub(crate) fn enqueue(&mut self, consumer: u8, hold_us: Micros, now: Micros) -> LockTicket {
        self.forget_finished(now);
        self.last_ticket += 1;
        self.queue.push_back(QueuedCall {
            ticket: self.last_ticket,
            consumer,
            hold_us,
            release_us: self.queue.back().map_or(now, |last| last.release_us) + hold_us,
        });
        self.last_ticket
    }

    /// Returns when the call with `ticket` releases the lock. `None` if it has done so, and is forgotten.
    pub(crate) fn release_us(&self, ticket: LockTicket) -> Option<Micros> {
        let index = self.queue.binary_search_by_key(&ticket, |call| call.ticket).ok()?;
        Some(self.queue[index].release_us)
    }

    /// Drops the calls of a consumer whose process has ended, as a database does when a connection closes. Returns the
    /// consumers whose calls have moved up, each once.
    pub(crate) fn drop_calls_of(&mut self, consumer: u8, now: Micros) -> Vec<u8> {
        self.forget_finished(now);
        // The first call holds the lock already, so it cannot end any sooner.
        let holder = self.queue.front().map(|call| call.ticket);
        self.queue.retain(|call| call.consumer != consumer);

        // Each remaining call now gets the lock as soon as the one before it releases it.
        let mut moved = Vec::new();
        let mut free_us = now;
        for call in &mut self.queue {
            let release_us = free_us + call.hold_us;
            if Some(call.ticket) != holder && release_us < call.release_us {
                call.release_us = release_us;
                if !moved.contains(&call.consumer) {
                    moved.push(call.consumer);
                }
            }
            free_us = call.release_us;
        }
        moved
    }

    fn forget_finished(&mut self, now: Micros) {
        while self.queue.pop_front_if(|call| call.release_us <= now).is_some() {}
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_calls_behind_those_of_a_dead_consumer_move_up() {
        let mut lock = SinkLock::default();
        let tickets = [1, 2, 1, 3].map(|consumer| lock.enqueue(consumer, 100, 0));
        let releases = |lock: &SinkLock| tickets.map(|ticket| lock.release_us(ticket));

        assert_eq!(lock.drop_calls_of(2, 30), [1, 3]);
        assert_eq!(releases(&lock), [Some(100), None, Some(200), Some(300)]);
        assert_eq!(lock.drop_calls_of(1, 50), [3]);
        assert_eq!(releases(&lock), [None, None, None, Some(150)]);
    }
}
