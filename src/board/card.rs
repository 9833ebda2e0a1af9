//! The card of a part: its name, its connections and its choices. The page stays usable while it is open.

use super::{OpenCard, apply, choices, close_card, connections};
use crate::components::button::button;
use crate::components::focus::focus_stage;
use crate::components::icon::Icon;
use crate::context::{Pace, RunContext, use_run};
use crate::panel::search_settings;
use gloo::events::EventListener;
use gloo::timers::callback::Timeout;
use gloo::utils::{document, window};
use partitura_design_board::{Board, Choice, Edit, PartId, PartKind};
use partitura_engine::base::{GroupIndex, TopicIndex};
use partitura_engine::sim::Selection;
use partitura_run::Run;
use partitura_scene::destination::Destination;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, HtmlInputElement};
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(super) struct PartCardProps {
    pub card: OpenCard,
}

/// Renders the card that edits one part of the design board, such as a topic. A card without a part is that of the
/// brokers.
#[partitura_component::component]
pub(super) fn PartCard(PartCardProps { card }: &PartCardProps) -> Html {
    let context = use_run(Pace::Still);
    let node = use_node_ref();
    use_focus(&node, card);
    use_dismissal(&context);
    let page = context.read();
    let run = page.playback.run();
    let board = Board::from_run(page.playback.run());
    let onkeydown = context.callback(|context, event: KeyboardEvent| {
        // Undo still works. The other shortcuts of the page would take the keys of the fields.
        if !event.ctrl_key() && !event.meta_key() {
            event.stop_propagation();
        }
        // Escape first leaves the list of parts to connect, if that is open.
        if event.key() == "Escape" && !connections::cancel(context) {
            close_card(context);
        }
    });
    let close = button("ghost square", "close-card").label("Close");
    let close = close.on(context.callback(|context, _| close_card(context)));
    let (kind, name) = card
        .part
        .as_ref()
        .map_or(("cluster", "Brokers"), |id| (id.kind_label(), &id.name));
    html! {
        <section ref={node} class="board-card" role="dialog" aria-label={format!("{name}, {kind}")} tabindex="-1"
            data-testid="part-card" {onkeydown}>
            <div class="board-card-head">
                <div>
                    <p class="eyebrow">{ kind }</p>
                    { title(&context, card.part.as_ref().filter(|id| board.check_editable(id, run.setup()).is_ok()), name) }
                </div>
                { close.icon(Icon::Close) }
            </div>
            <p class="board-problem" role="alert" data-testid="card-problem">{ card.problem.clone() }</p>
            // While the user picks a part to connect, the candidates (`offers`) replace the rest of the card.
            if let Some((id, (direction, offers))) = card.part.as_ref().zip(card.offers.as_ref()) {
                { connections::offers(&context, id, *direction, offers) }
            } else {
                if let Some(id) = &card.part { { connections::list(&context, &board, id) } }
                { choices::list(&context, card.part.as_ref(), &Choice::all(run, card.part.as_ref())) }
                <div class="board-card-foot">{ footer(&context, card, run, &board) }</div>
            }
        </section>
    }
}

/// Renders the card's title: an input field if the user may rename the part (`own`), or else a heading.
fn title(context: &RunContext, own: Option<&PartId>, name: &str) -> Html {
    let Some(id) = own.cloned() else {
        return html! { <h2>{ name }</h2> };
    };
    let onchange = context.callback(move |context, event: Event| {
        let name = event
            .target_unchecked_into::<HtmlInputElement>()
            .value()
            .trim()
            .to_owned();
        if name != id.name {
            apply(context, &Edit::Rename(id.clone(), name));
        }
    });
    html! {
        <input class="field" aria-label="Name" value={name.to_owned()} maxlength="40" autocomplete="off"
            autocapitalize="off" autocorrect="off" spellcheck="false" data-testid="part-name" {onchange} />
    }
}

