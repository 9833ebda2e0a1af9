//! Remembers in this browser which lessons are done and which one is open. `static/boot.js` reads the same two entries,
//! because the start page is shown before the app is loaded.

use crate::browser::storage;

/// The ids of the lessons that are done, separated by spaces.
const DONE: &str = "partitura.done";
/// Link and question of the open lesson, separated by a space.
const OPEN: &str = "partitura.open";

pub fn finish(id: &str) {
    let Some(storage) = storage() else { return };
    let done = storage.get_item(DONE).ok().flatten().unwrap_or_default();
    if !done.split(' ').any(|known| known == id) {
        let _ = storage.set_item(DONE, format!("{done} {id}").trim());
    }
    let _ = storage.remove_item(OPEN);
}

/// `step` counts from 0.
pub fn open(id: &str, step: usize, question: &str) {
    if let Some(storage) = storage() {
        let _ = storage.set_item(OPEN, &format!("#v1;scenario={id};step={} {question}", step + 1));
    }
}
