//! What the editor remembers. It outlives the component, which is not on the page in each view.

use super::metric::StepChanges;
use super::storage::BrowserStorage;
use partitura_lesson::{Draft, DraftMistake, DraftStore, FieldPath, StoredDraft};
use partitura_run::Plan;
use std::collections::BTreeSet;
use yewdux::{Context, Store};

#[derive(Default, Clone)]
pub(super) struct EditorState {
    pub drafts: DraftStore<BrowserStorage>,
    /// The draft in the forms.
    pub open: Option<StoredDraft>,
    /// Whether the browser has refused to store it.
    pub is_refused: bool,
    /// The index of the step that is being recorded.
    pub recorded: Option<usize>,
    /// The index of the step whose form was used last.
    pub pictured: Option<usize>,
    /// Whether the next click on the picture marks a part for that step.
    pub is_marking: bool,
    /// What changes in that step.
    pub changes: StepChanges,
    /// The plan on the page, as far as the draft has it. `None` if the run on the page is not that of the draft: in a
    /// preview, or if the draft cannot be played.
    pub followed: Option<Plan>,
    pub is_preview: bool,
    pub message: Message,
    /// The names of the parts that are unfolded.
    pub unfolded: BTreeSet<String>,
    /// Where the keyboard goes when the forms are drawn next.
    pub focus: Option<FocusTarget>,
    /// Counts the checks that were started or given up. Only the latest one has an effect.
    pub checks: u64,
}

/// What stands above the buttons.
#[derive(Default, Clone)]
pub(super) enum Message {
    #[default]
    None,
    Note(String),
    Warning(String),
    /// Something was removed, and can be put back until the next change.
    Removed {
        what: String,
        before: Box<Draft>,
    },
    /// The lesson is not ready, or could not be checked.
    Mistakes {
        mistakes: Vec<DraftMistake>,
        warning: Option<String>,
        offers_saving: bool,
    },
}

#[derive(Clone)]
pub(super) enum FocusTarget {
    /// *Record a step*, or what stands in its place.
    MainButton,
    /// The dialog *Share*. The main button gets the focus first, so that the dialog can return it there.
    Share,
    /// Focuses this field, or the nearest one.
    Field(FieldPath),
}

impl Store for EditorState {
    fn new(_: &Context) -> Self {
        Self::default()
    }

    fn should_notify(&self, _: &Self) -> bool {
        true
    }
}

impl EditorState {
    /// Changes the open draft, stores it, and brings the message up to date.
    pub(super) fn edit<R>(&mut self, change: impl FnOnce(&mut Draft) -> R) -> Option<R> {
        let open = self.open.as_mut()?;
        let result = change(&mut open.draft);
        self.is_refused = !self.drafts.keep(open);
        self.message = match self.message {
            // The list gets shorter while the author works through it.
            Message::Mistakes { .. } => Some(open.draft.mistakes()).filter(|mistakes| !mistakes.is_empty()),
            _ => None,
        }
        .map_or(Message::None, |mistakes| Message::Mistakes {
            mistakes,
            warning: None,
            offers_saving: false,
        });
        Some(result)
    }

    /// The index of the step whose picture the stage has: the one that the author works on, or else the last one.
    pub(super) fn pictured_step(&self) -> usize {
        let last = self
            .open
            .as_ref()
            .map_or(0, |open| open.draft.step_count().saturating_sub(1));
        self.recorded.or(self.pictured).map_or(last, |step| step.min(last))
    }

    /// The index of the first step that is unfolded, or 0.
    pub(super) fn unfolded_step(&self) -> usize {
        let steps = self.open.as_ref().map_or(0, |open| open.draft.step_count());
        let is_unfolded = |step: &usize| self.unfolded.contains(&FieldPath::step(*step).to_string());
        (0..steps).find(is_unfolded).unwrap_or(0)
    }
}
