//! Renders the band of the topic.

use super::band::{band, cell, missing_feature, more_partitions, workers};
use crate::components::button::button;
use crate::components::metric::Metric;
use crate::components::symptom_badge::symptom_badge;
use partitura_engine::setup::Setting;
use partitura_engine::sim::Command;
use partitura_format::grouped;
use partitura_run::intent::Intent;
use partitura_scene::views::queue::scene::QueueScene;
use partitura_scene::views::queue::topic::{PartitionRow, QueueGroupProgress, TopicBand};
use yew::{Callback, Html, html};

/// Number of cells per partition in a narrow window. The style sheet has the same number.
const NARROW: usize = 16;

pub(super) fn topic(scene: &QueueScene, on: &Callback<Intent>) -> Html {
    let topic = &scene.topic;
    let content = html! {
        <>
            <span class="q-mark">{ symptom_badge(topic.marks.title.as_ref()) }</span>
            { for topic.rows.iter().map(|row| partition(row, topic)) }
            { more_partitions(topic.partitions - topic.rows.len()) }
            { workers("Consumers of the shown group", &topic.consumers, on) }
            { groups(scene, on) }
        </>
    };
    let title = format!("Topic {}", topic.topic);
    band(
        "topic",
        &title,
        "Reading deletes nothing. Each group has its own committed offset in each partition.",
        content,
    )
}

fn partition(row: &PartitionRow, topic: &TopicBand) -> Html {
    html! {
        <div class="q-row" data-testid={format!("log-P{}", row.index)}>
            <span class="visually-hidden">{ row.description(&topic.groups) }</span>
            <span class="q-p" aria-hidden="true">
                <b>{ "P" }{ row.index }</b><small class="tabular">{ grouped(row.from) }{ "…" }</small>
            </span>
            <span class="q-cells" aria-hidden="true">
                { for row.cells.iter().map(|tile| {
                    let title = tile.as_ref().map(|tile| tile.name.label()).unwrap_or_default();
                    cell(tile.as_ref(), "", title, Html::default())
                }) }
            </span>
            <span class="q-end tabular" aria-hidden="true">
                { grouped(row.kept) }{ " kept" }
                { symptom_badge(topic.marks.partitions.get(&row.index)) }
            </span>
            <div class="q-reaches" aria-hidden="true">
                { for row.reaches.iter().zip(&topic.groups).map(|(one, (group, _))| {
                    reach(one, group, row.cells.len())
                }) }
            </div>
        </div>
    }
}

/// Renders a group's progress in one partition: a solid line up to the committed offset, and a thin line up to the
/// consumer's position.
fn reach(reach: &QueueGroupProgress, group: &str, shown: usize) -> Html {
    let (committed, position) = reach.cells;
    let hidden = shown.saturating_sub(NARROW);
    let style = format!("--committed:{committed};--position:{position};--hidden:{hidden}");
    let mut title = format!("{group}: committed {}", grouped(reach.committed));
    if let Some(position) = reach.position {
        title += &format!(", position {}", grouped(position));
    }
    html! {
        <span class="q-reach" {title}>
            <span class="q-group">{ group.to_owned() }</span>
            <span class="q-track" {style}><i></i><u></u></span>
            <span class={if reach.owner.is_some() { "tabular" } else { "tabular q-free" }}>
                if let Some(owner) = reach.owner { { "c" }{ owner } } else { { "no owner" } }
                { " · lag " }{ grouped(reach.lag) }
            </span>
        </span>
    }
}

fn groups(scene: &QueueScene, on: &Callback<Intent>) -> Html {
    let one = scene.topic.groups.len() < 2;
    let now = scene.next_group.map(|name| {
        let group = Command::Group {
            group: name.to_owned(),
            consumers: 3,
        };
        button("quiet", "second-group")
            .screen_only()
            .title(format!("group:{name}:3, with offsets of its own"))
            .on(on.reform(move |_| Intent::Act(group.clone())))
            .text(format!("Add group {name}"))
    });
    html! {
        <div class="q-foot">
            <dl class="q-sums">
                <Metric name="kept" value={scene.topic.kept} value_id="log-kept" />
                { for scene.topic.groups.iter().map(|(group, count)| html! {
                    <Metric name={format!("{group} processed")} value={*count} value_id={format!("group-{group}")} />
                }) }
            </dl>
            if one { { missing_feature("One group only. For a second one from the start:", Setting::MORE_GROUPS, "billing:3", on) } }
            { now }
        </div>
    }
}
