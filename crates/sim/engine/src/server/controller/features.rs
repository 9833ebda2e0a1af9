//! Upgrades and downgrades feature levels (`FeatureControlManager`).

use super::Controller;
use super::configs::MIN_INSYNC_REPLICAS;
use crate::base::{ErrorCode, NodeId};
use crate::node::Ctx;
use crate::trace::Fact;
use crate::wire::metadata_version::{IBP_3_7_IV2, IBP_4_0_IV1, IBP_4_3_IV0, IBP_4_4_IV1, IBP_4_4_IV2};
use crate::wire::{
    ALL_BROKERS, ConfigEntry, Feature, FeatureLevels, FeatureRefusal, FeatureUpdate, KafkaVersion, MetadataRecord,
    UpgradeType,
};

/// The levels of `metadata.version` that change the metadata records, and so cannot be downgraded past. Those after 3.7
/// were determined by measurement.
const ONE_WAY: [u8; 5] = [IBP_3_7_IV2, IBP_4_0_IV1, IBP_4_3_IV0, IBP_4_4_IV1, IBP_4_4_IV2];

impl Controller {
    /// The finalized feature levels.
    pub fn features(&self) -> FeatureLevels {
        self.image.features.unwrap_or(self.config.formatted)
    }

    /// The Kafka version that the controller runs, or last ran.
    pub fn version(&self) -> KafkaVersion {
        self.config.version
    }

    /// Replaces the controller's binary with another version. The controller must be stopped.
    pub(crate) fn install(&mut self, version: KafkaVersion) {
        std::sync::Arc::make_mut(&mut self.config).version = version;
    }

    /// Exits the process if its Kafka version is too old for the feature levels in its metadata log. Returns whether it
    /// exited.
    pub(super) fn ends_as_too_old(&self, ctx: &mut Ctx) -> bool {
        let levels = || {
            let written = self.quorum.entries().iter().rev().find_map(|entry| match entry.record {
                MetadataRecord::FeatureLevels(levels) => Some(levels),
                _ => None,
            });
            written.unwrap_or(self.config.formatted)
        };
        self.version() != KafkaVersion::V4_4 && ctx.crash_if_too_old(self.version(), levels())
    }

    /// Returns the feature levels of an update that the controller refuses, with the reasons, in the order of checking.
    /// A 3.9 controller still applies the other levels. A later version applies none, and reports only the first
    /// reason.
    pub fn refused_features(&self, update: &FeatureUpdate) -> Vec<(Feature, u8, FeatureRefusal)> {
        let refusal = |feature| {
            let level = update.levels.iter().rfind(|(named, _)| *named == feature)?.1;
            Some((feature, level, self.check_level(update, feature, level).err()?))
        };
        Feature::ALL.into_iter().filter_map(refusal).collect()
    }

    /// Checks whether a feature may be set to `level` (`FeatureControlManager.updateFeature`). Every registered broker
    /// must support the level, even one that is shut down.
    fn check_level(&self, update: &FeatureUpdate, feature: Feature, level: u8) -> Result<(), FeatureRefusal> {
        // Find a node that does not support the level. `update.controllers` has the version of each controller, and
        // they are numbered from 1.
        let own = (NodeId::Controller(self.number), self.version());
        let brokers = self.image.brokers.iter();
        let brokers = brokers.map(|(broker, state)| (NodeId::from(*broker), state.version));
        let controllers = (1..).map(NodeId::Controller).zip(update.controllers.iter().copied());
        let mut nodes = [own].into_iter().chain(brokers).chain(controllers);
        if let Some((node, version)) = nodes.find(|(_, version)| !version.supported(feature).contains(&level)) {
            return Err(FeatureRefusal::Unsupported(node, version));
        }

        // Only `kraft.version` depends on who looks: Kafka 3.9 reads it from the metadata log, and later versions do not.
        let current = self.features().seen_by(self.version(), feature);
        let is_upgrade = update.kind == UpgradeType::Upgrade;
        if level < current && is_upgrade {
            return Err(FeatureRefusal::IsLower);
        }
        if level > current && !is_upgrade {
            return Err(FeatureRefusal::IsHigher);
        }
        // Only Kafka 3.9 lets `kraft.version` be lowered.
        if feature == Feature::Kraft && level < current && self.version() != KafkaVersion::V3_9 {
            return Err(FeatureRefusal::IsFinal);
        }
        // A downgrade must not pass a level that has changed the format of the metadata records.
        if feature == Feature::Metadata && ONE_WAY.iter().any(|step| level < *step && *step <= current) {
            return Err(FeatureRefusal::LosesMetadata(current));
        }

        // A level can require a minimum `metadata.version`, which the same update may raise. If the update names a
        // feature twice, the last level counts.
        let metadata = update.levels.iter().rfind(|(named, _)| *named == Feature::Metadata);
        let metadata = metadata.map_or(self.features().of(Feature::Metadata), |(_, level)| *level);
        match feature.required_metadata_level(level) {
            Some(needed) if metadata < needed => Err(FeatureRefusal::Needs(needed)),
            _ => Ok(()),
        }
    }

