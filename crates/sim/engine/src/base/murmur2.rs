//! Chooses the partition of a record by the hash of its key.

pub(crate) const SEED: u32 = 0x9747_b28c;
pub(crate) const M: u32 = 0x5bd1_e995;
pub(crate) const R: u32 = 24;

/// Kafka's 32-bit murmur2 of `data`, as Java's signed int (`Utils.murmur2`, fixed seed 0x9747b28c).
///
/// An empty key hashes like any other; a record *without* a key has no hash and belongs to the built-in partitioner.
#[must_use]
pub fn murmur2(data: &[u8]) -> i32 {
    // Java's length is an int, so a key has less than 2³¹ bytes there, and the cast loses nothing.
    let mut h = SEED ^ data.len() as u32;

    let (words, tail) = data.as_chunks::<4>();
    for word in words {
        let mut k = u32::from_le_bytes(*word).wrapping_mul(M);
        k ^= k >> R;
        h = h.wrapping_mul(M) ^ k.wrapping_mul(M);
    }

    if !tail.is_empty() {
        // The last one to three bytes form a little-endian word.
        h ^= tail.iter().rev().fold(0, |k, &byte| k << 8 | u32::from(byte));
        h = h.wrapping_mul(M);
    }

    // The final mix of MurmurHash2.
    h ^= h >> 13;
    h = h.wrapping_mul(M);
    (h ^ h >> 15).cast_signed()
}

/// Drops the sign bit (`Utils.toPositive`). Not the absolute value: −1 becomes 2147483647, not 1.
#[must_use]
pub fn to_positive(hash: i32) -> u32 {
    hash.cast_unsigned() & 0x7fff_ffff
}

/// The partition of a record with this key, in a topic with `partitions` partitions
/// (`BuiltInPartitioner.partitionForKey`).
///
/// All partitions count, with a leader or without, so a key does not move when a broker dies. A key does move when
/// partitions are added. Returns 0 for a topic without partitions, which does not occur in Kafka.
#[must_use]
pub fn partition_for_key(key: &[u8], partitions: u32) -> u32 {
    to_positive(murmur2(key)).checked_rem(partitions).unwrap_or(0)
}

/// Returns the partition of a key in a topic with that number of partitions.
#[must_use]
pub fn partition_of(key: &str, partitions: u16) -> u16 {
    let index = to_positive(murmur2(key.as_bytes())) % u32::from(partitions.max(1));
    u16::try_from(index).unwrap_or(0)
}

#[cfg(test)]
mod tests {
    use crate::base::murmur2::*;

    #[test]
    fn the_sign_bit_is_dropped_rather_than_the_number_negated() {
        assert_eq!(to_positive(-1), 2_147_483_647);
        assert_eq!(to_positive(i32::MIN), 0);
    }

    #[test]
    fn adding_partitions_moves_keys() {
        let key = b"user-1";
        assert_eq!((partition_for_key(key, 6), partition_for_key(key, 8)), (2, 4));
    }
}
