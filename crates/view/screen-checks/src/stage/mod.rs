//! Presses the stage's buttons and menu entries, and checks its milestones, its faults and its counters.
//!
//! The check shares no code with what finds them. `evidence` collects facts from the trace, the logs and the metadata.
//! `milestones` and `symptoms` say which of them each value needs.

mod counters;
mod evidence;
mod fixes;
mod invariants;
mod milestones;
mod random;
mod symptoms;
#[cfg(test)]
mod tests;

pub use random::play;

use super::screen::read_backlogs;
use evidence::Evidence;
use invariants::Told;
use partitura_engine::base::Micros;
use partitura_engine::setup::decimal::format_seconds;
use partitura_invariants::Coverage;
use partitura_run::controls::intent::Intent;
use partitura_run::controls::stage::StageTab;
use partitura_run::derived::gestures::CHECK_US;
use partitura_run::plan::link::Link;
use partitura_run::playback::{IntentOutcome, Playback};
use partitura_run::{Run, Side};
use partitura_scene::shown::ShownRun;
use partitura_scene::stage::counters;

/// The time between two readings of the lags.
const STEP_US: Micros = 100_000;
const CHECK_EVERY_US: Micros = 2 * CHECK_US;
/// The faults that are checked, from the worst on.
const CHECKED_FAULTS: usize = 2;

/// A run on the stage, which is checked twice a second from the first action on.
struct Session {
    playback: Playback,
    evidence: Evidence,
    told: Told,
    /// How often each thing was checked.
    coverage: Coverage,
}

impl Session {
    /// Opens a link on the stage, at the moment `at_us`. The link's actions count like any others.
    fn open(fragment: &str, at_us: Micros) -> Result<Self, String> {
        let (link, problems) = Link::parse(fragment);
        assert_eq!(problems, [], "invariant link-is-valid");
        let run = Run::open(link.plan(link.lesson()))?;
        let mut playback = Playback::at(run, link.step, Some(0)).without_scouts();
        playback.enter_stage();
        let mut session = Self {
            playback,
            evidence: Evidence::default(),
            told: Told::default(),
            coverage: Coverage::default(),
        };
        session.advance_to(at_us)?;
        Ok(session)
    }

    /// Presses a button or a menu entry that the stage offers, and then checks the stage. Fails also if an offered button
    /// does not work.
    fn press(&mut self, intent: Intent) -> Result<(), String> {
        let name = format!("{intent:?}");
        let is_button = matches!(intent, Intent::Try(_));
        let is_control = matches!(intent, Intent::Adjust(_));
        let without_effect = self.playback.run().world().actions_without_effect();
        let outcome = self.playback.execute(intent).outcome;
        self.finish_seek();
        if is_control && matches!(outcome, IntentOutcome::Said(_)) {
            // The control has started a new run, so the evidence starts again, too.
            let end_us = self.now();
            (self.evidence, self.told) = Default::default();
            // The run has keyframes already, and a jump to one would skip events.
            let run = Run::open(self.playback.run().plan().clone())?;
            self.playback = Playback::at(run, None, Some(0)).without_scouts();
            self.playback.enter_stage();
            return self.advance_to(end_us);
        }
        let run = self.playback.run();
        let is_refused = matches!(outcome, IntentOutcome::Refused(_));
        if is_button && (is_refused || run.world().actions_without_effect() > without_effect) {
            let why = run.world().last_not_done().map(|failed| &failed.why);
            return Err(self.located(&format!("{name} is offered, but does not work ({outcome:?}, {why:?})")));
        }
        self.evidence.catch_up(run.focus());
        self.evidence.note_lags(run.focus());
        self.check()
    }

    /// Plays on for `length_us`, and checks the stage on the way and at the end.
    fn watch(&mut self, length_us: Micros) -> Result<(), String> {
        let end_us = self.now() + length_us;
        while self.now() < end_us {
            self.advance_to(end_us.min(self.now() + CHECK_EVERY_US))?;
            self.check()?;
        }
        self.check_next()
    }

