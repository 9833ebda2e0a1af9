//! A producer's settings, by Kafka's names and with Kafka's defaults (`ProducerConfig`).

use super::partitioner_class::PartitionerClass;
use crate::base::{ErrorCode, Micros, config};
use crate::client::common::{Backoff, ClientConfig, ClientKind};
use crate::client::defaults::ClientLibrary;
use crate::log::{BatchFormat, Codec, Content};
use crate::wire::Acks;
use std::sync::Arc;

const RECONNECT_BACKOFF_US: Micros = 50_000;
const RECONNECT_BACKOFF_MAX_US: Micros = 1_000_000;

config! {
    /// A producer's settings.
    #[derive(Debug, Clone, PartialEq, Eq)]
    pub struct ProducerConfig as producer_settings {
        /// The topic that the producer writes to.
        pub topic: Arc<str> = "".into(),
        /// Gives the producers the defaults of a client library: acks, idempotence, retries, timeouts and the
        /// partitioner. A setting beside this one wins. Many libraries are less safe than Java's.
        #[setting(
            348, producer.client, Producers, Choice(&ClientLibrary::NAMES),
            preset(ClientLibrary::producer_defaults), label("producer library"), section(Producers, 2)
        )]
        pub library: ClientLibrary = ClientLibrary::None,
        /// Which acknowledgements the producer waits for: none, the leader's, or all in-sync replicas'. With all,
        /// writes take longer. With 0 or 1, acknowledged records can be lost.
        #[setting(610, acks, Producers, Choice(&["0", "1", "all"]), section(Producers, 3))]
        pub acks: Acks = Acks::All,
        /// How long a batch waits for more records. Longer means larger batches and fewer requests, but more latency.
        // 5 ms since Kafka 4.0 (KIP-1030).
        #[setting(620, linger.ms, Producers, millis(0, HOUR_MS), section(Producers, 6), section(Batches, 1))]
        pub linger_us: Micros = 5_000,
        /// Largest batch, in bytes; one record always fits. Records without a key stay with a partition until about
        /// this many bytes are sent.
        #[setting(630, batch.size, Producers, number(0, 100_000_000), section(Producers, 7), section(Batches, 2))]
        pub batch_size: u32 = Self::BATCH_SIZE,
        /// The name by which brokers know the producers. A quota belongs to this name, so producers with the same name
        /// share one quota. Empty for the name of their topic.
        #[setting(397, client.id, Producers, OPTIONAL_NAME, section(Capacity, 8), section(Quotas, 1))]
        pub client_id: Arc<str> = "".into(),
        /// What the producers show to a broker with security.protocol=SASL_SSL. read-only is a user without an ACL to
        /// write. Each mistake has its own error, and not each error names the mistake.
        #[setting(
            1925, credentials, Systems,
            Choice(&["valid", "no-password", "wrong-password", "read-only", "expired-certificate"]),
            inherited(false), label("credentials"), section(Operations, 5)
        )]
        pub credentials: crate::wire::Credentials = crate::wire::Credentials::Valid,
        /// With security.protocol=SASL_SSL, the user of the producers. Empty for one such as orders-producer. The
        /// cluster starts with this user, and with only the ACLs that it needs.
        #[setting(2250, sasl.username, Systems, OPTIONAL_NAME, inherited(false))]
        pub user: Arc<str> = "".into(),
        /// The login with which the producer authenticates on a secured listener. The `World` derives it from `user`
        /// and `credentials`.
        pub login: Option<Arc<crate::wire::Login>> = None,
        /// How the producer compresses each batch. It saves network and disk, but only in batches of many records.
        #[setting(
            632, compression.type, Producers, Choice(&["none", "gzip", "snappy", "lz4", "zstd"]),
            section(Batches, 3)
        )]
        pub compression: Codec = Codec::None,
        /// What the values look like, which decides how well they compress: small JSON events, large JSON orders, lines
        /// of a log, random bytes, or one repeated letter.
        #[setting(
            472, value.content, Workload, Choice(&["event", "order", "log", "random", "repeated"]),
            label("value content"), section(Batches, 4)
        )]
        pub content: Content = Content::Event,
        /// How many bytes may wait in the producer. When the memory is full, send() blocks.
        #[setting(640, buffer.memory, Producers, number(0, 1 << 40), section(Capacity, 3))]
        pub buffer_memory: u64 = 33_554_432,
        /// How long send() waits for metadata or memory before it fails.
        #[setting(650, max.block.ms, Producers, millis(0, HOUR_MS))]
        pub max_block_us: Micros = 60_000_000,
        /// Largest request of a producer, in bytes.
        #[setting(660, max.request.size, Producers, number(1, INT))]
        pub max_request_size: u32 = 1_048_576,
        /// How many requests to a broker may be unanswered. More hide the delay of the network. Without idempotence, a
        /// retry can then swap batches.
        #[setting(670, max.in.flight.requests.per.connection, Producers, number(1, 1_000))]
        pub max_in_flight: u32 = 5,
        /// How often a batch is sent again. Usually delivery.timeout.ms ends this first.
        #[setting(680, retries, Producers, number(0, INT))]
        pub retries: u32 = 2_147_483_647,
        /// Whether a leader that cannot be reached uses up the retries, as in sarama and kafkajs. Records then fail
        /// during a failover. Java's producer waits without counting, and so does each idempotent one.
        #[setting(688, retry.count.unreachable, Producers, Switch, label("unreachable leader uses up retries"))]
        pub counts_unreachable: bool = false,
        /// How long producers and consumers wait before they try again; doubled each time.
        // A random fifth more or less (KIP-580).
        #[setting(690, retry.backoff.ms, Producers, millis(0, HOUR_MS), then(Setup::copy_common_client_settings))]
        pub retry_backoff_us: Micros = 100_000,
        /// Longest time that producers and consumers wait before they try again, even the first time.
        #[setting(700, retry.backoff.max.ms, Producers, millis(0, HOUR_MS), then(Setup::copy_common_client_settings))]
        pub retry_backoff_max_us: Micros = 1_000_000,
        /// How long producers and consumers wait for an answer, and a leader for its followers.
        #[setting(710, request.timeout.ms, Producers, millis(1, HOUR_MS), then(Setup::copy_common_client_settings))]
        pub request_timeout_us: Micros = 30_000_000,
        /// How long a record may take before it fails, from the first record of its batch on. At least linger.ms plus
        /// request.timeout.ms. If not set: 120000, or that sum if it is higher.
        #[setting(720, delivery.timeout.ms, Producers, optional_millis(1, HOUR_MS))]
        pub delivery_timeout_us: Option<Micros> = None,
        /// Whether batches are numbered, so that brokers drop duplicates and keep the order. It needs acks=all and
        /// retries. Without them it is off, or refused if you set it to true. It allows at most 5 requests in flight.
        // See `ProducerConfig::is_idempotent`.
        #[setting(350, enable.idempotence, Producers, Switch, section(Producers, 4))]
        pub enable_idempotence: bool = true,
        /// How long a client waits before it reconnects to a broker that refused it; doubled each time. Longer spares
        /// the broker, but the client is back later.
        // A random fifth more or less.
        #[setting(360, reconnect.backoff.ms, Producers, millis(0, HOUR_MS), then(Setup::copy_common_client_settings))]
        pub reconnect_backoff_us: Micros = RECONNECT_BACKOFF_US,
        /// Longest time that a client waits before it reconnects. If you change only reconnect.backoff.ms, that wait is
        /// not doubled.
        #[setting(370, reconnect.backoff.max.ms, Producers, millis(0, HOUR_MS), then(Setup::copy_common_client_settings))]
        pub reconnect_backoff_max_us: Micros = RECONNECT_BACKOFF_MAX_US,
        /// How often producers and consumers refresh their metadata when nothing goes wrong. A group can take this long
        /// to notice new partitions.
        #[setting(730, metadata.max.age.ms, Producers, millis(1, HOUR_MS), then(Setup::copy_common_client_settings))]
        pub metadata_max_age_us: Micros = 300_000_000,
        /// Whether a producer asks for the leaders after a request has timed out. kafkajs does not: it writes to a
        /// silent broker until metadata.max.age.ms is over.
        #[setting(738, metadata.after.timeout, Producers, Switch, label("metadata refresh after a timeout"))]
        pub refreshes_after_timeout: bool = true,
        /// Whether records without a key go to partitions with short queues more often.
        #[setting(740, partitioner.adaptive.partitioning.enable, Producers, Switch)]
        pub adaptive_partitioning: bool = true,
        /// Which partitioner the producers use; with commas, each has its own, in turn. Two with different hashes put
        /// the same key on two partitions, and its order is lost. round-robin and uniform-sticky ignore keys.
        /// default-2.4 is that of Kafka 2.4 to 3.2. Names with an underscore are librdkafka's. The name of a client
        /// does what that client does. prefix:3 and part:|:1 hash only a part of the key, so keys with the same part
        /// stay together.
        // Never empty.
        #[setting(1020, partitioner.class, Producers, form::<Vec<PartitionerClass>>(), section(Producers, 5))]
        pub partitioners: Vec<PartitionerClass> = vec![PartitionerClass::default()],
        /// Whether the default partitioner ignores keys: the load is even, but keys have no order. No effect with
        /// another partitioner.class.
        #[setting(1030, partitioner.ignore.keys, Producers, Switch)]
        pub partitioner_ignore_keys: bool = false,
        /// How long batches may wait for a broker before records without a key avoid it. 0 turns this off: then the
        /// records for its partitions fill the memory.
        #[setting(1040, partitioner.availability.timeout.ms, Producers, millis(0, HOUR_MS))]
        pub partitioner_availability_timeout_us: Micros = 0,
        /// With an id, the producers write in transactions; each adds its number in its topic to it. An id holds for
        /// the whole cluster: a new producer with the same id fences the old one. Empty for no transactions.
        #[setting(
            1500, transactional.id, Transactions, OPTIONAL_NAME,
            inherited(false), section(Transactions, 1), section(TransactionalIds, 1)
        )]
        pub transactional_id: Arc<str> = "".into(),
        /// What each producer of a topic adds to transactional.id. With number, the ids are shop-1, shop-2 and so on.
        /// With none, all have the same id, and fence each other.
        #[setting(
            1507, transaction.id.suffix, Transactions, Choice(&["none", "number"]),
            inherited(false), label("suffix of the transactional id"), section(TransactionalIds, 2)
        )]
        pub numbers_transactional_id: bool = true,
        /// How long a transaction may be open, from its first record. Then the coordinator aborts it. Until then,
        /// read_committed consumers wait for it.
        #[setting(1510, transaction.timeout.ms, Transactions, millis(1, YEARS_MS))]
        pub transaction_timeout_us: Micros = 60_000_000,
        /// Meant for transactions that another system decides (KIP-939). Kafka 4.4 accepts it, and it changes nothing:
        /// the transaction still times out.
        #[setting(1515, transaction.two.phase.commit.enable, Transactions, Switch)]
        pub two_phase_commit: bool = false,
        /// How long after its first record the application ends a transaction. Longer needs fewer markers, but readers
        /// wait. With 0 you begin and end transactions yourself.
        #[setting(
            1520, transaction.interval.ms, Transactions, millis(0, HOUR_MS),
            label("transaction length (ms)"), section(Transactions, 2), section(TransactionalIds, 3)
        )]
        pub transaction_interval_us: Micros = 100_000,
        /// Percentage of its transactions that the application aborts instead of committing them.
        #[setting(
            1530, transaction.abort.percent, Transactions, number(0, 100),
            label("aborted transactions (%)"), section(Transactions, 3)
        )]
        pub abort_percent: u8 = 0,
    }
}

