//! The line above the picture: what is happening, the figure of the step, and what a change will lead to.

use crate::components::button::button;
use crate::components::icon::{Icon, sign};
use partitura_engine::base::Micros;
use partitura_run::desk::{Desk, Later};
use partitura_run::format::short_moment;
use partitura_run::headline::{Headline, Tone};
use partitura_run::intent::Intent;
use yew::{Callback, Html, html};

/// The last headline, unless it is too old.
pub fn news(desk: &Desk) -> Option<&Headline> {
    /// Older headlines are left out.
    const NEWS_US: Micros = 15_000_000;
    let (session, now) = (desk.session(), desk.session().now());
    let begun_us = desk.step().map_or(0, |step| step.at_us);
    let is_news = |news: &&Headline| news.at_us >= begun_us || news.is_lasting() && news.at_us + NEWS_US >= now;
    session.account().headline().filter(is_news)
}

pub fn view(desk: &Desk, on_intent: &Callback<Intent>) -> Html {
    let now = desk.session().now();
    // While a question is open, a headline could be the answer.
    let headline = news(desk).filter(|_| !desk.is_asking());
    let (tone, text) = match headline {
        Some(headline) => (headline.tone, headline.text.clone()),
        None if desk.is_asking() => (Tone::Plain, "What happens next?".to_owned()),
        None => (Tone::Plain, "Producers write, consumers read".to_owned()),
    };
    let ahead = desk.ahead().map(|ahead| {
        let seconds = (ahead.at_us.saturating_sub(now) + 500_000) / 1_000_000;
        format!("In {seconds} s: {}.", ahead.text)
    });
    let is_watched = desk.is_lesson() && !desk.is_asking();
    let has_ended = |step: &partitura_lesson::Step| step.run_us.is_some() && now >= step.until_us();
    let is_over = desk.step().is_some_and(has_ended) && !desk.is_playing();
    let play = on_intent.reform(|_| Intent::TogglePlay);
    let (icon, label) = if desk.is_playing() {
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
            if let Some((name, value)) = desk.figure() {
                <p class="figure" data-testid="figure">{ name.to_owned() }<b>{ value }</b></p>
            }
            if let Some(ahead) = ahead {
                <p class="ahead" data-testid="ahead">
                    { ahead }
                    { button("quiet", "go-there").on(on_intent.reform(|_| Intent::GoToOutlook)).text("Go there") }
                </p>
            }
            // Wide windows have this button on the timeline.
            if is_watched && !is_over || !desk.is_lesson() {
                { button("quiet square phone-play", "caption-play").label(label).on(play).icon(icon) }
            } else if is_watched {
                { button("quiet", "watch-again").on(play).html(html! { <>{ sign(Icon::Replay) }{ "Watch again" }</> }) }
            }
            if let Some(later) = desk.later().map(Later::words) {
                <p class="later" role="status" data-testid="later">{ later }</p>
            }
        </div>
    }
}
