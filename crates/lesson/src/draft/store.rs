//! Keeps drafts in storage that several browser tabs share, until the author deletes them.
//!
//! An entry is `partitura.draft:ID` → `{"file": TEXT, "turn": N}`. `turn` is a sequence number: the latest change has
//! the highest.

use super::{Draft, stored_json};
use serde_json::{Value, json};
use std::cmp::Reverse;
use tiny_sort::stable::sort_by_key;

const PREFIX: &str = "partitura.draft:";

/// A key-value store of strings, such as a browser's `localStorage`.
pub trait DraftStorage {
    /// Returns all keys in the storage, including those that are not drafts.
    fn keys(&self) -> Vec<String>;
    /// The text under a key.
    fn get(&self, key: &str) -> Option<String>;
    /// Stores a text. Returns `false` if the storage refuses it.
    fn set(&mut self, key: &str, text: &str) -> bool;
    /// Removes a key, if it is there.
    fn remove(&mut self, key: &str);
    /// Returns a new id that no other browser tab will choose.
    fn random_id(&mut self) -> String;
}

/// A draft with its storage key.
#[derive(Debug, Clone)]
#[allow(missing_docs)] // Plain data.
pub struct StoredDraft {
    pub draft: Draft,
    key: String,
    turn: u64,
    /// The entry as this tab last read or wrote it, to detect changes by other tabs.
    seen: Option<Value>,
}

impl StoredDraft {
    /// The draft's key in the storage.
    #[must_use]
    pub fn key(&self) -> &str {
        &self.key
    }
}

/// All drafts of an author.
#[derive(Debug, Clone, Default)]
pub struct DraftStore<S> {
    storage: S,
    /// Drafts that the storage refused to write. They are held only in memory.
    refused: Vec<StoredDraft>,
}

impl<S: DraftStorage> DraftStore<S> {
    /// Assigns a new storage key to a draft, without storing it yet. [`DraftStore::keep`] stores it.
    pub fn create(&mut self, draft: Draft) -> StoredDraft {
        StoredDraft {
            draft,
            key: self.new_key(),
            turn: 0,
            seen: None,
        }
    }

    fn new_key(&mut self) -> String {
        format!("{PREFIX}{}", self.storage.random_id())
    }

    /// Returns the content and the sequence number (`turn`) of a stored entry, or `None` if it is missing or corrupt.
    fn entry(&self, key: &str) -> Option<(Value, u64)> {
        let mut entry: Value = serde_json::from_str(&self.storage.get(key)?).ok()?;
        let turn = entry.as_object_mut()?.remove("turn");
        Some((entry, turn.and_then(|turn| turn.as_u64()).unwrap_or(0)))
    }

    fn stored_keys(&self) -> Vec<String> {
        let mut keys = self.storage.keys();
        keys.retain(|key| key.starts_with(PREFIX) && self.refused.iter().all(|draft| draft.key != *key));
        keys
    }

    /// All drafts that can be read, the newest first.
    pub fn all(&self) -> Vec<StoredDraft> {
        let read = |key: String| {
            let (content, turn) = self.entry(&key)?;
            let draft = match content["file"].as_str() {
                Some(file) => Draft::open(file).ok()?,
                // An earlier version of the editor stored the fields as JSON.
                None => stored_json::read(&content["lesson"])?,
            };
            // `seen` is for noticing changes by other tabs. `turn` is a sequence number that rises with each change.
            let seen = Some(content);
            Some(StoredDraft { draft, key, turn, seen })
        };
        // The drafts that the storage has refused are only in memory.
        let mut all = self.refused.clone();
        all.extend(self.stored_keys().into_iter().filter_map(read));
        sort_by_key(&mut all, |draft| Reverse(draft.turn));
        all
    }

    /// Stores a draft as the newest one. Returns whether the storage took it.
    ///
    /// If another tab has changed the draft, it gets a new key, so that both versions stay.
    pub fn keep(&mut self, stored: &mut StoredDraft) -> bool {
        self.refused.retain(|other| other.key != stored.key);
        let is_changed_elsewhere = self
            .entry(&stored.key)
            .is_some_and(|(found, _)| Some(found) != stored.seen);
        if is_changed_elsewhere {
            stored.key = self.new_key();
        }

        // `turn` is a sequence number, by which the drafts are ordered.
        let turns = self
            .stored_keys()
            .into_iter()
            .filter_map(|key| self.entry(&key).map(|(_, turn)| turn));
        let newest = turns.chain(self.refused.iter().map(|draft| draft.turn)).max();
        stored.turn = newest.unwrap_or(0).saturating_add(1);

        let file = stored.draft.to_string();
        let entry = json!({ "file": file, "turn": stored.turn });
        let is_kept = self.storage.set(&stored.key, &entry.to_string());
        match is_kept {
            // Remember what this tab wrote, to notice changes by others. A refused draft is kept in memory.
            true => stored.seen = Some(json!({ "file": file })),
            false => self.refused.push(stored.clone()),
        }
        is_kept
    }

    /// Deletes a draft.
    pub fn remove(&mut self, stored: &StoredDraft) {
        self.refused.retain(|other| other.key != stored.key);
        self.storage.remove(&stored.key);
    }

