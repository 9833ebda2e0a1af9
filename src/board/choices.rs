//! The choices in the card of a part.

use super::apply;
use crate::components::button::button;
use crate::components::form::SelectField;
use crate::context::RunContext;
use partitura_design_board::{Choice, ChoiceControl, ChosenValues, Edit, PartId};
use partitura_engine::setup::Setting;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// Renders the main choices, and the others behind *More choices*.
pub(super) fn list(context: &RunContext, part: Option<&PartId>, choices: &[Choice]) -> Html {
    let part = part.cloned();
    let on_choose = context.callback(move |context, values| _ = apply(context, &Edit::Choose(part.clone(), values)));
    let rows = |choices: &[Choice]| html! { <div>{ for choices.iter().map(|choice| row(choice, &on_choose)) }</div> };
    // A single extra choice takes no more space than the *More choices* toggle.
    let shown = if choices.len() == Choice::MAIN + 1 {
        choices.len()
    } else {
        choices.len().min(Choice::MAIN)
    };
    let (main, more) = choices.split_at(shown);
    html! {
        <div class="board-choices">
            { rows(main) }
            if !more.is_empty() {
                <details><summary data-testid="more-choices">{ "More choices" }</summary>{ rows(more) }</details>
            }
        </div>
    }
}

/// Renders one choice of a card: its label, the name of its Kafka setting, and a stepper or a drop-down list.
fn row(
    Choice {
        label,
        setting,
        note,
        control,
    }: &Choice,
    on_choose: &Callback<ChosenValues>,
) -> Html {
    let control = match control {
        ChoiceControl::Number { value, max } => stepper(label, setting, *value, *max, on_choose),
        ChoiceControl::List { options, current } => {
            // An option can set several settings, so its value in the list is its index.
            let entries = options.iter().enumerate();
            let entries: Vec<_> = entries
                .map(|(index, option)| (index.to_string(), option.label.clone()))
                .collect();
            let options = options.clone();
            let on_choose = on_choose.reform(move |index: String| {
                let chosen = index.parse().ok().and_then(|index: usize| options.get(index));
                chosen.map_or_default(|option| option.values.clone())
            });
            let value = current.to_string();
            html! { <SelectField label={*label} name={setting.name} options={entries} {value} {on_choose} /> }
        }
    };
    html! {
        <div class="board-choice" key={setting.name}>
            <p>{ *label }if !setting.is_simulator_only() { <code translate="no">{ setting.name }</code> }</p>
            { control }
            if !note.is_empty() { <small>{ note }</small> }
        </div>
    }
}

/// Renders a number field for `setting` between a minus and a plus button, which keep it from 1 to `max`.
fn stepper(
    label: &'static str,
    setting: &'static Setting,
    value: u64,
    max: u64,
    on_choose: &Callback<ChosenValues>,
) -> Html {
    // A button that sets the value to `to`. A value that is already above `max` can still be lowered.
    let step = |sign: &'static str, word: &str, to: u64| {
        button("ghost square", format!("{}-{setting}", word.to_lowercase()))
            .label(format!("{word}: {label}"))
            .disabled(to == 0 || to > max.max(value))
            .on(on_choose.reform(move |_| vec![(setting, to.to_string())]))
            .text(sign)
    };
    let typed = move |event: Event| vec![(setting, event.target_unchecked_into::<HtmlInputElement>().value())];
    html! {
        <div class="board-stepper">
            { step("−", "Fewer", value.saturating_sub(1)) }
            <input inputmode="numeric" aria-label={label} data-field={setting.name} value={value.to_string()}
                onchange={on_choose.reform(typed)} />
            { step("+", "More", value + 1) }
        </div>
    }
}
