//! The app's part of the start page, which is plain HTML in `index.html`.

mod live;

use crate::browser::home;
use crate::components::button::button;
use crate::components::icon::Icon;
use crate::context::{Pace, RunContext, address, files, use_run};
use crate::dialogs::sizing;
use crate::lesson::editor;
use crate::search::StartSearch;
use crate::store::{self, use_stored};
use gloo::events::{EventListener, EventListenerOptions};
use gloo::utils::document;
use live::Live;
use partitura_store::RecentFiles;
use wasm_bindgen::JsCast;
use web_sys::{Element, Url};
use yew::prelude::*;

/// Adds click handlers to the static page.
#[partitura_component::component]
pub fn StartPage() -> Html {
    let context = use_run(Pace::Still);
    use_effect_with(context.clone(), |context| {
        let context = context.clone();
        let options = EventListenerOptions::enable_prevent_default();
        let button = document().get_element_by_id("open-file");
        let listeners = (
            button.map(|button| EventListener::new(&button, "click", |_| files::ask())),
            EventListener::new_with_options(&document(), "click", options, move |event| {
                open_article(&context, event);
            }),
        );
        move || drop(listeners)
    });
    // This counter changes when another run is opened, so the address is checked again on each visit.
    let visit = context.read().counts.focus_changes;
    use_effect_with(visit, move |_| {
        if address::is_calculator() {
            sizing::open_without_run(&context);
        }
    });
    Html::default()
}

/// Renders the app's parts into the placeholders of the static page, while that is shown.
#[partitura_component::component]
pub fn StartParts() -> Html {
    let context = use_run(Pace::Still);
    let page = context.read();
    let visit = page.counts.focus_changes;
    let portal = |id, part: Html| {
        let host = document().get_element_by_id(id)?;
        Some(create_portal(
            html! { if page.layout.shows_start_page() { { part } } },
            host,
        ))
    };
    html! {
        <>
            { portal("search", html! { <StartSearch key={visit} /> }) }
            { portal("live", html! { <Live /> }) }
            { portal("own-lessons", html! { <OwnLessons /> }) }
        </>
    }
}

/// Opens a clicked article link without a page load, since the app is already running.
fn open_article(context: &RunContext, event: &Event) -> Option<()> {
    let click = event.dyn_ref::<MouseEvent>()?;
    let link = event
        .target_dyn_into::<Element>()?
        .closest("#start a[href^='./']")
        .ok()??;
    if !(click.ctrl_key() || click.meta_key() || click.shift_key() || click.alt_key()) {
        event.prevent_default();
        // Resolve against the home URL, because the address bar may still have the path of the previous click.
        address::push(&Url::new_with_base(&link.get_attribute("href")?, &home()).ok()?.href());
        context.open_address();
    }
    Some(())
}

/// Renders the button that opens the lesson editor, and the list of files that the user has opened.
#[partitura_component::component]
fn OwnLessons() -> Html {
    let context = use_run(Pace::Still);
    let files = use_stored::<RecentFiles>();
    let file = |(name, _): (&str, &str)| {
        let name = name.to_owned();
        let opened = name.clone();
        let removed = name.clone();
        let open = button("", "").on(context.callback(move |context, _| context.reopen_file(&opened)));
        let label = format!("Remove {name} from this list");
        let remove = button("", "")
            .title(label.clone())
            .label(label)
            .on(Callback::from(move |_| {
                store::change(|files: &mut RecentFiles| files.remove(&removed));
            }));
        html! { <li class="own-file">{ open.text(name) }{ remove.icon(Icon::Close) }</li> }
    };
    let write = button("", "write").on(context.callback(|context, _| editor::open(context)));
    html! { <><li>{ write.text("Write a lesson") }</li>{ for files.all().into_iter().map(file) }</> }
}
