//! The texts of keys and values. Each is stored once, so that a record carries two small numbers instead of strings.

use crate::base::murmur2::murmur2;
use crate::base::{ShortMap, grown};
use std::collections::BTreeMap;
use std::num::NonZeroU32;
use std::sync::Arc;

/// The separator between a subject and its source, as in `ad-1 via billing`.
const VIA: &str = " via ";

/// Id of a key, or of a record's subject, in the [`Dictionary`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct KeyId(NonZeroU32);

/// Id of a value in the [`Dictionary`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ValueId(NonZeroU32);

impl KeyId {
    /// The first key of a dictionary, used as a placeholder for records without a subject.
    pub const FIRST: Self = Self(NonZeroU32::MIN);

    /// Index in the dictionary, from 0.
    pub fn index(self) -> usize {
        self.0.get() as usize - 1
    }

    /// The key with that [index](Self::index); `None` if no key can have it.
    pub fn from_index(index: u32) -> Option<Self> {
        NonZeroU32::MIN.checked_add(index).map(Self)
    }
}

impl ValueId {
    /// The null value, which is not the same as an empty one. Its text is `null`.
    pub const NULL: Self = Self(NonZeroU32::MAX);

    /// Whether the value is null. A null value with headers has an id of its own, in the upper half of the range.
    pub fn is_null(self) -> bool {
        self.0.get() > u32::MAX / 2
    }

    pub(crate) fn from_index(index: u32) -> Option<Self> {
        NonZeroU32::MIN.checked_add(index).map(Self)
    }

    pub(crate) fn index(self) -> usize {
        self.0.get() as usize - 1
    }
}

/// The length and hash of a key, which every record needs. The texts are stored separately, so that the list of keys
/// fits into the CPU cache.
#[derive(Debug, Clone, Copy)]
struct Key {
    bytes: u32,
    hash: i32,
}

/// The interned keys and values of a run. The dictionary only grows: first by the scenario's keys, then by those that a
/// user types, up to [`Dictionary::LIMIT`].
#[derive(Debug, Clone, Default)]
pub struct Dictionary {
    keys: Vec<Key>,
    key_texts: Vec<Arc<str>>,
    values: Vec<Arc<str>>,
    by_key: BTreeMap<Arc<str>, KeyId>,
    /// The headers of records that a user typed. A record itself has no field for headers.
    headers: ShortMap<ValueId, Arc<str>>,
    /// For each salted or compound key, by its index: the subject that it is derived from.
    spread: Vec<Option<KeyId>>,
    /// For each subject like `ad-1 via billing`, by its index: the subject without that source (`ad-1`).
    before_source: Vec<Option<KeyId>>,
    /// The `client.id` of each real client, by its number from 1.
    clients: Vec<Arc<str>>,
}

impl Dictionary {
    /// The maximum number of keys, and of values. Adding another returns `None`.
    pub(crate) const LIMIT: usize = 1_000_000;

    /// The subject of the records that real clients send without a key.
    pub(crate) const NO_KEY: &str = "(no key)";
    /// The shared key and subject of real clients' records whose own key arrived after the limit on distinct keys was
    /// reached.
    pub(crate) const OTHER_KEYS: &str = "(other keys)";

    /// Finds or adds a key. Returns `None` at the limit.
    pub fn key(&mut self, text: &str) -> Option<KeyId> {
        let bytes = u32::try_from(text.len()).unwrap_or(u32::MAX);
        self.find_key(text)
            .or_else(|| self.key_of_bytes(text, bytes, murmur2(text.as_bytes())))
    }

    /// Adds a new key with the given length and murmur2 hash, which need not be those of `text`: the text may be just a
    /// label for the bytes. Returns `None` at the limit.
    pub(crate) fn key_of_bytes(&mut self, text: &str, bytes: u32, hash: i32) -> Option<KeyId> {
        let id = KeyId(next_id(self.keys.len())?);
        let text: Arc<str> = text.into();
        self.keys.push(Key { bytes, hash });
        self.key_texts.push(text.clone());
        self.by_key.insert(text, id);
        Some(id)
    }

    /// Finds or adds a salted or compound key of a subject. Returns `None` at the limit.
    pub(crate) fn key_of_subject(&mut self, text: &str, subject: KeyId) -> Option<KeyId> {
        let id = self.key(text)?;
        *grown(&mut self.spread, id.index()) = Some(subject);
        Some(id)
    }

    /// Finds or adds the subject for records that come from one of several sources of a topic: `ad-1 via billing`. Each
    /// source numbers its records for itself, so they need subjects of their own. Returns `None` at the limit.
    pub fn via(this: &mut Arc<Self>, subject: KeyId, source: &str) -> Option<KeyId> {
        let text = format!("{}{VIA}{source}", this.key_text(subject));
        // Keyframes share the dictionary, so a change may clone it. Look for the subject first.
        if let Some(id) = this.find_key(&text).filter(|id| this.source_of(*id).is_some()) {
            return Some(id);
        }
        let own = Arc::make_mut(this);
        let id = own.key(&text)?;
        *grown(&mut own.before_source, id.index()) = Some(subject);
        Some(id)
    }

    /// Splits a subject made by [`Dictionary::via`] into the inner subject and the source. Returns `None` for any other
    /// key.
    pub fn source_of(&self, id: KeyId) -> Option<(KeyId, &str)> {
        let subject = (*self.before_source.get(id.index())?)?;
        Some((subject, &self.key_text(id)[self.key_text(subject).len() + VIA.len()..]))
    }

