//! Labelled fields and notes, for the forms of dialogs and of the editor. `static/css/form.css` has their styles.

use partitura_format::typed_decimal;
use web_sys::{HtmlInputElement, HtmlSelectElement, HtmlTextAreaElement};
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub struct FieldProps {
    pub label: AttrValue,
    pub value: AttrValue,
    /// Called for each typed letter.
    pub on_input: Callback<String>,
    /// Called when the person leaves the field after a change.
    #[prop_or_default]
    pub on_change: Callback<()>,
    /// The `data-field` attribute, by which code can look the field up.
    #[prop_or_default]
    pub name: Option<AttrValue>,
    #[prop_or_default]
    pub placeholder: Option<&'static str>,
    /// The number of lines of a text area. `None` gives a single-line field.
    #[prop_or_default]
    pub rows: Option<u8>,
    /// The maximum length of the text, in characters.
    #[prop_or_default]
    pub max_length: Option<usize>,
    /// Whether a number may have decimals.
    #[prop_or_default]
    pub has_decimals: bool,
}

fn labelled(label: &AttrValue, control: Html) -> Html {
    html! { <label class="form-field"><span>{ label }</span>{ control }</label> }
}

/// A labelled text field, or a text area if it has `rows`.
#[partitura_component::component]
pub fn TextField(props: &FieldProps) -> Html {
    let name = props.name.clone();
    let max_length = props.max_length.map(|max| max.to_string());
    let onchange = props.on_change.reform(drop);
    let text_of_area = |event: InputEvent| event.target_unchecked_into::<HtmlTextAreaElement>().value();
    let text_of_input = |event: InputEvent| event.target_unchecked_into::<HtmlInputElement>().value();
    let control = match props.rows {
        Some(rows) => html! {
            <textarea
                class="field"
                rows={rows.to_string()}
                data-field={name}
                maxlength={max_length}
                placeholder={props.placeholder}
                value={&props.value}
                oninput={props.on_input.reform(text_of_area)}
                {onchange}
            />
        },
        None => html! {
            // Most of these hold a key, a setting or a name.
            <input
                class="field"
                autocorrect="off"
                data-field={name}
                maxlength={max_length}
                placeholder={props.placeholder}
                value={&props.value}
                oninput={props.on_input.reform(text_of_input)}
                {onchange}
            />
        },
    };
    labelled(&props.label, control)
}

/// A field for a non-negative number. It keeps the text as typed, or `1.0` would become `1` while the user types
/// `1.05`.
#[partitura_component::component]
pub fn NumberField(props: &FieldProps) -> Html {
    let typed = use_state(String::new);
    let has_decimals = props.has_decimals;
    // A browser's number input silently drops a decimal comma, so decimals are typed as text.
    let number_in = move |text: &str| match has_decimals {
        true => typed_decimal(text).unwrap_or_default(),
        false => text.to_owned(),
    };
    let number = number_in(&typed);
    let is_typed = number == *props.value
        || number
            .parse::<f64>()
            .is_ok_and(|number| props.value.parse() == Ok(number));
    let value = if is_typed {
        (*typed).clone().into()
    } else {
        props.value.clone()
    };
    let oninput = props.on_input.reform(move |event: InputEvent| {
        let text = event.target_unchecked_into::<HtmlInputElement>().value();
        let number = number_in(&text);
        typed.set(text);
        number
    });
    let control = html! {
        <input
            class="field"
            type={if has_decimals { "text" } else { "number" }}
            inputmode={has_decimals.then_some("decimal")}
            min={(!has_decimals).then_some("0")}
            data-field={props.name.clone()}
            placeholder={props.placeholder}
            {value}
            {oninput}
            onchange={props.on_change.reform(drop)}
        />
    };
    labelled(&props.label, control)
}

#[derive(PartialEq, Properties)]
pub struct SelectProps {
    pub label: AttrValue,
    /// The value and the text of each option.
    pub options: Vec<(String, String)>,
    pub value: AttrValue,
    pub on_choose: Callback<String>,
    /// The `data-field` attribute, by which code can look the list up.
    #[prop_or_default]
    pub name: Option<AttrValue>,
}

/// A labelled drop-down list that always shows `value`.
#[partitura_component::component]
pub fn SelectField(props: &SelectProps) -> Html {
    let select = use_node_ref();
    // The value is set after each render, because the attribute `selected` has no effect once the user has chosen.
    use_effect({
        let select = select.clone();
        let value = props.value.clone();
        move || {
            select
                .cast::<HtmlSelectElement>()
                .iter()
                .for_each(|select| select.set_value(&value));
        }
    });
    let chosen = |event: Event| event.target_unchecked_into::<HtmlSelectElement>().value();
    let option = |(value, text): &(String, String)| html! { <option value={value.clone()}>{ text }</option> };
    let control = html! {
        <select
            ref={select}
            class="field"
            aria-label={&props.label}
            data-field={props.name.clone()}
            onchange={props.on_choose.reform(chosen)}
        >
            { for props.options.iter().map(option) }
        </select>
    };
    labelled(&props.label, control)
}

pub fn checkbox(label: &'static str, checked: bool, on_toggle: &Callback<bool>) -> Html {
    let onchange = on_toggle.reform(|event: Event| event.target_unchecked_into::<HtmlInputElement>().checked());
    html! { <label class="form-check"><input type="checkbox" {checked} {onchange} />{ label }</label> }
}

pub fn note(text: impl Into<AttrValue>) -> Html {
    html! { <p class="form-note">{ text.into() }</p> }
}

pub fn warning(text: impl Into<AttrValue>) -> Html {
    html! { <p class="form-note form-warning">{ text.into() }</p> }
}
