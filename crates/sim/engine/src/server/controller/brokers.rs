//! Registration, heartbeats and fencing of brokers (KIP-631, `ClusterControlManager`, `BrokerHeartbeatManager`).

use super::Controller;
use super::partitions::PartitionChangeReason;
use crate::base::{BrokerEpoch, BrokerId, ErrorCode};
use crate::node::{Ctx, ReplyTo};
use crate::trace::{Fact, FenceWhy};
use crate::wire::{
    BrokerHeartbeatRequest, BrokerHeartbeatResponse, BrokerRegistrationRequest, BrokerRegistrationResponse,
    BrokerState, MetadataRecord, PartitionState, ResponseBody,
};

/// A broker's state at the controller (`BrokerControlState`).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum BrokerControlState {
    Fenced,
    Unfenced,
    /// The broker is in controlled shutdown: its leaderships have moved, but the other brokers have yet to apply that.
    ShuttingDown,
    /// The broker may stop. It is fenced at the same time.
    ShutDownNow,
}

impl Controller {
    /// Registers a broker (`ClusterControlManager.registerBroker`). It starts fenced, because it may not lead before it
    /// has applied the metadata log.
    pub(super) fn register(&mut self, to: ReplyTo, request: BrokerRegistrationRequest, ctx: &mut Ctx) {
        let broker = request.broker;
        if !request.version.can_run(self.features()) {
            // A refusal has no broker epoch, so it carries 0.
            return self.answer_registration(to, ErrorCode::UnsupportedVersion, 0, ctx);
        }
        let existing = self.image.brokers.get(&broker).cloned();
        if let Some(existing) = &existing {
            if existing.incarnation == request.incarnation {
                // The response was lost, so the broker repeats the request.
                self.extend_session(broker, existing.epoch, ctx);
                self.answer_registration(to, ErrorCode::None, existing.epoch, ctx);
                return;
            }
            // Another process has this broker id, and its session is still valid. Even a clean shutdown leaves the
            // session open, so a restarted broker retries until it has expired.
            let timeout_us = self.config.broker_session_timeout_us;
            if self
                .active_state
                .sessions
                .is_valid(broker, existing.epoch, ctx.now(), timeout_us)
            {
                self.answer_registration(to, ErrorCode::DuplicateBrokerRegistration, 0, ctx);
                return;
            }
        }

        ctx.record_as_cause(Fact::BrokerRegistered { broker });
        self.end_last_incarnation(broker, existing.as_ref(), request.previous_broker_epoch, ctx);
        // The broker epoch is the offset of the registration record, which is written next.
        let epoch = self.image.offset;
        debug_assert!(
            existing.is_none_or(|existing| existing.epoch < epoch),
            "each registration has a higher broker epoch"
        );
        let record = MetadataRecord::RegisterBroker {
            broker,
            rack: request.rack,
            incarnation: request.incarnation,
            version: request.version,
        };
        self.write(record, ctx.cause());
        self.extend_session(broker, epoch, ctx);
        self.answer_registration(to, ErrorCode::None, epoch, ctx);
    }

    /// Updates the partitions of a registering broker for the end of its previous incarnation.
    ///
    /// After an unclean shutdown the end of its log may be lost, so the broker leaves ISR and ELR (KIP-966,
    /// `handleBrokerUncleanShutdown`). A controller without ELR does not detect clean shutdowns
    /// (`cleanShutdownDetectionEnabled`) and treats the broker as fenced. A broker that was not registered has no
    /// previous epoch, so its shutdown counts as unclean.
    ///
    /// `existing` is the previous registration. `clean_shutdown_of` is the epoch in which the broker says that it has
    /// shut down cleanly.
    fn end_last_incarnation(
        &mut self,
        broker: BrokerId,
        existing: Option<&BrokerState>,
        clean_shutdown_of: Option<BrokerEpoch>,
        ctx: &mut Ctx,
    ) {
        // The fencing causes only the changes below, so the earlier cause is restored at the end.
        let cause = ctx.cause();
        if existing.is_some_and(|existing| !existing.fenced) {
            let why = FenceWhy::Restarted;
            ctx.record_as_cause(Fact::BrokerFenced { broker, why });
        }
        let last_epoch = existing.map(|existing| existing.epoch);
        let was_clean = last_epoch.is_some() && clean_shutdown_of == last_epoch;
        if was_clean || !self.keeps_eligible_leaders() {
            self.remove_from_isrs(broker, ctx);
        } else {
            let holds = |_, state: &PartitionState| state.isr.contains(&broker) || state.elr.contains(&broker);
            self.change_partitions(holds, PartitionChangeReason::UncleanShutdown(broker), ctx);
        }
        ctx.set_cause(cause);
    }

