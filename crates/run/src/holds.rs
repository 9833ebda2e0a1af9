//! Holds: the playback all but stops before a milestone, so that the picture can show one change at a time.
//!
//! A hold is a sliver of virtual time that takes a second on the screen. It ends with its event. So the headline and the
//! counters wait with it, and the trace stays as it is.

use crate::projections::milestones::{Milestone, MilestoneKind};
use partitura_engine::base::Micros;

/// The virtual time that a hold takes. It is shorter than any message, and long enough to be cut into frames.
const HOLD_US: Micros = 100;
/// The time that it takes on the screen, in milliseconds.
const HOLD_MS: u64 = 1_000;

/// The moment at which the picture shows a milestone.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Hold {
    #[allow(missing_docs)] // Plain data.
    pub milestone: Milestone,
    /// The index of the milestone's partition.
    pub partition: u16,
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

/// The holds of one failover, in their order.
#[derive(Default)]
pub(crate) struct Holds(Vec<Hold>);

impl Holds {
    /// Gives holds to the `milestones` of a partition in a run that plays at `permille` of real time. Those that come so
    /// long after the first that the eye can follow them as they are get none.
    pub(crate) fn new(partition: u16, milestones: &[Milestone], permille: u32) -> Self {
        let mut holds = Vec::new();
        for simultaneous in milestones.chunk_by(|a, b| a.at_us == b.at_us) {
            let at_us = simultaneous[0].at_us;
            // Milliseconds on the screen times thousandths of real time are microseconds of virtual time.
            if at_us > milestones[0].at_us + HOLD_MS * u64::from(permille) {
                break;
            }
            let first_us = at_us.saturating_sub(HOLD_US * simultaneous.len() as u64);
            holds.extend((0..).zip(simultaneous).map(|(index, &milestone)| Hold {
                milestone,
                partition,
                start_us: first_us + index * HOLD_US,
            }));
        }
        Self(holds)
    }

    /// The hold at `now`. Between two of them it is the next one, so that nothing else flashes up.
    pub(crate) fn at(&self, now: Micros) -> Option<Hold> {
        // The producer learns only a moment later that its records are stored, so its buffer would be seen full again.
        let lingers = |hold: &Hold| hold.milestone.kind == MilestoneKind::BufferSent && now == hold.end_us();
        let next = self.0.iter().find(|hold| now < hold.end_us() || lingers(hold))?;
        (self.0[0].start_us <= now).then_some(*next)
    }

    /// Returns how far the run may go in a step from `now` to `target`, which it would take at `permille` of real time.
    pub(crate) fn limit(&self, now: Micros, target: Micros, permille: u32) -> Micros {
        match self.0.iter().find(|hold| now < hold.end_us()) {
            Some(hold) if now < hold.start_us => target.min(hold.start_us),
            Some(hold) => {
                let step_us = ((target - now) * HOLD_US).div_ceil(HOLD_MS * u64::from(permille.max(1)));
                hold.end_us().min(now + step_us)
            }
            None => target,
        }
    }
}
