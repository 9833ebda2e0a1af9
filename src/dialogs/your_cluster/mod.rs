//! The dialog *Your cluster*. All its answers and sentences come from `partitura_advisor`.

mod failures;
mod input;
mod known;
mod now;
mod parts;
mod risks;
mod store;
mod what_if;

pub(super) use parts::code_block;

use crate::browser::take_cluster_request;
use crate::components::dialog::Dialog;
use crate::context::{Pace, RunContext, use_run};
use failures::Failures;
use gloo::events::EventListener;
use input::PasteBox;
use known::Known;
use now::NowSection;
use partitura_run::intent::Intent;
use risks::Risks;
use store::ClusterStore;
use what_if::WhatIf;
use yew::platform::spawn_local;
use yew::prelude::*;
use yewdux::{use_selector, use_store};

/// Opens the dialog, and pauses the run behind it.
pub fn open(context: &RunContext) {
    if context.read().playback.is_playing() {
        context.execute(Intent::TogglePlay);
    }
    let dispatch = context.dispatch::<ClusterStore>();
    // After a menu has closed and returned the focus, because the dialog returns it to the same place.
    spawn_local(async move { dispatch.reduce_mut(|store| store.is_open = true) });
}

/// Whether the dialog covers the page.
#[hook]
pub fn use_is_open() -> bool {
    *use_selector(|store: &ClusterStore| store.is_open)
}

#[component]
pub fn ClusterDialog() -> Html {
    let (store, dispatch) = use_store::<ClusterStore>();
    let is_at_start = use_run(Pace::Still).read().layout.is_at_start;
    // The start page can ask for the dialog before the app is there, so `static/boot.js` keeps the request.
    use_effect_with(dispatch.clone(), |dispatch| {
        let dispatch = dispatch.clone();
        let answer = move || {
            if let Some(files) = take_cluster_request() {
                dispatch.reduce_mut(|store| store.is_open = true);
                input::read_files(&dispatch, files);
            }
        };
        answer();
        let listener = EventListener::new(&gloo::utils::window(), "your-cluster", move |_| answer());
        move || drop(listener)
    });
    use_effect_with(is_at_start, {
        let dispatch = dispatch.clone();
        move |is_at_start| {
            if *is_at_start && dispatch.get().opens_at_start {
                dispatch.reduce_mut(|store| (store.is_open, store.opens_at_start) = (true, false));
            }
        }
    });
    if !store.is_open {
        return Html::default();
    }
    let on_close = dispatch.reduce_mut_callback(|store| store.is_open = false);
    let on_leave =
        dispatch.reduce_mut_callback(move |store| (store.is_open, store.opens_at_start) = (false, is_at_start));
    let report = &store.report;
    html! {
        <Dialog title="Your cluster" class="cluster" {on_close}>
            <PasteBox {report}>
                if report.has_answers() {
                    <NowSection {report} />
                    <Failures {report} on_leave={&on_leave} />
                    <Risks {report} on_leave={&on_leave} />
                    <WhatIf {report} on_leave={&on_leave} />
                    <Known {report} />
                }
            </PasteBox>
        </Dialog>
    }
}
