//! A value between two buttons. Quick presses are one change of the run.

use super::fields::NameField;
use crate::components::button::button;
use gloo::events::{EventListener, EventListenerOptions};
use gloo::timers::callback::Timeout;
use partitura_run::controls::intent::Intent;
use partitura_scene::stage::Step;
use wasm_bindgen::JsCast;
use web_sys::Node;
use yew::prelude::*;

/// The time for which a press waits for the next, in milliseconds.
const QUICK_MS: u32 = 500;

#[derive(Properties, PartialEq)]
pub(super) struct StepperProps {
    pub(super) id: AttrValue,
    pub(super) label: AttrValue,
    pub(super) hint_id: Option<AttrValue>,
    pub(super) value: AttrValue,
    pub(super) less: Vec<Step>,
    pub(super) more: Vec<Step>,
    pub(super) on_intent: Callback<Intent>,
    /// With this, the value can be typed, too.
    pub(super) on_type: Option<Callback<String>>,
}

impl StepperProps {
    /// The step that lies this many presses above the value, or below it.
    fn step(&self, presses: isize) -> Option<&Step> {
        let steps = if presses < 0 { &self.less } else { &self.more };
        steps.get(presses.unsigned_abs().checked_sub(1)?)
    }
}

#[partitura_component::component]
pub(super) fn Stepper(props: &StepperProps) -> Html {
    let StepperProps { id, label, .. } = props;
    let presses = use_state_eq(|| 0_isize);
    let group = use_node_ref();
    let chosen = props.step(*presses);
    use_effect_with(chosen.cloned(), {
        let (presses, group, on_intent) = (presses.setter(), group.clone(), props.on_intent.clone());
        move |chosen| {
            let waiting = chosen.clone().map(|(_, intent)| {
                wait_for_last_press(
                    group,
                    on_intent.reform(move |()| {
                        presses.set(0);
                        intent.clone()
                    }),
                )
            });
            move || drop(waiting)
        }
    });

    let step = |word: &str, sign: &'static str, by: isize| {
        let (presses, next) = (presses.clone(), *presses + by);
        let is_possible = next == 0 || props.step(next).is_some();
        let button = button("quiet square", format!("{id}-{word}")).label(format!("{label}: {word}"));
        button
            .unavailable(!is_possible)
            .on(Callback::from(move |_| presses.set(next)))
            .text(sign)
    };
    let value = chosen.map_or(props.value.clone(), |(text, _)| text.clone().into());
    html! {
        <div class="stepper" role="group" aria-label={label} aria-describedby={props.hint_id.clone()} aria-busy={chosen.map(|_| "true")} ref={group}>
            { step("less", "−", -1) }
            if let Some(on_set) = props.on_type.clone() {
                <NameField {id} {label} {value} {on_set} />
            } else {
                <output data-testid={id}>{ value }</output>
            }
            { step("more", "+", 1) }
        </div>
    }
}

/// Calls `apply` after a pause, or just before the user does anything else. Dropping the result cancels that.
fn wait_for_last_press(stepper: NodeRef, apply: Callback<()>) -> (Timeout, [EventListener; 2]) {
    let is_elsewhere = move |event: &Event| {
        let target = event.target().and_then(|target| target.dyn_into::<Node>().ok());
        let is_inside = stepper.get().is_some_and(|stepper| stepper.contains(target.as_ref()));
        let key = event.dyn_ref::<KeyboardEvent>().map(KeyboardEvent::key);
        !is_inside || key.is_some_and(|key| key != "Enter" && key != " ")
    };
    let listeners = ["pointerdown", "keydown"].map(|name| {
        let (apply, is_elsewhere) = (apply.clone(), is_elsewhere.clone());
        let options = EventListenerOptions::run_in_capture_phase();
        EventListener::new_with_options(&gloo::utils::window(), name, options, move |event| {
            if is_elsewhere(event) {
                apply.emit(());
            }
        })
    });
    (Timeout::new(QUICK_MS, move || apply.emit(())), listeners)
}
