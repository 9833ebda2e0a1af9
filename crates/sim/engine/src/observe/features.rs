//! The error messages with which a controller rejects a feature update (`FeatureControlManager`).

use crate::base::ShortMap;
use crate::base::{BrokerId, NodeId};
use crate::sim::World;
use crate::wire::{Feature, FeatureRefusal, KafkaVersion, UpgradeType};

impl World {
    /// Returns the error message for each feature whose update would be rejected, or `None` without an active
    /// controller. `wanted` maps feature names to levels. From Kafka 4.0 on, one rejection fails all features.
    #[must_use]
    pub fn refused_features(
        &self,
        kind: UpgradeType,
        wanted: &ShortMap<String, u8>,
    ) -> Option<ShortMap<String, String>> {
        let controller = self.quorum_leader()?;
        let known = wanted
            .iter()
            .filter_map(|(name, level)| Some((Feature::named(name)?, *level)));
        let refused = controller.refused_features(&self.feature_update(kind, known.collect()));

        // The controller itself rejects a feature that it does not know, unless the level is 0, which means off.
        let local = NodeId::Controller(controller.number());
        let unknown = wanted
            .iter()
            .filter(|(name, level)| Feature::named(name).is_none() && **level > 0);
        let unknown = unknown.map(|(name, level)| {
            (
                &**name,
                *level,
                FeatureRefusal::Unsupported(local, controller.version()),
            )
        });

        let refused = refused
            .into_iter()
            .map(|(feature, level, why)| (feature.name(), level, why));
        let mut reasons = refused
            .chain(unknown)
            .map(|(name, level, why)| (name.to_owned(), self.feature_message(kind, (name, level), why)));

        if controller.version() == KafkaVersion::V3_9 {
            return Some(reasons.collect());
        }
        let Some((_, first)) = reasons.next() else {
            return Some(ShortMap::new());
        };
        let all = format!("The update failed for all features since the following feature had an error: {first}");
        Some(wanted.keys().map(|name| (name.clone(), all.clone())).collect())
    }

    /// Returns the controller's message for rejecting the update of the feature `name` to `level`.
    fn feature_message(&self, kind: UpgradeType, (name, level): (&str, u8), why: FeatureRefusal) -> String {
        let reason = match why {
            FeatureRefusal::Unsupported(node, version) => {
                let who = match node {
                    NodeId::Broker(number) => format!("Broker {}", self.setup().broker_ids.of(BrokerId(number))),
                    _ if self.active_controller() == Some(node.number()) => {
                        format!("Local controller {}", self.setup().controller_id(node.number()))
                    }
                    _ => format!("Controller {}", self.setup().controller_id(node.number())),
                };
                match Feature::named(name).map(|feature| version.supported(feature).into_inner()) {
                    Some((min, max @ 1..)) => format!("{who} only supports versions {min}-{max}"),
                    _ => format!("{who} does not support this feature."),
                }
            }
            FeatureRefusal::IsLower => {
                "Can't downgrade the version of this feature without setting the upgrade type to \
                                    either safe or unsafe downgrade."
                    .to_owned()
            }
            FeatureRefusal::IsHigher => "Can't downgrade to a newer version.".to_owned(),
            FeatureRefusal::IsFinal => "Can't downgrade the version of this feature.".to_owned(),
            FeatureRefusal::Needs(needed) => {
                format!("{name} could not be set to {level} because it depends on metadata.version level {needed}")
            }
            FeatureRefusal::LosesMetadata(current) => {
                let reason = match kind {
                    UpgradeType::UnsafeDowngrade => "Unsafe metadata downgrade is not supported in this version.",
                    _ => "Refusing to perform the requested downgrade because it might delete metadata information.",
                };
                return format!("Unsupported metadata.version downgrade from {current} to {level}. {reason}");
            }
        };
        format!("Invalid update version {level} for feature {name}. {reason}")
    }
}
