//! The section *What if*: questions about one topic, and their simulated answers.

use super::parts::{Folded, run_link, section, steps};
use super::store::{ClusterStore, SectionProps, SharedReport};
use crate::browser::{bring_into_view, save};
use crate::components::button::button;
use crate::components::form::{NumberField, SelectField, note, warning};
use crate::worker::{JobWorker, spawn_until_dropped};
use gloo::timers::callback::Timeout;
use partitura_advisor::question::{Answer, Experiment, Question, topic_link};
use partitura_advisor::{Report, compose_file};
use yew::prelude::*;
use yewdux::use_dispatch;

#[partitura_component::component]
pub fn WhatIf(SectionProps { report, on_leave }: &SectionProps) -> Html {
    let dispatch = use_dispatch::<ClusterStore>();
    let (asked, ask) = use_question(report);
    let problem = use_state(|| None::<(SharedReport, String)>);
    let has_all_topics = use_all_topics(report);
    let Some(topic) = report.topic() else {
        return Html::default();
    };
    let option = |value: &str, text: &str| (value.to_owned(), text.to_owned());
    let listed = report
        .state
        .placed_topics()
        .filter(|other| has_all_topics || other.name == topic.name);
    let topics: Vec<_> = listed.map(|topic| option(&topic.name, &topic.name)).collect();
    let readers = report.groups.iter().filter(|load| load.topic == topic.name);
    let groups: Vec<_> = readers.map(|load| option(&load.group, load.label())).collect();
    let on_topic =
        dispatch.reduce_mut_callback_with(|store, name| store.change(|session| session.choices.topic = Some(name)));
    let on_group =
        dispatch.reduce_mut_callback_with(|store, name| store.change(|session| session.choices.group = Some(name)));
    let on_seconds = dispatch.reduce_mut_callback_with(|store, text: String| {
        if let Ok(seconds @ 1..) = text.parse() {
            store.change(|session| session.choices.seconds = Some(seconds));
        }
    });
    let question = |question: Question| {
        let label = question.label.clone();
        let is_asked = asked.as_ref() == Some(&question);
        button("quiet", "")
            .pressed(is_asked)
            .on(ask.reform(move |_| question.clone()))
            .text(label)
    };
    let open = {
        let report = report.clone();
        let name = topic.name.clone();
        let on_leave = on_leave.clone();
        let problem = problem.setter();
        Callback::from(move |_| match topic_link(&report, &name) {
            Ok(fragment) => {
                on_leave.emit(());
                let _ = gloo::utils::window().location().set_hash(&fragment);
            }
            Err(reason) => problem.set(Some((report.clone(), reason))),
        })
    };
    let download = {
        let report = report.clone();
        Callback::from(move |_| {
            if let Some(topic) = report.topic() {
                save("compose.yml", "application/yaml", compose_file(&report, topic).as_str());
            }
        })
    };
    let inside = html! {
        <>
            <div class="stack-row cluster-choices">
                <SelectField label="Topic" options={topics} value={topic.name.clone()} on_choose={on_topic} />
                if let Some(load) = report.group() {
                    <SelectField label="Group" options={groups} value={load.group.clone()} on_choose={on_group} />
                    if load.rates.is_some() {
                        <NumberField
                            label="Seconds between its two readings"
                            value={report.seconds().to_string()}
                            on_input={on_seconds}
                        />
                    }
                }
            </div>
            <p class="form-note" data-testid="cluster-load">{ report.about_runs(topic).join(" ") }</p>
            <div class="stack-row">{ for Question::all(report, topic).into_iter().map(question) }</div>
            <Played {report} question={asked.clone()} {on_leave} />
            if report.cluster.keys.is_none() {
                { note("To learn whether more partitions help, paste the topic's keys: a table with a column named \
                        key, or what a console consumer prints with print.key=true.") }
            }
            <div class="stack-row">
                { button("ghost", "").on(open).text("Open it in the simulator") }
                { button("ghost", "").on(download).text("Download as a compose file") }
            </div>
            if let Some((_, reason)) = problem.as_ref().filter(|(of, _)| of == report) { { cannot_be_played(reason) } }
        </>
    };
    section("What if", inside)
}

