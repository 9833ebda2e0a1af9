//! The playback: one or two runs on the screen, the player, and the position in the lesson. The playback carries out
//! every [`Intent`].

mod acting;
mod attempt;
mod auto_pause;
mod board;
mod branch;
mod control;
mod execution;
mod following;
mod group;
mod lesson;
mod live;
mod milestones;
mod mode;
mod preset;
mod replacing;
mod restore;
mod search;
mod sides;
mod stage;
mod tabs;
mod time;
mod topics;
mod undo;
mod verdict;

pub use branch::BranchLane;
pub use execution::{Changed, Execution, IntentOutcome};
pub use lesson::SkippedWait;
pub use live::Following;
pub use mode::{DraftedStep, Editing, Mode};

use crate::controls::guess::Guess;
use crate::controls::intent::Intent;
use crate::controls::stage::StageLink;
use crate::derived::headline::Headline;
use crate::plan::handout::OpenRun;
use crate::plan::link::{Link, LinkedPage, Origin};
use crate::time::forecast::Forecast;
use crate::time::outlook::Outlook;
use crate::time::pair;
use crate::time::player::Player;
use crate::{ActionOrigin, Run, Sides, TargetSides};
use execution::Snapshot;
use partitura_engine::base::{Micros, ShortMap};
use partitura_lesson::{Speed, Step, ViewId};
use std::rc::Rc;

const SKIP_US: Micros = 5_000_000;

/// One run, or two that are compared, with speed, lesson step, branches and undo.
pub struct Playback {
    /// The left run, and a right one while two are compared. Both are always at the same virtual time.
    runs: Sides<Run>,
    /// The runs that a changed setting applies to.
    on: TargetSides,
    player: Player,
    /// The index of the open lesson step.
    step: usize,
    /// The moment at which the open step pauses the run.
    pause_at: Option<Micros>,
    seek: Option<Seek>,
    mode: Mode,
    /// The value of the open step's metric at the start of its clip.
    counted: Option<u64>,
    guesses: Vec<Guess>,
    control: control::ControlState,
    stage: stage::StageState,
    /// `None` if the page has given it no tabs. The run then stays the same on all of them.
    tabs: Option<Box<tabs::Tabs>>,
    /// Whether the lesson's summary is shown, after its last step.
    is_at_summary: bool,
    /// The skipped wait that is currently announced, as in `8 seconds later`.
    later: Option<SkippedWait>,
    /// The spans of virtual time that a run outside of a lesson skips, in ascending order.
    waits: Vec<std::ops::Range<Micros>>,
    /// Looks ahead for the result of the last change.
    outlook: Option<Outlook>,
    /// Looks ahead to the end of the open clip.
    forecast: Option<Forecast>,
    /// The result of the last change, as the lookahead has found it.
    ahead: Option<Headline>,
    /// Why settings could not be changed, by name.
    problems: ShortMap<&'static str, String>,
    /// A counter that increases whenever the run is replaced or rewound, which invalidates everything drawn so far.
    run_number: u64,
    jumps: u64,
    /// How often the runs were replaced with those of other plans.
    replacements: u64,
    /// The furthest time reached and the timeline up to it, kept after a jump back.
    seen: Option<Rc<time::SeenTimeline>>,
    /// The alternative futures that the user has left, the oldest first.
    branches: Vec<branch::Branch>,
    /// The undo and redo stacks, indexed by [`UndoDirection`](crate::controls::intent::UndoDirection). The next version is last.
    versions: [Vec<undo::Version>; 2],
    /// The search that `seek` performs, if its target time is not known in advance.
    search: Option<search::Search>,
    /// A pending message for the user: why a search found nothing, or why a delayed input to a control was refused.
    news: Option<String>,
    /// Whether the runs are played ahead in idle time, to create keyframes.
    scouts: bool,
    /// The wall-clock time of the first frame after the last intent.
    touched_us: Option<u64>,
    auto_pause: Option<auto_pause::AutoPause>,
}

/// A seek in progress: the run advances to a target time as fast as it can, over several frames.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Seek {
    /// The virtual time at which the seek began, for a progress bar.
    pub from: Micros,
    /// The virtual time to which the playback jumps. When it looks for an event, the time at which it gives up.
    pub to: Micros,
    /// Whether the run is played afterwards.
    pub play: bool,
}

