//! murmur2 as kafkajs 1.x computes it, and `Partitioners.LegacyPartitioner` of kafkajs 2.x still does.
//!
//! JavaScript's only number type is the double, whose 53 bits cannot hold the product of two 32-bit numbers. So the
//! lowest bits of a large product are rounded away before `^` reduces it to 32 bits. murmur2 continues with exactly
//! these bits, so the result differs from Java's for nearly every key.

use crate::base::murmur2::{M, R, SEED};

/// Number of significant bits in a double.
const SIGNIFICANT_BITS: u32 = 53;

/// The hash of `data` in kafkajs 1.16 (`src/producer/partitioners/default/murmur2.js`). This is murmur2, except that
/// `times_m` rounds each product as JavaScript's doubles do.
#[must_use]
pub(super) fn murmur2_in_doubles(data: &[u8]) -> i32 {
    let mut h = (SEED ^ data.len() as u32).cast_signed();
    // In JavaScript, `length / 4` is not rounded, so the loop also runs for an incomplete last word. Missing bytes
    // count as 0. The remaining bytes are then mixed in once more, as in Java.
    for chunk in data.chunks(4) {
        let k = times_m(word(chunk));
        let k = times_m(k ^ shifted(k, R));
        h = times_m(h) ^ k;
    }
    let (_, tail) = data.as_chunks::<4>();
    if !tail.is_empty() {
        h = times_m(h ^ word(tail));
    }
    // murmur2's final mix.
    h = times_m(h ^ shifted(h, 13));
    h ^ shifted(h, 15)
}

/// Up to four bytes as a little-endian number.
fn word(bytes: &[u8]) -> i32 {
    bytes.iter().rev().fold(0, |k, &byte| k << 8 | i32::from(byte))
}

/// `n >>> bits`
fn shifted(n: i32, bits: u32) -> i32 {
    (n.cast_unsigned() >> bits).cast_signed()
}

/// `n * M`, rounded like a double (IEEE 754: to the nearest, ties to even) and then reduced to 32 bits (ECMAScript's
/// ToInt32).
fn times_m(n: i32) -> i32 {
    let product = u64::from(n.unsigned_abs()) * u64::from(M);
    let lost_bits = (u64::BITS - product.leading_zeros()).saturating_sub(SIGNIFICANT_BITS);
    let unit = 1 << lost_bits;
    let kept = product & !(unit - 1);
    let rest = product & (unit - 1);
    let is_up = rest * 2 > unit || (rest * 2 == unit && kept & unit != 0);
    let rounded = if is_up { kept + unit } else { kept } as u32 as i32;
    if n < 0 { rounded.wrapping_neg() } else { rounded }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    #[test]
    fn hashes_equal_those_of_kafkajs() {
        // Computed by kafkajs 1.16.0 on Node.js 20.
        for (key, hash) in [
            (&b""[..], 275_646_684),
            (b"a", -809_885_833),
            (b"user-1", 1_870_079_983),
            (b"match-7", 886_434_219),
            (&[0xff; 9], -1_507_228_079),
        ] {
            assert_eq!(murmur2_in_doubles(key), hash, "{key:?}");
        }
    }

    proptest! {
        /// Compares the integer arithmetic with the processor's own doubles.
        #[test]
        fn a_product_is_rounded_as_a_double_is(n: i32) {
            let product = f64::from(n) * f64::from(M);
            prop_assert_eq!(times_m(n), product as i64 as i32);
        }
    }
}
