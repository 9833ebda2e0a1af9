//! The topics of a run: the bar above the picture, and the buttons that add and remove one.

use crate::components::button::button;
use crate::components::trouble_badge::trouble_badge;
use partitura_engine::sim::{Focus, Selection};
use partitura_run::Run;
use partitura_run::format::counted;
use partitura_run::intent::Intent;
use partitura_scene::panel::settings::Values;
use partitura_scene::shown::ShownRun;
use partitura_scene::trouble_marks::TroubleMark;
use yew::html;
use yew::prelude::*;

/// A button for each topic, which says how it is doing. Nothing if the run has one topic.
pub fn bar(run: &Run, shown_run: &ShownRun, on_intent: &Callback<Intent>) -> Html {
    let shown = run.focus();
    if shown.setup().topics.len() == 1 {
        return Html::default();
    }
    let one = |topic: Focus| {
        let name = &topic.topic().name;
        let own = if topic.topic == shown.topic { shown } else { topic };
        let state = match TroubleMark::from_worst(&shown_run.marked_troubles_of(run, own)) {
            Some(mark) => trouble_badge(Some(&mark)),
            None => html! { <small>{ counted(topic.partition_count().into(), "partition") }</small> },
        };
        let selection = Selection {
            topic: Some(name.clone()),
            group: None,
        };
        button("topic", format!("topic-{name}"))
            .pressed(*name == shown.topic().name)
            .on(on_intent.reform(move |_| Intent::Show(selection.clone())))
            .html(html! { <><b>{ name.clone() }</b>{ state }</> })
    };
    html! {
        <div class="topics" role="group" aria-label="Topics" data-testid="topics">
            <span class="eyebrow">{ "Topics" }</span>
            { for shown.topics().map(one) }
        </div>
    }
}

/// Says whose settings the panel shows, if that is not obvious.
pub fn owners(values: &Values) -> Html {
    let text = match (&values.topic, &values.group) {
        (Some(topic), Some(group)) => {
            format!("You are changing the topic {topic} and the group {group}. All topics share the brokers.")
        }
        (_, Some(group)) => format!("You are changing the group {group}."),
        _ => return Html::default(),
    };
    html! { <p class="setting-note owners" data-testid="owners">{ text }</p> }
}

/// The buttons in the settings.
pub fn buttons(values: &Values, on_intent: &Callback<Intent>) -> Html {
    let add = button("quiet", "add-topic").on(on_intent.reform(|_| Intent::AddTopic));
    let remove = values
        .topic
        .as_ref()
        .filter(|topic| values.now.get("topic") != Some(topic))
        .map(|topic| {
            button("quiet", "remove-topic")
                .on(on_intent.reform(|_| Intent::RemoveTopic))
                .text(format!("Remove {topic}"))
        });
    html! { <p class="topic-buttons">{ add.text("Add a topic") }{ remove }</p> }
}
