//! The URLs of articles. An article is a lesson or a chapter as a page of plain HTML, which can be read while the app
//! loads. `src/articles` writes them.
//!
//! **Invariant:** the URL fragment alone determines what is open. The path in front of it only speeds up the first
//! visit.

use super::address::has_lesson;
use crate::browser::{has_articles, home};
use gloo::utils::{document, window};
use partitura_handbook::lesson_address;
use partitura_handbook::{Chapter, HandbookAddress};
use partitura_run::plan::link::Link;
use web_sys::Element;

/// Returns the article element that came with the page, or `None` if there is none or the app has replaced it.
pub fn element() -> Option<Element> {
    document().get_element_by_id("article")
}

/// Returns the folder of the article for `fragment`, such as `lessons/world-cup/`, or `None` if there is no such
/// article. `fragment` includes its `#`.
pub fn folder_of(fragment: &str) -> Option<String> {
    match HandbookAddress::parse(fragment) {
        Some(HandbookAddress { chapter, .. }) if chapter.is_empty() => Some("handbook/".to_owned()),
        Some(HandbookAddress { chapter, .. }) => Chapter::path(&chapter).map(|_| format!("handbook/{chapter}/")),
        // A link that embeds its own file can name a lesson that is not loaded.
        None if fragment.starts_with("#v1") && has_lesson(Link::scenario_of(fragment)) => {
            let link = Link::parse(fragment).0;
            // A lesson on a study path needs the app, which alone tracks the order of the lessons and the guesses.
            (link.is_plain_lesson() && link.path.is_none()).then(|| format!("lessons/{}/", link.scenario))
        }
        None => None,
    }
}

/// Returns the fragment that the current URL path implies, or `None` if the path is not the folder of an article.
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

/// Returns the full URL that opens `fragment` fastest: through its article, if it has one.
pub fn address_of(fragment: &str) -> String {
    if let Some(folder) = folder_of(fragment)
        && has_articles()
    {
        // `static/boot.js` cannot read the step and the revision of a packed link.
        let mut query = String::new();
        if fragment.starts_with("#v1z") {
            let Link { step, revision, .. } = Link::parse(fragment).0;
            query = format!("?revision={revision}&step={}", step.unwrap_or(0) + 1);
        }
        return format!("{}{folder}{query}{fragment}", site());
    }
    home() + fragment
}

/// The folder of the start page.
fn site() -> String {
    home().trim_end_matches("index.html").to_owned()
}