    /// Handles a heartbeat, which also reports the broker's metadata offset
    /// (`ReplicationControlManager.processBrokerHeartbeat`).
    pub(super) fn heartbeat(&mut self, to: ReplyTo, request: BrokerHeartbeatRequest, ctx: &mut Ctx) {
        let broker = request.broker;
        let error = match self.image.brokers.get(&broker) {
            None => ErrorCode::BrokerIdNotRegistered,
            Some(state) if state.epoch != request.broker_epoch => ErrorCode::StaleBrokerEpoch,
            Some(_) => ErrorCode::None,
        };
        if error != ErrorCode::None {
            self.answer_heartbeat(to, error, BrokerControlState::Fenced, ctx);
            return;
        }

        let cause = ctx.cause();
        let (current, next) = self.control_state(&request);
        if current != next {
            match next {
                BrokerControlState::Unfenced => self.unfence(broker, ctx),
                BrokerControlState::ShuttingDown => self.start_shutdown(broker, ctx),
                // A broker that is fenced already needs no record.
                BrokerControlState::Fenced => {}
                BrokerControlState::ShutDownNow if current == BrokerControlState::Fenced => {}
                BrokerControlState::ShutDownNow => self.fence(broker, FenceWhy::ShutDown, ctx),
            }
        }

        // The log now includes the leader changes of a controlled shutdown. `shut_down_at` keeps this offset from the
        // first heartbeat of the shutdown, and the broker may stop once the others have applied the log up to there.
        let log_end = self.image.offset;
        ctx.set_cause(cause);
        self.extend_session(broker, request.broker_epoch, ctx);
        if let Some(session) = self.active_state.sessions.get_mut(broker) {
            session.metadata_offset = request.metadata_offset;
            session.shut_down_at = match next {
                BrokerControlState::ShuttingDown => session.shut_down_at.or(Some(log_end)),
                BrokerControlState::Fenced | BrokerControlState::Unfenced | BrokerControlState::ShutDownNow => None,
            };
        }
        self.answer_heartbeat(to, ErrorCode::None, next, ctx);
    }

    /// The broker's current and next state (`BrokerHeartbeatManager.calculateNextBrokerState`).
    fn control_state(&self, request: &BrokerHeartbeatRequest) -> (BrokerControlState, BrokerControlState) {
        let broker = request.broker;
        let fenced = self.image.brokers.get(&broker).is_none_or(|state| state.fenced);
        // Set during a controlled shutdown: the metadata offset that the other brokers must apply before it may end.
        let shut_down_at = self.active_state.sessions.get(broker).and_then(|s| s.shut_down_at);
        let leads = || self.image.partitions.values().any(|state| state.leader == Some(broker));
        match shut_down_at {
            Some(offset) => {
                let may_stop = !leads() && self.others_have_applied(offset);
                let next = if may_stop {
                    BrokerControlState::ShutDownNow
                } else {
                    BrokerControlState::ShuttingDown
                };
                (BrokerControlState::ShuttingDown, next)
            }
            None if fenced => {
                // A broker is unfenced once it has applied its own registration record, whose offset is the broker
                // epoch.
                let caught_up = request.metadata_offset > request.broker_epoch;
                let next = match (request.want_shut_down, caught_up) {
                    (true, _) => BrokerControlState::ShutDownNow,
                    (false, true) => BrokerControlState::Unfenced,
                    (false, false) => BrokerControlState::Fenced,
                };
                (BrokerControlState::Fenced, next)
            }
            None => {
                let next = if !request.want_shut_down {
                    BrokerControlState::Unfenced
                } else if leads() {
                    BrokerControlState::ShuttingDown
                } else {
                    BrokerControlState::ShutDownNow
                };
                (BrokerControlState::Unfenced, next)
            }
        }
    }

