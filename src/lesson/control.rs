//! The interactive control of the open step, and the live outcome that replaces the step's text once the control is
//! used.

use super::text::prose;
use crate::components::button::button;
use crate::context::{Pace, PageState, RunContext, use_run};
use partitura_engine::base::KeyEncoding;
use partitura_engine::setup::MAX_KEY_BYTES;
use partitura_lesson::{Control, ControlKind, ControlValue};
use partitura_run::controls::intent::{ControlInput, Intent};
use partitura_run::playback::Playback;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// Renders the slider, choice, button or key field of the open step, or nothing if it has no control now.
#[partitura_component::component]
pub fn StepControl() -> Html {
    let context = use_run(Pace::Controls);
    let page = context.read();
    let playback = &page.playback;
    let Some(control) = playback.control() else {
        return Html::default();
    };
    let chosen = playback.control_value();
    let on_input = context.on_intent().reform(Intent::Control);
    let handle = match &control.kind {
        ControlKind::Slider(values) => slider(&control.name, values, chosen, &on_input),
        ControlKind::Choice(values) => choice(&control.name, values, chosen, &on_input),
        ControlKind::Button(_) => button("control-button", "control-button")
            .on(on_input.reform(|_| ControlInput::Press))
            .text(control.name.clone()),
        ControlKind::Key(_) => key_field(&control.name, &page, &context),
    };
    let glossary = &playback.run().scenario().glossary;
    html! {
        <section class="control" key={playback.step_number()} aria-label="Try it" data-screen-only="" data-testid="control">
            <div class="control-handle">{ handle }</div>
            if let Some(hint) = &control.hint { <p class="control-hint">{ prose(hint, glossary) }</p> }
        </section>
    }
}

/// Renders a slider whose positions are the indexes of `values`. The CSS variable `--at` fills its track up to the
/// thumb.
fn slider(name: &str, values: &[ControlValue], chosen: Option<usize>, on_input: &Callback<ControlInput>) -> Html {
    let position = chosen.unwrap_or(0);
    let last = values.len() - 1;
    let label = chosen.map_or("–", |index| &values[index].label);
    let oninput = on_input.reform(|event: InputEvent| {
        ControlInput::Value(event.target_unchecked_into::<HtmlInputElement>().value_as_number() as usize)
    });
    html! {
        <>
            <p class="control-name" aria-hidden="true">{ name }<b data-testid="control-value">{ label }</b></p>
            <input
                type="range"
                min="0"
                max={last.to_string()}
                value={position.to_string()}
                style={format!("--at: {}%", position * 100 / last)}
                aria-label={name.to_owned()}
                aria-valuetext={label.to_owned()}
                data-testid="control-slider"
                {oninput}
            />
        </>
    }
}

/// Renders a button for each of the `values` of a control, with the `chosen` one pressed.
fn choice(name: &str, values: &[ControlValue], chosen: Option<usize>, on_input: &Callback<ControlInput>) -> Html {
    let option = |(index, value): (usize, &ControlValue)| {
        button("", format!("control-choice-{}", index + 1))
            .pressed(chosen == Some(index))
            .on(on_input.reform(move |_| ControlInput::Value(index)))
            .text(value.label.clone())
    };
    html! {
        <>
            <p class="control-name" aria-hidden="true">{ name }</p>
            <div class="control-options" role="group" aria-label={name.to_owned()}>
                { for values.iter().enumerate().map(option) }
            </div>
        </>
    }
}

/// Renders the field for a record key. While the user types, the picture previews where the key would go. Only sending
/// a record changes the run.
fn key_field(name: &str, page: &PageState, context: &RunContext) -> Html {
    let (key, _encoding) = page.layout.key.clone().unwrap_or_default();
    let oninput = context.on_change(|page, event: InputEvent| {
        let typed = event.target_unchecked_into::<HtmlInputElement>().value();
        page.layout.key = (!typed.is_empty()).then_some((typed, KeyEncoding::Text));
        // The address bar follows the key, but throttled as during a drag, because keystrokes come quickly.
        page.is_touched = true;
        page.is_dragged = true;
    });
    let onsubmit = context.on_change(|page, event: SubmitEvent| {
        event.prevent_default();
        if let Some((key, _)) = page.layout.key.clone() {
            page.execute(Intent::Control(ControlInput::Send(key)));
        }
    });
    html! {
        <>
            <p class="control-name" aria-hidden="true">{ name }</p>
            <form class="control-key" {onsubmit}>
                <input
                    class="field"
                    autocomplete="off"
                    autocapitalize="off"
                    autocorrect="off"
                    spellcheck="false"
                    enterkeyhint="send"
                    maxlength={MAX_KEY_BYTES.to_string()}
                    aria-label={name.to_owned()}
                    data-testid="control-key"
                    value={key.clone()}
                    {oninput}
                />
                <button type="submit" class="control-button" disabled={key.is_empty()} data-testid="control-send">
                    { "Send" }
                </button>
            </form>
        </>
    }
}

/// Renders the outcome of the last use of the step's control, or a prompt to wait for it. If the control defines no
/// outcomes, says what the user did. Returns `None` before the control is used.
pub fn outcome(playback: &Playback) -> Option<Html> {
    let control = playback.control_use().and(playback.control())?;
    Some(match playback.control_outcomes().first() {
        Some(outcome) => prose(&outcome.text, &playback.run().scenario().glossary),
        None if control.outcomes.is_empty() => describe_action(control, playback),
        None => html! { "Watch the picture …" },
    })
}

/// Describes what the reader did with the control, as a sentence.
fn describe_action(control: &Control, playback: &Playback) -> Html {
    let value = playback.control_value().and_then(|index| control.values().get(index));
    match (&control.kind, value) {
        (ControlKind::Key(_), _) => html! { "You sent a record with your own key." },
        (_, Some(value)) => html! { <>{ &control.name }{ ": " }{ &value.label }</> },
        (_, None) => html! { { format!("You pressed “{}”.", control.name) } },
    }
}

/// Renders the outcome of the control instead of the step's title and text, which may be false after a change. Returns
/// `None` before the control is used.
pub fn live_text(playback: &Playback, on_intent: &Callback<Intent>) -> Option<Html> {
    let outcome = outcome(playback)?;
    let control = playback.control()?;
    Some(html! {
        <div class="control-live" data-testid="control-live">
            <h2 data-testid="control-outcome">{ outcome }</h2>
            if !control.outcomes.is_empty() { <p>{ describe_action(control, playback) }</p> }
            { back_to_lesson_button("quiet", on_intent) }
        </div>
    })
}

pub fn back_to_lesson_button(class: &'static str, on_intent: &Callback<Intent>) -> Html {
    let back = button(class, "back-to-story").screen_only();
    back.on(on_intent.reform(|_| Intent::BackToLesson))
        .text("Back to the lesson")
}
