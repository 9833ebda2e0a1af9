//! The app's part of the start page, which is plain HTML in `index.html`.

mod live;

use crate::components::button::button;
use crate::components::icon::Icon;
use crate::context::{Pace, address, files, shelf, use_run};
use crate::dialogs::sizing;
use crate::lesson::editor;
use crate::search::StartSearch;
use gloo::events::EventListener;
use gloo::utils::document;
use live::Live;
use yew::prelude::*;

#[component]
pub fn StartPage() -> Html {
    use_effect_with((), |()| {
        let button = document().get_element_by_id("open-file");
        let listener = button.map(|button| EventListener::new(&button, "click", |_| files::ask()));
        move || drop(listener)
    });
    let context = use_run(Pace::Still);
    let visit = context.read().counts.subjects;
    use_effect_with(visit, move |_| {
        if address::is_calculator() {
            sizing::open_without_run(&context);
        }
    });
    let inside = |id, part| document().get_element_by_id(id).map(|place| create_portal(part, place));
    html! {
        <>
            { inside("search", html! { <StartSearch /> }) }
            { inside("live", html! { <Live /> }) }
            { inside("own-lessons", html! { <OwnLessons /> }) }
        </>
    }
}

/// The way to the editor, and the files that were opened.
#[component]
fn OwnLessons() -> Html {
    let context = use_run(Pace::Still);
    let redraw = use_force_update();
    let file = |name: String| {
        let (opened, removed, redraw) = (name.clone(), name.clone(), redraw.clone());
        let open = button("", "").on(context.callback(move |context, _| context.reopen_file(&opened)));
        let label = format!("Remove {name} from this list");
        let remove = button("", "")
            .title(label.clone())
            .label(label)
            .on(Callback::from(move |_| {
                shelf::remove(&removed);
                redraw.force_update();
            }));
        html! { <li class="own-file">{ open.text(name) }{ remove.icon(Icon::Close) }</li> }
    };
    let write = button("", "write").on(context.callback(|context, _| editor::open(context)));
    html! { <><li>{ write.text("Write a lesson") }</li>{ for shelf::names().into_iter().map(file) }</> }
}
