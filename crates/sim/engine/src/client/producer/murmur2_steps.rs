//! murmur2 step by step, for display. The result equals that of [`murmur2`](crate::base::murmur2::murmur2); a test
//! compares the two.

use crate::base::murmur2::{M, R, SEED};

/// All intermediate values of murmur2, from the key to the partition.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Murmur2Steps {
    /// Start value: the seed combined with the key's length in bytes.
    pub start: u32,
    /// Steps for each group of four bytes.
    pub words: Vec<WordStep>,
    /// Steps for the last one to three bytes, if any are left.
    pub tail: Option<TailStep>,
    /// The steps of the final bit mixing.
    pub end: FinalSteps,
    /// The hash as a signed number, as in Java.
    pub hash: i32,
    /// The hash without its sign bit (`Utils.toPositive`).
    pub positive: u32,
    /// Remainder of `positive` divided by the number of partitions; 0 if there are no partitions.
    pub partition: u32,
}

/// Steps for four bytes of the key.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct WordStep {
    /// The four bytes of the key that this step hashes.
    pub bytes: [u8; 4],
    /// The bytes as a little-endian number.
    pub k: u32,
    /// `k * m`.
    pub k_times_m: u32,
    /// `k_times_m ^ (k_times_m >>> 24)`.
    pub k_shifted: u32,
    /// `k_shifted * m`.
    pub k_mixed: u32,
    /// `h * m`, where `h` is the hash before these four bytes.
    pub h_times_m: u32,
    /// `h ^ k`: the hash after these four bytes.
    pub h: u32,
}

/// Steps for the last bytes of the key.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TailStep {
    /// The last one to three bytes of the key.
    pub bytes: Vec<u8>,
    /// The bytes as a little-endian number.
    pub k: u32,
    /// `h ^ k`.
    pub xored: u32,
    /// `xored * m`: the hash after these bytes.
    pub h: u32,
}

/// The final mixing, after which each bit of the hash depends on all others.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct FinalSteps {
    /// `h ^ (h >>> 13)`.
    pub shifted_13: u32,
    /// `shifted_13 * m`.
    pub times_m: u32,
    /// `h ^ (h >>> 15)`: the hash.
    pub shifted_15: u32,
}

impl Murmur2Steps {
    /// Computes a key's partition as Java's producer does, with murmur2, and keeps every intermediate value for
    /// display.
    #[must_use]
    pub fn new(key: &[u8], partitions: u32) -> Self {
        // The same cast as in murmur2. Java has no keys of 2³¹ bytes or more.
        let start = SEED ^ key.len() as u32;
        let (words, tail) = key.as_chunks::<4>();
        let mut h = start;
        let words: Vec<WordStep> = words.iter().map(|word| word_step(*word, &mut h)).collect();
        let tail = if tail.is_empty() {
            None
        } else {
            Some(tail_step(tail, &mut h))
        };

        // murmur2's final mix. Kafka then clears the sign bit (`Utils.toPositive`).
        let shifted_13 = h ^ h >> 13;
        let times_m = shifted_13.wrapping_mul(M);
        let shifted_15 = times_m ^ times_m >> 15;
        let positive = shifted_15 & 0x7fff_ffff;
        Self {
            start,
            words,
            tail,
            end: FinalSteps {
                shifted_13,
                times_m,
                shifted_15,
            },
            hash: shifted_15.cast_signed(),
            positive,
            partition: positive.checked_rem(partitions).unwrap_or(0),
        }
    }
}

/// Mixes four bytes of the key into the hash `h`, and returns every intermediate value.
fn word_step(bytes: [u8; 4], h: &mut u32) -> WordStep {
    let k = u32::from_le_bytes(bytes);
    let k_times_m = k.wrapping_mul(M);
    let k_shifted = k_times_m ^ k_times_m >> R;
    let k_mixed = k_shifted.wrapping_mul(M);
    let h_times_m = h.wrapping_mul(M);
    *h = h_times_m ^ k_mixed;
    WordStep {
        bytes,
        k,
        k_times_m,
        k_shifted,
        k_mixed,
        h_times_m,
        h: *h,
    }
}

fn tail_step(bytes: &[u8], h: &mut u32) -> TailStep {
    let k = bytes.iter().rev().fold(0, |k, byte| k << 8 | u32::from(*byte));
    let xored = *h ^ k;
    *h = xored.wrapping_mul(M);
    TailStep {
        bytes: bytes.to_vec(),
        k,
        xored,
        h: *h,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::murmur2::{murmur2, partition_for_key};
    use proptest::prelude::*;

    #[test]
    fn a_key_of_six_bytes_has_one_word_and_a_tail_of_two() {
        let steps = Murmur2Steps::new(b"user-1", 6);
        assert_eq!(steps.start, 0x9747_b28c ^ 6);
        assert_eq!((steps.words.len(), steps.words[0].bytes), (1, *b"user"));
        assert_eq!(steps.words[0].k, 0x7265_7375);
        assert_eq!(steps.tail.as_ref().map(|tail| tail.k), Some(0x312d), "-1");
        assert_eq!(steps.partition, 2);
    }

    #[test]
    fn an_empty_key_has_no_words() {
        let steps = Murmur2Steps::new(b"", 6);
        assert!(steps.words.is_empty() && steps.tail.is_none());
        assert_eq!(steps.hash, murmur2(b""));
    }

    proptest! {
        #[test]
        fn the_steps_agree_with_murmur2(key in prop::collection::vec(any::<u8>(), 0..80), partitions in any::<u32>()) {
            let steps = Murmur2Steps::new(&key, partitions);
            prop_assert_eq!(steps.hash, murmur2(&key));
            prop_assert_eq!(steps.partition, partition_for_key(&key, partitions));
        }
    }
}
