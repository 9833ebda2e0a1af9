//! The result panel for a design that passes: its cost, what to say in an interview, its limits, and export buttons.

use super::watched::watch_button;
use crate::browser::save;
use crate::components::button::button;
use crate::context::RunContext;
use crate::dialogs::real_kafka;
use partitura_judge::{Examination, RequirementState, RequirementVerdict, dollars};
use partitura_lesson::ViewId;
use partitura_lesson::challenge::CHALLENGES;
use partitura_scene::menu::more::MoreEntry;
use std::cmp::Ordering;
use yew::prelude::*;

/// Renders the result of a design that passes. `number` is the index of the challenge, if it is built in.
pub(super) fn view(
    context: &RunContext,
    examination: &Examination,
    number: Option<usize>,
    on_more: &Callback<MoreEntry>,
) -> Html {
    let design = &examination.design;
    // The verdicts on the faults beyond the requirements, which an interviewer might ask about.
    let follow_ups = examination.follow_ups();
    let cost = design.cost();
    let best = design.challenge.best_cost;
    let against_best = match cost.total.cmp(&best) {
        // A design with objections is not compared with the best one.
        _ if !examination.is_good() => String::new(),
        Ordering::Less => format!(", {} less than the best known design", dollars(best - cost.total)),
        Ordering::Equal => ", the same as the best known design".to_owned(),
        Ordering::Greater => format!(", {} more than the best known design", dollars(cost.total - best)),
    };
    let is_failed = |(_, verdict): &&(&str, RequirementVerdict)| verdict.state == RequirementState::Failed;
    let failure_row = |(title, verdict): &(&str, RequirementVerdict)| {
        let watch = verdict.replay.as_ref().map(|replay| watch_button(context, replay));
        html! { <li><b>{ format!("{title}. ") }</b>{ verdict.sentence() }{ " " }{ watch }</li> }
    };
    let survived: Vec<&str> = follow_ups
        .iter()
        .filter(|one| !is_failed(one))
        .map(|(title, _)| *title)
        .collect();
    let next = number.and_then(|number| CHALLENGES.get(number + 1));
    html! {
        <section class="challenge-result" aria-label="Result" data-testid="challenge-result">
            <p class="challenge-passed">
                <b>
                    { if examination.is_good() { "Your design passes. " } else { "Your design meets the requirements. " } }
                </b>
                { format!("It costs {} for {}{against_best}.", dollars(cost.total), cost.parts()) }
            </p>
            { examination.objections.as_deref().map(|all| super::objections::view(context, all)) }
            // In a mock interview these statements would answer the follow-up questions, so they appear in its report
            // instead.
            if !context.read().is_interview() && let Some(sentences) = examination.sentences() {
                <h3>{ "Say it in the interview" }</h3>
                <ol data-testid="sentences">{ for sentences.map(|one| html! { <li>{ one }</li> }) }</ol>
            }
            // In a mock interview these are the questions to come.
            if !context.read().is_interview() {
                <h3>{ "What it still cannot survive" }</h3>
                <ul data-testid="limits">
                    { for follow_ups.iter().filter(is_failed).map(failure_row) }
                    if !examination.is_over() {
                        <li>{ "The follow-up questions are being played." }</li>
                    } else if !follow_ups.iter().any(|one| is_failed(&one)) {
                        <li>{ "The challenge has no further fault that it fails in." }</li>
                    }
                </ul>
                if !survived.is_empty() {
                    <p class="form-note">{ format!("It also survives: {}.", survived.join(". ")) }</p>
                }
            }
            <p class="stack-row">
                if !context.read().is_interview() { { exports(context, examination, on_more) } }
                if let Some((id, _)) = next {
                    <a class="quiet" href={format!("#v1;scenario={id}")} data-testid="next-challenge">
                        { "Next challenge" }
                    </a>
                }
            </p>
        </section>
    }
}

/// Renders the buttons that export the design: as a diagram, as a design file, and as files for a real Kafka.
fn exports(context: &RunContext, examination: &Examination, on_more: &Callback<MoreEntry>) -> Html {
    let on_more = on_more.clone();
    let diagram = context.callback(move |context, _| {
        context.open_view(ViewId::System);
        on_more.emit(MoreEntry::Svg);
    });
    let setup = examination.design.setup.clone();
    let file = context.callback(move |context, _| {
        let scenario = context.read().playback.run().scenario().clone();
        let name = format!("{}-design.toml", scenario.id);
        save(&name, "application/toml", scenario.write_design(&setup).as_str());
    });
    let setup = examination.design.for_real_kafka();
    let real = context.callback(move |context, _| real_kafka::open_with(context, &setup));
    html! {
        <>
            { button("quiet", "save-diagram").on(diagram).text("Diagram as SVG") }
            { button("quiet", "save-design").on(file).text("Design as a file") }
            { button("quiet", "export-design").on(real).text("Export to a real Kafka") }
        </>
    }
}
