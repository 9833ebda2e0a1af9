//! Distinct keys with their weights, in the order of their first rows.

use crate::key_encoding::{decode_key, escape};
use partitura_engine::base::KeyEncoding;
use partitura_engine::base::murmur2::{murmur2, to_positive};
use partitura_engine::client::producer::key_hash::{ClientHash, KeyHash};
use std::borrow::Cow;
use std::cmp::Reverse;
use std::collections::{BTreeSet, BinaryHeap};

/// The weight of a row, a key or a partition, in millionths, so that sums of decimal numbers are exact.
pub type Weight = u128;

/// The weight of a row without a weight of its own.
pub const ONE: Weight = 1_000_000;

/// Writes a weight without trailing zeros.
#[must_use]
pub fn decimal(weight: Weight) -> String {
    let text = format!("{}.{:06}", weight / ONE, weight % ONE);
    text.trim_end_matches('0').trim_end_matches('.').to_owned()
}

/// A number of rows and their total weight.
#[derive(Clone, Copy, Debug, Default, Eq, PartialEq)]
#[allow(missing_docs)] // Plain data.
pub struct Tally {
    pub rows: u64,
    /// The rows' total weight, in millionths.
    pub weight: Weight,
}

impl Tally {
    /// Adds a row.
    pub(crate) fn add(&mut self, weight: Weight) {
        self.rows += 1;
        self.weight += weight;
    }
}

/// The index of a key in [`Keys`]. Keys are numbered from 0 in order of first appearance.
pub type KeyIndex = u32;

/// Distinct keys with their tallies. The texts of all keys are in one string, and each key is hashed only once.
#[derive(Clone, Debug, Default)]
pub struct Keys {
    /// The encoding of the keys' texts.
    encoding: KeyEncoding,
    /// The keys whose bytes are not text. These are stored with escapes.
    escaped: BTreeSet<KeyIndex>,
    text: String,
    /// The end of each key in `text`.
    ends: Vec<u32>,
    /// Kafka's murmur2 of each key, without its sign bit.
    hashes: Vec<u32>,
    rows: Vec<u64>,
    weights: Vec<Weight>,
    /// The total size of each key's values. Keys beyond its end have none.
    value_bytes: Vec<u64>,
    total: Tally,
    /// The partitioner that maps the keys to partitions. `None` means the Java client's.
    partitioner: Option<ClientHash>,
    /// The empty key and its tally, while the partitioner treats it as no key. The key then counts with a weight of 0.
    empty_key: Option<(KeyIndex, Tally)>,
}

