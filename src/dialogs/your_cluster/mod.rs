//! Loads and opens *Your cluster*, which is a separate program (`src/cluster`). The app and that program communicate
//! through window events.

use crate::browser::{announce, has_cluster_request, start_program, take_cluster_request};
use crate::components::button::button;
use crate::components::dialog::Dialog;
use crate::context::library::{Loaded, use_loaded};
use crate::context::{Pace, RunContext, use_run};
use gloo::events::EventListener;
use partitura_run::intent::Intent;
use yew::platform::spawn_local;
use yew::prelude::*;
use yewdux::{Store, use_selector, use_store};

/// The event that `static/boot.js` sends when the user drops files or presses the button on the start page.
const ASKED: &str = "your-cluster";
/// The event that tells the program *Your cluster* to open its dialog and read the dropped files.
pub const OPEN: &str = "cluster-open";
/// The event that the program *Your cluster* sends when the user closes its dialog.
pub const CLOSED: &str = "cluster-closed";
/// The event that the program *Your cluster* sends when the user follows a link to a run.
pub const LEFT: &str = "cluster-left";

#[derive(Default, Clone, PartialEq, Store)]
struct ClusterState {
    /// How often the dialog was asked for since it was closed.
    requests: u32,
    /// Whether the dialog reopens on the start page, because the user left it there by a link to a run.
    opens_at_start: bool,
}

/// Opens the dialog, and pauses the run behind it.
pub fn open(context: &RunContext) {
    if context.read().playback.is_playing() {
        context.execute(Intent::TogglePlay);
    }
    let dispatch = context.dispatch::<ClusterState>();
    // Deferred until a closing menu has restored the focus, so that the dialog later returns it to the same element.
    spawn_local(async move { dispatch.reduce_mut(|state| state.requests += 1) });
}

/// Whether the dialog covers the page.
#[hook]
pub fn use_is_open() -> bool {
    *use_selector(|state: &ClusterState| state.requests > 0)
}

/// Loads the program *Your cluster* on request. Shows a placeholder dialog while it loads, or if loading fails.
#[partitura_component::component]
pub fn ClusterDialog() -> Html {
    let (state, dispatch) = use_store::<ClusterState>();
    let context = use_run(Pace::Still);
    use_effect_with(context.read().layout.is_at_start, {
        let dispatch = dispatch.clone();
        move |&is_at_start| {
            // The start page can request the dialog before the app has loaded.
            if has_cluster_request() || is_at_start && dispatch.get().opens_at_start {
                dispatch.reduce_mut(|state| (state.requests, state.opens_at_start) = (1, false));
            }
            let listeners = [ASKED, CLOSED, LEFT].map(|event| {
                let note = dispatch.reduce_mut_callback(move |state| match event {
                    ASKED => state.requests += 1,
                    LEFT => (state.requests, state.opens_at_start) = (0, is_at_start),
                    _ => state.requests = 0,
                });
                EventListener::new(&gloo::utils::window(), event, move |_| note.emit(()))
            });
            move || drop(listeners)
        }
    });
    let program = use_loaded(state.requests > 0, || start_program("cluster/partitura-cluster"));
    use_effect_with((state.requests, matches!(program, Loaded::Ready(_))), |now| {
        if let (1.., true) = now {
            announce(OPEN);
        }
    });
    let inside = match program {
        Loaded::Waiting if state.requests > 0 => html! { <p role="status">{ "Loading …" }</p> },
        Loaded::Failed(problem, retry) if state.requests > 0 => {
            let again = button("strong", "").on(retry.reform(drop)).text("Try again");
            html! { <><p role="alert">{ problem }</p><p>{ again }</p></> }
        }
        _ => return Html::default(),
    };
    let on_close = dispatch.reduce_mut_callback(|state| {
        take_cluster_request();
        state.requests = 0;
    });
    html! { <Dialog title="Your cluster" class="cluster" {on_close}>{ inside }</Dialog> }
}
