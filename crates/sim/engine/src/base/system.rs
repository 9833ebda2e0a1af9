//! The systems around Kafka.

use partitura_format::table;

table! {
    /// A system around Kafka, with its name in actions. A run has at most one of each.
    #[derive(Hash)]
    pub enum System {
        /// A service that takes requests, and writes to its database and to Kafka.
        Service = "service",
        /// The service's database.
        Database = "db",
        /// A worker of Kafka Connect, which copies the outbox from the database's log.
        Connect = "connect",
        /// A schema registry.
        Registry = "registry",
        /// MirrorMaker 2, which copies a topic from the other region.
        Mirror = "mirror",
        /// The local end of the network link from the other region.
        Link = "link",
        /// A model of RabbitMQ.
        RabbitMq = "rabbitmq",
        /// A model of Amazon SQS.
        Sqs = "sqs",
        /// A model of Apache Pulsar.
        Pulsar = "pulsar",
        /// The monitoring, which fires alerts.
        Monitor = "monitor",
        /// The program that restarts and upgrades brokers.
        Operator = "operator",
        /// `kafka-console-producer`.
        Console = "console",
    }
}

impl System {
    /// The message brokers other than Kafka.
    pub const OTHER_BROKERS: [Self; 3] = [Self::RabbitMq, Self::Sqs, Self::Pulsar];

    /// Whether the system is a process that can be killed, stopped, paused and started.
    pub fn is_process(self) -> bool {
        self as u8 <= Self::Mirror as u8
    }

    /// The system's name in a sentence.
    pub fn title(self) -> &'static str {
        match self {
            Self::Service => "the service",
            Self::Database => "the database",
            Self::Connect => "Kafka Connect",
            Self::Registry => "the schema registry",
            Self::Mirror => "MirrorMaker",
            Self::Link => "the other region",
            Self::RabbitMq => "RabbitMQ",
            Self::Sqs => "SQS",
            Self::Pulsar => "Pulsar",
            Self::Monitor => "the monitoring",
            Self::Operator => "the operator",
            Self::Console => "the console producer",
        }
    }
}

table! {
    /// Where the simulated service writes for each request, and in which order.
    #[derive(Hash)]
    pub enum ServiceWrites {
        /// The service writes to its database, and then to Kafka.
        DatabaseFirst = "database-first",
        /// The service writes to Kafka, and then to its database.
        KafkaFirst = "kafka-first",
        /// The service writes only to its database: the row and an event in an outbox table, in one transaction.
        Outbox = "outbox",
        /// The service writes only to Kafka, and has no database.
        KafkaOnly = "kafka-only",
    }
}

impl ServiceWrites {
    /// Returns the other systems that the service needs in order to write this way.
    pub fn systems(self) -> &'static [System] {
        match self {
            Self::DatabaseFirst | Self::KafkaFirst => &[System::Database],
            Self::Outbox => &[System::Database, System::Connect],
            Self::KafkaOnly => &[],
        }
    }
}

table! {
    /// When the operator stops the next broker in a rolling restart.
    #[derive(Hash)]
    pub enum RestartOrder {
        /// The operator waits until no partition is under-replicated.
        WaitForIsr = "wait-for-isr",
        /// The operator waits only until the process of the previous broker has started.
        NoWait = "no-wait",
        /// The operator stops all brokers at the same time.
        AllAtOnce = "all-at-once",
    }
}