    /// Sets the feature levels of an update, in one metadata record.
    ///
    /// # Errors
    /// `INVALID_UPDATE_VERSION` if a level is refused: see [`Controller::refused_features`].
    pub(super) fn update_features(&mut self, update: &FeatureUpdate, ctx: &mut Ctx) -> Result<(), ErrorCode> {
        let refused = self.refused_features(update);
        let result = if refused.is_empty() {
            Ok(())
        } else {
            Err(ErrorCode::InvalidUpdateVersion)
        };

        // Kafka 3.9 applies each feature by itself. Later versions apply all or none.
        let applies_one_by_one = self.version() == KafkaVersion::V3_9;
        let before = self.features();
        let mut levels = before;
        for &(feature, level) in &update.levels {
            let is_refused = refused.iter().any(|(other, ..)| *other == feature);
            if refused.is_empty() || (applies_one_by_one && !is_refused) {
                levels.set(self.version(), feature, level);
            }
        }

        // Record the changes in the trace. An update of ELR alone has an event of its own, which is recorded and
        // written even if the level stays the same. Any other update that changes nothing ends here.
        if refused.is_empty()
            && let [(Feature::EligibleLeaders, level)] = &update.levels[..]
        {
            ctx.record_as_cause(Fact::EligibleLeadersChanged { on: *level > 0 });
        } else if levels == before {
            return result;
        }
        let cause = ctx.cause();
        for feature in Feature::ALL {
            let level = levels.of(feature);
            let has_own_event = update.levels.len() <= 1 && feature == Feature::EligibleLeaders;
            if level != before.of(feature) && !has_own_event {
                let feature = feature.name();
                ctx.record(Fact::FeatureChanged { feature, level });
            }
        }

        // ELR needs `min.insync.replicas` as a cluster-level config.
        if levels.has(Feature::EligibleLeaders) && !before.has(Feature::EligibleLeaders) {
            self.take_over_minimum(ctx);
        }
        self.write(MetadataRecord::FeatureLevels(levels), cause);
        result
    }

    /// Makes `min.insync.replicas` a cluster-level config, as eligible leader replicas require. Deletes the per-broker
    /// values. If there is no cluster-level value, writes the one from the controller's own config file, which
    /// overrides the brokers' files (`ConfigurationControlManager.maybeGenerateElrSafetyRecords`).
    fn take_over_minimum(&mut self, ctx: &mut Ctx) {
        // `ALL_BROKERS` is `brokers/`, and the resource of a single broker has its id after that.
        let of_brokers = self.image.configs.all().iter().filter(|entry| {
            *entry.name == *MIN_INSYNC_REPLICAS
                && entry.resource.starts_with(ALL_BROKERS)
                && *entry.resource != *ALL_BROKERS
        });
        // Each change is a resource and its new value. `None` deletes the config.
        let mut changes: Vec<_> = of_brokers.map(|entry| (entry.resource.clone(), None)).collect();
        // A cluster that was formatted with ELR has had a cluster-level value from the start, even without an entry.
        if self.image.configs.min_insync_replicas().is_none() && !self.config.formatted.bootstraps_min_isr() {
            let minimum = self.config.own_min_insync_replicas;
            ctx.record(Fact::MinimumTakenOver { minimum });
            changes.push((ALL_BROKERS.into(), Some(minimum.to_string().into())));
        }
        for (resource, value) in changes {
            let name = MIN_INSYNC_REPLICAS.into();
            self.write(
                MetadataRecord::Config(ConfigEntry { resource, name, value }),
                ctx.cause(),
            );
        }
    }
}
