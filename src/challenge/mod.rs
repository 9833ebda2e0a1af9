//! The panel of a challenge: its task and requirements beside the board, and the test of the design.

mod interview;
mod objections;
mod on_path;
mod requirement;
mod result;
mod saving;
mod task;
mod test;
mod watched;

pub use interview::note_on_board;
pub use on_path::{board_address, watch_design};
pub use saving::use_design_saving;
pub use watched::WatchedMetric;

use crate::browser::bring_into_view;
use crate::components::button::button;
use crate::context::{Pace, use_run};
use crate::lesson::text::prose;
use interview::use_clarifications;
use partitura_format::grouped;
use partitura_judge::{Design, Examination, RequirementState, dollars, given_terms, requirement_terms};
use partitura_lesson::challenge::{CHALLENGES, Requirement, RequirementTest};
use partitura_scene::menu::more::MoreEntry;
use test::TestState;
use yew::prelude::*;
use yewdux::use_store_value;

#[derive(PartialEq, Properties)]
pub struct ChallengePanelProps {
    /// Runs an entry of the *More* menu.
    pub on_more: Callback<MoreEntry>,
    /// The clock of a mock interview.
    pub clock: Option<Html>,
}

/// Renders the panel of a challenge: its task, its requirements with the verdicts of the last test, the design's cost,
/// and the button that tests it.
#[partitura_component::component]
pub fn ChallengePanel(props: &ChallengePanelProps) -> Html {
    let context = use_run(Pace::Still);
    let state = use_store_value::<TestState>();
    let (on_test, is_testing) = test::use_test(&context);
    let body = use_node_ref();
    // The questions that the candidate has asked in a mock interview; `None` outside one, or once it is tested.
    let clarifications = use_clarifications(&context);
    let page = context.read();
    let plan = page.playback.run().plan();
    let scenario = page.playback.run().scenario();
    // A test from before the interview would reveal the requirements.
    let tested = state.of(plan).filter(|_| clarifications.is_none());
    // Whether the design is still the one that was tested.
    let is_current = tested.is_some_and(|test| test.plan == plan.only_settings());
    let examination = tested.map(|test| &test.examination);
    let has_passed = is_current && examination.is_some_and(Examination::has_passed);
    use_effect_with((has_passed, body.clone()), |(has_passed, body)| {
        // The result of a design that passes is at the top of the panel.
        if *has_passed && let Some(body) = body.cast::<web_sys::Element>() {
            body.set_scroll_top(0);
        }
    });
    let (Some(challenge), Ok(design)) = (&scenario.challenge, Design::new(plan)) else {
        return Html::default();
    };

    // Only a built-in challenge is numbered, and only if it was not opened from a file, a task or another page.
    let is_in_series = page.origin.is_none() && page.layout.path.is_none();
    let number = if is_in_series {
        CHALLENGES.iter().position(|(id, _)| *id == scenario.id)
    } else {
        None
    };
    let position = number.map_or(String::new(), |number| {
        format!(" {} of {}", number + 1, CHALLENGES.len())
    });

    // In a mock interview, the candidate knows only the requirements that their questions have uncovered.
    let is_known = |requirement: &Requirement| {
        let mut asked = clarifications.iter().flatten();
        clarifications.is_none() || asked.any(|question| question.uncovers(requirement, challenge))
    };
    let known = || {
        challenge
            .requirements
            .iter()
            .enumerate()
            .filter(|(_, requirement)| is_known(requirement))
    };
    let task = match clarifications {
        Some(_) => format!(
            "{} Expect {} {}s a second.",
            challenge.interviewer.opening,
            grouped(design.usual_rate()),
            challenge.record
        )
        .into(),
        None => prose(&scenario.summary, &scenario.glossary),
    };

    let verdicts = examination.map(Examination::verdicts);
    let met = verdicts
        .iter()
        .flatten()
        .filter(|verdict| verdict.state == RequirementState::Met)
        .count();
    let heading = match examination {
        None if clarifications.is_some() => "The requirements that you have asked about".to_owned(),
        None => "The requirements".to_owned(),
        Some(_) if !is_current => "You have changed the design: test it again".to_owned(),
        Some(test) if test.played() < test.runs() => format!("Played {} of {} runs", test.played(), test.runs()),
        Some(_) => format!("Your design passes {met} of {}", challenge.requirements.len()),
    };
    // Failed requirements come first, but the rows stay in their order while the runs are played.
    let is_judged = examination.is_some_and(|test| test.played() >= test.runs());
    let has_failed = |index: usize| {
        is_judged
            && verdicts
                .as_ref()
                .is_some_and(|all| all[index].state == RequirementState::Failed)
    };
    let (failed, others): (Vec<_>, Vec<_>) = known().partition(|(index, _)| has_failed(*index));
    let requirements = failed.into_iter().chain(others).map(|(index, requirement)| {
        let verdict = verdicts.as_ref().map(|verdicts| verdicts[index].clone());
        let requirement = requirement.clone();
        html! { <requirement::RequirementRow key={index} {index} {requirement} {verdict} is_stale={!is_current} /> }
    });

    // The footer: the cost, the budget and the buttons.
    let cost = design.cost();
    let is_busy = is_testing && is_current && !has_passed;
    let budget = known().find_map(|(_, requirement)| match requirement.test {
        RequirementTest::Cost(max_cost) => Some(format!(" of {}", dollars(max_cost))),
        RequirementTest::Played { .. } => None,
    });
    let budget = budget.unwrap_or_default();
    // A mock interview does not reveal the best known cost.
    let best = match clarifications {
        Some(_) => String::new(),
        None => format!(" · best known: {}", dollars(challenge.best_cost)),
    };
    let terms = Vec::from_iter(
        known().map(|(_, requirement)| (requirement.title.clone(), requirement_terms(challenge, requirement))),
    );
    // On a phone the requirements are below the board, and only the button is in view.
    let requirements_node = body.clone();
    let test = button("strong", "test-design").on(on_test.reform(move |event| {
        bring_into_view(&requirements_node);
        event
    }));
    html! {
        <aside class="panel left challenge" aria-label="The challenge" data-testid="challenge">
            <div class="challenge-body" ref={body} tabindex="0" role="group" aria-label="Task and requirements">
                <p class="eyebrow">{ format!("Challenge{position} · {}", challenge.level.name()) }</p>
                <h2>{ &scenario.title }</h2>
                if has_passed && let Some(examination) = examination {
                    { result::view(&context, examination, number, &props.on_more) }
                } else {
                    <details class="challenge-task" open={examination.is_none()}>
                        <summary>{ "The task" }</summary>
                        <p>{ task.clone() }</p>
                    </details>
                    if let Some(task) = page.task().filter(|task| !task.text.is_empty()) { <p>{ &task.text }</p> }
                }
                <h3 class="eyebrow" data-testid="verdict">{ &heading }</h3>
                <p class="visually-hidden" role="status">{ if is_testing { "Testing your design" } else { &heading } }</p>
                <ol class="requirements">{ for requirements }</ol>
                if is_judged && !has_passed && let Some(test) = examination {
                    { test.objections.as_deref().map(|all| objections::view(&context, all)) }
                }
                <details class="challenge-given">
                    <summary>{ "What is given" }</summary>
                    <ul>{ for given_terms(challenge).into_iter().map(|line| html! { <li>{ line }</li> }) }</ul>
                </details>
            </div>
            <div class="challenge-foot">
                if let Some(problem) = &state.problem { <p class="board-problem" role="alert">{ problem }</p> }
                if let Some(link) = on_path::way_back(page.layout.path) {
                    <div class="practice-about">{ link }{ props.clock.clone() }</div>
                }
                <p data-testid="cost">
                    <b>{ dollars(cost.total) }</b>
                    { format!("{budget} a month{best}") }
                </p>
                <div class="challenge-buttons">
                    <task::TaskButton title={scenario.title.clone()} {task} requirements={terms} />
                    { test.text(if is_busy { "Testing…" } else { "Test my design" }) }
                </div>
            </div>
        </aside>
    }
}
