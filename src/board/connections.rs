//! The connections in the card of a part, and the list of what it can be connected to.

use super::{BoardState, apply, change_card};
use crate::components::button::button;
use crate::components::icon::Icon;
use crate::context::RunContext;
use partitura_design_board::{Board, ConnectionCandidate, Direction, Edit, PartId, PartKind};
use yew::prelude::*;

/// Renders the connections of a part: one line for its inputs, and one for its outputs.
pub(super) fn list(context: &RunContext, board: &Board, id: &PartId) -> Html {
    let side = |direction: Direction| {
        // There is no verb if this kind of part has no such side.
        let verb = direction.verb(id.kind)?;
        let (others, test_id): (Vec<&PartId>, _) = match direction {
            Direction::In => (board.inputs(id).collect(), "connect-in"),
            Direction::Out => (board.outputs(id).collect(), "connect-out"),
        };
        let chip = |other: &&PartId| {
            let connection = direction.connection(id, other);
            let cut = board.check_cut(&connection).is_ok().then(|| {
                button("ghost", format!("cut-{}", other.name))
                    .label(format!("Disconnect {}", other.name))
                    .on(context.callback(move |context, _| _ = apply(context, &Edit::Disconnect(connection.clone()))))
                    .icon(Icon::Close)
            });
            html! { <span class="board-chip">{ &other.name }{ cut }</span> }
        };
        let own = id.clone();
        // A side without a connection gets a highlighted button.
        let is_needed = others.is_empty();
        let connect = button(if is_needed { "quiet is-needed" } else { "ghost" }, test_id)
            .label(format!("Connect: {verb}"))
            .on(context.callback(move |context, _| begin(context, &own, direction, is_needed)));
        Some(html! {
            <div class="board-side">
                <p>{ verb }</p>
                <div>{ for others.iter().map(chip) }{ connect.text("Connect…") }</div>
            </div>
        })
    };
    let need = match id.kind {
        PartKind::Database => "Connect consumers that read a topic. Then it has its choices.",
        _ => "Connect a topic. Then it has its choices.",
    };
    html! {
        <div class="board-sides">
            { for [Direction::In, Direction::Out].into_iter().filter_map(side) }
            if !board.is_in_run(id) { <p class="form-note">{ need }</p> }
        </div>
    }
}

/// Starts picking a part to connect in `direction`. If there is no connection yet and only one part fits, connects that
/// part at once.
fn begin(context: &RunContext, id: &PartId, direction: Direction, is_needed: bool) {
    let offers = ConnectionCandidate::all(context.read().playback.run().plan(), id, direction);
    let edits = Vec::from_iter(offers.iter().filter_map(|offer| offer.edit.as_ref()));
    if is_needed && let [only] = edits[..] {
        apply(context, only);
        return;
    }
    change_card(context, |card| {
        card.offers = Some((direction, offers.into()));
        card.problem = None;
    });
}

/// Cancels picking a part to connect. Returns whether the user was picking one.
pub(super) fn cancel(context: &RunContext) -> bool {
    let is_open = context
        .dispatch::<BoardState>()
        .get()
        .0
        .as_ref()
        .is_some_and(|card| card.offers.is_some());
    change_card(context, |card| {
        card.offers = None;
        card.problem = None;
    });
    is_open
}

/// Lists all other parts as candidates to connect. Each that cannot be connected says why.
pub(super) fn offers(context: &RunContext, id: &PartId, direction: Direction, offers: &[ConnectionCandidate]) -> Html {
    let entry = |ConnectionCandidate { part, edit, note }: &ConnectionCandidate| {
        // `edit` is the change that makes the connection, or `None` if it is refused.
        let edit = edit.clone();
        let is_refused = edit.is_none();
        let onclick = context.callback(move |context, _| edit.iter().for_each(|edit| _ = apply(context, edit)));
        html! {
            <button type="button" aria-disabled={is_refused.then_some("true")} {onclick}
                data-testid={format!("offer-{}", part.name)}>
                <strong>{ &part.name }</strong><small>{ part.kind_label() }</small>
                if !note.is_empty() { <span>{ note }</span> }
            </button>
        }
    };
    let verb = direction.verb(id.kind).unwrap_or_default();
    let lead = match offers.iter().any(|offer| offer.edit.is_some()) {
        true => format!("{verb} which part? Choose it here or in the map."),
        false => "No part fits yet. Add one with the buttons below the map.".to_owned(),
    };
    html! {
        <div class="board-offers">
            <p class="form-note">{ lead }</p>
            <div>{ for offers.iter().map(entry) }</div>
            { button("quiet", "cancel-connect").on(context.callback(|context, _| _ = cancel(context))).text("Back") }
        </div>
    }
}
