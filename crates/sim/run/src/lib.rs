//! A run: a scenario, a seed, changed settings, the user's actions, and the resulting world. The page
//! and the command line both use this crate.
//!
//! - A [`Plan`] defines a run. [`plan`] has it, and its form as a link.
//! - A [`Run`] plays a plan, and [`time`] moves it forwards and backwards.
//! - The [`playback`] holds one or two runs, plus the speed, the lesson's step and the undo history. It carries out what
//!   a person does with the [`controls`].
//! - [`derived`] has what the views read from a run, such as its symptoms.
//! - [`headless`] plays a run without a picture.
//!
//! **Invariant:** nothing here depends on a browser or reads the wall clock. The same plan gives the same run.

pub mod controls;
pub mod derived;
pub mod headless;
pub mod plan;
pub mod playback;
mod side;
pub mod time;
mod topics;

pub use controls::busiest_key::busiest_key;
pub use derived::record_name::RecordName;
pub use plan::action::{Action, ActionOrigin};
pub use plan::definition::Plan;
pub use side::{Side, Sides, TargetSides};

use crate::derived::why::{Labels, command_label};
use derived::projections::Projections;
use partitura_engine::apps::application::ConsumerRole;
use partitura_engine::base::{GroupIndex, Micros, OffsetSpan, TopicIndex};
use partitura_engine::setup::{Scope, ScopedSetting, Setting, Setup, check_command, check_nodes};
use partitura_engine::sim::{Command, Selection, World};
use partitura_lesson::Scenario;
use std::rc::Rc;
use time::travel::SeekCache;

#[cfg(test)]
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

/// A run: its plan, and the world that the plan has led to.
pub struct Run {
    plan: Plan,
    setup: Rc<Setup>,
    world: World,
    /// The server's journal, if this is a live run. The journal's entries replace the plan's actions.
    feed: Option<time::live::Feed>,
    /// The number of plan actions or journal entries executed so far.
    done: usize,
    /// The index of the open lesson step.
    step: usize,
    /// The topic and the group that are shown. The projections are kept for them.
    selection: Selection,
    /// The records that the steps of the lesson point at.
    lesson_records: Rc<[RecordName]>,
    projections: Projections,
    /// Whether nothing draws the run, so that its projections can stay empty.
    is_headless: bool,
    travel: SeekCache,
    lookahead: time::lookahead::Lookahead,
}

/// The number of inputs that the world handles between two checks of the wall clock and of new events.
const SLICE: u32 = 256;

impl Run {
    /// Starts the run of a plan, or says why that is impossible.
    pub fn open(plan: Plan) -> Result<Self, String> {
        let setup = Rc::new(plan.setup()?);
        let world = World::new(&setup);
        Ok(Self {
            lesson_records: RecordName::all_of(&plan.scenario).into(),
            plan,
            setup,
            world,
            feed: None,
            done: 0,
            step: 0,
            selection: Selection::default(),
            projections: Projections::default(),
            is_headless: false,
            travel: SeekCache::default(),
            lookahead: Default::default(),
        })
    }

    /// Starts a run of which only the world is read. It has no [projections](Self::projections), and so plays faster.
    pub fn open_headless(plan: Plan) -> Result<Self, String> {
        Ok(Self {
            is_headless: true,
            ..Self::open(plan)?
        })
    }

    /// Records the index of the open lesson step.
    pub fn open_step(&mut self, step: usize) {
        self.step = step;
    }

    /// Starts tracing the path of the next record of the shown topic. This does not affect the run, and is not stored
    /// in links.
    pub(crate) fn follow_next_record(&mut self) {
        let topic = &self.world.focus(&self.selection).topic().name;
        self.projections.system.trails.follow_next(topic);
    }

    /// Returns the index of the lesson step that `at_us` falls in. Of several steps that start at the same time,
    /// prefers the open one.
    fn step_at(&self, at_us: Micros) -> usize {
        let steps = &self.plan.scenario.steps;
        let last = steps.iter().rposition(|step| step.at_us <= at_us).unwrap_or(0);
        let start = |step: usize| steps.get(step).map(|step| step.at_us);
        if start(last) == start(self.step) {
            self.step
        } else {
            last
        }
    }

    /// Returns the label of a command on the timeline, such as `crash broker 3`.
    pub fn text_for(&self, command: &Command) -> String {
        let labels = Labels {
            names: self.world.names(),
            topic: self.focus().topic_id(),
        };
        command_label(command, &labels)
    }

