//! The toolbar below the *Flow* picture, outside a lesson: a field for a record key, and buttons that open the detail
//! views.

use crate::components::button::button;
use crate::context::{Pace, use_run};
use partitura_engine::base::KeyEncoding;
use partitura_engine::setup::Setting;
use partitura_engine::sim::{Command, Selection};
use partitura_lesson::ViewId;
use partitura_run::controls::intent::Intent;
use web_sys::HtmlInputElement;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(super) struct FlowToolsProps {
    pub share_groups: Vec<String>,
    /// The group that the user has chosen, which may be a share group.
    pub chosen_group: Option<String>,
    pub dead_letters: u64,
    /// Whether some records fail at every attempt.
    pub has_poison: bool,
}

/// The toolbar of *Flow*: a field that shows where a key goes and sends it, and buttons for share groups, dead letters
/// and the view *Clients*.
#[partitura_component::component]
pub(super) fn FlowTools(props: &FlowToolsProps) -> Html {
    let context = use_run(Pace::Still);
    let key = context.read().layout.key.clone().map_or_default(|(key, _)| key);

    let oninput = context.on_change(|page, event: InputEvent| {
        let key = event.target_unchecked_into::<HtmlInputElement>().value();
        page.layout.key = (!key.is_empty()).then_some((key, KeyEncoding::Text));
    });
    let onsubmit = context.callback(|context, event: SubmitEvent| {
        event.prevent_default();
        let key = context.read().layout.key.clone().map(|(key, _)| key);
        // The record's value repeats its key.
        if let Some(value) = key.clone() {
            context.execute(Intent::Act(Command::Send {
                key,
                value,
                partition: None,
            }));
        }
    });

    let detail = |view: ViewId, about: &'static str| {
        let open = context.callback(move |context, _| context.open_view(view));
        button("ghost", format!("to-{}", view.name()))
            .title(about)
            .on(open)
            .text(format!("{} ›", view.title()))
    };
    let share_group = |name: &String| {
        let is_shown = props.chosen_group.as_ref() == Some(name);
        // A second press deselects the share group.
        let group = if is_shown { None } else { Some(name.clone()) };
        let show = context.on_change(move |page, _| {
            let topic = page.playback.run().selection().topic.clone();
            let group = group.clone();
            page.execute(Intent::Show(Selection { topic, group }));
        });
        let toggle = button("quiet", "show-share-group").title("Show this share group on the same lanes");
        toggle.pressed(is_shown).on(show).text(format!("Share group {name}"))
    };
    // `None` redrives all dead letters.
    let redrive = context.on_intent().reform(|_| Intent::Act(Command::Redrive(None)));
    let fix = (context.on_intent()).reform(|_| Intent::Set(Setting::POISON, "none".to_owned()));

    html! {
        <div class="flow-tools" data-screen-only="">
            <form {onsubmit}>
                <input
                    type="text"
                    class="mono"
                    placeholder="Type a key"
                    aria-label="A key: see where it goes"
                    autocomplete="off"
                    autocapitalize="off"
                    autocorrect="off"
                    spellcheck="false"
                    maxlength="200"
                    value={key.clone()}
                    {oninput}
                    data-testid="flow-key"
                />
                if !key.is_empty() { <button class="quiet" type="submit" data-testid="flow-send">{ "Send" }</button> }
            </form>
            { for props.share_groups.iter().map(share_group) }
            if props.dead_letters > 0 && props.has_poison {
                { button("quiet", "flow-fix").title("The poison pill stops failing").on(fix).text("Fix the bug") }
            }
            if props.dead_letters > 0 {
                { button("quiet", "flow-redrive").title("Redrive the DLQ").on(redrive).text("Redrive") }
            }
            { detail(ViewId::Clients, "Quotas, transactional ids, and traffic between zones") }
        </div>
    }
}
