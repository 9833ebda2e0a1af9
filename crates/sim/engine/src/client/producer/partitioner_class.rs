//! The partitioner of a producer (`partitioner.class`).

use super::clients::Client;
use super::key_hash::{Algorithm, KeyHash, Sign};
use super::key_part::KeyPart;
use super::keyless::Keyless;
use std::fmt;

/// The effect of a key on the partition.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ByKey {
    /// The hash of the key decides the partition.
    Hashed(KeyHash),
    /// The key has no effect on the partition.
    Ignored,
    /// The key has no effect and is not sent: the record is stored without a key.
    Dropped,
    /// The key has no effect: the application chooses the partition of each record.
    ByApplication,
}

impl ByKey {
    /// The hash rule, or `None` if the key does not decide the partition.
    #[must_use]
    pub fn hash(self) -> Option<KeyHash> {
        match self {
            ByKey::Hashed(hash) => Some(hash),
            _ => None,
        }
    }

    /// Name of the rule, as shown to users.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            ByKey::Hashed(hash) => hash.name(),
            ByKey::Ignored => "none: the key is ignored",
            ByKey::Dropped => "none: no key is sent",
            ByKey::ByApplication => "none: the caller names the partition of each record",
        }
    }
}

/// A named partitioner: one rule for records with a key, and an independent one for records without.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct NamedPartitioner {
    /// Name in `partitioner.class`; empty for a client without a partitioner.
    pub name: &'static str,
    /// Rule for records with a key.
    pub by_key: ByKey,
    /// Rule for records without a key.
    pub without_key: Keyless,
}

impl NamedPartitioner {
    /// Creates a partitioner from its rules for records with and without a key.
    #[must_use]
    pub const fn new(name: &'static str, by_key: ByKey, without_key: Keyless) -> Self {
        Self {
            name,
            by_key,
            without_key,
        }
    }

    /// Kafka's default since 3.3, if no class is set.
    pub const DEFAULT: Self = Self::new("default", JAVA, Keyless::StickyByBatchSize);
    /// `RoundRobinPartitioner`, and the same rule in other clients.
    pub(crate) const ROUND_ROBIN: Self = Self::new("round-robin", ByKey::Ignored, Keyless::InTurn);
    /// `UniformStickyPartitioner` (2.4 to 3.x, KIP-480).
    pub(crate) const UNIFORM_STICKY: Self = Self::new("uniform-sticky", ByKey::Ignored, Keyless::StickyByBatch);
    /// `DefaultPartitioner` of Kafka 2.4 to 3.2.
    pub(crate) const DEFAULT_24: Self = Self::new("default-2.4", JAVA, Keyless::StickyByBatch);
    /// librdkafka's `consistent`.
    pub(crate) const CONSISTENT: Self = Self::new("consistent", CRC32, Keyless::AsEmptyKey);
    /// librdkafka's `consistent_random`, its default.
    pub(crate) const CONSISTENT_RANDOM: Self = Self::new("consistent_random", CRC32_OR_CHANCE, Keyless::StickyByTime);
    /// librdkafka's `murmur2`.
    pub(crate) const MURMUR2: Self = Self::new("murmur2", JAVA, Keyless::AsEmptyKey);
    /// librdkafka's `murmur2_random`.
    pub(crate) const MURMUR2_RANDOM: Self = Self::new("murmur2_random", JAVA, Keyless::StickyByTime);
    /// librdkafka's `fnv1a`.
    pub(crate) const FNV1A: Self = Self::new("fnv1a", FNV1A, Keyless::AsEmptyKey);
    /// librdkafka's `fnv1a_random`.
    pub(crate) const FNV1A_RANDOM: Self = Self::new("fnv1a_random", FNV1A, Keyless::StickyByTime);

    /// Partitioners that have their own name rather than that of a client library.
    pub(crate) const GENERAL: [Self; 10] = [
        Self::DEFAULT,
        Self::ROUND_ROBIN,
        Self::UNIFORM_STICKY,
        Self::DEFAULT_24,
        Self::CONSISTENT_RANDOM,
        Self::MURMUR2_RANDOM,
        Self::FNV1A_RANDOM,
        Self::CONSISTENT,
        Self::MURMUR2,
        Self::FNV1A,
    ];

    /// All partitioners with a name, each once: first the general ones, then those of the clients.
    pub fn all() -> impl Iterator<Item = Self> {
        let general = Self::GENERAL.into_iter();
        let of_clients = Client::all().map(Client::partitioner);
        let of_clients = of_clients.filter(|one| !one.name.is_empty() && !Self::GENERAL.contains(one));
        general.chain(of_clients)
    }

    /// Returns the partition of a record with this key. `None` if the partitioner gives the key no fixed partition.
    #[must_use]
    pub fn partition(self, key: &[u8], partitions: u32) -> Option<u32> {
        match self.by_key.hash() {
            Some(hash) => hash.partition(key, partitions),
            None => self.partition_without_key(partitions),
        }
    }

    /// Returns the partition that gets all records without a key. `None` if they have no fixed partition.
    #[must_use]
    pub fn partition_without_key(self, partitions: u32) -> Option<u32> {
        match self.without_key {
            Keyless::First if partitions > 0 => Some(0),
            Keyless::AsEmptyKey => self.by_key.hash()?.partition(b"", partitions),
            _ => None,
        }
    }
}