impl Keys {
    /// Creates keys from a list with weights. The keys have no rows. The caller must not pass a key twice.
    #[must_use]
    pub fn weighted<'a>(list: impl IntoIterator<Item = (&'a str, Weight)>) -> Self {
        let mut keys = Self::default();
        for (key, weight) in list {
            let index = keys.insert(key, hash_of(key.as_bytes())) as usize;
            keys.weights[index] = weight;
            keys.total.weight += weight;
        }
        keys
    }

    /// Creates an empty set of keys whose texts have this encoding.
    pub(crate) fn with_encoding(encoding: KeyEncoding) -> Self {
        Self {
            encoding,
            ..Self::default()
        }
    }

    /// The number of distinct keys.
    #[must_use]
    pub fn len(&self) -> usize {
        self.ends.len()
    }

    /// Whether there is no key.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.ends.is_empty()
    }

    /// The total size of the keys' texts, in bytes.
    #[must_use]
    pub fn text_bytes(&self) -> usize {
        self.text.len()
    }

    /// The text of a key, as in its first row; empty if there is no such key.
    #[must_use]
    pub fn key(&self, index: KeyIndex) -> &str {
        let index = index as usize;
        let Some(end) = self.ends.get(index) else { return "" };
        let start = index.checked_sub(1).map_or(0, |before| self.ends[before]);
        &self.text[start as usize..*end as usize]
    }

    /// The bytes of a key, which a partitioner hashes.
    #[must_use]
    pub fn bytes(&self, index: KeyIndex) -> Cow<'_, [u8]> {
        // The text was decoded successfully before the key was added.
        decode_key(self.encoding_of(index), self.key(index)).unwrap_or_default()
    }

    /// Returns whether the key at `index` has exactly the bytes `key`.
    pub(crate) fn is(&self, index: KeyIndex, key: &[u8]) -> bool {
        if self.encoding == KeyEncoding::Text && self.escaped.is_empty() {
            return self.key(index).as_bytes() == key;
        }
        *self.bytes(index) == *key
    }

    /// The encoding of a key's text.
    #[must_use]
    pub fn encoding_of(&self, index: KeyIndex) -> KeyEncoding {
        if self.escaped.contains(&index) {
            KeyEncoding::Escaped
        } else {
            self.encoding
        }
    }

    /// The number of rows of a key, and their weight.
    #[must_use]
    pub fn tally(&self, index: KeyIndex) -> Tally {
        let index = index as usize;
        Tally {
            rows: self.rows.get(index).copied().unwrap_or(0),
            weight: self.weights.get(index).copied().unwrap_or(0),
        }
    }

    /// The total size of a key's values, as the file writes them; 0 if it has no values.
    #[must_use]
    pub fn value_bytes(&self, index: KeyIndex) -> u64 {
        self.value_bytes.get(index as usize).copied().unwrap_or(0)
    }

    pub(crate) fn add_value_bytes(&mut self, index: KeyIndex, bytes: u64) {
        self.value_bytes.resize(self.len(), 0);
        self.value_bytes[index as usize] += bytes;
    }

    /// The number of rows of all keys, and their weight. Rows without a key are not included.
    #[must_use]
    pub fn total(&self) -> Tally {
        self.total
    }

    /// Kafka's murmur2 hash of a key, without its sign bit (`Utils.toPositive`); 0 if there is no such key.
    #[must_use]
    pub fn hash(&self, index: KeyIndex) -> u32 {
        self.hashes.get(index as usize).copied().unwrap_or(0)
    }

    /// The partitioner that maps the keys to partitions: Java's (`BuiltInPartitioner.partitionForKey`), unless another
    /// was set.
    #[must_use]
    pub fn partitioner(&self) -> ClientHash {
        self.partitioner.unwrap_or(ClientHash::Java)
    }

    /// Sets the partitioner for all that is computed from these keys. If it treats an empty key as no key, the rows
    /// with that key are left out until another partitioner is set.
    pub fn set_partitioner(&mut self, partitioner: ClientHash) {
        if let Some((index, tally)) = self.empty_key.take() {
            self.replace_tally(index, tally);
        }
        self.partitioner = Some(partitioner);
        if partitioner.key_hash().skips_empty {
            self.empty_key = self
                .find(b"")
                .map(|index| (index, self.replace_tally(index, Tally::default())));
        }
    }

    /// The number of rows that are left out because the partitioner treats their empty key as no key.
    pub(crate) fn rows_treated_as_keyless(&self) -> u64 {
        self.empty_key.map_or(0, |(_, tally)| tally.rows)
    }

    /// Gives a key another tally, and returns the old one.
    fn replace_tally(&mut self, index: KeyIndex, new: Tally) -> Tally {
        let old = self.tally(index);
        self.rows[index as usize] = new.rows;
        self.weights[index as usize] = new.weight;
        self.total.rows = self.total.rows - old.rows + new.rows;
        self.total.weight = self.total.weight - old.weight + new.weight;
        old
    }

    /// The partition that the [partitioner](Self::partitioner) chooses for a key; 0 if it chooses none, as for an empty
    /// key that it treats as no key. [`Self::top`] leaves that key out.
    #[must_use]
    pub fn partition(&self, index: KeyIndex, partitions: u32) -> u32 {
        let partition = match self.partitioner().key_hash() {
            // Java's hash is stored, so it need not be computed again.
            KeyHash::JAVA => self.hash(index).checked_rem(partitions),
            other => other.partition(&self.bytes(index), partitions),
        };
        partition.unwrap_or(0)
    }

    /// Finds a key by its bytes.
    #[must_use]
    pub fn find(&self, key: &[u8]) -> Option<KeyIndex> {
        let hash = hash_of(key);
        self.ids()
            .find(|index| self.hash(*index) == hash && self.is(*index, key))
    }

    /// The indices of all keys, in order of first appearance.
    pub fn ids(&self) -> impl Iterator<Item = KeyIndex> + use<> {
        0..self.ends.len() as KeyIndex
    }

    /// The indices of the keys that have a partition: all but an empty key that the partitioner treats as no key.
    pub(crate) fn partitioned_ids(&self) -> impl Iterator<Item = KeyIndex> + use<> {
        let keyless = self.empty_key.map(|(index, _)| index);
        self.ids().filter(move |index| Some(*index) != keyless)
    }

    /// Returns up to `max_keys` keys, spread evenly over the file. Its first keys may all be from one partition.
    pub(crate) fn sample(&self, max_keys: usize) -> impl Iterator<Item = KeyIndex> + use<> {
        self.ids().step_by(self.len().div_ceil(max_keys).max(1))
    }

    /// Returns up to `max_keys` keys with the largest weights, the heaviest first. Ties are in order of first
    /// appearance. An empty key is left out if the partitioner treats it as no key.
    #[must_use]
    pub fn top(&self, max_keys: usize) -> Vec<KeyIndex> {
        // The lightest of the kept keys is on top of the heap, so most keys of a long list need only one comparison.
        let mut kept = BinaryHeap::with_capacity(max_keys.min(self.len()) + 1);
        for index in self.partitioned_ids() {
            // The outer `Reverse` makes a min-heap. With the inner one, the earlier of two equal keys ranks higher.
            let entry = Reverse((self.weights[index as usize], Reverse(index)));
            if kept.len() < max_keys {
                kept.push(entry);
            } else if kept.peek().is_some_and(|lightest| entry < *lightest) {
                kept.pop();
                kept.push(entry);
            }
        }
        let sorted = kept.into_sorted_vec();
        sorted.into_iter().map(|Reverse((_, Reverse(index)))| index).collect()
    }

    /// The weights, in the order of the keys.
    pub(crate) fn weights(&self) -> &[Weight] {
        &self.weights
    }

    /// Adds a new key. The caller checks the limits, and that the key is new.
    pub(crate) fn insert(&mut self, key: &str, hash: u32) -> KeyIndex {
        self.text.push_str(key);
        self.ends.push(self.text.len() as u32);
        self.hashes.push(hash);
        self.rows.push(0);
        self.weights.push(0);
        (self.ends.len() - 1) as KeyIndex
    }

    /// Adds a new key that is not text.
    pub(crate) fn insert_bytes(&mut self, key: &[u8], hash: u32) -> KeyIndex {
        let index = self.insert(&escape(key), hash);
        self.escaped.insert(index);
        index
    }

    /// Counts a row of a known key.
    pub(crate) fn count(&mut self, index: KeyIndex, weight: Weight) {
        self.rows[index as usize] += 1;
        self.weights[index as usize] += weight;
        self.total.add(weight);
    }
}

