//! What the timeline shows at one moment.

use super::layout::{self, Curves};
use crate::panel::events::event_text;
use partitura_engine::apps::application::ConsumerRole;
use partitura_engine::base::{Micros, OffsetSpan};
use partitura_engine::trace::MarkKind;
use partitura_lesson::IntendedSymptom;
use partitura_run::controls::intent::UndoDirection;
use partitura_run::derived::history::Mark;
use partitura_run::playback::{BranchLane, Playback};
use partitura_run::{Run, Side};
use std::rc::Rc;

/// The data that the timeline shows for a run at one moment.
#[derive(Clone, PartialEq, Default)]
pub struct TimelineScene {
    /// The seed of the run.
    pub seed: u64,
    /// Number of events.
    pub events: u64,
    /// The digest of all events so far.
    pub digest: u64,
    /// The recent throughput, in records per second.
    pub per_second: u64,
    /// The committed lag of the shown group. `None` if it is unused, so that no record waits for it.
    pub lag: Option<u64>,
    /// The latest event as a sentence.
    pub last_event: String,
    /// The virtual time at the playhead.
    pub now_us: Micros,
    /// Length of the axis.
    pub span_us: Micros,
    /// Throughput and lag of the left run.
    pub curves: Rc<Curves>,
    /// The curves of the right run, to the same scale, while two are compared.
    pub beside: Option<Rc<Curves>>,
    /// The markers of past events, and of the user's actions that are still to come.
    pub marks: Rc<[Mark]>,
    /// The branches of the run that the user has abandoned.
    pub lanes: Rc<[BranchLane]>,
    /// The changes that would be undone and redone next.
    pub changes: [Option<String>; 2],
}

impl TimelineScene {
    /// Collects what the timeline shows.
    pub fn from_playback(playback: &Playback) -> Self {
        let run = playback.run();
        let focus = run.focus();
        let now = run.now();
        let span_us = playback.span();
        let history = playback.history(Side::Left).unwrap_or(&run.projections().history);
        let furthest = playback.furthest();
        // Event ids start at 1, so the count is the id of the last event.
        let last_event = focus.trace().get(focus.trace().count());

        // The history has marks only up to the furthest moment reached. Later actions get theirs from the plan.
        let to_come = run.plan().actions.iter().filter(|action| action.at_us > furthest);
        let to_come = to_come.map(|action| Mark {
            at_us: action.at_us,
            kind: MarkKind::You,
            label: run.text_for(&action.command),
            event: None,
        });
        let mut marks: Vec<Mark> = history.marks().iter().cloned().chain(to_come).collect();
        for mark in &mut marks {
            let symptom = mark.event.and_then(|event| IntendedSymptom::of_fact(&event.fact));
            let is_problem = matches!(mark.kind, MarkKind::Symptom | MarkKind::Fault);
            // A problem that the lesson intends is marked as a part of its scenario.
            if is_problem && playback.intended_at(mark.at_us).has(symptom) {
                mark.kind = MarkKind::Scenario;
            }
        }

        let curves_of = |history, run: &Run| {
            let mut curves = layout::curves(history, furthest, span_us);
            // No record waits for a group that has never had a consumer.
            if run.focus().is_unused_group() {
                curves.lag.clear();
            }
            curves
        };
        let mut curves = curves_of(history, run);
        // In a comparison, the curves of the second run are drawn on the same scale.
        let beside = playback.history(Side::Right).map(|right| {
            let mut beside = curves_of(right, playback.runs().or_left(Side::Right));
            layout::to_one_scale(&mut curves, &mut beside);
            Rc::new(beside)
        });
        Self {
            seed: run.plan().seed,
            events: focus.trace().count(),
            digest: focus.trace().digest(),
            per_second: run.projections().history.recent_per_second(now),
            lag: (!focus.is_unused_group())
                .then(|| focus.committed_lags(ConsumerRole::Main).map(OffsetSpan::offsets).sum()),
            last_event: last_event.map_or_default(|event| event_text(event, run)),
            now_us: now,
            span_us,
            curves: Rc::new(curves),
            beside,
            marks: marks.into(),
            lanes: playback.lanes().into(),
            changes: [UndoDirection::Undo, UndoDirection::Redo]
                .map(|direction| playback.next_change(direction).map(str::to_owned)),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::playing::open;

    #[test]
    fn an_unused_consumer_group_has_no_lag() {
        let scene_of = |consumers| {
            let link = format!("empty-cluster;rate=20;share.groups=workers:1;consumers={consumers}");
            TimelineScene::from_playback(&open(&link, 10_000_000))
        };
        assert!(scene_of(0).lag.is_none() && scene_of(0).curves.lag.is_empty());
        assert!(scene_of(1).lag.is_some() && !scene_of(1).curves.lag.is_empty());
    }
}
