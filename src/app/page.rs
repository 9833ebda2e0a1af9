//! The layout of the page of a run.

use super::back_bar::BackBar;
use super::header::Header;
use super::more;
use crate::challenge::{ChallengePanel, WatchedMetric};
use crate::compare::Pair;
use crate::components::button::button;
use crate::components::focus::{focus_stage, recover_focus};
use crate::components::topics;
use crate::context::title::use_title;
use crate::context::{Pace, files, use_run};
use crate::lesson::{Task, TextPanel, caption};
use crate::live::{LiveBar, awaits_picture};
use crate::panel::{self, Panel};
use crate::practice::mock::MockClock;
use crate::presets::Presets;
use crate::slides::Slide;
use crate::stage::{FixesTable, StageBar};
use crate::stage_foot::StageFoot;
use crate::timeline::Timeline;
use crate::views::{KeysView, Picture};
use gloo::timers::callback::Timeout;
use partitura_engine::base::Micros;
use partitura_format::clock_ms;
use partitura_lesson::ViewId;
use partitura_run::Side;
use partitura_run::controls::intent::Intent;
use yew::prelude::*;

/// Lays out the page of a run: the header, the text, the picture, the panel and the timeline. The style sheets arrange
/// them by the `data-` attributes.
#[partitura_component::component]
pub(super) fn Page() -> Html {
    let context = use_run(Pace::Controls);
    let page = context.read();
    let shown = context.shown(Side::Left);
    let layout = &page.layout;
    let is_interview = page.is_interview();
    // The stage is the mode with only the picture and its controls.
    let is_stage = page.playback.mode().is_stage();
    let is_lesson = page.playback.is_lesson();
    let has_timeline = if is_lesson {
        // `pointed` is what the open step highlights, which can be the timeline.
        layout.has_lesson_tools || shown.pointed.timeline
    } else {
        !is_stage && !is_interview
    };
    let has_panel = !is_interview && !is_stage && panel::is_needed(&page.playback, &shown.pointed);
    let ondrop = context.callback(|context, event: DragEvent| {
        event.prevent_default();
        files::read(context, files::dropped(&event));
    });
    use_focus_in_view(layout.view);
    let scenario = page.playback.run().scenario();
    use_title(if page.is_free_mode() {
        "Free mode"
    } else {
        &scenario.title
    });
    // Only the view *Keys* is not of the run. It is a tool of its own, without the text, the panel and the timeline.
    let is_challenge = page.is_challenge() && !layout.is_presenting && layout.view.is_of_the_run();
    let clock = is_interview.then(|| html! { <MockClock /> });
    let folded = |is_folded: bool| if is_folded { "folded" } else { "open" };
    html! {
        <div
            class="page"
            data-mode={if is_lesson { "lesson" } else { "lab" }}
            data-question={caption::has_question(&page.playback).then_some("")}
            data-watching={caption::is_watching(&page.playback).then_some("")}
            data-stage={is_stage.then_some("")}
            data-timeline={has_timeline.then_some("")}
            data-draw={page.playback.details().map(|details| details.to_string())}
            data-challenge={is_challenge.then_some("")}
            data-interview={is_interview.then_some("")}
            data-view={layout.view.name()}
            data-presenting={layout.is_presenting.then_some("")}
            data-run-details={layout.has_run_details.then_some("")}
            data-text={folded(layout.is_text_folded)}
            data-side={if has_panel { folded(layout.is_panel_folded) } else { "none" }}
            data-marking={shown.pointed.is_marking.then_some("")}
            data-points-timeline={shown.pointed.timeline.to_string()}
            data-points-clock={shown.pointed.clock.to_string()}
            ondragover={|event: DragEvent| event.prevent_default()}
            {ondrop}
        >
            if layout.is_presenting {
                <Slide />
            } else {
                <nav class="skip" aria-label="Shortcut" data-screen-only="">
                    { button("strong", "skip").on(Callback::from(|_| focus_stage())).text("Skip to the picture") }
                </nav>
                <Header />
                if !layout.view.is_of_the_run() { <BackBar /> }
                // Always mounted, so that it keeps the user's own keys while another view is open.
                <KeysView />
                if layout.view.is_of_the_run() {
                    if is_challenge {
                        <ChallengePanel on_more={context.callback(more::choose)} {clock} />
                    } else if !is_stage {
                        <TextPanel />
                    }
                    <Stage />
                    if has_panel { <Panel /> }
                    if has_timeline { <Timeline /> }
                } else {
                    <Task />
                }
            }
        </div>
    }
}

/// Moves the keyboard focus to the new view when `view` changes, because the element that opened it disappears with the
/// old view.
#[hook]
fn use_focus_in_view(view: ViewId) {
    let before = use_mut_ref(|| view);
    use_effect_with(view, move |view| {
        // The new view is drawn after this component.
        let timer = (before.replace(*view) != *view).then(|| Timeout::new(0, recover_focus));
        move || drop(timer)
    });
}

/// The middle of the page: the picture, or two of them.
#[partitura_component::component]
fn Stage() -> Html {
    let context = use_run(Pace::Controls);
    let playback = &context.read().playback;
    let on_intent = context.on_intent();
    let shown = context.shown(Side::Left);
    // A page that follows a live server has nothing to draw before the first topic exists.
    let has_picture = !awaits_picture(&context.read());
    html! {
        <main class="stage-area" tabindex="-1">
            <Presets />
            <LiveBar />
            <BackBar />
            if context.read().is_challenge() { <WatchedMetric /> }
            if context.read().has_topic_bar() && has_picture { { topics::bar(playback.run(), &shown, &on_intent) } }
            if playback.is_comparing() {
                <Pair />
            } else if has_picture {
                { caption::view(playback, &on_intent) }
                <Picture side={Side::Left} />
            }
            if playback.mode().is_stage() { <FixesTable /><StageBar /><StageFoot /> }
            <Seeking />
        </main>
    }
}

/// Shows the progress of a seek, and a button to stop it.
#[partitura_component::component]
fn Seeking() -> Html {
    /// A seek over less virtual time than this takes only a few frames, and shows no progress bar.
    const SHORT_US: Micros = 500_000;
    let context = use_run(Pace::Progress);
    let playback = &context.read().playback;
    let on_intent = context.on_intent();
    let Some(seek) = playback.seek() else {
        return Html::default();
    };
    // A seek can still be in progress although the run has reached its target.
    if !playback.is_seeking() || seek.to.saturating_sub(seek.from) <= SHORT_US {
        return Html::default();
    }

    let done = playback.run().now().saturating_sub(seek.from);
    let whole = seek.to - seek.from;
    let stop = on_intent.reform(|_| Intent::StopSeeking);
    html! {
        <div class="seeking-anchor">
            <div class="seeking" role="status" data-screen-only="">
                if let Some(sought) = playback.sought() {
                    <span>{ format!("Looking for {sought}") }</span>
                } else {
                    <span>{ "Going to " }<span class="mono">{ clock_ms(seek.to) }</span></span>
                }
                <progress max={whole.to_string()} value={done.to_string()} aria-label="Progress"></progress>
                { button("quiet", "").on(stop).text("Stop here") }
            </div>
        </div>
    }
}
