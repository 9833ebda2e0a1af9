//! The default settings and the quirks of the client libraries that were measured, under the names of the Java client.
//!
//! The values are from the source of each library, in the version of [`ClientLibrary::version`].
//! `tests/other_clients.rs` and `tests/client_quirks.rs` compare runs that have them with what the libraries did on a
//! real cluster.

table! {
    /// A client library whose defaults a producer or a consumer can take.
    #[derive(Hash, Default)]
    pub enum ClientLibrary {
        /// No library: each setting keeps its own value.
        #[default]
        None = "none",
        /// Kafka's own client.
        Java = "java",
        /// The Python client that is built on librdkafka.
        ConfluentKafka = "confluent-kafka",
        /// The Python client kafka-python.
        KafkaPython = "kafka-python",
        /// A Python client for asyncio.
        Aiokafka = "aiokafka",
        /// The JavaScript client KafkaJS.
        Kafkajs = "kafkajs",
        /// The JavaScript client `@platformatic/kafka`.
        Platformatic = "platformatic",
        /// The Go client franz-go.
        FranzGo = "franz-go",
        /// The Go client Sarama.
        Sarama = "sarama",
        /// The Go client `segmentio/kafka-go`.
        KafkaGo = "kafka-go",
    }
}

/// A setting's name, its usual default, and the libraries that have a different default.
type DefaultsRow = (&'static str, &'static str, &'static [(ClientLibrary, &'static str)]);

use ClientLibrary::{Aiokafka, ConfluentKafka, FranzGo, KafkaGo, KafkaPython, Kafkajs, Platformatic, Sarama};
use partitura_format::table;

/// The longest `delivery.timeout.ms` that the simulation accepts. Used for libraries without such a timeout.
const NO_LIMIT: &str = "3600000";

/// The highest `max.poll.records`. Used for libraries that give the application everything they have fetched.
const ALL_FETCHED: &str = "2147483647";

const OF_PRODUCERS: &[DefaultsRow] = &[
    (
        "acks",
        "all",
        &[(Aiokafka, "1"), (Platformatic, "1"), (Sarama, "1"), (KafkaGo, "0")],
    ),
    (
        "enable.idempotence",
        "true",
        &[
            (ConfluentKafka, "false"),
            (Aiokafka, "false"),
            (Kafkajs, "false"),
            (Platformatic, "false"),
            (Sarama, "false"),
            (KafkaGo, "false"),
        ],
    ),
    (
        "retries",
        "2147483647",
        &[(Kafkajs, "5"), (Platformatic, "3"), (Sarama, "3"), (KafkaGo, "9")],
    ),
    (
        "retry.count.unreachable",
        "false",
        &[
            (Kafkajs, "true"),
            (Platformatic, "true"),
            (Sarama, "true"),
            (KafkaGo, "true"),
        ],
    ),
    (
        "retry.backoff.ms",
        "100",
        &[(Kafkajs, "300"), (Platformatic, "1000"), (FranzGo, "250")],
    ),
    (
        "retry.backoff.max.ms",
        "1000",
        &[
            (KafkaPython, "100"),
            (Aiokafka, "100"),
            (Kafkajs, "30000"),
            (FranzGo, "5000"),
            (Sarama, "100"),
        ],
    ),
    (
        // How long the client waits: librdkafka's `socket.timeout.ms`, and franz-go's timeout with its overhead.
        "request.timeout.ms",
        "30000",
        &[
            (ConfluentKafka, "60000"),
            (Aiokafka, "40000"),
            (Platformatic, "5000"),
            (FranzGo, "20000"),
            (KafkaGo, "10000"),
        ],
    ),
    (
        "delivery.timeout.ms",
        "",
        &[
            (ConfluentKafka, "300000"),
            (Aiokafka, "40000"),
            (Kafkajs, NO_LIMIT),
            (Platformatic, NO_LIMIT),
            (FranzGo, NO_LIMIT),
            (Sarama, NO_LIMIT),
            (KafkaGo, NO_LIMIT),
        ],
    ),
    (
        "metadata.max.age.ms",
        "300000",
        &[(Platformatic, "5000"), (Sarama, "600000"), (KafkaGo, "6000")],
    ),
    ("metadata.after.timeout", "true", &[(Kafkajs, "false")]),
    (
        "linger.ms",
        "5",
        &[
            (KafkaPython, "0"),
            (Aiokafka, "0"),
            (Kafkajs, "0"),
            (Platformatic, "0"),
            (FranzGo, "10"),
            (Sarama, "0"),
            (KafkaGo, "1000"),
        ],
    ),
    (
        // kafkajs and platformatic make a batch of each call of `send()`, and the simulated application passes one record.
        "batch.size",
        "16384",
        &[
            (ConfluentKafka, "1000000"),
            (Kafkajs, "0"),
            (Platformatic, "0"),
            (FranzGo, "1000012"),
            (Sarama, "1048576"),
            (KafkaGo, "1048576"),
        ],
    ),
    // `WriteMessages` blocks until the response for its batch has arrived.
    ("send.await", "off", &[(KafkaGo, "on")]),
    (
        // 1000 is the highest value that the simulation accepts. It stands for no limit.
        "max.in.flight.requests.per.connection",
        "5",
        &[
            (ConfluentKafka, "1000"),
            (Aiokafka, "1"),
            (Kafkajs, "1000"),
            (KafkaGo, "1"),
        ],
    ),
    (
        "partitioner.class",
        "default",
        &[
            (ConfluentKafka, "consistent_random"),
            (KafkaPython, "kafka-python"),
            (Aiokafka, "aiokafka"),
            (Kafkajs, "kafkajs"),
            (Platformatic, "platformatic"),
            (FranzGo, "franz-go"),
            (Sarama, "sarama"),
            (KafkaGo, "kafka-go"),
        ],
    ),
];

