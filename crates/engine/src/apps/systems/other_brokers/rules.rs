//! What the rules of delivery of all three products have in common.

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
    /// A higher one is more urgent. Only RabbitMQ reads it.
    pub priority: u8,
    /// The wait before its first delivery. RabbitMQ ignores it.
    pub delay_us: Micros,
}

/// A consumer that wants messages.
#[derive(Debug, Clone, Copy)]
pub struct Subscriber<'n> {
    /// The consumer's number in all other calls.
    pub id: usize,
    /// Pulsar chooses consumers by their names.
    pub name: &'n str,
    /// RabbitMQ's prefetch, or the size of Pulsar's receiver queue.
    pub prefetch: u32,
}

/// The refusal of a second consumer of an exclusive subscription (`ConsumerBusyException`).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ConsumerBusy;

/// A message as an application gets it.
#[derive(Debug, Clone, Copy)]
pub struct Delivery<T> {
    /// The message's content.
    pub body: T,
    /// What its acknowledgement must name.
    pub tag: DeliveryTag,
    /// RabbitMQ's flag `redelivered`.
    pub is_redelivered: bool,
    /// The earlier deliveries that the product has counted: `x-delivery-count`, or Pulsar's redelivery count.
    pub count: u32,
}

/// Something that a broker has done, other than a delivery.
#[derive(Debug, Clone, Copy)]
pub enum BrokerNotice<T> {
    /// The broker has taken a delivered message back, for this reason.
    Returned(T, &'static str),
    /// The broker has made a message a dead letter.
    Dead {
        /// The message.
        body: T,
        /// How often it was delivered.
        deliveries: u32,
        /// The reason, as RabbitMQ names it: `delivery_limit` or `rejected`.
        reason: &'static str,
    },
    /// The broker has not taken a message, for this reason.
    Dropped(T, &'static str),
    /// Another broker of Pulsar owns the topic.
    TakenOver,
    /// Pulsar's clients have found that broker.
    Reconnected,
}

/// How a broker notices a frozen consumer.
#[derive(Debug, Clone, Copy)]
pub struct KeepAlive {
    /// The broker checks a connection this often, from its beginning on.
    pub interval_us: Micros,
    /// The broker closes the connection at this check after the last sign of life.
    pub checks: u64,
}

/// The reason for a return after [`DeliveryRules::disconnect`].
pub(super) const CONSUMER_IS_GONE: &str = "its consumer is gone";
/// The reason for a return after [`DeliveryRules::nack`].
pub(super) const CONSUMER_REJECTS: &str = "its consumer rejects it";

/// One queue or subscription of a product, with the buffers of its client library. It has no clock: its caller brings
/// the time, and calls [`advance`](Self::advance) at each [`deadline`](Self::deadline).
///
/// A call with an unknown consumer or an old tag does nothing.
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

    /// The application of a consumer takes its next message.
    fn receive(&mut self, consumer: usize, now: Micros) -> Option<Delivery<T>>;

    /// The application has processed a message.
    fn ack(&mut self, consumer: usize, tag: DeliveryTag, now: Micros);

    /// The application could not process a message, and wants it again.
    fn nack(&mut self, consumer: usize, tag: DeliveryTag, now: Micros);

    /// Does what is due.
    fn advance(&mut self, now: Micros);

    /// When something is due next.
    fn deadline(&self) -> Option<Micros>;

    /// Returns what has happened since the last call.
    fn take_notices(&mut self) -> Vec<BrokerNotice<T>>;

    /// `None` for a product without connections.
    fn keep_alive(&self) -> Option<KeepAlive>;

    /// Messages without an acknowledgement.
    fn waiting(&self) -> usize;

    /// Of these, those that consumers have, or that are hidden.
    fn in_flight(&self) -> usize;

    /// Messages in the buffer of a consumer, which its application has not taken yet.
    fn buffered(&self, consumer: usize) -> usize;

    /// The messages that a consumer has prefetched, the next one first.
    fn buffer(&self, consumer: usize) -> Box<dyn Iterator<Item = &T> + '_>;

    /// Delivered messages that come back by themselves, each with its tag and that time: the hidden ones of SQS, and
    /// those of Pulsar after a negative acknowledgement.
    fn hidden(&self) -> Box<dyn Iterator<Item = (DeliveryTag, &T, Micros)> + '_>;

    /// The messages that no consumer has, about in the order of their delivery.
    fn queued(&self) -> Box<dyn Iterator<Item = &T> + '_>;
}
