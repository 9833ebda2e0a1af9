//! One slide: the picture, one caption and one metric.

use super::{Msg, SlidesState, parts, update};
use crate::browser::has_full_screen;
use crate::browser::home;
use crate::challenge::WatchedMetric;
use crate::compare::SideStatus;
use crate::components::button::button;
use crate::components::topics;
use crate::context::{Pace, PageState, address, use_run};
use crate::lesson::Task;
use crate::lesson::caption::time_symbol;
use crate::lesson::control::StepControl;
use crate::presets::Presets;
use crate::stage::{FixesTable, StageBar};
use crate::stage_foot::Counters;
use crate::views::Picture;
use partitura_lesson::Detail;
use partitura_run::{Run, Side};
use partitura_scene::details::ShownDetails;
use partitura_scene::slides::beat::Beat;
use partitura_scene::slides::number;
use yew::prelude::*;
use yewdux::use_store_value;

/// The page in *Present* mode or embedded: the picture of each run below its caption and metric, then the lesson's text
/// and the controls.
#[partitura_component::component]
pub fn Slide() -> Html {
    let context = use_run(Pace::Controls);
    let state = use_store_value::<SlidesState>();
    let page = context.read();
    let shown = context.shown(Side::Left);
    let contrast = context.contrast();
    let playback = &page.playback;
    let on = context.callback(update);
    // The metric that the viewer has chosen. A click turns to the next one.
    let chosen_metric = |run: &Run| {
        let (name, value) = number::chosen(run, state.turns);
        let is_fixed = false;
        parts::number((&name, value), is_fixed, &on)
    };
    // A test run of a challenge has its own metric, `WatchedMetric`. Unlike a design, it has actions.
    let is_watched = page.is_challenge() && !playback.run().plan().actions.is_empty();
    let lag_matters = ShownDetails::from_playback(playback).has(Detail::Lag) && !is_watched;
    let one_run = |(side, run): (Side, &Run)| {
        // `contrast` is set if two runs are compared.
        let head = match &contrast {
            Some(contrast) => html! {
                <>
                    <div class="slide-side"><h2>{ contrast.titles.or_left(side) }</h2><SideStatus {side} /></div>
                    { chosen_metric(run) }
                </>
            },
            None => html! {
                <>
                    { parts::caption(playback, &shown.symptoms, &on) }
                    if playback.mode().is_stage() {
                        <Counters />
                    } else if let Some(metric) = playback.metric() {
                        // The step's own metric is fixed, so a click does not change it.
                        { parts::number(metric, true, &on) }
                    } else if lag_matters {
                        { chosen_metric(run) }
                    }
                </>
            },
        };
        html! {
            <div key={side.word()} class="slide-run">
                if parts::open_question(playback).is_none() { <div class="slide-head">{ head }</div> }
                <Picture {side} />
            </div>
        }
    };
    html! {
        <main class="slide" data-testid="slide">
            <h1 class="visually-hidden">{ &playback.run().scenario().title }</h1>
            if page.is_challenge() { <WatchedMetric /> }
            if page.has_topic_bar() { { topics::bar(playback.run(), &shown, &context.on_intent()) } }
            <div class="slide-runs">{ for playback.runs().iter().map(one_run) }</div>
            if playback.step().is_none() { <Task /> }
            { parts::card(playback, state.beat(&page), &on) }
            if playback.is_lesson() && state.beat(&page) != Beat::Remember { <StepControl /> }
            if !page.layout.is_embedded {
                <Presets />
                if playback.mode().is_stage() { <FixesTable /><StageBar /> }
            }
            { time_symbol(playback) }
            { parts::foot(playback, way_out(&page, &on), &on) }
        </main>
    }
}

/// Renders the buttons for full screen and for leaving the slides. An embedded run gets a link to the whole app
/// instead.
fn way_out(page: &PageState, on: &Callback<Msg>) -> Html {
    if !page.layout.is_embedded {
        let full_screen = button("ghost full-screen", "").on(on.reform(|_| Msg::FullScreen));
        let leave = button("ghost leave", "leave").on(on.reform(|_| Msg::Leave));
        let share = button("ghost", "share").on(on.reform(|_| Msg::Share));
        let share = page.playback.mode().is_stage().then(|| share.text("Share"));
        return html! { <>{ share }if has_full_screen() { { full_screen.text("Full screen (F)") } }{ leave.text("Leave (P)") }</> };
    }
    // Link to the same moment of the run, without `?embed`.
    // Until the viewer changes something, the address still describes the run.
    let changed_link = if page.is_touched {
        page.link().to_fragment().ok()
    } else {
        None
    };
    let fragment = changed_link.map_or_else(address::fragment, |fragment| format!("#{fragment}"));
    let href = home() + &fragment;
    html! { <a class="ghost whole-run" {href} target="_blank" rel="noopener">{ "Open the whole run" }</a> }
}
