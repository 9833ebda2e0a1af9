//! The leader role of a voter: announces the epoch, responds to fetches, and computes the high watermark.

use super::state::{EpochState, FollowerProgress, LeaderState};
use super::{Quorum, SHUT_DOWN_US};
use crate::base::{ErrorCode, EventId, MetadataOffset, Micros, NodeId};
use crate::node::{Alarm, ControllerTimer, Ctx, ReplyTo};
use crate::wire::{
    FetchMetadataRequest, FetchMetadataResponse, MetadataRecord, QuorumEpochRequest, QuorumEpochResponse, RequestBody,
    ResponseBody,
};

/// A follower's replication progress, as the quorum leader knows it.
#[derive(Debug, Clone, Copy)]
pub struct FollowerStatus {
    /// The follower's number in the quorum.
    pub voter: u8,
    /// The follower's log end offset. `None` before its first fetch in this epoch.
    pub log_end: Option<MetadataOffset>,
    /// The time of the follower's last fetch.
    pub last_fetch_us: Micros,
}

impl Quorum {
    /// Becomes leader and appends a `LeaderChange` record. Once that record is committed, all earlier records are too
    /// (`LeaderState.appendLeaderChangeMessage`).
    pub(super) fn become_leader(&mut self, ctx: &mut Ctx) {
        debug_assert!(
            matches!(&self.state, EpochState::Candidate { votes, .. } if votes.is_won(self.voters)),
            "only a candidate with a majority leads"
        );
        let now = ctx.now();
        self.leader = Some(self.me);
        let epoch_start = self.log.end();
        let followers = self.peers.voters().map(|voter| FollowerProgress {
            voter,
            log_end: None,
            last_fetch_us: now,
            last_fetch: ctx.cause(),
            begin_epoch_due_us: now,
        });
        let followers = followers.collect();
        let leading = LeaderState { epoch_start, followers };
        self.become_state(EpochState::Leader(leading), ctx);
        let record = MetadataRecord::LeaderChange {
            leader: self.me,
            epoch: self.epoch,
        };
        self.append(record, ctx.cause());
    }

    /// Advances the high watermark to the offset that a majority has reached, once that offset is in the current epoch.
    /// A record of an older epoch can still be truncated by a later leader, even if a majority has it (Raft, 5.4.2).
    pub(super) fn advance_high_watermark(&mut self) {
        let EpochState::Leader(leading) = &self.state else {
            return;
        };
        let reached = leading.majority_end(self.log.end(), self.voters);
        debug_assert!(reached <= self.log.end(), "no voter is ahead of the leader");
        if reached > leading.epoch_start {
            self.high_watermark = self.high_watermark.max(reached);
        }
    }

    /// Returns each follower's voter number, log end offset and time of its last fetch. Empty unless this voter is the
    /// leader.
    pub(crate) fn followers(&self) -> Vec<FollowerStatus> {
        let EpochState::Leader(leading) = &self.state else {
            return Vec::new();
        };
        leading
            .followers
            .iter()
            .map(|one| FollowerStatus {
                voter: one.voter,
                log_end: one.log_end,
                last_fetch_us: one.last_fetch_us,
            })
            .collect()
    }

    /// Sends BeginQuorumEpoch to voters that have not fetched for a while.
    pub(super) fn send_begin_epoch(&mut self, now: Micros, ctx: &mut Ctx) {
        let next_due_us = now + self.config.begin_epoch_interval_us();
        let EpochState::Leader(leading) = &mut self.state else {
            return;
        };
        let mut untold = Vec::new();
        for follower in leading.followers.iter_mut().filter(|f| f.begin_epoch_due_us <= now) {
            follower.begin_epoch_due_us = next_due_us;
            if self.peers.is_ready(follower.voter, now) {
                untold.push(follower.voter);
            }
        }
        let request = QuorumEpochRequest {
            epoch: self.epoch,
            leader: self.me,
            // Only EndQuorumEpoch uses this.
            successor_rank: 0,
        };
        for voter in untold {
            self.ask(voter, RequestBody::BeginQuorumEpoch(request), ctx);
        }
    }

