//! The progress of a rolling restart.

use partitura_engine::base::BrokerId;
use partitura_engine::observe::ClusterView;
use partitura_engine::sim::{BrokerRestartState, Command, Focus};
use partitura_engine::wire::KafkaVersion;

/// The rolling restart that is under way, or the last one, or else the one that the script will begin.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(in crate::views::brokers) struct RollingFacts {
    /// Whether the brokers get a new version.
    pub(in crate::views::brokers) is_upgrade: bool,
    /// Whether all brokers run again, and are in sync.
    pub(in crate::views::brokers) is_done: bool,
    /// The restart state of each broker. Empty before the rolling restart has begun.
    pub(in crate::views::brokers) brokers: Vec<BrokerRestartState>,
    /// Whether each broker has the newest version. Empty in a run that does not simulate versions.
    are_new: Vec<bool>,
}

impl RollingFacts {
    /// Reads the progress of the rolling restart. `None` if the run has had none and none is planned.
    pub(in crate::views::brokers) fn from_world(focus: Focus) -> Option<Self> {
        // Whether the next rolling restart in the script is an upgrade. `None` if there is none.
        let planned = || {
            focus
                .setup()
                .commands
                .iter()
                .find_map(|(at_us, command)| match command {
                    Command::Roll { is_upgrade } if *at_us >= focus.now() => Some(*is_upgrade),
                    _ => None,
                })
        };
        let rolling = focus.world().rolling();
        Some(Self {
            is_upgrade: rolling.map(|rolling| rolling.is_upgrade).or_else(planned)?,
            is_done: rolling.is_some_and(|rolling| rolling.is_done),
            brokers: rolling.map_or_default(|rolling| rolling.brokers.clone()),
            // Whether each broker has the newest version.
            are_new: if focus.uses_versions() {
                let brokers = focus.world().brokers();
                brokers.map(|broker| broker.version() == KafkaVersion::V4_4).collect()
            } else {
                Vec::new()
            },
        })
    }

    /// Returns a broker's restart state. A broker that was added later takes no part, and is always `Waiting`.
    pub(in crate::views::brokers) fn of(&self, broker: BrokerId) -> BrokerRestartState {
        let index = usize::from(broker.0).wrapping_sub(1);
        self.brokers.get(index).copied().unwrap_or(BrokerRestartState::Waiting)
    }

    /// Returns `Started` for a broker with the new version. The broker may have been restarted with another
    /// version since its turn.
    pub(super) fn version_of(&self, broker: BrokerId) -> BrokerRestartState {
        match (self.of(broker), self.are_new.get(usize::from(broker.0).wrapping_sub(1))) {
            (BrokerRestartState::Waiting | BrokerRestartState::Started, Some(true)) => BrokerRestartState::Started,
            (BrokerRestartState::Waiting | BrokerRestartState::Started, Some(false)) => BrokerRestartState::Waiting,
            (state, _) => state,
        }
    }

    /// Whether `broker` has been signalled to stop, and has not started again yet.
    pub(in crate::views::brokers) fn has_turn(&self, broker: BrokerId) -> bool {
        matches!(
            self.of(broker),
            BrokerRestartState::Stopping | BrokerRestartState::Down(_)
        )
    }

    /// Returns the broker that was started last, while the operator waits for the cluster to be in sync. `None` at any
    /// other time.
    pub(in crate::views::brokers) fn waits_after(&self, view: &ClusterView) -> Option<BrokerId> {
        let mut brokers = view.brokers.iter().map(|broker| broker.id);
        let is_waiting = !self.is_done && !brokers.clone().any(|id| self.has_turn(id));
        if !is_waiting {
            return None;
        }
        brokers.rfind(|id| self.of(*id) == BrokerRestartState::Started)
    }

    /// Says how far the rolling restart is, in a sentence that fits a phone.
    pub(super) fn progress(&self, view: &ClusterView) -> String {
        let what = if self.is_upgrade {
            "The upgrade"
        } else {
            "The rolling restart"
        };
        if self.brokers.is_empty() {
            format!("{what} has not begun.")
        } else if self.is_done {
            "Each broker has been restarted.".to_owned()
        } else if self.waits_after(view).is_some() {
            format!("{what} waits until all are in sync.")
        } else {
            format!("{what} is at broker {}.", names(view, |id| self.has_turn(id)))
        }
    }

    /// Describes the rolling restart, for the picture's text description.
    pub(in crate::views::brokers) fn sentence(&self, view: &ClusterView) -> String {
        // `Started` means that the broker has the new version in an upgrade, and otherwise that it was restarted.
        let state = |id| {
            if self.is_upgrade {
                self.version_of(id)
            } else {
                self.of(id)
            }
        };
        let started = names(view, |id| state(id) == BrokerRestartState::Started);
        if started.is_empty() {
            return self.progress(view);
        }
        let done = if self.is_upgrade { "New version" } else { "Restarted" };
        format!("{} {done}: broker {started}.", self.progress(view))
    }
}

/// Lists the ids of the brokers that are meant.
fn names(view: &ClusterView, is_meant: impl Fn(BrokerId) -> bool) -> String {
    let meant = view.brokers.iter().filter(|broker| is_meant(broker.id));
    Vec::from_iter(meant.map(|broker| view.broker_ids.of(broker.id).to_string())).join(", ")
}
