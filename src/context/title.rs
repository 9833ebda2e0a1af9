//! The title of the browser's tab.

use super::article;
use gloo::utils::document;
use std::cell::{Cell, OnceCell};
use yew::prelude::*;

thread_local! {
    /// The title in the page's HTML, which is that of the start page.
    static INITIAL: OnceCell<String> = const { OnceCell::new() };
    /// The number of mounted components with a title. The next page can mount before the last one is dropped.
    static USERS: Cell<u32> = const { Cell::new(0) };
}

/// Sets the document's title while the component is mounted.
#[hook]
pub fn use_title(title: &str) {
    use_effect_with(format!("{title} · Partitura"), |title| {
        let initial = INITIAL.with(|initial| initial.get_or_init(|| document().title()).clone());
        // An article already has a better title.
        if article::element().is_none() {
            document().set_title(title);
        }
        // The next page can mount before this one is dropped, so only the last user restores the initial title.
        USERS.set(USERS.get() + 1);
        move || {
            USERS.set(USERS.get() - 1);
            if USERS.get() == 0 {
                document().set_title(&initial);
            }
        }
    });
}
