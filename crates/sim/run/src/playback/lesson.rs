//! Plays a lesson: each step waits for an answer or for its button, plays its clip, and pauses.

use super::{IntentOutcome, Playback, Seek};
use crate::controls::guess::{GivenAnswer, Guess};
use crate::derived::headline::Headline;
use crate::derived::units::natural_text;
use crate::time::forecast::{ClipLoad, Forecast};
use crate::time::outlook::Outlook;
use crate::{Run, TargetSides};
use partitura_engine::base::Micros;
use partitura_engine::observe::Metric;
use partitura_engine::sim::Command;
use partitura_format::counted;
use partitura_lesson::{Ask, IntendedSymptoms, Speed, Step, StepMetric, ViewId};
use std::ops::Range;

/// A wait that the playback skips, and announces as `8 seconds later`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct SkippedWait {
    /// The wait's length, in virtual time.
    pub us: Micros,
    /// The wall-clock time since which the skip has been announced.
    since_us: Option<u64>,
}

impl SkippedWait {
    /// How long a skip is announced, in wall-clock time.
    const ANNOUNCED_US: u64 = 1_200_000;
    /// Shorter waits are not announced.
    const MIN_US: Micros = 1_000_000;

    fn new(us: Micros) -> Option<Self> {
        (us >= Self::MIN_US).then_some(Self { us, since_us: None })
    }

    /// Formats the announcement, such as `8 seconds later` or `2 minutes later`.
    pub fn label(self) -> String {
        let seconds = (self.us + 500_000) / 1_000_000;
        let length = match seconds / 60 {
            0 | 1 => counted(seconds, "second"),
            minutes => counted(minutes, "minute"),
        };
        format!("{length} later")
    }
}

impl Playback {
    /// Returns the symptoms that are intended now, and so are not shown as faults: those of the open step, or only
    /// those of the whole lesson once the user has changed the run.
    pub fn intended(&self) -> IntendedSymptoms {
        match self.step() {
            Some(step) if !self.has_left_lesson() => step.intended,
            _ => self.run().scenario().intended,
        }
    }

    /// The symptoms that the lesson intends at a past moment. Such an event stays harmless when a later step is open.
    pub fn intended_at(&self, at_us: Micros) -> IntendedSymptoms {
        if self.has_left_lesson() {
            self.intended()
        } else {
            self.run().scenario().intended_at(at_us)
        }
    }

    /// The view of the open step, or else that of the lesson.
    pub fn step_view(&self) -> ViewId {
        self.view_of(self.step)
    }

    /// The view of the step that this moment belongs to, whichever step is open.
    pub fn moment_view(&self) -> ViewId {
        self.view_of(self.run().step_at(self.moment()))
    }

    fn view_of(&self, step: usize) -> ViewId {
        let name = self.run().scenario().view_of(step);
        name.and_then(|name| ViewId::named(name).ok())
            .unwrap_or(ViewId::Brokers)
    }

    /// The skipped wait that is currently announced, if any.
    pub fn later(&self) -> Option<SkippedWait> {
        self.later
    }

    /// The answer to the question of the open step.
    pub fn guess(&self) -> Option<&Guess> {
        self.guesses.iter().find(|guess| guess.step == self.step)
    }

    /// The answers to the questions of all steps, each with its question.
    pub fn guesses(&self) -> impl Iterator<Item = (&Guess, &Ask)> {
        let steps = &self.run().scenario().steps;
        self.guesses
            .iter()
            .filter_map(|guess| Some((guess, steps.get(guess.step)?.ask.as_ref()?)))
    }

    /// Opens the lesson's summary. Fills in the solutions of clips that were left before their end, because the score
    /// needs them.
    pub(super) fn open_summary(&mut self) {
        self.is_at_summary = true;
        self.fill_in_solutions();
    }

    /// Plays the lesson as it is written, if that is needed to know the solution of each guess.
    pub(super) fn fill_in_solutions(&mut self) {
        if self
            .guesses
            .iter()
            .any(|guess| guess.given != GivenAnswer::Pass && guess.solution.is_none())
        {
            let solutions = self.run().scenario().solutions();
            for guess in &mut self.guesses {
                guess.solution = guess.solution.or(solutions.get(guess.step).copied());
            }
        }
    }

    /// Whether the open step waits for an answer.
    pub fn is_asking(&self) -> bool {
        self.step().is_some_and(|step| step.ask.is_some()) && self.guess().is_none() && !self.mode.is_stage()
    }

