//! The path of one record through the main topic, the retry topics and the DLQ.

use super::Msg;
use crate::components::band::Band;
use crate::components::button::button;
use crate::components::data_table::{DataTable, TableCell, TableRow, headings};
use crate::components::icon::Icon;
use crate::components::record_chip::RecordChip;
use partitura_engine::sim::Command;
use partitura_format::clock_ms;
use partitura_run::RecordName;
use partitura_run::intent::Intent;
use partitura_scene::views::retries::followed::{FollowedRecord, RecordEvent, RecordLocation};
use partitura_scene::views::retries::scene::RetriesScene;
use yew::{Callback, Html, html};

pub(super) fn followed(scene: &RetriesScene, on: &Callback<Msg>) -> Html {
    let Some((name, followed)) = &scene.chosen else {
        if scene.has_failed {
            return html! {
                <Band plain=true class="retries-part" label="One record">
                    <p class="empty">{ "Choose a record to see its journey through the topics." }</p>
                </Band>
            };
        }
        return Html::default();
    };
    history(name, followed.as_ref(), on)
}

/// Renders a record's history across the topics. `followed` is `None` if the record has no history.
pub(super) fn history(name: &RecordName, followed: Option<&FollowedRecord>, on: &Callback<Msg>) -> Html {
    let (chip, state) = followed
        .map(|followed| {
            let chip = html! { <RecordChip mark={followed.tile.key.clone()} round=true decorative=true /> };
            (
                chip,
                html! { <small data-testid="journey-state">{ &followed.state }</small> },
            )
        })
        .unzip();
    html! {
        <Band
            plain=true
            class="retries-part"
            label={format!("The journey of {}", name.label())}
            before_title={chip.unwrap_or_default()}
            title={html! { <>{ name.label() }{ state }</> }}
            after_title={buttons(followed, on)}
            test_id="journey"
        >
            if let Some(followed) = followed {
                <ol class="journey">{ for followed.locations.iter().map(|one| topic_visit(one, on)) }</ol>
                { headers(followed) }
            } else {
                <p class="empty">{ "It has not failed yet, or its history was dropped." }</p>
            }
        </Band>
    }
}

fn buttons(followed: Option<&FollowedRecord>, on: &Callback<Msg>) -> Html {
    let redrive = followed.and_then(|followed| followed.dead_letter).map(|at| {
        button("quiet", "redrive-this")
            .screen_only()
            .on(on.reform(move |_| Msg::Intent(Intent::Act(Command::Redrive(Some(at))))))
            .text("Redrive this one")
    });
    let close = button("ghost square", "")
        .title("Stop following")
        .label("Stop following")
        .on(on.reform(|_| Msg::Follow(None)));
    html! { <>{ redrive }{ close.icon(Icon::Close) }</> }
}

fn topic_visit(visit: &RecordLocation, on: &Callback<Msg>) -> Html {
    html! {
        <li data-testid="journey-place">
            <h4>
                <span class="mono">{ visit.topic.clone() }</span>
                { " " }<small class="mono">{ visit.spot.clone() }</small>
            </h4>
            <ul>{ for visit.lines.iter().map(|one| line(one, on)) }</ul>
        </li>
    }
}

fn line(line: &RecordEvent, on: &Callback<Msg>) -> Html {
    let at = line.at_us;
    let event = line.event;
    let go = button("link mono", "").title("Go to this moment");
    let why = button("link", "journey-why").label(format!("Why: {}", line.what));
    html! {
        <li class={line.tone}>
            { go.on(on.reform(move |_| Msg::Intent(Intent::GoTo(at)))).text(clock_ms(at)) }
            <span title={line.about}>
                { line.what.clone() }
                if let Some(error) = line.error { { " " }<code>{ error }</code> }
            </span>
            { why.on(on.reform(move |_| Msg::WhyOf(event))).text("Why") }
        </li>
    }
}

fn headers(followed: &FollowedRecord) -> Html {
    if followed.headers.is_empty() {
        return Html::default();
    }
    let row = |(name, value): &(&'static str, String)| {
        TableRow::new([
            TableCell::heading(html! { <code>{ *name }</code> }),
            TableCell::new(value).class("mono"),
        ])
    };
    let head = headings(["Header", "Value"]);
    let rows = followed.headers.iter().map(row).collect::<Vec<_>>();
    html! { <DataTable ruled=true class="retries-headers" test_id="headers" {head} {rows} /> }
}
