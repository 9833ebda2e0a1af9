//! The editor's actions *Preview*, *Save as a file* and *Hand out*. Each first runs the checks of `partitura check` in
//! the worker.

use super::handle::EditorHandle;
use super::state::{FocusTarget, Message};
use crate::context::{RunContext, files};
use crate::worker;
use partitura_lesson::{Draft, DraftMistake};
use yew::platform::spawn_local;

/// Opens *Share* for the draft, if it has no mistakes.
pub fn hand_out(context: &RunContext) {
    EditorHandle::new(context).hand_out();
}

impl EditorHandle {
    pub(super) fn preview(&self) {
        self.after_check(false, |editor| editor.show_preview(editor.state().unfolded_step()));
    }

    pub(super) fn save(&self) {
        self.after_check(true, Self::save_unchecked);
    }

    pub(super) fn save_unchecked(&self) {
        if let Some(draft) = self.with_draft(Draft::clone) {
            files::save_lesson(&draft);
            self.say(Message::Note(format!("Saved as {}.", draft.file_name())));
        }
    }

    pub(super) fn hand_out(&self) {
        let share = |editor: &Self| {
            editor.show_preview(0);
            editor.update(|state| state.focus = Some(FocusTarget::Share));
        };
        if self.state().is_preview {
            share(self);
        } else {
            self.after_check(false, share);
        }
    }

    fn show_preview(&self, step: usize) {
        self.update(|state| {
            state.followed = None;
            state.is_preview = true;
            state.message = Message::None;
            state.focus = Some(FocusTarget::MainButton);
        });
        if let Some(file) = self.with_draft(Draft::file) {
            self.show(file, step, None);
        }
    }

    /// Calls `then` if the lesson has no mistakes, and lists them otherwise. `offers_saving` adds a button to that
    /// list, which saves the lesson unfinished.
    fn after_check(&self, offers_saving: bool, then: fn(&Self)) {
        // End the step that is being recorded, if any. The new number supersedes checks that are still running.
        self.end_step();
        self.update(|state| state.checks += 1);
        let editor = self.clone();
        let number = self.state().checks;
        spawn_local(async move {
            let (mistakes, warning) = match editor.check(number).await {
                None => return,
                Some(Ok(mistakes)) if mistakes.is_empty() => return then(&editor),
                Some(Ok(mistakes)) => (mistakes, None),
                Some(Err(problem)) => (Vec::new(), Some(format!("The lesson was not checked. {problem}"))),
            };
            editor.say(Message::Mistakes {
                mistakes,
                warning,
                offers_saving,
            });
        });
    }

    /// Checks the draft, and returns its errors. Returns `None` if check `number` was superseded or the editor was
    /// closed meanwhile.
    async fn check(&self, number: u64) -> Option<Result<Vec<DraftMistake>, String>> {
        loop {
            let (file, mistakes) = self.with_draft(|draft| (draft.file(), draft.mistakes()))?;
            if !mistakes.is_empty() {
                return Some(Ok(mistakes));
            }
            self.say(Message::Note("Checking the lesson …".to_owned()));
            // The draft is well-formed. A worker now plays it, to find the mistakes that only a run shows.
            let played = worker::check_lesson(file.clone()).await;
            if self.state().checks != number || !self.context.read().playback.mode().is_editor() {
                return None;
            }
            // If the author has typed meanwhile, the result is stale, and the loop checks again.
            if self.with_draft(Draft::file)? == file {
                return Some(played.map(|mistakes| DraftMistake::locate(&file, mistakes)));
            }
        }
    }
}
