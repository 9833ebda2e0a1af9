//! The line above a picture: what is wrong now, or what has just happened.

use partitura_format::clock_s;
use partitura_scene::status_line::StatusLine;
use yew::{Html, classes, html};

/// Renders the status line. With `has_time`, it also shows the time of its event, or the latest event beside a symptom.
pub fn status_line(line: &StatusLine, has_time: bool) -> Html {
    html! {
        <>
            <p class={classes!("caption-text", line.tone.name(), line.text.is_empty().then_some("is-empty"))} data-testid="caption">
                <i aria-hidden="true"></i><strong class="tabular">{ &line.text }</strong>
                if let Some(news) = line.beside.as_ref().filter(|_| has_time) { <small class="beside">{ news }</small> }
                if let Some(at_us) = line.at_us.filter(|_| has_time) { <small class="mono">{ clock_s(at_us) }</small> }
            </p>
            <p class="visually-hidden" role="status">{ &line.announcement }</p>
        </>
    }
}
