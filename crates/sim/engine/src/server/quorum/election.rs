//! Elections. A pre-vote first asks whether a candidate could win, so that a voter that was cut off does not depose
//! a working leader (KIP-996).

use super::Quorum;
use super::state::{EpochElection, EpochState};
use crate::base::{Micros, NodeId, QuorumEpoch};
use crate::node::{Bug, Ctx, ReplyTo};
use crate::trace::Fact;
use crate::wire::{RequestBody, ResponseBody, VoteRequest, VoteResponse};

impl Quorum {
    /// Starts the voter from the election state on its disk (`QuorumState.initialize`). A single voter becomes leader
    /// at once. A former leader first resigns, because another leader may have been elected meanwhile.
    pub(crate) fn start(&mut self, ctx: &mut Ctx) {
        let deadline_us = ctx.now() + self.random_election_timeout(ctx);
        if self.voters == 1 {
            return self.become_candidate(ctx);
        }
        match self.leader {
            Some(me) if me == self.me => {
                let successors: Vec<u8> = self.peers.voters().collect();
                let state = EpochState::Resigned {
                    deadline_us,
                    untold: successors.clone(),
                    successors,
                };
                self.become_state(state, ctx);
            }
            Some(leader) => self.become_follower(self.epoch, leader, ctx),
            None => self.become_state(EpochState::Unattached { deadline_us }, ctx),
        }
    }

    /// Enters an epoch without a known leader. The election timeout keeps running, so that a candidate that repeats its
    /// vote request cannot keep the other voters from starting an election.
    pub(super) fn become_unattached(&mut self, epoch: QuorumEpoch, ctx: &mut Ctx) {
        let deadline_us = match &self.state {
            EpochState::Unattached { deadline_us }
            | EpochState::Prospective { deadline_us, .. }
            | EpochState::Candidate { deadline_us, .. }
            | EpochState::Resigned { deadline_us, .. } => *deadline_us,
            EpochState::Follower(following) => following.deadline_us,
            EpochState::Leader(_) => ctx.now() + self.random_election_timeout(ctx),
        };
        if epoch > self.epoch {
            self.enter_epoch(epoch);
        }
        self.become_state(EpochState::Unattached { deadline_us }, ctx);
    }

    pub(super) fn become_prospective(&mut self, ctx: &mut Ctx) {
        let deadline_us = ctx.now() + self.random_election_timeout(ctx);
        let votes = EpochElection::new(self.me);
        self.become_state(EpochState::Prospective { deadline_us, votes }, ctx);
        self.count_votes(ctx);
    }

    fn become_candidate(&mut self, ctx: &mut Ctx) {
        let deadline_us = ctx.now() + self.random_election_timeout(ctx);
        self.enter_epoch(self.epoch + 1);
        self.voted_for = Some(self.me);
        let votes = EpochElection::new(self.me);
        self.become_state(EpochState::Candidate { deadline_us, votes }, ctx);
        self.count_votes(ctx);
    }

    /// Ends a pre-vote that is lost or has timed out.
    pub(super) fn lose_pre_vote(&mut self, ctx: &mut Ctx) {
        match self.leader.filter(|leader| *leader != self.me) {
            Some(leader) => self.become_follower(self.epoch, leader, ctx),
            None => self.become_unattached(self.epoch, ctx),
        }
    }

    /// Sends a vote or pre-vote request to each voter that has not responded yet.
    pub(super) fn ask_for_votes(&mut self, now: Micros, ctx: &mut Ctx) {
        let (votes, pre_vote) = match &self.state {
            EpochState::Prospective { votes, .. } => (*votes, true),
            EpochState::Candidate { votes, .. } => (*votes, false),
            _ => return,
        };
        let request = VoteRequest {
            epoch: self.epoch,
            candidate: self.me,
            last_epoch: self.log.last_epoch(),
            log_end: self.log.end(),
            pre_vote,
        };
        let unanswered: Vec<u8> = self
            .peers
            .voters()
            .filter(|voter| !votes.has_answered(*voter))
            .collect();
        for voter in unanswered {
            if self.peers.is_ready(voter, now) {
                self.ask(voter, RequestBody::Vote(request), ctx);
            }
        }
    }