    /// Whether the storage has refused to write a draft, which would be lost if the page were closed.
    pub fn has_refused(&self) -> bool {
        !self.refused.is_empty()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{FieldPath, Scenario};
    use std::cell::RefCell;
    use std::collections::BTreeMap;
    use std::rc::Rc;

    #[derive(Default)]
    struct Browser {
        entries: BTreeMap<String, String>,
        is_full: bool,
        ids: u32,
    }

    type Tab = DraftStore<Rc<RefCell<Browser>>>;

    impl DraftStorage for Rc<RefCell<Browser>> {
        fn keys(&self) -> Vec<String> {
            self.borrow().entries.keys().cloned().collect()
        }
        fn get(&self, key: &str) -> Option<String> {
            self.borrow().entries.get(key).cloned()
        }
        fn set(&mut self, key: &str, text: &str) -> bool {
            let mut browser = self.borrow_mut();
            if !browser.is_full {
                browser.entries.insert(key.to_owned(), text.to_owned());
            }
            !browser.is_full
        }
        fn remove(&mut self, key: &str) {
            self.borrow_mut().entries.remove(key);
        }
        fn random_id(&mut self) -> String {
            self.borrow_mut().ids += 1;
            self.borrow().ids.to_string()
        }
    }

    fn titles(tab: &Tab) -> Vec<String> {
        tab.all().iter().map(|stored| stored.draft.title()).collect()
    }

    fn retitle(tab: &mut Tab, stored: &mut StoredDraft, title: &str) -> bool {
        stored.draft.set_title(title);
        tab.keep(stored)
    }

    #[test]
    fn the_draft_that_was_changed_last_comes_first() {
        let mut tab = Tab::default();
        let [mut one, mut two] = [(); 2].map(|()| tab.create(Draft::default()));
        retitle(&mut tab, &mut one, "One");
        retitle(&mut tab, &mut two, "Two");
        assert_eq!(titles(&tab), ["Two", "One"]);
        retitle(&mut tab, &mut one, "Again");
        assert_eq!(titles(&tab), ["Again", "Two"]);
        tab.remove(&one);
        assert_eq!(titles(&tab), ["Two"]);
    }

    #[test]
    fn both_versions_stay_if_two_tabs_change_a_draft() {
        let mut here = Tab::default();
        let mut there = Tab {
            storage: here.storage.clone(),
            ..Tab::default()
        };
        let mut mine = here.create(Draft::default());
        retitle(&mut here, &mut mine, "First");
        let mut theirs = there.all().remove(0);
        there.keep(&mut theirs);
        retitle(&mut here, &mut mine, "Only opened there");
        assert_eq!(titles(&here), ["Only opened there"]);
        retitle(&mut there, &mut theirs, "There");
        assert_eq!(titles(&here), ["There", "Only opened there"]);
    }

    #[test]
    fn a_refused_draft_stays_in_the_list_until_there_is_space() {
        let mut tab = Tab::default();
        let mut stored = tab.create(Draft::default());
        retitle(&mut tab, &mut stored, "Kept");
        tab.storage.borrow_mut().is_full = true;
        assert!(!retitle(&mut tab, &mut stored, "Refused"));
        assert!(tab.has_refused());
        assert_eq!(titles(&tab), ["Refused"]);
        tab.storage.borrow_mut().is_full = false;
        assert!(tab.keep(&mut stored) && !tab.has_refused());
        assert_eq!(titles(&tab), ["Refused"]);
    }

    #[test]
    fn damaged_entries_are_left_alone() {
        let mut tab = Tab::default();
        for (id, text) in ["{", "3", r#"{"file":"["}"#, r#"{"lesson":{"step":3}}"#]
            .iter()
            .enumerate()
        {
            tab.storage.set(&format!("{PREFIX}damaged-{id}"), text);
        }
        let mut stored = tab.create(Draft::default());
        retitle(&mut tab, &mut stored, "Sound");
        assert_eq!(titles(&tab), ["Sound"]);
        assert_eq!(tab.storage.keys().len(), 5);
    }

    #[test]
    fn a_draft_that_was_stored_as_fields_opens_and_keeps_its_key() {
        let entry = r##"{"lesson":{"until":60,"seed":{"#":"18446744073709551615"},"title":"Old","remember":[null,"B."],
            "settings":{"topic":"events","group":{"id":"app"},"min":{"insync":{"replicas":2}},"own":{"keys":["a"]}},
            "topic":[{"name":"more","replication":{"factor":1}}],
            "script":{"actions":[{"at":4.5,"do":"crash:b2"},{"at":5,"set":{"min":{"insync":{"replicas":"1"}}}}]},
            "step":[{"at":4,"title":"A","text":"One.\n\nTwo.","run":1.25,"speed":"1×","ask":{"question":"?","choices":[
              {"answer":"No","why":"N.","when":[{"observe":"live_brokers","at_least":3}]},
              {"answer":"Yes","why":"Y.","when":[{"observe":"live_brokers","at_most":2}]}]}}]},"turn":3}"##;
        let mut tab = Tab::default();
        tab.storage.set("partitura.draft:k3j", entry);
        let mut stored = tab.all().remove(0);
        for (index, sentence) in [(0, "A."), (2, "C.")] {
            stored
                .draft
                .set_text(&FieldPath::new("remember").index(index), sentence);
        }
        tab.keep(&mut stored);
        assert_eq!(tab.storage.keys(), ["partitura.draft:k3j"]);

        let file = tab.all()[0].draft.file();
        assert!(
            file.contains("\nmin.insync.replicas = 2\n") && file.contains("\n[step.ask]\n"),
            "{file}"
        );
        let lesson = Scenario::parse(&file).unwrap();
        lesson.verify().unwrap();
        assert_eq!((&*lesson.id, lesson.setup.seed), ("old", u64::MAX));
        assert_eq!((lesson.setup.commands.len(), lesson.setup.topics.len()), (2, 2));
        assert_eq!(lesson.remember[1].to_string(), "B.");
        assert_eq!(
            (lesson.steps[0].run_us, lesson.steps[0].paragraphs.len()),
            (Some(1_250_000), 2)
        );
    }
}
