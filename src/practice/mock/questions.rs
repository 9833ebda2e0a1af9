//! A closing question. The candidate answers it aloud, and ticks the points that they have made.

use super::changing;
use crate::practice::parts::prose;
use crate::practice::points::{self, Points};
use crate::practice::progress::{ProgressHandle, ProgressMsg};
use crate::practice::shortcut::ShortcutButton;
use crate::site::heading;
use partitura_exam::MockInterview;
use partitura_lesson::practice::MadePoints;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(super) struct ClosingQuestionProps {
    pub interview: MockInterview,
    pub progress: ProgressHandle,
}

/// Asks the next closing question of the mock interview. The candidate answers aloud, reveals the model answer, and
/// ticks the points that they have made. The result also counts for the flashcards.
#[partitura_component::component]
pub(super) fn ClosingQuestion(ClosingQuestionProps { interview, progress }: &ClosingQuestionProps) -> Html {
    // Each answered question has an entry in `points`, so their number is the index of the open one.
    let Some(question) = interview
        .questions
        .get(interview.points.len())
        .and_then(|id| progress.bank.find(id))
    else {
        // The bank no longer has this question.
        let skip = changing(|interview, _| interview.note_points(MadePoints::default()));
        return html! { <ShortcutButton shortcut="Enter" class="strong" text="Next" onclick={skip} /> };
    };
    let made = interview.open_points;
    let on_change = changing(|interview, made| interview.open_points = Some(made));
    let (text, onclick) = match made {
        None => ("Reveal the answer", on_change.reform(|_| MadePoints::default())),
        Some(made) => {
            let progress = progress.dispatcher();
            let id = question.id.clone();
            let note = changing(move |interview, ()| interview.note_points(made));
            (
                "Next",
                Callback::from(move |event: MouseEvent| {
                    // The second half of a double click on Reveal must not count as an answer.
                    if event.detail() <= 1 {
                        progress.dispatch(ProgressMsg::Answer {
                            id: id.clone(),
                            is_known: made.is_known(),
                        });
                        note.emit(());
                    }
                }),
            )
        }
    };
    html! {
        <>
            { heading(prose(&question.question)) }
            if let Some(made) = made {
                <section class="practice-box">
                    <h2>{ points::TITLE }</h2>
                    <Points question={question.clone()} {made} {on_change} />
                </section>
            } else {
                <p class="practice-lead">{ "Say your answer aloud. Take about two minutes." }</p>
            }
            <div class="practice-buttons practice-grade">
                <ShortcutButton shortcut="Enter" class="strong" {text} {onclick} />
            </div>
        </>
    }
}
