//! The countdown of the mock interview, with its pause button.

use super::changing;
use crate::components::button::button;
use crate::components::dialog::Dialog;
use crate::context::{Pace, use_run};
use crate::practice::timer::Countdown;
use crate::store::use_stored;
use partitura_exam::MockInterview;
use yew::prelude::*;

/// The countdown of the mock interview, with its pause button. During a pause, a dialog locks the design board.
#[partitura_component::component]
pub fn MockClock() -> Html {
    let is_on_board = use_run(Pace::Still).read().is_interview();
    let stored = use_stored::<Option<MockInterview>>();
    let on_close = changing(|interview, ()| interview.is_paused = false);
    let on_tick = changing(|interview, ms| {
        if !interview.is_paused {
            interview.used_ms = interview.used_ms.saturating_add(ms);
        }
    });
    let pause = button("mock-pause", "").on(changing(|interview, _| interview.is_paused ^= true));
    html! {
        if let Some(interview) = (*stored).as_ref().filter(|interview| !interview.is_over()) {
            { pause.text(if interview.is_paused { "Continue" } else { "Pause" }) }
            <Countdown seconds={MockInterview::SECONDS} used_seconds={interview.used_ms / 1_000} {on_tick} />
            if is_on_board && interview.is_paused {
                <Dialog title="The interview is paused" closing="Continue" ignores_backdrop=true {on_close}>
                    <p>{ "The clock is stopped, and the board is locked." }</p>
                </Dialog>
            }
        }
    }
}
