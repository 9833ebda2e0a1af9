//! Keeps one entry of a tab in step with the storage.
//!
//! The stored text is `{"version": N, "turn": N, "data": …}`. Each write raises `turn` by one. Web Locks are
//! asynchronous, but a change must be written before the tab closes. So there is no lock, and two tabs can write the same
//! turn. The one that was overwritten notices that, and merges.

use crate::json::{merge, readable_part};
use crate::{Format, Importance, Storage, upgrade};
use serde_json::{Value, json};

/// The start of the keys under which texts are set aside.
pub(crate) const SET_ASIDE: &str = "partitura:set-aside:";
/// How many of its own writes a tab can repeat after another tab has overwritten them.
const REMEMBERED_WRITES: usize = 8;

/// One entry, as a tab knows it.
pub(crate) struct Slot {
    pub(crate) format: Format,
    /// The value that the tab shows. It differs from `stored.data` after a failed write.
    pub(crate) data: Option<Value>,
    /// The text that the tab has last read or written.
    text: Option<String>,
    stored: StoredValue,
    /// What the tab's latest writes have replaced, oldest first.
    replaced: Vec<StoredValue>,
    /// The texts that the next write must clear away.
    leftovers: Vec<Leftover>,
    /// Whether the storage may have keys of release 0.1.0: from opening it until a search finds none.
    may_have_unversioned: bool,
    /// Whether a later release has written the entry. This one must not replace it.
    pub(crate) is_newer: bool,
    /// Whether a text had to be set aside since the user was last told so.
    pub(crate) has_set_aside: bool,
}

#[derive(Default)]
struct StoredValue {
    turn: u64,
    data: Option<Value>,
}

/// A text that is damaged, is of an older version, or has lost a conflict.
struct Leftover {
    key: String,
    text: String,
    /// Whether all of it is in the slot's data. Otherwise it is set aside.
    is_read: bool,
}

impl Slot {
    pub(crate) fn new(format: Format) -> Self {
        Self {
            format,
            data: None,
            text: None,
            stored: StoredValue::default(),
            replaced: Vec::new(),
            leftovers: Vec::new(),
            may_have_unversioned: true,
            is_newer: false,
            has_set_aside: false,
        }
    }

    pub(crate) fn is_saved(&self) -> bool {
        self.data == self.stored.data
    }

    pub(crate) fn discard_unsaved(&mut self) {
        // The data of a leftover is not stored under the entry's key yet, and would be lost with it.
        self.leftovers.clear();
        self.text = None;
        self.data.clone_from(&self.stored.data);
    }

    /// Takes in what other tabs have written, and writes what the storage lacks.
    pub(crate) fn sync(&mut self, storage: &dyn Storage) {
        let text = storage.get(&self.format.key());
        if text != self.text {
            self.take_stored(text);
        }
        if self.is_newer {
            return;
        }
        if self.may_have_unversioned {
            let mut keys = storage.keys();
            keys.retain(|key| upgrade::is_unversioned_key(self.format.name, key));
            self.may_have_unversioned = !keys.is_empty();
            for key in keys {
                if let Some(text) = storage.get(&key) {
                    self.take_unversioned(key, text);
                }
            }
        }
        if !self.is_saved() || !self.leftovers.is_empty() {
            self.write(storage);
        }
    }

    /// Returns the text that stores the tab's value.
    pub(crate) fn next_text(&self) -> String {
        let turn = self.stored.turn.saturating_add(1);
        json!({ "version": self.format.version, "turn": turn, "data": self.data }).to_string()
    }

    /// Returns the texts that must still be set aside, each with its key.
    pub(crate) fn unread_texts(&self) -> impl Iterator<Item = (&str, &str)> {
        let unread = self.leftovers.iter().filter(|leftover| !leftover.is_read);
        unread.map(|leftover| (&*leftover.key, &*leftover.text))
    }

    fn fits(&self, value: &Value) -> bool {
        (self.format.fits)(&value.to_string())
    }

