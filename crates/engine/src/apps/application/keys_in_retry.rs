//! The store of keys in retry (`retry.keep.order`).
//!
//! Retry topics break the order of a key: later records overtake a failing one. Where order matters, applications keep
//! a shared store of keys in retry, and check it before each record. A later record of such a key is not processed, but
//! sent to the retry topic too. The costs are a shared store, a lookup per record, an extra trip for each record of the
//! key, and a delay for all of them.
//!
//! Such a record goes to the next tier, even if earlier ones are further on. So all records of a key take the same path
//! and stay in order. A shortcut could overtake records that are on their way between two tiers.

use crate::base::KeyId;
use std::collections::BTreeMap;

/// Identity of a record: its subject, and the sequence number within that.
pub(crate) type RecordId = (KeyId, u32);

/// The keys that have records in retry topics, with those records and their retry tiers. The size is bounded by the
/// records in the retry topics.
#[derive(Debug, Clone, Default)]
pub(crate) struct KeysInRetry {
    keys: BTreeMap<KeyId, Vec<(u8, RecordId)>>,
}

impl KeysInRetry {
    /// Whether no key is in retry.
    pub(crate) fn is_empty(&self) -> bool {
        self.keys.is_empty()
    }

    /// Notes that a record is sent to the retry topic of `tier`, from the main topic or from another retry topic.
    pub(crate) fn enter(&mut self, key: KeyId, tier: u8, record: RecordId) {
        let waiting = self.keys.entry(key).or_default();
        waiting.retain(|(_, other)| *other != record);
        waiting.push((tier, record));
    }

    /// Removes a finished record.
    pub(crate) fn leave(&mut self, key: KeyId, record: RecordId) {
        if let Some(waiting) = self.keys.get_mut(&key) {
            waiting.retain(|(_, other)| *other != record);
            if waiting.is_empty() {
                self.keys.remove(&key);
            }
        }
    }

    /// Returns the next tier if another record of `key` is in a later retry tier, so that this record must follow it
    /// there. `None` if the record may be processed. `tier` is where it was read, 0 for the main topic.
    pub(crate) fn follows_to(&self, key: KeyId, tier: u8, record: RecordId) -> Option<u8> {
        let mut others = self.keys.get(&key)?.iter().filter(|(_, other)| *other != record);
        others.any(|(of, _)| *of > tier).then_some(tier + 1)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::Dictionary;

    #[test]
    fn a_later_record_goes_behind_the_last_of_its_key() {
        let mut dictionary = Dictionary::default();
        let key = dictionary.key("a").unwrap();
        let other = dictionary.key("b").unwrap();
        let mut keys = KeysInRetry::default();
        keys.enter(key, 1, (key, 1));
        assert_eq!(keys.follows_to(key, 0, (key, 2)), Some(1));
        assert_eq!(keys.follows_to(other, 0, (other, 1)), None);
        keys.enter(key, 1, (key, 2));
        keys.enter(key, 2, (key, 1));
        assert_eq!(keys.follows_to(key, 1, (key, 2)), Some(2)); // it moves up behind the first
        assert_eq!(keys.follows_to(key, 0, (key, 3)), Some(1), "and not past the second");
        keys.enter(key, 2, (key, 2));
        assert_eq!(keys.follows_to(key, 0, (key, 3)), Some(1)); // nor past those that are on their way
        keys.leave(key, (key, 1));
        assert_eq!(keys.follows_to(key, 2, (key, 2)), None); // the first is done: it is tried
        keys.leave(key, (key, 2));
        assert!(keys.is_empty());
    }
}
