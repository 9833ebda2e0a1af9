//! The controls of the stage that keep a state of their own while they are used.

use crate::browser::now_ms;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The least time between two changes of a drag, in milliseconds. Each is an action in the link.
const DRAG_MS: f64 = 500.0;

#[derive(Properties, PartialEq)]
pub(super) struct RateSliderProps {
    pub(super) id: AttrValue,
    pub(super) label: AttrValue,
    pub(super) value: u32,
    pub(super) max: u32,
    pub(super) on_set: Callback<u32>,
}

/// A slider for records per second. The run follows a drag at intervals, and at its end.
#[partitura_component::component]
pub(super) fn RateSlider(props: &RateSliderProps) -> Html {
    let dragged = use_state_eq(|| None::<u32>);
    let applied_ms = use_mut_ref(|| f64::NEG_INFINITY);
    let read = |event: &Event| event.target_unchecked_into::<HtmlInputElement>().value_as_number() as u32;
    let oninput = {
        let (dragged, on_set) = (dragged.clone(), props.on_set.clone());
        move |event: InputEvent| {
            let rate = read(&event);
            dragged.set(Some(rate));
            if now_ms() - *applied_ms.borrow() >= DRAG_MS {
                applied_ms.replace(now_ms());
                on_set.emit(rate);
            }
        }
    };
    let release = {
        let (dragged, on_set) = (dragged.clone(), props.on_set.clone());
        move |event: &Event| {
            on_set.emit(read(event));
            dragged.set(None);
        }
    };
    // A drag that ends where it began has no `change` event, although the run has followed it.
    let onpointerup = {
        let release = release.clone();
        move |event: PointerEvent| release(&event)
    };
    // The system can take a touch over, as for a gesture at the edge of the screen. It has no `change` event either.
    let cancel = {
        let (is_dragged, release) = (dragged.is_some(), release.clone());
        Callback::from(move |event: Event| {
            if is_dragged {
                release(&event);
            }
        })
    };
    let rate = dragged.unwrap_or(props.value);
    html! {
        <>
            <input
                type="range"
                style={format!("--at:{}%", 100 * rate / props.max.max(1))}
                max={props.max.to_string()}
                value={rate.to_string()}
                aria-label={&props.label}
                aria-valuetext={format!("{rate} records a second")}
                data-testid={&props.id}
                {oninput}
                onchange={move |event: Event| release(&event)}
                {onpointerup}
                onpointercancel={cancel.reform(Event::from)}
                ontouchcancel={cancel.reform(Event::from)}
            />
            <span class="rate" aria-hidden="true">{ format!("{rate}/s") }</span>
        </>
    }
}

#[derive(Properties, PartialEq)]
pub(super) struct NameFieldProps {
    pub(super) id: AttrValue,
    pub(super) label: AttrValue,
    pub(super) value: AttrValue,
    /// The CSS variable of a key's colour.
    #[prop_or_default]
    pub(super) colour: Option<&'static str>,
    #[prop_or_default]
    pub(super) is_chosen: bool,
    pub(super) on_set: Callback<String>,
    #[prop_or_default]
    pub(super) on_focus: Option<Callback<()>>,
}

/// A name or a value that is typed in place. Leaving the field applies it. Enter and Escape leave it, so that
/// the page has its keys again, and Escape drops what was typed.
#[partitura_component::component]
pub(super) fn NameField(props: &NameFieldProps) -> Html {
    let typed = use_state_eq(|| None::<AttrValue>);
    let oninput = {
        let typed = typed.clone();
        move |event: InputEvent| typed.set(Some(event.target_unchecked_into::<HtmlInputElement>().value().into()))
    };
    let apply = {
        let (typed, value, on_set) = (typed.clone(), props.value.clone(), props.on_set.clone());
        move |event: &Event| {
            let name = event.target_unchecked_into::<HtmlInputElement>().value();
            typed.set(None);
            if name.trim() != value {
                on_set.emit(name);
            }
        }
    };
    let onkeydown = {
        let value = props.value.clone();
        move |event: KeyboardEvent| {
            let field: HtmlInputElement = event.target_unchecked_into();
            match event.key().as_str() {
                "Enter" => {}
                "Escape" => field.set_value(&value),
                _ => return,
            }
            _ = field.blur();
        }
    };
    let on_focus = props.on_focus.clone().unwrap_or_default();
    let onfocus = move |event: FocusEvent| {
        event.target_unchecked_into::<HtmlInputElement>().select();
        on_focus.emit(());
    };
    html! {
        <input
            class={classes!("field", props.colour.map(|_| "key"), props.is_chosen.then_some("is-chosen"))}
            style={props.colour.map(|colour| format!("--key:var({colour})"))}
            value={(*typed).clone().unwrap_or_else(|| props.value.clone())}
            placeholder={&props.label}
            aria-label={&props.label}
            autocomplete="off"
            autocapitalize="off"
            autocorrect="off"
            spellcheck="false"
            enterkeyhint="done"
            data-testid={&props.id}
            {oninput}
            {onkeydown}
            {onfocus}
            onblur={move |event: FocusEvent| apply(&event)}
        />
    }
}
