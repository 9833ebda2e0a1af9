//! Plays the run of the draft on the page, and records what the author does to it.

use super::handle::EditorHandle;
use super::state::{FocusTarget, Message};
use crate::context::{PageState, files};
use partitura_engine::base::Micros;
use partitura_lesson::{Draft, FieldPath, Speed, StepRecording};
use partitura_run::controls::intent::Intent;
use partitura_run::playback::Playback;

/// The simulated time after which a new cluster has its topic and its group.
const READY_US: Micros = 4_000_000;

fn recording(page: &PageState) -> StepRecording {
    let link = page.playback.link();
    let view = page.layout.view;
    StepRecording {
        now_us: link.at_us.unwrap_or(0),
        speed: page.playback.speed(),
        selection: link.selection,
        view: view.is_of_the_run().then(|| view.name()),
    }
}

impl EditorHandle {
    /// Plays a file from a step. A file without steps waits at `at_us`. Returns `false` if the file has mistakes.
    pub(super) fn show(&self, file: String, step: usize, at_us: Option<Micros>) -> bool {
        // The file needs no name, because that appears only in error messages, which are dropped here.
        let Ok((run, origin)) = files::open("", Ok(file)) else {
            return false;
        };
        let mut playback = Playback::at(run, Some(step), at_us);
        // Without a step to set the speed, the run plays in real time.
        if playback.step().is_none() {
            playback.execute(Intent::Speed(Speed::Permille(1_000)));
        }
        // The other run is no change of the draft's.
        self.update(|state| state.followed = None);
        self.context.change(|page| {
            page.open_own(playback, origin);
            page.set_editing(true);
        });
        self.update(|state| state.is_marking = false);
        // Closes the banner with earlier problems.
        self.context.report(None);
        self.context.write_address();
        true
    }

    /// Replays the draft's run, without its steps, up to `at_us`. The actions recorded so far are now part of its
    /// script.
    pub(super) fn go_to(&self, at_us: Micros) {
        let Some(run) = self.with_draft(Draft::only_run) else {
            return;
        };
        let is_shown = self.show(run.file(), 0, Some(at_us));
        // Later changes of the run are detected by comparing its plan with this one.
        let followed = is_shown.then(|| self.context.read().playback.run().plan().clone());
        self.update(|state| state.followed = followed);
        if !is_shown {
            self.say(Message::Mistakes {
                mistakes: self.with_draft(Draft::mistakes).unwrap_or_default(),
                warning: Some("The run of this draft cannot be played, so nothing is recorded.".to_owned()),
                offers_saving: false,
            });
        }
    }

    /// Replays the draft's run up to the current moment.
    pub(super) fn replay(&self) {
        let now_us = recording(&self.context.read()).now_us;
        self.go_to(now_us);
    }

    /// Shows the forms, and moves the run to where the next step would start.
    pub(super) fn show_forms(&self) {
        self.update(|state| {
            state.is_preview = false;
            state.message = Message::None;
            state.focus = Some(FocusTarget::MainButton);
        });
        self.go_to(self.with_draft(Draft::end_of_steps).unwrap_or(0).max(READY_US));
    }

    /// Records the changes of the run in the draft, and extends the step being recorded to the current moment.
    pub(super) fn follow_run(&self) {
        let page = self.context.read();
        let state = self.state();
        if !page.playback.mode().is_editor() {
            return;
        }
        // `followed` is the plan as it was last recorded. It is `None` if the page does not play the draft's run.
        let Some(followed) = &state.followed else {
            return;
        };
        let plan = page.playback.run().plan();
        if plan != followed {
            self.update(|state| {
                state.followed = Some(plan.clone());
                // `None` means that no draft is open. A change that is recorded may still come with a warning.
                match state.edit(|draft| page.open_run().record_in(draft)) {
                    Some(Ok(Some(warning))) => state.message = Message::Warning(warning),
                    Some(Err(problem)) => {
                        state.message = Message::Warning(format!("The last change is not recorded: {problem}."));
                    }
                    Some(Ok(None)) | None => {}
                }
            });
        }
        if let Some(step) = state.recorded {
            self.update(|state| {
                // Keeps a warning about a change, which the next edit would otherwise clear.
                let message = std::mem::take(&mut state.message);
                state.edit(|draft| draft.record_step(step, &recording(&page)));
                if matches!(message, Message::Warning(_)) {
                    state.message = message;
                }
            });
        }
    }

    /// Adds a step at the current moment, and plays the run to record it. If the page does not play the draft's run,
    /// only tries to open that run.
    pub(super) fn begin_step(&self) {
        // `followed` is set only while the page plays the draft's run.
        if self.state().followed.is_none() {
            return self.replay();
        }
        let moment = recording(&self.context.read());
        let now_us = moment.now_us;
        self.update(|state| {
            state.message = Message::None;
            // This gives up a check that is still running, because only the latest one has an effect.
            state.checks += 1;
            state.recorded = state.edit(|draft| {
                let step = draft.add_step(now_us);
                draft.record_step(step, &moment);
                step
            });
            // The new step becomes the one being edited, and no click is awaited to add a highlight.
            state.pictured = state.recorded;
            state.is_marking = false;
        });
        self.context.change(PageState::play);
    }

    /// Ends the recorded step, if there is one, and puts the cursor into its title.
    pub(super) fn end_step(&self) {
        let Some(step) = self.state().recorded else { return };
        let moment = recording(&self.context.read());
        self.update(|state| {
            state.edit(|draft| draft.record_step(step, &moment));
            state.recorded = None;
            state.focus = Some(FocusTarget::Field(FieldPath::step(step).key("title")));
        });
        self.go_to(self.with_draft(|draft| draft.step_end(step)).unwrap_or(0));
    }
}