    /// Updates the projections with the new events. `yours` says whether the user has caused them.
    fn absorb(&mut self, yours: bool) {
        if self.is_headless {
            return;
        }
        let steps = &self.plan.scenario.steps;
        self.projections
            .absorb(self.world.focus(&self.selection), yours, steps, &self.lesson_records);
    }

    /// The scenario, the changes and the actions that the run is made from.
    pub fn plan(&self) -> &Plan {
        &self.plan
    }

    /// The initial setup that results from the plan. The world's setup also includes whatever was created during the
    /// run.
    pub fn setup(&self) -> &Setup {
        &self.setup
    }

    /// The scenario without changes.
    pub fn scenario(&self) -> &Rc<Scenario> {
        &self.plan.scenario
    }

    /// The simulated cluster at this moment.
    pub fn world(&self) -> &World {
        &self.world
    }

    /// The state derived from the events so far.
    pub fn projections(&self) -> &Projections {
        &self.projections
    }

    /// Virtual time since the start of the run.
    pub fn now(&self) -> Micros {
        self.world.now()
    }

    /// Advances the run up to `target`, inclusive, while `may_go_on` allows. Returns whether it got there.
    pub fn advance_to(&mut self, target: Micros, mut may_go_on: impl FnMut() -> bool) -> bool {
        loop {
            let is_there = self.run_slice(target);
            if self.travel.keyframes.is_due(&self.world) {
                let keyframe = self.settled_keyframe();
                self.travel.keyframes.push(keyframe);
            }
            if is_there || !may_go_on() {
                return is_there;
            }
        }
    }

    /// Advances the run by one slice, or up to the next action, keyframe, sample of the lag or check for milestones.
    /// Returns whether it is at `target`.
    fn run_slice(&mut self, target: Micros) -> bool {
        // A run that follows a server cannot go beyond the inputs that it has received.
        let target = target.min(self.horizon_us());
        let (_, later_keyframes) = self.travel.keyframes.split(self.now());
        let keyframe = later_keyframes.first();
        let stop = self.next_action().map_or(target, |at| at.min(target));
        let stop = keyframe.map_or(stop, |keyframe| keyframe.at_us().min(stop));
        let lag_due_us = self.projections.history.lag_due_us().max(self.now());
        let check_due_us = self.check_due_us();
        let stop = stop.min(lag_due_us).min(check_due_us.unwrap_or(stop));
        let is_at_stop = self.world.run_some(stop, SLICE);
        // On reaching a keyframe, the run shares records with it, so that they are in memory only once. The counts of
        // executed actions (`done`) must match, because this run may not have executed those of that moment yet.
        if is_at_stop
            && let Some(keyframe) = keyframe
            && (keyframe.at_us(), keyframe.done) == (stop, self.done)
        {
            self.world.share_memory_with(&keyframe.world);
        }
        // Update the projections with the new events, none of which the user has caused.
        self.absorb(false);
        if !is_at_stop {
            return false;
        }
        if stop == lag_due_us {
            let lags = self.focus().committed_lags(ConsumerRole::Main);
            let lag = lags.map(OffsetSpan::offsets).sum();
            self.projections.history.lag(stop, lag);
        }

        if Some(stop) == check_due_us {
            self.check_state();
        }

        // An action can make more inputs due, and another action may follow in the same microsecond.
        let has_acted = self.do_next_action(stop);
        !has_acted && stop == target
    }

    /// Advances the run to the next event, and lets the projections absorb it as one that the user has not caused.
    /// Returns `false` at the end of the run.
    pub fn step(&mut self) -> bool {
        /// Obsolete timers leave no event; after this many of them, the step ends.
        const MAX_SILENT: u32 = 10_000;
        let before = self.world.trace().count();
        for _ in 0..MAX_SILENT {
            // A run that follows a server ends, for now, with the last input that it has received.
            if self.next_at().is_some_and(|next| next > self.horizon_us()) {
                self.absorb(false);
                return false;
            }
            let next = self.world.next_event_at();
            // An action comes after the events of its microsecond.
            if let Some(action_us) = self.next_action()
                && next.is_none_or(|next| next > action_us)
            {
                // Run a single slice, which executes the action.
                self.advance_to(action_us, || false);
            } else if !self.world.step() {
                return false;
            }
            if self.world.trace().count() > before {
                break;
            }
        }
        self.absorb(false);
        true
    }

    /// Executes a command now for the shown topic or group, and adds it to the plan. On an error, nothing has changed.
    pub fn act(&mut self, command: Command) -> Result<(), String> {
        self.act_instead(command, ActionOrigin::Menu, 0)
    }

