//! Renders one control of the stage.

use super::fields::{NameField, RateSlider};
use super::stepper::Steps;
use crate::browser::under;
use crate::components::button::button;
use crate::components::icon::Icon;
use crate::components::keyed_text::keyed_text;
use crate::context::{MenuKind, RunContext, address};
use partitura_run::controls::intent::Intent;
use partitura_scene::stage::{Control, Widget};
use yew::prelude::*;

pub(super) fn view(context: &RunContext, control: &Control) -> Html {
    let Control { id, label, hint, .. } = control;
    let on_intent = context.on_intent();
    let on = |intent: &Option<Intent>| match intent.clone() {
        Some(intent) => on_intent.reform(move |_: MouseEvent| intent.clone()),
        None => Callback::noop(),
    };
    let name = keyed_text(label, context.read().playback.run().focus());
    let name = html! { <span class="name" aria-hidden="true">{ name }</span> };
    let hint_id = (!hint.is_empty()).then(|| AttrValue::from(format!("hint-{id}")));
    let quiet = || {
        let button = button("quiet", id.clone()).described_by(hint_id.clone());
        match &control.spoken {
            Some(spoken) => button.label(spoken.clone()),
            None => button,
        }
    };
    let (class, inner) = match control.widget.clone() {
        Widget::Button(intent) => (
            "of-button",
            quiet()
                .unavailable(intent.is_none())
                .on(on(&intent))
                .text(label.clone()),
        ),
        Widget::Link(fragment) => {
            let open = Callback::from(move |_| address::open_fragment(&fragment));
            ("of-button", quiet().on(open).text(label.clone()))
        }
        Widget::Switch { is_on, toggle } => {
            let switch = quiet().pressed(is_on).unavailable(toggle.is_none());
            ("of-button", switch.on(on(&toggle)).text(label.clone()))
        }
        Widget::Choice(options) => {
            let option = |(text, is_chosen, intent): (&'static str, bool, Intent)| {
                let button = button("choice", format!("{id}-{}", text.replace(' ', "-")));
                button.pressed(is_chosen).on(on(&Some(intent))).text(text)
            };
            let options = options.into_iter().map(option);
            (
                "labelled",
                html! { <>{ name }<div class="choices" role="group" aria-label={label.clone()} aria-describedby={hint_id.clone()}>{ for options }</div></> },
            )
        }
        Widget::Stepper { value, less, more, set } => {
            let steps = Steps::new(less, more, &context.read());
            let value = steps.waiting().unwrap_or(value);
            let value = match set {
                Some(set) => {
                    let on_set = on_intent.reform(move |text| set(text));
                    html! { <NameField id={id.clone()} label={label.clone()} {value} {on_set} /> }
                }
                None => html! { <output data-testid={id.clone()}>{ value }</output> },
            };
            let stepper = html! {
                <div class="stepper" role="group" aria-label={label.clone()} aria-describedby={hint_id.clone()}>
                    { steps.button(context, control, "less", -1) }{ value }{ steps.button(context, control, "more", 1) }
                </div>
            };
            ("labelled", html! { <>{ name }{ stepper }</> })
        }
        Widget::Slider { value, max, set } => {
            let on_set = on_intent.reform(move |rate| set(rate));
            (
                "of-rate",
                html! { <>{ name }<RateSlider id={id.clone()} label={label.clone()} {value} {max} {on_set} /></> },
            )
        }
        Widget::Name {
            value,
            colour,
            set,
            focus,
        } => {
            let is_chosen = colour.is_some() && focus.is_none();
            let has_name = colour.is_none() && !value.is_empty();
            let field = html! {
                <NameField
                    id={id.clone()}
                    label={label.clone()}
                    {value}
                    colour={colour.map(partitura_draw::Colour::token)}
                    {is_chosen}
                    on_set={on_intent.reform(move |name| set(name))}
                    on_focus={focus.map(|intent| on_intent.reform(move |()| intent.clone()))}
                />
            };
            ("of-name", html! { <>if has_name { { name } }{ field }</> })
        }
        Widget::Menu(target) => {
            let open = context.on_change(move |page, event| {
                page.layout.menu = Some((MenuKind::Thing(target), under(&event)));
            });
            let menu = button("ghost square", id.clone()).label(label.clone()).menu(None);
            ("of-menu", menu.on(open).icon(Icon::More))
        }
    };
    let title = (!hint.is_empty()).then(|| hint.clone());
    html! {
        <div key={id.clone()} class={classes!("widget", class)} {title}>
            { inner }
            if let Some(id) = hint_id { <span {id} hidden=true>{ hint }</span> }
        </div>
    }
}
