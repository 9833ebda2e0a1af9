//! The operator: a program that restarts the brokers one after the other, as Strimzi's `KafkaRoller` or a script does.

use super::operations::ScheduledTask;
use crate::apps::systems::RestartOrder;
use crate::base::{BrokerId, EventId, Micros, NodeId, System};
use crate::command::ProcessFault;
use crate::sim::event_loop::queue::QueuedEvent;
use crate::sim::{Command, ProcessState, World};
use crate::trace::Fact;
use crate::wire::KafkaVersion;

/// The interval at which the operator checks the cluster.
const ROUND_US: Micros = 250_000;
const OPERATOR: NodeId = NodeId::System(System::Operator);

/// The state of one broker in a rolling restart.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum BrokerRestartState {
    /// The broker's turn has not come.
    Waiting,
    /// The broker has got SIGTERM.
    Stopping,
    /// The broker starts again at this time.
    Down(Micros),
    /// The broker's new process has started.
    Started,
    /// The broker was removed from the cluster, and is left out.
    Removed,
}

/// The progress of a rolling restart.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RollingRestart {
    /// Whether the brokers start with a new version.
    pub is_upgrade: bool,
    /// The state of each broker, in the order of their ids.
    pub brokers: Vec<BrokerRestartState>,
    /// Whether all brokers run again and are in sync. After an upgrade, the controllers have the new version, too.
    pub is_done: bool,
    /// The event of the command that began the rolling restart.
    cause: EventId,
}

/// The state of the operator who restarts the brokers.
#[derive(Debug, Clone, Default)]
pub(super) struct Operator {
    /// The rolling restart that is under way, or the last one.
    rolling: Option<Box<RollingRestart>>,
}

impl World {
    /// The rolling restart that is under way, or the last one.
    #[must_use]
    pub fn rolling(&self) -> Option<&RollingRestart> {
        self.operations.operator.rolling.as_deref()
    }

    pub(crate) fn begin_rolling(&mut self, is_upgrade: bool, command: &Command, cause: EventId) {
        if self.rolling().is_some_and(|rolling| !rolling.is_done) {
            return self.had_no_effect(command, "the last rolling restart has not ended");
        }
        let brokers = vec![BrokerRestartState::Waiting; self.setup.brokers.into()];
        self.operations.operator.rolling = Some(Box::new(RollingRestart {
            is_upgrade,
            brokers,
            is_done: false,
            cause,
        }));
        self.roll();
    }

    /// Gives all brokers disks of that size, also those that are added later.
    pub(crate) fn resize_disks(&mut self, bytes: u64) {
        for (broker, _) in &mut self.nodes.brokers {
            broker.resize_disk(bytes);
        }
    }

    /// Advances the rolling restart: stops and starts the brokers that are due, and schedules the next check.
    pub(crate) fn roll(&mut self) {
        let Some(mut rolling) = self.operations.operator.rolling.take() else {
            return;
        };
        let order = self.setup.systems.restart_order;
        let down_us = self.setup.systems.restart_down_us;
        for (broker, state) in (1..).map(NodeId::Broker).zip(&mut rolling.brokers) {
            if self.process_of(broker) == Some(ProcessState::Removed) {
                *state = BrokerRestartState::Removed;
            }
        }

        let is_in_sync = self.is_all_in_sync();
        let is_restarting =
            |state: &BrokerRestartState| matches!(state, BrokerRestartState::Stopping | BrokerRestartState::Down(_));
        // The first waiting broker takes this permission, so that only one is down at a time.
        let mut may_stop = !rolling.brokers.iter().any(is_restarting) && (is_in_sync || order == RestartOrder::NoWait);
        // The restart is over only when the last broker has caught up again.
        rolling.is_done = is_in_sync
            && rolling
                .brokers
                .iter()
                .all(|state| matches!(state, BrokerRestartState::Started | BrokerRestartState::Removed));

        // Each broker goes from `Waiting` through `Stopping` and `Down` to `Started`.
        for (broker, state) in (1..).map(BrokerId).zip(&mut rolling.brokers) {
            let is_up = self.is_alive(broker.into());
            let (next, fault) = match *state {
                BrokerRestartState::Waiting if std::mem::take(&mut may_stop) || order == RestartOrder::AllAtOnce => {
                    (BrokerRestartState::Stopping, ProcessFault::Stop)
                }
                BrokerRestartState::Stopping
                    if self.processes.of(broker.into()).is_some_and(|process| !process.is_up()) =>
                {
                    *state = BrokerRestartState::Down(self.now + down_us);
                    continue;
                }
                // Someone else has killed and restarted the broker, so the new process needs the signal again.
                BrokerRestartState::Stopping
                    if is_up && self.process_of(broker.into()) == Some(ProcessState::Running) =>
                {
                    (BrokerRestartState::Stopping, ProcessFault::Stop)
                }
                BrokerRestartState::Down(until) if until <= self.now => {
                    (BrokerRestartState::Started, ProcessFault::Start)
                }
                _ => continue,
            };
            let fact = Fact::BrokerRolled {
                broker,
                is_start: fault == ProcessFault::Start,
                is_upgrade: rolling.is_upgrade,
            };
            *state = next;
            let cause = self.trace.record(self.now, OPERATOR, rolling.cause, fact);
            if fault == ProcessFault::Start && rolling.is_upgrade && self.is_old(broker.into()) {
                self.restart_with(broker.into(), KafkaVersion::V4_4, cause);
            } else {
                self.fault(broker.into(), fault, cause);
            }
        }

        // After the brokers, an upgrade restarts the old controllers, one in each round.
        if rolling.is_done && rolling.is_upgrade && self.uses_versions() {
            rolling.is_done = self.upgrade_controllers(rolling.cause);
        }
        if rolling.is_done {
            let fact = Fact::RollingEnded {
                is_upgrade: rolling.is_upgrade,
            };
            self.trace.record(self.now, OPERATOR, rolling.cause, fact);
        } else {
            self.queue
                .push(self.now + ROUND_US, QueuedEvent::Task(ScheduledTask::RollingRestart));
        }
        self.operations.operator.rolling = Some(rolling);
    }

    fn is_old(&self, node: NodeId) -> bool {
        self.version_of(node) != Some(KafkaVersion::V4_4)
    }

    /// Restarts the next old controller, if the quorum works. Returns whether all have the new version.
    fn upgrade_controllers(&mut self, cause: EventId) -> bool {
        if self.active_controller().is_none() || self.queue.any(|due| matches!(due, QueuedEvent::Restart { .. })) {
            return false;
        }
        let old = (1..=self.setup.controllers)
            .map(NodeId::Controller)
            .find(|node| self.is_old(*node));
        let Some(node) = old else { return true };
        self.restart_with(node, KafkaVersion::V4_4, cause);
        false
    }

    /// Whether each broker runs and is active in the metadata with its current broker epoch, and no partition is
    /// under-replicated.
    fn is_all_in_sync(&self) -> bool {
        let image = self.authoritative_image();
        let is_active = |broker: &crate::server::broker::Broker| {
            let state = image.brokers.get(&broker.id()).filter(|state| state.is_active());
            self.is_running(broker.id().into())
                && state.is_some_and(|state| broker.registered_epoch() == Some(state.epoch))
        };
        let mut partitions = image.partitions.values();
        self.cluster_brokers()
            .filter_map(|id| self.broker_of(id))
            .all(is_active)
            && partitions.all(|state| state.isr.len() >= state.replicas.len())
    }
}
