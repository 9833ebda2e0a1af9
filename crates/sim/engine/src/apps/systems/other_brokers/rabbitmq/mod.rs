//! One queue of RabbitMQ 4.2, behind a topic exchange and with a dead-letter exchange.

mod binding;
mod ready;

use super::rules::{
    BrokerNotice, CONSUMER_IS_GONE, CONSUMER_REJECTS, ConsumerBusy, Delivery, DeliveryRules, DeliveryTag, KeepAlive,
    Publication, Subscriber,
};
use super::{OtherBrokersConfig, RabbitMqQueueType};
use crate::base::Micros;
use ready::{QueuedMessage, ReadyMessages};
use std::collections::{BTreeMap, VecDeque};

/// The prefetch limit that a quorum queue applies if a consumer sets 0.
const QUORUM_PREFETCH: usize = 2_000;
/// With the default heartbeat of 60 s, a silent connection ends after two to three minutes.
const KEEP_ALIVE: KeepAlive = KeepAlive {
    interval_us: 60_000_000,
    checks: 3,
};

/// The channel of one consumer.
#[derive(Debug, Clone)]
struct ConsumerChannel<T> {
    /// The maximum number of unacknowledged messages; 0 after `basic.cancel`.
    prefetch: usize,
    unacked: BTreeMap<DeliveryTag, QueuedMessage<T>>,
    /// The unacknowledged messages that the application has not taken yet.
    buffer: VecDeque<Delivery<T>>,
}

impl<T> ConsumerChannel<T> {
    fn has_capacity(&self) -> bool {
        self.unacked.len() < self.prefetch
    }
}

/// A queue of RabbitMQ. It pushes messages to its consumers in turn, until each has its prefetch.
#[derive(Debug, Clone)]
pub struct RabbitMqQueue<T> {
    is_quorum: bool,
    /// The binding key of the queue. If it is empty, all keys are routed to the queue.
    binding_key: String,
    /// How many times a message may be requeued; `None` for no limit.
    delivery_limit: Option<u32>,
    ready: ReadyMessages<T>,
    channels: BTreeMap<usize, ConsumerChannel<T>>,
    /// The consumers that wait for a message, the next one first.
    turns: VecDeque<usize>,
    arrivals: u64,
    last_tag: DeliveryTag,
    notices: Vec<BrokerNotice<T>>,
}

impl<T: Copy> RabbitMqQueue<T> {
    /// An empty queue with the settings `rabbitmq.*`.
    #[must_use]
    pub fn new(config: &OtherBrokersConfig) -> Self {
        let is_quorum = config.queue_type == RabbitMqQueueType::Quorum;
        Self {
            is_quorum,
            binding_key: config.binding_key.clone(),
            // Only a quorum queue limits the deliveries of a message.
            delivery_limit: if is_quorum { config.delivery_limit.0 } else { None },
            ready: if is_quorum {
                ReadyMessages::quorum()
            } else {
                ReadyMessages::classic(config.max_priority)
            },
            channels: BTreeMap::new(),
            turns: VecDeque::new(),
            arrivals: 0,
            last_tag: 0,
            notices: Vec::new(),
        }
    }

    /// `basic.cancel`: the consumer gets no more messages, and keeps those that it has.
    pub fn cancel(&mut self, consumer: usize) {
        self.turns.retain(|other| *other != consumer);
        if let Some(channel) = self.channels.get_mut(&consumer) {
            channel.prefetch = 0;
        }
    }

    /// A rejection with `requeue=false`: the message goes to the DLQ at once.
    pub fn discard(&mut self, consumer: usize, tag: DeliveryTag) {
        if let Some(message) = self.settle(consumer, tag) {
            self.dead_letter(&message, "rejected");
        }
        self.dispatch();
    }

    fn enqueue(&mut self, body: T, priority: u8, returns: u32) {
        self.arrivals += 1;
        self.ready.push(QueuedMessage {
            body,
            priority,
            arrival: self.arrivals,
            returns,
        });
    }

    /// Removes an unacknowledged message from a consumer, which then has capacity for another.
    fn settle(&mut self, consumer: usize, tag: DeliveryTag) -> Option<QueuedMessage<T>> {
        let channel = self.channels.get_mut(&consumer)?;
        let message = channel.unacked.remove(&tag)?;
        if channel.has_capacity() && !self.turns.contains(&consumer) {
            self.turns.push_back(consumer);
        }
        Some(message)
    }

    fn take_back(&mut self, message: QueuedMessage<T>, why: &'static str) {
        let returns = message.returns.saturating_add(1);
        if self.delivery_limit.is_some_and(|limit| returns > limit) {
            return self.dead_letter(&message, "delivery_limit");
        }
        self.notices.push(BrokerNotice::Returned(message.body, why));
        if self.is_quorum && self.delivery_limit.is_none() && why == CONSUMER_REJECTS {
            // Without a limit, a quorum queue writes a rejected message to the end of its log.
            self.enqueue(message.body, 0, returns);
        } else {
            self.ready.put_back(QueuedMessage { returns, ..message });
        }
    }

