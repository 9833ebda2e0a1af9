//! The partitioners of the client libraries, as data.

use super::{ClientSetting, Library};
use crate::client::producer::key_hash::{Algorithm, KeyHash, Sign};
use crate::client::producer::keyless::Keyless::{
    self, AsEmptyKey, ByApplication, First, InTurn, InTurnFromAny, LeastBytes, Random, Refused, StickyBy64KiB,
    StickyByBatch, StickyByBatchSize, StickyByTime,
};
use crate::client::producer::partitioner_class::{ByKey, NamedPartitioner};

const fn library(
    language: &'static str,
    name: &'static str,
    version: &'static str,
    settings: &'static [ClientSetting],
) -> Library {
    Library {
        language,
        name,
        version,
        has_librdkafka: false,
        settings,
    }
}

const fn librdkafka(
    language: &'static str,
    name: &'static str,
    version: &'static str,
    settings: &'static [ClientSetting],
) -> Library {
    Library {
        has_librdkafka: true,
        ..library(language, name, version, settings)
    }
}

const fn set(text: &'static str, partitioner: NamedPartitioner) -> ClientSetting {
    ClientSetting {
        text,
        partitioner,
        is_measured: true,
    }
}

/// A setting whose partitioner has its own name.
const fn own(text: &'static str, name: &'static str, by_key: ByKey, without_key: Keyless) -> ClientSetting {
    set(text, NamedPartitioner::new(name, by_key, without_key))
}

/// A setting that hashes as Java does, according to the client's source.
const fn as_java(text: &'static str, without_key: Keyless) -> ClientSetting {
    ClientSetting {
        is_measured: false,
        ..own(text, "", MURMUR2, without_key)
    }
}

const fn hashed(algorithm: Algorithm, sign: Sign) -> ByKey {
    ByKey::Hashed(KeyHash::new(algorithm, sign))
}

const fn skipping_empty(algorithm: Algorithm, sign: Sign) -> ByKey {
    ByKey::Hashed(KeyHash::new(algorithm, sign).skipping_empty())
}

const JAVASCRIPT: &str = "JavaScript";
const PYTHON: &str = "Python";
const JAVA: &str = "Java";
const GO: &str = "Go";
const RUST: &str = "Rust";

/// With an expression, it chooses the partition before Java's client can.
const SPRING_CLOUD_STREAM: &str = "Spring Cloud Stream (partition-key-expression)";

const MURMUR2: ByKey = hashed(Algorithm::Murmur2, Sign::Dropped);
const HASH_CODE: ByKey = hashed(Algorithm::HashCode, Sign::Absolute);
const MURMUR2_UNSIGNED: ByKey = hashed(Algorithm::Murmur2, Sign::Unsigned);
const MURMUR2_IN_DOUBLES: ByKey = hashed(Algorithm::Murmur2InDoubles, Sign::Dropped);
const CRC32: ByKey = hashed(Algorithm::Crc32, Sign::Unsigned);
const CRC32_OR_CHANCE: ByKey = skipping_empty(Algorithm::Crc32, Sign::Unsigned);
const CRC32_SIGNED: ByKey = hashed(Algorithm::Crc32, Sign::Absolute);
const FNV1A: ByKey = hashed(Algorithm::Fnv1a, Sign::Absolute);
const FNV1A_SIGN_DROPPED: ByKey = hashed(Algorithm::Fnv1a, Sign::Dropped);
const FNV1A_UNSIGNED: ByKey = hashed(Algorithm::Fnv1a, Sign::Unsigned);
const XX_HASH: ByKey = skipping_empty(Algorithm::XxHash32, Sign::Unsigned);
const TIMES_31: ByKey = hashed(Algorithm::Times31, Sign::Unsigned);
const SHA1: ByKey = hashed(Algorithm::Sha1, Sign::Unsigned);
const IGNORED: ByKey = ByKey::Ignored;

/// The only setting of clients without a partitioner: the application chooses the partition.
const CALLER: ClientSetting = own("default", "", ByKey::ByApplication, ByApplication);