    /// Executes `commands` now, as one action. Stops at the first one that is refused.
    fn act_together(&mut self, commands: &[Command], origin: ActionOrigin, until_us: Micros) -> Result<(), String> {
        for (index, command) in commands.iter().enumerate() {
            let is_continued = index > 0 && origin == ActionOrigin::Menu;
            let origin = if is_continued { ActionOrigin::Continued } else { origin };
            self.act_instead(command.clone(), origin, until_us)?;
        }
        Ok(())
    }

    /// Executes a command now and adds it to the plan, replacing the later actions up to `until_us`.
    fn act_instead(&mut self, command: Command, origin: ActionOrigin, until_us: Micros) -> Result<(), String> {
        self.check(&command)?;
        let command = self.addressed(command);
        // An action comes after everything else in its microsecond, so that a replay executes it at the same point.
        self.settle();
        let now = self.now();
        self.travel.forget_from(now);
        self.plan
            .actions
            .retain(|action| action.at_us <= now || action.at_us > until_us);
        self.hold_script()?;
        self.insert(command, origin)
    }

    /// Returns the command, addressed to the shown topic or group.
    fn addressed(&self, command: Command) -> Command {
        match self.scope_prefix(command.fact().scope()) {
            Some(name) => command.given_to(name),
            None => command,
        }
    }

    /// Says why the run cannot take a command, if it cannot.
    fn check(&self, command: &Command) -> Result<(), String> {
        if self.is_live() {
            return Err(Self::ONLY_ONCE.to_owned());
        }
        let command = self.addressed(command.clone());
        let known = plan::definition::with_script(&self.setup, &self.plan.actions);
        let checked = check_command(&command).and_then(|()| check_nodes(&command, &known));
        checked.map_err(|problem| problem.message)
    }

    /// Suppresses the scenario's remaining commands, because after a change the user wants to see only its effects.
    fn hold_script(&mut self) -> Result<(), String> {
        if self.plan.has_more_script(self.now()) {
            self.insert(Command::HoldScript, ActionOrigin::Menu)?;
        }
        Ok(())
    }

    /// Suppresses the scenario's remaining commands as an action would, but without one.
    fn hold_script_now(&mut self) -> Result<(), String> {
        self.settle();
        self.travel.forget_from(self.now());
        self.hold_script()
    }

    fn insert(&mut self, command: Command, origin: ActionOrigin) -> Result<(), String> {
        let action = Action {
            at_us: self.now(),
            command,
            origin,
        };
        self.plan.insert(self.done, action)?;
        self.do_next_action(self.now());
        Ok(())
    }

    /// Changes a setting: in the running world if that is possible, and else by a restart. On an error, nothing has
    /// changed.
    pub fn set(&mut self, setting: &'static Setting, value: &str) -> Result<RunChange, String> {
        // In a challenge each setting belongs to the design, which is tested from its start.
        let is_design = self.plan.scenario.challenge.is_some();
        if setting.is_live() && !is_design {
            self.act(setting.command(value)?)?;
            return Ok(RunChange::Live);
        }
        let mut plan = if is_design {
            self.plan.only_settings().with_streams_of(&self.setup)
        } else {
            self.plan.clone()
        };
        self.set_in(&mut plan, setting, value)?;
        // A continuous run, as in the free mode, has recorded earlier changes of the setting as actions.
        if self.is_continuous() {
            // Partitions added or values redeployed earlier in the run would override the new value.
            let index = plan::live_change::index(self.focus(), setting.scope());
            plan.forget_changes_of(setting, self.world.setup(), index);
        }
        plan.check_effect(setting)?;
        // Suppress the rest of the scenario's script, so that the user sees only the effects of the change.
        plan.hold_script(self.done, self.now())?;
        self.replace(plan)
    }

    /// Restarts the run with another seed.
    pub(crate) fn set_seed(&mut self, seed: &str) -> Result<RunChange, String> {
        let mut plan = self.plan.clone();
        plan.seed = seed
            .trim()
            .parse()
            .map_err(|_| "seed must be a whole number from 0 to 18446744073709551615".to_owned())?;
        self.replace(plan)
    }

    /// Plays another run of the same scenario from its start. On an error, nothing has changed.
    pub fn play(&mut self, plan: Plan) -> Result<RunChange, String> {
        self.replace(plan)
    }

    /// Undoes all changes and actions, and restarts the run.
    pub fn forget(&mut self) -> Result<RunChange, String> {
        self.replace(self.plan.unchanged())
    }

    /// Re-enables the scenario's scripted commands that a change by the user had suppressed, and restarts the run.
    pub(crate) fn release_script(&mut self) -> Result<RunChange, String> {
        let mut plan = self.plan.clone();
        plan.actions.retain(|action| action.command != Command::HoldScript);
        self.replace(plan)
    }

