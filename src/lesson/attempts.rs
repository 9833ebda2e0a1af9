//! The text of a step whose answers are actions: why the played one has failed, and all attempts side by side.

use super::text::prose;
use crate::components::button::button;
use crate::components::icon::{Icon, icon_svg};
use partitura_lesson::Choice;
use partitura_run::controls::guess::GivenAnswer;
use partitura_run::controls::intent::Intent;
use partitura_run::playback::Playback;
use yew::{Callback, Html, classes, html};

/// Returns the answer that the run plays, if the step's answers are actions.
pub fn played(playback: &Playback) -> Option<&Choice> {
    playback.action_question()?.choices().get(playback.attempt()?)
}

/// Returns the heading for the answer that the run has played.
pub(super) fn heading(choice: &Choice) -> String {
    match choice.actions.is_empty() {
        true => format!("{}: that works.", choice.answer),
        false => format!("{}: that does not work.", choice.answer),
    }
}

/// Renders whether the played answer has worked, and why. Renders the question if none is played.
pub fn verdict(playback: &Playback) -> Html {
    let glossary = &playback.run().scenario().glossary;
    match (played(playback), playback.action_question()) {
        (Some(choice), _) => html! {
            <section class={classes!("tried", if choice.actions.is_empty() { "right" } else { "wrong" })} data-testid="verdict">
                <h2 tabindex="-1">{ heading(choice) }</h2>
                <p>{ prose(&choice.why, glossary) }</p>
            </section>
        },
        (None, Some(ask)) => html! { <h2 tabindex="-1">{ prose(&ask.question, glossary) }</h2> },
        (None, None) => Html::default(),
    }
}

/// Renders a button for each answer that is an action, with its result once it has been tried. Renders nothing if the
/// answers are not actions.
pub fn row(playback: &Playback, on_intent: &Callback<Intent>) -> Html {
    let (Some(ask), Some(guess)) = (playback.action_question(), playback.guess()) else {
        return Html::default();
    };
    let metric = playback.step().and_then(|step| step.metric.as_ref());
    let name = metric.map_or("", |metric| &metric.name);
    let attempt = |(index, choice): (usize, &Choice)| {
        // A failure gets an alert icon, because a cross beside the number would read as a multiplication sign.
        let marked = |text: &str, icon: Icon, verdict: &'static str| {
            html! { <b>{ icon_svg(icon) }{ text }<span class="visually-hidden">{ verdict }</span></b> }
        };
        let (class, result) = match guess.result_of(index) {
            None => ("attempt", html! { <b>{ "Try it" }</b> }),
            Some(result) if result.is_goal_met => ("attempt right", marked(&result.text, Icon::Check, ", works")),
            Some(result) => ("attempt wrong", marked(&result.text, Icon::Alert, ", fails")),
        };
        button(class, format!("attempt-{}", index + 1))
            .title(name.to_owned())
            .current((playback.attempt() == Some(index)).then_some("true"))
            .on(on_intent.reform(move |_| Intent::Answer(GivenAnswer::Choice(index))))
            .html(html! { <><span>{ choice.answer.to_string() }</span>{ " " }{ result }</> })
    };
    html! {
        <div class="attempts" role="group" aria-label={format!("Your attempts. {name}")} data-screen-only="">
            if let Some(baseline) = &guess.baseline {
                <p class="attempt baseline" data-testid="baseline"><span>{ "Do nothing" }</span>{ " " }<b>{ baseline }</b></p>
            }
            { for ask.choices().iter().enumerate().map(attempt) }
        </div>
    }
}
