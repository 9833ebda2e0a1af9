//! The files that were opened. The browser keeps them, so that they stay in the list of lessons.

use crate::browser::storage;

/// The names of the files, one a line, the newest first.
const NAMES: &str = "partitura.files";
const MAX_FILES: usize = 20;

fn key(name: &str) -> String {
    format!("partitura.file:{name}")
}

fn read(key: &str) -> Option<String> {
    storage()?.get_item(key).ok()?
}

/// The newest first.
pub fn names() -> Vec<String> {
    read(NAMES).unwrap_or_default().lines().map(str::to_owned).collect()
}

pub fn text(name: &str) -> Option<String> {
    read(&key(name))
}

/// Replaces a file of the same name. `None` if the browser has no space, or keeps nothing.
pub fn keep(name: &str, text: &str) -> Option<()> {
    storage()?.set_item(&key(name), text).ok()?;
    let mut names = others(name);
    names.insert(0, name.to_owned());
    storage()?.set_item(NAMES, &names.join("\n")).ok()?;
    names.get(MAX_FILES).map_or(Some(()), |oldest| remove(oldest))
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
