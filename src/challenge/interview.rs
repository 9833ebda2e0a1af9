//! Connects a mock interview to the design board of its challenge.

use crate::context::RunContext;
use crate::store::{self, use_stored_part};
use partitura_exam::{Clarification, MockInterview, MockStage};
use yew::prelude::*;

/// Returns the clarifying questions that the candidate has asked. `None` unless the open board is that of the interview
/// and has not been tested yet. The board then shows only the requirements that these questions have uncovered.
#[hook]
pub fn use_clarifications(context: &RunContext) -> Option<Vec<Clarification>> {
    // The clock changes the interview each second, and the board need not render again for that.
    let untested = use_stored_part(|stored: Option<MockInterview>| {
        let interview = stored.filter(|interview| interview.stage == MockStage::Design && interview.tests == 0)?;
        Some((interview.challenge, interview.clarifications))
    });
    let page = context.read();
    let (challenge, asked) = (*untested).clone()?;
    (page.is_interview() && page.playback.run().scenario().id == challenge).then_some(asked)
}

/// Applies `change` to the mock interview, if it is in its design stage and the open board is its board.
pub fn note_on_board(context: &RunContext, change: impl FnOnce(&mut MockInterview)) {
    let page = context.read();
    let challenge = page.is_interview().then(|| page.playback.run().scenario().id.clone());
    drop(page);
    store::change(|stored: &mut Option<MockInterview>| {
        let is_drawing = |interview: &&mut MockInterview| {
            interview.stage == MockStage::Design && Some(&interview.challenge) == challenge.as_ref()
        };
        if let Some(interview) = stored.as_mut().filter(is_drawing) {
            change(interview);
        }
    });
}
