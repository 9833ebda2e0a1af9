//! Identifies each record of a real client by a subject (its key) and a sequence number. A real client can have any
//! number of keys, so only the first ones get into the dictionary.

use crate::base::{Dictionary, KeyId, TopicId};
use crate::log::{ExternalKey, RecordIdentity};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// The maximum number of keys of real clients that a run tells apart in its picture.
const MAX_KEYS: usize = 10_000;
/// The maximum number of group names of real clients that events can show.
const MAX_GROUPS: usize = 5_000;

/// Assigns subjects and sequence numbers to the records of real clients, and tracks the names of their groups.
#[derive(Debug, Clone, Default)]
pub(super) struct RecordNames {
    keys: usize,
    groups: BTreeSet<KeyId>,
    /// The last sequence number of each subject, by topic.
    sequences: BTreeMap<(TopicId, KeyId), u32>,
}

impl RecordNames {
    /// Gives a record its subject and its next sequence number. The subject is the key, or a placeholder if there is
    /// none or the limit of keys is reached.
    pub(super) fn identify(
        &mut self,
        topic: TopicId,
        key: Option<&ExternalKey>,
        dictionary: &mut Arc<Dictionary>,
    ) -> RecordIdentity {
        // This is `None` without a key, and `Some(None)` for a key that does not fit into the dictionary.
        let key_id = key.map(|key| self.key_id(key, dictionary));
        let subject = match key_id {
            Some(Some(id)) => id,
            Some(None) => stand_in(Dictionary::OTHER_KEYS, dictionary),
            None => stand_in(Dictionary::NO_KEY, dictionary),
        };
        let sequence = self.sequences.entry((topic, subject)).or_default();
        *sequence = sequence.wrapping_add(1);
        RecordIdentity {
            subject,
            sequence: *sequence,
            is_other_key: key_id == Some(None),
        }
    }

    fn key_id(&mut self, key: &ExternalKey, dictionary: &mut Arc<Dictionary>) -> Option<KeyId> {
        let known = dictionary.find_key(&key.text);
        if known.is_some() || self.keys == MAX_KEYS {
            return known;
        }
        self.keys += 1;
        Arc::make_mut(dictionary).key_of_bytes(&key.text, key.bytes, key.murmur2)
    }

    /// Adds the name of a group to the dictionary, because its coordinator cannot.
    pub(super) fn learn_group(&mut self, group: &str, dictionary: &mut Arc<Dictionary>) {
        if self.groups.len() < MAX_GROUPS {
            let known = dictionary.find_key(group);
            self.groups
                .extend(known.or_else(|| Arc::make_mut(dictionary).key(group)));
        }
    }

    /// Whether a real client has used a group of that name.
    pub(super) fn has_group(&self, name: Option<KeyId>) -> bool {
        name.is_some_and(|name| self.groups.contains(&name))
    }
}

/// Returns the id of a placeholder key, and adds it if needed. Keyframes share the dictionary, so it is changed only
/// for a new text.
fn stand_in(text: &str, dictionary: &mut Arc<Dictionary>) -> KeyId {
    let known = dictionary.find_key(text);
    known
        .or_else(|| Arc::make_mut(dictionary).key(text))
        .unwrap_or(KeyId::FIRST)
}
