//! The state of the editor. It outlives the component, which is not mounted in every view.

use super::metric::StepChanges;
use crate::store;
use partitura_lesson::{Draft, DraftMistake, Drafts, FieldPath, StoredDraft};
use partitura_run::Plan;
use partitura_store::TabState;
use std::collections::BTreeSet;
use yewdux::{Context, Store};

#[derive(Default, Clone)]
pub(super) struct EditorState {
    /// The draft that is being edited.
    pub open: Option<StoredDraft>,
    /// The index of the step that is being recorded.
    pub recorded: Option<usize>,
    /// The index of the step whose form was used last.
    pub pictured: Option<usize>,
    /// Whether the next click on the picture adds a highlight to the step being edited.
    pub is_marking: bool,
    /// The metrics that change during the step being edited.
    pub changes: StepChanges,
    /// The plan of the run on the page, as last recorded in the draft. `None` if the page does not play the draft's
    /// run: in a preview, or if the draft cannot be played.
    pub followed: Option<Plan>,
    pub is_preview: bool,
    pub message: Message,
    /// The names of the form sections that are expanded.
    pub unfolded: BTreeSet<String>,
    /// The element to focus after the next render.
    pub focus: Option<FocusTarget>,
    /// Counts the checks that were started or given up. Only the latest one has an effect.
    pub checks: u64,
}

/// The message above the editor's buttons.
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
    /// The button *Record a step*, or the one that currently replaces it.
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
    /// Changes the open draft, stores it, and updates the message. Returns `None` if no draft is open.
    pub(super) fn edit<R>(&mut self, change: impl FnOnce(&mut Draft) -> R) -> Option<R> {
        let result = change(&mut self.open.as_mut()?.draft);
        self.after_edit();
        Some(result)
    }

    fn after_edit(&mut self) {
        let Some(open) = &mut self.open else { return };
        store::change(|drafts: &mut Drafts| drafts.keep(open));
        store::change(|tab: &mut TabState| open.key().clone_into(&mut tab.draft));

        // A list of mistakes gets shorter while the author works through it. Any other message ends with the edit.
        let lists_mistakes = matches!(self.message, Message::Mistakes { .. });
        let mistakes = if lists_mistakes {
            open.draft.mistakes()
        } else {
            Vec::new()
        };
        self.message = if mistakes.is_empty() {
            Message::None
        } else {
            Message::Mistakes {
                mistakes,
                warning: None,
                offers_saving: false,
            }
        };
    }

    /// Returns the index of the step that the picture shows: the step being recorded or edited, or else the last one.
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
