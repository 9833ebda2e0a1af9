//! The recently opened files. They are kept in the browser's storage, so that they stay in the list of lessons.

use crate::browser::storage;

/// The storage key for the file names, which are stored one per line, newest first.
const NAMES: &str = "partitura.files";
const MAX_FILES: usize = 20;

fn key(name: &str) -> String {
    format!("partitura.file:{name}")
}

fn read(key: &str) -> Option<String> {
    storage()?.get_item(key).ok()?
}

/// Returns the names of the stored files, newest first.
pub fn names() -> Vec<String> {
    read(NAMES).unwrap_or_default().lines().map(str::to_owned).collect()
}

pub fn text(name: &str) -> Option<String> {
    read(&key(name))
}

/// Stores a file, replacing one of the same name. Returns `None` if the browser's storage is full or unavailable.
pub fn keep(name: &str, text: &str) -> Option<()> {
    storage()?.set_item(&key(name), text).ok()?;
    let mut names = others(name);
    names.insert(0, name.to_owned());
    storage()?.set_item(NAMES, &names.join("\n")).ok()?;
    if let Some(oldest) = names.get(MAX_FILES) {
        remove(oldest)?;
    }
    Some(())
}

pub fn remove(name: &str) -> Option<()> {
    storage()?.remove_item(&key(name)).ok()?;
    storage()?.set_item(NAMES, &others(name).join("\n")).ok()
}

fn others(name: &str) -> Vec<String> {
    let mut names = names();
    names.retain(|other| other != name);
    names
}