impl ProducerConfig {
    /// Returns the partition of a key under the first configured partitioner. Falls back to Java's murmur2 if that
    /// partitioner does not hash the key.
    #[must_use]
    pub fn partition_of(&self, key: &str, partitions: u16) -> u16 {
        let hashed = self.partitioners.first().and_then(|class| {
            let hash = class.by_key().hash()?;
            hash.partition(class.part_of(key).as_bytes(), partitions.into())
        });
        hashed.map_or_else(
            || crate::base::murmur2::partition_of(key, partitions),
            |index| index as u16,
        )
    }

    /// Settings for a topic, with Kafka's defaults.
    #[must_use]
    pub fn new(topic: &str) -> Self {
        Self {
            topic: topic.into(),
            ..Self::default()
        }
    }

    /// Returns the partitioner of the producer with this number, from 1. The configured partitioners are assigned round
    /// robin.
    #[must_use]
    pub fn partitioner_of(&self, producer: u8) -> PartitionerClass {
        let mut in_turn = self.partitioners.iter().cycle();
        let class = in_turn.nth(usize::from(producer.saturating_sub(1)));
        class.cloned().unwrap_or_default()
    }

    /// The maximum number of requests in flight that idempotence allows
    /// (`ProducerConfig.MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION_FOR_IDEMPOTENCE`).
    pub const MAX_IN_FLIGHT: u32 = 5;

