//! The cost of a rebalance: members that stop working. A member stops when it has given up all its partitions and waits
//! for new ones. With an eager assignor all members stop, with a cooperative one few do.

use super::{ActivitySpan, GroupHistory, MemberActivity, Rebalance};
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
        self.for_each_activity(now, |span, is_stop| {
            let begins_in_rebalance = span.from_us >= rebalance.from_us && span.from_us <= until;
            let worked_before = span.activity == MemberActivity::Working && span.from_us < rebalance.from_us;
            // `had_work` counts the members that were working when the rebalance began.
            stops.had_work += u32::from(worked_before && span.until_us >= rebalance.from_us);
            if is_stop && begins_in_rebalance {
                stops.stopped += 1;
                stops.longest_us = stops.longest_us.max(span.until_us - span.from_us);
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
        self.for_each_activity(now, |span, stopped| {
            if stopped {
                sum += span.until_us - span.from_us;
            }
        });
        sum
    }

    /// Calls `visit` with each activity span and whether it is a stop, that is, a wait directly after working. The
    /// spans of a member are visited in order.
    fn for_each_activity(&self, now: Micros, mut visit: impl FnMut(&ActivitySpan, bool)) {
        // By consumer number, which is a `u8`: the end of its previous span, if it was working then.
        let mut worked = [None; 256];
        let present = self
            .current_activities()
            .map(|span| ActivitySpan { until_us: now, ..span });
        for span in self.past_activities().copied().chain(present) {
            let worked = &mut worked[usize::from(span.consumer)];
            visit(
                &span,
                span.activity == MemberActivity::Waiting && *worked == Some(span.from_us),
            );
            *worked = (span.activity == MemberActivity::Working).then_some(span.until_us);
        }
    }
}