/// All libraries, in the order of the measurements.
pub(super) static LIBRARIES: [Library; 32] = [
    library(
        JAVASCRIPT,
        "kafkajs",
        "2.2.4",
        &[own("Producer", "kafkajs", MURMUR2, InTurnFromAny)],
    ),
    library(
        JAVASCRIPT,
        "kafkajs",
        "1.16.0",
        &[
            own(
                "Producer (same as Partitioners.LegacyPartitioner in 2.x)",
                "kafkajs-legacy",
                MURMUR2_IN_DOUBLES,
                InTurnFromAny,
            ),
            as_java(
                "Partitioners.JavaCompatiblePartitioner (Partitioners.DefaultPartitioner in 2.x)",
                InTurnFromAny,
            ),
        ],
    ),
    library(
        JAVASCRIPT,
        "kafkajs-fixes",
        "2.3.1",
        &[own("Producer", "kafkajs-fixes", MURMUR2, InTurnFromAny)],
    ),
    library(
        JAVASCRIPT,
        "kafkajs-patched-cpu-utilization",
        "2.2.6",
        &[own("Producer", "kafkajs-patched", MURMUR2, InTurnFromAny)],
    ),
    library(
        JAVASCRIPT,
        "@platformatic/kafka",
        "2.15.0",
        &[
            own("Producer", "platformatic", MURMUR2_UNSIGNED, InTurn),
            as_java("partitioner: compatibilityPartitioner", First),
        ],
    ),
    library(
        JAVASCRIPT,
        "kafka-ts",
        "1.5.0",
        &[own(
            "Producer",
            "kafka-ts",
            skipping_empty(Algorithm::Murmur2, Sign::Dropped),
            InTurn,
        )],
    ),
    librdkafka(
        JAVASCRIPT,
        "@confluentinc/kafka-javascript",
        "1.11.1",
        &[own(
            "KafkaJS.Kafka().producer()",
            "confluent-kafkajs",
            MURMUR2,
            StickyByTime,
        )],
    ),
    librdkafka(
        JAVASCRIPT,
        "@confluentinc/kafka-javascript",
        "1.11.1",
        &[own(
            "Producer (the node-rdkafka style)",
            "confluent-kafka-javascript",
            CRC32_OR_CHANCE,
            StickyByTime,
        )],
    ),
    librdkafka(
        JAVASCRIPT,
        "node-rdkafka",
        "3.6.1",
        &[own("Producer", "node-rdkafka", CRC32_OR_CHANCE, StickyByTime)],
    ),
    library(
        JAVASCRIPT,
        "kafka-node",
        "5.0.0",
        &[
            own("Producer", "kafka-node", IGNORED, First),
            own(
                "Producer with partitionerType 3 (keyed)",
                "kafka-node-keyed",
                TIMES_31,
                AsEmptyKey,
            ),
        ],
    ),
    library(
        JAVASCRIPT,
        "no-kafka",
        "3.4.4",
        &[own("Producer", "no-kafka", MURMUR2, InTurnFromAny)],
    ),
    library(
        PYTHON,
        "kafka-python",
        "3.0.12",
        &[own("KafkaProducer", "kafka-python", MURMUR2, Random)],
    ),
    library(
        PYTHON,
        "kafka-python-ng",
        "2.2.3",
        &[own("KafkaProducer", "kafka-python-ng", MURMUR2, Random)],
    ),
    library(
        PYTHON,
        "aiokafka",
        "0.14.0",
        &[own("AIOKafkaProducer", "aiokafka", MURMUR2, Random)],
    ),
    library(
        PYTHON,
        "faust-streaming",
        "0.15.3",
        &[own("app.topic().send()", "faust-streaming", MURMUR2, Random)],
    ),
    librdkafka(
        PYTHON,
        "confluent-kafka",
        "2.16.2",
        &[own("Producer", "confluent-kafka", CRC32_OR_CHANCE, StickyByTime)],
    ),
    librdkafka(
        PYTHON,
        "quixstreams",
        "3.28.1",
        &[own("Application.get_producer()", "quixstreams", MURMUR2, AsEmptyKey)],
    ),
    library(
        PYTHON,
        "pykafka",
        "2.8.0",
        &[
            own("Topic.get_producer()", "pykafka", IGNORED, InTurn),
            own(
                "Topic.get_producer(partitioner=HashingPartitioner())",
                "pykafka-hashing",
                SHA1,
                Refused,
            ),
        ],
    ),
    library(
        PYTHON,
        "afkak",
        "21.5.0.post0",
        &[
            own("Producer", "afkak", IGNORED, InTurn),
            as_java("Producer(partitioner_class=HashedPartitioner)", Refused),
        ],
    ),
    library(
        JAVA,
        "KafkaProducer (Apache Kafka)",
        "4.4.0",
        &[set("default", NamedPartitioner::DEFAULT)],
    ),
    library(
        JAVA,
        SPRING_CLOUD_STREAM,
        "5.1.0",
        &[own("default", "spring-cloud-stream", MURMUR2, Refused)],
    ),
    library(
        JAVA,
        SPRING_CLOUD_STREAM,
        "5.0.5",
        &[
            own("default", "spring-cloud-stream-5.0", HASH_CODE, Refused),
            as_java("the header kafka_messageKey, and no expression", StickyByBatchSize),
        ],
    ),
    library(
        GO,
        "sarama",
        "1.62.0",
        &[
            own("default (NewHashPartitioner)", "sarama", FNV1A, Random),
            own(
                "NewReferenceHashPartitioner",
                "sarama-reference",
                FNV1A_SIGN_DROPPED,
                Random,
            ),
            own("NewConsistentCRCHashPartitioner", "sarama-crc32", CRC32, Random),
            own(
                "NewCustomHashPartitioner(crc32.NewIEEE)",
                "sarama-crc32-signed",
                CRC32_SIGNED,
                Random,
            ),
            own("NewMurmur2Partitioner", "sarama-murmur2", MURMUR2, Random),
            set("NewRoundRobinPartitioner", NamedPartitioner::ROUND_ROBIN),
        ],
    ),
    library(
        GO,
        "kafka-go (segmentio)",
        "0.4.51",
        &[
            own("default (Writer without Balancer)", "kafka-go", IGNORED, InTurn),
            own("&Hash{}", "kafka-go-hash", FNV1A, InTurn),
            own("&ReferenceHash{}", "kafka-go-reference", FNV1A_SIGN_DROPPED, Random),
            own("CRC32Balancer{}", "kafka-go-crc32", CRC32_OR_CHANCE, Random),
            set("CRC32Balancer{Consistent: true}", NamedPartitioner::CONSISTENT),
            own("Murmur2Balancer{}", "kafka-go-murmur2", MURMUR2, Random),
            set("Murmur2Balancer{Consistent: true}", NamedPartitioner::MURMUR2),
            own("&LeastBytes{}", "kafka-go-least-bytes", IGNORED, LeastBytes),
        ],
    ),
    library(
        GO,
        "franz-go",
        "1.22.4",
        &[
            own("default (UniformBytesPartitioner)", "franz-go", MURMUR2, StickyBy64KiB),
            set("StickyKeyPartitioner(nil)", NamedPartitioner::DEFAULT_24),
            own(
                "StickyKeyPartitioner(SaramaHasher(fnv32a))",
                "franz-go-fnv1a",
                FNV1A_UNSIGNED,
                StickyByBatch,
            ),
            own(
                "StickyKeyPartitioner(SaramaCompatHasher(fnv32a))",
                "franz-go-sarama",
                FNV1A,
                StickyByBatch,
            ),
            own(
                "StickyKeyPartitioner(SaramaHasher(crc32.ChecksumIEEE))",
                "franz-go-crc32",
                CRC32,
                StickyByBatch,
            ),
            own(
                "StickyKeyPartitioner(KafkaHasher(fnv32a))",
                "franz-go-reference",
                FNV1A_SIGN_DROPPED,
                StickyByBatch,
            ),
            set("RoundRobinPartitioner()", NamedPartitioner::ROUND_ROBIN),
        ],
    ),
    library(
        GO,
        "watermill-kafka",
        "3.0.6",
        &[
            own("default (DefaultMarshaler)", "watermill-kafka", ByKey::Dropped, Random),
            set("NewWithPartitioningMarshaler", NamedPartitioner::FNV1A),
            as_java(
                "NewWithPartitioningMarshaler with sarama.NewMurmur2Partitioner",
                AsEmptyKey,
            ),
        ],
    ),
    librdkafka(
        GO,
        "confluent-kafka-go",
        "2.14.1 (librdkafka 2.14.1)",
        &[
            own(
                "default (consistent_random)",
                "confluent-kafka-go",
                CRC32_OR_CHANCE,
                StickyByTime,
            ),
            set("partitioner=consistent", NamedPartitioner::CONSISTENT),
            set("partitioner=murmur2", NamedPartitioner::MURMUR2),
            set("partitioner=murmur2_random", NamedPartitioner::MURMUR2_RANDOM),
            set("partitioner=fnv1a_random", NamedPartitioner::FNV1A_RANDOM),
        ],
    ),
    librdkafka(
        RUST,
        "rdkafka",
        "0.40.0 (librdkafka 2.16.0)",
        &[
            own("default (consistent_random)", "rdkafka", CRC32_OR_CHANCE, StickyByTime),
            set("partitioner=murmur2_random", NamedPartitioner::MURMUR2_RANDOM),
        ],
    ),
    // A translation of Java's client, so it has none of librdkafka's settings.
    library(
        RUST,
        "confluent-kafka (Rust)",
        "1.0.0",
        &[
            own("default", "confluent-kafka-rust", CRC32_OR_CHANCE, StickyByBatchSize),
            own(
                "partitioner.type=Murmur2RandomPartitioner",
                "confluent-kafka-rust-murmur2",
                MURMUR2,
                StickyByBatchSize,
            ),
        ],
    ),
    library(
        RUST,
        "kafka",
        "0.10.0",
        &[own("default (DefaultPartitioner)", "kafka-rust", XX_HASH, InTurn)],
    ),
    library(RUST, "rskafka", "0.6.0", &[CALLER]),
    library(RUST, "samsa", "0.1.8", &[CALLER]),
];
