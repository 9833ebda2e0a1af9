//! The last page of the story about the shop: one answer for each of the five core subjects, on one screen.

use crate::context::library::{self, Loaded, use_loaded};
use crate::lesson::text::prose;
use crate::site::{FilesMissing, use_first_focus, waiting};
use partitura_lesson::practice::PathId;
use partitura_lesson::{BEFORE_AN_INTERVIEW, ListedLesson, STORY, Scenario};
use yew::prelude::*;

#[partitura_component::component]
pub(super) fn PathStory() -> Html {
    // The first lesson only introduces the shop.
    let loaded = use_loaded(true, || library::lessons(STORY[1..].iter().copied()));
    let heading = use_first_focus(matches!(loaded, Loaded::Ready(_)));
    let lessons = match loaded {
        Loaded::Waiting => return waiting("Loading the lessons …"),
        Loaded::Failed(problem, retry) => return html! { <FilesMissing what="The lessons" {problem} {retry} /> },
        Loaded::Ready(lessons) => lessons,
    };
    let next = PathId::Interview.address_of(BEFORE_AN_INTERVIEW[STORY.len()], None);
    html! {
        <main class="path story">
            <h1 ref={heading} tabindex="-1">{ "Say it in the interview" }</h1>
            <ol class="path-answers" data-testid="story">{ for lessons.iter().filter_map(answer) }</ol>
            <div class="practice-buttons"><a class="strong" href={next}>{ "More common questions" }</a></div>
        </main>
    }
}

/// Renders the sentence that a lesson's summary has first.
fn answer(lesson: &Scenario) -> Option<Html> {
    let term = ListedLesson::find(&lesson.id)?.term;
    let sentence = prose(lesson.remember.first()?, &lesson.glossary);
    Some(html! { <li><h2>{ term }{ ". " }</h2><p>{ sentence }</p></li> })
}
