//! The branches below the timeline: other continuations of the run, which the user has left and can return to.

use crate::components::button::button;
use partitura_engine::base::Micros;
use partitura_format::clock_ms;
use partitura_run::controls::intent::Intent;
use partitura_run::derived::history::Mark;
use partitura_run::playback::BranchLane;
use partitura_scene::timeline::layout::percent;
use yew::{Callback, Html, html};

/// Renders the branches of the run that the user has left. Each is a line along the time axis, with a dot for each
/// event and a button that returns to it. `span` is the length of the axis.
pub(super) fn view(lanes: &[BranchLane], span: Micros, on_intent: &Callback<Intent>) -> Html {
    let dot = |mark: &Mark| {
        let title = format!("{}: {}", clock_ms(mark.at_us), mark.label);
        let (_, _, class) = super::axis::look_of(mark.kind);
        html! { <i {class} style={format!("left: {:.3}%", percent(mark.at_us, span))} {title}></i> }
    };
    let lane = |(number, lane): (usize, &BranchLane)| {
        let from = percent(lane.from_us, span);
        let until = percent(lane.until_us, span);
        // The label goes on the side of the line that has more space.
        let class = if from > 100.0 - until { "branch late" } else { "branch" };
        let back = button("", "branch").on(on_intent.reform(move |_| Intent::Return(number)));
        html! {
            <li {class} style={format!("--from: {from:.3}%; --until: {until:.3}%")}>
                { for lane.marks.iter().map(dot) }
                { back.text(format!("Return to the run {}", lane.label)) }
            </li>
        }
    };
    html! {
        if !lanes.is_empty() { <ol class="branches" aria-label="Branches">{ for lanes.iter().enumerate().map(lane) }</ol> }
    }
}
