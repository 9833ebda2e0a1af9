//! The state of the run and the page around it, and how an intent (a user action) changes both.

mod comparing;
mod lesson;
mod opening;
mod place;
mod stage;
mod views;

use super::layout::{PageLayout, Pane, PanelTab};
use super::proof::ProofState;
use crate::browser::prefers_reduced_motion;
use partitura_lesson::practice::PathId;
use partitura_lesson::{ViewId, is_free_mode};
use partitura_run::controls::guess::GivenAnswer;
use partitura_run::controls::intent::Intent;
use partitura_run::controls::stage::StageLink;
use partitura_run::plan::handout::OpenRun;
use partitura_run::plan::link::{Link, LinkedPage, Origin, Task};
use partitura_run::playback::{Changed, Execution, IntentOutcome, Mode, Playback};
use partitura_run::{RecordName, Run, Side};
use partitura_scene::shown::ShownRun;
use std::rc::Rc;

pub struct PageState {
    /// The run, or the two runs. Change it with [`PageState::execute`], so that the page follows.
    pub playback: Playback,
    /// The file or the task that the run starts from.
    pub origin: Option<Rc<Origin>>,
    pub layout: PageLayout,
    /// Tracks whether the run is the proof of an answer to a practice question.
    pub proof: ProofState,
    pub counts: ChangeCounts,
    /// Whether the person has changed anything since a link was opened. Before that, the address bar stays as it is.
    pub is_touched: bool,
    /// Whether the last intent is of a kind that comes many times a second.
    pub is_dragged: bool,
    /// The press of a stepper that waits for a further one. Any other intent executes it first.
    pub deferred: Option<Intent>,
    /// The reader's place in the lesson when it was last saved.
    saved_place: place::LessonPlace,
    /// The next toast.
    message: Option<String>,
}

/// Counters that invalidate the local state of components. A component saves a counter with its state, which is valid
/// until that counter changes.
#[derive(Debug, Default, Clone, Copy, PartialEq, Eq)]
pub struct ChangeCounts {
    /// Incremented when another run is opened or another topic is shown, which invalidates references to partitions,
    /// keys and records.
    pub focus_changes: u64,
    /// Incremented with `focus_changes`, and also on each switch to another version of the run or to a comparison.
    pub versions: u64,
    /// Incremented on every intent, and when another run is opened.
    pub intents: u64,
}

impl PageState {
    /// Executes an intent on the playback, and updates the layout of the page to match.
    pub fn execute(&mut self, intent: Intent) {
        self.execute_deferred();
        // *Next* leaves a step only when it is finished. Before that, it plays a clip that waits for its button, skips
        // to the clip's result, or goes on to the next attempt after a wrong answer. Slides reveal the result by
        // themselves.
        let owes_result = self.playback.awaits_result() && !self.layout.is_presenting;
        let intent = match intent {
            Intent::NextStep if self.playback.mode().is_stage() => Intent::NextStep,
            Intent::NextStep if self.playback.awaited_button().is_some() => Intent::PlayClip,
            Intent::NextStep if owes_result && !self.playback.has_left_lesson() => Intent::FinishClip,
            Intent::NextStep if self.playback.owes_attempt() => Intent::Answer(GivenAnswer::Pass),
            other => other,
        };

        self.is_touched = true;
        let properties = intent.properties(self.playback.run());
        self.is_dragged = properties.is_drag;
        self.counts.intents += 1;

        let is_answer = matches!(intent, Intent::Answer(_));

        if properties.leaves_lesson {
            self.leave_lesson();
        }
        let Execution { outcome, changed } = self.playback.execute(intent);
        match outcome {
            IntentOutcome::Said(text) => self.say(text),
            IntentOutcome::Refused(text) if !properties.has_field => self.say(text),
            IntentOutcome::Done | IntentOutcome::Refused(_) => {}
        }
        // With reduced motion, skip the clip that leads to the solution.
        if is_answer && self.playback.awaits_verdict() && !self.layout.is_at_start && prefers_reduced_motion() {
            self.playback.execute(Intent::FinishClip);
        }
        self.follow(changed);
    }

    /// Executes the intent that waits, if there is one.
    pub fn execute_deferred(&mut self) {
        if let Some(intent) = self.deferred.take() {
            self.execute(intent);
        }
    }

    /// Updates the layout after an intent.
    fn follow(&mut self, changed: Changed) {
        if changed.run {
            // The run was replaced by another version of it, which invalidates what components have kept.
            self.counts.versions += 1;
            // Undo and redo can lead to a changed run, too.
            if self.playback.has_left_lesson() || self.playback.is_comparing() {
                self.leave_lesson();
            }
        }

        if changed.topic || (changed.tab && changed.run) {
            // Clear the selections that refer to partitions and keys of the previous topic.
            self.reset_for_new_focus();
            self.layout.record = None;
        }
        if !self.playback.is_comparing() {
            self.layout.side = Side::default();
            self.layout.pane = Pane::default();
        }
        if changed.step {
            self.layout.record = None;
            // Open the tab and the view that the new step is about.
            self.follow_step();
            self.follow_to_view();
        }
        // On the stage, open the view of its tab.
        if changed.tab {
            self.follow_tab();
        }
    }

