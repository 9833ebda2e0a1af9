//! Saves each change of a design: in its assignment, in its mock interview, or else as the user's own.

use super::note_on_board;
use crate::context::{Pace, PageState, RunContext, use_after_intent, use_run};
use crate::store;
use partitura_exam::{Homework, plan_of};
use partitura_lesson::Scenario;
use partitura_lesson::practice::PathId;
use partitura_run::Plan;
use partitura_store::{ChallengeDesigns, RecentFiles, TabState};
use std::rc::Rc;
use yew::prelude::*;

#[hook]
pub fn use_design_saving() {
    let context = use_run(Pace::Still);
    let last_design = use_mut_ref(|| open_design(&context.read()));
    use_after_intent(move |context| {
        let page = context.read();
        let design = open_design(&page);
        let (Some(before), Some(design)) = (last_design.replace(design.clone()), design) else {
            return;
        };
        // An edit keeps the scenario instance, but each opened link has a new one. A link does not count as a change, or
        // the browser's Back button would replace the design with an older one. Loading a design file does count.
        let is_same_run = Rc::ptr_eq(&before.scenario, &design.scenario);
        let is_change = if is_same_run { before != design } else { page.is_touched };
        let path = page.layout.path;
        drop(page);
        if is_change && let Some(replaced) = save(&context, &design, path) {
            let edited = if is_same_run { &before } else { &design };
            keep_unless_edited(&context, &replaced, edited);
        }
    });
}

/// The design on the board, unless it is there only to be looked at, as that of a student whose work is marked.
fn open_design(page: &PageState) -> Option<Plan> {
    let is_own = matches!(page.layout.path, None | Some(PathId::Assignment | PathId::Mock));
    (is_own && page.is_challenge() && !page.layout.is_embedded).then(|| page.playback.run().plan().only_settings())
}

/// Saves a design where it belongs. Returns the file of the design that it replaces.
fn save(context: &RunContext, design: &Plan, path: Option<PathId>) -> Option<String> {
    let id = &design.scenario.id;
    let file = design.scenario.write_design(&design.setup().ok()?);
    let mut replaced = None;
    match path {
        Some(PathId::Mock) => note_on_board(context, |interview| {
            replaced = Some(std::mem::replace(&mut interview.design, file));
        }),
        Some(_) => {
            let shown = store::read::<TabState>().assignment;
            store::change(|homework: &mut Homework| replaced = homework.note_design(&shown, id, file));
        }
        // A file or a task can have the id of a built-in challenge.
        None if Scenario::built_in(id).as_ref() != Some(&design.scenario) => {}
        None => store::change(|designs: &mut ChallengeDesigns| replaced = designs.insert(id, file)),
    }
    replaced
}

/// Adds a `replaced` design to the recent files, unless it is the one that the user has just `edited`. It can be from
/// another tab, or the board can be that of a link.
fn keep_unless_edited(context: &RunContext, replaced: &str, edited: &Plan) {
    let id = &edited.scenario.id;
    let as_file = |plan: &Plan| plan.setup().map(|setup| plan.scenario.write_design(&setup));
    // A design that cannot be read any more is kept, too.
    let is_known = plan_of(id, replaced).is_ok_and(|plan| plan.changes() == 0 || as_file(&plan) == as_file(edited));
    if is_known {
        return;
    }
    let name = format!("{id}-earlier-design.toml");
    store::change(|files: &mut RecentFiles| files.add(&name, replaced));
    context.say(format!(
        "This replaces your earlier design. The start page lists that as {name}."
    ));
}
