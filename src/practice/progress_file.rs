//! Exports and imports all of the user's progress as a file, to move it to another browser.

use crate::browser::{save, storage};
use crate::components::file_button::file_button;
use crate::context::{Keep, files};
use crate::site::problem;
use partitura_exam::{Homework, MockInterview, OnCallMemory, pack, unpack};
use partitura_lesson::practice::JudgedGuesses;
use web_sys::File;
use yew::platform::spawn_local;
use yew::prelude::*;

/// The first line of the file.
const TITLE: &str = "Progress in Partitura. Open it with Flashcards, Load progress.";
const KEYS: [&str; 6] = [
    crate::lesson::progress::DONE,
    super::progress::STORAGE_KEY,
    JudgedGuesses::KEY,
    Option::<MockInterview>::KEY,
    OnCallMemory::KEY,
    Homework::KEY,
];

fn stored() -> Vec<(String, String)> {
    let entry = |key: &str| Some((key.to_owned(), storage()?.get_item(key).ok()??));
    KEYS.into_iter().filter_map(entry).collect()
}

async fn load(file: &File) -> Result<(), &'static str> {
    let text = files::text_of(file).await.unwrap_or_default();
    let packed = text.strip_prefix(TITLE).ok_or("is no file of progress")?;
    let entries: Vec<(String, String)> = unpack(packed).ok_or("is damaged")?;
    if stored().is_empty() || gloo::dialogs::confirm("Replace the progress of this browser by that of the file?") {
        for (key, value) in entries.iter().filter(|(key, _)| KEYS.contains(&key.as_str())) {
            storage()
                .and_then(|storage| storage.set_item(key, value).ok())
                .ok_or("cannot be kept by this browser")?;
        }
        let _ = gloo::utils::window().location().reload();
    }
    Ok(())
}

/// The buttons that save the browser's stored progress as a file, and load it from one. Hidden if storage is blocked.
#[partitura_component::component]
pub fn ProgressFile() -> Html {
    let refusal = use_state(|| None::<String>);
    let refuse = refusal.setter();
    let on_files = Callback::from(move |files: Vec<File>| {
        let refuse = refuse.clone();
        spawn_local(async move {
            let Some(file) = files.first() else { return };
            refuse.set(load(file).await.err().map(|why| format!("{} {why}.", file.name())));
        });
    });
    let onclick = |_| {
        save(
            "partitura-progress.txt",
            "text/plain",
            &*format!("{TITLE}\n{}\n", pack(&stored())),
        );
    };
    html! {
        if storage().is_some() {
            { (*refusal).clone().map(problem) }
            <p class="practice-buttons">
                <button class="quiet" {onclick}>{ "Save progress as a file" }</button>
                // `false` allows only one file.
                { file_button("Load progress", false, &on_files) }
            </p>
        }
    }
}
