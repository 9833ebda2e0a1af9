//! The row of one requirement of a challenge: whether it is met and why not, with a replay of the failure and a hint.

use super::note_on_board;
use super::watched::watch_button;
use crate::components::button::button;
use crate::components::icon::{Icon, icon_svg};
use crate::context::{Pace, use_run};
use crate::lesson::text::prose;
use partitura_judge::{RequirementState, RequirementVerdict, requirement_terms};
use partitura_lesson::challenge::Requirement;
use partitura_lesson::question_of;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(super) struct RequirementRowProps {
    /// The index of the requirement in the challenge.
    pub index: usize,
    pub requirement: Requirement,
    /// The verdict on the requirement; `None` before the first test.
    pub verdict: Option<RequirementVerdict>,
    /// Whether the verdict is on an earlier design.
    pub is_stale: bool,
}

/// Renders one requirement of a challenge with its verdict. A failed one offers a replay of the failure, and a hint.
#[partitura_component::component]
pub(super) fn RequirementRow(props: &RequirementRowProps) -> Html {
    let context = use_run(Pace::Still);
    let shows_hint = use_state_eq(|| false);
    let page = context.read();
    let requirement = &props.requirement;
    let scenario = page.playback.run().scenario();
    let Some(challenge) = &scenario.challenge else {
        return Html::default();
    };
    // An open verdict is shown like none.
    let verdict = props
        .verdict
        .as_ref()
        .filter(|verdict| verdict.state != RequirementState::Open);
    let (state, icon, word) = match verdict.map(|verdict| verdict.state) {
        Some(RequirementState::Met) => ("met", Some(Icon::Check), "Met: "),
        Some(RequirementState::Failed) => ("failed", Some(Icon::Close), "Not met: "),
        Some(RequirementState::Open) | None => ("open", None, ""),
    };
    let toggle = {
        let shows_hint = shows_hint.clone();
        let index = props.index;
        button("link", "hint")
            .pressed(*shows_hint)
            .on(context.callback(move |context, _| {
                // A mock interview keeps track of the hints that were opened.
                note_on_board(context, |interview| interview.note_hint(index));
                shows_hint.set(!*shows_hint);
            }))
    };
    // A replay runs on the current design, so it is not offered if the verdict is on an earlier one.
    let replay = if props.is_stale {
        None
    } else {
        verdict.and_then(|verdict| verdict.replay.as_ref())
    };
    let watch = replay.map(|replay| watch_button(&context, replay));
    let hint = verdict.and_then(|verdict| verdict.hint_text(requirement, &scenario.glossary));
    let is_failed = state == "failed";
    html! {
        <li class={classes!("requirement", (props.is_stale && verdict.is_some()).then_some("is-stale"))} data-state={state}
            data-testid={format!("demand-{}", props.index + 1)}>
            <i aria-hidden="true">{ icon.map(icon_svg) }</i>
            <details open={state != "met"}>
                <summary><h4><span class="visually-hidden">{ word }</span>{ &requirement.title }</h4></summary>
                <p>
                    if let Some(verdict) = verdict {
                        <b>{ &verdict.metric }</b>{ &verdict.rest }
                    } else {
                        { requirement_terms(challenge, requirement) }
                    }
                </p>
            </details>
            if is_failed {
                <p class="requirement-terms">{ requirement_terms(challenge, requirement) }</p>
                <p class="requirement-ways">{ watch }{ hint.is_some().then(|| toggle.text("Hint")) }</p>
            }
            if *shows_hint && let Some(hint) = hint {
                <p class="requirement-hint" data-testid="hint-text">
                    { prose(&hint, &scenario.glossary) }
                    if let Some(id) = verdict.and_then(|verdict| verdict.lesson(requirement)) {
                        { " Lesson: " }
                        // In another tab, so that the design stays open.
                        <a href={format!("#v1;scenario={id}")} target="_blank">{ question_of(id) }</a>
                    }
                </p>
            }
        </li>
    }
}
