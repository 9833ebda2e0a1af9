//! Messages of the page: toasts, which disappear, and problems, which stay until they are closed.

use super::button::button;
use super::icon::{Icon, sign};
use yew::{Callback, Html, MouseEvent, html};

/// A line at the bottom of the page. Its place is always there, so that screen readers announce the text.
pub fn toast(text: Option<&str>) -> Html {
    html! {
        <div class="toast-place" role="status" aria-live="polite" data-testid="toast">
            if let Some(text) = text { <p class="toast">{ text.to_owned() }</p> }
        </div>
    }
}

#[derive(Debug, Clone, PartialEq)]
pub struct Problems {
    pub title: String,
    /// What happens to the run on the screen.
    pub outcome: String,
    /// The problems with their places.
    pub lines: Vec<String>,
}

pub fn banner(problems: Option<&Problems>, on_close: &Callback<MouseEvent>) -> Html {
    let Some(problems) = problems else {
        return Html::default();
    };
    html! {
        <section class="banner" role="alert" data-testid="problems">
            { sign(Icon::Alert) }
            <div class="banner-text">
                <strong>{ problems.title.clone() }</strong>
                { " " }{ problems.outcome.clone() }
                if !problems.lines.is_empty() {
                    <ul>{ for problems.lines.iter().map(|line| html! { <li>{ line.clone() }</li> }) }</ul>
                }
            </div>
            { button("ghost square", "problems-close").title("Close").label("Close").on(on_close.clone()).icon(Icon::Close) }
        </section>
    }
}
