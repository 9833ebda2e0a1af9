//! The topics from left to right, with the records that wait in them.

use super::{Msg, follow};
use crate::components::button::button;
use crate::components::icon::{Icon, icon_svg};
use crate::components::metric::{Metric, MetricForm};
use crate::components::record_chip::RecordChip;
use crate::components::symptom_badge::symptom_badge;
use partitura_format::grouped;
use partitura_scene::views::retries::flow::{Arrow, ColumnExit, ColumnKind, TopicColumn, WaitingRecord};
use partitura_scene::views::retries::scene::RetriesScene;
use yew::{Callback, Html, html};

/// Renders the main topic, the retry topics and the DLQ from left to right, or stacked in a narrow window. `id` is the
/// list's test id, and the prefix of those of its columns.
pub(super) fn flow(id: &'static str, columns: &[TopicColumn], scene: &RetriesScene, on: &Callback<Msg>) -> Html {
    html! {
        <ol class="flow" data-testid={id} aria-label="Topics, from the first attempt to the DLQ">
            { for columns.iter().map(|one| html! {
                <>
                    if let Some(arrow) = &one.arrow { { arrow_of(arrow) } }
                    { column(id, one, scene, on) }
                </>
            }) }
        </ol>
    }
}

fn arrow_of(arrow: &Arrow) -> Html {
    let idle = arrow.failed + arrow.followed == 0;
    html! {
        <li class={if idle { "flow-arrow idle" } else { "flow-arrow" }}>
            <Metric form={MetricForm::ValueFirst} value={arrow.failed} name={arrow.label} />
            if arrow.followed > 0 { <span class="tabular">{ grouped(arrow.followed) }{ " followed" }</span> }
            <i aria-hidden="true"></i>
        </li>
    }
}

fn column(flow_id: &str, one: &TopicColumn, scene: &RetriesScene, on: &Callback<Msg>) -> Html {
    let (id, kind, waits) = match one.of {
        ColumnKind::Main => (format!("{flow_id}-main"), "main", "waiting"),
        ColumnKind::Tier(tier) => (format!("{flow_id}-retry-{tier}"), "tier", "waiting"),
        ColumnKind::DeadLetters => (format!("{flow_id}-dlq"), "dead", "dead"),
    };
    let more = one.waiting.saturating_sub(one.cells.len() as u64);

    html! {
        <li class={format!("flow-column {kind}")} data-testid={id.clone()}>
            <h3 class="mono" title={one.topic.clone()} aria-label={one.topic.clone()}>{ shown_name(one) }</h3>
            <p class="flow-about">{ &one.about }</p>
            <p class="flow-waiting">
                <Metric
                    form={MetricForm::ValueFirst}
                    value={one.waiting}
                    name={waits}
                    value_id={id.clone() + "-waiting"}
                />
            </p>
            if one.of == ColumnKind::Main {
                <p class="flow-mark">{ symptom_badge(one.mark.as_ref()) }</p>
            } else {
                <ul class="flow-cells" aria-label={format!("Records in {}, next due first", one.topic)}>
                    { for one.cells.iter().map(|waiting| cell(waiting, scene, on)) }
                    if more > 0 && !one.cells.is_empty() {
                        <li class="flow-more tabular">{ "+" }{ grouped(more) }</li>
                    }
                </ul>
            }
            if !one.facts.is_empty() {
                <dl class="flow-facts">
                    { for one.facts.iter().map(|(name, value)| html! {
                        <Metric name={name.clone()} value={value.clone()} />
                    }) }
                </dl>
            }
            <ul class="flow-ends">{ for one.ends.iter().map(|one| end(&id, one)) }</ul>
        </li>
    }
}

fn cell(waiting: &WaitingRecord, scene: &RetriesScene, on: &Callback<Msg>) -> Html {
    let tile = &waiting.tile;
    let class = if waiting.is_due { "flow-cell due" } else { "flow-cell" };
    let cell = button(class, "")
        .title(waiting.description.clone())
        .label(format!("Follow {}", waiting.description));
    let chip = html! { <RecordChip mark={tile.key.clone()} /> };
    html! { <li>{ follow(cell, tile, scene, on).html(chip) }</li> }
}

fn end(column: &str, end: &ColumnExit) -> Html {
    let (class, icon) = if end.is_good {
        ("good", Icon::Check)
    } else {
        ("bad", Icon::Close)
    };
    let icon = if end.id == "redriven" { Icon::Replay } else { icon };
    html! {
        <li class={class}>
            { icon_svg(icon) }
            <Metric
                form={MetricForm::ValueFirst}
                value={end.count}
                name={end.label}
                value_id={format!("{column}-{}", end.id)}
            />
        </li>
    }
}

/// Returns the heading of a topic's column. Retry topics and the DLQ show only their suffix, if they have the usual
/// one, because the columns are narrow.
fn shown_name(one: &TopicColumn) -> String {
    let ending = match one.of {
        ColumnKind::Main => None,
        ColumnKind::Tier(_) => one.topic.rfind("-retry-"),
        ColumnKind::DeadLetters => one.topic.rfind("-dlq"),
    };
    ending.map_or_else(|| one.topic.clone(), |start| format!("…{}", &one.topic[start..]))
}
