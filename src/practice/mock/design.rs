//! The design stage of the mock interview, which links to the design board.

use super::changing;
use crate::challenge::board_address;
use crate::components::button::button;
use crate::site::heading;
use partitura_exam::{MockInterview, MockStage, title_of};
use partitura_lesson::practice::PathId;
use yew::prelude::*;

/// Renders the design stage of the mock interview: a link to the board, and a way on once there is a design.
pub(super) fn view(interview: &MockInterview) -> Html {
    let href = board_address(&interview.challenge, &interview.design, PathId::Mock);
    let done = button("strong", "").on(changing(|interview, _| {
        interview.stage = MockStage::FollowUp(0);
    }));
    html! {
        <>
            { heading(title_of(&interview.challenge)) }
            <p>{ "Draw your design, and think it through before you test it." }</p>
            <p class="practice-lead">
                { "The report counts your first test, and each hint that you open. Keep ten minutes for the follow-ups." }
            </p>
            <p class="practice-buttons">
                if interview.design.is_empty() {
                    <a class="strong" {href}>{ "Open the board" }</a>
                } else {
                    { done.text("My design is ready") }
                    <a class="quiet" {href}>{ "Change it" }</a>
                }
            </p>
        </>
    }
}
