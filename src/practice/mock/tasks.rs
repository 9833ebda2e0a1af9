//! The questions to answer aloud, and then the way to the board.

use super::changing;
use crate::challenge::board_address;
use crate::components::button::button;
use crate::context::{Pace, RunContext, use_run};
use crate::practice::parts::prose;
use crate::practice::points::{self, Points};
use crate::practice::progress::{ProgressHandle, ProgressMsg};
use crate::practice::shortcut::ShortcutButton;
use crate::site::heading;
use partitura_exam::{MockInterview, MockStage};
use partitura_lesson::Scenario;
use partitura_lesson::practice::{MadePoints, PathId};
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(super) struct TasksProps {
    pub interview: MockInterview,
    pub progress: ProgressHandle,
}

#[partitura_component::component]
pub(super) fn Tasks(TasksProps { interview, progress }: &TasksProps) -> Html {
    let (context, made) = (use_run(Pace::Still), use_state(|| None::<MadePoints>));
    let Some(question) = interview
        .questions
        .get(interview.points.len())
        .and_then(|id| progress.bank.find(id))
    else {
        return challenge(&context, interview);
    };
    let (setter, made) = (made.setter(), *made);
    let on_change = Callback::from(move |made| setter.set(Some(made)));
    let (text, onclick) = match made {
        None => ("Reveal the answer", on_change.reform(|_| MadePoints::default())),
        Some(made) => {
            let (progress, id) = (progress.dispatcher(), question.id.clone());
            let note = changing(&context, move |one, ()| one.points.push(made));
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

fn challenge(context: &RunContext, MockInterview { challenge, design, .. }: &MockInterview) -> Html {
    let Some(scenario) = Scenario::built_in(challenge) else {
        return Html::default();
    };
    let href = board_address(challenge, design, PathId::Mock);
    let done = button("strong", "").on(changing(context, |one, _| one.stage = MockStage::FollowUp(0)));
    html! {
        <>
            { heading(&scenario.title) }
            <p>{ crate::lesson::text::prose(&scenario.summary, &scenario.glossary) }</p>
            <p class="practice-lead">
                { "Draw a design, and test it. Keep five minutes for the follow-ups about it." }
            </p>
            <p class="practice-buttons">
                if design.is_empty() {
                    <a class="strong" {href}>{ "Open the board" }</a>
                } else {
                    { done.text("My design is ready") }
                    <a class="quiet" {href}>{ "Change it" }</a>
                }
            </p>
        </>
    }
}
