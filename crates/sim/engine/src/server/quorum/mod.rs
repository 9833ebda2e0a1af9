//! The controller quorum: elects a leader, and replicates and commits the metadata log (KIP-595, KIP-996).
//!
//! KRaft is Raft with a pull protocol: followers fetch from the leader, and the fetch offset reports their progress. So
//! one message both acknowledges records and asks for more.
//!
//! Log, epoch, vote and leader are on disk (`quorum-state`). Everything else is lost with the process. Late,
//! repeated and lost responses do no harm: requests are repeated while their state lasts, and responses are
//! matched by correlation id.
//!
//! **Invariant:** the quorum does not interpret the records.

mod config;
mod election;
mod follower;
mod leader;
mod log;
mod peers;
mod poll;
mod state;
#[cfg(test)]
mod tests;

pub(crate) use config::QuorumConfig;
pub use leader::FollowerStatus;

use crate::base::{EventId, MetadataOffset, Micros, NodeId, QuorumEpoch};
use crate::node::{Alarm, ControllerTimer, Ctx, ReplyTo};
use crate::trace::Fact;
use crate::wire::{Channel, MetadataEntry, MetadataRecord, QuorumRole, RequestBody, Response, ResponseBody};
use leader::ParkedFetches;
use log::Log;
use peers::RequestManager;
use state::EpochState;

/// How long a voter that is shutting down waits for another voter to become leader (`KafkaRaftManager.shutdown`).
const SHUT_DOWN_US: Micros = 5_000_000;

/// One voter of the quorum (`KafkaRaftClient`).
#[derive(Debug, Clone)]
pub(crate) struct Quorum {
    me: u8,
    voters: u8,
    config: QuorumConfig,

    // On disk.
    log: Log,
    epoch: QuorumEpoch,
    voted_for: Option<u8>,
    /// The leader of the epoch, as far as this voter knows, even if it has resigned.
    leader: Option<u8>,

    // In memory.
    state: EpochState,
    /// The event that led to the state.
    since: EventId,
    high_watermark: MetadataOffset,
    peers: RequestManager,
    parked: ParkedFetches,
    alarm: Alarm,
    /// The shutdown deadline, at which the voter stops even if no other voter leads. `None` unless it is shutting down.
    stops_by: Option<Micros>,
}

impl Quorum {
    /// Creates voter `me` (numbered from 1) of a quorum of `voters`, with an empty disk. The voter is inactive until
    /// [`Quorum::start`].
    pub(crate) fn new(me: u8, voters: u8, config: QuorumConfig) -> Self {
        Self {
            me,
            voters,
            config: config.without_zeros(),
            log: Log::default(),
            epoch: 0,
            voted_for: None,
            leader: None,
            state: EpochState::Unattached {
                deadline_us: Micros::MAX,
            },
            since: 0,
            high_watermark: 0,
            peers: RequestManager::new(me, voters),
            parked: ParkedFetches::default(),
            alarm: Alarm::default(),
            stops_by: None,
        }
    }

    /// Resets the voter to what is on disk, after its process has ended.
    pub(crate) fn killed(&mut self) {
        let mut restarted = Self::new(self.me, self.voters, self.config);
        restarted.log = std::mem::take(&mut self.log);
        restarted.epoch = self.epoch;
        restarted.voted_for = self.voted_for;
        restarted.leader = self.leader;
        *self = restarted;
    }

    /// Handles a quorum request or a fetch of the metadata log. Ignores other requests.
    pub(crate) fn on_request(&mut self, to: ReplyTo, body: &RequestBody, ctx: &mut Ctx) {
        match body {
            RequestBody::Vote(request) => self.on_vote_request(to, request, ctx),
            RequestBody::BeginQuorumEpoch(request) => self.on_begin_epoch(to, *request, ctx),
            RequestBody::EndQuorumEpoch(request) => self.on_end_epoch(to, *request, ctx),
            RequestBody::FetchMetadataLog(request) => self.on_fetch(to, *request, ctx),
            _ => {}
        }
    }

    /// Handles another voter's response.
    pub(crate) fn on_response(&mut self, from: NodeId, response: Response, ctx: &mut Ctx) {
        let NodeId::Controller(from) = from else { return };
        if !self.peers.answered(from, response.correlation) {
            return;
        }
        match response.body {
            ResponseBody::Vote(vote) => self.on_vote(from, vote, ctx),
            ResponseBody::FetchMetadataLog(fetched) => self.on_fetched(from, fetched, ctx),
            ResponseBody::BeginQuorumEpoch(r) => {
                self.handle_reported_epoch(r.epoch, r.leader, ctx);
            }
            ResponseBody::EndQuorumEpoch(r) => self.on_end_acknowledged(from, r, ctx),
            _ => {}
        }
    }

