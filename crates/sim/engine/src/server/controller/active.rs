//! The periodic tasks of the active controller: it expires broker sessions, and looks for partitions that have no
//! leader or are not led by their preferred replica.

use super::Controller;
use super::partitions::PartitionChangeReason;
use super::sessions::Sessions;
use crate::base::{BrokerEpoch, BrokerId, ErrorCode, Micros, PartitionId, ProducerId};
use crate::node::{Alarm, ControllerTimer, Ctx, ReplyTo};
use crate::trace::FenceWhy;
use crate::wire::{
    AllocateProducerIdsRequest, AllocateProducerIdsResponse, MetadataRecord, PartitionState, ResponseBody,
};

/// Size of a broker's block of producer ids (`ProducerIdsBlock.PRODUCER_ID_BLOCK_SIZE`, KIP-730).
pub(crate) const PRODUCER_ID_BLOCK: u32 = 1_000;

/// The state that only the active controller has. It is not in the log, so a new active controller starts without it.
#[derive(Debug, Clone, Default)]
pub(super) struct ActiveControllerState {
    /// When the controller became active. Periodic checks count from there.
    since_us: Micros,
    pub(super) sessions: Sessions,
    session_alarm: Alarm,
    rebalance_alarm: Alarm,
    unclean_alarm: Alarm,
}

impl Controller {
    /// Called when the controller becomes active and has applied all committed records. Every unfenced broker gets a
    /// new session, because the time of its last heartbeat is unknown.
    pub(super) fn on_active(&mut self, ctx: &mut Ctx) {
        self.active_state = ActiveControllerState {
            since_us: ctx.now(),
            ..ActiveControllerState::default()
        };
        let unfenced = self.image.brokers.iter().filter(|(_, state)| !state.fenced);
        let unfenced: Vec<(BrokerId, BrokerEpoch)> = unfenced.map(|(broker, state)| (*broker, state.epoch)).collect();
        for (broker, epoch) in unfenced {
            self.extend_session(broker, epoch, ctx);
        }
        // Start the timers of the periodic preferred and unclean elections.
        self.schedule_leader_rebalance(ctx);
        self.schedule_unclean_election(ctx);
        // A new cluster still needs its initial users, ACLs and topics.
        self.write_first_access(ctx);
        self.create_wanted(ctx);
    }

    /// Drops the broker sessions and the periodic tasks when the controller resigns.
    pub(super) fn on_resigned(&mut self, _ctx: &mut Ctx) {
        self.active_state = ActiveControllerState::default();
    }

    /// Time of the broker's last heartbeat, if this controller is active and the session is open.
    pub fn heard_us(&self, broker: BrokerId) -> Option<Micros> {
        self.active_state.sessions.get(broker).map(|session| session.heard_us)
    }

    /// Extends the broker's session.
    pub(super) fn extend_session(&mut self, broker: BrokerId, epoch: BrokerEpoch, ctx: &mut Ctx) {
        self.active_state.sessions.touch(broker, epoch, ctx.now(), ctx.cause());
        self.await_session(ctx);
    }

    /// Fences brokers without a heartbeat for `broker.session.timeout.ms`, one after the
    /// other (`maybeFenceStaleBroker`).
    ///
    /// The cause is the last heartbeat, because no later event led to this.
    pub(super) fn on_broker_session(&mut self, ctx: &mut Ctx) {
        if !self.active_state.session_alarm.rang(ctx.now()) {
            return;
        }
        let timeout_us = self.config.broker_session_timeout_us;
        while let Some((broker, session)) = self.active_state.sessions.take_expired(ctx.now(), timeout_us) {
            if self.image.brokers.get(&broker).is_some_and(|state| !state.fenced) {
                ctx.set_cause(session.heard_by);
                self.fence(broker, FenceWhy::SessionExpired, ctx);
            }
        }
        self.await_session(ctx);
    }

