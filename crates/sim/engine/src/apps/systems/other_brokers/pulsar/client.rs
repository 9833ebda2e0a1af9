//! What Pulsar's Java client does by itself: its receiver queue, its negative acknowledgements, and its timeouts.

use super::super::rules::{Delivery, Subscriber};
use super::ledgers::MessageId;
use crate::base::Micros;
use std::collections::VecDeque;

/// The initial reconnect backoff of a client. It doubles after each failure, up to a minute.
const FIRST_BACKOFF_US: Micros = 100_000;
const MAX_BACKOFF_US: Micros = 60_000_000;
/// The resolution of the timer for negative acknowledgements. All that are due within one tick go in one request.
const NACK_TICK_US: Micros = 100_000;
/// The producer's send timeout. When its oldest pending message has waited this long, all pending messages fail
/// (`sendTimeoutMs`, `ProducerImpl`).
pub(super) const SEND_TIMEOUT_US: Micros = 30_000_000;

/// Returns how long a client takes to reconnect if its topic has no broker for `gap_us`. With exponential backoff, a
/// gap of 30 s takes 51.1 s.
pub(super) fn reconnect_us(gap_us: Micros) -> Micros {
    let mut attempt_us = FIRST_BACKOFF_US;
    let mut backoff_us = FIRST_BACKOFF_US;
    while attempt_us < gap_us {
        backoff_us = (backoff_us * 2).min(MAX_BACKOFF_US);
        attempt_us += backoff_us;
    }
    attempt_us
}

#[derive(Debug, Clone)]
pub(super) struct PulsarConsumer<T> {
    pub(super) id: usize,
    pub(super) name: String,
    pub(super) receiver_queue: VecDeque<Delivery<T>>,
    queue_size: usize,
    /// The free slots of the receiver queue that the broker does not know of yet.
    freed: usize,
    /// Negative acknowledgements that wait for the end of their delay.
    pub(super) nacks: VecDeque<(Micros, MessageId)>,
}

impl<T> PulsarConsumer<T> {
    pub(super) fn new(subscriber: Subscriber) -> Self {
        Self {
            id: subscriber.id,
            name: subscriber.name.to_owned(),
            receiver_queue: VecDeque::new(),
            queue_size: subscriber.prefetch.max(1) as usize,
            freed: 0,
            nacks: VecDeque::new(),
        }
    }

    /// The number of messages that the broker may still send to this consumer.
    pub(super) fn permits(&self) -> usize {
        self.queue_size - self.receiver_queue.len() - self.freed
    }

    /// Takes a message from the receiver queue. The client requests more when half of the queue is free.
    pub(super) fn receive(&mut self) -> Option<Delivery<T>> {
        let delivery = self.receiver_queue.pop_front()?;
        self.freed += 1;
        if self.freed >= self.queue_size / 2 {
            self.freed = 0;
        }
        Some(delivery)
    }

    pub(super) fn clear_queue(&mut self) {
        self.receiver_queue.clear();
        self.freed = 0;
    }

    pub(super) fn nack(&mut self, id: MessageId, due_us: Micros) {
        self.nacks.push_back((due_us.next_multiple_of(NACK_TICK_US), id));
    }
}
