//! The interactive control of the open lesson step. The control's changes are part of the lesson, and last until
//! another step opens.
//!
//! A change that the running world can take becomes an action at the current time. For any other, a second run is
//! played in the background, and replaces the first once it has caught up. So the picture is never empty.

mod change;

use super::{IntentOutcome, Playback};
use crate::Run;
use crate::controls::intent::ControlInput;
use crate::derived::projections::traffic::NamedRecord;
use crate::plan::link::ControlUse;
use partitura_engine::base::Micros;
use partitura_lesson::{Control, ControlCounts, ControlKind, ControlOutcome};

/// A use of a step's control, with the baseline counts at that time once the run has reached it.
pub(super) type CountedUse = (ControlUse, Option<ControlCounts>);

/// The control of the open step, as the reader has left it.
#[derive(Default)]
pub(super) struct ControlState {
    /// The last use of the control; `Some` only while all changes of the run come from the control.
    pub(super) used: Option<CountedUse>,
    /// An input that is deferred because it came too soon after the previous one, or during a seek. A later input
    /// replaces it.
    waiting: Option<ControlInput>,
    /// The run that is replayed in the background, and the use of the control that it applies.
    replay: Option<(Box<Run>, ControlUse)>,
    /// The wall-clock time of the last frame. `changed_us` is that of the last change.
    wall_us: u64,
    changed_us: Option<u64>,
    /// Whether no frame has followed the last change. A paused page has no frames, so `wall_us` may be old then.
    is_unstamped: bool,
}

impl ControlState {
    /// The minimum wall-clock time between two changes of a drag, so that the run does not fill up with actions.
    const SPACING_US: u64 = 200_000;
    /// Values that follow each other within this time are undone together.
    const GESTURE_US: u64 = 1_500_000;

    fn has_changed_within(&self, span_us: u64) -> bool {
        self.changed_us
            .is_some_and(|changed_us| self.wall_us < changed_us + span_us)
    }

    /// Drops the inputs that have not changed the run yet.
    pub(super) fn cancel(&mut self) {
        self.waiting = None;
        self.replay = None;
        self.changed_us = None;
        self.is_unstamped = false;
    }
}

impl Playback {
    /// The control of the open step, if it can be used now: not before the step's text has told its result, and
    /// not in a run with other changes.
    pub fn control(&self) -> Option<&Control> {
        let is_early = self.is_asking() || self.awaits_result() || self.awaited_button().is_some();
        let is_barred = is_early || self.is_trying_answers() || self.has_left_lesson() || self.is_comparing();
        if is_barred {
            return None;
        }
        self.step()?.control.as_ref()
    }

    /// The last use of the control, while its changes are in the run. The text of the step may be false then.
    pub fn control_use(&self) -> Option<ControlUse> {
        self.control.used.as_ref().map(|(used, _)| *used)
    }

    /// Whether the last use of the control has sent a record with a typed key. The picture is then about that record.
    pub fn has_sent_own_key(&self) -> bool {
        let control = self.control_use().and(self.control());
        control.is_some_and(|control| matches!(control.kind, ControlKind::Key(_)))
    }

    /// The record with the learner's own key, once a leader has stored it. Its value is its key.
    pub fn own_record(&self) -> Option<&NamedRecord> {
        if !self.has_sent_own_key() {
            return None;
        }
        let used = self.control_use()?;
        let run = self.run();
        let texts = self.run().world().dictionary();
        let has_key_as_value =
            |record: &NamedRecord| record.text.as_deref() == Some(&**texts.key_text(texts.plain(record.id.0)));
        let mut named = run.projections().traffic.named.all().iter();
        named.rfind(|record| record.sent_us >= used.at_us && has_key_as_value(record))
    }

    /// The index of the value that a slider or a choice shows: the one that was asked for last, or else the one that
    /// the run has. `None` if the run has none of its values.
    pub fn control_value(&self) -> Option<usize> {
        let state = &self.control;
        let used = self.control_use().filter(|used| used.at_us <= self.moment());
        match (&state.waiting, &state.replay, used) {
            (Some(ControlInput::Value(index)), ..) => Some(*index),
            (_, Some((_, used)), _) => used.value,
            (.., Some(used)) => used.value,
            _ => self.run().value_among(self.control()?.values()),
        }
    }

    /// Returns the control's outcomes that are true now. There are none until the control's `after_us` has passed since
    /// its last use.
    pub fn control_outcomes(&self) -> Vec<&ControlOutcome> {
        let state = &self.control;
        let is_settled = state.waiting.is_none() && state.replay.is_none();
        match (self.control(), &state.used) {
            (Some(control), Some((used, Some(counts))))
                if is_settled && self.now() >= used.at_us + control.after_us =>
            {
                control.true_outcomes(counts, self.run().world())
            }
            _ => Vec::new(),
        }
    }

