//! Fetches the content that is loaded on demand: other lessons, the practice questions and the handbook. Each error is
//! a message for the user.

use futures::future::try_join_all;
use partitura_handbook::{Chapter, HandbookSteps};
use partitura_lesson::Scenario;
use partitura_lesson::practice::QuestionBank;
use std::rc::Rc;
use yew::platform::spawn_local;
use yew::prelude::*;

const MISSING: &str = "A part of the page did not arrive. Check the connection, then try again.";

#[cfg(target_arch = "wasm32")]
async fn fetch(path: String) -> Result<String, String> {
    crate::browser::file_text(&path).await.ok_or_else(|| MISSING.to_owned())
}

/// Reads the file from the project directory. Used at build time, where there is no browser.
#[cfg(not(target_arch = "wasm32"))]
async fn fetch(path: String) -> Result<String, String> {
    let path = path.replace("handbook/", "docs/handbook/");
    std::fs::read_to_string(&path).map_err(|error| format!("{path} cannot be read: {error}."))
}

/// The built-in lessons with those ids, in their order.
pub async fn lessons<'i>(ids: impl IntoIterator<Item = &'i str>) -> Result<Vec<Scenario>, String> {
    let lesson = |id: &'i str| async move {
        let file = fetch(format!("scenarios/{id}.toml")).await?;
        Scenario::parse(&file).map_err(|_| MISSING.to_owned())
    };
    try_join_all(ids.into_iter().map(lesson)).await
}

pub async fn questions() -> Result<QuestionBank, String> {
    QuestionBank::parse(&try_join_all(QuestionBank::paths().map(fetch)).await?)
}

/// Fetches the handbook chapter with that id, or the table of contents if `id` is empty.
pub async fn chapter(id: &str) -> Result<Chapter, String> {
    let file = fetch(Chapter::path(id).ok_or(MISSING)?).await?;
    Chapter::parse(id, &file).ok_or_else(|| MISSING.to_owned())
}

/// All chapters, in reading order.
pub async fn chapters() -> Result<Vec<Chapter>, String> {
    let ids = chapter("").await?.linked_chapters();
    try_join_all(ids.iter().map(|id| chapter(id))).await
}

pub async fn moments() -> Result<HandbookSteps, String> {
    HandbookSteps::parse(&fetch(HandbookSteps::PATH.to_owned()).await?)
}

/// The loading state of a fetched value.
pub enum Loaded<T> {
    Waiting,
    Ready(Rc<T>),
    /// Loading has failed. Holds a message for the user and a callback that retries.
    Failed(AttrValue, Callback<()>),
}

/// Calls `load` when `is_needed` becomes true, and caches the result. After a failure, retries the next time
/// `is_needed` becomes true.
#[hook]
pub fn use_loaded<T, F, L>(is_needed: bool, load: L) -> Loaded<T>
where
    T: 'static,
    F: Future<Output = Result<T, String>> + 'static,
    L: Fn() -> F + 'static,
{
    let outcome = use_state(|| None::<Result<Rc<T>, String>>);
    let is_loading = use_mut_ref(|| false);
    let start = {
        let outcome = outcome.setter();
        Callback::from(move |()| {
            // Only one load runs at a time.
            if is_loading.replace(true) {
                return;
            }
            let outcome = outcome.clone();
            let is_loading = is_loading.clone();
            let loading = load();
            outcome.set(None);
            spawn_local(async move {
                let loaded = loading.await.map(Rc::new);
                is_loading.replace(false);
                outcome.set(Some(loaded));
            });
        })
    };
    let is_ready = matches!(*outcome, Some(Ok(_)));
    let first_start = start.clone();
    use_effect_with(is_needed && !is_ready, move |is_missing| {
        if *is_missing {
            first_start.emit(());
        }
    });
    match &*outcome {
        None => Loaded::Waiting,
        Some(Ok(value)) => Loaded::Ready(value.clone()),
        Some(Err(problem)) => Loaded::Failed(problem.clone().into(), start),
    }
}
