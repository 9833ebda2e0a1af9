//! *Watch it*: plays the run in which a requirement fails, with its metric above the picture.

use super::test::TestState;
use crate::components::button::button;
use crate::context::{Pace, RunContext, use_run};
use partitura_judge::{Replay, flaw_metric};
use partitura_lesson::ViewId;
use partitura_lesson::practice::PathId;
use partitura_run::controls::intent::Intent;
use partitura_run::{Plan, Side};
use std::rc::Rc;
use yew::prelude::*;
use yewdux::use_store_value;

/// Renders the button *Watch it*, which plays the test run `replay` on the current design.
pub(super) fn watch_button(context: &RunContext, replay: &Replay) -> Html {
    let replay = replay.clone();
    let onclick = context.callback(move |context, _| {
        let plan = replay.plan(context.read().playback.run().plan());
        let plan = match plan {
            Ok(plan) => plan,
            Err(problem) => return context.say(problem),
        };
        // `WatchedMetric` reads this state. The run was opened here, so it has no other page to link back to.
        let watched = Some(Rc::new((plan.clone(), replay.clone())));
        context.dispatch::<TestState>().reduce_mut(|state| {
            state.watched = watched;
            state.is_watched_from_path = false;
        });
        context.open_view(ViewId::System);
        context.execute(Intent::Watch(Box::new(plan), replay.from_us, replay.title.clone()));
        // On a phone the picture is above the requirements.
        gloo::utils::window().scroll_to_with_x_and_y(0.0, 0.0);
    });
    button("link", "watch").on(onclick).text("Watch it")
}

/// Shows the fault scenario that is being watched, the requirement that it violates, and the current size of the
/// violation. Also makes the playback skip the spans in which the run only waits.
#[partitura_component::component]
pub fn WatchedMetric() -> Html {
    let context = use_run(Pace::Picture(Side::Left));
    let state = use_store_value::<TestState>();
    let page = context.read();
    let run = page.playback.run();
    // The replay counts only while the open run still has its seed and its faults.
    let is_shown = |(plan, _): &&(Plan, Replay)| plan.seed == run.plan().seed && plan.actions == run.plan().actions;
    let replay = state.watched.as_deref().filter(is_shown).map(|(_, replay)| replay);
    // `counts.focus_changes` changes when another run is opened, whose playback needs the waits again.
    use_effect_with((replay.map(Replay::waits), page.counts.focus_changes), {
        let context = context.clone();
        move |(waits, _)| context.change(|page| page.playback.skip_waits(waits.clone().unwrap_or_default()))
    });
    let Some(replay) = replay else {
        return Html::default();
    };
    // The current size of the violation.
    let amount = replay.amount_at(run.now());
    let watch_without_faults = context.callback(|context, _| {
        let plan = context.read().playback.run().plan().only_settings();
        let from_us = plan
            .scenario
            .challenge
            .as_ref()
            .map_or(0, |challenge| challenge.healthy_until_us);
        context.execute(Intent::Watch(Box::new(plan), from_us, "A calm day".to_owned()));
    });
    let end = button("link", "end-watching").screen_only().on(watch_without_faults);
    // If a mock interview or the marks of a class have opened the run, a link back there replaces the button.
    let way_back = match page.layout.path {
        _ if !state.is_watched_from_path => None,
        Some(path @ PathId::Mock) => {
            let [_, href, label] = path.row();
            Some(html! { <a class="strong" {href}>{ label }</a> })
        }
        path @ Some(PathId::Marks) => super::on_path::way_back(path),
        _ => None,
    };
    let end = way_back.unwrap_or_else(|| end.text("End the fault"));
    let metric = replay.report.as_ref().map(|report| {
        let (label, value) = flaw_metric(report, amount);
        html! {
            <p>{ label }<strong class={classes!((amount > report.limit).then_some("is-over"))}>{ value }</strong></p>
        }
    });
    html! {
        <div class="watched" data-testid="watched">
            <div>
                if let Some(requirement) = &replay.demand { <p><b>{ format!("Not met: {requirement}") }</b></p> }
                <p>if replay.demand.is_some() { { &replay.title } } else { <b>{ &replay.title }</b> }{ end }</p>
            </div>
            { metric }
        </div>
    }
}
