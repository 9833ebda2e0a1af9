//! Gives the records of real clients their subjects and numbers. A real client can have any number of keys, so only
//! the first ones get into the dictionary.

use crate::base::{Dictionary, KeyId, TopicId};
use crate::log::{ExternalKey, RecordIdentity};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// The most keys of real clients that a run tells apart in its picture.
const MAX_KEYS: usize = 10_000;
/// The most names of their groups that events can show.
const MAX_GROUPS: usize = 5_000;

/// The subjects of real records.
#[derive(Debug, Clone, Default)]
pub(super) struct RecordNames {
    keys: usize,
    groups: BTreeSet<KeyId>,
    /// The last number of each subject.
    sequences: BTreeMap<(TopicId, KeyId), u32>,
}

impl RecordNames {
    /// The subject of a record is its key.
    pub(super) fn identify(
        &mut self,
        topic: TopicId,
        key: Option<&ExternalKey>,
        dictionary: &mut Arc<Dictionary>,
    ) -> RecordIdentity {
        let own = key.map(|key| self.key_id(key, dictionary));
        let subject = match own {
            Some(Some(id)) => id,
            Some(None) => stand_in(Dictionary::OTHER_KEYS, dictionary),
            None => stand_in(Dictionary::NO_KEY, dictionary),
        };
        let sequence = self.sequences.entry((topic, subject)).or_default();
        *sequence = sequence.wrapping_add(1);
        RecordIdentity {
            subject,
            sequence: *sequence,
            is_other_key: own == Some(None),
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

    /// Adds the name of a group to the dictionary. Its coordinator cannot do that.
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

/// Keyframes share the dictionary, so it is changed only for a new text.
fn stand_in(text: &str, dictionary: &mut Arc<Dictionary>) -> KeyId {
    let known = dictionary.find_key(text);
    known
        .or_else(|| Arc::make_mut(dictionary).key(text))
        .unwrap_or(KeyId::FIRST)
}
