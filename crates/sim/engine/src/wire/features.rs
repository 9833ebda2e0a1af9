//! The versions of Kafka that a node can have, and the feature levels of a cluster (KIP-584, KIP-778, KIP-1022).
//!
//! The numbers are those of `kafka-features` of Kafka 4.4.0: see `tests/conformance/recorded/upgrades.json`.

use partitura_format::table;
use serde::{Deserialize, Serialize};
use std::ops::RangeInclusive;

table! {
    /// The Kafka version of the binary that a broker or a controller runs.
    #[derive(PartialOrd, Ord, Hash, Default, Serialize, Deserialize)]
    #[allow(missing_docs)]
    pub enum KafkaVersion {
        V3_9 = "3.9",
        V4_0 = "4.0",
        #[default]
        V4_4 = "4.4",
    }
}

table! {
    /// A versioned cluster feature, such as `metadata.version`. The variants are in the order in which Kafka's
    /// controller checks an update, which is that of a `HashMap`.
    #[derive(PartialOrd, Ord, Hash, Serialize, Deserialize)]
    pub enum Feature {
        /// `group.protocol=consumer` (KIP-848).
        Group = "group.version",
        /// Dynamic quorums, whose voters can change (KIP-853). The simulated quorum stays static.
        Kraft = "kraft.version",
        /// The format of the records in the metadata log.
        Metadata = "metadata.version",
        /// Share groups (KIP-932).
        Share = "share.version",
        /// `group.protocol=streams` (KIP-1071).
        Streams = "streams.version",
        /// From level 2 on, each transaction has its own epoch (KIP-890).
        Transaction = "transaction.version",
        /// Eligible leader replicas (KIP-966).
        EligibleLeaders = "eligible.leader.replicas.version",
    }
}

/// The names of the levels of `metadata.version`, from [`OLDEST_METADATA`] on. The last one is not released.
pub const METADATA_VERSIONS: &str = "3.3-IV3, 3.4-IV0, 3.5-IV0, 3.5-IV1, 3.5-IV2, 3.6-IV0, 3.6-IV1, 3.6-IV2, 3.7-IV0, \
    3.7-IV1, 3.7-IV2, 3.7-IV3, 3.7-IV4, 3.8-IV0, 3.9-IV0, 4.0-IV0, 4.0-IV1, 4.0-IV2, 4.0-IV3, 4.1-IV0, 4.1-IV1, \
    4.2-IV0, 4.2-IV1, 4.3-IV0, 4.4-IV0, 4.4-IV1, 4.4-IV2, 4.5-IV0";
const OLDEST_METADATA: u8 = 7;

/// Levels of `metadata.version`, named as in Kafka's `MetadataVersion`.
pub(crate) mod metadata_version {
    pub(crate) const IBP_3_7_IV2: u8 = 17;
    pub(crate) const IBP_3_9_IV0: u8 = 21;
    pub(crate) const IBP_4_0_IV0: u8 = 22;
    pub(crate) const IBP_4_0_IV1: u8 = 23;
    pub(crate) const IBP_4_0_IV2: u8 = 24;
    pub(crate) const IBP_4_0_IV3: u8 = 25;
    pub(crate) const IBP_4_1_IV0: u8 = 26;
    pub(crate) const IBP_4_2_IV0: u8 = 28;
    pub(crate) const IBP_4_2_IV1: u8 = 29;
    pub(crate) const IBP_4_3_IV0: u8 = 30;
    pub(crate) const IBP_4_4_IV0: u8 = 31;
    pub(crate) const IBP_4_4_IV1: u8 = 32;
    pub(crate) const IBP_4_4_IV2: u8 = 33;
}

/// A topic config that Kafka 3.9 supports, and later versions silently ignore.
pub(crate) const REMOVED_TIMESTAMP_LIMIT: &str = "message.timestamp.difference.max.ms";

