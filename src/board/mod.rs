//! The design board, which makes the *System* map editable: adding, naming, connecting and removing parts, and changing
//! their settings.

mod card;
mod choices;
mod connections;
mod marks;
mod tools;

pub use marks::{BoardMarks, CardPortal};
pub use tools::BoardTools;

use crate::context::{PageState, RunContext};
use partitura_design_board::{Board, ConnectionCandidate, Direction, Edit, PartId};
use partitura_lesson::ViewId;
use partitura_run::Run;
use partitura_run::controls::intent::Intent;
use partitura_run::playback::Mode;
use std::rc::Rc;
use yew::Callback;
use yewdux::Store;

/// The open card, if there is one.
#[derive(Default, Clone, PartialEq, Store)]
struct BoardState(Option<OpenCard>);

#[derive(Default, Clone, PartialEq)]
struct OpenCard {
    /// The part that the card shows; `None` for the brokers.
    part: Option<PartId>,
    /// A counter of opened cards, used as the Yew key, so that a card stays mounted while its part changes.
    number: u32,
    /// Whether the part was just added, so that its name field gets the focus.
    is_new: bool,
    /// The direction and the candidate parts, while the user picks a part to connect.
    offers: Option<(Direction, Rc<[ConnectionCandidate]>)>,
    /// Opens the menu of faults for the clicked part.
    on_faults: Option<Callback<()>>,
    /// Why the last change was refused.
    problem: Option<String>,
}

/// Whether the map is an editable design board now. A lesson, a slide and a comparison only show their runs.
pub fn is_open(page: &PageState) -> bool {
    let layout = &page.layout;
    let is_free = matches!(page.playback.mode(), Mode::Stage | Mode::Workbench) && !layout.is_presenting;
    is_free && layout.view == ViewId::System && !page.playback.is_comparing()
}

/// Handles a click on a part: connects it if the user is picking a part to connect, and otherwise opens its card.
pub fn choose_part(context: &RunContext, part: PartId, on_faults: Option<Callback<()>>) {
    let open = context.dispatch::<BoardState>().get();
    let offers = open
        .0
        .iter()
        .flat_map(|card| &card.offers)
        .flat_map(|(_, offers)| offers.iter());
    match offers.into_iter().find(|offer| offer.part == part) {
        Some(ConnectionCandidate { edit: Some(edit), .. }) => _ = apply(context, edit),
        Some(ConnectionCandidate { note, .. }) => change_card(context, |card| card.problem = Some(note.clone())),
        None => open_card(context, Some(part), false, on_faults),
    }
}

fn open_card(context: &RunContext, part: Option<PartId>, is_new: bool, on_faults: Option<Callback<()>>) {
    context.dispatch::<BoardState>().reduce_mut(|BoardState(open)| {
        *open = Some(OpenCard {
            part,
            number: open.as_ref().map_or(0, |card| card.number + 1),
            is_new,
            on_faults,
            ..OpenCard::default()
        });
    });
}

fn change_card(context: &RunContext, change: impl FnOnce(&mut OpenCard)) {
    (context.dispatch::<BoardState>()).reduce_mut(|BoardState(open)| open.as_mut().map_or_default(change));
}

fn close_card(context: &RunContext) {
    context.dispatch::<BoardState>().set(BoardState(None));
}

/// Applies an edit, or shows in the open card why it is refused. Returns whether it was applied.
fn apply(context: &RunContext, edit: &Edit) -> bool {
    // Translate the edit into intents, which are the changes that the page can execute.
    let intents = intents_for(edit, context.read().playback.run());
    let problem = intents.as_ref().err().cloned();
    let is_possible = problem.is_none();
    change_card(context, |card| {
        card.problem = problem;
        // Close the list of parts to connect to.
        card.offers = None;
        // The card finds its part by name, so it has to follow a rename.
        if is_possible
            && let Edit::Rename(_, name) = edit
            && let Some(part) = &mut card.part
        {
            part.name.clone_from(name);
        }
    });
    if let Ok(intents) = intents {
        context.change(|page| intents.into_iter().for_each(|intent| page.execute(intent)));
    }
    is_possible
}

/// Returns the intents of an edit: actions on the running system if it can take them, or else a new run.
fn intents_for(edit: &Edit, run: &Run) -> Result<Vec<Intent>, String> {
    if let Edit::Choose(part, _) = edit
        && let Some(selection) = card::selection_of(part.as_ref(), run, &Board::from_run(run))
        && let Some(commands) = edit.to_commands(run, &selection)?
    {
        let actions = commands.into_iter().map(Intent::Act);
        return Ok([Intent::Show(selection)].into_iter().chain(actions).collect());
    }
    Ok(vec![edit.to_intent(run.plan())?])
}
