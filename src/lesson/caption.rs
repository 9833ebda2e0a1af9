//! The line above the picture: what is happening, the figure of the step, and what a change will lead to.

use crate::components::button::button;
use crate::components::figure::{Figure, FigureForm};
use crate::components::icon::{Icon, sign};
use partitura_engine::base::Micros;
use partitura_run::format::short_moment;
use partitura_run::headline::{Headline, HeadlineTone};
use partitura_run::intent::Intent;
use partitura_run::playback::{Later, Playback};
use yew::{Callback, Html, html};

/// The last headline, unless it is too old.
pub fn news(playback: &Playback) -> Option<&Headline> {
    /// Older headlines are left out.
    const NEWS_US: Micros = 15_000_000;
    let (run, now) = (playback.run(), playback.run().now());
    let begun_us = playback.step().map_or(0, |step| step.at_us);
    let begun_us = playback.control_use().map_or(begun_us, |used| used.at_us);
    let is_news = |news: &&Headline| news.at_us >= begun_us || news.is_lasting() && news.at_us + NEWS_US >= now;
    run.account().headline().filter(is_news)
}

/// Says that the clip plays fast now, or that it has skipped some time.
pub fn time_sign(playback: &Playback) -> Html {
    let (id, words) = match (playback.later().map(Later::words), playback.fast_forward()) {
        (Some(later), _) => ("later", later),
        (None, Some(_)) => ("fast-forward", "fast forward".to_owned()),
        (None, None) => return Html::default(),
    };
    html! { <p class="later" role="status" data-screen-only="" data-testid={id}>{ sign(Icon::FastForward) }{ words }</p> }
}

pub fn view(playback: &Playback, on_intent: &Callback<Intent>) -> Html {
    let now = playback.run().now();
    // While a question is open, a headline could be the answer.
    let headline = news(playback).filter(|_| !playback.is_asking());
    let (tone, text) = match headline {
        Some(headline) => (headline.tone, headline.text.clone()),
        None if playback.is_asking() => (HeadlineTone::Plain, "What happens next?".to_owned()),
        None => (HeadlineTone::Plain, "Producers write, consumers read".to_owned()),
    };
    let ahead = playback.ahead().map(|ahead| {
        let seconds = (ahead.at_us.saturating_sub(now) + 500_000) / 1_000_000;
        format!("In {seconds} s: {}.", ahead.text)
    });
    let is_watched = playback.is_lesson() && !playback.is_asking();
    let has_ended = |step: &partitura_lesson::Step| step.run_us.is_some() && now >= step.until_us();
    let is_over = playback.step().is_some_and(has_ended) && !playback.is_playing() && playback.control_use().is_none();
    let play = on_intent.reform(|_| Intent::TogglePlay);
    let (icon, label) = if playback.is_playing() {
        (Icon::Pause, "Pause")
    } else {
        (Icon::Play, "Play")
    };
    html! {
        <div class="caption">
            <p class={format!("caption-text {}", tone.name())} role="status" data-testid="caption">
                <i aria-hidden="true"></i><strong>{ text }</strong>
                if let Some(headline) = headline { <small class="mono">{ short_moment(headline.at_us) }</small> }
            </p>
            if let Some((name, value)) = playback.figure() {
                <p class="step-figure" data-testid="figure">
                    <Figure form={FigureForm::NameFirst} name={name.to_owned()} {value} />
                </p>
            }
            if let Some(ahead) = ahead {
                <p class="ahead" data-screen-only="" data-testid="ahead">
                    { ahead }
                    { button("quiet", "go-there").on(on_intent.reform(|_| Intent::GoToOutlook)).text("Go there") }
                </p>
            }
            // Wide windows have this button on the timeline.
            if is_watched && !is_over || !playback.is_lesson() {
                { button("quiet square phone-play", "caption-play").screen_only().label(label).on(play).icon(icon) }
            } else if is_watched {
                { button("quiet", "watch-again").screen_only().on(play)
                    .html(html! { <>{ sign(Icon::Replay) }{ "Watch again" }</> }) }
            }
            { time_sign(playback) }
        </div>
    }
}
