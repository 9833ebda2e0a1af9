//! A challenge within an assignment or a mock interview. Both store the design as the text of a design file.

use super::test::TestState;
use crate::context::{Pace, RunContext, address, use_run};
use partitura_exam::plan_of;
use partitura_judge::Replay;
use partitura_lesson::practice::PathId;
use partitura_run::Plan;
use partitura_run::link::Link;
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

/// Calls `keep` with the challenge's id and the design file, after each change of a design that was opened from `path`.
#[hook]
pub fn use_design_on(path: PathId, keep: fn(&RunContext, &str, String)) {
    let context = use_run(Pace::Still);
    let page = context.read();
    let is_on_path = page.layout.path == Some(path) && page.is_challenge();
    let context = context.clone();
    let previous_scenario = use_mut_ref(|| None);
    let plan = page.playback.run().plan();
    // An edit keeps the scenario instance, but each opened link has a new one. A link does not count as a change, or
    // the browser's Back button would replace the design with an older one.
    let is_edit = previous_scenario
        .replace(Some(plan.scenario.clone()))
        .is_some_and(|before| Rc::ptr_eq(&before, &plan.scenario));
    // Loading a design file does count, although it brings a new instance.
    let is_file = page.origin.is_some();
    use_effect_with(is_on_path.then(|| plan.only_settings()), move |plan| {
        if (is_edit || is_file)
            && let Some(plan) = plan
            && let Ok(setup) = plan.setup()
        {
            keep(&context, &plan.scenario.id, plan.scenario.write_design(&setup));
        }
    });
}

/// Returns the link back to the page that led to the challenge; `None` without a `path`.
pub(super) fn way_back(path: Option<PathId>) -> Option<Html> {
    let [_, href, label] = path?.row();
    Some(html! { <a class="link" {href}>{ label }</a> })
}