/// The Java client's rule for keys: murmur2 with the sign bit cleared.
const JAVA: ByKey = ByKey::Hashed(KeyHash::JAVA);
const CRC32: ByKey = ByKey::Hashed(KeyHash::new(Algorithm::Crc32, Sign::Unsigned));
const CRC32_OR_CHANCE: ByKey = ByKey::Hashed(KeyHash::new(Algorithm::Crc32, Sign::Unsigned).skipping_empty());
const FNV1A: ByKey = ByKey::Hashed(KeyHash::new(Algorithm::Fnv1a, Sign::Absolute));

/// The value of `partitioner.class`: how a producer chooses the partition of a record that specifies none.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum PartitionerClass {
    /// A partitioner with a name.
    Named(NamedPartitioner),
    /// A custom class: murmur2 of a part of the key, and round robin without a key.
    KeyPart(KeyPart),
}

impl Default for PartitionerClass {
    fn default() -> Self {
        PartitionerClass::Named(NamedPartitioner::DEFAULT)
    }
}

impl PartitionerClass {
    /// Describes the values that [`PartitionerClass::parse`] accepts. Worded to follow *must be* in an error message.
    pub(crate) const ALLOWED: &'static str = "default, round-robin, uniform-sticky, default-2.4, consistent_random, \
                                       murmur2_random, fnv1a_random, a client such as kafkajs, sarama or kafka-go, \
                                       prefix:3 or part:|:1, or several of them with commas between";

    /// Parses the name of a partitioner, or a key part such as `prefix:3`. Returns `None` for anything else.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        if text.is_empty() {
            return None;
        }
        let named = NamedPartitioner::all().find(|named| named.name == text);
        named
            .map(PartitionerClass::Named)
            .or_else(|| KeyPart::parse(text).map(PartitionerClass::KeyPart))
    }

    /// How a record's key affects its partition.
    #[must_use]
    pub fn by_key(&self) -> ByKey {
        match self {
            PartitionerClass::Named(named) => named.by_key,
            PartitionerClass::KeyPart(_) => JAVA,
        }
    }

    /// The rule for records without a key.
    #[must_use]
    pub fn without_key(&self) -> Keyless {
        match self {
            PartitionerClass::Named(named) => named.without_key,
            PartitionerClass::KeyPart(_) => Keyless::InTurn,
        }
    }

    /// Returns the part of the key that is hashed.
    #[must_use]
    pub fn part_of<'k>(&self, key: &'k str) -> &'k str {
        match self {
            PartitionerClass::Named(_) => key,
            PartitionerClass::KeyPart(part) => part.of(key),
        }
    }

    /// Returns whether this is the partitioner that producers use when no class is set. Only that one supports
    /// `partitioner.ignore.keys`.
    #[must_use]
    pub fn is_built_in(&self) -> bool {
        self.without_key() == Keyless::StickyByBatchSize
    }

    /// Returns whether the partitioner is called again for a record that needs a new batch (`Partitioner.onNewBatch`,
    /// KIP-480; removed in Kafka 4.0).
    pub(super) fn hears_of_new_batches(&self) -> bool {
        self.without_key() == Keyless::StickyByBatch
    }
}

impl fmt::Display for PartitionerClass {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            PartitionerClass::Named(named) => f.write_str(named.name),
            PartitionerClass::KeyPart(part) => part.fmt(f),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_name_is_read_as_it_is_written() {
        let names = NamedPartitioner::all().map(|named| named.name);
        for name in names.chain(["prefix:3", "part:|:1", "part:::0", "part:--:12"]) {
            assert_eq!(PartitionerClass::parse(name).unwrap().to_string(), name);
        }
        for wrong in [
            "",
            "Default",
            "prefix",
            "prefix:0",
            "part:|",
            "part::1",
            "part:|:x",
            "part:|:-1",
            "murmur",
        ] {
            assert_eq!(PartitionerClass::parse(wrong), None, "{wrong}");
        }
    }

    #[test]
    fn names_are_unique() {
        let all: Vec<NamedPartitioner> = NamedPartitioner::all().collect();
        for one in &all {
            assert_eq!(all.iter().filter(|other| other.name == one.name).count(), 1, "{one:?}");
            let is_plain = |c: char| c.is_ascii_alphanumeric() || "-._".contains(c);
            assert!(one.name.chars().all(is_plain), "{} has to stand in a link", one.name);
        }
    }

    #[test]
    fn records_without_a_key_have_one_common_partition_or_none() {
        let of = |name: &str| match PartitionerClass::parse(name) {
            Some(PartitionerClass::Named(named)) => [6, 12].map(|n| named.partition_without_key(n)),
            _ => panic!("{name}"),
        };
        assert_eq!(of("murmur2"), [Some(3), Some(9)]);
        assert_eq!(of("consistent"), [Some(0), Some(0)]);
        assert_eq!(of("kafka-node-keyed"), [Some(1), Some(1)]);
        assert_eq!(of("kafka-node"), [Some(0), Some(0)]);
        assert_eq!(of("kafkajs"), [None, None]);
    }
}