/// Returns the name of a level of `metadata.version`, such as `4.0-IV3`, or `None` for an unknown level.
pub fn metadata_name(level: u8) -> Option<&'static str> {
    let index = level.checked_sub(OLDEST_METADATA)?;
    METADATA_VERSIONS.split(", ").nth(index.into())
}

/// Returns the level of `metadata.version` for a name such as `4.0-IV1`, or the last level of a release such as `4.0`.
/// `None` for an unknown name.
pub fn metadata_level(name: &str) -> Option<u8> {
    let newest = KafkaVersion::V4_4.metadata_level();
    // The level after the newest is not released, so only its full name selects it.
    (OLDEST_METADATA..=newest + 1).rev().find(|level| {
        let is_released = *level <= newest;
        metadata_name(*level).is_some_and(|own| own == name || (is_released && release_of(own) == name))
    })
}

/// Returns the release in the name of a level of `metadata.version`: `4.0` for `4.0-IV3`.
fn release_of(name: &str) -> &str {
    &name[..3]
}

impl Feature {
    /// The feature with that name.
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|feature| feature.name() == name)
    }

    /// Returns this feature's default level at the `metadata.version` level `metadata`
    /// (`kafka-features version-mapping`).
    pub const fn level_at(self, metadata: u8) -> u8 {
        match (self, metadata) {
            (Self::Metadata, _) => metadata,
            (Self::Transaction, metadata_version::IBP_4_0_IV2..) | (Self::Share, metadata_version::IBP_4_4_IV0..) => 2,
            (Self::Kraft, metadata_version::IBP_3_9_IV0..)
            | (Self::Group, metadata_version::IBP_4_0_IV0..)
            | (Self::EligibleLeaders, metadata_version::IBP_4_1_IV0..)
            | (Self::Share, metadata_version::IBP_4_2_IV0..)
            | (Self::Streams, metadata_version::IBP_4_2_IV1..) => 1,
            _ => 0,
        }
    }

    /// Returns the minimum level of `metadata.version` that `level` of this feature depends on, if any
    /// (`kafka-features feature-dependencies`).
    pub fn required_metadata_level(self, level: u8) -> Option<u8> {
        if self == Self::EligibleLeaders && level > 0 {
            Some(metadata_version::IBP_4_0_IV1)
        } else {
            None
        }
    }
}

impl KafkaVersion {
    /// The highest level of `metadata.version` that this Kafka version supports.
    pub const fn metadata_level(self) -> u8 {
        match self {
            Self::V3_9 => metadata_version::IBP_3_9_IV0,
            Self::V4_0 => metadata_version::IBP_4_0_IV3,
            Self::V4_4 => metadata_version::IBP_4_4_IV2,
        }
    }

    /// Returns the levels of `feature` that this Kafka version supports; `0..=0` if it lacks the feature.
    pub fn supported(self, feature: Feature) -> RangeInclusive<u8> {
        match (feature, self) {
            (Feature::Metadata, Self::V3_9) => 1..=self.metadata_level(),
            (Feature::Metadata, _) => OLDEST_METADATA..=self.metadata_level(),
            // Kafka 4.0 supports the feature, but does not enable it by default.
            (Feature::EligibleLeaders, Self::V4_0) => 0..=1,
            _ => 0..=feature.level_at(self.metadata_level()),
        }
    }

    /// Whether a node with this Kafka version can read the metadata log of a cluster with these feature levels.
    pub fn can_run(self, levels: FeatureLevels) -> bool {
        let knows = |feature: &Feature| self.supported(*feature).contains(&levels.of(*feature));
        self == Self::V4_4 || Feature::ALL.iter().all(knows)
    }
}

/// The finalized level of each feature.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct FeatureLevels {
    levels: [u8; Feature::ALL.len()],
    /// The `kraft.version` that a Kafka 3.9 controller has written to the metadata log. Only 3.9 nodes read it from
    /// there.
    kraft_of_3_9: u8,
}

