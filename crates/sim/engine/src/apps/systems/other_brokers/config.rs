//! Settings of the models of other message brokers. `docs/handbook/other-brokers.md` has the source of each default.

use crate::apps::application::MigrationStep;
use crate::base::{Micros, config};
use partitura_format::table;

table! {
    /// The type of a queue of RabbitMQ (`x-queue-type`).
    pub enum RabbitMqQueueType {
        /// A queue on a single node, which does not count deliveries.
        Classic = "classic",
        /// A replicated queue with a delivery limit and two priorities.
        Quorum = "quorum",
    }
}

/// How many times a message may be requeued in a RabbitMQ quorum queue (`x-delivery-limit`). `None` means no limit.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct DeliveryLimit(pub Option<u32>);

impl DeliveryLimit {
    /// The default since RabbitMQ 4.0.
    pub const DEFAULT: Self = Self(Some(20));
}

table! {
    /// The type of an SQS queue.
    pub enum SqsQueueType {
        /// A standard queue, which guarantees no order.
        Standard = "standard",
        /// A FIFO queue, which keeps the order within each message group. The message group is the key here.
        Fifo = "fifo",
    }
}

table! {
    /// The type of a subscription of Pulsar.
    pub enum PulsarSubscription {
        /// Only one consumer may connect. Others are rejected while it is connected.
        Exclusive = "exclusive",
        /// The first consumer by name gets all messages, and the others stand by.
        Failover = "failover",
        /// Messages go to all consumers round robin, without order.
        Shared = "shared",
        /// Messages go to all consumers, and each key belongs to one of them.
        KeyShared = "key_shared",
    }
}

