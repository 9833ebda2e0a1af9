//! The store of keys in retry (`retry.keep.order`).
//!
//! Retry topics break the order of a key: later records overtake a failing one. Where order matters, applications keep
//! a shared store of keys in retry, and check it before each record. A later record of such a key is not processed, but
//! sent to the retry topic too. The costs are a shared store, a lookup per record, an extra trip for each record of the
//! key, and a delay for all of them.
//!
//! Such a record goes to the next tier, even if earlier ones are further on. So all records of a key take the same path
//! and stay in order. A shortcut could overtake records that are on their way between two tiers.

use crate::base::{KeyId, RecordId};
use std::collections::BTreeMap;

/// The records of one key that go through one retry topic in order.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct KeyQueue {
    pub(crate) key: KeyId,
    /// The number of the retry topic, or 0 for the main topic.
    pub(crate) tier: u8,
    /// The index of the records' partition in the main topic. A key moves if partitions are added.
    pub(crate) partition: u16,
}

/// A record's queue, and a number that grows in the order of sending.
type QueuePosition = (KeyQueue, u64);

/// The keys that have records in retry topics, with those records in the order in which they were sent.
#[derive(Debug, Clone, Default)]
pub(crate) struct KeysInRetry {
    queues: BTreeMap<QueuePosition, RecordId>,
    positions: BTreeMap<RecordId, QueuePosition>,
    sent: u64,
}

impl KeysInRetry {
    /// Whether no key is in retry.
    pub(crate) fn is_empty(&self) -> bool {
        self.queues.is_empty()
    }

    /// Notes that a record is sent to a retry topic. A duplicate keeps the position of its first write.
    pub(crate) fn enter(&mut self, queue: KeyQueue, record: RecordId) {
        if self.positions.get(&record).is_none_or(|(known, _)| *known != queue) {
            self.sent += 1;
            self.insert((queue, self.sent), record);
        }
    }

    /// Puts a record back into the queue that it was read from, because its write to the next topic has failed.
    pub(crate) fn put_back(&mut self, queue: KeyQueue, record: RecordId) {
        self.leave(record);
        // Position 0 is the front. If a record is there already, it holds the key in retry for both.
        if queue.tier > 0 && !self.queues.contains_key(&(queue, 0)) {
            self.insert((queue, 0), record);
        }
    }

    fn insert(&mut self, position: QueuePosition, record: RecordId) {
        self.leave(record);
        self.positions.insert(record, position);
        self.queues.insert(position, record);
    }

    /// Removes a finished record.
    pub(crate) fn leave(&mut self, record: RecordId) {
        if let Some(position) = self.positions.remove(&record) {
            self.queues.remove(&position);
        }
    }

    /// Notes that a consumer has reached `record`. Any record that is still in front of it never came out of the log,
    /// for example because retention has deleted it. It would hold its key in retry forever, so it is removed.
    pub(crate) fn reach(&mut self, queue: KeyQueue, record: RecordId) {
        let Some(&position) = self.positions.get(&record).filter(|(known, _)| *known == queue) else {
            return;
        };
        for (_, lost) in self.queues.extract_if((queue, 0)..position, |_, _| true) {
            self.positions.remove(&lost);
        }
    }

    /// Returns the next tier if another record of the key is in a later one, so that this record must follow it. `None`
    /// if the record may be processed where it was read.
    pub(crate) fn follows_to(&self, read_from: KeyQueue, record: RecordId) -> Option<u8> {
        let next = KeyQueue {
            tier: read_from.tier + 1,
            partition: 0,
            ..read_from
        };
        let mut ahead = self
            .queues
            .range((next, 0)..)
            .take_while(|((queue, _), _)| queue.key == next.key);
        ahead.any(|(_, other)| *other != record).then_some(next.tier)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::Dictionary;

    const KEY: KeyId = KeyId::FIRST;

    fn tier(tier: u8) -> KeyQueue {
        KeyQueue {
            key: KEY,
            tier,
            partition: 0,
        }
    }

    #[test]
    fn a_later_record_goes_behind_the_last_of_its_key() {
        let mut keys = KeysInRetry::default();
        keys.enter(tier(1), (KEY, 1));
        assert_eq!(keys.follows_to(tier(0), (KEY, 2)), Some(1));

        keys.enter(tier(1), (KEY, 2));
        keys.enter(tier(2), (KEY, 1));
        assert_eq!(keys.follows_to(tier(1), (KEY, 2)), Some(2));

        keys.enter(tier(2), (KEY, 2));
        assert_eq!(keys.follows_to(tier(0), (KEY, 3)), Some(1), "it skips no tier");

        keys.leave((KEY, 1));
        assert_eq!(keys.follows_to(tier(2), (KEY, 2)), None);
        keys.leave((KEY, 2));
        assert!(keys.is_empty());
    }

    #[test]
    fn another_key_does_not_follow() {
        let mut dictionary = Dictionary::default();
        let [healthy, failing] = ["a", "b"].map(|key| dictionary.key(key).unwrap());
        let mut keys = KeysInRetry::default();
        keys.enter(
            KeyQueue {
                key: failing,
                ..tier(1)
            },
            (failing, 1),
        );
        assert_eq!(
            keys.follows_to(
                KeyQueue {
                    key: healthy,
                    ..tier(0)
                },
                (healthy, 1)
            ),
            None
        );
    }

    #[test]
    fn a_record_that_the_log_has_lost_frees_its_key() {
        let mut keys = KeysInRetry::default();
        keys.enter(tier(1), (KEY, 1));
        keys.enter(tier(1), (KEY, 2));
        keys.reach(tier(1), (KEY, 2));
        keys.leave((KEY, 2));
        assert!(keys.is_empty());
    }
}
