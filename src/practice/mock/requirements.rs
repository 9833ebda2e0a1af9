//! The requirements stage of the mock interview: a short task, and the candidate's clarifying questions.

use super::changing;
use crate::components::button::button;
use crate::site::heading;
use partitura_exam::{Clarification, MockInterview, MockStage, title_of};
use partitura_format::counted;
use partitura_lesson::challenge::Challenge;
use yew::prelude::*;

/// Renders the first stage of the mock interview, in which the candidate may ask a limited number of questions about
/// the requirements.
pub(super) fn view(interview: &MockInterview, challenge: &Challenge) -> Html {
    let left = Clarification::MAX_ASKED.saturating_sub(interview.clarifications.len());
    let row = |question: Clarification| {
        let is_asked = interview.clarifications.contains(&question);
        let ask = button("answer", "")
            .pressed(is_asked)
            .disabled(!is_asked && left == 0)
            .on(changing(move |interview, _| interview.ask(question)));
        html! {
            <li>
                { ask.text(question.question(challenge)) }
                <div aria-live="polite">
                    if is_asked { <p>{ question.answer(challenge) }</p> }
                </div>
            </li>
        }
    };
    let next = button("strong", "").on(changing(|interview, _| interview.stage = MockStage::Estimate));
    html! {
        <>
            { heading(title_of(&interview.challenge)) }
            <p>{ &challenge.interviewer.opening }</p>
            <p class="practice-lead">
                { "An interviewer tells you the requirements only if you ask. Choose the questions that can change your design." }
            </p>
            <ol class="answers clarifications">{ for Clarification::ALL.map(row) }</ol>
            <div class="practice-buttons practice-grade">
                <p data-testid="questions-left">{ format!("{} left", counted(left as u64, "question")) }</p>
                { next.text("I know enough") }
            </div>
        </>
    }
}
