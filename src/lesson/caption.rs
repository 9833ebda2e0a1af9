//! The line above the picture: what is happening, the metric of the step, and what a change will lead to.

use crate::components::button::button;
use crate::components::icon::{Icon, icon_svg};
use crate::components::metric::{MetricDisplay, MetricForm};
use crate::components::status_line::status_line;
use crate::context::{Pace, use_run, use_unless_seeking};
use crate::views::drawing::use_with_picture;
use partitura_format::time_exact;
use partitura_run::Side;
use partitura_run::controls::intent::Intent;
use partitura_run::derived::symptom::Symptoms;
use partitura_run::playback::{Playback, SkippedWait};
use partitura_scene::lesson::tap;
use partitura_scene::status_line::StatusLine;
use yew::{Callback, Html, classes, html};

/// Renders a badge while the clip is fast-forwarding, or after it has skipped some time.
pub fn time_symbol(playback: &Playback) -> Html {
    let (id, label) = match (playback.later().map(SkippedWait::label), playback.is_fast_forward()) {
        (Some(later), _) => ("later", later),
        (None, true) => ("fast-forward", "fast forward".to_owned()),
        (None, false) => return Html::default(),
    };
    let class = classes!("later", playback.later().is_none().then_some("is-fast"));
    html! {
        <p {class} role="status" data-screen-only="" data-testid={id}>
            { icon_svg(Icon::FastForward) }<span>{ label }</span>
        </p>
    }
}

/// Renders the status line and the metric of the step. They change when the picture does, so that all three show the same
/// moment.
#[partitura_component::component]
fn LineAndMetric() -> Html {
    let context = use_run(Pace::Picture(Side::Left));
    let playback = &context.read().playback;
    let mut text = String::new();
    let line = use_unless_seeking(playback, || {
        // An invitation to tap the picture replaces the status line.
        let line = match tap::hint(playback) {
            Some(hint) => StatusLine::plain(&hint),
            None => line(playback, &context.shown(Side::Left).symptoms),
        };
        text.clone_from(&line.text);
        let has_time = true;
        status_line(&line, playback.run().focus(), has_time)
    });
    let metric = use_unless_seeking(playback, || metric(playback));
    // While the run plays, the picture lags behind it, so both are delayed as much. New words in `text` also wait until
    // the old ones could be read. The metric passes none, so it never waits for that.
    let line = use_with_picture(&context, &text, line);
    let metric = use_with_picture(&context, "", metric);
    html! { <>{ line }{ metric }</> }
}

pub fn metric(playback: &Playback) -> Html {
    html! {
        if let Some((name, value)) = playback.metric() {
            <p class="step-metric" data-testid="figure">
                <MetricDisplay form={MetricForm::NameFirst} name={name.to_owned()} {value} />
            </p>
        }
    }
}

/// Returns whether the open step has a question. A phone then keeps the space free that the line needs after the answer, so
/// that the picture stays where it is.
pub fn has_question(playback: &Playback) -> bool {
    playback.step().is_some_and(|step| step.ask.is_some()) && !playback.is_at_summary()
}

/// Returns whether the reader has answered, and the clip has not ended. A phone then gives the picture the space of the
/// answers.
pub fn is_watching(playback: &Playback) -> bool {
    has_question(playback) && !playback.is_asking() && !playback.is_clip_over() && playback.control_use().is_none()
}

/// Returns the status line of the left run, or a default text if there is nothing to report.
pub fn line(playback: &Playback, symptoms: &Symptoms) -> StatusLine {
    match StatusLine::from_playback(playback, Side::Left, symptoms) {
        Some(line) => line,
        None if playback.is_asking() && playback.action_question().is_some() => StatusLine::plain("What do you do?"),
        None if playback.is_asking() => StatusLine::plain("What happens next?"),
        // A title such as "A broker dies" would read as an event that has happened.
        None if playback.is_lesson() => StatusLine::plain(""),
        None => StatusLine::plain("Producers write, consumers read"),
    }
}

/// Renders the row above the picture: the status line, the metric, what lies ahead, and the button that plays the clip.
pub fn view(playback: &Playback, on_intent: &Callback<Intent>) -> Html {
    let now = playback.run().now();
    // The predicted result of the last change, if it is still in the future. The stage has *Next* instead, which does not
    // give away what a class is waiting for.
    let ahead = playback.ahead().filter(|_| !playback.mode().is_stage()).map(|ahead| {
        let rounded_seconds = (ahead.at_us.saturating_sub(now) + 500_000) / 1_000_000;
        let wait = time_exact(rounded_seconds * 1_000_000);
        format!("In {wait}: {}.", ahead.text)
    });
    let is_watching_lesson = playback.is_lesson() && !playback.is_asking();
    let has_ended = |step: &partitura_lesson::Step| step.run_us.is_some() && playback.is_clip_over();
    // Once the reader has used the step's control, such as a slider, the run no longer plays the clip.
    let is_over = playback.step().is_some_and(has_ended) && !playback.is_playing() && playback.control_use().is_none();
    let has_play_button = if playback.is_lesson() {
        is_watching_lesson && !is_over
    } else {
        !playback.mode().is_stage()
    };
    let play = on_intent.reform(|_| Intent::TogglePlay);
    let (icon, label) = if playback.is_playing() {
        (Icon::Pause, "Pause")
    } else {
        (Icon::Play, "Play")
    };
    html! {
        <div class="caption">
            <LineAndMetric />
            if playback.is_out_of_memory() {
                <p class="ahead" data-screen-only="" data-testid="out-of-memory">
                    { "This run has used up its memory." }
                    { button("quiet", "").on(on_intent.reform(|_| Intent::Restart)).text("Restart") }
                </p>
            } else if let Some(ahead) = ahead {
                <p class="ahead" data-screen-only="" data-testid="ahead">
                    { ahead }
                    { button("quiet", "go-there").on(on_intent.reform(|_| Intent::GoToOutlook)).text("Skip ahead") }
                </p>
            }
            // The timeline has this button, too. A lesson shows only one of them.
            if has_play_button {
                { button("quiet square phone-play", "caption-play").screen_only().label(label).on(play).icon(icon) }
            } else if is_watching_lesson {
                { button("quiet watch-again", "watch-again").screen_only().on(play)
                    .html(html! { <>{ icon_svg(Icon::Replay) }<span>{ "Watch again" }</span></> }) }
            }
            { time_symbol(playback) }
        </div>
    }
}