    /// The label of the button that the open step waits for, such as `Kill broker 3`. `None` once its clip has begun.
    pub fn awaited_button(&self) -> Option<&str> {
        let step = self.step()?;
        let is_at_start = !self.is_playing() && self.moment() == step.at_us;
        let is_as_written = !self.has_left_lesson() && self.control_use().is_none();
        if is_at_start && is_as_written && !self.is_at_summary && !self.mode.is_stage() {
            step.button_label()
        } else {
            None
        }
    }

    pub(super) fn play_clip(&mut self) {
        if self.awaited_button().is_some() {
            self.pause_at = self.step().map(Step::until_us);
            self.set_playing(true);
        }
    }

    /// Whether a step can be revealed without spoiling an answer: it has no question, or the user has responded to it.
    pub fn is_revealed(&self, step: usize) -> bool {
        let asks = |step: &Step| step.ask.is_some();
        let guessed = self.guesses.iter().any(|guess| guess.step == step);
        guessed || !self.run().scenario().steps.get(step).is_some_and(asks)
    }

    /// Whether the user has changed the run, so that the lesson's text no longer describes it. Changes made with a
    /// step's control or by an answer do not count.
    pub fn has_left_lesson(&self) -> bool {
        !self.run().scenario().steps.is_empty() && self.run().plan().changes() > 0 && !self.has_own_changes()
    }

    /// Whether the run has changes that the open step offers: those of its control, or of a wrong answer.
    pub fn has_own_changes(&self) -> bool {
        self.control_use().is_some() || self.wrong_attempt().is_some()
    }

    /// Whether the open step plays as its lesson has written it: the person has changed nothing, and used no control.
    pub fn plays_as_written(&self) -> bool {
        self.is_lesson() && !self.has_left_lesson() && !self.has_own_changes()
    }

    /// Returns the virtual time that one second on the screen covers, in which a lesson shows only one change. Returns
    /// 0 unless the step plays as written at a fixed speed and its clip is not over.
    fn beat_us(&self) -> Micros {
        match self.speed() {
            Speed::Permille(permille) if self.plays_as_written() && !self.is_clip_over() => {
                1_000 * Micros::from(permille)
            }
            _ => 0,
        }
    }

    /// The open step's current caption; `None` before its first one, or if the step does not play as written.
    pub fn caption(&self) -> Option<&Headline> {
        if !self.plays_as_written() {
            return None;
        }
        let captions = &self.run().projections().captions;
        captions.at(self.step, self.now(), self.beat_us())
    }

    /// Whether the open step's clip has been played, so that *Play* repeats it.
    pub fn is_clip_over(&self) -> bool {
        self.step().is_some_and(|step| self.now() >= step.until_us())
    }

    /// Whether a lesson stands at the end of its open clip, or of the time that the step's control has played.
    pub fn has_clip_ended(&self) -> bool {
        self.is_lesson() && self.is_clip_over() && !self.is_playing() && self.pause_at.is_none()
    }

    /// Whether the open step plays its script, or one of its answers.
    fn plays_clip(&self) -> bool {
        self.is_lesson() && !self.has_left_lesson() && self.control_use().is_none()
    }

    /// What the logs will have to show until the open clip ends, once a lookahead has found that out.
    pub fn clip_load(&self) -> Option<&ClipLoad> {
        let forecast = self.forecast.as_ref()?;
        if self.plays_clip() { forecast.load() } else { None }
    }

    /// Whether the open clip needs a lookahead that has not ended.
    pub(super) fn lacks_forecast(&self) -> bool {
        let has_strips = || self.step_view() == ViewId::Brokers;
        self.plays_clip() && self.step().is_some() && !self.is_clip_over() && self.clip_load().is_none() && has_strips()
    }

    /// Advances that lookahead while `may_go_on` allows.
    pub(super) fn forecast_clip(&mut self, may_go_on: &mut dyn FnMut() -> bool) {
        if self.lacks_forecast() {
            let scenario = self.run().plan().scenario.clone();
            let start = || Forecast::new(&mut self.runs.left, &scenario.steps[self.step]);
            self.forecast.get_or_insert_with(start).play(may_go_on);
        }
    }

    /// Whether the lesson's later scripted commands are suppressed because the user has changed the run.
    pub fn is_script_held(&self) -> bool {
        let mut actions = self.run().plan().actions.iter();
        actions.any(|action| action.command == Command::HoldScript)
    }

    /// Name and value of the metric of the open step. It is hidden until the question is answered.
    pub fn metric(&self) -> Option<(&str, String)> {
        let (metric, value) = self.metric_value()?;
        if metric.observe.is_vacant(self.run().world()) {
            return Some((&metric.name, "none".to_owned()));
        }
        Some((&metric.name, natural_text(value, metric.observe.observe.unit)))
    }

