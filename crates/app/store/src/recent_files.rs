//! Copies of the files that were opened last, so that they stay in the list of lessons.

use partitura_engine::base::ShortMap;
use serde::{Deserialize, Serialize};
use std::cmp::Reverse;
use tiny_sort::stable::sort_by_key;

const MAX_FILES: usize = 20;

/// The recently opened files, by name.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecentFiles(ShortMap<String, RecentFile>);

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
struct RecentFile {
    text: String,
    /// A sequence number. The file that was opened last has the highest.
    turn: u64,
}

impl RecentFiles {
    /// Returns the name and the text of each file, newest first.
    #[must_use]
    pub fn all(&self) -> Vec<(&str, &str)> {
        let mut files = Vec::from_iter(self.0.iter());
        sort_by_key(&mut files, |(_, file)| Reverse(file.turn));
        files.into_iter().map(|(name, file)| (&**name, &*file.text)).collect()
    }

    /// Returns the text of the file with that name.
    #[must_use]
    pub fn text(&self, name: &str) -> Option<&str> {
        Some(&self.0.get(name)?.text)
    }

    /// Adds a file, in place of one with the same name. If the list is full, the oldest file leaves it.
    pub fn add(&mut self, name: &str, text: &str) {
        let newest = self.0.values().map(|file| file.turn).max().unwrap_or(0);
        let file = RecentFile {
            text: text.to_owned(),
            turn: newest.saturating_add(1),
        };
        self.0.insert(name.to_owned(), file);
        if let Some(oldest) = self.all().get(MAX_FILES).map(|(name, _)| (*name).to_owned()) {
            self.remove(&oldest);
        }
    }

    /// Removes the file with that name.
    pub fn remove(&mut self, name: &str) {
        self.0.remove(name);
    }
}
