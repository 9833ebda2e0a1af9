//! The playback controls: restart, play, step, speed, and the clock of the run.

use super::button::button;
use super::icon::{Icon, icon_svg};
use partitura_lesson::Speed;
use partitura_run::controls::intent::Intent;
use partitura_run::playback::Playback;
use partitura_run::time::speed;
use web_sys::HtmlInputElement;
use yew::{Callback, Html, InputEvent, NodeRef, TargetCast, html};

/// The frame loop writes the virtual time into these nodes.
#[derive(Default, Clone, PartialEq, yewdux::Store)]
pub struct ClockNodes {
    /// The node that shows the time to the millisecond.
    pub moment: NodeRef,
    pub micros: NodeRef,
}

/// Renders the playback controls. The clock is left empty, because the frame loop writes into it through `clock`.
pub fn view(playback: &Playback, clock: &ClockNodes, on_intent: &Callback<Intent>) -> Html {
    let restart = button("ghost square", "restart")
        .title("Back to 00:00")
        .label("Restart: back to 00:00");
    let step = button("ghost square", "step")
        .title("Next event (.)")
        .label("Next event");
    let step = step.disabled(playback.seek().is_some());
    let back = button("ghost square", "step-back")
        .title("Previous event (,)")
        .label("Previous event");
    html! {
        <div class="transport" role="group" aria-label="Playback">
            { restart.on(on_intent.reform(|_| Intent::Restart)).icon(Icon::Restart) }
            { back.on(on_intent.reform(|_| Intent::StepBack)).icon(Icon::StepBack) }
            { play(playback.is_playing(), on_intent) }
            { step.on(on_intent.reform(|_| Intent::StepEvent)).icon(Icon::Step) }
            { speed_slider(playback.speed(), on_intent) }
            // An update in each frame floods a screen reader. The timeline's slider tells it the time.
            <p class="clock mono" aria-hidden="true" title="Virtual time of the run">
                <span data-testid="clock" ref={clock.moment.clone()}></span>
                <small ref={clock.micros.clone()}></small>
            </p>
        </div>
    }
}

/// Renders the button that plays or pauses the run.
pub fn play(playing: bool, on_intent: &Callback<Intent>) -> Html {
    let (icon, label) = if playing {
        (Icon::Pause, "Pause (space)")
    } else {
        (Icon::Play, "Play (space)")
    };
    html! {
        <button
            type="button"
            class="play"
            title={label}
            aria-label={label}
            data-testid="play"
            data-playing={playing.to_string()}
            onclick={on_intent.reform(|_| Intent::TogglePlay)}
        >
            { icon_svg(icon) }
        </button>
    }
}

/// The stops of the speed slider that have a label below them.
const LABELLED_STOPS: [usize; 5] = [0, 3, 6, 9, 13];

/// Renders the speed slider, set to `now`. Each notch is one of the available speeds, and some have a clickable label.
fn speed_slider(now: Speed, on_intent: &Callback<Intent>) -> Html {
    let last = speed::LAST;
    let on_input = on_intent.reform(|event: InputEvent| {
        let notch = event.target_unchecked_into::<HtmlInputElement>().value_as_number();
        // Casting a float to `usize` saturates, so a negative number or NaN becomes 0.
        Intent::Speed(speed::at_notch(notch as usize))
    });
    let notch = speed::notch(now);
    let label = |stop: usize| {
        let on_click = on_intent.reform(move |_| Intent::Speed(speed::at_notch(stop)));
        let position = format!("left: {:.2}%", stop as f64 * 100.0 / last as f64);
        let class = if stop == notch { "stop on" } else { "stop" };
        html! { <span {class} style={position} onclick={on_click}>{ speed::at_notch(stop).to_string() }</span> }
    };
    html! {
        <div class="speed">
            <span class="speed-value mono" aria-hidden="true">{ now.to_string() }</span>
            <div class="speed-scale">
                <input
                    type="range"
                    min="0"
                    max={last.to_string()}
                    step="1"
                    value={notch.to_string()}
                    data-testid="speed"
                    aria-label="Speed"
                    aria-valuetext={speed::spoken(now)}
                    title="Speed (↑ faster, ↓ slower)"
                    style={format!("--at: {:.2}%", notch as f64 * 100.0 / last as f64)}
                    oninput={on_input}
                />
                <div class="speed-stops" aria-hidden="true">{ for LABELLED_STOPS.into_iter().map(label) }</div>
            </div>
        </div>
    }
}
