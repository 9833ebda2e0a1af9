//! The buttons below the map that add a part, and the one that opens the brokers.

use super::open_card;
use crate::components::button::button;
use crate::context::{Pace, RunContext, use_run};
use partitura_design_board::{Board, Edit, PartKind};
use partitura_run::controls::intent::{Intent, UndoDirection};
use yew::prelude::*;

const KINDS: [(PartKind, &str); 5] = [
    (PartKind::Producers, "Producer"),
    (PartKind::Topic, "Topic"),
    (PartKind::Consumers, "Consumers"),
    (PartKind::StreamStep, "Stream step"),
    (PartKind::Database, "Database"),
];

/// Renders the buttons below the design board: one for each kind of part that can be added, and one for the brokers.
#[partitura_component::component]
pub fn BoardTools() -> Html {
    let context = use_run(Pace::Still);
    let page = context.read();
    let board = Board::from_run(page.playback.run());
    let add_button = |(kind, name): (PartKind, &str)| {
        button("ghost", format!("add-{}", kind.name()))
            .label(format!("Add: {name}"))
            .on(context.callback(move |context, _| add(context, kind)))
            .text(format!("+ {name}"))
    };
    let brokers = button("ghost", "board-brokers").title("Choose the number of brokers");
    // The card without a part is that of the brokers. It is not newly added, and has no menu of faults.
    let brokers = brokers.on(context.callback(|context, _| open_card(context, None, false, None)));
    let undo = button("ghost", "undo").on(context.on_intent().reform(|_| Intent::Revert(UndoDirection::Undo)));
    html! {
        <div class="board-tools" role="group" aria-label="Add a part" data-screen-only="">
            <div>
                { for KINDS.into_iter().filter(|(kind, _)| board.check_new(*kind).is_ok()).map(add_button) }
                // The board of an interview has no timeline, which is where Undo usually is.
                if page.is_interview() { { undo.text("Undo") } }
                { brokers.text("Brokers…") }
            </div>
        </div>
    }
}

fn add(context: &RunContext, kind: PartKind) {
    let board = || Board::from_run(context.read().playback.run());
    let id = board().spare_id(kind);
    let intent = Edit::Add(id.clone()).to_intent(context.read().playback.run().plan());
    // A toast says why if the run has no capacity for another part.
    match intent {
        Ok(intent) => context.execute(intent),
        Err(problem) => context.say(problem),
    }
    if board().part(&id).is_some() {
        open_card(context, Some(id), true, None);
    }
}
