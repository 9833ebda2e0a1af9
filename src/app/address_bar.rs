//! Keeps the address bar and the run in step.

use crate::context::{Pace, RunContext, use_after_intent, use_run};
use gloo::events::EventListener;
use gloo::timers::callback::Timeout;
use yew::prelude::*;

/// How often the address bar follows a run that is played.
const WRITTEN_EVERY_MS: u32 = 1_500;

/// Keeps the URL in sync with the run, and draws nothing. The URL is updated at once after an action, but throttled
/// while the run plays or is dragged, because browsers refuse frequent changes. It is left alone until the user does
/// something.
#[partitura_component::component]
pub(super) fn AddressBar() -> Html {
    let context = use_run(Pace::Controls);
    use_effect_with(context.clone(), |context| {
        let listen = |event, follow: fn(&RunContext)| {
            let context = context.clone();
            EventListener::new(&gloo::utils::window(), event, move |_| follow(&context))
        };
        let listeners = [
            listen("hashchange", RunContext::open_address),
            listen("popstate", RunContext::follow_history),
        ];
        move || drop(listeners)
    });
    // A reload right after an action must find it in the URL, also if the run plays on.
    use_after_intent(|context| {
        let page = context.read();
        if page.is_touched && !page.is_dragged {
            context.write_address();
        }
    });
    // The pending throttled write. Taking it drops the timeout, which cancels it.
    let timer = use_mut_ref(|| None);
    use_effect(move || {
        let page = context.read();
        // The user has changed nothing yet, or the start page is shown, which has no run to link to.
        if !page.is_touched || page.layout.is_at_start {
            timer.take();
        } else if !page.playback.is_playing() && !page.is_dragged {
            timer.take();
            context.write_address();
        } else if timer.borrow().is_none() {
            let context = context.clone();
            let pending = timer.clone();
            let write = move || {
                pending.take();
                context.write_address();
            };
            timer.replace(Some(Timeout::new(WRITTEN_EVERY_MS, write)));
        }
    });
    Html::default()
}
