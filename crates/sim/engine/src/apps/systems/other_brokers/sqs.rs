//! One queue of Amazon SQS. Its rules are from the Developer Guide: no real queue was run.

use super::rules::{
    BrokerNotice, ConsumerBusy, Delivery, DeliveryRules, DeliveryTag, KeepAlive, Publication, Subscriber,
};
use super::{OtherBrokersConfig, SqsQueueType};
use crate::base::{Micros, Random};
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::sync::Arc;

/// The number of messages that a FIFO queue scans for one whose message group is not blocked.
const LOOK_AHEAD: usize = 256;
/// A standard queue delivers one of this many oldest messages. AWS promises no order, and gives no metric.
const UNORDERED: usize = 3;
/// The maximum number of sends per second that a FIFO queue accepts.
const FIFO_RATE: u32 = 300;

#[derive(Debug, Clone)]
struct SqsMessage<T> {
    body: T,
    /// The message group; `None` in a standard queue.
    group: Option<Arc<str>>,
    arrival: u64,
    receives: u32,
    /// The time at which the message becomes visible, and so can be received.
    visible_us: Micros,
}

/// An SQS queue. Consumers request one message at a time, and the queue does not know whether they are alive.
#[derive(Debug, Clone)]
pub(super) struct SqsQueue<T> {
    is_fifo: bool,
    visibility_timeout_us: Micros,
    /// The number of receives after which a message becomes a dead letter; 0 means no limit.
    max_receive_count: u32,
    in_flight_max: usize,
    /// The visible messages, in order of arrival.
    ready: VecDeque<SqsMessage<T>>,
    /// The messages whose delivery delay is not over, ordered by the end of the delay.
    delayed: VecDeque<SqsMessage<T>>,
    hidden: BTreeMap<DeliveryTag, SqsMessage<T>>,
    /// The message groups that are blocked because one of their messages is in flight.
    busy_groups: BTreeSet<Arc<str>>,
    arrivals: u64,
    last_tag: DeliveryTag,
    /// The second of the last send, for the rate limit of a FIFO queue.
    second: u64,
    sends_in_second: u32,
    random: Random,
    notices: Vec<BrokerNotice<T>>,
}

impl<T: Copy> SqsQueue<T> {
    pub(super) fn new(config: &OtherBrokersConfig, random: Random) -> Self {
        Self {
            is_fifo: config.sqs == Some(SqsQueueType::Fifo),
            visibility_timeout_us: config.visibility_timeout_us,
            max_receive_count: config.max_receive_count,
            in_flight_max: config.in_flight_max as usize,
            ready: VecDeque::new(),
            delayed: VecDeque::new(),
            hidden: BTreeMap::new(),
            busy_groups: BTreeSet::new(),
            arrivals: 0,
            last_tag: 0,
            second: 0,
            sends_in_second: 0,
            random,
            notices: Vec::new(),
        }
    }

    /// Makes a message visible, in order of arrival. So a returned message gets its old position.
    fn show(&mut self, message: SqsMessage<T>) {
        let index = self.ready.partition_point(|other| other.arrival < message.arrival);
        self.ready.insert(index, message);
    }

    fn unhide(&mut self, tag: DeliveryTag) -> Option<SqsMessage<T>> {
        let message = self.hidden.remove(&tag)?;
        if let Some(group) = &message.group {
            self.busy_groups.remove(group);
        }
        Some(message)
    }

    /// Returns the index in `ready` of the next message to deliver, or `None` if none can be delivered now.
    fn choose(&mut self) -> Option<usize> {
        if self.ready.is_empty() || self.hidden.len() >= self.in_flight_max {
            return None;
        }
        if !self.is_fifo {
            return Some(self.random.below(self.ready.len().min(UNORDERED) as u32) as usize);
        }
        let is_free = |message: &SqsMessage<T>| message.group.iter().all(|group| !self.busy_groups.contains(group));
        self.ready.iter().take(LOOK_AHEAD).position(is_free)
    }
}

