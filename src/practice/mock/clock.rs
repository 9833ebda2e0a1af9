//! The countdown of the mock interview, with its pause button. On the design board, it also saves the candidate's
//! design.

use super::changing;
use crate::challenge::note_on_board;
use crate::challenge::use_design_on;
use crate::components::button::button;
use crate::context::{Kept, Pace, use_run};
use crate::practice::timer::Countdown;
use partitura_exam::MockInterview;
use partitura_lesson::practice::PathId;
use yew::prelude::*;
use yewdux::use_store_value;

/// The countdown of the mock interview, with its pause button. On the design board, it also saves each change of the
/// design in the stored interview.
#[partitura_component::component]
pub fn MockClock() -> Html {
    let context = use_run(Pace::Still);
    let kept = use_store_value::<Kept<Option<MockInterview>>>();
    use_design_on(PathId::Mock, |context, _, file| {
        note_on_board(context, |interview| interview.design = file);
    });
    let on_tick = changing(&context, |interview, ms| {
        if !interview.is_paused {
            interview.used_ms = interview.used_ms.saturating_add(ms);
        }
    });
    let pause = button("mock-pause", "").on(changing(&context, |interview, _| interview.is_paused ^= true));
    html! {
        if let Some(interview) = kept.0.as_ref().filter(|interview| !interview.is_over()) {
            { pause.text(if interview.is_paused { "Continue" } else { "Pause" }) }
            <Countdown seconds={MockInterview::SECONDS} used_seconds={interview.used_ms / 1_000} {on_tick} />
        }
    }
}
