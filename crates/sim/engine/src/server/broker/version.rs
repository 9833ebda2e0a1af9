//! The version of a broker's binary: the feature levels that it can run with, and the defaults that come with it.

use super::Broker;
use crate::log::{LogConfig, MaxMillis};
use crate::wire::{FeatureLevels, KafkaVersion, REMOVED_TIMESTAMP_LIMIT};
use std::sync::Arc;

impl Broker {
    /// The Kafka version that the broker runs, or last ran.
    pub fn version(&self) -> KafkaVersion {
        self.config.version
    }

    /// Replaces the broker's binary with another version. The broker must be stopped.
    pub(crate) fn install(&mut self, version: KafkaVersion) {
        Arc::make_mut(&mut self.config).version = version;
    }

    /// The finalized feature levels in the broker's replica of the metadata log, which survives a restart.
    pub fn features(&self) -> FeatureLevels {
        self.features.unwrap_or(self.config.groups.formatted)
    }

    /// Returns a topic's log config with the defaults of the broker's version. By default 3.9 accepts any future
    /// timestamp, and it honours a timestamp limit for both directions that 4.0 removed (KIP-937, KIP-1030).
    pub(super) fn with_own_defaults(&self, mut config: Arc<LogConfig>, topic: &str) -> Arc<LogConfig> {
        if self.version() == KafkaVersion::V3_9 {
            let topic_config = |name| self.image.configs.get(&format!("topics/{topic}"), name);
            let difference_max_us =
                topic_config(REMOVED_TIMESTAMP_LIMIT).and_then(|ms| ms.parse::<u64>().ok()?.checked_mul(1_000));
            let config = Arc::make_mut(&mut config);
            // The limit for both directions applies only where no limit for one direction is set. For the future it
            // replaces the default of later versions even if it is `None`, which means no limit.
            if config.timestamp_after_max == LogConfig::default().timestamp_after_max
                && topic_config("message.timestamp.after.max.ms").is_none()
            {
                config.timestamp_after_max = MaxMillis(difference_max_us);
            }
            config.timestamp_before_max = MaxMillis(config.timestamp_before_max.0.or(difference_max_us));
        }
        config
    }
}
