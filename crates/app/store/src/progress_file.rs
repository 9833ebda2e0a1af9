//! The file that carries a user's work and progress to another browser.
//!
//! After its title line comes the packed JSON `{"version": 1, "entries": [[KEY, TEXT], …]}`. The entries are as a
//! browser stores them, so they have their own versions, and are upgraded in the same way.

use crate::slot::{SET_ASIDE, set_aside};
use crate::{ChallengeDesigns, ContinueLink, Entry, Format, Importance, LOCAL_FORMATS, MemoryStorage, Store};
use partitura_exam::{pack, unpack_within};
use partitura_lesson::Drafts;
use serde_json::{Value, json};
use std::fmt;

const TITLE: &str = "Progress in Partitura. Open it with Flashcards, Load progress.";
const VERSION: u64 = 1;

/// The content of a progress file.
pub struct ProgressFile(Store);

/// Why a text cannot be loaded as progress.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ProgressFileError {
    /// The title line is missing.
    OtherFile,
    /// The packed part is cut off or changed.
    Damaged,
    /// A later release has written it.
    Newer,
}

impl fmt::Display for ProgressFileError {
    fn fmt(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        formatter.write_str(match self {
            Self::OtherFile => "it is not a progress file",
            Self::Damaged => "it is cut off, or a character is wrong",
            Self::Newer => "it is from a newer version of Partitura, so reload the page first",
        })
    }
}

fn is_in_file(format: &Format) -> bool {
    format.importance > Importance::Preference || format.name == Option::<ContinueLink>::FORMAT.name
}

impl ProgressFile {
    /// The largest file, and the largest content. A browser stores about 5 million characters.
    pub const MAX_BYTES: usize = 30_000_000;

    /// Returns the file for the work and the progress of `store`, including what is unsaved or set aside.
    #[must_use]
    pub fn text_of(store: &Store) -> String {
        let mut entries = Vec::new();
        for slot in store.slots.iter().filter(|slot| is_in_file(&slot.format)) {
            if slot.data.is_some() {
                entries.push(json!([slot.format.key(), slot.next_text()]));
            }
            // A full storage has no copy of these yet.
            for (key, text) in slot.unread_texts() {
                entries.push(json!([format!("{SET_ASIDE}0:{key}"), text]));
            }
        }
        for key in store.storage.keys().iter().filter(|key| key.starts_with(SET_ASIDE)) {
            entries.push(json!([key, store.storage.get(key)]));
        }
        format!(
            "{TITLE}\n{}\n",
            pack(&json!({ "version": VERSION, "entries": entries }))
        )
    }

    /// Reads a file of this or an earlier release.
    pub fn parse(text: &str) -> Result<Self, ProgressFileError> {
        let (_, packed) = text.split_once(TITLE).ok_or(ProgressFileError::OtherFile)?;
        let file: Value = unpack_within(packed, Self::MAX_BYTES).ok_or(ProgressFileError::Damaged)?;
        if file["version"].as_u64() > Some(VERSION) {
            return Err(ProgressFileError::Newer);
        }
        // The file of release 0.1.0 is only the list of entries.
        let entries = file.get("entries").unwrap_or(&file).as_array();
        let entry = |pair: &Value| Some((pair[0].as_str()?.to_owned(), pair[1].as_str()?.to_owned()));
        let storage = entries.and_then(|entries| entries.iter().map(entry).collect::<Option<MemoryStorage>>());
        let store = Store::open(storage.ok_or(ProgressFileError::Damaged)?, LOCAL_FORMATS);
        if store.status().is_outdated {
            return Err(ProgressFileError::Newer);
        }
        Ok(Self(store))
    }

    /// Whether loading a file would replace anything in `store`.
    #[must_use]
    pub fn replaces_something_in(store: &Store) -> bool {
        let mut slots = store
            .slots
            .iter()
            .filter(|slot| slot.format.name != Drafts::FORMAT.name);
        slots.any(|slot| slot.format.importance > Importance::Preference && slot.data.is_some())
    }

    /// Replaces the progress of `store` with that of the file. The drafts of both stay, and so does a design for a
    /// challenge that the file has none for.
    pub fn load_into(&self, store: &mut Store) {
        let file = &self.0;
        store.sync();
        for key in file.storage.keys() {
            let original = key.strip_prefix(SET_ASIDE).and_then(|rest| rest.split_once(':'));
            if let Some(((_, original), text)) = original.zip(file.storage.get(&key)) {
                set_aside(&*store.storage, original, &text);
            }
        }
        for (slot, loaded) in store.slots.iter_mut().zip(&file.slots) {
            slot.has_set_aside |= loaded.has_set_aside;
        }
        for format in LOCAL_FORMATS.iter().filter(|format| is_in_file(format)) {
            if format.name == Drafts::FORMAT.name {
                store.change(|drafts: &mut Drafts| drafts.add_all(file.read()));
            } else if format.name == ChallengeDesigns::FORMAT.name {
                store.change(|designs: &mut ChallengeDesigns| designs.add_all(file.read()));
            } else {
                store.replace(format.name, file.data_of(format.name).cloned());
            }
        }
    }
}