const OF_CONSUMERS: &[DefaultsRow] = &[
    (
        "auto.offset.reset",
        "latest",
        &[(FranzGo, "earliest"), (KafkaGo, "earliest")],
    ),
    (
        "isolation.level",
        "read_uncommitted",
        &[
            (ConfluentKafka, "read_committed"),
            (Kafkajs, "read_committed"),
            (Platformatic, "read_committed"),
        ],
    ),
    (
        "truncation.detection",
        "true",
        &[
            (ConfluentKafka, "while-running"),
            (KafkaPython, "while-running"),
            (Aiokafka, "false"),
            (Kafkajs, "false"),
            (Platformatic, "false"),
            (Sarama, "false"),
            (KafkaGo, "false"),
        ],
    ),
    (
        "session.timeout.ms",
        "45000",
        &[
            (Aiokafka, "10000"),
            (Kafkajs, "30000"),
            (Platformatic, "60000"),
            (Sarama, "10000"),
            (KafkaGo, "30000"),
        ],
    ),
    ("heartbeat.interval.ms", "3000", &[]),
    (
        "partition.assignment.strategy",
        "range,cooperative-sticky",
        &[
            (ConfluentKafka, "range,roundrobin"),
            (KafkaPython, "range,roundrobin"),
            (Aiokafka, "roundrobin"),
            (Kafkajs, "roundrobin"),
            (Platformatic, "roundrobin"),
            (FranzGo, "cooperative-sticky"),
            (Sarama, "range"),
            (KafkaGo, "range,roundrobin"),
        ],
    ),
    ("heartbeats", "background", &[(Kafkajs, "between-records")]),
    (
        "poll.limit",
        "on",
        &[
            (Kafkajs, "off"),
            (Platformatic, "off"),
            (FranzGo, "off"),
            (Sarama, "off"),
            (KafkaGo, "off"),
        ],
    ),
    (
        // Without a limit between polls, this is only the library's rebalance timeout.
        "max.poll.interval.ms",
        "300000",
        &[
            (Kafkajs, "60000"),
            (Platformatic, "102000"),
            (FranzGo, "60000"),
            (Sarama, "60000"),
            (KafkaGo, "30000"),
        ],
    ),
    (
        "rebalance.waits.for.work",
        "on",
        &[
            (Aiokafka, "off"),
            (Platformatic, "off"),
            (FranzGo, "off"),
            (KafkaGo, "off"),
        ],
    ),
    // These three commit at a fixed point in their loop, as an application does: kafkajs after a batch, platformatic
    // after a fetch, and kafka-go before `ReadMessage` returns.
    (
        "enable.auto.commit",
        "true",
        &[(Kafkajs, "false"), (Platformatic, "false"), (KafkaGo, "false")],
    ),
    (
        "commit",
        "each-poll",
        &[(Platformatic, "before-processing"), (KafkaGo, "before-processing")],
    ),
    ("auto.commit.interval.ms", "5000", &[(Sarama, "1000")]),
    (
        "auto.commit.when",
        "in-poll",
        &[
            (ConfluentKafka, "on-timer"),
            (Aiokafka, "on-timer"),
            (FranzGo, "on-timer-after-poll"),
            (Sarama, "on-timer"),
            (KafkaGo, "on-timer"),
        ],
    ),
    // sarama's handler marks each record after processing it. kafka-python's iterator moves the position record by
    // record.
    (
        "enable.auto.offset.store",
        "true",
        &[(KafkaPython, "false"), (Sarama, "false")],
    ),
    (
        // How many records the application holds at a time: one, the buffered channel of a claim, or all that was
        // fetched.
        "max.poll.records",
        "500",
        &[
            (ConfluentKafka, "1"),
            (Aiokafka, "1"),
            (Kafkajs, ALL_FETCHED),
            (Platformatic, ALL_FETCHED),
            (FranzGo, ALL_FETCHED),
            (Sarama, "256"),
            (KafkaGo, "1"),
        ],
    ),
];

