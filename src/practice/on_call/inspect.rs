//! The buttons that inspect an incident, and what they show.

use super::exercise::SharedRun;
use crate::browser::bring_into_view;
use crate::components::button::button;
use crate::practice::parts::prose;
use partitura_exam::{Evidence, Inspection};
use web_sys::HtmlInputElement;
use yew::prelude::*;

const EXAMPLE: &str = "kafka-consumer-groups --bootstrap-server localhost:9092 --describe --all-groups";

#[derive(PartialEq, Properties)]
pub(super) struct InspectorProps {
    /// The run at its inspection.
    pub run: SharedRun,
}

/// Lets the user look into the incident's cluster: a button for each table that they can inspect, and a console.
#[partitura_component::component]
pub(super) fn Inspector(InspectorProps { run }: &InspectorProps) -> Html {
    let open = use_state(|| None::<Inspection>);
    let section = use_node_ref();
    use_effect_with((*open, section.clone()), |(open, section)| {
        if open.is_some() {
            bring_into_view(section);
        }
    });
    let choice = |inspection: Inspection| {
        let setter = open.setter();
        button("quiet", "")
            .pressed(*open == Some(inspection))
            .on(Callback::from(move |_| setter.set(Some(inspection))))
            .text(inspection.name())
    };
    html! {
        <section ref={section}>
            <h2>{ "A little later, you log in and look" }</h2>
            <div class="inspections">{ for Inspection::ALL.map(choice) }</div>
            <div aria-live="polite">{ open.map(|inspection| table(&run.0.inspect(inspection))) }</div>
            <Console run={run.clone()} />
        </section>
    }
}

fn table(Evidence { caption, head, rows }: &Evidence) -> Html {
    html! {
        <table class="practice-table evidence" data-testid="evidence">
            <caption>{ prose(caption) }</caption>
            <tr>for title in *head { <th scope="col">{ *title }</th> }</tr>
            for row in rows { <tr>for cell in row { <td>{ cell }</td> }</tr> }
            if rows.is_empty() { <tr><td colspan={head.len().to_string()}>{ "None" }</td></tr> }
        </table>
    }
}

/// Runs Kafka's tools on the incident's cluster. An empty line runs the example. The app's usual console is not used,
/// because it stands beside the picture, which would give the cause away.
#[partitura_component::component]
fn Console(InspectorProps { run }: &InspectorProps) -> Html {
    let field = use_node_ref();
    let printed = use_state(|| None::<String>);
    let onsubmit = {
        let run = run.clone();
        let field = field.clone();
        let printed = printed.setter();
        move |event: SubmitEvent| {
            event.prevent_default();
            let line = field.cast::<HtmlInputElement>().map(|field| field.value());
            printed.set(line.map(|line| run.0.console(if line.is_empty() { EXAMPLE } else { &line })));
        }
    };
    html! {
        <details>
            <summary>{ "Console" }</summary>
            <form {onsubmit}>
                <label>
                    { "Each command runs on a fresh copy of the cluster. Enter runs it." }
                    <input class="field" ref={field} placeholder={EXAMPLE} autocapitalize="off" autocorrect="off" spellcheck="false" />
                </label>
            </form>
            if let Some(printed) = &*printed { <pre translate="no" tabindex="0" role="log" aria-label="Output">{ printed }</pre> }
        </details>
    }
}
