//! What the board draws over the map: the frame of the open part, and what can be connected to it.

use super::card::PartCard;
use super::{BoardState, close_card};
use crate::context::{Pace, use_run};
use partitura_board::{ConnectionCandidate, PartId};
use partitura_draw::Rect;
use yew::prelude::*;
use yewdux::use_store_value;

#[derive(PartialEq, Properties)]
pub struct BoardMarksProps {
    /// The bounds of the parts in the picture. If a part has several, the first is its main node.
    pub part_bounds: Vec<(PartId, Rect)>,
}

/// Renders the open card of the design board, and frames its part and the parts that it can be connected to.
#[partitura_component::component]
pub fn BoardMarks(BoardMarksProps { part_bounds }: &BoardMarksProps) -> Html {
    let context = use_run(Pace::Still);
    let state = use_store_value::<BoardState>();
    // A card belongs to its board, and to the run that it was opened in.
    let scenario = context.read().playback.run().scenario().id.clone();
    // The cleanup closes the card when the board is removed, or another scenario is opened.
    use_effect_with(scenario, {
        let context = context.clone();
        move |_| move || close_card(&context)
    });
    let Some(card) = &state.0 else {
        return Html::default();
    };
    let bounds_of = |id: &PartId| part_bounds.iter().find(|(own, _)| own == id).map(|(_, rect)| *rect);
    // `None` for the card of the brokers, and `Some(None)` for a part that is not in the picture.
    let card_bounds = card.part.as_ref().map(bounds_of);
    // Undo may have removed the part.
    if card_bounds == Some(None) {
        return Html::default();
    }
    // While the user picks a part to connect, each candidate gets a frame. One without an edit cannot be connected.
    let candidate_frame = |offer: &ConnectionCandidate| {
        let class = classes!("board-offer", offer.edit.is_none().then_some("is-refused"));
        bounds_of(&offer.part).map(|rect| html! { <div {class} style={style(rect)}></div> })
    };
    html! {
        <div class="board-marks" data-screen-only="">
            if let Some(Some(rect)) = card_bounds { <div class="board-chosen" style={style(rect)}></div> }
            <div>{ for card.offers.iter().flat_map(|(_, offers)| offers.iter()).filter_map(candidate_frame) }</div>
            // The card goes into a portal, because the picture would clip it.
            if let Some(host) = gloo::utils::document().get_element_by_id("card") {
                { create_portal(html! { <PartCard key={card.number} card={card.clone()} /> }, host) }
            }
        </div>
    }
}

fn style(Rect { x, y, w, h }: Rect) -> String {
    format!("left:{x:.0}px;top:{y:.0}px;width:{w:.0}px;height:{h:.0}px")
}
