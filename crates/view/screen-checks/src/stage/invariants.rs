//! What must hold for the list of milestones as a whole.

use super::Session;
use super::milestones::{TOGETHER_US, Witness};
use partitura_engine::base::Micros;
use partitura_engine::trace::Fact;
use partitura_run::controls::intent::Intent;
use partitura_run::controls::stage::StageTab;
use partitura_run::derived::gestures::RESULT_WITHIN_US;
use partitura_run::derived::milestone::{About, Finding, HarmKind, Milestone};
use partitura_run::playback::IntentOutcome;
use partitura_scene::stage::counters;
use std::collections::BTreeMap;

/// What the session has seen of the milestones so far.
#[derive(Debug, Clone, Default)]
pub(super) struct Told {
    /// The milestones up to this moment are checked, and so are this many of the evidence's changes.
    until_us: Micros,
    changes: usize,
    /// The time of the last gesture, and whether its result is missing.
    gesture_us: Option<Micros>,
    owes_result: bool,
    /// By the counter's id: the time of its last milestone, its value at the last check, and at the last result.
    harm_us: BTreeMap<&'static str, Micros>,
    counts: BTreeMap<&'static str, u64>,
    counts_before_gesture: BTreeMap<&'static str, u64>,
    gesture_before_us: Option<Micros>,
}

impl Session {
    /// Checks the milestones since the last call. The run must be at a moment at which it has looked at its state.
    pub(super) fn check_milestones(&mut self) -> Result<(), String> {
        let run = self.playback.run();
        let all = run.projections().milestones.all();
        // An action follows the check of its microsecond.
        let is_new = |one: &&Milestone| one.at_us >= self.told.until_us;
        let counts = StageTab::ALL.into_iter().flat_map(|tab| counters(run, tab));
        let counts = BTreeMap::from_iter(counts.map(|counter| (counter.id, counter.value)));
        // An action can have changed the state since the run has looked at it.
        let has_acted = run.plan().actions.iter().any(|action| action.at_us == run.now());
        for milestone in Vec::from_iter(all.filter(is_new)) {
            let witness = Witness {
                evidence: &self.evidence,
                focus: run.focus(),
                gesture_us: self.told.gesture_us.unwrap_or(0),
            };
            let is_of_state = matches!(
                milestone.about,
                About::Result(_) | About::Load(_) | About::Rebalanced { .. }
            );
            // A crash can take a loss back, by leaving the partition to a replica that has the records.
            let is_outdated = matches!(milestone.about, About::Harm(_))
                && run
                    .plan()
                    .actions
                    .iter()
                    .any(|action| (milestone.at_us + 1..run.now()).contains(&action.at_us));
            let is_checked = (!is_of_state || (milestone.at_us == run.now() && !has_acted)) && !is_outdated;
            self.coverage.entry("stage: milestones").or_default().applied += u64::from(is_checked);
            if is_checked && !(witness.confirms(milestone) && self.told.has_right_harm(milestone, &counts)) {
                return Err(self.located(&format!("the milestone is false: {milestone:?}")));
            }
            self.told.add(milestone);
        }
        let problem = self
            .untold_change()
            .or_else(|| self.told.untold_harm(&counts).filter(|_| !has_acted))
            .or_else(|| self.missing_result());
        self.told.changes = self.evidence.changes.len();
        self.told.counts = counts;
        self.told.until_us = self.now();
        self.told.gesture_before_us = self.told.gesture_us;
        problem.map_or(Ok(()), |problem| Err(self.located(&problem)))
    }

    /// Passes over the milestones so far.
    pub(super) fn skip_milestones(&mut self) {
        self.told.until_us = self.now();
        self.told.changes = self.evidence.changes.len();
    }

    /// Each change of a leader or an ISR has its milestone.
    fn untold_change(&self) -> Option<String> {
        let all = self.playback.run().projections().milestones.all();
        let changes = &self.evidence.changes;
        let mut new = (self.told.changes..changes.len()).map(|index| (&changes[..index], &changes[index]));
        let (_, untold) = new.find(|(earlier, event)| {
            let is_change = match event.fact {
                Fact::LeaderElected { epoch, .. } => epoch > 0,
                Fact::LeaderLost { .. } => true,
                Fact::IsrChanged { partition, isr, .. } => earlier
                    .iter()
                    .rev()
                    .find_map(|one| match one.fact {
                        Fact::IsrChanged {
                            partition: other, isr, ..
                        } if other == partition => Some(isr),
                        _ => None,
                    })
                    .is_some_and(|before| before != isr),
                _ => false,
            };
            let tells = |one: &Milestone| {
                let is_of_cluster = matches!(
                    one.about,
                    About::Failover { .. } | About::Elected { .. } | About::NoLeader { .. } | About::Isr { .. }
                );
                is_of_cluster && (one.at_us..=one.at_us + TOGETHER_US).contains(&event.at)
            };
            is_change && !all.clone().any(tells)
        })?;
        Some(format!("there is no milestone for {untold:?}"))
    }