    /// Plays the run, unless it plays already.
    pub fn play(&mut self) {
        if !self.playback.is_playing() {
            self.execute(Intent::TogglePlay);
        }
    }

    /// Pauses the run at a moment that a link can name.
    pub fn pause(&mut self) {
        let is_playing = self.playback.is_playing();
        self.execute(if is_playing { Intent::TogglePlay } else { Intent::Settle });
    }

    /// Opens the panel at `tab`. This switches to the workbench, because only that has the full panel.
    pub fn open_tab(&mut self, tab: PanelTab) {
        self.playback.enter_workbench();
        self.layout.tab = tab;
        self.layout.is_panel_folded = false;
    }

    /// Shows the content of a record if a real client produced it. Returns whether there is such a record.
    pub fn open_real_record(&mut self, name: &RecordName) -> bool {
        let world = self.playback.run().world();
        self.layout.real_records = match world.dictionary().find_key(&name.subject) {
            Some(subject) if world.has_external_clients() => world.find_real_records(subject, name.sequence),
            _ => Vec::new(),
        };
        !self.layout.real_records.is_empty()
    }

    /// Whether the run is live with real clients, and so cannot be replayed. If so, also shows a toast that says this.
    pub fn refuses_replay(&mut self) -> bool {
        let is_live = self.playback.run().is_live();
        if is_live {
            self.say(Run::ONLY_ONCE);
        }
        is_live
    }

    /// Shows a toast after this change.
    pub fn say(&mut self, text: impl Into<String>) {
        self.message = Some(text.into());
    }

    pub(super) fn take_message(&mut self) -> Option<String> {
        self.message.take()
    }

    /// The run of a side, or the left one if there is only one.
    pub fn run(&self, side: Side) -> &Run {
        self.playback.runs().or_left(side)
    }

    /// The run that the panel shows.
    pub fn panel_run(&self) -> &Run {
        self.run(self.layout.side)
    }

    pub fn task(&self) -> Option<&Task> {
        self.origin.as_ref()?.task.as_ref()
    }

    /// Whether there is anything to read beside the run.
    pub fn has_text(&self) -> bool {
        self.playback.step().is_some()
            || self.task().is_some()
            || self.playback.mode().is_editor()
            || self.is_challenge()
    }

    /// Whether the run is a design for a challenge, and not the draft of one in the editor.
    pub fn is_challenge(&self) -> bool {
        self.playback.run().scenario().challenge.is_some() && !self.playback.mode().is_editor()
    }

    /// Whether the run is the design of a mock interview. Its page has only the tools that a candidate needs.
    pub fn is_interview(&self) -> bool {
        self.is_challenge() && self.layout.path == Some(PathId::Mock)
    }

    /// Whether the run is the free-mode sandbox, and not a file, a task or a draft.
    pub fn is_free_mode(&self) -> bool {
        let is_free = is_free_mode(&self.playback.run().scenario().id) && self.origin.is_none();
        is_free && matches!(self.playback.mode(), Mode::Stage | Mode::Workbench)
    }

    /// Returns the run at the current moment, for sharing or editing.
    pub fn open_run(&self) -> OpenRun {
        self.playback.open_run(self.origin.clone())
    }

    /// The link of this moment.
    pub fn link(&self) -> Link {
        self.link_state().link(&self.playback)
    }

    /// Returns the page state that a link stores besides the run, such as the open view and the selected key.
    pub fn link_state(&self) -> LinkedPage {
        let layout = &self.layout;
        let (key, encoding) = layout.key.clone().unwrap_or_default();
        LinkedPage {
            origin: self.origin.clone(),
            view_id: Some(layout.view),
            // A link stores the key and the record only for the views that use them.
            key: match layout.view {
                ViewId::Keys | ViewId::Flow => key,
                _ => String::new(),
            },
            record: if layout.view == ViewId::Flow {
                layout.record.clone()
            } else {
                None
            },
            encoding,
            path: layout.path,
            stage: Some(StageLink {
                is_presented: layout.is_presenting && !layout.is_embedded,
                ..StageLink::default()
            }),
            ..LinkedPage::default()
        }
    }

    pub(super) fn shown(&self, side: Side, before: &ShownRun) -> ShownRun {
        ShownRun::from_playback(&self.playback, side, !self.proof.is_at_a_moment(), before)
    }

    /// Clears the selections that refer to partitions and keys of the previous topic, and increments the change
    /// counters.
    fn reset_for_new_focus(&mut self) {
        self.counts.focus_changes += 1;
        self.counts.versions += 1;
        self.layout.selected = None;
        self.layout.replica = None;
        self.layout.read_key = (None, self.layout.read_key.1 + 1);
    }
}
