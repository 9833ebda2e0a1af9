//! The parts of a slide around its picture.

use super::Msg;
use crate::components::button::button;
use crate::components::icon::Icon;
use crate::components::metric::{MetricDisplay, MetricForm};
use crate::components::status_line::status_line;
use crate::components::transport;
use crate::lesson::{attempts, control, text};
use crate::stage::StageTabs;
use partitura_format::clock_s;
use partitura_lesson::{Ask, Text};
use partitura_run::controls::intent::Intent;
use partitura_run::derived::symptom::Symptoms;
use partitura_run::playback::Playback;
use partitura_scene::slides::beat::Beat;
use partitura_scene::status_line::StatusLine;
use yew::{Callback, Html, html};

/// Returns the lesson's question if it is still waiting for an answer.
pub(super) fn open_question(playback: &Playback) -> Option<&Ask> {
    if !playback.is_lesson() || !playback.is_asking() {
        return None;
    }
    playback.step()?.ask.as_ref()
}

/// Renders the slide's caption: the outcome of using the step's control, the button that the step waits for, or else
/// the run's headline.
pub(super) fn caption(playback: &Playback, symptoms: &Symptoms, on: &Callback<Msg>) -> Html {
    // If the user has sent a record with their own key, the headline says where it went, and takes precedence.
    if let Some(outcome) = control::outcome(playback)
        && playback.own_record().is_none()
    {
        return html! {
            <p class="caption-text plain" role="status" data-testid="caption">
                <i aria-hidden="true"></i><strong>{ outcome }</strong>
            </p>
        };
    }
    if let Some(label) = playback.awaited_button() {
        let play = on.reform(|_| Msg::Intent(Intent::PlayClip));
        return button("strong play-clip", "play-clip").on(play).text(label.to_owned());
    }
    let has_time = true;
    let focus = playback.run().focus();
    status_line(&StatusLine::for_slide(playback, symptoms), focus, has_time)
}

/// Renders the slide's metric. A click switches to the next metric, unless the step has fixed it.
pub(super) fn number((name, value): (&str, String), is_fixed: bool, on: &Callback<Msg>) -> Html {
    let metric = button("step-metric", "figure").disabled(is_fixed);
    let metric = metric.on(on.reform(|_| Msg::NextNumber));
    metric.html(html! { <MetricDisplay form={MetricForm::NameFirst} name={name.to_owned()} {value} /> })
}

/// Renders the lesson's text on a slide: its question, the point of its step, or its summary. Renders nothing while a
/// clip is playing.
pub(super) fn card(playback: &Playback, beat: Beat, on: &Callback<Msg>) -> Html {
    if !playback.is_lesson() {
        return Html::default();
    }
    let Some(step) = playback.step() else {
        return Html::default();
    };
    let scenario = playback.run().scenario();
    let glossary = &scenario.glossary;
    let paragraph = |text: &Text| html! { <p>{ text::prose(text, glossary) }</p> };
    let verdict = step.ask.as_ref().and_then(|ask| playback.guess()?.verdict(ask));
    // With the reply, a verdict also says why the guess is right or wrong.
    let has_reply = true;
    // The beat is the phase of the step: `Point` is its takeaway after the clip, and `Remember` the lesson's summary.
    let (class, content) = match (open_question(playback), beat, verdict) {
        (Some(ask), ..) => {
            let on_answer = on.reform(|given| Msg::Intent(Intent::Answer(given)));
            ("slide-question", text::question(ask, glossary, &on_answer))
        }
        (_, Beat::Remember, _) => (
            "slide-summary",
            html! { <><h2>{ "Remember" }</h2>{ for scenario.remember.iter().map(paragraph) }</> },
        ),
        // If the answers are actions, show the verdict on the last attempt, and the row of attempts.
        _ if playback.action_question().is_some() && !playback.awaits_verdict() => {
            let row = attempts::row(playback, &on.reform(Msg::Intent));
            ("slide-point", html! { <>{ attempts::verdict(playback) }{ row }</> })
        }
        (_, Beat::Point, Some(verdict)) => (
            "slide-point",
            crate::lesson::verdict::view(&verdict, has_reply, Some("status"), glossary),
        ),
        (_, Beat::Point, None) if !playback.is_playing() => {
            // The takeaway is the step's sentence for an interview, or else its first paragraph.
            let point = step.say.as_ref().or(step.paragraphs.first());
            ("slide-point", point.map_or_default(paragraph))
        }
        _ => return Html::default(),
    };
    html! { <div {class} data-testid={class}>{ content }</div> }
}

/// Renders the slide's footer: the playback controls and the current step or time. `way_out` leads to the full page.
pub(super) fn foot(playback: &Playback, way_out: Html, on: &Callback<Msg>) -> Html {
    let key = |id: &'static str, label: &'static str, msg: Msg, icon: Icon| {
        let press = on.reform(move |_| msg.clone());
        button(format!("ghost square {id}"), id)
            .label(label)
            .on(press)
            .icon(icon)
    };
    let is_stage = playback.mode().is_stage();
    let position = if playback.is_lesson() && playback.step().is_some() {
        // It is the user's turn once they have used the step's control, such as a slider. A step has no title while
        // that would give its answer away.
        let title = match playback.control_use() {
            Some(_) => "Your turn",
            None => playback.title_of(playback.step_number()).unwrap_or("Your guess"),
        };
        let steps = playback.run().scenario().steps.len();
        format!("{} of {steps} · {title}", playback.step_number() + 1)
    } else {
        clock_s(playback.run().now())
    };
    html! {
        <footer class="slide-foot">
            { key("back", "Back", Msg::Turn { is_forward: false }, Icon::Chevron) }
            { transport::play(playback.is_playing(), &on.reform(Msg::Intent)) }
            if playback.is_lesson() || is_stage {
                { key("next", "Next", Msg::Turn { is_forward: true }, Icon::Chevron) }
            } else {
                { key("step", "Next event", Msg::Intent(Intent::StepEvent), Icon::Step) }
            }
            <p data-testid="slide-place">{ position }</p>
            if is_stage { <StageTabs /> }
            // The predicted result of the user's last change is still in the future.
            if playback.ahead().is_some() && !is_stage {
                { button("ghost", "go-there").on(on.reform(|_| Msg::Intent(Intent::GoToOutlook)))
                    .text("Go to the result") }
            }
            if playback.is_lesson() && playback.control_use().is_some() {
                { control::back_to_lesson_button("ghost", &on.reform(Msg::Intent)) }
            }
            if !playback.is_lesson() && playback.step().is_some() {
                { button("ghost", "lesson").on(on.reform(|_| Msg::BackToLesson)).text("Back to the lesson") }
            }
            { way_out }
        </footer>
    }
}