    fn metric_value(&self) -> Option<(&StepMetric, u64)> {
        if !self.is_lesson() || self.is_asking() || self.has_left_lesson() {
            return None;
        }
        let step = self.step()?;
        // Once the control has been used, its own metric replaces that of the step.
        let of_control = step.control.as_ref().and_then(|control| control.metric.as_ref());
        let (metric, counted) = match of_control.zip(self.control.used.as_ref()) {
            Some((metric, (_, counts))) => (metric, counts.as_ref().and_then(|counts| counts.metric)),
            None => (step.metric.as_ref()?, self.counted),
        };
        Some((metric, metric.value(counted, self.run().world())?))
    }

    /// Whether the open step counts its own losses, and has none. Its picture then leaves out those of earlier steps.
    pub fn has_only_earlier_losses(&self) -> bool {
        let Some((metric, 0)) = self.metric_value() else {
            return false;
        };
        metric.observe.since.is_some() && [Metric::LOST, Metric::LOST_BY_GROUP].contains(&metric.observe.observe)
    }

    /// Whether the summary of the lesson is shown in place of its last step.
    pub fn is_at_summary(&self) -> bool {
        self.is_at_summary
    }

    /// Whether the summary is what follows the open step.
    pub fn has_summary_next(&self) -> bool {
        let scenario = self.run().scenario();
        self.step + 1 == scenario.steps.len() && !scenario.remember.is_empty() && !self.is_at_summary
    }

    /// The open step while its clip plays as it is written, with its skips and its fast parts.
    fn playing_clip(&self) -> Option<&Step> {
        if self.pause_at.is_some() && self.control_use().is_none() {
            self.step()
        } else {
            None
        }
    }

    /// The predicted result of the last change, as long as it is still in the future.
    pub fn ahead(&self) -> Option<&Headline> {
        self.ahead.as_ref().filter(|ahead| ahead.at_us > self.now())
    }

    pub(super) fn open_step(&mut self, step: usize) {
        self.step = step;
        self.is_at_summary = false;
        self.counted = None;
        self.drop_outlook();
        self.forecast = None;
        self.runs.iter_mut().for_each(|(_, run)| run.open_step(step));
    }

    /// Returns the next wait to skip. A wait that has already begun is not skipped, so a user who seeks back into it
    /// can watch it.
    pub(super) fn next_skip(&self) -> Option<Range<Micros>> {
        match self.playing_clip() {
            Some(clip) => clip.next_skip(self.now()).cloned(),
            None => self.waits.iter().find(|wait| wait.start >= self.now()).cloned(),
        }
    }

    /// The speed of the clip while it plays a wait fast; `None` at all other times.
    fn fast_speed(&self) -> Option<Speed> {
        self.playing_clip()?.fast_speed_at(self.now(), self.speed())
    }

    /// Whether the clip plays a wait, and faster than real time.
    pub fn is_fast_forward(&self) -> bool {
        self.player.is_playing() && self.fast_speed().is_some_and(|speed| speed.virtual_per_wall() > 1.0)
    }

    /// The speed at which the run plays now: that of a fast part of the clip, or else the chosen one.
    pub fn speed_now(&self) -> Speed {
        self.fast_speed().unwrap_or(self.speed())
    }

    /// The next moment at which the clip becomes fast, or slow again. No frame goes beyond it.
    pub(super) fn next_speed_change(&self) -> Option<Micros> {
        self.playing_clip()?.next_speed_change(self.now())
    }

    /// Seeks to the end of a wait, and announces the skip.
    pub(super) fn skip(&mut self, skip: &Range<Micros>) {
        self.later = SkippedWait::new(skip.end - skip.start);
        self.reset_lookahead();
        self.player.set_playing(false);
        self.seek = Some(Seek {
            from: self.now(),
            to: skip.end,
            play: true,
        });
    }

    /// In a lesson, announces that the time up to `to` is skipped.
    pub(super) fn announce_skip(&mut self, to: Micros) {
        let now = self.now();
        self.later = if self.is_lesson() && now > 0 {
            SkippedWait::new(to.saturating_sub(now))
        } else {
            None
        };
    }

    /// Returns whether a skipped wait is still being announced at `wall_us`, and ends the announcement once it has
    /// expired.
    pub(super) fn is_announcing_skip(&mut self, wall_us: u64) -> bool {
        let Some(later) = &mut self.later else { return false };
        let since_us = *later.since_us.get_or_insert(wall_us);
        if wall_us < since_us + SkippedWait::ANNOUNCED_US {
            return true;
        }
        self.later = None;
        false
    }

