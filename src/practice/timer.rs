//! The timer of a question.

use crate::browser::now_ms;
use gloo::events::EventListener;
use gloo::timers::callback::Interval;
use gloo::utils::document;
use partitura_format::clock_s;
use std::cell::Cell;
use std::rc::Rc;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct CountdownProps {
    pub seconds: u64,
    pub used_seconds: u64,
    /// Called once a second with the elapsed milliseconds. Only the callback from the first render is used.
    pub on_tick: Callback<u64>,
}

/// Counts down while the page is visible. Does not reveal the answer at zero, so that the user can finish a sentence.
#[partitura_component::component]
pub fn Countdown(props: &CountdownProps) -> Html {
    let on_tick = props.on_tick.clone();
    use_effect_with((), move |()| {
        let last_ms = Rc::new(Cell::new(now_ms()));
        // Restart the measurement when the page is shown again, so that the time in which it was hidden does not count.
        let shown_ms = last_ms.clone();
        let listener = EventListener::new(&document(), "visibilitychange", move |_| shown_ms.set(now_ms()));
        let ticking = Interval::new(1_000, move || {
            let now = now_ms();
            let passed_ms = now - last_ms.replace(now);
            if !document().hidden() {
                on_tick.emit(passed_ms.round() as u64);
            }
        });
        move || drop((listener, ticking))
    });
    let left = props.seconds.saturating_sub(props.used_seconds);
    html! {
        <>
            <p class="practice-timer">
                <span role="status">if left == 0 { { "Time is up" } }</span>
                <b role="timer" aria-label="Time left">{ clock_s(left * 1_000_000) }</b>
            </p>
            <progress max={props.seconds.to_string()} value={left.to_string()} aria-hidden="true" />
        </>
    }
}