    /// Moves leadership back to the preferred replicas that can lead again (`maybeBalancePartitionLeaders`). All
    /// partitions move at once, whatever the imbalance. Kafka moves up to a thousand per round and continues
    /// immediately, with the same result.
    pub(super) fn on_leader_rebalance(&mut self, ctx: &mut Ctx) {
        if !self.active_state.rebalance_alarm.rang(ctx.now()) {
            return;
        }
        let imbalanced = |_, state: &PartitionState| state.leader.as_ref() != state.replicas.first();
        self.change_partitions(imbalanced, PartitionChangeReason::Preferred, ctx);
        self.schedule_leader_rebalance(ctx);
    }

    /// Elects any live replica for leaderless partitions that allow unclean elections (`maybeElectUncleanLeaders`).
    pub(super) fn on_unclean_election(&mut self, ctx: &mut Ctx) {
        if !self.active_state.unclean_alarm.rang(ctx.now()) {
            return;
        }
        let allowed: Vec<PartitionId> = {
            let leaderless = self.image.partitions.iter().filter(|(_, state)| state.leader.is_none());
            let allows = |id: &PartitionId| self.election_rules(id.topic, ctx).unclean;
            leaderless.map(|(id, _)| *id).filter(allows).collect()
        };
        self.change_partitions(|id, _| allowed.contains(&id), PartitionChangeReason::Unclean, ctx);
        self.schedule_unclean_election(ctx);
    }

    /// Allocates a new block of producer ids (KIP-730, `ProducerIdControlManager`).
    pub(super) fn allocate_producer_ids(&mut self, to: ReplyTo, request: AllocateProducerIdsRequest, ctx: &mut Ctx) {
        let error = self.check_broker_epoch(request.broker, request.broker_epoch);
        let start = self.image.next_producer_id;
        let mut response = AllocateProducerIdsResponse {
            error,
            start: 0,
            len: 0,
        };
        if error == ErrorCode::None {
            response.start = start;
            response.len = PRODUCER_ID_BLOCK;
            let next = start + ProducerId::from(PRODUCER_ID_BLOCK);
            self.write(MetadataRecord::ProducerIds { next }, ctx.cause());
        }
        self.answer_when_committed(to, ResponseBody::AllocateProducerIds(response), ctx);
    }

    /// Checks that the broker epoch is the registered one (`checkBrokerEpoch`).
    pub(super) fn check_broker_epoch(&self, broker: BrokerId, epoch: BrokerEpoch) -> ErrorCode {
        match self.image.brokers.get(&broker) {
            Some(state) if state.epoch == epoch => ErrorCode::None,
            _ => ErrorCode::StaleBrokerEpoch,
        }
    }

    /// Schedules the next session check. There are eight per session timeout
    /// (`QuorumController.registerMaybeFenceStaleBroker`), so a broker is fenced up to an eighth of the timeout late.
    fn await_session(&mut self, ctx: &mut Ctx) {
        let timeout_us = self.config.broker_session_timeout_us;
        if let Some(expiry) = self.active_state.sessions.next_expiry(timeout_us) {
            let period = (timeout_us / 8).max(1);
            let since = self.active_state.since_us;
            let check = since + (expiry - since).div_ceil(period) * period;
            self.active_state
                .session_alarm
                .arm(check, ControllerTimer::BrokerSession, ctx);
        }
    }

    fn schedule_leader_rebalance(&mut self, ctx: &mut Ctx) {
        if self.config.auto_leader_rebalance {
            let next = ctx.now() + self.config.leader_imbalance_check_interval_us;
            self.active_state
                .rebalance_alarm
                .arm(next, ControllerTimer::LeaderRebalance, ctx);
        }
    }

    fn schedule_unclean_election(&mut self, ctx: &mut Ctx) {
        let next = ctx.now() + self.config.unclean_election_interval_us;
        self.active_state
            .unclean_alarm
            .arm(next, ControllerTimer::UncleanElection, ctx);
    }
}
