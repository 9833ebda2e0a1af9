//! Periodic actions of a voter (`KafkaRaftClient.poll`).

use super::Quorum;
use super::state::EpochState;
use crate::base::Micros;
use crate::node::{ControllerTimer, Ctx};

impl Quorum {
    /// Responds to parked fetches and sets the next timer. Must be called once after each input, when the node's own
    /// work is done.
    pub(crate) fn settle(&mut self, ctx: &mut Ctx) {
        self.answer_parked(ctx);
        if let Some(next) = self.next_deadline(ctx.now()) {
            self.alarm.arm(next, ControllerTimer::Quorum, ctx);
        }
    }

    /// Runs due actions. Must be called once after each input, before the node looks at the quorum's state.
    pub(crate) fn poll(&mut self, ctx: &mut Ctx) {
        let now = ctx.now();
        self.peers.expire(now);
        // Leave a state that has timed out. The next state starts a new timeout, so the limit of 4 only guards against
        // an endless loop.
        for _ in 0..4 {
            if !self.give_up_waiting(now, ctx) {
                break;
            }
        }
        match &self.state {
            EpochState::Unattached { .. } => {}
            EpochState::Follower(_) => self.fetch_from_leader(now, ctx),
            EpochState::Prospective { .. } | EpochState::Candidate { .. } => self.ask_for_votes(now, ctx),
            EpochState::Leader(_) => self.send_begin_epoch(now, ctx),
            EpochState::Resigned { .. } => self.send_end_epoch(now, ctx),
        }
    }

    /// Leaves a state that has timed out. Returns whether the state has changed. In the trace, the cause of the change
    /// is the event that the wait began with: by default `since`, which led to the state.
    fn give_up_waiting(&mut self, now: Micros, ctx: &mut Ctx) -> bool {
        if self.state_deadline().is_none_or(|deadline| deadline > now) {
            return false;
        }
        match &self.state {
            EpochState::Unattached { .. } | EpochState::Candidate { .. } => {
                ctx.set_cause(self.since);
                self.become_prospective(ctx);
            }
            EpochState::Follower(following) => {
                ctx.set_cause(following.waits_for);
                self.become_prospective(ctx);
            }
            EpochState::Prospective { .. } => {
                ctx.set_cause(self.since);
                self.lose_pre_vote(ctx);
            }
            EpochState::Leader(leading) => {
                // A majority has not fetched for too long, so this leader may be cut off.
                if let Some((_, last_majority_fetch)) = leading.majority_heard(self.voters) {
                    ctx.set_cause(last_majority_fetch);
                }
                self.resign(ctx);
            }
            // The voter has voted for itself in this epoch, so it can vote for another candidate only in the next
            // epoch.
            EpochState::Resigned { .. } => {
                ctx.set_cause(self.since);
                self.become_unattached(self.epoch + 1, ctx);
            }
        }
        true
    }

    /// Returns when the current state times out. `None` during a shutdown, so that the voter starts no election, and
    /// for the leader of a single-voter quorum.
    fn state_deadline(&self) -> Option<Micros> {
        if self.stops_by.is_some() {
            return None;
        }
        match &self.state {
            EpochState::Unattached { deadline_us }
            | EpochState::Prospective { deadline_us, .. }
            | EpochState::Candidate { deadline_us, .. }
            | EpochState::Resigned { deadline_us, .. } => Some(*deadline_us),
            EpochState::Follower(following) => Some(following.deadline_us),
            EpochState::Leader(leading) => self.resigns_at(leading),
        }
    }

    /// Returns the next time after `now` at which the voter has to act, if any.
    fn next_deadline(&self, now: Micros) -> Option<Micros> {
        let begin_epoch_due = match &self.state {
            EpochState::Leader(leading) => leading
                .followers
                .iter()
                .map(|follower| follower.begin_epoch_due_us)
                .min(),
            _ => None,
        };
        let deadlines = [
            self.state_deadline(),
            begin_epoch_due,
            self.stops_by,
            self.peers.next_deadline(now),
        ];
        // A deadline of `Micros::MAX` means never.
        deadlines
            .into_iter()
            .flatten()
            .filter(|at| (now + 1..Micros::MAX).contains(at))
            .min()
    }
}
