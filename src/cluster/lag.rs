//! The section *Lag and load*: for each diagnosis, its remedies once the worker has simulated them, and what the pasted
//! text leaves uncertain.

use super::parts::{Folded, run_link, section};
use super::store::{ClusterStore, SharedReport};
use crate::components::button::button;
use crate::components::code_block::code_block;
use crate::components::form::note;
use partitura_advisor::diagnosis::Diagnosis;
use partitura_advisor::remedy::{Advice, Effect, PlayedRemedy, RemedyRun};
use std::rc::Rc;
use yew::prelude::*;
use yewdux::use_dispatch;

#[derive(PartialEq, Properties)]
pub struct LagProps {
    pub report: SharedReport,
    /// The advice for the diagnoses whose runs are over.
    pub advice: Rc<Vec<Advice>>,
    pub on_leave: Callback<()>,
}

#[partitura_component::component]
pub fn Lag(props: &LagProps) -> Html {
    let dispatch = use_dispatch::<ClusterStore>();
    let report = &props.report;
    let on_leave = &props.on_leave;
    if report.problems().next().is_none() {
        return Html::default();
    }
    let played = report.simulated_problems();
    let card = |diagnosis: &Diagnosis| {
        let advice = props.advice.iter().find(|advice| advice.diagnosis == *diagnosis);
        let remedies = match (advice, diagnosis.group.clone()) {
            (Some(advice), _) => remedies(advice, on_leave),
            _ if played.contains(&diagnosis) => note("Playing its fixes…"),
            (None, Some(group)) => {
                let choose = dispatch.reduce_mut_callback(move |store| {
                    store.change(|session| session.choices.group = Some(group.clone()));
                });
                html! { <p>{ button("quiet", "").on(choose).text("Play its fixes") }</p> }
            }
            (None, None) => Html::default(),
        };
        let lesson = diagnosis.lesson().map(|(title, link)| run_link(title, link, on_leave));
        html! {
            <div class="cluster-answer">
                <h4>{ diagnosis.title() }</h4>
                { remedies }
                <p>{ &diagnosis.doubt }{ " " }{ lesson }</p>
            </div>
        }
    };
    section("Lag and load", html! { <>{ for report.problems().map(card) }</> })
}

fn remedies(advice: &Advice, on_leave: &Callback<()>) -> Html {
    let open = advice
        .link
        .as_ref()
        .map(|link| run_link(advice.link_title(), link, on_leave));
    html! {
        <>
            <p data-testid="cluster-advice">{ &advice.summary }{ " " }{ open }</p>
            { for advice.remedies.iter().map(|one| remedy(one, on_leave)) }
            if !advice.notes.is_empty() { { note(advice.notes.join(" ")) } }
        </>
    }
}

fn remedy(remedy: &PlayedRemedy, on_leave: &Callback<()>) -> Html {
    let summary = format!("{}: {}", remedy.title(), remedy.in_short());
    let remedy = remedy.clone();
    let on_leave = on_leave.clone();
    let inside = move |()| {
        let run = |run: &RemedyRun| {
            html! { <p>{ &run.text }{ " " }{ run_link("Watch both runs", &run.link, &on_leave) }</p> }
        };
        let command = remedy
            .command
            .as_ref()
            .filter(|_| remedy.best_effect() == Effect::Helps);
        html! {
            <div class="cluster-steps">
                { for remedy.runs.iter().map(run) }
                <p>{ format!("Trade-off: {}", remedy.price) }</p>
                if let Some(command) = command { <div class="cluster-step">{ code_block(command) }</div> }
            </div>
        }
    };
    html! { <Folded {summary} {inside} /> }
}