impl LinkedPage {
    /// Returns the link to the playback's current moment, with this page state.
    #[must_use]
    pub fn link(&self, playback: &Playback) -> Link {
        // The step's own view is omitted, so that the link is still right if someone removes the step from it.
        let needs_name = |view_id: &ViewId| *view_id != playback.step_view() || !self.key.is_empty();
        let link = playback.link();
        let is_presented = self.stage.is_some_and(|stage| stage.is_presented);
        Link {
            stage: link.stage.map(|stage| StageLink { is_presented, ..stage }),
            origin: self.origin.clone(),
            view_id: self.view_id.filter(needs_name),
            view_key: self.key.clone(),
            record: self.record.clone(),
            view_as: self.encoding,
            path: self.path,
            ..link
        }
    }
}

impl Playback {
    /// Creates a playback at the first step of the lesson, or at the start of the run.
    pub fn new(run: Run) -> Self {
        let mut playback = Self::empty(run);
        playback.go_to_step(0);
        playback
    }

    /// Creates a playback at the step and the time that a link names, if it names them.
    pub fn at(run: Run, step: Option<usize>, at_us: Option<Micros>) -> Self {
        let mut playback = Self::empty(run);
        playback.go_to_step(step.unwrap_or(0));
        if let Some(at_us) = at_us {
            playback.pass_if_later(at_us);
            playback.pause_at = None;
            playback.go_to(at_us, false);
        }
        playback
    }

    /// Creates a paused playback of `run` that has not gone to a lesson step yet.
    fn empty(run: Run) -> Self {
        let mode = if run.is_live() {
            Mode::Live(Following::default())
        } else {
            Mode::Workbench
        };
        Self {
            runs: Sides::alone(run),
            on: TargetSides::Both,
            player: Player::new(Speed::Permille(50)),
            step: 0,
            pause_at: None,
            seek: None,
            mode,
            counted: None,
            guesses: Vec::new(),
            control: control::ControlState::default(),
            stage: stage::StageState::default(),
            tabs: None,
            is_at_summary: false,
            later: None,
            waits: Vec::new(),
            outlook: None,
            forecast: None,
            ahead: None,
            problems: ShortMap::new(),
            run_number: 0,
            jumps: 0,
            replacements: 0,
            seen: None,
            branches: Vec::new(),
            versions: Default::default(),
            search: None,
            news: None,
            scouts: true,
            touched_us: None,
            auto_pause: None,
        }
    }

    /// Continues the run counter of the playback that this one replaces, so that the views notice the change.
    pub fn after(mut self, before: &Self) -> Self {
        self.run_number += before.run_number + 1;
        self
    }

    /// The run, or the left one if two are compared.
    pub fn run(&self) -> &Run {
        &self.runs.left
    }

    /// Both runs. The right one is there only during a comparison.
    pub fn runs(&self) -> &Sides<Run> {
        &self.runs
    }

    /// Whether a second run is beside the first.
    pub fn is_comparing(&self) -> bool {
        self.runs.right.is_some()
    }

    /// The runs that a changed setting applies to.
    pub fn on(&self) -> TargetSides {
        if self.is_comparing() {
            self.on
        } else {
            TargetSides::Left
        }
    }

    /// The chosen speed. A pause and a seek do not change it.
    pub fn speed(&self) -> Speed {
        self.player.speed()
    }

    /// Whether the run is playing, or will play once the current seek ends.
    pub fn is_playing(&self) -> bool {
        self.seek.map_or(self.player.is_playing(), |seek| seek.play)
    }

    /// The seek in progress; `None` while the run plays at its speed, or is paused.
    pub fn seek(&self) -> Option<Seek> {
        self.seek
    }

    /// The index of the open lesson step.
    pub fn step_number(&self) -> usize {
        self.step
    }

    /// The open step of the lesson; `None` for a scenario without steps.
    pub fn step(&self) -> Option<&Step> {
        self.run().scenario().steps.get(self.step)
    }

