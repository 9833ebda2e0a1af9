//! The page after the story and after the study plan: what their lessons have taught, as answers to say aloud.

use super::SpokenAnswer;
use crate::site::use_first_focus;
use partitura_lesson::practice::{PathId, PracticePage};
use partitura_lesson::{BEFORE_AN_INTERVIEW, CORE_LESSONS, ListedLesson, STORY};
use yew::prelude::*;

/// The link to the challenge that applies what the study plan teaches: keys, a hot partition, durability and
/// duplicates.
const CHALLENGE: &str = "#v1;scenario=ad-clicks";

/// Renders the answers to say aloud: first those of the core lessons, then those of the rest of the study plan.
#[partitura_component::component]
pub(super) fn PathSay() -> Html {
    let heading = use_first_focus(());
    let others = BEFORE_AN_INTERVIEW.into_iter().filter(|id| !CORE_LESSONS.contains(id));
    // The study plan begins with the story, so this is the first lesson after it.
    let after_the_story = PathId::Interview.address_of(BEFORE_AN_INTERVIEW[STORY.len()], None);
    html! {
        <main class="path">
            <h1 ref={heading} tabindex="-1">{ "Say it aloud" }</h1>
            <p class="practice-lead">
                { "Answer each question in 30 seconds: how it works, what it costs, and what you would do. " }
                { "Then open it, and compare." }
            </p>
            <ol class="path-answers" aria-label="The five core subjects" data-testid="story">
                { for CORE_LESSONS.iter().copied().filter_map(answer) }
            </ol>
            <div class="practice-buttons"><a class="strong" href={after_the_story}>{ "More common questions" }</a></div>
            <h2>{ "The other lessons of the study plan" }</h2>
            <ol class="path-answers" aria-label="Other answers">{ for others.filter_map(answer) }</ol>
            <div class="practice-buttons practice-grade">
                <a class="strong" href={CHALLENGE}>{ "Challenge" }</a>
                <a class="quiet" href={PracticePage::PathRound.to_string()}>{ "Flashcards" }</a>
            </div>
        </main>
    }
}

fn answer(lesson: &'static str) -> Option<Html> {
    let listed = ListedLesson::find(lesson)?;
    Some(html! {
        <li>
            <details>
                <summary><h2>{ listed.question }</h2>{ " " }<small>{ listed.term }</small></summary>
                <SpokenAnswer {lesson} />
            </details>
        </li>
    })
}
