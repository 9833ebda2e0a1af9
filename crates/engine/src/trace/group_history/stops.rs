//! The cost of a rebalance: members that stop working. A member stops when it has given up all its partitions and waits
//! for new ones. With an eager assignor all members stop, with a cooperative one few do.

use super::{GroupHistory, MemberDoes, Rebalance, Spell};
use crate::base::Micros;

/// The stop-the-world cost of a rebalance: how many members stopped working, and the longest stop.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Stops {
    /// Members that had partitions when the rebalance began.
    pub had_work: u32,
    /// Members that had partitions, and gave up all of them to wait for new ones.
    pub stopped: u32,
    /// Duration of the longest stop, so far.
    pub longest_us: Micros,
}

impl GroupHistory {
    /// Returns how many members stopped working in `rebalance`, and the longest stop up to `now`.
    #[must_use]
    pub fn stops_of(&self, rebalance: &Rebalance, now: Micros) -> Stops {
        let until = rebalance.until_us.unwrap_or(now);
        let mut stops = Stops::default();
        self.for_each_spell(now, |spell, stopped| {
            let begins = spell.from_us >= rebalance.from_us && spell.from_us <= until;
            let had_work = spell.does == MemberDoes::Working && spell.from_us < rebalance.from_us;
            stops.had_work += u32::from(had_work && spell.until_us >= rebalance.from_us);
            if stopped && begins {
                stops.stopped += 1;
                stops.longest_us = stops.longest_us.max(spell.until_us - spell.from_us);
            }
        });
        // A member that stops twice counts once.
        stops.stopped = stops.stopped.min(stops.had_work);
        stops
    }

    /// Returns the total time for which members stopped working to wait for new partitions, as far back as the history
    /// reaches.
    #[must_use]
    pub fn stopped_us(&self, now: Micros) -> Micros {
        let mut sum = 0;
        self.for_each_spell(now, |spell, stopped| {
            if stopped {
                sum += spell.until_us - spell.from_us;
            }
        });
        sum
    }

    /// Calls `visit` with each activity span and whether it is a stop, that is, a wait directly after working. The
    /// spans of a member are visited in order.
    fn for_each_spell(&self, now: Micros, mut visit: impl FnMut(&Spell, bool)) {
        // For each consumer, the end of its previous span, if it was working then.
        let mut worked = [None; 256];
        let present = self.present_spells().map(|spell| Spell { until_us: now, ..spell });
        for spell in self.past_spells().copied().chain(present) {
            let worked = &mut worked[usize::from(spell.consumer)];
            visit(
                &spell,
                spell.does == MemberDoes::Waiting && *worked == Some(spell.from_us),
            );
            *worked = (spell.does == MemberDoes::Working).then_some(spell.until_us);
        }
    }
}
