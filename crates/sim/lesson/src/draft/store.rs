//! An author's drafts, which several browser tabs share.

use super::Draft;
use partitura_engine::base::ShortMap;
use serde::{Deserialize, Serialize};
use std::cmp::Reverse;
use tiny_sort::stable::sort_by_key;

/// A draft with its key among the [`Drafts`].
#[derive(Debug, Clone)]
#[allow(missing_docs)] // Plain data.
pub struct StoredDraft {
    pub draft: Draft,
    key: String,
    /// The file as this tab last read or wrote it, to detect changes by other tabs.
    seen: Option<String>,
}

impl StoredDraft {
    /// A draft that is not stored yet. No other tab may choose the same `key`.
    #[must_use]
    pub fn new(draft: Draft, key: String) -> Self {
        Self { draft, key, seen: None }
    }

    /// The draft's key.
    #[must_use]
    pub fn key(&self) -> &str {
        &self.key
    }
}

/// All drafts of an author, by key. They stay until the author deletes them.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Drafts(ShortMap<String, DraftFile>);

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
struct DraftFile {
    file: String,
    /// A sequence number. The draft that was changed last has the highest.
    turn: u64,
}

impl Drafts {
    /// All drafts, the newest first.
    #[must_use]
    pub fn all(&self) -> Vec<StoredDraft> {
        let mut files = Vec::from_iter(self.0.iter());
        sort_by_key(&mut files, |(_, stored)| Reverse(stored.turn));
        let open = |(key, stored): (&String, &DraftFile)| {
            Some(StoredDraft {
                draft: Draft::open(&stored.file).ok()?,
                key: key.clone(),
                seen: Some(stored.file.clone()),
            })
        };
        files.into_iter().filter_map(open).collect()
    }

    /// Stores a draft as the newest one. If another tab has changed it, it gets a new key, so that both versions stay.
    pub fn keep(&mut self, stored: &mut StoredDraft) {
        let found = self.0.get(&stored.key);
        if found.is_some_and(|found| Some(&found.file) != stored.seen.as_ref()) {
            stored.key = self.free_key(&stored.key);
        }
        let file = stored.draft.to_string();
        self.insert(stored.key.clone(), file.clone());
        stored.seen = Some(file);
    }

    /// Adds the drafts of another browser, except those that are here already.
    pub fn add_all(&mut self, other: Self) {
        let mut files = Vec::from_iter(other.0);
        sort_by_key(&mut files, |(_, stored)| stored.turn);
        for (key, DraftFile { file, .. }) in files {
            if self.0.values().all(|known| known.file != file) {
                self.insert(self.free_key(&key), file);
            }
        }
    }

    /// Deletes a draft, unless another tab has changed it since.
    pub fn remove(&mut self, stored: &StoredDraft) {
        if self.0.get(&stored.key).map(|found| &found.file) == stored.seen.as_ref() {
            self.0.remove(&stored.key);
        }
    }

    fn insert(&mut self, key: String, file: String) {
        let newest = self.0.values().map(|stored| stored.turn).max().unwrap_or(0);
        let turn = newest.saturating_add(1);
        self.0.insert(key, DraftFile { file, turn });
    }

    fn free_key(&self, wanted: &str) -> String {
        let mut key = wanted.to_owned();
        while self.0.contains_key(&key) {
            key.push('+');
        }
        key
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn new_draft(key: &str) -> StoredDraft {
        StoredDraft::new(Draft::default(), key.to_owned())
    }

    fn titles(drafts: &Drafts) -> Vec<String> {
        drafts.all().iter().map(|stored| stored.draft.title()).collect()
    }

    fn retitle(drafts: &mut Drafts, stored: &mut StoredDraft, title: &str) {
        stored.draft.set_title(title);
        drafts.keep(stored);
    }

    #[test]
    fn the_draft_that_was_changed_last_comes_first() {
        let mut drafts = Drafts::default();
        let [mut one, mut two] = ["a", "b"].map(new_draft);
        retitle(&mut drafts, &mut one, "One");
        retitle(&mut drafts, &mut two, "Two");
        assert_eq!(titles(&drafts), ["Two", "One"]);
        retitle(&mut drafts, &mut one, "Again");
        assert_eq!(titles(&drafts), ["Again", "Two"]);
        drafts.remove(&one);
        assert_eq!(titles(&drafts), ["Two"]);
    }

    #[test]
    fn both_versions_stay_if_two_tabs_change_a_draft() {
        let mut drafts = Drafts::default();
        let mut mine = new_draft("a");
        retitle(&mut drafts, &mut mine, "First");
        let mut theirs = drafts.all().remove(0);
        drafts.keep(&mut theirs);
        retitle(&mut drafts, &mut mine, "Only opened there");
        assert_eq!(titles(&drafts), ["Only opened there"]);
        drafts.remove(&theirs);
        retitle(&mut drafts, &mut theirs, "There");
        assert_eq!(titles(&drafts), ["There", "Only opened there"]);
    }

    #[test]
    fn the_drafts_of_another_browser_are_added_once_and_replace_none() {
        let mut here = Drafts::default();
        let mut there = Drafts::default();
        retitle(&mut here, &mut new_draft("a"), "Here");
        retitle(&mut there, &mut new_draft("a"), "There");
        here.add_all(there.clone());
        here.add_all(there);
        assert_eq!(titles(&here), ["There", "Here"]);
    }
}
