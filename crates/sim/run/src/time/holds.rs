//! Holds: the playback all but stops before a milestone, so that the picture can show one change at a time.
//!
//! A hold is a sliver of virtual time that takes a second on the screen. It ends with its event. So the headline and the
//! counters wait with it, and the trace stays as it is. The holds of a new salt follow the command that brings it.

use crate::derived::milestone::{Milestone, MilestoneStep};
use partitura_engine::base::Micros;

/// The virtual time that a hold takes. It is shorter than any message, and long enough to be cut into frames.
pub(crate) const HOLD_US: Micros = 100;
/// The time that it takes on the screen, in milliseconds.
const HOLD_MS: u64 = 1_000;

/// The moment at which the picture shows a milestone.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Hold {
    #[allow(missing_docs)] // Plain data.
    pub milestone: Milestone,
    /// The step that the milestone is.
    pub step: MilestoneStep,
    /// Since when the picture shows the hold. That is before its start if it follows another hold of its failover.
    shown_us: Micros,
    start_us: Micros,
}

impl Hold {
    /// Returns the share of the hold that has passed at `now`, from 0 to 1.
    pub fn progress(&self, now: Micros) -> f64 {
        (now.saturating_sub(self.start_us) as f64 / HOLD_US as f64).min(1.0)
    }

    fn end_us(&self) -> Micros {
        self.start_us + HOLD_US
    }
}

/// The holds that are coming, or have just passed.
#[derive(Default)]
pub(crate) struct Holds(Vec<Hold>);

impl Holds {
    /// Gives a hold to each of the `milestones`, one after the other from `start_us` on.
    pub(crate) fn add(&mut self, milestones: &[Milestone], start_us: Micros) {
        self.0.extend((0..).zip(milestones).filter_map(|(index, milestone)| {
            Some(Hold {
                milestone: milestone.clone(),
                step: milestone.step()?,
                shown_us: start_us + index * HOLD_US,
                start_us: start_us + index * HOLD_US,
            })
        }));
    }

    /// Gives holds to the `milestones` of a failover in a run that plays at `permille` of real time. Those that come so
    /// long after the first that the eye can follow them as they are get none.
    pub(crate) fn add_failover(&mut self, milestones: &[Milestone], permille: u32) {
        let first = self.0.len();
        for simultaneous in milestones.chunk_by(|a, b| a.at_us == b.at_us) {
            let at_us = simultaneous[0].at_us;
            // Milliseconds on the screen times thousandths of real time are microseconds of virtual time.
            if at_us > milestones[0].at_us + HOLD_MS * u64::from(permille) {
                break;
            }
            self.add(simultaneous, at_us.saturating_sub(HOLD_US * simultaneous.len() as u64));
        }
        // Between two holds the picture shows the next one, so that nothing else flashes up.
        for index in first + 1..self.0.len() {
            self.0[index].shown_us = self.0[index - 1].end_us();
        }
    }

    /// The hold at `now`.
    pub(crate) fn at(&self, now: Micros) -> Option<Hold> {
        // The producer learns only a moment later that its records are stored, so its buffer would be seen full again.
        let lingers = |hold: &Hold| hold.step == MilestoneStep::BufferSent && now == hold.end_us();
        let is_shown = |hold: &&Hold| (hold.shown_us..hold.end_us()).contains(&now) || lingers(hold);
        self.0.iter().find(is_shown).cloned()
    }

    /// Returns how far the run may go in a step from `now` to `target`, which it would take at `permille` of real time.
    pub(crate) fn limit(&self, now: Micros, target: Micros, permille: u32) -> Micros {
        let limit_of = |hold: &Hold| {
            if now < hold.start_us {
                return hold.start_us;
            }
            let step_us = ((target - now) * HOLD_US).div_ceil(HOLD_MS * u64::from(permille.max(1)));
            hold.end_us().min(now + step_us)
        };
        let coming = self.0.iter().filter(|hold| now < hold.end_us());
        coming.map(limit_of).fold(target, Micros::min)
    }
}
