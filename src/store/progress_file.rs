//! Saves the user's work and progress as a file, and loads them from one.

use super::{LOCAL, change};
use crate::browser::save;
use partitura_store::{ProgressFile, Store, TabState};

const QUESTION: &str =
    "Replace the homework and the progress in this browser with those of the file? Your drafts stay.";

/// Downloads the progress file.
pub fn save_progress() {
    let text = LOCAL.with_borrow(ProgressFile::text_of);
    save("partitura-progress.txt", "text/plain", &*text);
}

/// Replaces the progress with that in the `text` of a file, if the user agrees. Returns whether they did, or what is
/// wrong with the file.
pub fn load_progress(text: &str) -> Result<bool, String> {
    let loaded = ProgressFile::parse(text).map_err(|error| error.to_string())?;
    LOCAL.with_borrow_mut(Store::sync);
    if LOCAL.with_borrow(ProgressFile::replaces_something_in) && !crate::browser::confirm(QUESTION) {
        return Ok(false);
    }
    LOCAL.with_borrow_mut(|store| loaded.load_into(store));
    // The file may not have the assignment that this tab has opened.
    change(|tab: &mut TabState| tab.assignment.clear());
    Ok(true)
}