    fn dead_letter(&mut self, message: &QueuedMessage<T>, reason: &'static str) {
        self.notices.push(BrokerNotice::Dead {
            body: message.body,
            deliveries: message.returns.saturating_add(1),
            reason,
        });
    }

    /// Delivers ready messages to the consumers in turn. A consumer whose prefetch is full drops out of `turns`.
    fn dispatch(&mut self) {
        while self.ready.len() > 0
            && let Some(consumer) = self.turns.pop_front()
        {
            let Some(channel) = self
                .channels
                .get_mut(&consumer)
                .filter(|channel| channel.has_capacity())
            else {
                continue;
            };
            let Some(message) = self.ready.pop() else { return };
            self.last_tag += 1;
            channel.unacked.insert(self.last_tag, message);
            channel.buffer.push_back(Delivery {
                body: message.body,
                tag: self.last_tag,
                is_redelivered: message.returns > 0,
                // `returns` is how often the message was requeued. Only a quorum queue reports it (`x-delivery-count`).
                count: if self.is_quorum { message.returns } else { 0 },
            });
            // A classic queue notices a full consumer only at its next turn.
            if channel.has_capacity() || !self.is_quorum {
                self.turns.push_back(consumer);
            }
        }
    }
}

impl<T: Copy> DeliveryRules<T> for RabbitMqQueue<T> {
    fn publish(&mut self, message: Publication<T>, _: Micros) {
        if self.binding_key.is_empty() || binding::routes(&self.binding_key, message.key) {
            self.enqueue(message.body, message.priority, 0);
            self.dispatch();
        } else {
            let why = "no queue is bound to its key";
            self.notices.push(BrokerNotice::Dropped(message.body, why));
        }
    }

    /// Opens a channel for the consumer, in place of any earlier one, and starts to deliver. RabbitMQ refuses no
    /// consumer.
    fn subscribe(&mut self, subscriber: Subscriber, now: Micros) -> Result<(), ConsumerBusy> {
        self.disconnect(subscriber.id, now);
        let channel = ConsumerChannel {
            prefetch: match subscriber.prefetch {
                // A prefetch of 0 asks for no limit, but a quorum queue has one of its own.
                0 if self.is_quorum => QUORUM_PREFETCH,
                0 => usize::MAX,
                prefetch => prefetch as usize,
            },
            unacked: BTreeMap::new(),
            buffer: VecDeque::new(),
        };
        self.channels.insert(subscriber.id, channel);
        self.turns.push_back(subscriber.id);
        self.dispatch();
        Ok(())
    }

    fn disconnect(&mut self, consumer: usize, _: Micros) {
        self.cancel(consumer);
        if let Some(channel) = self.channels.remove(&consumer) {
            for message in channel.unacked.into_values() {
                self.take_back(message, CONSUMER_IS_GONE);
            }
            self.dispatch();
        }
    }

    fn receive(&mut self, consumer: usize, _: Micros) -> Option<Delivery<T>> {
        self.channels.get_mut(&consumer)?.buffer.pop_front()
    }

    fn ack(&mut self, consumer: usize, tag: DeliveryTag, _: Micros) {
        self.settle(consumer, tag);
        self.dispatch();
    }

    /// `basic.nack` and `basic.reject` do the same in RabbitMQ 4.2.
    fn nack(&mut self, consumer: usize, tag: DeliveryTag, _: Micros) {
        if let Some(message) = self.settle(consumer, tag) {
            self.take_back(message, CONSUMER_REJECTS);
        }
        self.dispatch();
    }

    /// No rule of this queue depends on the time.
    fn advance(&mut self, _: Micros) {}

    fn deadline(&self) -> Option<Micros> {
        None
    }

    fn take_notices(&mut self) -> Vec<BrokerNotice<T>> {
        std::mem::take(&mut self.notices)
    }

    fn keep_alive(&self) -> Option<KeepAlive> {
        Some(KEEP_ALIVE)
    }

    fn waiting(&self) -> usize {
        self.ready.len() + self.in_flight()
    }

    fn in_flight(&self) -> usize {
        self.channels.values().map(|channel| channel.unacked.len()).sum()
    }

    fn buffered(&self, consumer: usize) -> usize {
        self.channels.get(&consumer).map_or(0, |channel| channel.buffer.len())
    }

    fn buffer(&self, consumer: usize) -> Box<dyn Iterator<Item = &T> + '_> {
        let deliveries = self
            .channels
            .get(&consumer)
            .into_iter()
            .flat_map(|channel| &channel.buffer);
        Box::new(deliveries.map(|delivery| &delivery.body))
    }

    fn hidden(&self) -> Box<dyn Iterator<Item = (DeliveryTag, &T, Micros)> + '_> {
        Box::new(std::iter::empty())
    }

    fn queued(&self) -> Box<dyn Iterator<Item = &T> + '_> {
        self.ready.bodies()
    }
}
