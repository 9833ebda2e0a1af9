//! The hash functions of the clients.

use super::murmur2_in_doubles::murmur2_in_doubles;
use crate::base::murmur2::murmur2;
use crc::{CRC_32_ISO_HDLC, Crc};
use sha1_smol::Sha1;
use xxhash_rust::xxh32::xxh32;

/// CRC-32 as in zlib and Ethernet.
const CRC32: Crc<u32> = Crc::<u32>::new(&CRC_32_ISO_HDLC);

/// A hash function.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Algorithm {
    /// The hash of Java's client, [`murmur2`].
    Murmur2,
    /// murmur2 in JavaScript's numbers, which lose the lowest bits of large products: kafkajs 1.x.
    Murmur2InDoubles,
    /// The default hash of librdkafka, [`crc32`].
    Crc32,
    /// The default hash of sarama, [`fnv1a`].
    Fnv1a,
    /// xxHash with 32 bits and the seed 0: the `kafka` crate.
    XxHash32,
    /// Multiplies by 31 and adds the next UTF-16 unit of the text; a result of 0 becomes 1: kafka-node.
    Times31,
    /// SHA-1 as one number of 160 bits: pykafka.
    Sha1,
    /// Java's `String.hashCode()`, except that the smallest `int` becomes 0: Spring Cloud Stream up to 5.0.
    HashCode,
}

impl Algorithm {
    /// Name of the hash function as shown to users.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Algorithm::Murmur2 => "murmur2",
            Algorithm::Murmur2InDoubles => "murmur2 in floating point",
            Algorithm::Crc32 => "CRC-32",
            Algorithm::Fnv1a => "FNV-1a",
            Algorithm::XxHash32 => "xxHash32",
            Algorithm::Times31 => "times 31",
            Algorithm::Sha1 => "SHA-1",
            Algorithm::HashCode => "hashCode()",
        }
    }

    /// The 32-bit hash of a key. For SHA-1, the lowest 32 of its 160 bits.
    #[must_use]
    pub fn hash(self, key: &[u8]) -> u32 {
        match self {
            Algorithm::Murmur2 => murmur2(key).cast_unsigned(),
            Algorithm::Murmur2InDoubles => murmur2_in_doubles(key).cast_unsigned(),
            Algorithm::Crc32 => crc32(key),
            Algorithm::Fnv1a => fnv1a(key),
            Algorithm::XxHash32 => xxh32(key, 0),
            Algorithm::Times31 => times_31(key),
            Algorithm::Sha1 => sha1(key).iter().fold(0, |low, byte| low << 8 | u32::from(*byte)),
            Algorithm::HashCode => spring_hash_code(key),
        }
    }
}

/// CRC-32 (ISO-HDLC, as in zlib) of `data`.
#[must_use]
pub fn crc32(data: &[u8]) -> u32 {
    CRC32.checksum(data)
}

/// FNV-1a of `data`, 32 bits (Fowler, Noll, Vo; `hash_32a.c`).
#[must_use]
pub fn fnv1a(data: &[u8]) -> u32 {
    data.iter().fold(0x811c_9dc5, |hash, byte| {
        (hash ^ u32::from(*byte)).wrapping_mul(0x0100_0193)
    })
}

/// Java's `String.hashCode()`. Decodes the bytes as UTF-8 first; invalid bytes become U+FFFD.
fn string_hash_code(data: &[u8]) -> u32 {
    String::from_utf8_lossy(data)
        .encode_utf16()
        .fold(0, |hash, unit| hash.wrapping_mul(31).wrapping_add(unit.into()))
}

/// `KeyedPartitioner.hashCode` of kafka-node.
fn times_31(data: &[u8]) -> u32 {
    (string_hash_code(data) & 0x7fff_ffff).max(1)
}

/// `PartitionHandler.DefaultPartitionSelector` of Spring Cloud Stream 5.0, for a key of type `String`.
fn spring_hash_code(data: &[u8]) -> u32 {
    match string_hash_code(data).cast_signed() {
        // `Math.abs` would leave this one negative.
        i32::MIN => 0,
        hash => hash.cast_unsigned(),
    }
}

fn sha1(data: &[u8]) -> [u8; 20] {
    Sha1::from(data).digest().bytes()
}

/// Remainder of the SHA-1 hash of `data` divided by `divisor`, which must not be 0.
pub(super) fn sha1_remainder(data: &[u8], divisor: u32) -> u32 {
    let divisor = u64::from(divisor);
    let rest = sha1(data)
        .iter()
        .fold(0, |rest, byte| (rest << 8 | u64::from(*byte)) % divisor);
    rest as u32
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn crc32_has_the_published_check_value() {
        // Value from the catalogue of CRCs for CRC-32/ISO-HDLC.
        assert_eq!(crc32(b"123456789"), 0xcbf4_3926);
        assert_eq!(crc32(b""), 0);
        assert_eq!(crc32(b"The quick brown fox jumps over the lazy dog"), 0x414f_a339);
    }

    #[test]
    fn fnv1a_has_the_published_test_values() {
        // From the authors' own test suite (test_fnv.c), and the Internet draft of FNV.
        let published = [("", 0x811c_9dc5), ("a", 0xe40c_292c), ("foobar", 0xbf9c_f968)];
        for (text, hash) in published {
            assert_eq!(fnv1a(text.as_bytes()), hash, "{text}");
        }
    }

    #[test]
    fn sha1_and_xxhash_have_the_published_test_values() {
        // FIPS 180's example, and the test vectors of xxHash.
        assert_eq!(Algorithm::Sha1.hash(b"abc"), 0x9cd0_d89d);
        assert_eq!(Algorithm::XxHash32.hash(b""), 0x02cc_5d05);
    }

    #[test]
    fn the_lowest_bits_of_sha1_give_the_remainder_for_powers_of_two_only() {
        let low = Algorithm::Sha1.hash(b"match-7");
        assert_eq!(sha1_remainder(b"match-7", 8), low % 8);
        assert_ne!(sha1_remainder(b"match-7", 6), low % 6);
        assert_eq!(sha1_remainder(b"match-7", 6), 5, "measured with pykafka 2.8.0");
    }

    #[test]
    fn kafka_node_hashes_utf_16_units_and_never_returns_0() {
        assert_eq!(times_31(b"ab"), 97 * 31 + 98);
        assert_eq!(times_31("🎉".as_bytes()), 0xd83c * 31 + 0xdf89);
        assert_eq!(times_31(b""), 1);
        assert_eq!(times_31(b"\xff"), 0xfffd);
    }
}