    /// Whether all active brokers have applied the log up to this offset (`lowestActiveOffset`).
    fn others_have_applied(&self, offset: u64) -> bool {
        let mut active = self.image.brokers.iter().filter(|(_, state)| state.is_active());
        active.all(|(broker, _)| {
            let session = self.active_state.sessions.get(*broker);
            session.is_some_and(|session| session.metadata_offset >= offset)
        })
    }

    /// Unfences a broker and elects leaders for leaderless partitions (`handleBrokerUnfenced`).
    fn unfence(&mut self, broker: BrokerId, ctx: &mut Ctx) {
        debug_assert!(
            self.image.brokers.get(&broker).is_some_and(|state| state.fenced),
            "only a fenced broker is unfenced"
        );
        ctx.record_as_cause(Fact::BrokerUnfenced { broker });
        let record = MetadataRecord::BrokerRegistrationChange {
            broker,
            fenced: false,
            in_controlled_shutdown: false,
        };
        self.write(record, ctx.cause());
        self.change_partitions(|_, state| state.leader.is_none(), PartitionChangeReason::Changed, ctx);
        // A topic of the scenario may be waiting for enough active brokers to be created.
        self.create_wanted(ctx);
    }

    /// Starts a controlled shutdown: the broker leaves the ISRs, and its leaderships move
    /// at once (`handleBrokerInControlledShutdown`).
    fn start_shutdown(&mut self, broker: BrokerId, ctx: &mut Ctx) {
        debug_assert!(
            self.image.brokers.get(&broker).is_some_and(|state| !state.fenced),
            "a fenced broker needs no controlled shutdown"
        );
        ctx.record_as_cause(Fact::BrokerShuttingDown { broker });
        let record = MetadataRecord::BrokerRegistrationChange {
            broker,
            fenced: false,
            in_controlled_shutdown: true,
        };
        self.write(record, ctx.cause());
        self.remove_from_isrs(broker, ctx);
    }

    /// Fences a broker: it can neither lead nor be in an ISR (`handleBrokerFenced`).
    pub(super) fn fence(&mut self, broker: BrokerId, why: FenceWhy, ctx: &mut Ctx) {
        ctx.record_as_cause(Fact::BrokerFenced { broker, why });
        self.remove_from_isrs(broker, ctx);
        let known = self.image.brokers.get(&broker);
        let record = MetadataRecord::BrokerRegistrationChange {
            broker,
            fenced: true,
            in_controlled_shutdown: known.is_some_and(|state| state.in_controlled_shutdown),
        };
        self.write(record, ctx.cause());
    }

    fn answer_registration(&mut self, to: ReplyTo, error: ErrorCode, broker_epoch: BrokerEpoch, ctx: &mut Ctx) {
        let answer = BrokerRegistrationResponse { error, broker_epoch };
        self.answer_when_committed(to, ResponseBody::BrokerRegistration(answer), ctx);
    }

    fn answer_heartbeat(&mut self, to: ReplyTo, error: ErrorCode, control_state: BrokerControlState, ctx: &mut Ctx) {
        let answer = BrokerHeartbeatResponse {
            error,
            fenced: matches!(
                control_state,
                BrokerControlState::Fenced | BrokerControlState::ShutDownNow
            ),
            should_shut_down: control_state == BrokerControlState::ShutDownNow,
        };
        self.answer_when_committed(to, ResponseBody::BrokerHeartbeat(answer), ctx);
    }
}
