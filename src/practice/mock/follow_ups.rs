//! The follow-up questions about the candidate's design. The correct answer is shown after each.

use super::diagram::Diagram;
use super::{changing, report};
use crate::challenge::watch_design;
use crate::components::button::button;
use crate::context::library::{Loaded, use_loaded};
use crate::context::{Pace, RunContext, use_run};
use crate::practice::progress::ProgressHandle;
use crate::site::{heading, problem};
use crate::worker;
use partitura_exam::{MockInterview, MockReport, MockRuns, MockStage, MockSubmission, plan_of};
use partitura_judge::FollowUp;
use partitura_lesson::practice::PathId;
use std::rc::Rc;
use yew::prelude::*;
use yewdux::Store;

/// A cache of the last submission and its simulated runs, kept while the candidate watches one of them.
#[derive(Default, PartialEq, Store)]
struct CachedRuns(Option<(MockSubmission, Rc<MockRuns>)>);

async fn runs_of(context: RunContext, design: MockSubmission) -> Result<Rc<MockRuns>, String> {
    let store = context.dispatch::<CachedRuns>();
    if let Some((_, runs)) = store.get().0.as_ref().filter(|(known, _)| *known == design) {
        return Ok(runs.clone());
    }
    let runs = Rc::new(worker::follow_up(design.clone()).await?);
    store.set(CachedRuns(Some((design, runs.clone()))));
    Ok(runs)
}

#[derive(PartialEq, Properties)]
pub(super) struct AfterDesignProps {
    pub interview: MockInterview,
    pub progress: ProgressHandle,
    /// Whether the interview is the user's own, rather than one opened from a shared link.
    pub is_own: bool,
}

/// Simulates the candidate's design, and then shows a follow-up question or the report. `is_own` is false for an
/// interview that was opened from a shared link.
#[partitura_component::component]
pub(super) fn AfterDesign(
    AfterDesignProps {
        interview,
        progress,
        is_own,
    }: &AfterDesignProps,
) -> Html {
    let context = use_run(Pace::Still);
    let loading = context.clone();
    let design = MockSubmission::new(interview);
    // The simulation starts as soon as this is mounted.
    let is_needed = true;
    let runs = use_loaded(is_needed, move || runs_of(loading.clone(), design.clone()));
    match (runs, interview.stage) {
        (Loaded::Waiting, _) => {
            html! { <p class="practice-lead" role="status">{ "The interviewer reads the design …" }</p> }
        }
        (Loaded::Failed(why, retry), _) => html! {
            <>
                { problem(why) }
                <p class="practice-buttons">
                    { button("strong", "").on(retry.reform(drop)).text("Try again") }
                    { is_own.then(report::new_interview) }
                </p>
            </>
        },
        (Loaded::Ready(runs), MockStage::FollowUp(index)) if index < runs.follow_ups.len() && !interview.is_over() => {
            follow_up(&context, interview, &runs.follow_ups, index)
        }
        (Loaded::Ready(runs), _) => MockReport::new(interview, &runs, &progress.bank)
            .map_or_default(|report| report::view(interview, &runs, &report, *is_own)),
    }
}

/// Renders the follow-up question at `index` with its choices, or the right answer once the candidate has chosen.
fn follow_up(context: &RunContext, interview: &MockInterview, all: &[FollowUp], index: usize) -> Html {
    let FollowUp {
        question,
        facts,
        reminders,
        choices,
        right,
        explanation,
        replay,
        ..
    } = &all[index];
    let watch = replay.clone().map(|replay| {
        let own = interview.clone();
        context.callback(move |context, _| {
            let design = plan_of(&own.challenge, &own.design);
            watch_design(context, design, &replay, PathId::Mock);
        })
    });
    let choice = |(choice, label): (usize, &String)| {
        let commit = changing(move |interview, event: MouseEvent| {
            // The second half of a double click on Next must not count as an answer.
            if event.detail() <= 1 {
                // There is one entry for each answered question, so this appends the choice. Unlike `push`, it adds
                // nothing if this question is already answered.
                interview.choices.resize(index + 1, choice);
            }
        });
        html! { <li>{ button("answer", "").on(commit).text(label.clone()) }</li> }
    };
    let next = if index + 1 < all.len() {
        MockStage::FollowUp(index + 1)
    } else if interview.incident.is_some() {
        MockStage::Incident
    } else {
        MockStage::Questions
    };
    let on_next = changing(move |interview, _| interview.stage = next);
    let given = interview.choices.get(index).and_then(|given| choices.get(*given));
    let wrong = given.filter(|given| **given != choices[*right]);
    html! {
        <>
            { heading(question) }
            if !facts.is_empty() { <ul class="practice-bullets mock-facts">for fact in facts { <li>{ fact }</li> }</ul> }
            <div aria-live="polite">
                if given.is_some() {
                    <section class={classes!("verdict", if wrong.is_some() { "wrong" } else { "right" })} data-testid="verdict">
                        <h2>
                            { if wrong.is_some() { "The answer: " } else { "That is right: " } }{ &choices[*right] }{ "." }
                        </h2>
                        <p>
                            if let Some(given) = wrong { <strong>{ format!("You said “{given}”. ") }</strong> }{ explanation }
                        </p>
                    </section>
                    <p class="practice-buttons">
                        { button("strong", "").on(on_next).text("Next") }
                        { watch.map(|watch| button("quiet", "").on(watch).text("Watch the run")) }
                    </p>
                } else {
                    <ol class="answers">{ for choices.iter().enumerate().map(choice) }</ol>
                }
            </div>
            if !reminders.is_empty() {
                <details key={index}>
                    <summary>{ "Look up your design and the task" }</summary>
                    <ul class="practice-bullets mock-facts">for reminder in reminders { <li>{ reminder }</li> }</ul>
                </details>
            }
            <Diagram challenge={interview.challenge.clone()} design={interview.design.clone()} />
        </>
    }
}