    /// Attributes the changes in a link to the open step's control. If the step has no such control, they remain
    /// ordinary changes.
    #[must_use]
    pub fn with_control(mut self, used: Option<ControlUse>) -> Self {
        let control = self.step().and_then(|step| step.control.as_ref());
        if let Some(control) = control
            && let Some(used) = used
            && used.value.is_none_or(|index| index < control.values().len())
        {
            let speed = control.speed;
            self.player.set_speed(speed);
            self.pass_question();
            self.control.used = Some((used, None));
        }
        self
    }

    /// Handles an input to the open step's control, such as a slider's value, and records it for undo.
    pub(super) fn operate(&mut self, input: ControlInput) -> IntentOutcome {
        if self.control().is_none() {
            return IntentOutcome::Refused("This step has no control now.".to_owned());
        }
        // During a seek, or too soon after the last value of a drag, the input is left for a later frame.
        if self.must_wait(&input) {
            self.control.waiting = Some(input);
            return IntentOutcome::Done;
        }

        self.control.waiting = None;
        let continues_drag = is_value(&input) && self.control.has_changed_within(ControlState::GESTURE_US);
        // A whole drag is undone at once, so only its first value takes a snapshot for undo.
        let before = if continues_drag { None } else { self.control_version() };
        if let Err(problem) = self.apply_control(&input) {
            return IntentOutcome::Refused(problem);
        }
        if let Some(before) = before {
            self.keep_version(before);
        }
        self.control.changed_us = Some(self.control.wall_us);
        // `wall_us` is the time of the last frame, which may be long ago, so the next frame stamps the change again.
        self.control.is_unstamped = true;
        IntentOutcome::Done
    }

    fn must_wait(&self, input: &ControlInput) -> bool {
        let is_too_soon = is_value(input) && self.control.has_changed_within(ControlState::SPACING_US);
        self.seek.is_some() || is_too_soon
    }

    /// Handles the control's deferred input and background replay for one frame. Returns whether the replay has used up
    /// the frame.
    pub(super) fn control_frame(&mut self, wall_us: u64, may_go_on: impl FnMut() -> bool) -> bool {
        self.control.wall_us = wall_us;
        // A paused page has no frames, so the last change may have been stamped with an old time.
        if std::mem::take(&mut self.control.is_unstamped) {
            self.control.changed_us = Some(wall_us);
        }
        if let Some(input) = self.control.waiting.clone().filter(|input| !self.must_wait(input)) {
            self.control.waiting = None;
            if let IntentOutcome::Refused(problem) = self.operate(input) {
                self.news = Some(problem);
            }
        }
        let is_replaying = self.control.replay.is_some();
        self.continue_replay(may_go_on);
        is_replaying
    }

    /// Advances the background replay, and puts it on the screen once it has caught up.
    fn continue_replay(&mut self, may_go_on: impl FnMut() -> bool) {
        let has_arrived = |(run, used): &mut (Box<Run>, ControlUse)| run.advance_to(used.at_us, may_go_on);
        if let Some((run, used)) = self.control.replay.take_if(has_arrived) {
            self.runs.left = *run;
            self.run_number += 1;
            self.jumps += 1;
            self.watch_use(used);
        }
    }

    /// Records a use of the control whose change is now in the run, and plays on at the control's speed.
    fn watch_use(&mut self, used: ControlUse) {
        self.control.used = Some((used, None));
        self.count_control();
        self.seen = None;
        self.later = None;
        self.drop_outlook();
        if let Some(speed) = self.control().map(|control| control.speed) {
            self.player.set_speed(speed);
        }
        self.play_controlled();
    }

    /// Plays for the control's `run_us`, and then pauses.
    pub(super) fn play_controlled(&mut self) {
        self.pause_at = self.control().map(|control| self.moment() + control.run_us);
        if !self.is_playing() {
            self.set_playing(true);
        }
    }

    /// The time of the control's last use, if the baseline counts have yet to be recorded there.
    pub(super) fn uncounted_use(&self) -> Option<Micros> {
        let (used, counts) = self.control.used.as_ref()?;
        (counts.is_none() && self.now() <= used.at_us).then_some(used.at_us)
    }

    /// Records the baseline counts for the control's metric and outcomes.
    pub(super) fn count_control(&mut self) {
        let control = self.step().and_then(|step| step.control.as_ref());
        let now = control.map(|control| control.counts(self.run().world()));
        if let Some((_, counts)) = &mut self.control.used {
            *counts = now;
        }
    }

    /// Reverts the changes of the control or of a wrong answer, if there are any, which restarts the run.
    pub(super) fn take_control_back(&mut self) {
        self.control.cancel();
        if self.control.used.take().is_some() || self.wrong_attempt().is_some() {
            let forgotten = self.runs.left.forget();
            forgotten.expect("invariant plan-was-played-before");
            self.restart();
            self.seen = None;
            self.pause_at = None;
        }
    }
}

fn is_value(input: &ControlInput) -> bool {
    matches!(input, ControlInput::Value(_))
}

#[cfg(test)]
mod tests;