/// Whether the topic selector lists all topics yet. Hundreds of options are slow to render, so they are added shortly
/// after the first results.
#[hook]
fn use_all_topics(report: &SharedReport) -> bool {
    const MAX_AT_ONCE: usize = 200;
    const LATER_MS: u32 = 200;
    let is_long = report.state.topics.len() > MAX_AT_ONCE;
    let has_waited = use_state_eq(|| false);
    let setter = has_waited.setter();
    use_effect_with(is_long, move |is_long| {
        let timer = is_long.then(|| Timeout::new(LATER_MS, move || setter.set(true)));
        move || drop(timer)
    });
    !is_long || *has_waited
}

/// Returns the question that was last asked about this report, and a callback that asks another.
#[hook]
pub fn use_question(report: &SharedReport) -> (Option<Question>, Callback<Question>) {
    let asked = use_state(|| None::<(SharedReport, Question)>);
    let question = asked
        .as_ref()
        .filter(|(of, _)| of == report)
        .map(|(_, question)| question.clone());
    let report = report.clone();
    (
        question,
        Callback::from(move |question| asked.set(Some((report.clone(), question)))),
    )
}

#[derive(PartialEq, Properties)]
pub struct PlayedProps {
    pub report: SharedReport,
    pub question: Option<Question>,
    pub on_leave: Callback<()>,
}

/// Plays a question in the worker, and shows its answer.
#[partitura_component::component]
pub fn Played(
    PlayedProps {
        report,
        question,
        on_leave,
    }: &PlayedProps,
) -> Html {
    let answer = use_state_eq(|| None::<Result<Answer, String>>);
    let container = use_node_ref();
    use_effect_with((report.clone(), question.clone()), {
        let answer = answer.setter();
        move |(report, question)| {
            answer.set(None);
            let report = report.clone();
            let question = question.clone();
            let task = question
                .map(|question| spawn_until_dropped(async move { answer.set(Some(play(&report, &question).await)) }));
            move || drop(task)
        }
    });
    use_effect_with(
        (container.clone(), question.clone(), answer.is_some()),
        |(container, question, _)| {
            if question.is_some() {
                bring_into_view(container);
            }
        },
    );
    let inside = question.as_ref().map(|question| {
        let topic = report
            .state
            .topic(&question.topic)
            .map_or("", |topic| topic.name.as_str());
        let title = html! { <h4>{ format!("{}, {topic}", question.label) }</h4> };
        let outcome = match &*answer {
            None => note("Playing…"),
            Some(Err(reason)) => cannot_be_played(reason),
            Some(Ok(answer)) => html! {
                <>
                    { for answer.sentences.iter().map(|sentence| html! { <p>{ sentence }</p> }) }
                    if let Some(link) = &answer.link { <p>{ run_link("Watch both runs", link, on_leave) }</p> }
                    if let Some(instructions) = answer.instructions.clone() {
                        <Folded summary="How to do it" inside={move |()| steps(&instructions)} />
                    }
                </>
            },
        };
        html! { <div class="cluster-answer">{ title }{ outcome }</div> }
    });
    html! { <div ref={container} role="status" class="cluster-played">{ inside }</div> }
}

async fn play(report: &Report, question: &Question) -> Result<Answer, String> {
    let experiment = Experiment::new(report, question)?;
    let mut outcomes = Vec::new();
    if !experiment.trials.is_empty() {
        let mut worker = JobWorker::start().await?;
        for trial in &experiment.trials {
            outcomes.push(Ok(worker.play(trial).await?));
        }
    }
    experiment.answer(&outcomes)
}

fn cannot_be_played(reason: &str) -> Html {
    warning(format!("This cannot be played. {reason}"))
}