    /// Each gesture gets a result.
    fn missing_result(&self) -> Option<String> {
        let gesture_us = self.told.gesture_us.filter(|_| self.told.owes_result)?;
        let is_coming = self.playback.run().awaits_result() && self.now() < gesture_us + RESULT_WITHIN_US;
        (!is_coming).then(|| format!("the gesture at {gesture_us} µs has no result"))
    }

    /// *Next* never stops while something is pending. The session stays at its moment.
    pub(super) fn check_next(&mut self) -> Result<(), String> {
        if !self.playback.run().awaits_result() {
            return Ok(());
        }
        self.coverage.entry("stage: next").or_default().applied += 1;
        let now = self.now();
        let outcome = self.playback.execute(Intent::NextStep).outcome;
        if outcome != IntentOutcome::Done || !self.playback.is_playing() {
            return Err(self.located(&format!("Next stops before the result: {outcome:?}")));
        }
        self.playback.execute(Intent::GoTo(now));
        Ok(())
    }
}

impl Told {
    fn add(&mut self, milestone: &Milestone) {
        match &milestone.about {
            About::Gesture { .. } if self.gesture_us < Some(milestone.at_us) => {
                if !self.owes_result {
                    self.counts_before_gesture = self.counts.clone();
                }
                self.gesture_us = Some(milestone.at_us);
                self.owes_result = true;
            }
            // A press without effect has its result at once, and leaves the gesture before it open.
            About::Result(result) if matches!(result.finding, Finding::Redundant(_)) => {}
            About::Result(_) if self.gesture_us < Some(milestone.at_us) => self.owes_result = false,
            About::Harm(harm) => _ = self.harm_us.insert(harm.kind.row(), milestone.at_us),
            _ => {}
        }
    }

    /// Whether a milestone counts no more harm than the counters, and a result does not conceal a loss.
    fn has_right_harm(&self, milestone: &Milestone, counts: &BTreeMap<&str, u64>) -> bool {
        let harm = match &milestone.about {
            About::Harm(harm) => Some(harm),
            About::Result(result) if matches!(result.finding, Finding::Redundant(_) | Finding::NotDone { .. }) => {
                return true;
            }
            About::Result(result) => result.harm.as_ref(),
            _ => return true,
        };
        let has_risen =
            |kind: HarmKind| counts[kind.row()] > self.counts_before_gesture.get(kind.row()).copied().unwrap_or(0);
        let is_told = |kind: HarmKind| self.harm_us.get(kind.row()).copied() > self.gesture_us;
        match harm {
            // A redrive takes dead letters away.
            Some(harm) => harm.records <= counts[harm.kind.row()] || harm.kind == HarmKind::Dead,
            None => ![
                HarmKind::Lost,
                HarmKind::NeverProcessed,
                HarmKind::Repeated,
                HarmKind::Refused,
            ]
            .into_iter()
            .any(|kind| has_risen(kind) && is_told(kind)),
        }
    }

    /// Each rise of a counter of harm has its milestone, unless it continues one since the last gesture.
    fn untold_harm(&self, counts: &BTreeMap<&str, u64>) -> Option<String> {
        let gesture_us = self.gesture_before_us?;
        // A repeated record is out of order, too, but its milestone calls it a repeat.
        let repeats = ["replayed", "twice"]
            .iter()
            .any(|id| counts.get(id) != self.counts.get(id));
        let kinds = HarmKind::ALL
            .into_iter()
            .filter(|kind| !repeats || *kind != HarmKind::Overtaken);
        let mut ids = kinds.map(HarmKind::row);
        let id = ids
            .find(|id| counts[id] > self.counts[id] && self.harm_us.get(id).is_none_or(|at_us| *at_us < gesture_us))?;
        Some(format!(
            "the counter {id} has risen to {} without a milestone",
            counts[id]
        ))
    }
}
