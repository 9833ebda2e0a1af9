//! The expandable section *Why?*: more detail on a step, and the evidence that its lesson is based on.

use super::text::prose;
use partitura_lesson::{Basis, RecordedLesson, Scenario, Text};
use std::cell::RefCell;
use std::rc::Rc;
use yew::{Html, html};

/// Renders the collapsed *Why?* section of a step: its `paragraphs`, the evidence that the lesson rests on, and the
/// lesson's results on real Kafka, if they were recorded.
pub(super) fn view(paragraphs: &[Text], scenario: &Scenario) -> Html {
    let glossary = &scenario.glossary;
    let line = |basis: &Basis| {
        html! { <><dt>{ basis.evidence.to_string() }</dt><dd>{ prose(&basis.text, glossary) }</dd></> }
    };
    html! {
        if !paragraphs.is_empty() || !scenario.rests_on.is_empty() {
            <details class="why" data-testid="step-why">
                // Without paragraphs, the section has only the evidence for the lesson.
                <summary>{ if paragraphs.is_empty() { "Evidence" } else { "Why?" } }</summary>
                { for paragraphs.iter().map(|text| html! { <p>{ prose(text, glossary) }</p> }) }
                <dl class="rests-on" data-testid="rests-on">{ for scenario.rests_on.iter().map(line) }</dl>
                { for recorded(scenario).as_deref().map(results) }
            </details>
        }
    }
}

/// [`Scenario::recorded`], cached for the last scenario, because a step's text is rendered many times a second.
fn recorded(scenario: &Scenario) -> Option<Rc<RecordedLesson>> {
    thread_local! {
        static LAST: RefCell<Option<(Scenario, Option<Rc<RecordedLesson>>)>> = const { RefCell::new(None) };
    }
    LAST.with_borrow_mut(|last| {
        last.take_if(|(cached, _)| cached != scenario);
        let (_, recorded) = last.get_or_insert_with(|| (scenario.clone(), scenario.recorded().map(Rc::new)));
        recorded.clone()
    })
}

/// Renders a table that compares the lesson's simulated results with those recorded on real Kafka.
fn results(recorded: &RecordedLesson) -> Html {
    html! {
        <table class="recorded" data-testid="recorded">
            <thead>
                <tr>
                    <th scope="col">{ "The whole lesson" }</th>
                    <th scope="col">{ "Simulated" }</th>
                    <th scope="col">{ format!("On Kafka {}", recorded.kafka_version) }</th>
                </tr>
            </thead>
            <tbody>
                for result in &recorded.results {
                    <tr>
                        <th scope="row">{ &result.label }</th>
                        <td>{ &result.simulated }</td>
                        <td>{ &result.real }</td>
                    </tr>
                }
            </tbody>
        </table>
    }
}