    /// The effective `delivery.timeout.ms`. If it is not set, the default is raised to at least `linger.ms` plus
    /// `request.timeout.ms` (`KafkaProducer.configureDeliveryTimeout`).
    #[must_use]
    pub fn delivery_timeout(&self) -> Micros {
        let default = || Self::DELIVERY_TIMEOUT_US.max(self.min_delivery_timeout());
        self.delivery_timeout_us.unwrap_or_else(default)
    }

    /// Whether the library refuses `delivery.timeout.ms` as too short. Only Java and kafka-python check it. For most
    /// others it only stands for a timeout of their own.
    pub(crate) fn has_short_delivery_timeout(&self) -> bool {
        use ClientLibrary::{Java, KafkaPython};
        matches!(self.library, ClientLibrary::None | Java | KafkaPython)
            && self.delivery_timeout() < self.min_delivery_timeout()
    }

    /// The part of `buffer.memory` that a batch takes from its first record on. Only Java allocates all of `batch.size`.
    /// The other libraries count what is in their large batches, which Java's default stands for.
    pub(super) fn reserved_batch_bytes(&self) -> u32 {
        match self.library {
            ClientLibrary::None | ClientLibrary::Java => self.batch_size,
            _ => self.batch_size.min(Self::BATCH_SIZE),
        }
    }

