//! How Kafka clients turn a key into a partition. Clients differ, so two services that write the same keys through
//! different clients may put them on different partitions.
//!
//! Sources: librdkafka `src/rdkafka_msg.c` (`rd_kafka_msg_partitioner_*`), `src/rdcrc32.h`, `src/rdfnv1a.c`; IBM/sarama
//! (formerly Shopify) `partitioner.go`; segmentio/kafka-go `balancer.go`; twmb/franz-go `pkg/kgo/partitioner.go`;
//! kafkajs `src/producer/partitioners`; kafka-node `lib/partitioner.js`; pykafka `partitioners.py`.

mod algorithm;
mod client_hash;
mod murmur2_in_doubles;

pub use algorithm::{Algorithm, crc32, fnv1a};
pub use client_hash::ClientHash;

use crate::base::murmur2::to_positive;

/// A rule that turns a key into a partition: a hash function and the treatment of the hash's sign bit.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[allow(missing_docs)] // Plain data.
pub struct KeyHash {
    pub algorithm: Algorithm,
    /// How the sign bit of the 32-bit hash is treated.
    pub sign: Sign,
    /// Whether an empty key is treated like no key.
    pub skips_empty: bool,
}

/// Treatment of a hash's highest bit before the hash is divided by the number of partitions.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Sign {
    /// The bit is cleared, as in Java's client (`Utils.toPositive`).
    Dropped,
    /// The hash is an unsigned number.
    Unsigned,
    /// The hash is a signed number, and the sign of the remainder is dropped, so that −5 and 5 give the same partition.
    Absolute,
}

impl Sign {
    /// Applies this treatment of the sign bit to `hash`. The result modulo the partition count is the partition.
    #[must_use]
    pub fn of(self, hash: u32) -> u32 {
        match self {
            Sign::Dropped => to_positive(hash.cast_signed()),
            Sign::Unsigned => hash,
            // librdkafka takes the remainder of the absolute value, and sarama the absolute value of the remainder.
            // Both are equal, also for the smallest number, which stays negative in C and Go.
            Sign::Absolute => hash.cast_signed().unsigned_abs(),
        }
    }
}

/// The partition counts for which two hash rules put every non-empty key on the same partition.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum HashAgreement {
    /// The rules agree for any partition count.
    Always,
    /// The rules agree for 1, 2, 4, 8, 16 partitions and so on, where the sign bit has no effect.
    PowersOfTwo,
    /// The rules agree for 1 or 2 partitions, because a number's parity does not depend on its sign.
    UpToTwo,
    /// The rules agree only for a single partition.
    Never,
}

impl HashAgreement {
    /// Returns whether the two hash rules put every non-empty key on the same partition, given this partition count.
    #[must_use]
    pub fn holds_with(self, partitions: u32) -> bool {
        match self {
            HashAgreement::Always => true,
            HashAgreement::PowersOfTwo => partitions.is_power_of_two(),
            HashAgreement::UpToTwo => partitions <= 2,
            HashAgreement::Never => partitions <= 1,
        }
    }
}

impl KeyHash {
    /// Rule of the Java client (`BuiltInPartitioner.partitionForKey`).
    pub const JAVA: Self = Self::new(Algorithm::Murmur2, Sign::Dropped);

    /// A rule that hashes an empty key like any other.
    #[must_use]
    pub const fn new(algorithm: Algorithm, sign: Sign) -> Self {
        Self {
            algorithm,
            sign,
            skips_empty: false,
        }
    }

    /// Returns this rule, changed to treat an empty key like no key.
    #[must_use]
    pub(crate) const fn skipping_empty(self) -> Self {
        Self {
            skips_empty: true,
            ..self
        }
    }

    /// Name of the hash function, with a remark if the sign is treated in an unusual way.
    #[must_use]
    pub fn name(self) -> &'static str {
        match (self.algorithm, self.sign) {
            (Algorithm::Murmur2, Sign::Unsigned) => "murmur2, unsigned",
            (Algorithm::Crc32, Sign::Absolute) => "CRC-32, signed",
            (Algorithm::Fnv1a, Sign::Absolute) => "FNV-1a, signed",
            (Algorithm::Fnv1a, Sign::Dropped) => "FNV-1a, sign bit cleared",
            (Algorithm::Fnv1a, Sign::Unsigned) => "FNV-1a, unsigned",
            (algorithm, _) => algorithm.name(),
        }
    }

    /// The partition of a record with that key. `None` for an empty key that is treated like no key, and if there are
    /// no partitions.
    #[must_use]
    pub fn partition(self, key: &[u8], partitions: u32) -> Option<u32> {
        if partitions == 0 || (self.skips_empty && key.is_empty()) {
            return None;
        }
        Some(match self.algorithm {
            Algorithm::Sha1 => algorithm::sha1_remainder(key, partitions),
            algorithm => self.sign.of(algorithm.hash(key)) % partitions,
        })
    }

    /// Returns the partition counts for which the two rules put every non-empty key on the same partition.
    #[must_use]
    pub fn agreement(self, other: Self) -> HashAgreement {
        if self.algorithm != other.algorithm {
            return HashAgreement::Never;
        }
        // The rules differ only for hashes with the highest bit set. There, each `Sign` adds a constant to the hash, or
        // subtracts the hash from a constant. Two such functions that give the same partition for two neighbouring
        // hashes give the same for all, so two samples are enough.
        let agree_with = |partitions: u32| {
            [u32::MAX - 1, u32::MAX]
                .into_iter()
                .all(|hash| self.sign.of(hash) % partitions == other.sign.of(hash) % partitions)
        };
        // 3 divides no power of two, so only identical rules agree for it. 4 stands for the larger powers of two.
        if agree_with(3) {
            HashAgreement::Always
        } else if agree_with(4) {
            HashAgreement::PowersOfTwo
        } else {
            HashAgreement::UpToTwo
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    const SIGNS: [Sign; 3] = [Sign::Dropped, Sign::Unsigned, Sign::Absolute];

    #[test]
    fn an_unsigned_hash_agrees_with_java_for_powers_of_two() {
        let unsigned = KeyHash::new(Algorithm::Murmur2, Sign::Unsigned);
        let agreement = unsigned.agreement(KeyHash::JAVA);
        assert_eq!(agreement, HashAgreement::PowersOfTwo);
        let agree = [1, 2, 4, 6, 8, 12].map(|partitions| agreement.holds_with(partitions));
        assert_eq!(agree, [true, true, true, false, true, false]);
        assert_eq!(unsigned.agreement(unsigned), HashAgreement::Always);
    }

    proptest! {
        /// Checks the derived agreement against real keys: where two rules do not agree, some key gets two partitions.
        #[test]
        fn an_agreement_holds_for_all_keys(
            one in prop::sample::select(&SIGNS[..]),
            other in prop::sample::select(&SIGNS[..]),
            partitions in 1..200_u32,
        ) {
            let [one, other] = [one, other].map(|sign| KeyHash::new(Algorithm::Fnv1a, sign));
            let parted = (0..200_u32).any(|n| {
                let key = n.to_be_bytes();
                one.partition(&key, partitions) != other.partition(&key, partitions)
            });
            prop_assert_eq!(one.agreement(other).holds_with(partitions), !parted);
        }
    }
}
