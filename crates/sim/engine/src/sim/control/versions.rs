//! The two parts of an upgrade: restarts with another version, and updates of the feature levels.

use crate::base::{BrokerId, ErrorCode, EventId, Micros, NodeId};
use crate::command::{Fields, ProcessFault};
use crate::server::controller::Controller;
use crate::sim::event_loop::queue::QueuedEvent;
use crate::sim::{Node, ProcessState, World};
use crate::wire::{AdminRequest, Feature, FeatureLevels, FeatureUpdate, KafkaVersion, UpgradeType};

/// The interval at which a restart checks whether the old process has ended.
const EXIT_CHECK_INTERVAL_US: Micros = 250_000;

impl World {
    /// The cluster's finalized feature levels.
    #[must_use]
    pub fn features(&self) -> FeatureLevels {
        self.image().features.unwrap_or_else(|| self.setup.formatted())
    }

    /// The Kafka version of a broker's or a controller's process, or of its last one if it is down. `None` for any
    /// other node.
    #[must_use]
    pub fn version_of(&self, node: NodeId) -> Option<KafkaVersion> {
        match node {
            NodeId::Broker(number) => Some(self.broker(BrokerId(number))?.version()),
            NodeId::Controller(number) => Some(self.controllers().nth(usize::from(number).checked_sub(1)?)?.version()),
            _ => None,
        }
    }

    /// Whether the run began with an old Kafka version or old feature levels, or has a node with an old version now.
    #[must_use]
    pub fn uses_versions(&self) -> bool {
        let newest = KafkaVersion::V4_4;
        self.setup.formatted().of(Feature::Metadata) < newest.metadata_level()
            || self.brokers().any(|broker| broker.version() < newest)
            || self.controllers().any(|controller| controller.version() < newest)
    }

    /// Builds a request to update these feature levels, which includes the current versions of the controllers.
    #[must_use]
    pub fn feature_update(&self, kind: UpgradeType, levels: Vec<(Feature, u8)>) -> FeatureUpdate {
        let controllers = self.controllers().map(Controller::version).collect();
        FeatureUpdate {
            kind,
            levels,
            controllers,
        }
    }

    /// The request of `kafka-features upgrade --release-version`.
    pub(super) fn finalizing(&self, version: KafkaVersion) -> AdminRequest {
        let levels = Feature::ALL.map(|feature| (feature, feature.level_at(version.metadata_level())));
        let levels = levels.into_iter().filter(|(_, level)| *level > 0).collect();
        AdminRequest::UpdateFeatures(self.feature_update(UpgradeType::Upgrade, levels))
    }

    /// Parses fields such as `group.version=0` into an UpdateFeatures request. `kind` is the name of an
    /// [`UpgradeType`].
    pub(super) fn features_in(&self, kind: &str, fields: &Fields) -> Result<AdminRequest, ErrorCode> {
        let kind = UpgradeType::ALL.into_iter().find(|known| known.name() == kind);
        let level = |(name, level): (&str, Option<&str>)| Some((Feature::named(name)?, level?.parse().ok()?));
        let levels: Option<Vec<(Feature, u8)>> = fields.iter().map(level).collect();
        let (Some(kind), Some(levels)) = (kind, levels) else {
            return Err(ErrorCode::InvalidRequest);
        };
        Ok(AdminRequest::UpdateFeatures(self.feature_update(kind, levels)))
    }

    /// Stops the process of a broker or a controller if it runs, and then starts it with that version.
    pub(crate) fn restart_with(&mut self, node: NodeId, version: KafkaVersion, cause: EventId) {
        let Some(process) = self.processes.of(node) else { return };
        // A shutdown takes time, so the queued event calls this function again until the process has ended.
        if process.is_up() {
            self.fault(node, ProcessFault::Stop, cause);
            return self.queue.push(
                self.now + EXIT_CHECK_INTERVAL_US,
                QueuedEvent::Restart { node, version, cause },
            );
        }
        if process.state == ProcessState::Removed {
            return;
        }
        // A broker and a controller can share the process. Both get the version.
        for resident in &process.residents {
            match self.nodes.get(resident.node) {
                Some((Node::Broker(broker), _)) => broker.install(version),
                Some((Node::Controller(controller), _)) => controller.install(version),
                _ => {}
            }
        }
        self.fault(node, ProcessFault::Start, cause);
    }
}
