//! The dialog *Your cluster*, which analyses pasted tool output and config files. All its results and texts come from
//! `partitura_advisor`.
//!
//! The dialog is a separate program, because its parsers are large and no lesson needs them. `dialogs::your_cluster`
//! loads it.

mod failures;
mod input;
mod known;
mod lag;
mod now;
mod parts;
mod progress;
mod risks;
mod store;
mod what_if;

use crate::browser::{announce, handle_panics, take_cluster_request};
use crate::components::dialog::Dialog;
use crate::dialogs::your_cluster::{CLOSED, LEFT, OPEN};
use failures::Failures;
use gloo::events::EventListener;
use input::PasteBox;
use known::Known;
use lag::Lag;
use now::NowSection;
use progress::use_progress;
use risks::Risks;
use store::{ClusterStore, SectionProps};
use what_if::WhatIf;
use yew::prelude::*;
use yewdux::{Dispatch, use_store};

/// Starts the program *Your cluster*. Its dialog opens when the app sends the `OPEN` event.
pub fn mount() {
    handle_panics();
    let open = |_: &Event| {
        let dispatch = Dispatch::<ClusterStore>::global();
        dispatch.reduce_mut(|store| store.is_open = true);
        input::read_files(&dispatch, take_cluster_request().unwrap_or_default());
    };
    EventListener::new(&gloo::utils::window(), OPEN, open).forget();
    // The root is outside the app's elements. Inside them, the app's Yew would mistake these listeners for its own.
    if let Some(root) = gloo::utils::document().get_element_by_id("cluster") {
        yew::Renderer::<ClusterDialog>::with_root(root).render();
    }
}

#[partitura_component::component]
fn ClusterDialog() -> Html {
    let (store, dispatch) = use_store::<ClusterStore>();
    if !store.is_open {
        return Html::default();
    }
    let [on_close, on_leave] = [CLOSED, LEFT].map(|event| {
        dispatch.reduce_mut_callback(move |store| {
            store.is_open = false;
            announce(event);
        })
    });
    let report = &store.report;
    html! {
        <Dialog title="Your cluster" class="cluster" {on_close}>
            <PasteBox {report}>
                if report.has_answers() { <Answers {report} {on_leave} /> }
            </PasteBox>
        </Dialog>
    }
}

#[partitura_component::component]
fn Answers(SectionProps { report, on_leave }: &SectionProps) -> Html {
    let progress = use_progress(report);
    html! {
        <>
            <NowSection {report} />
            <Lag {report} advice={progress.advice.clone()} {on_leave} />
            <Failures {report} {on_leave} />
            <Risks {report} {progress} {on_leave} />
            <WhatIf {report} {on_leave} />
            <Known {report} />
        </>
    }
}
