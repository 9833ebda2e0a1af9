//! The handle through which buttons and fields change the editor's state and the run.

use super::state::{EditorState, FocusTarget, Message};
use crate::context::RunContext;
use partitura_lesson::{Draft, FieldPath};
use std::rc::Rc;
use yew::Callback;

/// A handle to the editor. Every operation of the editor is a method of this type.
#[derive(Clone, PartialEq)]
pub(super) struct EditorHandle {
    pub context: RunContext,
}

impl EditorHandle {
    pub(super) fn new(context: &RunContext) -> Self {
        let context = context.clone();
        Self { context }
    }

    pub(super) fn state(&self) -> Rc<EditorState> {
        self.context.dispatch().get()
    }

    /// Changes the state. `change` must not use this handle.
    pub(super) fn update(&self, change: impl FnOnce(&mut EditorState)) {
        // The box keeps each caller from adding a copy of `reduce_mut` to the page's download.
        let change: Box<dyn FnOnce(&mut EditorState) + '_> = Box::new(change);
        self.context.dispatch().reduce_mut(change);
    }

    /// Reads the open draft. `None` before the first one is opened.
    pub(super) fn with_draft<R>(&self, read: impl FnOnce(&Draft) -> R) -> Option<R> {
        self.state().open.as_ref().map(|open| read(&open.draft))
    }

    /// A callback that gets this handle and its event.
    pub(super) fn callback<E>(&self, act: impl Fn(&Self, E) + 'static) -> Callback<E> {
        let editor = self.clone();
        Callback::from(move |event| act(&editor, event))
    }

    /// Creates a callback that gets this handle and ignores its event.
    pub(super) fn on<E>(&self, act: impl Fn(&Self) + 'static) -> Callback<E> {
        self.callback(move |editor, _| act(editor))
    }

    /// A callback that changes the draft.
    pub(super) fn on_edit<E>(&self, change: impl Fn(&mut Draft, E) + 'static) -> Callback<E> {
        self.callback(move |editor, event| editor.update(|state| _ = state.edit(|draft| change(draft, event))))
    }

    /// A callback that adds a part to the draft, and puts the cursor into the field that `add` returns.
    pub(super) fn on_add<E>(&self, add: impl Fn(&mut Draft) -> FieldPath + 'static) -> Callback<E> {
        self.on(move |editor| editor.update(|state| state.focus = state.edit(&add).map(FocusTarget::Field)))
    }

    pub(super) fn say(&self, message: Message) {
        self.update(|state| state.message = message);
    }

    /// Removes a part of the lesson, and offers to undo that until the next change. `what` names the part in the
    /// message.
    pub(super) fn remove(&self, what: &str, remove: impl FnOnce(&mut Draft)) {
        self.update(|state| {
            let before = state.edit(|draft| {
                let before = Box::new(draft.clone());
                remove(draft);
                before
            });
            if let Some(before) = before {
                let what = what.to_owned();
                state.message = Message::Removed { what, before };
            }
            state.focus = Some(FocusTarget::MainButton);
        });
    }

    pub(super) fn remove_step(&self, step: usize) {
        self.update(|state| {
            state.recorded = match state.recorded {
                Some(recorded) if recorded == step => None,
                // The steps after the removed one move up.
                Some(recorded) if recorded > step => Some(recorded - 1),
                unchanged => unchanged,
            };
        });
        self.remove("The step", |draft| draft.remove_step(step));
    }

    pub(super) fn put_back(&self, before: &Draft) {
        self.update(|state| {
            state.edit(|draft| draft.clone_from(before));
            state.recorded = None;
            state.focus = Some(FocusTarget::MainButton);
        });
        self.replay();
    }

    /// Re-sorts the steps after the start time of step `changed` was edited. The focus follows that step.
    pub(super) fn sort_steps(&self, changed: usize) {
        self.update(|state| {
            let Some(new_indexes) = state
                .edit(Draft::sort_steps)
                .filter(|new_indexes| !new_indexes.is_sorted())
            else {
                return;
            };
            state.recorded = state.recorded.and_then(|step| new_indexes.get(step).copied());
            let start = new_indexes.get(changed).map(|step| FieldPath::step(*step).key("at"));
            state.focus = start.map(FocusTarget::Field);
        });
    }
}