/// A way in which a library differs from the Java client after an error.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Quirk {
    /// After `MESSAGE_TOO_LARGE` a producer fails all records of the batch, instead of splitting it.
    NeverSplitsBatches,
    /// A consumer stops at its first authorization or authentication error.
    ConsumerEnds,
    /// After its first authorization error, an idempotent producer fails every record.
    ProducerEnds,
    /// The library only logs a failed authentication, and tries again. Records wait.
    WaitsForAuthentication,
    /// A heartbeat or commit that is denied is reported as an error at once. The member drops its partitions and
    /// rejoins.
    RejoinsWhenRefused,
    /// The application is not told when a commit is denied.
    HidesRefusedCommits,
    /// A consumer keeps requesting metadata for a topic that it is not authorized to describe.
    AsksForHiddenTopics,
    /// While a consumer is not authorized to describe one of its topics, it does not join its group, and so reads no
    /// other topic.
    NeedsAllTopics,
    /// A group leader assigns no partitions of a topic that it is not authorized to describe, and reports no error.
    LeaderSkipsHiddenTopics,
}

impl ClientLibrary {
    /// Whether the library has the quirk. `tests/conformance/recorded/security.json` records what each library did after
    /// authorization and authentication errors.
    pub(crate) fn has(self, quirk: Quirk) -> bool {
        match quirk {
            Quirk::NeverSplitsBatches => !matches!(self, Self::None | Self::Java | KafkaPython),
            Quirk::ConsumerEnds => matches!(self, Kafkajs | Platformatic),
            Quirk::ProducerEnds => self == KafkaPython,
            Quirk::WaitsForAuthentication => matches!(self, ConfluentKafka | KafkaPython | Aiokafka | FranzGo),
            Quirk::RejoinsWhenRefused => matches!(self, Kafkajs | FranzGo | Sarama | KafkaGo),
            Quirk::HidesRefusedCommits => self == Platformatic,
            Quirk::AsksForHiddenTopics => matches!(self, Aiokafka | FranzGo | Sarama | KafkaGo),
            Quirk::NeedsAllTopics => matches!(self, Aiokafka | Sarama | KafkaGo),
            Quirk::LeaderSkipsHiddenTopics => self == ConfluentKafka,
        }
    }

    /// The names of all libraries, as values for the settings that choose one.
    pub(crate) const NAMES: [&'static str; Self::ALL.len()] = {
        let mut names = [""; Self::ALL.len()];
        let mut index = 0;
        while index < names.len() {
            names[index] = Self::ALL[index].name();
            index += 1;
        }
        names
    };

    /// The version that was measured. It is empty for [`ClientLibrary::None`].
    #[must_use]
    pub fn version(self) -> &'static str {
        match self {
            Self::None => "",
            Self::Java => "4.4.0",
            ConfluentKafka => "2.16.2",
            KafkaPython => "3.0.13",
            Aiokafka => "0.15.0",
            Kafkajs => "2.2.4",
            Platformatic => "2.15.0",
            FranzGo => "1.22.4",
            Sarama => "1.62.0",
            KafkaGo => "0.4.51",
        }
    }

    /// Returns the producer defaults of the library with this name, as pairs of setting name and value.
    pub(crate) fn producer_defaults(name: &str) -> Vec<(&'static str, &'static str)> {
        Self::column(name, OF_PRODUCERS)
    }

    /// Returns the consumer defaults of the library with this name, as pairs of setting name and value.
    pub(crate) fn consumer_defaults(name: &str) -> Vec<(&'static str, &'static str)> {
        Self::column(name, OF_CONSUMERS)
    }

    /// Returns the defaults that the library changes for a producer with idempotence or a transactional id.
    ///
    /// librdkafka, aiokafka and kafkajs add sequence numbers to the batches of a transaction automatically.
    /// platformatic and sarama refuse a transaction without idempotence, and sarama also refuses idempotence without
    /// `acks=all`.
    pub(crate) fn implied_defaults(
        self,
        is_idempotent: bool,
        is_transactional: bool,
    ) -> Vec<(&'static str, &'static str)> {
        const IN_FLIGHT: &str = "max.in.flight.requests.per.connection";
        const ENDLESS: (&str, &str) = ("retries", "2147483647");
        let id_implies_idempotence = is_transactional && matches!(self, ConfluentKafka | Aiokafka | Kafkajs);
        if self == Self::None || !(is_idempotent || id_implies_idempotence) {
            return Vec::new();
        }
        let of_library: &[_] = match self {
            Aiokafka => &[("acks", "all")],
            // kafkajs does not limit the requests in flight, but the simulated producer needs Java's limit.
            Kafkajs if is_idempotent => &[(IN_FLIGHT, "5"), ENDLESS],
            ConfluentKafka | Kafkajs => &[(IN_FLIGHT, "5")],
            Platformatic => &[("acks", "all"), (IN_FLIGHT, "1"), ENDLESS],
            _ => &[],
        };
        // No idempotent producer uses up its retries while a leader is unreachable.
        [
            &[("enable.idempotence", "true"), ("retry.count.unreachable", "false")],
            of_library,
        ]
        .concat()
    }

    fn column(name: &str, rows: &[DefaultsRow]) -> Vec<(&'static str, &'static str)> {
        if name == Self::None.name() {
            return Vec::new();
        }
        let value = |&(setting, usual, others): &DefaultsRow| {
            let own = others.iter().find(|(library, _)| library.name() == name);
            (setting, own.map_or(usual, |(_, value)| value))
        };
        rows.iter().map(value).collect()
    }
}
