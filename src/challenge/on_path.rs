//! A challenge within an assignment or a mock interview. Both store the design as the text of a design file.

use super::note_on_board;
use super::test::TestState;
use crate::context::{Pace, PageState, RunContext, address, use_after_intent, use_run};
use crate::store;
use partitura_exam::{Homework, plan_of};
use partitura_judge::Replay;
use partitura_lesson::practice::PathId;
use partitura_run::Plan;
use partitura_run::plan::link::Link;
use partitura_store::TabState;
use std::rc::Rc;
use yew::prelude::*;

fn address_of(plan: &Plan, path: PathId) -> Result<String, String> {
    let link = Link {
        path: Some(path),
        ..Link::from_plan(plan, None, None)
    };
    Ok(format!(
        "#{}",
        link.to_fragment().map_err(|too_long| too_long.to_string())?
    ))
}

/// Returns the URL fragment of the board with the design in `file`. If that cannot be parsed, the board has the
/// challenge's starting design.
pub fn board_address(challenge: &str, file: &str, path: PathId) -> String {
    let address = plan_of(challenge, file).and_then(|plan| address_of(&plan, path));
    address.unwrap_or_else(|_| path.address_of(challenge, None))
}

/// Leaves the open page, and plays `replay` on a design. If the design cannot be read, says why.
pub fn watch_design(context: &RunContext, design: Result<Plan, String>, replay: &Replay, path: PathId) {
    let plan = design.and_then(|design| replay.plan(&design));
    match plan.and_then(|plan| Ok((address_of(&plan, path)?, plan))) {
        Ok((fragment, plan)) => {
            context.dispatch::<TestState>().reduce_mut(|state| {
                state.watched = Some(Rc::new((plan, replay.clone())));
                state.is_watched_from_path = true;
            });
            address::open_fragment(&fragment);
            gloo::utils::window().scroll_to_with_x_and_y(0.0, 0.0);
        }
        Err(problem) => context.say(problem),
    }
}

/// Saves each change of a design that was opened from an assignment or a mock interview.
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
        if !is_change {
            return;
        }
        let Ok(setup) = design.setup() else { return };
        let file = design.scenario.write_design(&setup);
        match page.layout.path {
            Some(PathId::Mock) => note_on_board(&context, |interview| interview.design = file),
            _ => {
                let shown = store::read::<TabState>().assignment;
                store::change(|homework: &mut Homework| homework.note_design(&shown, &design.scenario.id, file));
            }
        }
    });
}

fn open_design(page: &PageState) -> Option<Plan> {
    let is_on_path = matches!(page.layout.path, Some(PathId::Assignment | PathId::Mock)) && page.is_challenge();
    is_on_path.then(|| page.playback.run().plan().only_settings())
}

/// Returns the link back to the page that led to the challenge; `None` without a `path`.
pub(super) fn way_back(path: Option<PathId>) -> Option<Html> {
    let [_, href, label] = path?.row();
    Some(html! { <a class="link" {href}>{ label }</a> })
}
