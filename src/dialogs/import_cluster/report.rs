//! The report on a pasted text, or the reason why it was refused.

use super::input::Paste;
use crate::components::button::button;
use crate::components::code_block::code_block;
use crate::components::form::{SelectField, note};
use crate::worker::{self, AbortOnDrop, spawn_until_dropped};
use partitura_import::{BrokerFailure, COMMAND, Report, Severity, Statement, TopicSummary};
use std::rc::Rc;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct ImportResultProps {
    pub paste: Paste,
    /// Called when the user opens a topic in the simulator.
    pub on_leave: Callback<()>,
}

/// Has a worker read the pasted text, and renders its report or the reason for refusing it. The text is read only once,
/// because each paste mounts a new component.
#[partitura_component::component]
pub fn ImportResult(ImportResultProps { paste, on_leave }: &ImportResultProps) -> Html {
    let outcome = use_state(|| None);
    use_effect_with((), {
        let paste = paste.clone();
        let outcome = outcome.setter();
        move |()| {
            let task = paste.ok().map(|text| {
                spawn_until_dropped(async move { outcome.set(Some(worker::import_cluster(text.to_vec()).await)) })
            });
            move || drop(task)
        }
    });
    match (paste, &*outcome) {
        (Err(problem), _) => refusal(problem),
        (_, None) => html! { <p>{ "Reading …" }</p> },
        (_, Some(Err(problem))) => refusal(problem),
        (Ok(text), Some(Ok(report))) => sections(report, text, on_leave),
    }
}

fn refusal(problem: &str) -> Html {
    html! {
        <>
            <p role="alert" data-severity="broken">{ problem }</p>
            { note("Paste the output of this command:") }
            { code_block(COMMAND) }
        </>
    }
}

/// Renders the report on an imported cluster: its state now, the effect of each broker failure, and the assumptions.
/// `text` is the paste, from which a topic can be opened in the simulator.
fn sections(report: &Report, text: &Rc<[u8]>, on_leave: &Callback<()>) -> Html {
    let failure = |failure: &BrokerFailure| {
        html! { <div><dt>{ format!("Broker {}", failure.broker) }</dt><dd>{ statements(&failure.statements()) }</dd></div> }
    };
    let topics: Vec<String> = report
        .topics
        .iter()
        .map(|TopicSummary { name, .. }| name.clone())
        .collect();
    html! {
        <>
            <h3>{ format!("Now: {}", report.summary()) }</h3>
            <div data-testid="import-now">{ statements(&report.now()) }</div>
            <OpenTopic text={text.clone()} {topics} {on_leave} />
            <h3>{ "If a broker fails" }</h3>
            <dl data-testid="import-failures">{ for report.failures.iter().map(failure) }</dl>
            <h3>{ "Assumptions" }</h3>
            { for report.assumptions.iter().cloned().map(note) }
        </>
    }
}

fn statements(all: &[Statement]) -> Html {
    let statement = |statement: &Statement| {
        let severity = match statement.severity {
            Severity::Broken => "broken",
            Severity::Warning => "warning",
            Severity::Ok => "ok",
        };
        html! { <p data-severity={severity}>{ &statement.text }{ " " }<small>{ &statement.partitions }</small></p> }
    };
    all.iter().map(statement).collect()
}

#[derive(PartialEq, Properties)]
struct OpenTopicProps {
    text: Rc<[u8]>,
    /// The names of the described topics. Never empty.
    topics: Vec<String>,
    on_leave: Callback<()>,
}

/// The list of topics, with the button that opens one in the simulator.
#[partitura_component::component]
fn OpenTopic(OpenTopicProps { text, topics, on_leave }: &OpenTopicProps) -> Html {
    let chosen = use_state(|| topics[0].clone());
    let status = use_state(String::new);
    let task = use_mut_ref(|| None::<AbortOnDrop>);
    let open = {
        let text = text.clone();
        let topic = (*chosen).clone();
        let status = status.setter();
        let on_leave = on_leave.clone();
        Callback::from(move |_| {
            let link = worker::link_to_topic(text.to_vec(), topic.clone());
            let status = status.clone();
            let on_leave = on_leave.clone();
            status.set("Starting the brokers …".to_owned());
            task.replace(Some(spawn_until_dropped(async move {
                match link.await {
                    Ok(fragment) => {
                        _ = gloo::utils::window().location().set_hash(&fragment);
                        on_leave.emit(());
                    }
                    Err(problem) => status.set(problem),
                }
            })));
        })
    };

    let options: Vec<_> = topics.iter().map(|name| (name.clone(), name.clone())).collect();
    let on_choose = {
        let chosen = chosen.setter();
        Callback::from(move |name| chosen.set(name))
    };
    html! {
        <>
            <div class="stack-row import-topic">
                <SelectField label="Topic" {options} value={(*chosen).clone()} {on_choose} />
                { button("strong", "").on(open).text("Open in the simulator") }
            </div>
            if !status.is_empty() { { note((*status).clone()) } }
        </>
    }
}
