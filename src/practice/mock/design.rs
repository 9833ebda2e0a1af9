//! The way to the board, and what the interview and the board tell each other.

use super::changing;
use crate::challenge::board_address;
use crate::components::button::button;
use crate::context::{Kept, RunContext};
use crate::site::heading;
use partitura_exam::{Clarification, MockInterview, MockStage, title_of};
use partitura_lesson::practice::PathId;
use yew::prelude::*;
use yewdux::use_selector;

pub(super) fn view(context: &RunContext, interview: &MockInterview) -> Html {
    let href = board_address(&interview.challenge, &interview.design, PathId::Mock);
    let done = button("strong", "").on(changing(context, |one, _| one.stage = MockStage::FollowUp(0)));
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

/// What the candidate has asked, while the open board is that of the interview and has not been tested. The board then
/// shows only the demands that these questions have uncovered.
#[hook]
pub fn use_clarifications(context: &RunContext) -> Option<Vec<Clarification>> {
    // The clock changes the interview each second, and the board need not follow that.
    let untested = use_selector(|kept: &Kept<Option<MockInterview>>| {
        let interview = kept
            .0
            .as_ref()
            .filter(|one| one.stage == MockStage::Design && one.tests == 0)?;
        Some((interview.challenge.clone(), interview.clarifications.clone()))
    });
    let page = context.read();
    let (challenge, asked) = (*untested).clone()?;
    (page.is_interview() && page.playback.run().scenario().id == challenge).then_some(asked)
}

/// Changes the interview, if the open board is the one on which its candidate draws.
pub fn note_on_board(context: &RunContext, change: impl FnOnce(&mut MockInterview)) {
    let page = context.read();
    let challenge = page.is_interview().then(|| page.playback.run().scenario().id.clone());
    drop(page);
    context.keep(|kept: &mut Option<MockInterview>| {
        let is_drawing =
            |one: &&mut MockInterview| one.stage == MockStage::Design && Some(&one.challenge) == challenge.as_ref();
        if let Some(interview) = kept.as_mut().filter(is_drawing) {
            change(interview);
        }
    });
}
