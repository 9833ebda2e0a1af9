//! Turns the user's actions into gestures, and gives each its result. Also finds the milestones that no single event
//! shows: harm, the end of a rebalance, and a lag that grows.
//!
//! **Invariant:** the milestones up to a moment depend only on the actions up to that moment.

mod finding;
mod press;
mod settling;

pub(crate) use press::crash_moment;

use super::milestone::{About, Gesture, GestureResult, LagCause, Load, Milestone};
use crate::Run;
use partitura_engine::base::{Micros, SECOND};
use partitura_engine::observe::ClusterView;
use partitura_lesson::is_of_stage;
use std::mem::discriminant;
use std::rc::Rc;

/// The time between two checks of the run's state.
pub const CHECK_US: Micros = 250_000;
/// A gesture has its result after this time, whether the run has settled or not.
pub const RESULT_WITHIN_US: Micros = 20 * SECOND;
/// The time for which a milestone is the headline before a result, or a change of the load, takes its place.
const READ_US: Micros = 1_500_000;

impl Run {
    /// Whether the user's last gesture has no result yet.
    pub fn awaits_result(&self) -> bool {
        self.projections.open_gesture.is_some()
    }

    /// The time of the next check. The checks take time, so a run that is not made for the stage has none before the
    /// first gesture.
    pub(crate) fn check_due_us(&self) -> Option<Micros> {
        let is_checked = self.projections.checked_us.is_some() || is_of_stage(&self.scenario().id);
        let due_us = self
            .projections
            .checked_us
            .map_or(0, |last_us| (last_us / CHECK_US + 1) * CHECK_US);
        (is_checked && !self.is_headless).then(|| due_us.max(self.now()))
    }

    /// Adds the milestones that the state of the run shows now.
    pub(crate) fn check_state(&mut self) {
        self.check_harm_and_group();
        if self.awaits_result() {
            self.check_gesture();
        } else if self.now().is_multiple_of(SECOND) {
            self.check_load();
        }
    }

    fn check_harm_and_group(&mut self) {
        let focus = self.world.focus(&self.selection);
        let projections = &mut self.projections;
        let is_first = projections.checked_us.replace(focus.now()).is_none();
        let rebalance = projections.rebalance.check(focus);
        let rebalance = rebalance.map(|about| Milestone::new(focus.now(), about));
        let harm = projections.harm.check(focus, projections.traffic.named.all());
        // The first check finds all that has happened before it.
        if !is_first {
            rebalance
                .into_iter()
                .chain(harm)
                .for_each(|milestone| projections.milestones.push(milestone));
        }
    }

    fn tell(&mut self, about: About) {
        self.projections
            .milestones
            .push(Milestone::new(self.world.now(), about));
    }

    /// Whether the newest milestone has been the headline for `us`.
    fn is_quiet_for(&self, us: Micros) -> bool {
        let newest = self.projections.milestones.all().next_back();
        newest.is_none_or(|newest| self.now() >= newest.at_us + us)
    }

    fn check_gesture(&mut self) {
        let Some(open) = &self.projections.open_gesture else {
            return;
        };
        // An action can lie just before a check.
        let is_overdue = self.now() + CHECK_US > open.at_us + RESULT_WITHIN_US;
        if !is_overdue && !self.is_quiet_for(READ_US) {
            return;
        }
        let view = self.focus().view();
        if !is_overdue && self.is_pending(open, &view) {
            return;
        }
        if !is_overdue && let Some(counts) = self.partial_counts() {
            return self.tell(counts);
        }
        let Some(open) = self.projections.open_gesture.take() else {
            return;
        };
        let result: GestureResult = self.result_of(&open, &view);
        if result.load.is_some() {
            self.projections.told_load = result.load.clone();
        }
        self.tell(About::Result(Rc::new(result)));
    }

    /// Returns the sum of the counts of the key that the open gesture has split, once.
    fn partial_counts(&mut self) -> Option<About> {
        let open = self.projections.open_gesture.as_mut()?;
        let Gesture::KeySplit { key, .. } = open.gesture else {
            return None;
        };
        let reads = self.world.focus(&self.selection).reads();
        let (total, parts) = reads.total_about(key);
        let is_new = !std::mem::replace(&mut open.has_told_counts, true);
        (is_new && parts > 1 && total == reads.about(key).processed).then_some(About::PartialCounts {
            key,
            parts,
            total,
        })
    }

    /// Tells that the load has made the group fall behind, and then each change until it has caught up.
    fn check_load(&mut self) {
        let told = self.projections.told_load.clone().unwrap_or(Load::KeepsUp);
        let is_calm = matches!(told, Load::KeepsUp | Load::CaughtUp { .. });
        let has_trend = || self.focus().progress().iter().any(|row| row.rates.trend.is_some());
        if !self.is_quiet_for(2 * READ_US) || (is_calm && !has_trend()) {
            return;
        }
        let view = self.focus().view();
        let load = self.load(&view);
        let news = match (&told, &load) {
            (
                _,
                Load::FallsBehind {
                    cause: LagCause::Fault, ..
                },
            ) => return,
            (Load::FallsBehind { cause: old, .. }, Load::FallsBehind { cause, .. }) if old == cause => return,
            (_, Load::FallsBehind { .. }) => load,
            (
                Load::FallsBehind { partition, .. } | Load::StaysBehind { partition } | Load::CatchesUp { partition },
                Load::KeepsUp,
            ) => self.end_of_lag(*partition, &view),
            _ if is_calm || discriminant(&told) == discriminant(&load) => return,
            _ => load,
        };
        self.projections.told_load = Some(news.clone());
        self.tell(About::Load(news));
    }

    /// Retention also takes a lag away.
    fn end_of_lag(&self, partition: u16, view: &ClusterView) -> Load {
        let has_deleted_ahead = view.group.partitions.iter().any(|row| row.has_deleted_ahead);
        if has_deleted_ahead || self.focus().effects().skipped_by_reset > 0 {
            Load::KeepsUp
        } else {
            Load::CaughtUp { partition }
        }
    }
}
