//! The bar of topic buttons above the picture, and the note on which topic and group the settings panel edits.

use crate::components::button::button;
use crate::components::form::SelectField;
use crate::components::symptom_badge::symptom_badge;
use partitura_engine::sim::Selection;
use partitura_run::Run;
use partitura_run::controls::intent::Intent;
use partitura_scene::panel::settings::Values;
use partitura_scene::shown::ShownRun;
use partitura_scene::topic_bar::{TopicBar, TopicEntry};
use yew::html;
use yew::prelude::*;

/// Renders a button with the status of each topic, and a drop-down list of the topics that do not fit. Renders nothing
/// if the run has only one topic.
pub fn bar(run: &Run, shown_run: &ShownRun, on_intent: &Callback<Intent>) -> Html {
    if run.world().setup().topics.len() == 1 {
        return Html::default();
    }
    let bar = TopicBar::new(run, shown_run);
    let show = on_intent.reform(|name| {
        Intent::Show(Selection {
            topic: Some(name),
            group: None,
        })
    });
    let one = |topic: &TopicEntry| {
        // A topic shows its symptom if it has one, and otherwise its size.
        let state = match &topic.mark {
            Some(mark) => symptom_badge(Some(mark)),
            None => html! { <small>{ &topic.size }</small> },
        };
        let name = topic.name.clone();
        button("topic", format!("topic-{name}"))
            .title(name.clone())
            .pressed(topic.is_shown)
            .on(show.reform(move |_| name.clone()))
            .html(html! { <><b>{ &topic.label }</b>{ state }</> })
    };
    let others = bar.summary().map(|summary| {
        let option = |topic: &TopicEntry| {
            let state = topic.mark.as_ref().map_or(&topic.size, |mark| &mark.label);
            (topic.name.clone(), format!("{}: {state}", topic.name))
        };
        // The first option stays selected, so the closed list shows the summary of the other topics.
        let options = [(String::new(), summary)]
            .into_iter()
            .chain(bar.others.iter().map(option));
        let options: Vec<_> = options.collect();
        html! { <SelectField label="More topics" {options} value="" on_choose={show.clone()} /> }
    });
    html! {
        <div class="topics" role="group" aria-label="Topics" data-testid="topics">
            <span class="eyebrow">{ "Topics" }</span>
            { for bar.buttons.iter().map(one) }
            { others }
        </div>
    }
}

/// Renders a note on which topic and group the shown settings belong to, unless that is obvious.
pub fn owners(values: &Values) -> Html {
    let text = match (&values.topic, &values.group) {
        (Some(topic), Some(group)) => {
            format!("You are changing the topic “{topic}” and the group “{group}”. All topics share the brokers.")
        }
        (_, Some(group)) => format!("You are changing the group “{group}”."),
        _ => return Html::default(),
    };
    html! { <p class="setting-note owners" data-testid="owners">{ text }</p> }
}
