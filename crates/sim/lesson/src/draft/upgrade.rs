//! Applies the [`Upgrade`] of an older file to its draft.

use super::{Draft, with_line};
use crate::file::upgrade::Upgrade;
use crate::file::write::bare;

impl Draft {
    /// Returns the draft in today's form, with all its comments.
    pub(super) fn upgraded(mut self) -> Self {
        // The document has each setting as one quoted key, so the paths must come from its own text.
        let upgrade = Upgrade::of_file(&self.document.to_string());
        for edit in &upgrade.edits {
            match &edit.value {
                Some(toml) => self.set(&edit.path, bare(toml)),
                None => self.remove(&edit.path),
            }
        }
        self.left_out = upgrade.left_out;
        self
    }

    /// Returns a text that lists what was left out when the file was opened, and forgets it. `None` if nothing was.
    pub fn take_upgrade_notice(&mut self) -> Option<String> {
        if self.left_out.is_empty() {
            return None;
        }
        let mut notice = "This file is from an earlier version.".to_owned();
        for part in std::mem::take(&mut self.left_out) {
            notice += &format!(" {}.", with_line(&part));
        }
        Some(notice)
    }
}