    /// Responds to a vote or pre-vote request from another voter. A granted pre-vote is not binding, and is not stored.
    pub(super) fn on_vote_request(&mut self, to: ReplyTo, request: &VoteRequest, ctx: &mut Ctx) {
        // Only another voter may ask, and only for itself.
        if to.node != NodeId::Controller(request.candidate) || !self.peers.contains(request.candidate) {
            return;
        }
        if request.epoch > self.epoch {
            self.become_unattached(request.epoch, ctx);
        }
        let granted = request.epoch == self.epoch && self.would_vote(request, ctx);
        if granted && !request.pre_vote && self.voted_for.is_none() {
            self.vote_for(request.candidate, ctx);
        }
        let response = VoteResponse {
            epoch: self.epoch,
            leader: self.leader,
            granted,
            pre_vote: request.pre_vote,
        };
        ctx.respond(to, ResponseBody::Vote(response));
    }

    /// Whether the candidate gets the vote (`EpochState.canGrantVote` of each state): one vote per epoch, and
    /// only if its log is at least as up to date. A pre-vote does not use up the vote, but a follower with a
    /// working leader refuses it.
    fn would_vote(&self, request: &VoteRequest, ctx: &Ctx) -> bool {
        // The epoch of the last record decides which log is newer. The log end offset only breaks a tie.
        let up_to_date = (request.last_epoch, request.log_end) >= (self.log.last_epoch(), self.log.end());
        // Tests inject this bug to show that the invariants catch it.
        let has_voting_bug = ctx.has_bug(Bug::VoteForStaleLog);
        let up_to_date = up_to_date || has_voting_bug;
        match (&self.state, request.pre_vote) {
            (EpochState::Leader(_), _) | (EpochState::Follower(_), false) => false,
            (EpochState::Follower(following), true) => (up_to_date && !following.has_fetched) || has_voting_bug,
            (_, true) => up_to_date,
            (_, false) => match self.voted_for {
                Some(other) => other == request.candidate,
                None => self.leader.is_none() && up_to_date,
            },
        }
    }

    fn vote_for(&mut self, candidate: u8, ctx: &mut Ctx) {
        debug_assert!(self.voted_for.is_none(), "a voter votes once in each epoch");
        self.voted_for = Some(candidate);
        let new_deadline_us = ctx.now() + self.random_election_timeout(ctx);
        if let EpochState::Unattached { deadline_us } | EpochState::Prospective { deadline_us, .. } = &mut self.state {
            *deadline_us = new_deadline_us;
        }
        ctx.record_as_cause(Fact::VoteGranted {
            to: candidate,
            epoch: self.epoch,
        });
    }

    pub(super) fn on_vote(&mut self, from: u8, vote: VoteResponse, ctx: &mut Ctx) {
        if !self.handle_reported_epoch(vote.epoch, vote.leader, ctx) {
            return;
        }
        match &mut self.state {
            EpochState::Prospective { votes, .. } if vote.pre_vote => votes.record(from, vote.granted),
            EpochState::Candidate { votes, .. } if !vote.pre_vote => votes.record(from, vote.granted),
            _ => return,
        }
        self.count_votes(ctx);
    }

    /// Acts on the votes received so far. A candidate that has lost waits for the rest of its election timeout; a lost
    /// pre-vote ends at once.
    fn count_votes(&mut self, ctx: &mut Ctx) {
        match &self.state {
            EpochState::Prospective { votes, .. } if votes.is_won(self.voters) => self.become_candidate(ctx),
            EpochState::Prospective { votes, .. } if votes.is_lost(self.voters) => self.lose_pre_vote(ctx),
            EpochState::Candidate { votes, .. } if votes.is_won(self.voters) => self.become_leader(ctx),
            _ => {}
        }
    }
}
