//! The follow-ups about the candidate's design: an answer, its run, and what was right.

use super::{changing, report};
use crate::challenge::watch_design;
use crate::components::button::button;
use crate::context::library::{Loaded, use_loaded};
use crate::context::{Pace, RunContext, use_run};
use crate::practice::progress::ProgressHandle;
use crate::site::{heading, problem};
use crate::worker;
use partitura_design::judge::FollowUp;
use partitura_exam::{MockInterview, MockReport, MockRuns, MockStage};
use partitura_lesson::practice::PathId;
use std::rc::Rc;
use yew::prelude::*;
use yewdux::Store;

/// The last challenge and design with their runs. They stay while the candidate watches one.
#[derive(Default, PartialEq, Store)]
struct Played(Option<([String; 2], Rc<MockRuns>)>);

async fn runs_of(context: RunContext, design: [String; 2]) -> Result<Rc<MockRuns>, String> {
    let store = context.dispatch::<Played>();
    if let Some((_, runs)) = store.get().0.as_ref().filter(|(known, _)| *known == design) {
        return Ok(runs.clone());
    }
    let runs = Rc::new(worker::follow_up(design[0].clone(), design[1].clone()).await?);
    store.set(Played(Some((design, runs.clone()))));
    Ok(runs)
}

#[derive(PartialEq, Properties)]
pub(super) struct AfterTasksProps {
    pub interview: MockInterview,
    pub progress: ProgressHandle,
    /// Whether it is the interview of this browser, and not that of a link.
    pub is_own: bool,
}

/// Plays the design, and then shows a follow-up or the report.
#[partitura_component::component]
pub(super) fn AfterTasks(
    AfterTasksProps {
        interview,
        progress,
        is_own,
    }: &AfterTasksProps,
) -> Html {
    let context = use_run(Pace::Still);
    let (loading, design) = (context.clone(), [interview.challenge.clone(), interview.design.clone()]);
    match (
        use_loaded(true, move || runs_of(loading.clone(), design.clone())),
        interview.stage,
    ) {
        (Loaded::Waiting, _) => {
            html! { <p class="practice-lead" role="status">{ "The interviewer reads the design …" }</p> }
        }
        (Loaded::Failed(why, retry), _) => html! {
            <>
                { problem(why) }
                <p class="practice-buttons">
                    { button("strong", "").on(retry.reform(drop)).text("Try again") }
                    { is_own.then(|| report::new_interview(&context)) }
                </p>
            </>
        },
        (Loaded::Ready(runs), MockStage::FollowUp(place)) if place < runs.follow_ups.len() => {
            follow_up(&context, interview, &runs.follow_ups, place)
        }
        (Loaded::Ready(runs), _) => report::view(
            &context,
            interview,
            &MockReport::new(interview, &runs, &progress.bank),
            *is_own,
        ),
    }
}

fn follow_up(context: &RunContext, interview: &MockInterview, all: &[FollowUp], place: usize) -> Html {
    let FollowUp {
        question,
        choices,
        right,
        sentence,
        replay,
        ..
    } = &all[place];
    let (own, replay) = (interview.clone(), replay.clone());
    let watch =
        context.callback(move |context, ()| watch_design(context, &own.challenge, &own.design, &replay, PathId::Mock));
    let choice = |(choice, words): (usize, &String)| {
        let commit = changing(context, move |one, ()| one.choices.resize(place + 1, choice));
        html! { <li>{ button("answer", "").on(watch.reform(move |_| commit.emit(()))).text(words.clone()) }</li> }
    };
    let (next, text) = match place + 1 < all.len() {
        true => (MockStage::FollowUp(place + 1), "Next"),
        false => (MockStage::Report, "See the report"),
    };
    let given = interview.choices.get(place).and_then(|given| choices.get(*given));
    let wrong = given.filter(|given| **given != choices[*right]);
    html! {
        <>
            { heading(question) }
            if given.is_some() {
                <section class={classes!("verdict", if wrong.is_some() { "wrong" } else { "right" })} data-testid="verdict">
                    <h2>
                        { if wrong.is_some() { "The answer: " } else { "That is right: " } }{ &choices[*right] }{ "." }
                    </h2>
                    <p>
                        if let Some(given) = wrong { <strong>{ format!("You said “{given}”. ") }</strong> }{ sentence }
                    </p>
                </section>
                <p class="practice-buttons">
                    { button("strong", "").on(changing(context, move |one, _| one.stage = next)).text(text) }
                    { button("quiet", "").on(watch.reform(drop)).text("Watch it again") }
                </p>
            } else {
                <p class="practice-lead">{ "This is about your own design. Choose, and the simulator plays it." }</p>
                <ol class="answers">{ for choices.iter().enumerate().map(choice) }</ol>
            }
        </>
    }
}
