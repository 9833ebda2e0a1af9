//! The view *Log*: the segments of each partition, what retention and compaction remove, and transactions.

mod strip;

use super::ViewProps;
use crate::components::band::{Band, BandView};
use crate::components::button::button;
use crate::components::process_badge::ProcessBadge;
use crate::components::step_label::step_label;
use crate::components::trouble_badge::trouble_badge;
use crate::context::{Pace, RunContext, use_run};
use crate::views::mark_area::mark_area;
use partitura_engine::base::NodeId;
use partitura_run::format::counted;
use partitura_run::intent::Intent;
use partitura_scene::views::log::scene::{LogScene, Topic};
use partitura_scene::views::log::strip::ColumnContent;
use partitura_scene::views::log::writers::{Writer, WriterState};
use strip::{OnOpen, copy};
use yew::{Callback, Html, classes, component, html};

#[component]
pub fn LogView(&ViewProps { side }: &ViewProps) -> Html {
    let context = use_run(Pace::Picture(side));
    let (page, shown) = (context.read(), context.shown(side));
    let run = page.run(side);
    let mut scene = LogScene::from_world(
        run.focus(),
        &shown.palette,
        &shown.pointed,
        &shown.troubles,
        page.layout.copy,
    )
    .with_details(shown.details)
    .with_intended(shown.intended)
    .with_troubles(run.focus(), &|other| shown.marked_troubles_of(run, other));
    if page.playback.is_asking() {
        scene = scene.without_answers();
    }
    let on_open = OnOpen {
        files: context.callback_of(side, |context, copy| context.change(|page| page.layout.copy = copy)),
        record: run.is_live().then(|| {
            context.on_change(|page, ((partition, broker), offset)| {
                let place = page.playback.run().world().real_record_at(partition, broker, offset);
                page.layout.real_records = place.into_iter().collect();
            })
        }),
    };
    picture(&scene, &context.callback_of(side, RunContext::execute), &on_open)
}

fn picture(scene: &LogScene, on: &Callback<Intent>, on_open: &OnOpen) -> Html {
    let has_applications = scene.topics.iter().any(|topic| !topic.applications.is_empty());
    let copies: usize = scene.topics.iter().map(|topic| topic.copies.len()).sum();
    let class = classes!(
        "bands",
        has_applications.then_some("l-flow"),
        scene.intends_aborts.then_some("l-intends-aborts"),
        (!scene.has_segments).then_some("l-plain")
    );
    html! {
        <BandView name="logs" label="Logs" heading="The logs of the partitions">
            <div {class} data-copies={copies.to_string()}>
                { for scene.topics.iter().map(|one| topic(one, scene, on, on_open)) }
                if !scene.transactions.is_empty() {
                    <Band label="Transactions" test_id="transactions">
                        { for scene.transactions.iter().map(|one| writer(one, scene, on)) }
                    </Band>
                }
                { legend(scene) }
            </div>
        </BandView>
    }
}

fn topic(topic: &Topic, scene: &LogScene, on: &Callback<Intent>, on_open: &OnOpen) -> Html {
    let name = format!("Topic {}", topic.name);
    html! {
        <Band
            class={classes!(topic.is_shown.then_some("shown"))}
            label={name.clone()}
            title={Html::from(name)}
            after_title={html! {
                <>
                    <p class={topic.is_usual.then_some("l-usual")}>{ &topic.policy }</p>
                    { trouble_badge(topic.marks.title.as_ref()) }
                </>
            }}
        >
            { for topic.copies.iter().map(|one| copy(one, topic, on_open)) }
            if topic.copies.is_empty() { <p class="band-note">{ "The topic does not exist." }</p> }
            if topic.hidden > 0 {
                <p class="band-note">
                    { counted(topic.hidden as u64, "more partition") }
                    { ". Open one from its lane in Flow, or from its cell in Brokers." }
                </p>
            }
            { for topic.applications.iter().map(|one| writer(one, scene, on)) }
        </Band>
    }
}

fn writer(writer: &Writer, scene: &LogScene, on: &Callback<Intent>) -> Html {
    let is_own = |node: &Option<NodeId>| match node {
        None => matches!(writer.node, Some(NodeId::Producer(_))),
        node => *node == writer.node,
    };
    let commands = writer.commands.iter().cloned().map(|(text, command)| {
        button("quiet", "")
            .screen_only()
            .on(on.reform(move |_| Intent::Act(command.clone())))
            .text(text)
    });
    html! {
        <p class="l-writer" data-testid={format!("writer-{}", writer.name)}>
            <b>{ if writer.details.is_empty() { "" } else { "Transactions of " } }{ &writer.name }</b>
            { match writer.state {
                WriterState::Transaction { class, name } => html! { <code {class}>{ name }</code> },
                WriterState::Process(status) => html! { <ProcessBadge {status} /> },
            } }
            <span class="tabular">{ &writer.sentence }</span>
            { for scene.tags.iter().filter(|(node, _)| is_own(node)).map(|(_, label)| step_label(label)) }
            { for scene.marks.iter().filter(|(node, _)| is_own(node)).map(|(_, name)| mark_area(name)) }
            <small class="tabular">{ &writer.details }</small>
            { for commands }
        </p>
    }
}

/// Explains the signs that are on the screen.
fn legend(scene: &LogScene) -> Html {
    let copies = || scene.topics.iter().flat_map(|topic| &topic.copies);
    let columns = || copies().flat_map(|copy| &copy.strip.columns);
    let has = |is_it: fn(&ColumnContent) -> bool| columns().any(|column| is_it(&column.content));
    let signs = [
        (true, "A tile is a record, with its offset."),
        (copies().any(|copy| !copy.widths.is_empty()), " Its width is its bytes."),
        (
            copies().any(|copy| !copy.lifetimes.is_empty()),
            " Its bar is the time that it has left.",
        ),
        (scene.has_segments, " A frame is a segment."),
        (
            copies().any(|copy| !copy.readers.is_empty()),
            " A dot: the group has got it.",
        ),
        (
            has(|content| matches!(content, ColumnContent::Marker { .. })),
            " ✓ and ✕ mark a commit and an abort.",
        ),
        (
            has(|content| matches!(content, ColumnContent::Record { is_tombstone: true, .. })),
            " A hollow tile with a slash is a tombstone.",
        ),
        (
            has(|content| *content == ColumnContent::Gap),
            " A dashed tile was removed by the cleaner.",
        ),
    ];
    let shown = signs.into_iter().filter(|(is_there, _)| *is_there);
    html! { <p class="band-legend">{ for shown.map(|(_, words)| words) }</p> }
}
