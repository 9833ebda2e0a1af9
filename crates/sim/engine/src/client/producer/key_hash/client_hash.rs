//! The hash rules under the names that clients give them, so that they can be compared with each other and with the
//! keys in a topic.

use super::{Algorithm, KeyHash, Sign};

/// A client's rule that turns a key into a partition.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ClientHash {
    /// The Java client: murmur2, sign bit dropped (`BuiltInPartitioner.partitionForKey`).
    Java,
    /// librdkafka's `consistent`: CRC-32.
    Consistent,
    /// librdkafka's `consistent_random`, its default: CRC-32. An empty key has no fixed partition.
    ConsistentRandom,
    /// librdkafka's `murmur2`: the same as Java.
    Murmur2,
    /// librdkafka's `murmur2_random`: the same as Java.
    Murmur2Random,
    /// librdkafka's `fnv1a`: the absolute value of FNV-1a.
    Fnv1a,
    /// librdkafka's `fnv1a_random`: the same as `fnv1a`.
    Fnv1aRandom,
    /// sarama's `NewHashPartitioner`, its default: FNV-1a as a signed number, the remainder's absolute value.
    Sarama,
    /// sarama's `NewReferenceHashPartitioner`: FNV-1a, sign bit dropped as Java drops murmur2's.
    SaramaReference,
    /// kafka-go's `Hash` balancer: the same as sarama's default.
    KafkaGo,
    /// @platformatic/kafka: murmur2 as an unsigned number.
    Platformatic,
    /// kafkajs 1.x, and `LegacyPartitioner` of 2.x: murmur2 in floating point.
    KafkaJsLegacy,
    /// The `kafka` crate for Rust: xxHash32. An empty key has no fixed partition.
    KafkaRust,
    /// sarama's `NewCustomHashPartitioner` with CRC-32: a signed number.
    SaramaCrc32,
    /// franz-go's `SaramaHasher` with FNV-1a: an unsigned number.
    FranzGoFnv1a,
    /// kafka-node with its keyed partitioner.
    KafkaNode,
    /// pykafka's `HashingPartitioner`: SHA-1.
    PyKafka,
    /// Spring Cloud Stream up to 5.0, with a `partition-key-expression` that yields a string: its `hashCode()`, without
    /// the sign. Since 5.1, it hashes the string as Java does.
    SpringCloudStream,
}

impl ClientHash {
    /// All rules. Of several that agree, the most widely used comes first.
    pub const ALL: [ClientHash; 18] = [
        ClientHash::Java,
        ClientHash::ConsistentRandom,
        ClientHash::Consistent,
        ClientHash::Murmur2Random,
        ClientHash::Murmur2,
        ClientHash::Fnv1aRandom,
        ClientHash::Fnv1a,
        ClientHash::Sarama,
        ClientHash::SaramaReference,
        ClientHash::KafkaGo,
        ClientHash::Platformatic,
        ClientHash::KafkaJsLegacy,
        ClientHash::KafkaRust,
        ClientHash::SaramaCrc32,
        ClientHash::FranzGoFnv1a,
        ClientHash::SpringCloudStream,
        ClientHash::KafkaNode,
        ClientHash::PyKafka,
    ];