    /// Returns the time at which the leader resigns unless a majority fetches from it
    /// (`LeaderState.timeUntilCheckQuorumExpires`). `None` for a single voter.
    pub(super) fn resigns_at(&self, leading: &LeaderState) -> Option<Micros> {
        let (heard_us, _) = leading.majority_heard(self.voters)?;
        Some(heard_us + self.config.check_quorum_timeout_us())
    }

    pub(super) fn resign(&mut self, ctx: &mut Ctx) {
        let EpochState::Leader(leading) = &self.state else {
            return;
        };
        let successors = leading.successors();
        let deadline_us = ctx.now() + self.random_election_timeout(ctx);
        let state = EpochState::Resigned {
            deadline_us,
            untold: successors.clone(),
            successors,
        };
        self.become_state(state, ctx);
    }

    /// After resigning, sends EndQuorumEpoch to the voters that do not know yet, each with its rank among the preferred
    /// successors.
    pub(super) fn send_end_epoch(&mut self, now: Micros, ctx: &mut Ctx) {
        let EpochState::Resigned { untold, successors, .. } = &self.state else {
            return;
        };
        let ranked = successors.iter().zip(0u8..);
        let untold: Vec<(u8, u8)> = ranked
            .filter(|(voter, _)| untold.contains(voter) && self.peers.is_ready(**voter, now))
            .map(|(voter, rank)| (*voter, rank))
            .collect();
        for (voter, rank) in untold {
            let request = QuorumEpochRequest {
                epoch: self.epoch,
                leader: self.me,
                successor_rank: rank,
            };
            self.ask(voter, RequestBody::EndQuorumEpoch(request), ctx);
        }
    }

    pub(super) fn on_end_acknowledged(&mut self, from: u8, response: QuorumEpochResponse, ctx: &mut Ctx) {
        if !self.handle_reported_epoch(response.epoch, response.leader, ctx) {
            return;
        }
        if let EpochState::Resigned { untold, .. } = &mut self.state {
            untold.retain(|voter| *voter != from);
        }
    }

    /// Starts a shutdown. A leader resigns first, and waits for a while until another voter leads.
    pub(crate) fn shut_down(&mut self, ctx: &mut Ctx) {
        if self.stops_by.is_none() {
            self.stops_by = Some(ctx.now() + SHUT_DOWN_US);
            self.resign(ctx);
        }
    }

    /// Whether the shutdown is complete (`KafkaRaftClient.maybeCompleteShutdown`).
    pub(crate) fn may_stop(&self, now: Micros) -> bool {
        let led_by_another = matches!(self.state, EpochState::Follower(_));
        self.stops_by
            .is_some_and(|by| self.voters == 1 || led_by_another || by <= now)
    }

    /// Handles a fetch of the log. The follower's progress counts on arrival, not when the fetch is answered.
    pub(super) fn on_fetch(&mut self, to: ReplyTo, request: FetchMetadataRequest, ctx: &mut Ctx) {
        let now = ctx.now();
        let next_due_us = now + self.config.begin_epoch_interval_us();
        let diverges = self.log.divergence(request.from, request.last_fetched_epoch).is_some();
        if let EpochState::Leader(leading) = &mut self.state
            && request.epoch == self.epoch
            && request.replica == to.node
        {
            let mut followers = leading.followers.iter_mut();
            if let Some(follower) = followers.find(|f| NodeId::Controller(f.voter) == request.replica) {
                follower.last_fetch_us = now;
                follower.last_fetch = ctx.cause();
                follower.begin_epoch_due_us = next_due_us;
                // A diverging follower has other records below its fetch offset, so that offset must not count towards
                // the high watermark.
                if !diverges {
                    follower.log_end = Some(request.from);
                }
            }
            self.advance_high_watermark();
        }
        // Every fetch is parked. `settle` answers it once all effects of this input are known.
        self.parked.park(to, request, ctx);
    }

    /// Responds to the parked fetches that have new records, a higher high watermark (KIP-1166) or an error.
    pub(super) fn answer_parked(&mut self, ctx: &mut Ctx) {
        let mut index = 0;
        while let Some(parked) = self.parked.fetches.get(index).copied() {
            let Some(response) = self.ready_response(&parked.request) else {
                index += 1;
                continue;
            };
            self.parked.fetches.remove(index);
            let cause = ctx.cause();
            // The cause of the response is the written record, not the fetch.
            if let Some(last) = response.records.last() {
                ctx.set_cause(last.cause);
            }
            ctx.respond(parked.to, ResponseBody::FetchMetadataLog(response));
            ctx.set_cause(cause);
        }
    }

