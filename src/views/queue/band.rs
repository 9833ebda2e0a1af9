//! Parts shared by the bands (horizontal sections) of the *Queue* view: the frame, record cells, workers, and the
//! message of an empty band.

use crate::components::band::Band;
use crate::components::button::button;
use crate::components::metric::{Metric, MetricForm};
use crate::components::process_badge::{ProcessBadge, ProcessButton};
use crate::components::record_chip::RecordChip;
use partitura_draw::KeyMark;
use partitura_engine::setup::Setting;
use partitura_run::intent::Intent;
use partitura_run::why::node;
use partitura_scene::palette::RecordMark;
use partitura_scene::views::queue::worker::{MAX_WORKERS, WorkerSummary};
use yew::{Callback, Html, classes, html};

/// Renders a band (a section of the view) with a title, a one-sentence explanation and its content.
pub(super) fn band(id: &'static str, title: &str, about: &'static str, content: Html) -> Html {
    html! {
        <Band
            class={classes!(format!("q-{id}"))}
            label={title.to_owned()}
            title={Html::from(title)}
            after_title={html! { <p>{ about }</p> }}
            test_id={format!("band-{id}")}
        >
            { content }
        </Band>
    }
}

/// A record as a cell, with the letter and colour of its key. `below` shows its state.
pub(super) fn cell(tile: Option<&RecordMark>, class: &'static str, title: String, below: Html) -> Html {
    let mark = tile.map_or_else(KeyMark::blank, |tile| tile.key.clone());
    html! { <span class={format!("q-cell {class}")} {title}><RecordChip {mark} />{ below }</span> }
}

/// Renders the delivery count if it is at least `from`.
pub(super) fn times(delivered: u64, from: u64) -> Html {
    if delivered < from {
        return Html::default();
    }
    html! { <b class="q-times">{ "×" }{ delivered }</b> }
}

/// A named line of cells with a count. `description` is the text for screen readers.
pub(super) fn lane(id: &'static str, name: &'static str, count: u64, description: String, cells: Html) -> Html {
    html! {
        <div class="q-lane">
            <span class="q-name">
                <Metric form={MetricForm::NameFirst} {name} value={count} value_id={format!("queue-{id}")} />
            </span>
            <span class="visually-hidden">{ description }</span>
            <span class="q-cells" aria-hidden="true">{ cells }</span>
        </div>
    }
}

/// Renders the workers or consumers, each with its record and a button that changes its process state.
pub(super) fn workers(of: &'static str, hands: &[WorkerSummary], on: &Callback<Intent>) -> Html {
    html! {
        <ul class="q-hands" aria-label={of}>
            { for hands.iter().take(MAX_WORKERS).map(|one| worker(one, on)) }
            if hands.len() > MAX_WORKERS { <li class="band-note">{ "+" }{ hands.len() - MAX_WORKERS }</li> }
        </ul>
    }
}

fn worker(hand: &WorkerSummary, on: &Callback<Intent>) -> Html {
    let name = hand.node.to_string();
    let state = hand.status.simple_label();
    let switch = hand.status.switch(hand.node);
    let label = format!("{} {}", switch.label, node(hand.node));
    let has = hand.current.as_ref().map(|(tile, receives)| {
        let cell = cell(Some(tile), "", String::new(), times((*receives).into(), 2));
        html! { <span class="q-has" title={tile.name.label()}>{ cell }</span> }
    });
    html! {
        <li class={format!("q-hand {state}")} data-testid={format!("hand-{name}")} data-state={state.clone()}>
            <b>{ &name }</b>
            <ProcessBadge status={hand.status} />
            <span class="band-note">{ has }{ &hand.note }</span>
            <ProcessButton {switch} {label} class="ghost" on_command={on.reform(Intent::Act)} />
        </li>
    }
}

/// Renders a note about a feature that this run does not use, with a button that adds it.
pub(super) fn missing_feature(
    message: &'static str,
    setting: &'static Setting,
    value: &'static str,
    on: &Callback<Intent>,
) -> Html {
    let title = setting.label_with(value);
    let onclick = on.reform(move |_| Intent::Set(setting, value.to_owned()));
    let add = button("quiet", format!("with-{setting}"))
        .screen_only()
        .title(title)
        .on(onclick);
    html! {
        <p class="q-without">
            <span>{ message }</span>
            { add.text("Add it to this run") }
        </p>
    }
}

/// A note about the partitions that have no row.
pub(super) fn more_partitions(hidden: usize) -> Html {
    html! { if hidden > 0 { <p class="band-note">{ format!("and {hidden} more partitions") }</p> } }
}
