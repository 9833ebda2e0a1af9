//! The mock interview. Its rules are in `partitura_exam`.

mod clock;
mod follow_ups;
mod report;
mod tasks;

pub use clock::MockClock;

use super::progress::{ProgressHandle, random};
use crate::components::button::button;
use crate::context::{Keep, Kept, Pace, RunContext, use_run};
use crate::site::{heading, problem};
use follow_ups::AfterTasks;
use partitura_exam::{MockInterview, MockStage, unpack};
use partitura_lesson::practice::Level;
use yew::prelude::*;
use yewdux::use_store_value;

impl Keep for Option<MockInterview> {
    const KEY: &'static str = "partitura.mock";
}

/// A callback that changes the interview of this browser.
fn changing<E>(context: &RunContext, change: impl Fn(&mut MockInterview, E) + 'static) -> Callback<E> {
    context.callback(move |context, event| {
        context.keep(|kept: &mut Option<MockInterview>| _ = kept.as_mut().map(|one| change(one, event)));
    })
}

#[derive(PartialEq, Properties)]
pub struct MockPageProps {
    pub progress: ProgressHandle,
    /// The packed interview of a link to a report.
    pub shared: Option<String>,
}

#[partitura_component::component]
pub fn MockPage(MockPageProps { progress, shared }: &MockPageProps) -> Html {
    let (context, kept) = (use_run(Pace::Still), use_store_value::<Kept<Option<MockInterview>>>());
    let interview = match shared.as_deref().map(unpack) {
        Some(None) => {
            return html! { <main>{ problem("This link to a report is cut off, or a character is wrong.") }</main> };
        }
        Some(Some(interview)) => Some(MockInterview {
            stage: MockStage::Report,
            ..interview
        }),
        None => kept.0.clone(),
    };
    let Some(interview) = interview else {
        return start(&context, progress);
    };
    let (is_over, progress) = (interview.stage == MockStage::Report, progress.clone());
    let end = button("quiet", "").on(changing(&context, |one, _| one.stage = MockStage::Report));
    let place = match interview.stage {
        MockStage::FollowUp(place) => format!("Follow-up {}", place.saturating_add(1)),
        _ if interview.points.len() < interview.questions.len() => format!(
            "Question {} of {}",
            interview.points.len() + 1,
            interview.questions.len()
        ),
        _ => "The design".to_owned(),
    };
    let is_paused = interview.is_paused && !is_over;
    html! {
        <main class={if is_over { "mock-report" } else { "practice-card" }}>
            if !is_over {
                <div class="practice-about">
                    <p>{ format!("{place} · {}", interview.level.name()) }</p><MockClock />
                </div>
            }
            <div>
                if is_paused {
                    { heading("The interview is paused") }
                    { end.text("End it, and see the report") }
                } else if interview.stage == MockStage::Tasks {
                    <tasks::Tasks key={interview.points.len()} interview={interview.clone()} {progress} />
                } else {
                    <AfterTasks
                        key={shared.clone().unwrap_or_default()} {interview} {progress} is_own={shared.is_none()}
                    />
                }
            </div>
        </main>
    }
}

fn start(context: &RunContext, progress: &ProgressHandle) -> Html {
    let role = |level: Level| {
        let bank = progress.bank.clone();
        let begin = context.callback(move |context, _| {
            context.keep(|kept| *kept = Some(MockInterview::new(level, &bank, &mut random())));
        });
        button("strong", "").on(begin).text(level.title())
    };
    html! {
        <main>
            { heading("A mock interview of 30 minutes") }
            <p class="practice-lead">
                { "Answer four questions aloud. Then draw a design, and answer three follow-ups about it. " }
                { "A report says what was right, and which lessons to take. You can pause at any time." }
            </p>
            <h2>{ "Start it for this role" }</h2>
            <p class="practice-buttons">{ for Level::ALL.map(role) }</p>
        </main>
    }
}