    /// Why the last value of a setting was refused, by the setting's name.
    pub fn problems(&self) -> &ShortMap<&'static str, String> {
        &self.problems
    }

    /// A counter that increases whenever the run is replaced or rewound. Nothing on the screen carries over when it
    /// changes.
    pub fn run_number(&self) -> u64 {
        self.run_number
    }

    /// Advances the run for a frame at `wall_us`, as far as `may_go_on` allows. Returns whether it may have moved.
    pub fn frame(&mut self, wall_us: u64, mut may_go_on: impl FnMut() -> bool) -> bool {
        // The replay for a step's control can use up the whole frame.
        if self.control_frame(wall_us, &mut may_go_on) {
            return true;
        }

        // A seek takes the whole frame. It does not end while the page still announces the time that it skips.
        let is_announcing = self.is_announcing_skip(wall_us);
        if let Some(seek) = self.seek {
            if let Some(search) = self.search.take() {
                self.search_on(search, seek.to, &mut may_go_on);
            } else if self.advance_to(seek.to, may_go_on) && !is_announcing {
                self.arrive(seek);
                self.renew_holds();
            }
            return true;
        }

        // Copies of the run play ahead, so that the picture knows what is coming.
        self.forecast_clip(&mut may_go_on);
        let now = self.now();
        if self.player.is_playing() {
            self.play_ahead(&mut may_go_on);
        }
        let speed = self.speed_now();
        let Some(target) = self.player.frame_at(speed, wall_us, now) else {
            // The run is paused, so the whole frame is free for work in the background.
            let has_found_result = self.look_ahead(&mut may_go_on);
            let has_recalled_events = self.prepare(wall_us, &mut may_go_on);
            return has_found_result || has_recalled_events;
        };

        // Keep up with a server, but stop at a pause, at a change of speed, and where a leg or a hold begins or ends.
        let target = target.max(self.present_us());
        let target = self.pause_at.map_or(target, |pause| pause.max(now).min(target));
        let target = self.next_speed_change().map_or(target, |change| change.min(target));
        let target = match speed {
            Speed::Permille(permille) => self.run().lookahead.limit(now, target, permille),
            Speed::Max => target,
        };
        // A clip can skip a long wait. Play only up to its start, and jump from there.
        let skip = self.next_skip().filter(|skip| skip.start <= target);
        self.advance_to(skip.as_ref().map_or(target, |skip| skip.start), &mut may_go_on);

        if let Some(skip) = skip.filter(|skip| self.now() >= skip.start) {
            self.skip(&skip);
        } else if self.pause_at.is_some_and(|pause| self.now() >= pause) {
            self.pause_at = None;
            self.player.set_playing(false);
            self.end_clip();
        } else {
            self.look_ahead(&mut may_go_on);
            self.prepare(wall_us, &mut may_go_on);
            self.follow_busiest_topic();
            self.pause_if_idle(wall_us);
        }
        true
    }

    /// Carries out an intent, or refuses it with a reason. Also returns what has changed.
    pub fn execute(&mut self, intent: Intent) -> Execution {
        let before = Snapshot::of(self);
        let outcome = self.respond_to(intent);
        let changed = Snapshot::of(self).changed_since(&before);
        Execution { outcome, changed }
    }

    fn respond_to(&mut self, intent: Intent) -> IntentOutcome {
        // An intent restarts the wait before the scouts run, and can end an automatic pause. It may also change the
        // future, so what was played ahead is dropped.
        let properties = intent.properties(self.run());
        self.touched_us = None;
        self.end_idle_pause(properties.idle_pause);
        self.runs.iter_mut().for_each(|(_, run)| run.lookahead.forget_future());
        if !properties.keeps_search && self.search.is_some() {
            self.search = None;
            self.seek = None;
        }
        if !properties.keeps_control {
            self.control.cancel();
        }

        if let Mode::Live(_) = self.mode {
            return self.carry_out_live(intent, properties.live);
        }
        self.note_names();
        // This also records the intent for undo.
        let outcome = self.carry_out_and_keep(intent, properties);
        // A comparison needs the workbench. This is checked after every intent, because undo and redo can start one,
        // too.
        if self.is_comparing() && self.mode.is_stage() {
            self.enter_workbench();
        }
        self.renew_holds();
        outcome
    }

    /// Dispatches an intent. An arm that does not return an outcome of its own ends in `IntentOutcome::Done`.
    fn carry_out(&mut self, intent: Intent) -> IntentOutcome {
        match intent {
            Intent::TogglePlay if self.is_lesson() => return self.toggle_clip(),
            Intent::TogglePlay => {
                let play = !self.is_playing();
                self.set_playing(play);
                if play && self.seek.is_none() {
                    // Play continues beyond the pause of the step.
                    self.pause_at = None;
                }
            }
            Intent::StepEvent => {
                self.set_playing(false);
                if self.seek.is_none() && !self.step_event() {
                    let why = if self.run().is_live() {
                        "The server has told nothing later yet."
                    } else {
                        "The run has ended: no events are left."
                    };
                    return IntentOutcome::Said(why.to_owned());
                }
                self.settle();
            }
            // During a seek, these would go back from the wrong time, so they are ignored.
            Intent::StepBack | Intent::Previous(_) if self.moment() != self.now() => {}
            Intent::StepBack => return self.step_back(),
            Intent::Restart => {
                self.pause_at = None;
                self.go_to(0, self.is_playing());
            }
            Intent::Speed(speed) => self.player.set_speed(speed),
            Intent::NextStep if self.mode.is_stage() => return self.next_milestone(),
            Intent::PreviousStep if self.mode.is_stage() => return self.previous_milestone(),
            Intent::NextStep | Intent::PreviousStep | Intent::GoToStep(_) if self.has_left_lesson() => {
                return IntentOutcome::Said("You changed the run. Press Back to the lesson to continue.".to_owned());
            }
            Intent::Answer(given) => self.answer(given),
            Intent::PlayClip => self.play_clip(),
            Intent::FinishClip => self.finish_clip(),
            Intent::Control(input) => return self.operate(input),
            Intent::BackToLesson => return self.back_to_lesson(),
            Intent::ReleaseScript => {
                return self.change(TargetSides::Both, Run::release_script, "with all events of the lesson");
            }
            Intent::GoToOutlook => self.go_to_outlook(),
            Intent::NextStep if self.has_summary_next() => self.open_summary(),
            Intent::PreviousStep if self.is_at_summary => self.is_at_summary = false,
            Intent::NextStep => self.turn_to(self.step + 1),
            Intent::PreviousStep => self.turn_to(self.step.saturating_sub(1)),
            Intent::GoToStep(step) => self.turn_to(step),
            Intent::Set(setting, value) => return self.change_setting(setting, &value),
            Intent::SetSeed(value) => return self.set(None, &value, self.on()),
            Intent::Act(command) => {
                let outcome = self.act(&[command], ActionOrigin::Menu);
                if self.mode.is_stage() && outcome == IntentOutcome::Done {
                    self.play_on();
                }
                return outcome;
            }
            Intent::Show(selection) => {
                self.show(&selection);
                self.arrive_soon();
            }
            Intent::FollowRecord => self.runs.iter_mut().for_each(|(_, run)| run.follow_next_record()),
            Intent::Edit(plan, what) => return self.edit(*plan, &what),
            Intent::Watch(plan, from_us, _) => return self.watch(*plan, from_us),
            Intent::Try(preset) => return self.try_out(preset),
            Intent::Adjust(change) => return self.adjust(&change),
            Intent::OpenTab(tab) => self.open_tab(tab),
            Intent::ChooseKey(index) => self.stage.key = Some(index),
            Intent::CompareFixes(is_open) => self.stage.fixes_us = is_open.then(|| self.moment()),
            Intent::PlayFix(fix) => return self.play_fix(fix),
            Intent::CompareAcks => return self.compare_acks().unwrap_or_else(IntentOutcome::Refused),
            Intent::CrashAtWorstMoment(broker) => {
                return self
                    .crash_at_worst_moment(broker)
                    .unwrap_or_else(IntentOutcome::Refused);
            }
            Intent::CrashConsumer(number) => return self.crash_consumer(number).unwrap_or_else(IntentOutcome::Refused),
            Intent::Replay => return self.replay().unwrap_or_else(IntentOutcome::Refused),
            // Only a live run has a present, and `carry_out_live` handles its intents.
            Intent::GoToPresent => {}
            Intent::GoTo(at_us) => self.jump(at_us),
            Intent::GoToMark(at_us) => self.scrub(at_us),
            Intent::Scrub(position) => self.scrub(self.moment_at(position)),
            Intent::Skip { forward: true } => self.scrub(self.moment() + SKIP_US),
            Intent::Skip { forward: false } => self.scrub(self.moment().saturating_sub(SKIP_US)),
            Intent::Next(landmark) => self.go_to_next(landmark),
            Intent::Previous(landmark) => return self.go_to_previous(landmark),
            Intent::RunUntil(condition) => return self.run_until(&condition),
            Intent::Return(branch) => return self.return_to(branch),
            Intent::Revert(way) => return self.revert(way),
            Intent::Play(plan, what) => {
                let play = |run: &mut Run| run.play((*plan).clone());
                return self.change(TargetSides::Left, play, &format!("with {what}"));
            }
            Intent::Compare(plan) => return self.compare(plan.map(|plan| *plan)),
            Intent::Keep(side) => self.keep(side),
            Intent::On(on) => self.on = on,
            Intent::Alike(name, side) => return self.alike(name, side),
            Intent::Settle => self.settle(),
            Intent::Forget => return self.forget(),
            Intent::StopSeeking => {
                self.seek = None;
                self.player.set_playing(false);
            }
        }
        IntentOutcome::Done
    }

    fn turn_to(&mut self, step: usize) {
        if step < self.run().scenario().steps.len() {
            self.leave_control();
        }
        self.go_to_step(step);
        self.arrive_soon();
    }

    /// Opens a step: goes to its moment, and waits there for an answer or for its button. A clip that the reader has
    /// already started plays again. Does nothing beyond the last step.
    fn go_to_step(&mut self, step: usize) {
        let Some(&Step { at_us, run_us, .. }) = self.run().scenario().steps.get(step) else {
            return;
        };
        let is_replay = step == self.step && self.now() > at_us;
        // The speed that the person has chosen stays when a clip is played again.
        let speed = is_replay.then(|| self.speed());
        self.announce_skip(at_us);
        self.enter_step(step);
        if let Some(speed) = speed {
            self.player.set_speed(speed);
        }

        // `run_us` is the length of the clip. It plays at once only for a replay, or if the question has its answer.
        let plays = run_us.is_some() && !self.is_asking() && (is_replay || self.guess().is_some());
        self.pause_at = if plays {
            run_us.map(|run_us| at_us + run_us)
        } else {
            None
        };
        self.go_to(at_us, plays);
    }

    /// Opens a step with its speed, its topic and its group.
    fn enter_step(&mut self, step: usize) {
        self.open_step(step);
        if let Some((speed, selection)) = self.step().map(|step| (step.speed, step.selection.clone())) {
            if let Some(speed) = speed {
                self.player.set_speed(speed);
            }
            self.show(&selection);
        }
    }

    /// The current virtual time, which is the same in both runs.
    fn now(&self) -> Micros {
        self.runs.left.now()
    }

    /// Advances the run, or both compared runs, to `target` while `may_go_on` allows. Returns whether it got there.
    fn advance_to(&mut self, target: Micros, mut may_go_on: impl FnMut() -> bool) -> bool {
        self.keep_keyframes();
        // Stop on the way at the use of a control, because its metric and its outcomes count from there.
        if let Some(used_us) = self.uncounted_use().filter(|used_us| *used_us <= target) {
            if !self.runs.left.advance_to(used_us, &mut may_go_on) {
                return false;
            }
            self.count_control();
        }
        let Sides { left, right } = &mut self.runs;
        match right {
            Some(right) => pair::run(left, right, target, may_go_on),
            None => left.advance_to(target, may_go_on),
        }
    }

    fn step_event(&mut self) -> bool {
        let Sides { left, right } = &mut self.runs;
        match right {
            Some(right) => pair::step(left, right),
            None => left.step(),
        }
    }

    fn settle(&mut self) {
        self.runs.iter_mut().for_each(|(_, run)| run.settle());
    }

    fn set_playing(&mut self, playing: bool) {
        match &mut self.seek {
            Some(seek) => seek.play = playing,
            None => self.player.set_playing(playing),
        }
        if !playing && self.seek.is_none() {
            self.settle();
        }
    }

    /// Takes a snapshot of the left run. `origin` is the file or the task that the page has opened.
    #[must_use]
    pub fn open_run(&self, origin: Option<Rc<Origin>>) -> OpenRun {
        OpenRun {
            plan: self.run().plan().clone(),
            origin,
            has_steps: self.step().is_some(),
            is_comparing: self.is_comparing(),
            now_us: self.moment(),
        }
    }

    /// The link to the run, or to both, at this step and moment.
    pub fn link(&self) -> Link {
        let mut link = Link::from_plan(self.run().plan(), self.step().map(|_| self.step), Some(self.moment()));
        link.is_summary = self.is_at_summary;
        link.control = self.control_use();
        link.stage = self.stage_link();
        link.selection = self.run().known_selection();
        match &self.runs.right {
            Some(right) => link.beside(right.plan()),
            None => link,
        }
    }
}

#[cfg(test)]
mod tests;
