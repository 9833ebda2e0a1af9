//! The addresses of articles. An article is a lesson or a chapter as a page of plain HTML, which can be read while the
//! app loads. `src/articles` writes them.
//!
//! **Invariant:** the fragment alone says what is open. A folder in front of it only makes the first visit fast.

use super::address::has_lesson;
use crate::browser::{has_articles, home};
use gloo::utils::{document, window};
use partitura_library::handbook::{Chapter, HandbookAddress};
use partitura_library::lesson_address;
use partitura_run::link::Link;
use web_sys::Element;

/// The article that came with the page, until the app has taken its place.
pub fn element() -> Option<Element> {
    document().get_element_by_id("article")
}

/// The folder of the article that shows what a fragment opens, such as `lessons/world-cup/`. The fragment has its `#`.
pub fn folder_of(fragment: &str) -> Option<String> {
    match HandbookAddress::parse(fragment) {
        Some(HandbookAddress { chapter, .. }) if chapter.is_empty() => Some("handbook/".to_owned()),
        Some(HandbookAddress { chapter, .. }) => Chapter::path(&chapter).map(|_| format!("handbook/{chapter}/")),
        // A link with a file of its own names a lesson that may not be loaded.
        None if fragment.starts_with("#v1") && has_lesson(Link::scenario_of(fragment)) => {
            let link = Link::parse(fragment).0;
            // Only the app keeps the order and the guesses of a path.
            (link.is_plain_lesson() && link.path.is_none()).then(|| format!("lessons/{}/", link.scenario))
        }
        None => None,
    }
}

/// What the folder in the address bar opens without a fragment. `None` if it is not that of an article.
pub(super) fn own_fragment() -> Option<String> {
    let address = window().location().href().ok()?;
    let path = address.split(['?', '#']).next()?.strip_prefix(&site())?;
    let mut names = path.trim_end_matches("index.html").split('/');
    match (names.next()?, names.next()?) {
        ("lessons", id) => Some(lesson_address(id, None)),
        ("handbook", id) => Some(HandbookAddress::new(id, "").to_string()),
        _ => None,
    }
}

/// The whole address that opens a fragment the fastest.
pub fn address_of(fragment: &str) -> String {
    let Some(folder) = folder_of(fragment).filter(|_| has_articles()) else {
        return home() + fragment;
    };
    // `static/boot.js` cannot read the step of a packed link.
    let step = fragment.starts_with("#v1z").then(|| Link::parse(fragment).0.step);
    let query = step.flatten().map(|step| format!("?step={}", step + 1));
    format!("{}{folder}{}{fragment}", site(), query.unwrap_or_default())
}

/// The folder of the start page.
fn site() -> String {
    home().trim_end_matches("index.html").to_owned()
}