    /// Merges the tab's value with a text that it has not seen yet.
    fn take_stored(&mut self, text: Option<String>) {
        let envelope: Value = serde_json::from_str(text.as_deref().unwrap_or_default()).unwrap_or_default();
        let version = envelope["version"].as_u64();
        self.text = text;
        self.leftovers.retain(|leftover| leftover.key != self.format.key());
        self.is_newer = version > Some(self.format.version);
        if self.is_newer {
            return;
        }

        let is_empty = version.is_some() && envelope.get("data") == Some(&Value::Null);
        let data = version.and_then(|_| readable_part(&envelope["data"], &|part| self.fits(part)));
        let is_read = is_empty || data.as_ref().is_some_and(|data| Some(data) == envelope.get("data"));
        let theirs = StoredValue {
            turn: envelope["turn"].as_u64().unwrap_or(0),
            data,
        };
        // After damage, the tab's own value is the best that is left, so none of it counts as removed.
        let mut base = None;
        match &self.text {
            Some(text) if !is_read => self.note_leftover(self.format.key(), text.clone(), false),
            // If the other tab has started from a value that this one has replaced, it has not seen those writes.
            _ => {
                let mut replaced = self.replaced.iter();
                let common = replaced.find(|value| Some(value.turn) == theirs.turn.checked_sub(1));
                base = common.unwrap_or(&self.stored).data.clone();
            }
        }
        // The other tab has called its value saved, so that wins over one that the storage has refused.
        let refused = (!self.is_saved() && self.format.importance == Importance::Work).then(|| self.next_text());
        let (merged, has_conflict) = self.merged(base.as_ref(), theirs.data.as_ref(), self.data.as_ref());
        self.data = merged;
        if let Some(text) = refused.filter(|_| has_conflict) {
            self.note_leftover(format!("{}:refused", self.format.key()), text, false);
        }
        self.stored = theirs;
        self.replaced.clear();
    }

    /// Adds what release 0.1.0 has stored.
    fn take_unversioned(&mut self, key: String, text: String) {
        if self
            .leftovers
            .iter()
            .any(|known| known.key == key && known.text == text)
        {
            return;
        }
        let upgraded = upgrade::from_unversioned(&key, &text);
        let data = readable_part(&upgraded.data, &|part| self.fits(part)).filter(|data| !data.is_null());
        let is_whole = upgraded.is_whole && data.as_ref().unwrap_or(&Value::Null) == &upgraded.data;
        let (merged, has_conflict) = self.merged(None, self.data.as_ref(), data.as_ref());
        self.data = merged;
        let loses_something = has_conflict && self.format.importance > Importance::Preference;
        self.note_leftover(key, text, is_whole && !loses_something);
    }

    /// Merges two values, and returns whether a part of `other` had to give way to `preferred`.
    fn merged(&self, base: Option<&Value>, preferred: Option<&Value>, other: Option<&Value>) -> (Option<Value>, bool) {
        let mut has_conflict = false;
        let merged = merge(base, preferred, other, &mut has_conflict);
        // Two variants of an enum merge into something that is neither.
        if merged.as_ref().is_some_and(|merged| !self.fits(merged)) {
            return (preferred.cloned(), true);
        }
        (merged, has_conflict)
    }

    fn note_leftover(&mut self, key: String, text: String, is_read: bool) {
        self.has_set_aside |= !is_read;
        self.leftovers.push(Leftover { key, text, is_read });
    }

    /// Stores the tab's value. If the storage refuses it, all that was stored stays.
    fn write(&mut self, storage: &dyn Storage) {
        if !self.unread_texts().all(|(key, text)| set_aside(storage, key, text)) {
            return;
        }
        // The leftovers go first, because a full storage may not have space for both forms.
        let mut removed = Vec::new();
        for Leftover { key, .. } in &self.leftovers {
            removed.extend(storage.get(key).map(|text| (key, text)));
            storage.remove(key);
        }
        let text = self.next_text();
        if !storage.set(&self.format.key(), &text) {
            for (key, text) in removed {
                storage.set(key, &text);
            }
            return;
        }

        self.leftovers.clear();
        self.text = Some(text);
        let written = StoredValue {
            turn: self.stored.turn.saturating_add(1),
            data: self.data.clone(),
        };
        self.replaced.push(std::mem::replace(&mut self.stored, written));
        if self.replaced.len() > REMEMBERED_WRITES {
            self.replaced.remove(0);
        }
    }
}

/// Keeps a copy of the text that was stored under `key`. Returns whether the storage has one now.
pub(crate) fn set_aside(storage: &dyn Storage, key: &str, text: &str) -> bool {
    let mut number = 0;
    loop {
        number += 1;
        let copy = format!("{SET_ASIDE}{number}:{key}");
        match storage.get(&copy) {
            None => return storage.set(&copy, text),
            Some(known) if known == text => return true,
            Some(_) => {}
        }
    }
}