/// Renders the buttons at the bottom of the card. Each is left out if it does not apply to the card's part.
fn footer(context: &RunContext, card: &OpenCard, run: &Run, board: &Board) -> Html {
    // A button that closes the card, and then calls `go`.
    let leave = |text: &'static str, id: &'static str, go: Callback<()>| {
        let onclick = context.callback(move |context, _| {
            close_card(context);
            go.emit(());
        });
        button("ghost", id).on(onclick).text(text)
    };
    let selection = selection_of(card.part.as_ref(), run, board);
    // The card of the brokers has no part to look inside.
    let part_selection = if card.part.is_some() { selection.clone() } else { None };
    let inside = part_selection.map(|selection| {
        let open = move |context: &RunContext, ()| context.open_view(Destination::Flow(selection.clone()));
        leave("Look inside", "look-inside", context.callback(open))
    });
    let settings = selection.map(|selection| {
        let open = move |context: &RunContext, ()| search_settings(context, selection.clone());
        leave("All settings", "part-settings", context.callback(open))
    });
    let faults = card
        .on_faults
        .clone()
        .map(|open| leave("Break it…", "part-faults", open));
    let remove = card
        .part
        .clone()
        // A part that the challenge gives or that the script needs cannot be removed.
        .filter(|id| board.check_editable(id, run.setup()).is_ok())
        .map(|id| {
            let onclick = context.callback(move |context, _| {
                if apply(context, &Edit::Remove(id.clone())) {
                    close_card(context);
                }
            });
            button("ghost remove", "remove-part").on(onclick).text("Remove")
        });
    html! { <>{ inside }{ settings }{ faults }{ remove }</> }
}

/// The topic and the group that have the settings of a part. `None` for a part that is not in the run.
pub(super) fn selection_of(part: Option<&PartId>, run: &Run, board: &Board) -> Option<Selection> {
    let Some(id) = part else {
        return Some(run.selection().clone());
    };
    let setup = run.setup();
    let home = board.part(id)?.home?;
    let group = (id.is_group() || id.kind == PartKind::Database).then_some(GroupIndex(home));
    let topic = group.map_or(TopicIndex(home), |group| setup.topics_of(group)[0]);
    Some(Selection {
        topic: Some(setup.topics[topic].name.clone()),
        group: group.map(|group| setup.groups[group].name().to_owned()),
    })
}

/// Gives the card the focus. When the card closes, the focus goes back.
#[hook]
fn use_focus(node: &NodeRef, card: &OpenCard) {
    use_effect_with((), |()| {
        let before = document().active_element();
        move || {
            // The focus stays where it is if the user has moved it to something else.
            let is_nowhere = |now: Element| is_within(&now, ".board-card") || now.tag_name() == "BODY";
            let is_lost = document().active_element().is_none_or(is_nowhere);
            if !is_lost {
                return;
            }
            match before.filter(|before| before.is_connected() && before.tag_name() != "BODY") {
                Some(before) => _ = before.unchecked_into::<HtmlElement>().focus(),
                None => focus_stage(),
            }
        }
    });
    let node = node.clone();
    let is_new = use_mut_ref(|| card.is_new);
    // This runs again when the list of parts to connect opens or closes, because that replaces the focused button.
    use_effect_with(card.offers.is_some(), move |_| {
        // The click that opened the card moves the focus, so wait until it has done so.
        let timer = Timeout::new(0, move || {
            let Some(card) = node.cast::<HtmlElement>() else {
                return;
            };
            // The name of a new part is selected once, so that typing replaces it.
            if let Ok(Some(name)) = card.query_selector("input")
                && is_new.take()
                && let Ok(name) = name.dyn_into::<HtmlInputElement>()
            {
                _ = name.focus().map(|()| name.select());
            } else {
                _ = card.focus();
            }
        });
        move || drop(timer)
    });
}

/// Closes the card on a click outside it, unless the click selects a part.
#[hook]
fn use_dismissal(context: &RunContext) {
    use_effect_with(context.clone(), |context| {
        let context = context.clone();
        let listener = EventListener::new(&window(), "click", move |event| {
            let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
            let keeps_card_open = ".board-card, .board-tools button, .drawing-things rect";
            if target.is_some_and(|target| target.is_connected() && !is_within(&target, keeps_card_open)) {
                close_card(&context);
            }
        });
        move || drop(listener)
    });
}

fn is_within(element: &Element, selector: &str) -> bool {
    element.closest(selector).ok().flatten().is_some()
}
