//! The common interface to the delivery rules of RabbitMQ, SQS and Pulsar.

use crate::base::Micros;

/// Identifies a delivery in its acknowledgement: RabbitMQ's delivery tag, the receipt handle of SQS, or Pulsar's
/// message id.
pub type DeliveryTag = u64;

/// A message that a producer sends.
#[derive(Debug, Clone, Copy)]
pub struct Publication<'k, T> {
    /// The message's content, which the rules do not read.
    pub body: T,
    /// RabbitMQ's routing key, the message group of SQS, or Pulsar's key.
    pub key: &'k str,
    /// The message's priority; higher is more urgent. Only RabbitMQ uses it.
    pub priority: u8,
    /// The delay before the message's first delivery. RabbitMQ ignores it.
    pub delay_us: Micros,
}

/// A consumer that subscribes to a queue or topic.
#[derive(Debug, Clone, Copy)]
pub struct Subscriber<'n> {
    /// The id that identifies the consumer in all other calls of `DeliveryRules`.
    pub id: usize,
    /// The consumer's name, which Pulsar uses to choose among consumers.
    pub name: &'n str,
    /// RabbitMQ's prefetch, or the size of Pulsar's receiver queue.
    pub prefetch: u32,
}

/// The error for a second consumer of an exclusive subscription (`ConsumerBusyException`).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ConsumerBusy;

/// A message as an application gets it.
#[derive(Debug, Clone, Copy)]
pub struct Delivery<T> {
    /// The message's content.
    pub body: T,
    /// The tag that identifies this delivery in an acknowledgement.
    pub tag: DeliveryTag,
    /// RabbitMQ's flag `redelivered`.
    pub is_redelivered: bool,
    /// The number of earlier deliveries that the broker has counted: `x-delivery-count`, or Pulsar's redelivery count.
    pub count: u32,
}

/// Something that a broker has done, other than a delivery.
#[derive(Debug, Clone, Copy)]
#[allow(missing_docs)] // Plain data.
pub enum BrokerNotice<T> {
    /// The broker has requeued a delivered message, for this reason.
    Returned(T, &'static str),
    /// The broker has made a message a dead letter.
    Dead {
        body: T,
        /// The number of times that the message was delivered.
        deliveries: u32,
        /// The reason, as RabbitMQ names it: `delivery_limit` or `rejected`.
        reason: &'static str,
    },
    /// The broker has not accepted a message, for this reason.
    Dropped(T, &'static str),
    /// Another Pulsar broker has taken over the topic.
    TakenOver,
    /// Pulsar's clients have reconnected to the topic's new broker.
    Reconnected,
}

/// The keep-alive checks by which a broker detects a frozen consumer.
#[derive(Debug, Clone, Copy)]
pub struct KeepAlive {
    /// The interval between two checks, counted from the time at which the connection was opened.
    pub interval_us: Micros,
    /// The number of checks after a consumer has frozen until the broker closes its connection.
    pub checks: u64,
}

/// The reason that is reported for a message requeued by [`DeliveryRules::disconnect`].
pub(super) const CONSUMER_IS_GONE: &str = "its consumer is gone";
/// The reason that is reported for a message requeued by [`DeliveryRules::nack`].
pub(super) const CONSUMER_REJECTS: &str = "its consumer rejects it";

/// The delivery rules of one queue or subscription, including the buffers of its client library. An implementation has
/// no clock: the caller passes the time, and calls [`advance`](Self::advance) at each [`deadline`](Self::deadline).
///
/// A call with an unknown consumer or a stale tag does nothing.
pub trait DeliveryRules<T> {
    /// A producer sends a message.
    fn publish(&mut self, message: Publication<T>, now: Micros);

    /// A consumer connects.
    ///
    /// # Errors
    /// If the subscription is exclusive, and has a consumer.
    fn subscribe(&mut self, subscriber: Subscriber, now: Micros) -> Result<(), ConsumerBusy>;

    /// The connection of a consumer ends.
    fn disconnect(&mut self, consumer: usize, now: Micros);

    /// Hands the next message to a consumer's application, or returns `None` if none is available.
    fn receive(&mut self, consumer: usize, now: Micros) -> Option<Delivery<T>>;

    /// Acknowledges a message that the application has processed.
    fn ack(&mut self, consumer: usize, tag: DeliveryTag, now: Micros);

    /// Negatively acknowledges a message that the application could not process, so that it is redelivered.
    fn nack(&mut self, consumer: usize, tag: DeliveryTag, now: Micros);

    /// Handles all timeouts and delays that have expired by `now`.
    fn advance(&mut self, now: Micros);

    /// Returns the next time at which `advance` must be called, or `None` if nothing is pending.
    fn deadline(&self) -> Option<Micros>;

    /// Returns the broker's notices since the last call, such as requeued and dead-lettered messages.
    fn take_notices(&mut self) -> Vec<BrokerNotice<T>>;

    /// Returns how the broker detects a frozen consumer, or `None` for a product without connections.
    fn keep_alive(&self) -> Option<KeepAlive>;

    /// The number of unacknowledged messages, whether queued or in flight.
    fn waiting(&self) -> usize;

    /// The number of messages that are delivered but not acknowledged, including those that SQS hides.
    fn in_flight(&self) -> usize;

    /// The number of messages that a consumer has prefetched, and that its application has not taken yet.
    fn buffered(&self, consumer: usize) -> usize;

    /// The messages that a consumer has prefetched, the next one first.
    fn buffer(&self, consumer: usize) -> Box<dyn Iterator<Item = &T> + '_>;

    /// Returns the messages that will be redelivered after a timeout, each with its tag and the time at which that
    /// happens. These are the hidden messages of SQS, and the negatively acknowledged ones of Pulsar.
    fn hidden(&self) -> Box<dyn Iterator<Item = (DeliveryTag, &T, Micros)> + '_>;

    /// Returns the messages that no consumer holds, roughly in delivery order.
    fn queued(&self) -> Box<dyn Iterator<Item = &T> + '_>;
}
