//! Which consumer of a `key_shared` subscription owns a key (`ConsistentHashingStickyKeyConsumerSelector`).

use std::collections::BTreeMap;

/// The number of points that each consumer has on the hash ring.
const POINTS: u32 = 100;

/// A position on the hash ring.
pub(super) type StickyHash = u16;

/// Returns the position of a key on the hash ring: its Murmur3 hash without the sign bit, modulo 65,535.
pub(super) fn sticky_hash(key: &str) -> StickyHash {
    let hash = mur3::murmurhash3_x86_32(key.as_bytes(), 0) & i32::MAX.cast_unsigned();
    (hash % u32::from(StickyHash::MAX)) as StickyHash
}

/// A consistent hash ring. A key belongs to the consumer of the next point, so keys move only to a consumer that joins,
/// or from one that leaves.
#[derive(Debug, Clone, Default)]
pub(super) struct HashRing(BTreeMap<StickyHash, usize>);

impl HashRing {
    /// Builds the ring from the ids and names of the consumers. If two have the same point, the first one gets it.
    pub(super) fn new<'n>(consumers: impl Iterator<Item = (usize, &'n str)>) -> Self {
        let mut ring = BTreeMap::new();
        for (consumer, name) in consumers {
            for point in 0..POINTS {
                // The 0 is the index among consumers with the same name.
                let hash = sticky_hash(&format!("{name}\0{}\0{point}", 0));
                ring.entry(hash).or_insert(consumer);
            }
        }
        Self(ring)
    }

    pub(super) fn owner(&self, hash: StickyHash) -> Option<usize> {
        let next = self.0.range(hash..).next().or_else(|| self.0.first_key_value());
        next.map(|(_, consumer)| *consumer)
    }
}
