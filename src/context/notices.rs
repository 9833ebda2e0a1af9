//! Messages of the page: toasts, which disappear, and problems, which stay until they are closed.

use super::RunContext;
use crate::browser::copy_text;
use yew::platform::spawn_local;
use yewdux::Store;

#[derive(Default, Clone, PartialEq, Store)]
pub struct Notices {
    pub toast: Option<String>,
    /// The number of toasts so far, so that repeating the same text keeps its toast visible for longer.
    pub toasts: u64,
    pub problems: Option<Problems>,
}

#[derive(Debug, Clone, PartialEq)]
pub struct Problems {
    pub title: String,
    /// A sentence that says what happens to the run on the screen.
    pub outcome: String,
    /// One line for each problem, with its location if it has one.
    pub lines: Vec<String>,
}

impl Problems {
    /// Problems that leave the open run as it is.
    pub fn beside_the_run(title: impl Into<String>, lines: Vec<String>) -> Self {
        Self {
            title: title.into(),
            outcome: "The run that was open stays.".to_owned(),
            lines,
        }
    }
}

impl RunContext {
    /// Shows a toast.
    pub fn say(&self, text: impl Into<String>) {
        self.dispatch().reduce_mut(|notices: &mut Notices| {
            notices.toast = Some(text.into());
            notices.toasts += 1;
        });
    }

    /// Shows problems in a banner. `None` closes it.
    pub fn report(&self, problems: impl Into<Option<Problems>>) {
        self.dispatch()
            .reduce_mut(|notices: &mut Notices| notices.problems = problems.into());
    }

    /// Copies a text to the clipboard, and tells the user whether that worked.
    pub fn copy(&self, text: String) {
        let context = self.clone();
        spawn_local(async move {
            context.say(match copy_text(&text).await {
                true => "Copied.",
                false => "The browser does not allow copying. Select the text instead.",
            });
        });
    }
}
