//! Short substitute names for keys that a scenario cannot contain.
//!
//! Kafka's murmur2 can be reversed: for each hash there are four last bytes that lead to it. So a short name can have
//! the hash of any key. The name has the same partition as the key, for any number of partitions.

use partitura_engine::base::murmur2::murmur2;

const M: u32 = 0x5bd1_e995;
const SEED: u32 = 0x9747_b28c;

/// Computes the inverse of an odd number modulo 2³². Multiplying by the inverse reverses a multiplication by the
/// number.
const fn inverse(odd: u32) -> u32 {
    let mut found = odd;
    let mut steps = 0;
    while steps < 5 {
        found = found.wrapping_mul(2_u32.wrapping_sub(odd.wrapping_mul(found)));
        steps += 1;
    }
    found
}
const BACK: u32 = inverse(M);

/// The largest number of the key's characters in its substitute name.
const MAX_START: usize = 40;

/// Finds an unused name with the hash of `key`. It begins with the readable characters of `text`; the last eight
/// characters give it the hash.
pub(crate) fn stand_in(text: &str, key: &[u8], is_free: impl Fn(&str) -> bool) -> String {
    // Keys with an embedded schema differ only in the payload.
    let readable = text.split_once("\"payload\":").map_or(text, |(_, payload)| payload);
    let is_plain = |char: &char| char.is_ascii_alphanumeric() || matches!(char, '-' | '_' | '.' | ':');
    let mut start: String = readable.chars().filter(is_plain).take(MAX_START).collect();
    start.push('~');
    // The hash reads groups of four bytes.
    while !start.len().is_multiple_of(4) {
        start.push('~');
    }

    // Two more groups follow. Murmur2 can be reversed, so for any first group there is a second that leads to the key's
    // hash. `final_state` is the state of the hash before its final mixing.
    let final_state = before_end(murmur2(key).cast_unsigned());
    // Murmur2 starts from the seed and the length of the whole name, which has eight more bytes.
    let state_after_start = mix_all(SEED ^ (start.len() as u32 + 8), start.as_bytes());
    let name_for = |number: u32| {
        let group = letters(number);
        let last = last_group(mix(state_after_start, group), final_state);
        let is_plain = last.iter().all(u8::is_ascii_alphanumeric);
        is_plain.then(|| [start.as_bytes(), &group, &last].concat())
    };
    // Try one first group after another. For about one in 300, the second has only letters and digits.
    let mut names = (0..)
        .filter_map(name_for)
        .filter_map(|name| String::from_utf8(name).ok());
    names.find(|name| is_free(name)).unwrap_or_default()
}

/// Writes a number as four letters.
fn letters(number: u32) -> [u8; 4] {
    [0, 1, 2, 3].map(|position| b'a' + (number / 26_u32.pow(position) % 26) as u8)
}

/// Reverses the last steps of the hash: returns the state that leads to this hash.
fn before_end(hash: u32) -> u32 {
    let h = hash ^ (hash >> 15) ^ (hash >> 30);
    let h = h.wrapping_mul(BACK);
    h ^ (h >> 13) ^ (h >> 26)
}

/// Returns the four bytes that change the hash from one state to another.
fn last_group(state: u32, wanted: u32) -> [u8; 4] {
    let k = (state.wrapping_mul(M) ^ wanted).wrapping_mul(BACK);
    (k ^ (k >> 24)).wrapping_mul(BACK).to_le_bytes()
}

/// Returns the state after a group of four bytes.
fn mix(state: u32, group: [u8; 4]) -> u32 {
    let k = u32::from_le_bytes(group).wrapping_mul(M);
    state.wrapping_mul(M) ^ (k ^ (k >> 24)).wrapping_mul(M)
}

/// Returns the state after all groups of four bytes.
fn mix_all(state: u32, bytes: &[u8]) -> u32 {
    let (groups, _) = bytes.as_chunks::<4>();
    groups.iter().fold(state, |state, group| mix(state, *group))
}

#[cfg(test)]
mod tests {
    use super::*;
    use partitura_engine::base::murmur2::to_positive;

    #[test]
    fn a_substitute_name_has_the_partition_of_its_key() {
        let long = r#"{"schema":{"type":"struct"},"payload":{"cart_id":4,"order":1000}}"#.repeat(9);
        for key in [&b""[..], b"\0\0\0\x2a", b" a ", long.as_bytes(), &[0xff; 1000]] {
            let name = stand_in(&String::from_utf8_lossy(key), key, |_| true);
            assert_eq!(
                to_positive(murmur2(name.as_bytes())),
                to_positive(murmur2(key)),
                "{name}"
            );
            assert!(
                name.len() < 64 && name.chars().all(|char| char.is_ascii_graphic()),
                "{name}"
            );
        }
        assert!(stand_in(&long, long.as_bytes(), |_| true).starts_with("cart_id:4order:1000"));
    }

    #[test]
    fn a_substitute_name_is_used_only_once() {
        let first = stand_in("42", b"42", |_| true);
        let second = stand_in("42", b"42", |name| name != first);
        assert_ne!(first, second);
        assert_eq!(murmur2(first.as_bytes()), murmur2(second.as_bytes()));
    }
}
