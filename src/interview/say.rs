//! The last page of the study plan: what its lessons have taught, as answers to say aloud. A challenge follows.

use crate::context::library::{self, Loaded, use_loaded};
use crate::lesson::text::prose;
use crate::site::{FilesMissing, use_first_focus, waiting};
use partitura_lesson::practice::PracticePage;
use partitura_lesson::{BEFORE_AN_INTERVIEW, ListedLesson, Scenario};
use yew::prelude::*;

/// The link to the challenge that applies what the study plan teaches: keys, a hot partition, durability and
/// duplicates.
const CHALLENGE: &str = "#v1;scenario=ad-clicks";

#[partitura_component::component]
pub(super) fn PathSay() -> Html {
    let loaded = use_loaded(true, || library::lessons(BEFORE_AN_INTERVIEW));
    let heading = use_first_focus(matches!(loaded, Loaded::Ready(_)));
    let lessons = match loaded {
        Loaded::Waiting => return waiting("Loading the lessons …"),
        Loaded::Failed(problem, retry) => return html! { <FilesMissing what="The lessons" {problem} {retry} /> },
        Loaded::Ready(lessons) => lessons,
    };
    html! {
        <main class="path">
            <h1 ref={heading} tabindex="-1">{ "Say it aloud" }</h1>
            <p class="practice-lead">
                { "An interviewer listens for these terms. Answer each question aloud. Then open it, and compare." }
            </p>
            <ol class="path-answers" aria-label="Answers">{ for lessons.iter().filter_map(answer) }</ol>
            <div class="practice-buttons practice-grade">
                <a class="strong" href={CHALLENGE}>{ "Challenge" }</a>
                <a class="quiet" href={PracticePage::PathRound.to_string()}>{ "Flashcards" }</a>
            </div>
        </main>
    }
}

fn answer(lesson: &Scenario) -> Option<Html> {
    let listed = ListedLesson::find(&lesson.id)?;
    let sentences = lesson.steps.iter().filter_map(|step| step.say.as_ref());
    Some(html! {
        <li>
            <details>
                <summary><h2>{ listed.question }</h2>{ " " }<small>{ listed.term }</small></summary>
                <p>{ for sentences.map(|say| html! { <>{ prose(say, &lesson.glossary) }{ " " }</> }) }</p>
            </details>
        </li>
    })
}