    /// Handles a closed connection: drops the node's fetches and the requests to it.
    pub(crate) fn on_disconnect(&mut self, from: NodeId, ctx: &mut Ctx) {
        self.parked.forget(from);
        let NodeId::Controller(from) = from else { return };
        self.peers.failed(from, ctx.now());
        if let EpochState::Follower(following) = &mut self.state
            && following.leader == from
        {
            following.waits_for = ctx.cause();
        }
    }

    /// Corrupts the metadata log, to test that the invariant checks notice.
    #[doc(hidden)]
    pub(crate) fn corrupt_log(&mut self) {
        self.log.corrupt();
    }

    /// The voter's role.
    pub(crate) fn role(&self) -> QuorumRole {
        self.state.role()
    }

    /// The current epoch.
    pub(crate) fn epoch(&self) -> QuorumEpoch {
        self.epoch
    }

    /// Returns the current epoch if this voter is its leader.
    pub(crate) fn leads(&self) -> Option<QuorumEpoch> {
        if matches!(self.state, EpochState::Leader(_)) {
            Some(self.epoch)
        } else {
            None
        }
    }

    /// Whether this voter leads and the first record of its epoch is committed. Then all earlier
    /// records are committed too.
    pub(crate) fn has_committed_its_epoch(&self) -> bool {
        matches!(&self.state, EpochState::Leader(leading) if self.high_watermark > leading.epoch_start)
    }

    /// The event that led to the current state.
    pub(crate) fn since(&self) -> EventId {
        self.since
    }

    /// The metadata log.
    pub(crate) fn entries(&self) -> &[MetadataEntry] {
        self.log.entries()
    }

    /// The end offset of the metadata log.
    pub(crate) fn log_end(&self) -> MetadataOffset {
        self.log.end()
    }

    /// The end offset of the committed records. It is not persisted, so the voter learns it again after a restart.
    pub(crate) fn high_watermark(&self) -> MetadataOffset {
        self.high_watermark
    }

    fn become_state(&mut self, state: EpochState, ctx: &mut Ctx) {
        self.state = state;
        self.peers.forget();
        self.since = ctx.record_as_cause(Fact::QuorumChanged {
            role: self.role(),
            epoch: self.epoch,
        });
    }

    /// Enters an epoch, without a vote or a leader.
    fn enter_epoch(&mut self, epoch: QuorumEpoch) {
        debug_assert!(epoch > self.epoch, "the epoch of a voter only grows");
        self.epoch = epoch;
        self.voted_for = None;
        self.leader = None;
    }

    /// Handles the epoch and leader that another voter reports. Returns whether this voter is still in
    /// the same state (`KafkaRaftClient.maybeHandleCommonResponse`).
    fn handle_reported_epoch(&mut self, epoch: QuorumEpoch, leader: Option<u8>, ctx: &mut Ctx) -> bool {
        let other = leader.filter(|leader| self.peers.contains(*leader));
        if epoch < self.epoch {
            return false;
        }
        if epoch == self.epoch && (self.leader.is_some() || other.is_none()) {
            return true;
        }
        match other {
            Some(leader) => self.become_follower(epoch, leader, ctx),
            None => self.become_unattached(epoch, ctx),
        }
        false
    }

    /// Sends a request to another voter. Its cause is the event that led to the current state.
    fn ask(&mut self, voter: u8, body: RequestBody, ctx: &mut Ctx) -> EventId {
        let correlation = self.peers.sent(voter, ctx.now() + self.config.request_timeout_us);
        let cause = ctx.cause();
        ctx.set_cause(self.since);
        let sent = ctx.request(NodeId::Controller(voter), Channel::Data, correlation, body);
        ctx.set_cause(cause);
        sent
    }

    fn random_election_timeout(&self, ctx: &mut Ctx) -> Micros {
        self.config.election_timeout_us + ctx.random().below_u64(self.config.election_timeout_us)
    }

    /// Handles the quorum's timers.
    pub(crate) fn on_timer(&mut self, timer: ControllerTimer, ctx: &mut Ctx) {
        match timer {
            ControllerTimer::Quorum => {
                // The timer only wakes the voter: `poll` runs after each input, and does what is due.
                self.alarm.rang(ctx.now());
            }
            ControllerTimer::ParkedMetadataFetch => self.answer_expired(ctx),
            _ => {}
        }
    }

    /// Appends a record. [`Quorum::settle`] sends it to waiting followers. Only a leader may append.
    pub(crate) fn append(&mut self, record: MetadataRecord, cause: EventId) {
        let leads = self.leads().is_some();
        debug_assert!(leads, "invariant only-the-leader-writes-metadata is broken");
        if leads {
            let epoch = self.epoch;
            self.log.append(MetadataEntry { epoch, cause, record });
            self.advance_high_watermark();
        }
    }
}
