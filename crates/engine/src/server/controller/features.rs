//! Raises and lowers the levels of features (`FeatureControlManager`).

use super::Controller;
use super::configs::MINIMUM;
use crate::base::{ErrorCode, NodeId};
use crate::node::Ctx;
use crate::trace::Fact;
use crate::wire::metadata_version::{IBP_3_7_IV2, IBP_4_0_IV1, IBP_4_3_IV0, IBP_4_4_IV1, IBP_4_4_IV2};
use crate::wire::{
    ALL_BROKERS, ConfigEntry, Feature, FeatureLevels, FeatureRefusal, FeatureUpdate, KafkaVersion, MetadataRecord,
    UpgradeType,
};

/// The levels of `metadata.version` that change the records of the log, so that there is no way back. Those after 3.7
/// are measured.
const ONE_WAY: [u8; 5] = [IBP_3_7_IV2, IBP_4_0_IV1, IBP_4_3_IV0, IBP_4_4_IV1, IBP_4_4_IV2];

impl Controller {
    /// The finalized levels.
    pub fn features(&self) -> FeatureLevels {
        self.image.features.unwrap_or(self.config.formatted)
    }

    /// The version of its process, or of its last one.
    pub fn version(&self) -> KafkaVersion {
        self.config.version
    }

    /// Replaces the binary. The process must not run.
    pub(crate) fn install(&mut self, version: KafkaVersion) {
        std::sync::Arc::make_mut(&mut self.config).version = version;
    }

    /// Ends the process if its version cannot read its copy of the metadata log. Returns whether it has.
    pub(super) fn ends_as_too_old(&self, ctx: &mut Ctx) -> bool {
        let levels = || {
            let written = self.quorum.entries().iter().rev().find_map(|entry| match entry.record {
                MetadataRecord::FeatureLevels(levels) => Some(levels),
                _ => None,
            });
            written.unwrap_or(self.config.formatted)
        };
        self.version() != KafkaVersion::V4_4 && ctx.ends_as_too_old(self.version(), levels())
    }

    /// The levels of an update that it refuses, in the order in which it checks them. A controller of 3.9 sets the
    /// others. A later one sets none, and names only the first reason.
    pub fn refused_features(&self, update: &FeatureUpdate) -> Vec<(Feature, u8, FeatureRefusal)> {
        let refusal = |feature| {
            let level = update.levels.iter().rfind(|(named, _)| *named == feature)?.1;
            Some((feature, level, self.check_level(update, feature, level).err()?))
        };
        Feature::ALL.into_iter().filter_map(refusal).collect()
    }

    /// `FeatureControlManager.updateFeature`. A broker counts while it is registered, even if it is shut down.
    fn check_level(&self, update: &FeatureUpdate, feature: Feature, level: u8) -> Result<(), FeatureRefusal> {
        let own = (NodeId::Controller(self.number), self.version());
        let brokers = self.image.brokers.iter();
        let brokers = brokers.map(|(broker, state)| (NodeId::from(*broker), state.version));
        let others = (1..).map(NodeId::Controller).zip(update.controllers.iter().copied());
        let mut nodes = [own].into_iter().chain(brokers).chain(others);
        if let Some((node, version)) = nodes.find(|(_, version)| !version.supported(feature).contains(&level)) {
            return Err(FeatureRefusal::Unsupported(node, version));
        }
        let now = self.features().seen_by(self.version(), feature);
        let is_upgrade = update.kind == UpgradeType::Upgrade;
        if level < now && is_upgrade {
            return Err(FeatureRefusal::IsLower);
        }
        if level > now && !is_upgrade {
            return Err(FeatureRefusal::IsHigher);
        }
        if feature == Feature::Kraft && level < now && self.version() != KafkaVersion::V3_9 {
            return Err(FeatureRefusal::IsFinal);
        }
        if feature == Feature::Metadata && ONE_WAY.iter().any(|step| level < *step && *step <= now) {
            return Err(FeatureRefusal::LosesMetadata(now));
        }
        // The same update may raise `metadata.version`.
        let metadata = update.levels.iter().rfind(|(named, _)| *named == Feature::Metadata);
        let metadata = metadata.map_or(self.features().of(Feature::Metadata), |(_, level)| *level);
        match feature.needs(level) {
            Some(needed) if metadata < needed => Err(FeatureRefusal::Needs(needed)),
            _ => Ok(()),
        }
    }

    /// Sets the levels, in one record.
    ///
    /// # Errors
    /// `INVALID_UPDATE_VERSION` if it refuses one: see [`Controller::refused_features`].
    pub(super) fn update_features(&mut self, update: &FeatureUpdate, ctx: &mut Ctx) -> Result<(), ErrorCode> {
        let (refused, before) = (self.refused_features(update), self.features());
        let mut levels = before;
        for &(feature, level) in &update.levels {
            let is_alone = self.version() == KafkaVersion::V3_9;
            if refused.iter().all(|(other, ..)| is_alone && *other != feature) {
                levels.set(self.version(), feature, level);
            }
        }
        if let ([(Feature::EligibleLeaders, level)], []) = (&update.levels[..], &refused[..]) {
            ctx.record_as_cause(Fact::EligibleLeadersChanged { on: *level > 0 });
        } else if levels == before {
            return refused.first().map_or(Ok(()), |_| Err(ErrorCode::InvalidUpdateVersion));
        }
        let cause = ctx.cause();
        for feature in Feature::ALL
            .into_iter()
            .filter(|one| levels.of(*one) != before.of(*one))
        {
            if update.levels.len() > 1 || feature != Feature::EligibleLeaders {
                let (feature, level) = (feature.name(), levels.of(feature));
                ctx.record(Fact::FeatureChanged { feature, level });
            }
        }
        if levels.has(Feature::EligibleLeaders) && !before.has(Feature::EligibleLeaders) {
            self.take_over_minimum(ctx);
        }
        self.write(MetadataRecord::FeatureLevels(levels), cause);
        refused.first().map_or(Ok(()), |_| Err(ErrorCode::InvalidUpdateVersion))
    }

    /// With eligible leader replicas, `min.insync.replicas` is no longer a setting of a broker. The controller deletes
    /// the values of single brokers. If the cluster has none, it writes that of its own file, which beats the files of
    /// the brokers (`ConfigurationControlManager.maybeGenerateElrSafetyRecords`).
    fn take_over_minimum(&mut self, ctx: &mut Ctx) {
        let of_brokers = self.image.configs.all().iter().filter(|entry| {
            *entry.name == *MINIMUM && entry.resource.starts_with(ALL_BROKERS) && *entry.resource != *ALL_BROKERS
        });
        let mut changes: Vec<_> = of_brokers.map(|entry| (entry.resource.clone(), None)).collect();
        if self.image.configs.min_insync_replicas().is_none() && !self.config.formatted.bootstraps_min_isr() {
            let minimum = self.config.own_min_insync_replicas;
            ctx.record(Fact::MinimumTakenOver { minimum });
            changes.push((ALL_BROKERS.into(), Some(minimum.to_string().into())));
        }
        for (resource, value) in changes {
            let name = MINIMUM.into();
            self.write(
                MetadataRecord::Config(ConfigEntry { resource, name, value }),
                ctx.cause(),
            );
        }
    }
}
