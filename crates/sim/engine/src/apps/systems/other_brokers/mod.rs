//! Small models of RabbitMQ, Amazon SQS and Apache Pulsar. They get the same records as a topic, and their consumers
//! have the same faults as those of its first group.
//!
//! A model is one queue with its consumers. It has the product's delivery rules, and nothing else: no network, no
//! replication, no disk. So it says nothing about throughput or durability.
//!
//! **Invariant:** the [`DeliveryRules`] of a product know nothing of the simulation. The node here drives them, and so
//! do the recordings of the real brokers.

mod config;
mod consumer;
mod metrics;
mod pulsar;
mod rabbitmq;
mod rules;
mod sqs;

pub use config::{DeliveryLimit, OtherBrokersConfig, PulsarSubscription, RabbitMqQueueType};
pub(crate) use config::{SqsQueueType, other_brokers_settings};
pub use consumer::{MessageInWork, OtherConsumer};
pub(crate) use metrics::OtherBrokerMetrics;
pub use pulsar::{PulsarOutage, PulsarTopic};
pub use rabbitmq::RabbitMqQueue;
pub use rules::{BrokerNotice, DeliveryRules, DeliveryTag, Publication, Subscriber};

use crate::apps::command::AppCommand;
use crate::apps::ctx::AppCtx;
use crate::base::{EventId, KeyId, Micros, Random, System};
use crate::node::{Alarm, AppTimer, Ctx, Input};
use crate::trace::Fact;
use crate::wire::{Message, WorkItem, WorkMessage};
use sqs::SqsQueue;
use std::collections::BTreeMap;

/// The maximum number of messages that wait or are in flight. It also limits the acknowledged messages that Pulsar
/// retains.
const MAX_MESSAGES: usize = 150_000;
/// The priority of the messages with `rabbitmq.priority.key`. All others have 0.
const URGENT: u8 = 9;

/// A message, with the event that has sent it.
type Body = (WorkItem, EventId);

#[derive(Debug, Clone)]
enum Product {
    RabbitMq(RabbitMqQueue<Body>),
    Sqs(SqsQueue<Body>),
    Pulsar(PulsarTopic<Body>),
}

impl Product {
    fn rules(&self) -> &dyn DeliveryRules<Body> {
        match self {
            Self::RabbitMq(queue) => queue,
            Self::Sqs(queue) => queue,
            Self::Pulsar(topic) => topic,
        }
    }

    fn rules_mut(&mut self) -> &mut dyn DeliveryRules<Body> {
        match self {
            Self::RabbitMq(queue) => queue,
            Self::Sqs(queue) => queue,
            Self::Pulsar(topic) => topic,
        }
    }
}

/// A model of another message broker (RabbitMQ, SQS or Pulsar): one queue with its consumers.
#[derive(Debug, Clone)]
pub struct OtherBroker {
    product: Product,
    priority_key: String,
    delay_us: Micros,
    prefetch: u32,
    processing_us: Micros,
    consumers: Vec<OtherConsumer>,
    /// The index of the consumer that receives first in the next round robin.
    turn: usize,
    /// The event that requeued each returned message. The trace names it as the cause of the message's processing.
    returns: BTreeMap<(KeyId, u32), EventId>,
    alarm: Alarm,
    metrics: OtherBrokerMetrics,
}

impl OtherBroker {
    /// Creates the model of RabbitMQ, SQS or Pulsar, with an empty queue and no consumers. `processing_us` is the usual
    /// time that a consumer takes for a message.
    pub(crate) fn new(product: System, config: &OtherBrokersConfig, processing_us: Micros, seed: u64) -> Self {
        // The prefetch is how many messages a consumer may get ahead. An SQS consumer requests one at a time.
        let (product, prefetch) = match product {
            System::Sqs => (Product::Sqs(SqsQueue::new(config, Random::named(seed, "sqs"))), 1),
            System::Pulsar => (Product::Pulsar(PulsarTopic::new(config)), config.receiver_queue_size),
            _ => (Product::RabbitMq(RabbitMqQueue::new(config)), config.prefetch),
        };
        Self {
            product,
            priority_key: config.priority_key.clone(),
            delay_us: config.delay_us,
            prefetch,
            processing_us,
            consumers: Vec::new(),
            turn: 0,
            returns: BTreeMap::new(),
            alarm: Alarm::default(),
            metrics: OtherBrokerMetrics::default(),
        }
    }

    pub(super) fn on(&mut self, input: &Input, ctx: &mut AppCtx) {
        if let Input::Message {
            message: Message::Work(WorkMessage::Put(item)),
            ..
        } = input
        {
            self.publish(*item, ctx);
        }
        self.make_progress(ctx);
    }

    pub(super) fn on_command(&mut self, command: &AppCommand, ctx: &mut AppCtx) {
        match (command, &mut self.product) {
            (AppCommand::ApplyConsumerFault(index, fault), _) => self.apply_fault((*index).into(), *fault, ctx),
            (AppCommand::Crash, Product::Pulsar(topic)) => {
                ctx.record_as_cause(Fact::ProcessCrashed);
                topic.lose_broker(ctx.now());
            }
            _ => {}
        }
        self.make_progress(ctx);
    }