    /// Returns the subject without any of its sources: `ad-1` for `ad-1 via billing via mail`. A record keeps its
    /// sequence number as it passes through those sources.
    pub fn original(&self, mut id: KeyId) -> KeyId {
        while let Some((subject, _)) = self.source_of(id) {
            id = subject;
        }
        id
    }

    /// The subject without its sources, its salt and the second part of a compound key: `ad-1` for `ad-1#3`.
    pub fn plain(&self, id: KeyId) -> KeyId {
        let id = self.original(id);
        self.spread.get(id.index()).copied().flatten().unwrap_or(id)
    }

    /// Adds a value. Returns `None` at the limit.
    pub fn value(&mut self, text: &str) -> Option<ValueId> {
        self.value_with_headers((text != "null").then_some(text), None)
    }

    /// Adds a value, which is null only without a text. Returns `None` at the limit.
    pub(crate) fn value_with_headers(&mut self, text: Option<&str>, headers: Option<&str>) -> Option<ValueId> {
        let id = match (text, headers) {
            (None, None) => return Some(ValueId::NULL),
            (None, Some(_)) => ValueId(NonZeroU32::new(u32::MAX - next_id(self.headers.len())?.get())?),
            (Some(_), _) => ValueId(next_id(self.values.len())?),
        };
        self.values.extend(text.map(Arc::from));
        if let Some(headers) = headers {
            self.headers.insert(id, headers.into());
        }
        Some(id)
    }

    /// Returns the headers of the record with this value, one `name:value` per line, or `None` if it has none.
    pub fn headers(&self, id: ValueId) -> Option<&str> {
        self.headers.get(&id).map(|headers| &**headers)
    }

    /// The id of a key, if it is in the dictionary.
    pub fn find_key(&self, text: &str) -> Option<KeyId> {
        self.by_key.get(text).copied()
    }

    /// The key's text.
    pub fn key_text(&self, id: KeyId) -> &Arc<str> {
        &self.key_texts[id.index()]
    }

    /// The key's murmur2 hash, computed once.
    pub fn key_hash(&self, id: KeyId) -> i32 {
        self.keys[id.index()].hash
    }

    /// The key's length in bytes.
    pub fn key_bytes(&self, id: KeyId) -> u32 {
        self.keys[id.index()].bytes
    }

    /// The value's text.
    pub fn value_text(&self, id: ValueId) -> &str {
        self.values.get(id.index()).map_or("null", |text| text)
    }

    /// The key with this index, from 0.
    pub fn key_at(&self, index: usize) -> Option<KeyId> {
        if index >= self.keys.len() {
            return None;
        }
        let number = u32::try_from(index + 1).ok()?;
        NonZeroU32::new(number).map(KeyId)
    }

    /// Finds or adds the real client with this `client.id`, and returns its number, from 1. All clients after the first
    /// 254 share number 255.
    pub(crate) fn client(this: &mut Arc<Self>, client_id: &str) -> u8 {
        let is_known = this.clients.iter().any(|known| **known == *client_id);
        let is_full = this.clients.len() >= 254;
        let id = if is_known || !is_full {
            client_id
        } else {
            "(other clients)"
        };
        let index = this.clients.iter().position(|known| **known == *id).unwrap_or_else(|| {
            Arc::make_mut(this).clients.push(id.into());
            this.clients.len() - 1
        });
        index as u8 + 1
    }

    /// The `client.id` of the real client with that number. It can be empty.
    ///
    /// # Panics
    /// If there is no such client.
    pub fn client_id(&self, number: u8) -> &Arc<str> {
        &self.clients[usize::from(number) - 1]
    }

    /// The `client.id` of the real client with that number; `None` if no such client has connected. An action can name
    /// one that has not.
    pub fn find_client_id(&self, number: u8) -> Option<&Arc<str>> {
        self.clients.get(usize::from(number).checked_sub(1)?)
    }

    /// The `client.id` of each real client.
    pub fn client_ids(&self) -> Vec<&str> {
        self.clients.iter().map(|id| &**id).collect()
    }

    /// Number of keys.
    pub fn key_count(&self) -> usize {
        self.keys.len()
    }
}

fn next_id(len: usize) -> Option<NonZeroU32> {
    if len >= Dictionary::LIMIT {
        return None;
    }
    u32::try_from(len + 1).ok().and_then(NonZeroU32::new)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_key_is_kept_once() {
        let mut dictionary = Dictionary::default();
        let first = dictionary.key("match-7");
        assert_eq!(dictionary.key("match-7"), first);
        assert_eq!(dictionary.key_count(), 1);
        assert_eq!(dictionary.key_hash(first.unwrap()), murmur2(b"match-7"));
    }

    #[test]
    fn a_subject_is_found_behind_its_sources_and_its_salt() {
        let mut dictionary = Dictionary::default();
        let ad = dictionary.key("ad-1").unwrap();
        let salted = dictionary.key_of_subject("ad-1#3", ad).unwrap();
        let mut dictionary = Arc::new(dictionary);
        let once = Dictionary::via(&mut dictionary, salted, "billing").unwrap();
        let twice = Dictionary::via(&mut dictionary, once, "mail").unwrap();
        assert_eq!(Dictionary::via(&mut dictionary, salted, "billing"), Some(once));
        assert_eq!(&**dictionary.key_text(twice), "ad-1#3 via billing via mail");
        assert_eq!(dictionary.source_of(twice), Some((once, "mail")));
        assert_eq!((dictionary.original(twice), dictionary.plain(twice)), (salted, ad));
        assert_eq!((dictionary.source_of(ad), dictionary.plain(ad)), (None, ad));
    }
}
