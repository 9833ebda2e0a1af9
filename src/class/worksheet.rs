//! A printable worksheet with the questions and requirements of an assignment: blank for students, or with the answers
//! from the simulation.

use crate::context::library::{self, Loaded, use_loaded};
use crate::site::{FilesMissing, heading, print_button, waiting};
use crate::worker::JobWorker;
use partitura_exam::{Assignment, best_choices, best_design, is_challenge, title_of};
use partitura_lesson::{Answers, Ask, Revision, Scenario, Solution};
use partitura_run::controls::guess::{GivenAnswer, Guess};
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(super) struct WorksheetProps {
    pub assignment: Assignment,
    pub has_answers: bool,
}

/// Loads the lessons. With `has_answers`, also simulates each in a worker to find the solutions of its steps.
async fn lessons(ids: Vec<&'static str>, has_answers: bool) -> Result<Vec<(Scenario, Vec<Solution>)>, String> {
    if !has_answers {
        return Ok(library::lessons(ids)
            .await?
            .into_iter()
            .map(|lesson| (lesson, Vec::new()))
            .collect());
    }
    let mut worker = JobWorker::start().await?;
    let mut solved = Vec::new();
    for revision in ids.into_iter().filter_map(Revision::current) {
        solved.push(worker.solve(revision).await?);
    }
    Ok(solved)
}

/// Renders the printable worksheet of an assignment: blank, or with the answers.
#[partitura_component::component]
pub(super) fn Worksheet(props: &WorksheetProps) -> Html {
    let ids = props.assignment.lessons();
    let has_answers = props.has_answers;
    let is_needed = true;
    let lessons = match use_loaded(is_needed, move || lessons(ids.clone(), has_answers)) {
        Loaded::Waiting => return waiting("Loading the lessons …"),
        Loaded::Failed(problem, retry) => return html! { <FilesMissing what="The lessons" {problem} {retry} /> },
        Loaded::Ready(lessons) => lessons,
    };
    // A part of the assignment is a lesson, or else a challenge.
    let part = |id: &str| {
        let Some((lesson, solutions)) = lessons.iter().find(|(lesson, _)| lesson.id == id) else {
            return challenge(id, has_answers);
        };
        let steps = lesson.steps.iter().enumerate();
        let questions = steps.filter_map(|(index, step)| Some(question(step.ask.as_ref()?, solutions.get(index))));
        Some(html! { <ol>{ for questions }</ol> })
    };
    html! {
        <main class="worksheet">
            { heading(if has_answers { "Kafka: the answers" } else { "Kafka: a worksheet" }) }
            if !has_answers { <p class="worksheet-line">{ "Name:" }</p> }
            <p class="practice-buttons on-screen">{ print_button() }</p>
            for id in &props.assignment.0 { <section><h2>{ title_of(id) }</h2>{ part(id) }</section> }
        </main>
    }
}

/// Renders a question of the worksheet: with its answer if `solution` is given, and otherwise to be filled in.
fn question(ask: &Ask, solution: Option<&Solution>) -> Html {
    // A skipped guess (`Pass`) is made up here, because its verdict has the text of the right answer and the reason for
    // it. The step index 0 does not matter.
    let answer = solution.and_then(|solution| Guess::solved(0, GivenAnswer::Pass, *solution).verdict(ask)?.solution);
    let choices = match &ask.answers {
        Answers::Choices(choices) => choices.iter().map(|choice| format!("☐ {}", choice.answer)).collect(),
        Answers::Number(number) => vec![format!("______ {}", number.unit)],
    };
    // If no choice is right (`Solution::Nothing`), the answer sheet says why each one is wrong.
    html! {
        <li>
            { ask.question.to_string() }
            if let Some((answer, why)) = answer {
                <p><b>{ answer }{ ". " }</b>{ why.to_string() }</p>
            } else if solution == Some(&Solution::Nothing) {
                <p>for choice in ask.choices() { <b>{ choice.answer.to_string() }{ ": no. " }</b>{ choice.why.to_string() }{ " " } }</p>
            } else {
                if let Some(hint) = &ask.hint { { format!(" ({hint})") } }
                <ul>for choice in choices { <li>{ choice }</li> }</ul>
                <p class="worksheet-line">{ "Why?" }</p>
            }
        </li>
    }
}

/// Lists each requirement of a challenge, with the choices of the best known design that satisfy it. Returns `None` if
/// `id` is not a challenge.
pub(super) fn answers(id: &str) -> Option<Html> {
    if !is_challenge(id) {
        return None;
    }
    let challenge = Scenario::built_in(id)?.challenge?;
    Some(html! {
        <ul class="practice-bullets" data-testid="choices">
            for (requirement, choices) in challenge.requirements.iter().zip(best_choices(id)) {
                <li><b>{ &requirement.title }{ ". " }</b>{ choices }</li>
            }
        </ul>
    })
}

/// Renders a challenge for the worksheet: its requirements to fill in, or the best known design. `None` if `id` is not
/// a built-in challenge.
fn challenge(id: &str, has_answers: bool) -> Option<Html> {
    let scenario = Scenario::built_in(id)?;
    Some(html! {
        <>
            <p>{ scenario.summary.to_string() }{ " Which choice of your design meets each requirement?" }</p>
            if has_answers {
                <p><b>{ "Many designs pass. This is the cheapest that we know:" }</b></p>
                { answers(id) }
                <p><b>{ "An engineer would present it like this:" }</b></p>
                for sentence in best_design(id).ok()?.sentences() { <p>{ sentence }</p> }
            } else {
                <ol>
                    for requirement in &scenario.challenge.as_ref()?.requirements { <li class="worksheet-line">{ &requirement.title }{ ":" }</li> }
                </ol>
            }
        </>
    })
}
