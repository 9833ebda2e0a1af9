//! Tells the user what the browser has not saved, or could not read, and what to do about it.

use crate::components::banner::banner;
use crate::components::button::button;
use crate::store::{self, save_progress, use_status};
use partitura_exam::Homework;
use partitura_format::listed;
use partitura_store::{Entry, StoreStatus};
use yew::prelude::*;

/// Returns the title and the advice for a status, or `None` if there is nothing to report.
fn message(status: &StoreStatus) -> Option<(String, String)> {
    if !status.unsaved.is_empty() {
        let cause = match status.is_outdated {
            true => "A newer version of Partitura uses this browser's storage.",
            false => "This browser's storage is full or blocked.",
        };
        let advice = match status.unsaved.contains(&Homework::FORMAT.title) {
            true => "hand in your homework, or save your progress as a file",
            false => "save your progress as a file",
        };
        return Some((
            format!("Not saved: your {}.", listed(&status.unsaved)),
            format!("{cause} Before you close the page, {advice}."),
        ));
    }
    if status.is_outdated {
        return Some((
            "This page is out of date.".to_owned(),
            "A newer version of Partitura has saved your progress. Reload the page to use it.".to_owned(),
        ));
    }
    if !status.set_aside.is_empty() {
        return Some((
            format!("Set aside: a part of your {}.", listed(&status.set_aside)),
            "It could not be read, or another tab has replaced it. The rest is open. A progress file includes it unchanged.".to_owned(),
        ));
    }
    None
}

#[derive(PartialEq, Properties)]
pub(super) struct StoreBannerProps {
    /// Whether another banner has the place for now.
    pub is_covered: bool,
}

/// The banner about the store. Once closed, it comes back only with another message.
#[partitura_component::component]
pub(super) fn StoreBanner(props: &StoreBannerProps) -> Html {
    let status = use_status();
    let message = message(&status);
    let closed = use_state(|| None);
    // If a write fails again after one has succeeded, that is news.
    use_effect_with(message.is_none(), {
        let closed = closed.setter();
        move |_| closed.set(None)
    });
    let Some((title, advice)) = message.clone() else {
        return Html::default();
    };
    if props.is_covered || *closed == message {
        return Html::default();
    }
    let on_close = Callback::from(move |_| {
        closed.set(message.clone());
        if status.unsaved.is_empty() {
            store::acknowledge_set_aside();
        }
    });
    let save = button("quiet", "").on(Callback::from(|_| save_progress()));
    let body = html! { <>{ advice }<p>{ save.text("Save progress as a file") }</p></> };
    banner("storage-problem", &title, body, on_close)
}