    /// Sum of `linger.ms` and `request.timeout.ms`: a batch can wait for both, one after the other.
    #[must_use]
    pub(crate) fn min_delivery_timeout(&self) -> Micros {
        self.linger_us.saturating_add(self.request_timeout_us)
    }

    const BATCH_SIZE: u32 = 16_384;
    const DELIVERY_TIMEOUT_US: Micros = 120_000_000;

    /// The format of the producer's batches: codec, kind of content, and whether they are transactional.
    pub(super) fn format(&self) -> BatchFormat {
        BatchFormat {
            codec: self.compression,
            content: self.content,
            is_transactional: !self.transactional_id.is_empty(),
            ..BatchFormat::default()
        }
    }

    /// Returns the `retry.backoff.max.ms` that is in effect.
    pub(crate) fn longest_retry_backoff_us(&self) -> Micros {
        use ClientLibrary::{Aiokafka, KafkaPython, Platformatic, Sarama};
        match self.library {
            // These have only a constant backoff, so nothing caps it.
            KafkaPython | Aiokafka | Platformatic | Sarama => self.retry_backoff_max_us.max(self.retry_backoff_us),
            _ => self.retry_backoff_max_us,
        }
    }

    /// Returns the `reconnect.backoff.max.ms` that is in effect. If only `reconnect.backoff.ms` is set, that backoff is
    /// constant (`CommonClientConfigs.postProcessReconnectBackoffConfigs`).
    pub(crate) fn longest_reconnect_backoff_us(&self) -> Micros {
        let is_only_initial_set = self.reconnect_backoff_us != RECONNECT_BACKOFF_US
            && self.reconnect_backoff_max_us == RECONNECT_BACKOFF_MAX_US;
        if is_only_initial_set {
            self.reconnect_backoff_us
        } else {
            self.reconnect_backoff_max_us
        }
    }

    /// Returns the settings of the network client that the producer uses.
    pub(super) fn client(&self) -> ClientConfig {
        ClientConfig {
            kind: ClientKind::Producer,
            login: self.login.clone(),
            max_in_flight: self.max_in_flight.max(1) as usize,
            request_timeout_us: self.request_timeout_us,
            retry: Backoff::new(self.retry_backoff_us, self.longest_retry_backoff_us()),
            reconnect: Backoff::new(self.reconnect_backoff_us, self.longest_reconnect_backoff_us()),
        }
    }

    /// Returns whether the producer refreshes its metadata after this error.
    pub(super) fn refreshes_after(&self, error: ErrorCode) -> bool {
        self.refreshes_after_timeout || error != ErrorCode::RequestTimedOut
    }

    /// Returns whether batches get sequence numbers. As in Kafka, the default is overridden if another setting rules it
    /// out (`ProducerConfig.maybeOverrideEnableIdempotence`).
    #[must_use]
    pub fn is_idempotent(&self) -> bool {
        self.enable_idempotence && self.acks == Acks::All && self.retries > 0
    }
}
