//! The buttons above the timeline: undo, redo, and the *Go to* menu.

use crate::components::button::button;
use crate::components::icon::{Icon, icon_svg};
use partitura_format::capitalised;
use partitura_run::controls::intent::{Intent, UndoDirection};
use partitura_run::time::landmark::Landmark;
use web_sys::HtmlInputElement;
use yew::{Callback, Html, NodeRef, SubmitEvent, html};

/// Renders the timeline's toolbar. `changes` names the change that each [`UndoDirection`] would revert, and `condition`
/// is bound to the *Run until* field.
pub(super) fn view(changes: &[Option<String>; 2], condition: &NodeRef, on_intent: &Callback<Intent>) -> Html {
    let does = |intent: Intent| on_intent.reform(move |_| intent.clone());
    let revert = |direction: UndoDirection| revert_button(direction, changes[direction as usize].as_deref(), on_intent);
    // A landmark is a kind of event. Its row has buttons that go to the previous and the next such event.
    let landmark = |landmark: Landmark| {
        let name = landmark.row();
        let go = |direction: &'static str, intent| {
            button("quiet", format!("{direction}-{name}"))
                .label(format!("{} {name}", capitalised(direction)))
                .on(does(intent))
                .text(capitalised(direction))
        };
        html! {
            <li>
                <span>{ capitalised(name) }</span>
                { go("previous", Intent::Previous(landmark)) }
                { go("next", Intent::Next(landmark)) }
            </li>
        }
    };
    let field = condition.clone();
    let on_submit = on_intent.reform(move |event: SubmitEvent| {
        event.prevent_default();
        let text = field.cast::<HtmlInputElement>().map(|field| field.value());
        Intent::RunUntil(
            text.filter(|text| !text.is_empty())
                .unwrap_or_else(|| EXAMPLE.to_owned()),
        )
    });
    html! {
        <div class="time-tools">
            { revert(UndoDirection::Undo) }
            { revert(UndoDirection::Redo) }
            <button type="button" class="ghost" popovertarget="go-to" data-testid="go-to">
                { "Go to" }{ icon_svg(Icon::Chevron) }
            </button>
            <div id="go-to" class="go-to" popover="auto" role="group" aria-label="Go to">
                <ul>{ for Landmark::ALL.map(landmark) }</ul>
                <form onsubmit={on_submit}>
                    <label>{ "Run until" }
                        <input
                            ref={condition.clone()}
                            class="field mono"
                            type="text"
                            placeholder={EXAMPLE}
                            autocomplete="off"
                            autocapitalize="off"
                            autocorrect="off"
                            spellcheck="false"
                            data-testid="condition"
                        />
                    </label>
                    <button type="submit" class="quiet">{ "Run" }</button>
                </form>
                <p>{ "More examples: " }<code translate="no">{ "lag P0 = 0" }</code>{ ", " }<code translate="no">{ "lost > 0" }</code>{ ", " }<code translate="no">{ "sent >= 500" }</code></p>
            </div>
        </div>
    }
}

/// Renders the button *Undo* or *Redo*. `change` names what it would revert.
pub fn revert_button(direction: UndoDirection, change: Option<&str>, on_intent: &Callback<Intent>) -> Html {
    let (name, keys, icon) = match direction {
        UndoDirection::Undo => ("undo", "Ctrl+Z", Icon::Undo),
        UndoDirection::Redo => ("redo", "Ctrl+Shift+Z", Icon::Redo),
    };
    let object = change.map_or(String::new(), |change| format!(": {change}"));
    let title = format!("{}{object} ({keys})", capitalised(name));
    button("ghost square", name)
        .title(title.clone())
        .label(title)
        .disabled(change.is_none())
        .on(on_intent.reform(move |_| Intent::Revert(direction)))
        .icon(icon)
}

/// The placeholder of the *Run until* field, which is also used if the field is submitted empty.
const EXAMPLE: &str = "unprocessed > 100";
