//! The follower role of a voter: fetches from the leader, appends its records, and truncates records that the leader
//! does not have.

use super::Quorum;
use super::state::{EpochState, FollowerState};
use crate::base::{ErrorCode, Micros, NodeId, QuorumEpoch};
use crate::node::{Ctx, ReplyTo};
use crate::wire::{
    FetchMetadataRequest, FetchMetadataResponse, QuorumEpochRequest, QuorumEpochResponse, RequestBody, ResponseBody,
};

impl Quorum {
    /// Follows `leader` in `epoch`, and starts the fetch timeout.
    pub(super) fn become_follower(&mut self, epoch: QuorumEpoch, leader: u8, ctx: &mut Ctx) {
        debug_assert!(
            epoch >= self.epoch && leader != self.me,
            "a voter follows another voter, and never in an old epoch"
        );
        if epoch > self.epoch {
            self.enter_epoch(epoch);
        }
        self.leader = Some(leader);
        let following = FollowerState {
            leader,
            deadline_us: ctx.now() + self.config.fetch_timeout_us,
            has_fetched: false,
            // The event that the trace names as the cause if the fetch timeout expires.
            waits_for: ctx.cause(),
        };
        self.become_state(EpochState::Follower(following), ctx);
    }

    /// Sends the next fetch, if this voter is a follower and may send to its leader now.
    pub(super) fn fetch_from_leader(&mut self, now: Micros, ctx: &mut Ctx) {
        let EpochState::Follower(FollowerState { leader, .. }) = self.state else {
            return;
        };
        if !self.peers.is_ready(leader, now) {
            return;
        }
        let request = FetchMetadataRequest {
            replica: NodeId::Controller(self.me),
            epoch: self.epoch,
            from: self.log.end(),
            last_fetched_epoch: self.log.last_epoch(),
            high_watermark: self.high_watermark,
        };
        let sent = self.ask(leader, RequestBody::FetchMetadataLog(request), ctx);
        if let EpochState::Follower(following) = &mut self.state {
            // If the fetch timeout expires, the trace names this request as its cause.
            following.waits_for = sent;
        }
    }

    /// Handles the response of the voter `from` to a fetch: truncates a diverging log, or appends the records.
    pub(super) fn on_fetched(&mut self, from: u8, fetched: FetchMetadataResponse, ctx: &mut Ctx) {
        // Stop if the response is from an old epoch, or if its epoch or leader has changed the state of this voter.
        if !self.handle_reported_epoch(fetched.epoch, fetched.leader, ctx) {
            return;
        }
        let now = ctx.now();
        let EpochState::Follower(following) = &mut self.state else {
            return;
        };
        if following.leader != from {
            return;
        }
        if fetched.error != ErrorCode::None {
            // The sender is no longer the leader, or not yet. Wait until another voter reports the leader, or the fetch
            // timeout expires.
            following.waits_for = ctx.cause();
            self.peers.failed(from, now);
            return;
        }
        following.deadline_us = now + self.config.fetch_timeout_us;
        following.has_fetched = true;
        if let Some((epoch, end)) = fetched.diverging {
            self.truncate(epoch, end);
        } else if fetched.from == self.log.end() {
            // Keyframes share the log, so even an empty append would copy it.
            if !fetched.records.is_empty() {
                self.log.extend(fetched.records);
            }
            // The leader may have committed records that this log does not have yet.
            let known = fetched.high_watermark.min(self.log.end());
            self.high_watermark = self.high_watermark.max(known);
        }
    }

    /// Truncates the records that the leader does not have. With correct voting, none of them is committed.
    fn truncate(&mut self, epoch: QuorumEpoch, end: u64) {
        let to = self.log.common_end(epoch, end);
        self.log.truncate(to);
        self.high_watermark = self.high_watermark.min(self.log.end());
    }

    /// Handles BeginQuorumEpoch, the first request of a new leader.
    pub(super) fn on_begin_epoch(&mut self, to: ReplyTo, request: QuorumEpochRequest, ctx: &mut Ctx) {
        let error = self.hear_leader(to, request, ctx);
        self.answer_epoch(to, error, ResponseBody::BeginQuorumEpoch, ctx);
    }

    /// Handles a leader's resignation. The follower with the longest log asks for votes at once, the others
    /// after a backoff (`KafkaRaftClient.endEpochElectionBackoff`).
    pub(super) fn on_end_epoch(&mut self, to: ReplyTo, request: QuorumEpochRequest, ctx: &mut Ctx) {
        // Validate the sender, and take over its epoch if that is newer.
        let error = self.hear_leader(to, request, ctx);
        // The leader has ranked all other voters by the length of their logs.
        let successors = self.voters.saturating_sub(1);
        let backoff_us = successor_backoff(request.successor_rank, successors, self.config.election_backoff_max_us);
        let deadline_us = ctx.now() + backoff_us;
        if error == ErrorCode::None
            && let EpochState::Follower(following) = &mut self.state
            && following.leader == request.leader
        {
            // The fetch timeout starts the election, so bring it forward, with the resignation as its cause.
            following.deadline_us = following.deadline_us.min(deadline_us);
            following.waits_for = ctx.cause();
        }
        self.answer_epoch(to, error, ResponseBody::EndQuorumEpoch, ctx);
    }

    /// Validates the sender of a BeginQuorumEpoch or EndQuorumEpoch, and takes over its epoch and leadership.
    fn hear_leader(&mut self, to: ReplyTo, request: QuorumEpochRequest, ctx: &mut Ctx) -> ErrorCode {
        if to.node != NodeId::Controller(request.leader) || !self.peers.contains(request.leader) {
            return ErrorCode::InvalidRequest;
        }
        if request.epoch < self.epoch {
            return ErrorCode::FencedLeaderEpoch;
        }
        self.handle_reported_epoch(request.epoch, Some(request.leader), ctx);
        ErrorCode::None
    }

    fn answer_epoch(
        &self,
        to: ReplyTo,
        error: ErrorCode,
        body: fn(QuorumEpochResponse) -> ResponseBody,
        ctx: &mut Ctx,
    ) {
        let response = QuorumEpochResponse {
            error,
            epoch: self.epoch,
            leader: self.leader,
        };
        ctx.respond(to, body(response));
    }
}

/// Returns how long the successor with this rank waits before it stands for election. The first does not wait, and the
/// last waits half of `max_backoff_us` (`KafkaRaftClient.strictExponentialElectionBackoffMs`).
fn successor_backoff(rank: u8, successors: u8, max_backoff_us: Micros) -> Micros {
    if rank == 0 {
        0
    } else if rank >= successors {
        max_backoff_us
    } else {
        (max_backoff_us >> (successors - 1)) << (rank - 1)
    }
}

#[cfg(test)]
mod tests {
    use super::successor_backoff;

    #[test]
    fn the_backoff_of_successors_doubles_up_to_half_the_maximum() {
        assert_eq!([0, 1].map(|rank| successor_backoff(rank, 2, 1_000)), [0, 500]);
        assert_eq!(
            [0, 1, 2, 3].map(|rank| successor_backoff(rank, 4, 1_000)),
            [0, 125, 250, 500]
        );
    }
}
