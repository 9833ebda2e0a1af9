//! What the board draws over the map: the frame of the open part, and what can be connected to it.

use super::card::PartCard;
use super::{BoardState, close_card};
use crate::context::{Pace, use_run};
use partitura_design_board::{ConnectionCandidate, PartId};
use partitura_draw::Rect;
use yew::prelude::*;
use yewdux::{Store, use_dispatch, use_store_value};

#[derive(PartialEq, Properties)]
pub struct BoardMarksProps {
    /// The bounds of the parts in the picture. If a part has several, the first is its main node.
    pub part_bounds: Vec<(PartId, Rect)>,
}

/// Frames the part of the open card, and the parts that it can be connected to.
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
    let bounds_of = |id: &PartId| part_bounds.iter().find(|(own, _)| own == id).map(|(_, rect)| *rect);
    // `None` for the card of the brokers, and `Some(None)` for a part that is not in the picture.
    let card_bounds = state.0.as_ref().and_then(|card| card.part.as_ref()).map(bounds_of);
    // Undo may have removed the part, and a new one is in the picture only after the next frame.
    let card = state.0.as_ref().filter(|_| card_bounds != Some(None));
    let placed = use_dispatch::<PlacedCard>();
    use_effect_with(card.map(|card| card.number), move |number| {
        placed.set(PlacedCard(*number));
    });
    let Some(card) = card else {
        return Html::default();
    };
    // While the user picks a part to connect, each candidate gets a frame. One without an edit cannot be connected.
    let candidate_frame = |offer: &ConnectionCandidate| {
        let class = classes!("board-offer", offer.edit.is_none().then_some("is-refused"));
        bounds_of(&offer.part).map(|rect| html! { <div {class} style={style(rect)}></div> })
    };
    html! {
        <div class="board-marks" data-screen-only="">
            if let Some(Some(rect)) = card_bounds { <div class="board-chosen" style={style(rect)}></div> }
            <div>{ for card.offers.iter().flat_map(|(_, offers)| offers.iter()).filter_map(candidate_frame) }</div>
        </div>
    }
}

/// The number of the open card, once its part is in the picture.
#[derive(Default, PartialEq, Store)]
struct PlacedCard(Option<u32>);

/// Renders the open card outside the picture, which would clip it.
#[partitura_component::component]
pub fn CardPortal() -> Html {
    let state = use_store_value::<BoardState>();
    let placed = use_store_value::<PlacedCard>();
    let card = state.0.as_ref().filter(|card| placed.0 == Some(card.number));
    let content = html! { if let Some(card) = card { <PartCard key={card.number} card={card.clone()} /> } };
    let host = gloo::utils::document().get_element_by_id("card");
    host.map_or_default(|host| create_portal(content, host))
}

fn style(Rect { x, y, w, h }: Rect) -> String {
    format!("left:{x:.0}px;top:{y:.0}px;width:{w:.0}px;height:{h:.0}px")
}
