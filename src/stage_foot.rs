//! The foot of the stage: its steps through time, the history of the run, its counters, and what to try next.

use crate::components::button::button;
use crate::components::keyed_text::keyed_text;
use crate::components::transport;
use crate::context::{Pace, use_run, use_unless_seeking};
use crate::timeline::{Scrubber, revert_button};
use crate::views::drawing::use_with_picture;
use partitura_format::grouped;
use partitura_run::Side;
use partitura_run::controls::intent::{Intent, UndoDirection};
use partitura_run::playback::Playback;
use partitura_run::time::stops::MilestoneStop;
use partitura_scene::stage::{Counter, counters, suggestion};
use yew::prelude::*;

#[partitura_component::component]
pub fn StageFoot() -> Html {
    let context = use_run(Pace::Controls);
    let playback = &context.read().playback;
    let on_intent = context.on_intent();
    let step = |id: &'static str, text: &'static str, title: &'static str, intent: Intent| {
        button("quiet", id)
            .title(title)
            .on(on_intent.reform(move |_| intent.clone()))
            .text(text)
    };
    let suggested = button("strong", "suggestion");
    let suggestion = match suggestion(playback) {
        Some((label, intent)) => suggested.on(on_intent.reform(move |_| intent.clone())).text(label),
        None => suggested.unavailable(true).text("Try a control"),
    };
    html! {
        <div class="stage-foot">
            <div class="steps" role="group" aria-label="Playback" data-screen-only="">
                { transport::play(playback.is_playing(), &on_intent) }
                { revert_button(UndoDirection::Undo, playback.next_change(UndoDirection::Undo), &on_intent) }
                { step("back", "‹ Back", "Back to the last milestone (←)", Intent::PreviousStep) }
                { step("next", "Next ›", "Play to the next milestone (→)", Intent::NextStep) }
            </div>
            <div class="history" data-screen-only="">{ history(playback) }<Scrubber /></div>
            <Counters />
            <div class="suggestion" data-screen-only="">
                { suggestion }
            </div>
        </div>
    }
}

/// Draws the lag over time, a tick for each milestone, and the present moment.
fn history(playback: &Playback) -> Html {
    /// The least lag at the top, so that the noise of a calm run stays flat.
    const MIN_TOP: u64 = 100;
    let span_us = playback.span() as f64;
    let x = |at_us: u64| 1_000.0 * at_us as f64 / span_us;
    let mut points = String::new();
    if let Some(history) = playback.history(Side::Left) {
        let top = history
            .buckets()
            .iter()
            .map(|bucket| bucket.lag)
            .fold(MIN_TOP, u64::max) as f64;
        let point = |(index, lag): (u64, u64)| {
            format!(
                "{:.0},{:.0} ",
                x(index * history.width_us()),
                96.0 - 92.0 * lag as f64 / top
            )
        };
        points.extend((0..).zip(history.buckets().iter().map(|bucket| bucket.lag)).map(point));
    }
    let tick = |at_us: u64| format!("M{:.0} 0V100", x(at_us));
    let stops = MilestoneStop::all(playback.run());
    html! {
        <svg viewBox="0 0 1000 100" preserveAspectRatio="none" aria-hidden="true">
            <path class="milestones" d={String::from_iter(stops.iter().map(|stop| tick(stop.at_us)))} />
            <polyline {points} />
            <path class="now" d={tick(playback.moment())} />
        </svg>
    }
}

/// The counters of the open tab. They change when the picture does.
#[partitura_component::component]
pub fn Counters() -> Html {
    let context = use_run(Pace::Controls);
    let playback = &context.read().playback;
    let counter = |Counter {
                       id,
                       label,
                       value,
                       is_bad,
                   }| {
        html! {
            <div key={id} class={classes!(is_bad.then_some("bad"))}>
                <dt>{ keyed_text(&label, playback.run().focus()) }</dt>
                <dd data-testid={format!("counter-{id}")} data-value={value.to_string()}>{ grouped(value) }</dd>
            </div>
        }
    };
    let all = use_unless_seeking(playback, || {
        html! { <dl class="counters">{ for counters(playback.run(), playback.stage_tab()).into_iter().map(counter) }</dl> }
    });
    use_with_picture(&context, "", all)
}
