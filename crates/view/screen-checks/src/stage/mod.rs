//! Presses the stage's buttons and menu entries, and checks each sentence of its headline and badges, and its counters.
//!
//! The check reads the words that a user reads, and shares no code with what writes them. `evidence` collects facts from
//! the trace, the logs and the metadata. `headlines` and `badges` say which of them each sentence needs. A sentence that
//! they do not know fails, too.

mod badges;
mod counters;
mod evidence;
mod fixes;
mod headlines;
mod random;
mod sentence;
mod settings;
#[cfg(test)]
mod tests;

pub use random::play;

use super::screen::read_backlogs;
use evidence::Evidence;
use partitura_engine::base::Micros;
use partitura_engine::setup::decimal::format_seconds;
use partitura_engine::sim::Command;
use partitura_invariants::Coverage;
use partitura_run::controls::intent::Intent;
use partitura_run::controls::stage::StageTab;
use partitura_run::plan::link::Link;
use partitura_run::playback::{IntentOutcome, Playback};
use partitura_run::{ActionOrigin, Run, Side};
use partitura_scene::shown::ShownRun;
use partitura_scene::stage::counters;
use partitura_scene::status_line::StatusLine;

/// How far the run advances at a time. The trace must still have all events of such a step.
const STEP_US: Micros = 100_000;
const CHECK_EVERY_US: Micros = 500_000;

/// A run on the stage, whose headline is checked twice a second from the first action on.
struct Session {
    playback: Playback,
    evidence: Evidence,
    /// How often the headline and the badges were checked.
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
            coverage: Coverage::default(),
        };
        session.advance_to(at_us);
        Ok(session)
    }

    /// Presses a button or a menu entry that the stage offers, and then checks the headline. Fails if that is false, or
    /// if an offered button does not work.
    fn press(&mut self, intent: Intent) -> Result<(), String> {
        let name = format!("{intent:?}");
        let is_button = matches!(intent, Intent::Try(_));
        // Earlier actions can have the same time. Their commands are counted, to tell them from the new ones below.
        let earlier_commands = self.commands_now().len();
        let without_effect = self.playback.run().world().actions_without_effect();
        // The headline is checked against the state before the action. The copy is dropped if the action is refused.
        let mut evidence = self.evidence.clone();
        // Two presses of one button in the same microsecond are one action, so the first one's evidence is kept.
        let mut actions = self.playback.run().plan().actions.iter();
        let last = actions.rfind(|action| action.at_us <= self.now());
        let is_repeat = last.is_some_and(|last| {
            let is_same_button = matches!(intent, Intent::Try(preset) if last.origin == ActionOrigin::Button(preset));
            is_same_button && last.at_us == self.now()
        });
        if !is_repeat {
            evidence.before_action(self.playback.run().focus());
        }

        let plan = self.playback.run().plan().clone();
        let is_control = matches!(intent, Intent::Adjust(_));
        let outcome = self.playback.execute(intent).outcome;
        self.finish_seek();
        if is_control && matches!(outcome, IntentOutcome::Said(_)) {
            // The control has started a new run, so the evidence starts again, too.
            let end_us = self.now();
            self.evidence = Evidence::default();
            self.go_to(0);
            self.advance_to(end_us);
            return Ok(());
        }
        if is_control && *self.playback.run().plan() == plan {
            return self.check();
        }
        let run = self.playback.run();
        let is_refused = matches!(outcome, IntentOutcome::Refused(_));
        if is_button && (is_refused || run.world().actions_without_effect() > without_effect) {
            let why = run.world().last_not_done().map(|failed| &failed.why);
            return Err(self.located(&format!("{name} is offered, but does not work ({outcome:?}, {why:?})")));
        }
        if !is_refused {
            if !is_repeat {
                evidence.commands.clear();
            }
            evidence
                .commands
                .extend(self.commands_now().split_off(earlier_commands));
            evidence.catch_up(run.focus());
            self.evidence = evidence;
        }
        self.check()
    }

    /// Plays on for `length_us`, and checks the headline on the way and at the end.
    fn watch(&mut self, length_us: Micros) -> Result<(), String> {
        let end_us = self.now() + length_us;
        while self.now() < end_us {
            self.advance_to(end_us.min(self.now() + CHECK_EVERY_US));
            self.check()?;
        }
        Ok(())
    }

    fn now(&self) -> Micros {
        self.playback.run().now()
    }

    /// The commands of the plan's actions at this moment.
    fn commands_now(&self) -> Vec<Command> {
        let actions = self.playback.run().plan().actions.iter();
        let due = actions.filter(|action| action.at_us == self.now());
        due.map(|action| action.command.clone()).collect()
    }

    /// Plays on. The plan can have actions on the way: those of a link, or the later ones of a menu entry.
    fn advance_to(&mut self, end_us: Micros) {
        while self.now() < end_us {
            let mut times = self.playback.run().plan().actions.iter().map(|action| action.at_us);
            let action_us = times.find(|at_us| *at_us > self.now()).unwrap_or(Micros::MAX);
            // The run stops one microsecond before an action, to record the state that the action finds.
            if action_us == self.now() + 1 {
                self.evidence.before_action(self.playback.run().focus());
                self.go_to(action_us);
                self.evidence.commands = self.commands_now();
            } else {
                self.go_to(end_us.min(self.now() + STEP_US).min(action_us - 1));
            }
        }
    }

    fn go_to(&mut self, at_us: Micros) {
        self.playback.execute(Intent::GoTo(at_us));
        self.finish_seek();
        self.evidence.catch_up(self.playback.run().focus());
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

    fn line(&self) -> StatusLine {
        let line = StatusLine::from_playback(&self.playback, Side::Left, &self.shown().symptoms);
        line.unwrap_or_else(|| StatusLine::plain(""))
    }

    /// Checks the headline and the badges against the evidence. Does nothing until an action has been taken.
    fn check(&mut self) -> Result<(), String> {
        if self.evidence.commands.is_empty() {
            return Ok(());
        }
        let line = self.line();
        self.coverage.entry("stage: headlines").or_default().applied += 1;
        self.coverage.entry("stage: badges").or_default().applied += line.badges.len() as u64;

        self.check_headline(&line.text)?;
        for badge in &line.badges {
            let verdict = badges::holds(&badge.label, &self.evidence, self.playback.run().focus());
            self.judge("badge", &badge.label, verdict)?;
        }
        self.check_counters()
    }

    fn check_counters(&mut self) -> Result<(), String> {
        let run = self.playback.run();
        let backlogs = read_backlogs(run.focus(), &self.evidence.counts);
        for counter in StageTab::ALL.into_iter().flat_map(|tab| counters(run, tab)) {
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

    fn check_headline(&self, text: &str) -> Result<(), String> {
        let verdict = headlines::holds(text, &self.evidence, self.playback.run().focus());
        self.judge("headline", text, verdict)
    }

    fn judge(&self, what: &str, text: &str, verdict: Option<bool>) -> Result<(), String> {
        match verdict {
            Some(true) => Ok(()),
            Some(false) => Err(self.located(&format!("the {what} “{text}” is false"))),
            None => Err(self.located(&format!(
                "the {what} “{text}” does not fit the last action, or is unknown"
            ))),
        }
    }

    /// Adds the time to a problem, and the link that shows it.
    fn located(&self, problem: &str) -> String {
        let link = self.playback.link().to_fragment().unwrap_or_default();
        format!("{problem} at {} s\n#{link}", format_seconds(self.now()))
    }
}