    /// Plays on until the last gesture has its result.
    fn watch_until_result(&mut self) -> Result<(), String> {
        while self.playback.run().awaits_result() {
            self.advance_to(self.now() + CHECK_EVERY_US)?;
        }
        self.check()
    }

    fn now(&self) -> Micros {
        self.playback.run().now()
    }

    /// Plays on, and checks the milestones whenever the run has looked for new ones.
    fn advance_to(&mut self, end_us: Micros) -> Result<(), String> {
        while self.now() < end_us {
            let check_us = (self.now() + 1).next_multiple_of(CHECK_US);
            self.go_to(end_us.min(self.now() + STEP_US).min(check_us));
            if self.now() == check_us && self.has_acted() {
                self.check_milestones()?;
            } else if self.now() == check_us {
                self.skip_milestones();
            }
        }
        Ok(())
    }

    fn has_acted(&self) -> bool {
        let first = self.playback.run().plan().actions.first();
        first.is_some_and(|action| action.at_us <= self.now())
    }

    /// Goes one slice at a time, because a burst of records can have more events than the trace keeps.
    fn go_to(&mut self, at_us: Micros) {
        self.playback.go_to(at_us, false);
        while self.playback.seek().is_some() {
            self.playback.frame(0, || false);
            self.evidence.catch_up(self.playback.run().focus());
        }
        self.evidence.note_lags(self.playback.run().focus());
    }

    fn finish_seek(&mut self) {
        while self.playback.seek().is_some() {
            self.playback.frame(0, || true);
        }
    }

    /// Takes the snapshot from which the page draws its headline and its menus.
    fn shown(&self) -> ShownRun {
        ShownRun::from_playback(&self.playback, Side::Left, false, &ShownRun::default())
    }

    /// Checks the worst faults and the counters against the evidence. Does nothing until an action has been taken.
    fn check(&mut self) -> Result<(), String> {
        if !self.has_acted() {
            return Ok(());
        }
        let shown = self.shown();
        for fault in shown.symptoms.iter().filter(|one| one.is_fault()).take(CHECKED_FAULTS) {
            let verdict = symptoms::holds(fault, &self.evidence, self.playback.run().focus());
            self.coverage.entry("stage: faults").or_default().applied += u64::from(verdict.is_some());
            if verdict == Some(false) {
                return Err(self.located(&format!("the fault is not there: {fault:?}")));
            }
        }
        self.check_counters()
    }

    fn check_counters(&mut self) -> Result<(), String> {
        let run = self.playback.run();
        let backlogs = read_backlogs(run.focus(), &self.evidence.counts);
        let all = Vec::from_iter(StageTab::ALL.into_iter().flat_map(|tab| counters(run, tab)));
        counters::add_up(&all, &self.evidence).map_err(|problem| self.located(&problem))?;
        for counter in all {
            let Some(expected) = counters::expected(&counter, &self.evidence, backlogs.as_ref(), run.focus()) else {
                continue;
            };
            self.coverage.entry("stage: counters").or_default().applied += 1;
            if !expected.contains(&counter.value) {
                let (label, value) = (counter.label, counter.value);
                return Err(self.located(&format!("the counter “{label}” is {value}, expected {expected:?}")));
            }
        }
        Ok(())
    }

    /// Checks that the link of this moment has all that the user has done.
    fn check_link(&self) -> Result<(), String> {
        let fragment = self
            .playback
            .link()
            .to_fragment()
            .map_err(|_| self.located("the link is too long"))?;
        let (link, problems) = Link::parse(&fragment);
        let (own, linked) = (self.playback.run().plan(), link.plan(link.lesson()));
        if !problems.is_empty() || (&own.actions, &own.settings) != (&linked.actions, &linked.settings) {
            return Err(self.located(&format!("the link opens another run ({problems:?})")));
        }
        Ok(())
    }

    /// Adds the time to a problem, and the link that shows it.
    fn located(&self, problem: &str) -> String {
        let link = self.playback.link().to_fragment().unwrap_or_default();
        format!("{problem} at {} s\n#{link}", format_seconds(self.now()))
    }
}