    /// Records the initial counts for the open step's metric and question, if the run is at the start of its clip.
    pub(super) fn begin_clip(&mut self) {
        // The reader has changed the run with the step's control, such as a slider, so it no longer plays the clip.
        if self.control_use().is_some() {
            return;
        }
        let Some(step) = self.step().filter(|step| step.at_us == self.now()) else {
            return;
        };
        let world = self.runs.left.world();
        let start_value = step.metric.as_ref().map(|metric| metric.observe.observe(world));
        let ask = step.ask.clone();
        let has_clip = step.run_us.is_some();
        self.counted = start_value;

        let Some(ask) = ask else { return };
        let step = self.step;
        let world = self.runs.left.world();
        if let Some(guess) = self.guesses.iter_mut().find(|guess| guess.step == step) {
            guess.begin(&ask, world);
        }
        // If the question compares its answers with doing nothing, this plays the clip once without any action.
        self.measure_baseline();
        if !self.has_left_lesson() {
            self.repeat_earlier_attempts();
        }
        // Without a clip there is nothing to wait for, so the question is solved at once.
        if !has_clip {
            self.end_clip();
        }
    }

    /// Ends a clip: computes the solution of the open step's question from the run.
    pub(super) fn end_clip(&mut self) {
        if self.control_use().is_some() {
            return;
        }
        let step = self.step;
        let Some(ask) = self.step().and_then(|step| step.ask.clone()) else {
            return;
        };
        let world = self.runs.left.world();
        if let Some(guess) = self.guesses.iter_mut().find(|guess| guess.step == step) {
            guess.solve(&ask, world);
        }
        self.end_attempt();
    }

    pub(super) fn answer(&mut self, given: GivenAnswer) {
        if self.action_question().is_some() && !self.has_left_lesson() {
            self.try_answer(given);
        } else if self.is_asking() {
            self.guesses.push(Guess::new(self.step, given));
            self.go_to_step(self.step);
        }
    }

    /// Skips the open step's question if a link opens at a time other than the step's start, which shows the answer
    /// anyway.
    pub(super) fn pass_if_later(&mut self, at_us: Micros) {
        if self.step().is_some_and(|step| step.at_us != at_us) {
            self.pass_question();
        }
    }

    /// Play and pause in a lesson. Play repeats a clip that is over.
    pub(super) fn toggle_clip(&mut self) -> IntentOutcome {
        let Some(step) = self.step() else {
            return IntentOutcome::Done;
        };
        let until = step.until_us();
        let has_clip = step.run_us.is_some();
        if self.is_asking() {
            return IntentOutcome::Said("Answer the question first, or press Show me.".to_owned());
        }
        if self.is_playing() {
            self.set_playing(false);
        } else if self.control_use().is_some() {
            // The reader has used the step's control, such as a slider, which has a playing time of its own.
            self.play_controlled();
        } else if has_clip && self.is_clip_over() {
            self.go_to_step(self.step);
        } else {
            self.pause_at = has_clip.then_some(until);
            self.set_playing(true);
        }
        IntentOutcome::Done
    }

    pub(super) fn back_to_lesson(&mut self) -> IntentOutcome {
        let step = self.step;
        self.take_control_back();
        let outcome = self.change(TargetSides::Both, Run::forget, "without your changes");
        self.go_to_step(step);
        match outcome {
            IntentOutcome::Refused(problem) => IntentOutcome::Refused(problem),
            _ => IntentOutcome::Done,
        }
    }

    /// Starts a background lookahead for the result of `command`.
    pub(super) fn await_result(&mut self, command: &Command) {
        self.ahead = None;
        self.outlook = Outlook::new(&mut self.runs.left, command);
    }

    /// Advances the background lookahead while `may_go_on` allows. Returns whether it has just found a result.
    pub(super) fn look_ahead(&mut self, may_go_on: impl FnMut() -> bool) -> bool {
        let Some(outlook) = &mut self.outlook else { return false };
        if outlook.play(may_go_on) {
            return false;
        }
        self.ahead = outlook.found().cloned();
        self.outlook = None;
        self.ahead.is_some()
    }

    /// Seeks to just before the result of the last change, and plays through it slowly. A run without a lesson that is
    /// already playing keeps its speed.
    pub(super) fn go_to_outlook(&mut self) {
        /// The virtual time shown before and after the result.
        const AROUND_US: Micros = 150_000;
        let Some(at_us) = self.ahead().map(|ahead| ahead.at_us) else {
            return;
        };
        let now = self.now();
        let from = at_us.saturating_sub(AROUND_US).max(now);
        // The stage, which shows only the picture, plays on at its speed.
        if self.mode.is_stage() {
            self.pause_at = None;
        } else if self.step().is_some() || !self.is_playing() {
            self.player.set_speed(Speed::Permille(100));
            self.pause_at = Some(at_us + AROUND_US);
        }
        // Announce the skipped time, as in `8 seconds later`.
        self.later = SkippedWait::new(from - now);
        self.go_to(from, true);
    }
}