    /// Finishes the messages whose processing is over, applies the timeouts that are due, and gives idle consumers
    /// their next message.
    fn make_progress(&mut self, ctx: &mut AppCtx) {
        let now = ctx.now();
        // Clear the alarm if it is due, so that it can be set again below.
        self.alarm.rang(now);
        // A notice reports what the broker has done, such as requeuing a message. Notices are traced after each step,
        // so that the trace keeps the order of events.
        for index in 0..self.consumers.len() {
            self.record_notices(ctx);
            self.finish(index, ctx);
        }
        // Open and close the connections that are due, and then run the broker's own timeouts.
        self.keep_connections(now);
        self.product.rules_mut().advance(now);
        self.record_notices(ctx);
        self.start_work(ctx);

        // One timer serves the next deadline of any kind, whether of a connection or of the broker.
        let connections = self.consumers.iter().filter_map(|one| self.connection_deadline(one));
        if let Some(at) = connections.chain(self.product.rules().deadline()).min() {
            self.alarm.arm(at, AppTimer::Visibility, ctx);
        }
    }

    /// Publishes a producer's message with its subject as the key. Drops it if the queue has reached the simulation's
    /// size limit.
    fn publish(&mut self, item: WorkItem, ctx: &mut Ctx) {
        self.metrics.published += 1;
        // The message carries the event that sent it, which the trace later names as the cause of its processing.
        let body = (item, ctx.cause());
        if self.product.rules().waiting() >= MAX_MESSAGES {
            return self.record(BrokerNotice::Dropped(body, "the model is full"), ctx);
        }
        let key: &str = ctx.dictionary().key_text(item.subject);
        let message = Publication {
            body,
            key,
            priority: if key == self.priority_key { URGENT } else { 0 },
            delay_us: self.delay_us,
        };
        self.product.rules_mut().publish(message, ctx.now());
    }

    fn record_notices(&mut self, ctx: &mut Ctx) {
        for notice in self.product.rules_mut().take_notices() {
            self.record(notice, ctx);
        }
    }

    /// Traces and counts what the broker reports: a message that was requeued, dead-lettered or dropped, or a step in
    /// Pulsar's recovery from an outage.
    fn record(&mut self, notice: BrokerNotice<Body>, ctx: &mut Ctx) {
        match notice {
            BrokerNotice::Returned((WorkItem { subject, sequence, .. }, _), why) => {
                let event = ctx.record(Fact::MessageReturned { subject, sequence, why });
                // The trace will name this event as the cause when the message is processed.
                self.returns.insert((subject, sequence), event);
            }
            BrokerNotice::Dead {
                body: (WorkItem { subject, sequence, .. }, _),
                deliveries,
                ..
            } => {
                self.metrics.dead += 1;
                self.returns.remove(&(subject, sequence));
                ctx.record(Fact::MessageDead {
                    subject,
                    sequence,
                    deliveries: deliveries.into(),
                });
            }
            BrokerNotice::Dropped((WorkItem { subject, sequence, .. }, _), why) => {
                self.metrics.dropped += 1;
                ctx.record(Fact::MessageDropped { subject, sequence, why });
            }
            BrokerNotice::TakenOver => _ = ctx.record_as_cause(Fact::TopicTakenOver),
            BrokerNotice::Reconnected => _ = ctx.record_as_cause(Fact::PulsarClientsBack),
        }
    }

    /// The number of unacknowledged messages, whether queued or in flight.
    pub fn waiting(&self) -> u64 {
        self.product.rules().waiting() as u64
    }

    /// The number of messages that are delivered but not acknowledged, including those that SQS hides.
    pub fn in_flight(&self) -> u64 {
        self.product.rules().in_flight() as u64
    }

    /// The messages in the queue, the next one first.
    pub fn queued(&self) -> impl Iterator<Item = &WorkItem> {
        self.product.rules().queued().map(|(item, _)| item)
    }

    /// The broker's consumers.
    pub fn consumers(&self) -> &[OtherConsumer] {
        &self.consumers
    }

    /// Returns how many messages the consumer at `index` holds: those that it has prefetched, and the one that it is
    /// processing.
    pub fn held_by(&self, index: usize) -> u64 {
        let has_task = self.consumers.get(index).is_some_and(OtherConsumer::has_task);
        self.product.rules().buffered(index) as u64 + u64::from(has_task)
    }

    /// Returns the messages that the consumer at `index` has prefetched, the next one first.
    pub fn prefetched(&self, index: usize) -> impl Iterator<Item = &WorkItem> {
        self.product.rules().buffer(index).map(|(item, _)| item)
    }

    /// Returns the messages that will be redelivered after a timeout, each with its delivery tag and the time at which
    /// that happens.
    pub fn hidden(&self) -> impl Iterator<Item = (DeliveryTag, &WorkItem, Micros)> {
        self.product
            .rules()
            .hidden()
            .map(|(tag, (item, _), until_us)| (tag, item, until_us))
    }

    /// The current outage of Pulsar. `None` if there is none, or if this is another product.
    pub fn outage(&self) -> Option<PulsarOutage> {
        self.pulsar()?.outage()
    }

    /// The Pulsar topic, or `None` for another product. Each message carries the event that sent it.
    pub fn pulsar(&self) -> Option<&PulsarTopic<(WorkItem, EventId)>> {
        match &self.product {
            Product::Pulsar(topic) => Some(topic),
            Product::RabbitMq(_) | Product::Sqs(_) => None,
        }
    }

    /// The counters of published, processed, dropped and dead-lettered messages.
    pub fn metrics(&self) -> &OtherBrokerMetrics {
        &self.metrics
    }
}
