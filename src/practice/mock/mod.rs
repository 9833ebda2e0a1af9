//! The mock interview. Its rules are in `partitura_exam`.

mod clock;
mod design;
mod diagram;
mod estimate;
mod follow_ups;
mod questions;
mod report;
mod requirements;

pub use clock::MockClock;

use super::on_call::OnCall;
use super::progress::{ProgressHandle, random};
use crate::components::button::button;
use crate::site::{heading, problem};
use crate::store::{self, use_stored};
use estimate::EstimateCard;
use follow_ups::AfterDesign;
use partitura_exam::{Estimate, LagCause, MockInterview, MockStage, ReportLinkError};
use partitura_lesson::Scenario;
use partitura_lesson::practice::Level;
use questions::ClosingQuestion;
use yew::prelude::*;

/// Returns a callback that applies `change` to the mock interview stored in this browser.
fn changing<E>(change: impl Fn(&mut MockInterview, E) + 'static) -> Callback<E> {
    Callback::from(move |event| {
        store::change(|stored: &mut Option<MockInterview>| {
            if let Some(interview) = stored {
                change(interview, event);
            }
        });
    })
}

#[derive(PartialEq, Properties)]
pub struct MockPageProps {
    pub progress: ProgressHandle,
    /// The encoded interview, if the URL is a link to a shared report.
    pub shared: Option<String>,
}

/// Renders the current stage of the interview that this browser has stored. With `shared`, a packed interview from a
/// link, renders that one's report instead.
#[partitura_component::component]
pub fn MockPage(MockPageProps { progress, shared }: &MockPageProps) -> Html {
    let stored = use_stored::<Option<MockInterview>>();
    let interview = match shared.as_deref().map(MockInterview::from_report_link) {
        Some(Ok(interview)) => Some(interview),
        Some(Err(error)) => {
            let text = match error {
                ReportLinkError::Damaged => "This link to a report is cut off, or a character is wrong.",
                ReportLinkError::Newer => "This report is from a newer version of Partitura. Reload the page.",
            };
            return html! { <main>{ problem(text) }</main> };
        }
        None => (*stored).clone(),
    };
    let Some(interview) = interview else {
        return start(progress);
    };
    let Some(challenge) = Scenario::built_in(&interview.challenge).and_then(|scenario| scenario.challenge) else {
        let new = shared.is_none().then(report::new_interview);
        return html! { <main>{ problem("This interview has a challenge that this version does not know.") }{ new }</main> };
    };
    let is_over = interview.is_over();
    let progress = progress.clone();
    let stage_name = match interview.stage {
        MockStage::Requirements => "Requirements".to_owned(),
        MockStage::Estimate => "Estimate".to_owned(),
        MockStage::Design => "Design".to_owned(),
        MockStage::FollowUp(index) => format!("Follow-up {}", index.saturating_add(1)),
        MockStage::Incident => "On call".to_owned(),
        // `points` has an entry for each closing question that is answered.
        MockStage::Questions | MockStage::Report => format!("Closing question {}", interview.points.len() + 1),
    };
    let head = html! {
        <div class="practice-about"><p>{ format!("{stage_name} · {}", interview.level.name()) }</p><MockClock /></div>
    };
    let body = match interview.stage {
        _ if is_over => html! {
            <AfterDesign key={shared.clone().unwrap_or_default()} {interview} {progress} is_own={shared.is_none()} />
        },
        _ if interview.is_paused => paused(),
        MockStage::Requirements => requirements::view(&interview, &challenge),
        MockStage::Estimate => html! {
            if let Some(estimate) = Estimate::of(&interview) { <EstimateCard {estimate} given={interview.estimate} /> }
        },
        MockStage::Design => design::view(&interview),
        MockStage::Incident => incident(&interview),
        MockStage::Questions => {
            html! { <ClosingQuestion key={interview.points.len()} interview={interview.clone()} {progress} /> }
        }
        MockStage::FollowUp(_) | MockStage::Report => html! { <AfterDesign {interview} {progress} is_own=true /> },
    };
    html! {
        <main class={if is_over { "mock-report" } else { "practice-card" }}>
            if !is_over { { head } }
            <div>{ body }</div>
        </main>
    }
}

fn paused() -> Html {
    let resume = button("strong", "").on(changing(|interview, _| interview.is_paused = false));
    let end = changing(|interview, ()| interview.stage = MockStage::Report);
    let end = button("quiet", "").on(Callback::from(move |_| {
        if crate::browser::confirm("End the interview now? You cannot resume it afterwards.") {
            end.emit(());
        }
    }));
    html! {
        <>
            { heading("The interview is paused") }
            <p class="practice-buttons">{ resume.text("Resume the interview") }{ end.text("End it, and see the report") }</p>
        </>
    }
}

fn incident(interview: &MockInterview) -> Html {
    let named = interview.named_cause.as_deref().and_then(LagCause::from_id);
    let on_name = changing(|interview, [named, _]: [LagCause; 2]| {
        interview.named_cause = Some(named.row().id.to_owned());
    });
    let on_outcome = changing(|interview, outcome| interview.note_fix(&outcome));
    let next = button("strong", "").on(changing(|interview, _| interview.stage = MockStage::Questions));
    let seed = interview.incident.unwrap_or_default();
    let is_revealed = interview.first_fix.is_some();
    html! { <OnCall {seed} {named} {is_revealed} {on_name} {on_outcome} next={next.text("Next")} /> }
}

/// Renders the introduction to the mock interview, with a button for each level that starts one.
fn start(progress: &ProgressHandle) -> Html {
    let role = |level: Level| {
        let bank = progress.bank.clone();
        let begin = Callback::from(move |_| {
            // Another tab may have started one a moment ago.
            store::change(|stored: &mut Option<MockInterview>| {
                stored.get_or_insert_with(|| MockInterview::new(level, &bank, &mut random()));
            });
        });
        button("strong", "").on(begin).text(level.title())
    };
    html! {
        <main>
            { heading("A mock interview of 30 minutes") }
            <p class="practice-lead">
                { "It runs like a real system-design interview. You ask for the requirements, make an estimate, draw a " }
                { "design, answer follow-ups, and handle an alert. The report says which level you showed. You can pause at any time." }
            </p>
            <h2>{ "Start it for this role" }</h2>
            <p class="practice-buttons">{ for Level::ALL.map(role) }</p>
            { report::rubric() }
        </main>
    }
}