    /// Sends empty responses to fetches that have timed out.
    pub(super) fn answer_expired(&mut self, ctx: &mut Ctx) {
        for parked in self.parked.expired(ctx) {
            ctx.set_cause(parked.cause);
            let response = self.response(&parked.request, ErrorCode::None);
            ctx.respond(parked.to, ResponseBody::FetchMetadataLog(response));
        }
    }

    /// Returns the response to a fetch, or `None` if there is nothing new and the fetch stays parked.
    fn ready_response(&self, request: &FetchMetadataRequest) -> Option<FetchMetadataResponse> {
        let error = self.fetch_error(request);
        if error != ErrorCode::None {
            return Some(self.response(request, error));
        }
        let mut response = self.response(request, error);
        response.diverging = self.log.divergence(request.from, request.last_fetched_epoch);
        if response.diverging.is_none() {
            let end = self.readable_end(request.replica);
            response.records = self.log.between(request.from, end).to_vec();
        }
        let is_news = response.diverging.is_some()
            || !response.records.is_empty()
            || self.high_watermark > request.high_watermark;
        if is_news { Some(response) } else { None }
    }

    /// Returns the error for a fetch with the wrong epoch, or sent to a voter that is not the leader
    /// (`KafkaRaftClient.validateLeaderOnlyRequest`).
    fn fetch_error(&self, request: &FetchMetadataRequest) -> ErrorCode {
        if request.epoch < self.epoch {
            ErrorCode::FencedLeaderEpoch
        } else if request.epoch > self.epoch {
            ErrorCode::UnknownLeaderEpoch
        } else if self.leads().is_none() {
            ErrorCode::NotLeaderOrFollower
        } else {
            ErrorCode::None
        }
    }

    /// Returns the offset up to which `replica` may read: the log end offset for a voter, the high watermark for an
    /// observer. Kafka also sends uncommitted records to observers, which must not apply them.
    fn readable_end(&self, replica: NodeId) -> MetadataOffset {
        match replica {
            NodeId::Controller(voter) if self.peers.contains(voter) => self.log.end(),
            _ => self.high_watermark,
        }
    }

    fn response(&self, request: &FetchMetadataRequest, error: ErrorCode) -> FetchMetadataResponse {
        FetchMetadataResponse {
            error,
            epoch: self.epoch,
            leader: self.leader,
            high_watermark: self.high_watermark,
            diverging: None,
            from: request.from,
            records: Vec::new(),
        }
    }
}

/// Longest time that a fetch is parked (`KafkaRaftClient.MAX_FETCH_WAIT_MS`).
const FETCH_WAIT_US: Micros = 500_000;

#[derive(Debug, Clone, Copy)]
pub(super) struct ParkedFetch {
    pub(super) to: ReplyTo,
    pub(super) request: FetchMetadataRequest,
    pub(super) deadline_us: Micros,
    pub(super) cause: EventId,
}

/// The fetches that wait for a response, at most one per node: a new one replaces the old one.
#[derive(Debug, Clone, Default)]
pub(super) struct ParkedFetches {
    pub(super) fetches: Vec<ParkedFetch>,
    alarm: Alarm,
}

impl ParkedFetches {
    pub(super) fn park(&mut self, to: ReplyTo, request: FetchMetadataRequest, ctx: &mut Ctx) {
        self.forget(to.node);
        let deadline_us = ctx.now() + FETCH_WAIT_US;
        self.fetches.push(ParkedFetch {
            to,
            request,
            deadline_us,
            cause: ctx.cause(),
        });
        self.alarm.arm(deadline_us, ControllerTimer::ParkedMetadataFetch, ctx);
    }

    /// Drops the node's fetch, after a new one or a closed connection.
    pub(super) fn forget(&mut self, node: NodeId) {
        self.fetches.retain(|parked| parked.to.node != node);
    }

    /// Removes fetches past their deadline.
    pub(super) fn expired(&mut self, ctx: &mut Ctx) -> Vec<ParkedFetch> {
        let deadline = |parked: &ParkedFetch| parked.deadline_us;
        self.alarm
            .take_due(&mut self.fetches, deadline, ControllerTimer::ParkedMetadataFetch, ctx)
    }
}