impl Default for FeatureLevels {
    fn default() -> Self {
        Self::formatted(KafkaVersion::V4_4.metadata_level())
    }
}

impl FeatureLevels {
    /// The feature levels of a new cluster with a static quorum, at a level of `metadata.version` (`kafka-storage
    /// format`).
    pub fn formatted(metadata: u8) -> Self {
        let mut levels = Feature::ALL.map(|feature| feature.level_at(metadata));
        levels[Feature::Kraft as usize] = 0;
        Self {
            levels,
            kraft_of_3_9: 0,
        }
    }

    /// The level of a feature; 0 if it is off.
    pub fn of(self, feature: Feature) -> u8 {
        self.levels[feature as usize]
    }

    /// Whether a feature is on.
    pub fn has(self, feature: Feature) -> bool {
        self.of(feature) > 0
    }

    /// Returns the level of `feature` as a node with Kafka `version` reports it.
    pub fn seen_by(self, version: KafkaVersion, feature: Feature) -> u8 {
        match (version, feature) {
            (KafkaVersion::V3_9, Feature::Kraft) => self.kraft_of_3_9,
            _ => self.of(feature),
        }
    }

    /// Sets the level of `feature`, as a controller with Kafka `version` does.
    pub(crate) fn set(&mut self, version: KafkaVersion, feature: Feature, level: u8) {
        match (version, feature) {
            (KafkaVersion::V3_9, Feature::Kraft) => self.kraft_of_3_9 = level,
            _ => self.levels[feature as usize] = level,
        }
    }

    /// Returns these levels, with `feature` lowered to `level` if it is higher.
    #[must_use]
    pub(crate) fn at_most(mut self, feature: Feature, level: u8) -> Self {
        self.levels[feature as usize] = self.of(feature).min(level);
        self
    }

    /// Whether this `metadata.version` enables ELR (KIP-966), so that a new cluster starts with a cluster-wide
    /// `min.insync.replicas`.
    pub fn bootstraps_min_isr(self) -> bool {
        Feature::EligibleLeaders.level_at(self.of(Feature::Metadata)) > 0
    }

    /// The release that `metadata.version` belongs to, such as `3.9`.
    pub fn release(self) -> &'static str {
        metadata_name(self.of(Feature::Metadata)).map_or("3.2", release_of)
    }
}

table! {
    /// The direction in which an update may change feature levels (`FeatureUpdate.UpgradeType`).
    #[derive(Serialize, Deserialize)]
    pub enum UpgradeType {
        /// Levels may only be raised.
        Upgrade = "upgrade",
        /// Levels may only be lowered, and only if no metadata is lost.
        Downgrade = "downgrade",
        /// Levels may only be lowered. Kafka still refuses a downgrade that loses metadata.
        UnsafeDowngrade = "unsafe-downgrade",
    }
}

/// An UpdateFeatures request: changes the finalized feature levels of the cluster.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct FeatureUpdate {
    /// Whether the update is an upgrade or a downgrade.
    pub kind: UpgradeType,
    /// The new levels.
    pub levels: Vec<(Feature, u8)>,
    /// The Kafka version of each controller. In Kafka, the controllers register it with the active one (KIP-919).
    pub controllers: Vec<KafkaVersion>,
}

/// The reason why the controller refuses to change a feature level.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FeatureRefusal {
    /// This controller or registered broker runs a Kafka version that does not support the level.
    Unsupported(crate::base::NodeId, KafkaVersion),
    /// An upgrade requests a level below the current one.
    IsLower,
    /// A downgrade requests a level above the current one.
    IsHigher,
    /// `kraft.version` cannot be lowered.
    IsFinal,
    /// The requested level depends on this level of `metadata.version`.
    Needs(u8),
    /// A downgrade from this level of `metadata.version` would lose metadata.
    LosesMetadata(u8),
}
