//! Remembers in this browser which lessons are done and which one is open. `static/boot.js` reads the same two entries,
//! because the start page is shown before the app is loaded.

use crate::browser::storage;
use crate::context::{Pace, use_run};
use partitura_handbook::lesson_address;
use partitura_lesson::practice::PathId;
use partitura_scene::lesson::order::next_after;
use yew::prelude::*;

/// The storage key for the ids of the finished lessons, which are separated by spaces.
pub const DONE: &str = "partitura.done";
/// The storage key for the link and the question of the open lesson, which are separated by a space.
const OPEN: &str = "partitura.open";

/// Stores the open step of a built-in lesson, so that the user can continue there. At the last step, marks the lesson
/// as finished, unless its question is still open.
#[hook]
pub fn use_progress() {
    let context = use_run(Pace::Still);
    let page = context.read();
    let playback = &page.playback;
    let layout = &page.layout;
    // A run from a file or a task, the start page, an embedded page and the proof of a practice answer do not count.
    let is_untracked = page.origin.is_some() || layout.is_at_start || layout.is_embedded || page.proof.is_unchanged();
    let step = if is_untracked || playback.step().is_none() {
        None
    } else {
        Some((playback.step_number(), playback.is_asking()))
    };
    let scenario = playback.run().scenario().clone();
    // Any other learning path leads back to its own page, and so would have no next lesson to continue with.
    let path = layout.path.filter(|path| *path == PathId::Interview);
    // The counter rises when another run is opened, so the same step of another lesson is stored too.
    use_effect_with((page.counts.focus_changes, step), move |(_, step)| match *step {
        Some((step, is_asking)) if !is_asking && step + 1 == scenario.steps.len() => finish(&scenario.id, path),
        Some((step, _)) => {
            let link = match path {
                Some(path) => path.address_of(&scenario.id, Some(step + 1)),
                None => lesson_address(&scenario.id, Some(step + 1)),
            };
            open(&link, scenario.question.as_ref().unwrap_or(&scenario.title));
        }
        None => {}
    });
}

/// Returns the ids of the finished lessons, separated by spaces.
fn done() -> String {
    storage()
        .and_then(|storage| storage.get_item(DONE).ok()?)
        .unwrap_or_default()
}

/// Whether the person has reached the last step of that lesson in this browser.
pub fn is_done(id: &str) -> bool {
    done().split(' ').any(|known| known == id)
}

fn finish(id: &str, path: Option<PathId>) {
    let Some(storage) = storage() else { return };
    if !is_done(id) {
        let _ = storage.set_item(DONE, format!("{} {id}", done()).trim());
    }
    // *Continue* then leads to the next lesson.
    match next_after(id, path) {
        Some(next) => open(&next.address, next.question),
        None => _ = storage.remove_item(OPEN),
    }
}

/// Stores the link and the question of the lesson that is open.
fn open(link: &str, question: &str) {
    if let Some(storage) = storage() {
        let _ = storage.set_item(OPEN, &format!("{link} {question}"));
    }
}