config! {
    /// The settings of the models of RabbitMQ, SQS and Pulsar.
    #[derive(Debug, Clone, PartialEq, Eq)]
    pub struct OtherBrokersConfig as other_brokers_settings {
        /// The topic whose records the other brokers get, too. Empty is for the first topic.
        #[setting(1075, queue.topic, OtherBrokers, OPTIONAL_NAME, label("topic of the queue"))]
        pub topic: String = String::new(),
        /// Whether a model of RabbitMQ gets the records of queue.topic, too. It has as many consumers as that topic's
        /// first group, and they are as slow and crash as those do.
        #[setting(
            2000, rabbitmq.queue, OtherBrokers, Choice(&["off", "on"]),
            label("RabbitMQ queue"), section(OtherBrokers, 1)
        )]
        pub has_rabbitmq: bool = false,
        /// The type of that queue, as in RabbitMQ 4.2. A classic queue delivers a failing message for ever, and has
        /// priorities only with rabbitmq.max.priority. A quorum queue has a delivery limit, and two priorities.
        #[setting(
            2003, rabbitmq.type, OtherBrokers, Choice(&["classic", "quorum"]),
            label("RabbitMQ queue type"), section(OtherBrokers, 2)
        )]
        pub queue_type: RabbitMqQueueType = RabbitMqQueueType::Classic,
        /// A topic exchange routes a message to the queue if its key matches this, word for word between the dots. A *
        /// stands for one word, and a # for any number of words. It drops all others. Empty is for all keys.
        #[setting(2005, rabbitmq.binding.key, OtherBrokers, BINDING_KEY, label("RabbitMQ binding key"))]
        pub binding_key: String = String::new(),
        /// How many messages a consumer may have without an acknowledgement. 0 is no limit, or 2,000 in a quorum
        /// queue: then a slow consumer gets as many as the others, and they wait for it.
        #[setting(
            2010, rabbitmq.prefetch, OtherBrokers, number(0, 65_535),
            label("RabbitMQ prefetch"), section(OtherBrokers, 3)
        )]
        pub prefetch: u32 = 0,
        /// The highest priority of a classic queue (x-max-priority). With 0 it ignores the priorities of messages.
        #[setting(2013, rabbitmq.max.priority, OtherBrokers, number(0, 255), label("RabbitMQ maximum priority"))]
        pub max_priority: u8 = 0,
        /// Messages with this key have a high priority. If the queue has priorities, they overtake the messages in it,
        /// but not those that a consumer has already.
        #[setting(2015, rabbitmq.priority.key, OtherBrokers, OPTIONAL_NAME, label("RabbitMQ key with high priority"))]
        pub priority_key: String = String::new(),
        /// How often a message may come back to a quorum queue. After that it goes to the dead-letter exchange. -1 is
        /// no limit: a rejected message then goes to the end of the queue.
        #[setting(
            2020, rabbitmq.delivery.limit, OtherBrokers, form::<DeliveryLimit>(),
            label("RabbitMQ delivery limit")
        )]
        pub delivery_limit: DeliveryLimit = DeliveryLimit::DEFAULT,
        /// A model of Amazon SQS that gets the same records: a standard queue without order, or a FIFO queue with
        /// order for each key and at most 300 messages per second.
        #[setting(
            2030, sqs.queue, OtherBrokers, Choice(&["off", "standard", "fifo"]),
            label("SQS queue"), section(OtherBrokers, 4)
        )]
        pub sqs: Option<SqsQueueType> = None,
        /// How long SQS hides a message that a consumer has. A message that fails, or whose consumer dies, comes back
        /// only then. If the work takes longer, it is done twice.
        #[setting(
            2035, sqs.visibility.timeout.ms, OtherBrokers, millis(1, 12 * HOUR_MS),
            label("SQS visibility timeout (ms)")
        )]
        pub visibility_timeout_us: Micros = 30_000_000,
        /// After how many receives a message goes to the dead-letter queue. 0 is never.
        #[setting(2040, sqs.max.receive.count, OtherBrokers, number(0, 1_000), label("SQS maximum receive count"))]
        pub max_receive_count: u32 = 0,
        /// The most hidden messages. At this limit SQS delivers nothing more. AWS raises the real limit on request.
        #[setting(2045, sqs.in.flight.max, OtherBrokers, number(1, 120_000), label("SQS in-flight limit"))]
        pub in_flight_max: u32 = 120_000,
        /// A model of Apache Pulsar that gets the same records, with one subscription of this type.
        #[setting(
            2050, pulsar.subscription, OtherBrokers, Choice(&["off", "exclusive", "failover", "shared", "key_shared"]),
            label("Pulsar subscription"), section(OtherBrokers, 5)
        )]
        pub pulsar: Option<PulsarSubscription> = None,
        /// How many messages a consumer of Pulsar takes in advance. Those wait for it if it is slow.
        #[setting(
            2055, pulsar.receiver.queue.size, OtherBrokers, number(1, 10_000),
            label("Pulsar receiver queue size")
        )]
        pub receiver_queue_size: u32 = 1_000,
        /// When Pulsar delivers a message again after a negative acknowledgement. Later messages do not wait for it.
        /// With exclusive and failover, all unacknowledged messages come again with it.
        #[setting(
            2060, pulsar.negative.ack.delay.ms, OtherBrokers, millis(1, HOUR_MS),
            label("Pulsar redelivery delay (ms)")
        )]
        pub negative_ack_delay_us: Micros = 60_000_000,
        /// Whether Pulsar keeps acknowledged messages, so that they can be read again. Without that it deletes them
        /// when their ledger is closed: after 10 minutes to 4 hours, or when the topic moves to another broker.
        #[setting(2065, pulsar.retention, OtherBrokers, Choice(&["off", "on"]), label("Pulsar retention"))]
        pub has_retention: bool = false,
        /// How long each message should wait before its delivery. SQS can do that, and so can Pulsar with shared
        /// and key_shared. Kafka and RabbitMQ deliver at once.
        #[setting(
            2070, delivery.delay.ms, OtherBrokers, millis(0, 900_000),
            label("delayed delivery (ms)"), section(OtherBrokers, 6)
        )]
        pub delay_us: Micros = 0,
        /// A move from RabbitMQ to Kafka. queue: producers write only to the queue. shadow: they write to both, and
        /// Kafka's consumers read without effects. switched: Kafka's consumers have the effects. kafka: producers
        /// write only to Kafka.
        #[setting(
            2080, migration.step, OtherBrokers, Choice(&["off", "queue", "shadow", "switched", "kafka"]),
            live(step => Command::Migration(step)), label("migration step"), section(OtherBrokers, 7)
        )]
        pub migration: MigrationStep = MigrationStep::Off,
        /// What decides which side has the effect of a message. at-once: the step when it is processed, so messages
        /// between the two readers are lost or repeated. by-send-time: the step when it was sent. A change holds for
        /// the steps after it.
        #[setting(
            2085, migration.switch, OtherBrokers, Choice(&["at-once", "by-send-time"]),
            live(by_send_time => Command::MigrationSwitch { by_send_time }), label("migration cutover"),
            section(OtherBrokers, 8)
        )]
        pub switches_by_send_time: bool = true,
    }
}

impl OtherBrokersConfig {
    /// Whether the RabbitMQ queue honours message priorities.
    pub fn has_priorities(&self) -> bool {
        self.queue_type == RabbitMqQueueType::Quorum || self.max_priority > 0
    }
}
