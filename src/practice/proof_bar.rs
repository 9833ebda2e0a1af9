//! The bar above the run that demonstrates a question's answer. It says what to look for, and links back.

use super::parts::prose;
use crate::compare::ChosenMetrics;
use crate::site::use_first_focus;
use partitura_lesson::practice::{InterviewQuestion, PracticePage, PracticeSection};
use yew::prelude::*;
use yewdux::prelude::*;

#[derive(PartialEq, Properties)]
pub struct ProofBarProps {
    pub question: InterviewQuestion,
    pub way_back: PracticePage,
}

/// Renders the bar above a question's run. Limits the comparison table to the metrics that the answer is about, until
/// *All metrics* is pressed.
#[partitura_component::component]
pub fn ProofBar(ProofBarProps { question, way_back }: &ProofBarProps) -> Html {
    let bar = use_first_focus(());
    let shows_all = use_state(|| false);
    let metrics = question.compared_metrics();
    let is_limited = metrics.is_some() && !*shows_all;
    let chosen = use_dispatch::<ChosenMetrics>();
    let rows = match &metrics {
        Some(metrics) if is_limited => ChosenMetrics::Only(metrics.clone()),
        _ => ChosenMetrics::All,
    };
    // The table goes back to its usual rows when the bar is gone.
    use_effect_with(rows, move |rows| {
        chosen.set(rows.clone());
        move || chosen.set(ChosenMetrics::Differing)
    });
    let back = match way_back.section() {
        PracticeSection::Practice => "Back to the question",
        PracticeSection::CheatSheet => "Back to the cheat sheet",
    };
    let class = classes!("proof", is_limited.then_some("few"));
    html! {
        <aside {class} ref={bar} aria-label="What to look for" tabindex="-1">
            <a class="strong" href={way_back.to_string()}>{ back }</a>
            <p class="proof-text">{ prose(&question.see) }</p>
            if metrics.is_some() {
                // This toggles: a limited table shows all metrics next.
                <button class="quiet" onclick={move |_| shows_all.set(is_limited)}>
                    { if is_limited { "All metrics" } else { "Fewer metrics" } }
                </button>
            }
        </aside>
    }
}