impl<T: Copy> DeliveryRules<T> for SqsQueue<T> {
    /// Queues a message, which becomes visible after its delivery delay. A FIFO queue drops the messages beyond its
    /// rate limit, and uses the key as the message group.
    fn publish(&mut self, message: Publication<T>, now: Micros) {
        let second = now / 1_000_000;
        if second != self.second {
            self.second = second;
            self.sends_in_second = 0;
        }
        self.sends_in_second += 1;
        if self.is_fifo && self.sends_in_second > FIFO_RATE {
            let why = "a FIFO queue takes 300 messages per second";
            return self.notices.push(BrokerNotice::Dropped(message.body, why));
        }

        // Every message passes through `delayed`, which is sorted by time. Without a delay, `advance` releases it at
        // once.
        self.arrivals += 1;
        let visible_us = now + message.delay_us;
        let index = self.delayed.partition_point(|other| other.visible_us <= visible_us);
        let message = SqsMessage {
            body: message.body,
            group: self.is_fifo.then(|| message.key.into()),
            arrival: self.arrivals,
            receives: 0,
            visible_us,
        };
        self.delayed.insert(index, message);
        self.advance(now);
    }

    /// SQS has no subscriptions.
    fn subscribe(&mut self, _: Subscriber, _: Micros) -> Result<(), ConsumerBusy> {
        Ok(())
    }

    /// The message of a dead consumer stays hidden.
    fn disconnect(&mut self, _: usize, _: Micros) {}

    /// Delivers a visible message to any consumer, and hides it for the visibility timeout. `None` if none can be
    /// delivered.
    fn receive(&mut self, _: usize, now: Micros) -> Option<Delivery<T>> {
        let chosen = self.choose()?;
        let mut message = self.ready.remove(chosen)?;
        self.last_tag += 1;
        let delivery = Delivery {
            body: message.body,
            tag: self.last_tag,
            is_redelivered: message.receives > 0,
            count: message.receives,
        };
        message.receives = message.receives.saturating_add(1);
        message.visible_us = now + self.visibility_timeout_us;
        // In a FIFO queue, the message blocks its group while it is in flight.
        self.busy_groups.extend(message.group.clone());
        self.hidden.insert(delivery.tag, message);
        Some(delivery)
    }

    /// We assume that a delete after the visibility timeout has no effect. AWS says only that it may have none.
    fn ack(&mut self, _: usize, tag: DeliveryTag, _: Micros) {
        self.unhide(tag);
    }

    /// A message that fails stays hidden.
    fn nack(&mut self, _: usize, _: DeliveryTag, _: Micros) {}

    /// Makes messages visible whose visibility timeout or delivery delay is over. One that was received
    /// `max_receive_count` times becomes a dead letter instead, unless that limit is 0.
    fn advance(&mut self, now: Micros) {
        // Tags rise with each delivery, and all have the same timeout. So the lowest tag expires first.
        while let Some((&tag, _)) = self.hidden.first_key_value().filter(|(_, one)| one.visible_us <= now)
            && let Some(message) = self.unhide(tag)
        {
            if self.max_receive_count > 0 && message.receives >= self.max_receive_count {
                self.notices.push(BrokerNotice::Dead {
                    body: message.body,
                    deliveries: message.receives,
                    reason: "delivery_limit",
                });
            } else {
                let why = "its visibility timeout is over";
                self.notices.push(BrokerNotice::Returned(message.body, why));
                self.show(message);
            }
        }
        while let Some(message) = self.delayed.pop_front_if(|message| message.visible_us <= now) {
            self.show(message);
        }
    }

    fn deadline(&self) -> Option<Micros> {
        let oldest = self.hidden.values().next().into_iter().chain(self.delayed.front());
        oldest.map(|message| message.visible_us).min()
    }

    fn take_notices(&mut self) -> Vec<BrokerNotice<T>> {
        std::mem::take(&mut self.notices)
    }

    fn keep_alive(&self) -> Option<KeepAlive> {
        None
    }

    fn waiting(&self) -> usize {
        self.ready.len() + self.delayed.len() + self.hidden.len()
    }

    fn in_flight(&self) -> usize {
        self.hidden.len()
    }

    fn buffered(&self, _: usize) -> usize {
        0
    }

    fn buffer(&self, _: usize) -> Box<dyn Iterator<Item = &T> + '_> {
        Box::new(std::iter::empty())
    }

    fn hidden(&self) -> Box<dyn Iterator<Item = (DeliveryTag, &T, Micros)> + '_> {
        Box::new(self.hidden.iter().map(|(tag, one)| (*tag, &one.body, one.visible_us)))
    }

    fn queued(&self) -> Box<dyn Iterator<Item = &T> + '_> {
        Box::new(self.ready.iter().chain(&self.delayed).map(|message| &message.body))
    }
}
