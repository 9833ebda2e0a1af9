//! Lists the lessons of the study plan for an interview, each with its duration.

use crate::context::library::{self, Loaded, use_loaded};
use crate::site::{FilesMissing, use_first_focus, waiting};
use crate::store::use_stored;
use partitura_lesson::practice::{PathId, PathPage};
use partitura_lesson::{BEFORE_AN_INTERVIEW, ListedLesson, Scenario};
use partitura_store::FinishedLessons;
use yew::prelude::*;

/// Renders the study plan for an interview: its lessons, and a button that opens the first unfinished one.
#[partitura_component::component]
pub(super) fn PathPlan() -> Html {
    let is_needed = true;
    let loaded = use_loaded(is_needed, || library::lessons(BEFORE_AN_INTERVIEW));
    let heading = use_first_focus(matches!(loaded, Loaded::Ready(_)));
    let finished = use_stored::<FinishedLessons>();
    let lessons = match loaded {
        Loaded::Waiting => return waiting("Loading the lessons …"),
        Loaded::Failed(problem, retry) => return html! { <FilesMissing what="The lessons" {problem} {retry} /> },
        Loaded::Ready(lessons) => lessons,
    };
    let minutes: u64 = lessons.iter().map(Scenario::minutes).sum();
    let (id, start) = match BEFORE_AN_INTERVIEW.iter().position(|id| !finished.contains(id)) {
        // If all lessons are done, the plan starts over.
        None | Some(0) => (BEFORE_AN_INTERVIEW[0], "Start with lesson 1".to_owned()),
        Some(open) => (BEFORE_AN_INTERVIEW[open], format!("Continue with lesson {}", open + 1)),
    };
    html! {
        <main class="path">
            <h1 ref={heading} tabindex="-1">{ "Study plan for an interview" }</h1>
            <p class="practice-lead">
                <b data-testid="path-length">{ format!("{} lessons, {minutes} minutes", lessons.len()) }</b>
                { ". The basics come first. At the end you get one page to say aloud, and a system to design." }
            </p>
            <p class="practice-buttons">
                <a class="strong" href={PathId::Interview.address_of(id, None)}>{ start }</a>
            </p>
            <ol class="path-lessons">{ for lessons.iter().filter_map(|lesson| row(lesson, finished.contains(&lesson.id))) }</ol>
            <a class="quiet" href={PathPage::Result.address()}>{ "Your guesses, and the page to say aloud" }</a>
        </main>
    }
}

fn row(lesson: &Scenario, is_done: bool) -> Option<Html> {
    let ListedLesson { id, question, term, .. } = *ListedLesson::find(&lesson.id)?;
    Some(html! {
        <li>
            <a href={PathId::Interview.address_of(id, None)} data-done={is_done.then_some("")}>
                <b>{ question }</b>{ " " }<span>{ term }</span>{ " " }
                <small>{ is_done.then_some("✓ done · ") }{ format!("{} min", lesson.minutes()) }</small>
            </a>
        </li>
    })
}
