//! The buttons that save all of the user's progress as a file and load it, to move it to another browser.

use super::progress::{ProgressHandle, ProgressMsg};
use crate::components::file_button::file_button;
use crate::context::{Pace, files, use_run};
use crate::site::problem;
use crate::store::{load_progress, save_progress};
use web_sys::File;
use yew::platform::spawn_local;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct ProgressFileProps {
    pub progress: ProgressHandle,
}

#[partitura_component::component]
pub fn ProgressFile(ProgressFileProps { progress }: &ProgressFileProps) -> Html {
    let refusal = use_state(|| None::<String>);
    let refuse = refusal.setter();
    let progress = progress.dispatcher();
    let on_files = use_run(Pace::Still).callback(move |context, files: Vec<File>| {
        let context = context.clone();
        let refuse = refuse.clone();
        let progress = progress.clone();
        spawn_local(async move {
            let Some(file) = files.first() else { return };
            let outcome = text_of(file).await.and_then(|text| load_progress(&text));
            if outcome == Ok(true) {
                progress.dispatch(ProgressMsg::TakeStored);
                context.say("The progress is loaded.");
            }
            refuse.set(
                outcome
                    .err()
                    .map(|why| format!("{} cannot be loaded: {why}.", file.name())),
            );
        });
    });
    html! {
        <>
            { (*refusal).clone().map(problem) }
            <p class="practice-buttons">
                <button class="quiet" onclick={|_| save_progress()}>{ "Save progress as a file" }</button>
                // `false` allows only one file.
                { file_button("Load progress", false, &on_files) }
            </p>
        </>
    }
}

async fn text_of(file: &File) -> Result<String, String> {
    if file.size() > partitura_store::ProgressFile::MAX_BYTES as f64 {
        return Err("it is too large for a progress file".to_owned());
    }
    Ok(partitura_format::decode_lossy(&files::bytes_of(file).await?))
}