/// Kafka's murmur2 hash of a key, without its sign bit.
pub(crate) fn hash_of(key: &[u8]) -> u32 {
    to_positive(murmur2(key))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn keys(list: &[(&str, u64)]) -> Keys {
        let mut keys = Keys::default();
        for (key, times) in list {
            let at = keys.insert(key, hash_of(key.as_bytes()));
            for _ in 0..*times {
                keys.count(at, ONE);
            }
        }
        keys
    }

    #[test]
    fn the_heaviest_keys_come_first() {
        let keys = keys(&[("b", 2), ("a", 5), ("c", 2), ("d", 1)]);
        let names = |most| keys.top(most).into_iter().map(|at| keys.key(at)).collect::<Vec<_>>();
        assert_eq!(names(10), ["a", "b", "c", "d"]);
        assert_eq!(names(2), ["a", "b"]);
        assert_eq!(names(0), [""; 0]);
    }

    #[test]
    fn a_key_has_the_partition_of_kafkas_partitioner() {
        let keys = keys(&[("user-1", 1), ("", 1)]);
        assert_eq!((keys.partition(0, 6), keys.partition(0, 8)), (2, 4));
        assert_eq!(keys.find(b"user-1"), Some(0));
        assert_eq!(keys.find(b""), Some(1));
        assert_eq!(keys.find(b"user-2"), None);
        assert_eq!((keys.key(7), keys.tally(7)), ("", Tally::default()));
    }
}