    /// Name of the rule in its client.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            ClientHash::Java => "murmur2 (Java)",
            ClientHash::Consistent => "consistent",
            ClientHash::ConsistentRandom => "consistent_random",
            ClientHash::Murmur2 => "murmur2",
            ClientHash::Murmur2Random => "murmur2_random",
            ClientHash::Fnv1a => "fnv1a",
            ClientHash::Fnv1aRandom => "fnv1a_random",
            ClientHash::Sarama => "NewHashPartitioner",
            ClientHash::SaramaReference => "NewReferenceHashPartitioner",
            ClientHash::KafkaGo => "Hash",
            ClientHash::Platformatic => "@platformatic/kafka",
            ClientHash::KafkaJsLegacy => "LegacyPartitioner",
            ClientHash::KafkaRust => "DefaultPartitioner (kafka crate)",
            ClientHash::SaramaCrc32 => "NewCustomHashPartitioner(crc32.NewIEEE)",
            ClientHash::FranzGoFnv1a => "SaramaHasher(fnv32a)",
            ClientHash::KafkaNode => "keyed (kafka-node)",
            ClientHash::PyKafka => "HashingPartitioner",
            ClientHash::SpringCloudStream => "hashCode() (Spring Cloud Stream up to 5.0)",
        }
    }

    /// Returns how the client hashes a key: with which function, and how it treats the hash's sign bit before it takes
    /// the remainder. `skipping_empty` treats an empty key like no key.
    #[must_use]
    pub fn key_hash(self) -> KeyHash {
        let crc32 = KeyHash::new(Algorithm::Crc32, Sign::Unsigned);
        match self {
            ClientHash::Java | ClientHash::Murmur2 | ClientHash::Murmur2Random => KeyHash::JAVA,
            ClientHash::Consistent => crc32,
            ClientHash::ConsistentRandom => crc32.skipping_empty(),
            ClientHash::Fnv1a | ClientHash::Fnv1aRandom | ClientHash::Sarama | ClientHash::KafkaGo => {
                KeyHash::new(Algorithm::Fnv1a, Sign::Absolute)
            }
            ClientHash::SaramaReference => KeyHash::new(Algorithm::Fnv1a, Sign::Dropped),
            ClientHash::Platformatic => KeyHash::new(Algorithm::Murmur2, Sign::Unsigned),
            ClientHash::KafkaJsLegacy => KeyHash::new(Algorithm::Murmur2InDoubles, Sign::Dropped),
            ClientHash::KafkaRust => KeyHash::new(Algorithm::XxHash32, Sign::Unsigned).skipping_empty(),
            ClientHash::SaramaCrc32 => KeyHash::new(Algorithm::Crc32, Sign::Absolute),
            ClientHash::FranzGoFnv1a => KeyHash::new(Algorithm::Fnv1a, Sign::Unsigned),
            ClientHash::KafkaNode => KeyHash::new(Algorithm::Times31, Sign::Unsigned),
            ClientHash::PyKafka => KeyHash::new(Algorithm::Sha1, Sign::Unsigned),
            ClientHash::SpringCloudStream => KeyHash::new(Algorithm::HashCode, Sign::Absolute),
        }
    }

    /// Hash function of the rule.
    #[must_use]
    pub fn algorithm(self) -> Algorithm {
        self.key_hash().algorithm
    }

    /// Clients that use the rule by default. Empty if it must be configured.
    ///
    /// kafka-go's writer uses round robin by default, so its `Hash` is not a default.
    #[must_use]
    pub fn default_of(self) -> &'static str {
        match self {
            ClientHash::Java => "Java, Kafka Streams, Kafka Connect, franz-go",
            ClientHash::ConsistentRandom => {
                "librdkafka, and with it confluent-kafka for Python, Go and .NET, and rdkafka for Rust, Node.js and Ruby; \
                 also confluent-kafka for Rust"
            }
            ClientHash::Sarama => "sarama (Go)",
            ClientHash::Platformatic => "@platformatic/kafka (JavaScript)",
            ClientHash::KafkaJsLegacy => "kafkajs 1.x (JavaScript)",
            ClientHash::KafkaRust => "the kafka crate (Rust)",
            _ => "",
        }
    }

    /// The partition of a record with that key. `None` if the client chooses it at random, and if there are no
    /// partitions.
    #[must_use]
    pub fn partition(self, key: &[u8], partitions: u32) -> Option<u32> {
        self.key_hash().partition(key, partitions)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    #[test]
    fn fnv1a_has_the_values_of_librdkafkas_own_test() {
        // `unittest_fnv1a` in rdfnv1a.c. Its values come from Go.
        let unaligned = "PreAmbleWillBeRemoved,ThePrePartThatIs";
        let values = [
            ("kafka", 0x0d33_c4e1),
            ("giberish123456789", 0x77a5_8295),
            ("1234", 0x023b_dd03),
            ("234", 0x2dea_3cd2),
            ("34", 0x740f_a83e),
            ("4", 0x310c_a263),
            (unaligned, 0x65cb_d69c),
            (&unaligned[1..], 0x6e49_c79a),
            (&unaligned[2..], 0x69ee_d356),
            (&unaligned[3..], 0x6abc_c023),
            ("", 0x7ee3_623b),
        ];
        let KeyHash { algorithm, sign, .. } = ClientHash::Fnv1a.key_hash();
        for (text, value) in values {
            assert_eq!(sign.of(algorithm.hash(text.as_bytes())), value, "{text}");
        }
    }

    #[test]
    fn saramas_two_partitioners_differ_where_the_hash_is_negative() {
        let key = b"a"; // 0xe40c292c
        let signed = 0xe40c_292c_u32.cast_signed();
        assert_eq!(
            ClientHash::Sarama.partition(key, 7),
            Some((signed % 7).unsigned_abs()),
            "partitioner.go: the remainder, then the sign"
        );
        assert_eq!(ClientHash::SaramaReference.partition(key, 7), Some(0x640c_292c % 7));
        assert_ne!(
            ClientHash::Sarama.partition(key, 7),
            ClientHash::SaramaReference.partition(key, 7)
        );
    }

    #[test]
    fn an_empty_key_is_placed_at_random_or_hashed() {
        assert_eq!(ClientHash::ConsistentRandom.partition(b"", 6), None);
        assert_eq!(ClientHash::Consistent.partition(b"", 6), Some(0));
        assert!(ClientHash::Murmur2Random.partition(b"", 6).is_some(), "empty is a key");
    }

    #[test]
    fn the_same_key_can_have_another_partition_with_another_client() {
        let of = |hash: ClientHash| hash.partition(b"user-1", 6);
        assert_eq!(of(ClientHash::Java), Some(2));
        assert_eq!(of(ClientHash::ConsistentRandom), Some(2), "by luck");
        assert_eq!(ClientHash::Java.partition(b"user-1", 7), Some(3));
        assert_eq!(ClientHash::ConsistentRandom.partition(b"user-1", 7), Some(5));
    }

    proptest! {
        #[test]
        fn a_partition_is_in_range(key in prop::collection::vec(any::<u8>(), 0..80), partitions in 1..=u32::MAX) {
            for hash in ClientHash::ALL {
                prop_assert!(hash.partition(&key, partitions).is_none_or(|p| p < partitions));
                prop_assert_eq!(hash.partition(&key, 0), None);
            }
        }
    }
}
