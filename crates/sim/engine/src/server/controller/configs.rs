//! Changes dynamic configs (`ConfigurationControlManager`).

use super::Controller;
use crate::base::{ErrorCode, TopicId};
use crate::log::LogConfig;
use crate::node::Ctx;
use crate::trace::Fact;
use crate::wire::{ALL_BROKERS, ConfigEntry, KafkaVersion, MetadataRecord, REMOVED_TIMESTAMP_LIMIT, check_configs};

pub(super) const MIN_INSYNC_REPLICAS: &str = "min.insync.replicas";

impl Controller {
    /// Sets and deletes configs of one resource atomically (`incrementalAlterConfigs`).
    ///
    /// # Errors
    /// `UNKNOWN_TOPIC_OR_PARTITION`, the errors of [`check_configs`], or `POLICY_VIOLATION` if there would be more than
    /// [`DynamicConfigs::MAX`](crate::wire::DynamicConfigs::MAX) configs.
    pub(super) fn alter_dynamic_configs(&mut self, entries: &[ConfigEntry], ctx: &mut Ctx) -> Result<(), ErrorCode> {
        // Only Kafka 3.9 supports this config, so there it bypasses the checks of the later versions.
        let is_of_3_9 =
            |entry: &&ConfigEntry| self.version() == KafkaVersion::V3_9 && *entry.name == *REMOVED_TIMESTAMP_LIMIT;
        let (unchecked, to_check): (Vec<&ConfigEntry>, Vec<&ConfigEntry>) = entries.iter().partition(is_of_3_9);
        let mut entries = check_configs(&Vec::from_iter(to_check.into_iter().cloned()))?;
        entries.extend(unchecked.into_iter().cloned());
        let entries = &entries;
        let Some(first) = entries.first() else { return Ok(()) };
        if !self.image.configs.has_capacity_for(entries) {
            return Err(ErrorCode::PolicyViolation);
        }

        // All entries have the same resource: `topics/NAME`, one broker, or `ALL_BROKERS` for the defaults of the
        // cluster.
        let mut affected_topics = Vec::new();
        if let Some(name) = first.resource.strip_prefix("topics/") {
            let topic = self.topic_named(name)?;
            self.configure_topic(topic, entries, ctx)?;
            affected_topics.push(topic);
        } else if *first.resource == *ALL_BROKERS {
            affected_topics.extend(self.image.topics.keys());
        }
        for entry in entries {
            self.write(MetadataRecord::Config(entry.clone()), ctx.cause());
        }

        // A change of `min.insync.replicas` empties the ELR: replicas that left the ISR under the old minimum may lack
        // committed records (KIP-966).
        if entries.iter().any(|entry| *entry.name == *MIN_INSYNC_REPLICAS) {
            for topic in affected_topics {
                self.clear_eligible(topic, ctx);
            }
        }
        Ok(())
    }

    /// Parses a topic's config entries into the typed settings that the simulation uses, and writes those to the
    /// metadata log.
    fn configure_topic(&mut self, topic: TopicId, entries: &[ConfigEntry], ctx: &mut Ctx) -> Result<(), ErrorCode> {
        let state = self
            .image
            .topics
            .get(&topic)
            .ok_or(ErrorCode::UnknownTopicOrPartition)?;
        let mut unclean = state.unclean;
        let mut min_insync_replicas = state.min_insync_replicas;
        let mut log: LogConfig = state.log.as_deref().cloned().unwrap_or_default();
        let was_tiered = log.is_tiered;
        for entry in entries {
            match &*entry.name {
                MIN_INSYNC_REPLICAS => min_insync_replicas = replica_count(entry),
                "unclean.leader.election.enable" => unclean = entry.value.as_deref().map(|value| value == "true"),
                name => log.set_text(name, entry.value.as_deref()),
            }
        }
        if log.has_conflicting_lags() || log.check_tiers(was_tiered, self.config.has_remote_store).is_err() {
            return Err(ErrorCode::InvalidConfig);
        }

        let cause = ctx.record_as_cause(Fact::TopicConfigured { topic });
        let elections = MetadataRecord::TopicConfig {
            topic,
            unclean,
            min_insync_replicas,
        };
        self.write(elections, cause);
        let config = log.into();
        self.write(MetadataRecord::LogConfig { topic, config }, cause);
        Ok(())
    }
}

/// Parses a config value as a replica count. Returns `None` if it is missing or not a positive number.
fn replica_count(entry: &ConfigEntry) -> Option<u8> {
    let number: u64 = entry.value.as_deref()?.parse().ok().filter(|number| *number > 0)?;
    Some(u8::try_from(number).unwrap_or(u8::MAX))
}
