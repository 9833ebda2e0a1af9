//! Opens and closes the editor, and changes to another draft.

use super::handle::EditorHandle;
use super::state::Message;
use crate::context::{Problems, RunContext, address, files};
use crate::store;
use partitura_engine::setup::Setting;
use partitura_lesson::{Draft, Drafts, EMPTY, FieldPath, StoredDraft};
use partitura_run::plan::free_mode::FREE_RATE;
use partitura_store::TabState;
use wasm_bindgen::JsCast;
use web_sys::js_sys::Math;
use web_sys::{File, HtmlElement};
use yew::platform::spawn_local;

/// Continues this tab's draft, or else the newest one, or starts a lesson.
pub fn open(context: &RunContext) {
    let editor = EditorHandle::new(context);
    let drafts = store::read::<Drafts>().all();
    let key = store::read::<TabState>().draft;
    let index = drafts.iter().position(|stored| stored.key() == key).unwrap_or(0);
    match drafts.into_iter().nth(index) {
        Some(stored) => editor.open_stored(stored),
        None => editor.start_new(),
    }
}

/// Opens the editor on a copy of the open lesson, including the user's changes.
pub fn open_copy(context: &RunContext) {
    let editor = EditorHandle::new(context);
    spawn_local(async move {
        match editor.copy().await {
            Ok((draft, warning)) => {
                editor.open_new(draft);
                if let Some(text) = warning {
                    editor.say(Message::Warning(text));
                }
            }
            Err(problem) => editor.did_not_open(problem),
        }
    });
}

impl EditorHandle {
    /// Returns a copy of the open draft or lesson with the user's changes, and a warning about those if there is one.
    async fn copy(&self) -> Result<(Draft, Option<String>), String> {
        let is_editing = self.context.read().playback.mode().is_editor();
        if is_editing && let Some(mut draft) = self.with_draft(Draft::clone) {
            let run = self.context.read().open_run();
            let warning = if run.is_changed() {
                run.record_in(&mut draft)?
            } else {
                None
            };
            return Ok((draft, warning));
        }
        let file = self.context.lesson_file().await?;
        self.context.read().open_run().copy_to_edit(&file)
    }

    fn did_not_open(&self, problem: String) {
        if self.context.read().playback.mode().is_editor() {
            self.say(Message::Warning(problem));
        } else {
            let problems = Problems::beside_the_run("This did not open.", vec![problem]);
            self.context.report(problems);
        }
    }

    /// Opens a draft from the browser's storage in the editor, in place of the previous one.
    pub(super) fn open_stored(&self, mut stored: StoredDraft) {
        let upgrade_notice = stored.draft.take_upgrade_notice();
        self.update(|state| {
            state.open = Some(stored);
            state.followed = None;
            state.recorded = None;
            // Discards the result of a running check, which is about the previous draft. Only the latest one counts.
            state.checks += 1;
            state.pictured = None;
            // An empty edit stores the draft, and updates the message.
            state.edit(|_| {});
        });
        if !self.context.read().playback.mode().is_editor() {
            // The browser's Back button leads to what was open before.
            address::push_current();
        }
        self.context.change(|page| page.set_editing(true));
        self.show_forms();
        if let Some(text) = upgrade_notice {
            self.say(Message::Warning(text));
        }
    }

    fn open_new(&self, draft: Draft) {
        self.open_stored(StoredDraft::new(draft, format!("{:x}", Math::random().to_bits())));
    }

    /// Starts a lesson with the cluster and the traffic of the free mode.
    pub(super) fn start_new(&self) {
        self.start_from(EMPTY, |draft| {
            let mut draft = draft.new_with_same_run()?;
            draft.set_number(&FieldPath::new("settings").key(Setting::RATE.name), FREE_RATE);
            Ok(draft)
        });
    }

    /// Starts with a copy of that built-in lesson.
    pub(super) fn start_copy(&self, id: &'static str) {
        self.start_from(id, |mut draft| {
            // The copy gets an id of its own, from its title.
            draft.set_title(&draft.title());
            Ok(draft)
        });
    }

    fn start_from(&self, id: &'static str, prepare: fn(Draft) -> Result<Draft, String>) {
        let editor = self.clone();
        spawn_local(async move {
            match files::built_in(partitura_lesson::Revision::current(id))
                .await
                .and_then(|file| prepare(Draft::open(&file)?))
            {
                Ok(draft) => editor.open_new(draft),
                Err(problem) => editor.did_not_open(problem),
            }
        });
    }

    pub(super) fn open_file(&self, file: File) {
        let editor = self.clone();
        spawn_local(async move {
            let name = file.name();
            let opened = match files::text_of(&file).await {
                Ok(text) => Draft::open(&text).map_err(|mistakes| format!("{name} cannot be edited. {mistakes}")),
                Err(problem) => Err(format!("{name} cannot be edited: {problem}.")),
            };
            match opened {
                Ok(draft) => editor.open_new(draft),
                Err(problem) => editor.did_not_open(problem),
            }
        });
    }

    /// Deletes the open draft, if the person confirms it.
    pub(super) fn discard(&self) {
        let Some(stored) = self.state().open.clone() else {
            return;
        };
        let question = format!(
            "Delete the draft “{}”? Files that you saved stay.",
            stored.draft.title()
        );
        if crate::browser::confirm(&question) {
            store::change(|drafts: &mut Drafts| drafts.remove(&stored));
            // A later change of the run must not bring the draft back.
            self.update(|state| state.followed = None);
            open(&self.context);
        }
    }

    /// Closes the editor. The page then shows the lesson with its steps, if it is finished.
    pub(super) fn close(&self) {
        // Finish the step that is being recorded, if there is one.
        self.end_step();
        self.update(|state| {
            // Changes of the run are no longer recorded in the draft.
            state.followed = None;
            state.focus = None;
        });
        // Play the lesson from its first step. A file with mistakes is not shown, and the run stays.
        if let Some(file) = self.with_draft(Draft::file) {
            self.show(file, 0, None);
        }
        self.context.change(|page| page.set_editing(false));
        // Moves the focus to the header's lessons button. Deferred, because the header may be rendered again first.
        spawn_local(async {
            if let Ok(Some(lessons)) = gloo::utils::document().query_selector(".lessons") {
                let _ = lessons.unchecked_into::<HtmlElement>().focus();
            }
        });
    }
}
