//! A challenge within an assignment or a mock interview. Both store the design as the text of a design file.

use super::test::TestState;
use crate::context::{RunContext, address};
use partitura_exam::plan_of;
use partitura_judge::Replay;
use partitura_lesson::practice::PathId;
use partitura_run::Plan;
use partitura_run::plan::link::Link;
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

/// Returns the link back to the page that led to the challenge; `None` without a `path`.
pub(super) fn way_back(path: Option<PathId>) -> Option<Html> {
    let [_, href, label] = path?.row();
    Some(html! { <a class="link" {href}>{ label }</a> })
}