    /// Handles everything that is due in this microsecond, so that a replay to this time reaches the same state.
    pub fn settle(&mut self) {
        let now = self.now();
        while !self.advance_to(now, || true) {}
    }

    /// The value of a setting at this moment, after all commands.
    pub fn value(&self, setting: &'static Setting) -> String {
        self.value_of(&self.scoped(setting))
    }

    /// The value of a setting of any topic or group at this moment, after all commands.
    pub fn value_of(&self, setting: &ScopedSetting) -> String {
        let current = self.world.setup();
        // `index` finds the topic or group that the setting names. It fails for an unknown name.
        let Ok(index) = setting.index(current) else {
            return setting.read(current);
        };
        let ScopedSetting { setting: unscoped, of } = setting;
        // A setting without a name is read from the first topic or group.
        let index = index.unwrap_or(0);
        // A live setting changes by a command, and a redeployable one by restarting its clients.
        if unscoped.is_redeployable() && !unscoped.is_live() && unscoped.scope() == Scope::Group {
            // The value shows at once, although the old consumers are still stopping.
            unscoped.read_of(Some(index), self.world.desired_setup(GroupIndex(index)))
        } else if unscoped.is_redeployable() || unscoped.is_live() {
            unscoped.read_of(Some(index), current)
        } else if *unscoped == Setting::PARTITIONS && self.is_continuous() {
            // In the free mode, partitions can be added to the running topic.
            let count = self.world.on_topic(TopicIndex(index)).partition_count();
            count.max(current.topics[index].partitions).to_string()
        } else if of.is_some() || self.is_live() {
            // The initial setup lacks the topics and groups that were created during the run.
            setting.read(current)
        } else {
            setting.read(&self.setup)
        }
    }

    /// The value of a setting at this moment without the actions of the person.
    pub fn original_value(&self, setting: &'static Setting) -> String {
        let own = &self.plan.scenario.setup;
        let setting = self.scoped(setting);
        let mut latest_first = own.commands.iter().rev().filter(|(at, _)| *at <= self.now());
        let commanded = latest_first.find_map(|(_, command)| setting.value_of(command, own));
        commanded.unwrap_or_else(|| setting.read(own))
    }

    /// The time of the next event or action; `None` at the end of the run.
    pub(crate) fn next_at(&self) -> Option<Micros> {
        match (self.world.next_event_at(), self.next_action()) {
            (Some(event_us), Some(action_us)) => Some(event_us.min(action_us)),
            (event_us, action_us) => event_us.or(action_us),
        }
    }

    /// Restarts the run with `plan`, unless that is the same. The keyframes from before the plans diverge are kept.
    fn replace(&mut self, plan: Plan) -> Result<RunChange, String> {
        if self.is_live() {
            return Err(Self::ONLY_ONCE.to_owned());
        }
        let Some(diverges_us) = plan.diverges_at(&self.plan) else {
            return Ok(RunChange::None);
        };
        self.setup = Rc::new(plan.setup()?);
        self.travel.forget_from(diverges_us);
        self.plan = plan;
        self.restart();
        Ok(RunChange::Restarted)
    }

    fn next_action(&self) -> Option<Micros> {
        match &self.feed {
            Some(feed) => feed.moment_of(self.done),
            None => self.plan.actions.get(self.done).map(|action| action.at_us),
        }
    }

    /// Executes the next action if it is due by `target`. Returns whether there was one.
    fn do_next_action(&mut self, target: Micros) -> bool {
        // In a run that follows a server, the entries of its journal take the place of the plan's actions.
        if let Some(feed) = self.feed.clone() {
            return self.do_next_entry(&feed, target);
        }
        let due = |action: &&Action| action.at_us <= target;
        let Some(action) = self.plan.actions.get(self.done).filter(due).cloned() else {
            return false;
        };

        // The earlier events are absorbed first, so that only those of the action count as the user's.
        self.absorb(false);
        self.execute(&action);
        self.absorb(true);

        let control = self
            .plan
            .scenario
            .steps
            .get(self.step)
            .and_then(|step| step.control.as_ref());
        // Dragging a slider makes many actions, which get one marker on the timeline. The same goes for a choice.
        if control.is_some_and(|control| !control.values().is_empty()) {
            self.projections.history.merge_drag(self.world.now());
        }
        self.done += 1;
        true
    }
}

/// The effect of a change on a run.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RunChange {
    /// The change made no difference to the plan.
    None,
    /// The change was applied to the running world, without a restart.
    Live,
    /// The run is at its start again, with the new plan.
    Restarted,
}

#[cfg(test)]
mod tests;
