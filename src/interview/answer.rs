//! The answer to the question of a lesson, as one says it in an interview.

use crate::components::button::button;
use crate::context::library::{self, Loaded, use_loaded};
use crate::lesson::text::prose;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct SpokenAnswerProps {
    /// The id of a built-in lesson.
    pub lesson: &'static str,
}

/// Renders the summary of a lesson as one paragraph, once its file has arrived.
#[partitura_component::component]
pub fn SpokenAnswer(props: &SpokenAnswerProps) -> Html {
    let id = props.lesson;
    let is_needed = true;
    match use_loaded(is_needed, move || library::lessons([id])) {
        Loaded::Waiting => html! { <p>{ "Loading the answer …" }</p> },
        Loaded::Failed(problem, retry) => html! {
            <p>{ problem }{ " " }{ button("quiet", "").on(retry.reform(|_| ())).text("Try again") }</p>
        },
        Loaded::Ready(lessons) => {
            let lesson = &lessons[0];
            html! {
                <p data-testid="spoken-answer">
                    for sentence in &lesson.remember { <>{ prose(sentence, &lesson.glossary) }{ " " }</> }
                </p>
            }
        }
    }
}
