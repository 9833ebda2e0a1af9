//! The value of each config, and where it comes from (`ConfigHelper.describeConfigs`).

use crate::log::LogConfig;
use crate::setup::{Setting, Setup};
use crate::wire::{ALL_BROKERS, ConfigDefinition, MetadataImage};

const DEFAULT: &str = "DEFAULT_CONFIG";

/// A config as DescribeConfigs shows it.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct DescribedConfig {
    /// The config's name in Kafka.
    pub name: String,
    /// The effective value; `"null"` for a broker config without one.
    pub value: String,
    /// The source, name and value of each synonym, in order of precedence.
    pub synonyms: Vec<(&'static str, String, String)>,
}

impl DescribedConfig {
    /// Whether the value is Kafka's default.
    pub fn is_default(&self) -> bool {
        self.source() == DEFAULT
    }

    /// The name of the value's `ConfigSource`, such as `DYNAMIC_TOPIC_CONFIG`.
    pub fn source(&self) -> &'static str {
        self.synonyms.first().map_or(DEFAULT, |(source, ..)| source)
    }

    fn new(name: &str, default: &str, synonyms: Vec<(&'static str, String, String)>) -> Self {
        let value = synonyms.first().map_or(default, |(_, _, value)| value).to_owned();
        let name = name.to_owned();
        Self { name, value, synonyms }
    }
}

/// The sources from which a broker resolves config values.
#[derive(Debug, Clone, Copy)]
pub struct ConfigSources<'a> {
    /// The broker's metadata, with the dynamic configs.
    pub image: &'a MetadataImage,
    /// The run's setup, which plays the part of the broker's static config file.
    pub setup: &'a Setup,
}

impl ConfigSources<'_> {
    /// Returns the broker-level synonyms of a config as `(source, name, value)`, in order of precedence. `broker` is
    /// the id of the responding broker, or empty to leave out per-broker values.
    fn of_brokers(self, definition: &ConfigDefinition, broker: &str) -> Vec<(&'static str, String, String)> {
        let name = definition.synonym();
        let configs = &self.image.configs;
        let setup = self.setup;
        let mut of_cluster = configs.get(ALL_BROKERS, &name).map(str::to_owned);
        let mut static_value = None;
        let sharing = &setup.broker.sharing;
        // The run's setup plays the part of the broker's static config file.
        match &*name {
            // With ELR, the controller writes its static value as the cluster-wide default (KIP-966).
            "min.insync.replicas" if setup.formatted().bootstraps_min_isr() => {
                of_cluster = of_cluster.or(Some(setup.broker.min_insync_replicas.to_string()));
            }
            "min.insync.replicas" => static_value = Some(setup.broker.min_insync_replicas.to_string()),
            "unclean.leader.election.enable" => {
                static_value = Some(setup.controller.unclean_leader_election.to_string());
            }
            "message.max.bytes" => static_value = Some(setup.broker.message_max_bytes.to_string()),
            "remote.fetch.max.wait.ms" | "follower.fetch.last.tiered.offset.enable" => {
                static_value = Setting::find(&name).map(|setting| setting.read(setup));
            }
            "group.share.delivery.count.limit" => static_value = Some(sharing.delivery_count_limit.to_string()),
            "group.share.record.lock.duration.ms" => {
                static_value = Some((sharing.record_lock_duration_us / 1_000).to_string());
            }
            _ => {}
        }

        let of_broker = if broker.is_empty() {
            None
        } else {
            configs.get(&format!("brokers/{broker}"), &name).map(str::to_owned)
        };
        let sources = [
            ("DYNAMIC_BROKER_CONFIG", of_broker),
            ("DYNAMIC_DEFAULT_BROKER_CONFIG", of_cluster),
            (
                "STATIC_BROKER_CONFIG",
                // The setup has a value for every setting, so only one that differs from the default counts as set.
                static_value.filter(|value| value != definition.default),
            ),
            (
                DEFAULT,
                definition.has_broker_default().then(|| definition.default.to_owned()),
            ),
        ];
        sources
            .into_iter()
            .filter_map(|(source, value)| Some((source, name.clone(), value?)))
            .collect()
    }

    /// Returns the topic-level override of a config, if any. It is kept as a typed value, which the simulation uses,
    /// and perhaps as the text that a client has sent. Scenarios and the UI set only the typed value.
    fn own_value(self, topic: &str, name: &str) -> Option<String> {
        let (_, state) = self.image.topic(topic)?;
        let text = self.image.configs.get(&format!("topics/{topic}"), name);
        let segment_bytes = self.setup.broker.groups.offsets_topic_segment_bytes;
        let value_in = |log: &LogConfig| log.text(name);
        match (topic, name) {
            // The typed value is a `u8`, which may not hold a number of three digits. The last arm returns its text.
            (_, "min.insync.replicas") if text.is_none_or(|text| text.len() < 3) => {
                state.min_insync_replicas.map(|n| n.to_string())
            }
            // Kafka creates its internal topics with overrides of their own.
            ("__transaction_state", "unclean.leader.election.enable") => {
                Some(state.unclean.unwrap_or(false).to_string())
            }
            (_, "unclean.leader.election.enable") => state.unclean.map(|is_on| is_on.to_string()),
            ("__consumer_offsets" | "__transaction_state", "cleanup.policy") => Some("compact".to_owned()),
            ("__consumer_offsets" | "__transaction_state", "segment.bytes") => Some(segment_bytes.to_string()),
            ("__consumer_offsets", "compression.type") => Some("producer".to_owned()),
            ("__transaction_state", "compression.type") => Some("uncompressed".to_owned()),
            _ => {
                // Parse the text, to see whether the typed (`simulated`) value came from it. If so, return the text,
                // which is not clamped. Otherwise the typed value was set directly, and wins.
                let mut from_text = LogConfig::default();
                let simulated = state.log.as_deref().and_then(value_in);
                from_text.set_text(name, text);
                simulated
                    .filter(|value| Some(value) != value_in(&from_text).as_ref())
                    .or(text.map(str::to_owned))
            }
        }
    }

    /// Describes all configs of a topic, in the order in which the broker with the id `broker` returns them.
    pub fn of_topic(self, topic: &str, broker: &str) -> Vec<DescribedConfig> {
        let config = |definition: ConfigDefinition| {
            let own = self
                .own_value(topic, definition.name)
                .map(|value| ("DYNAMIC_TOPIC_CONFIG", definition.name.to_owned(), value));
            DescribedConfig::new(
                definition.name,
                definition.default,
                own.into_iter().chain(self.of_brokers(&definition, broker)).collect(),
            )
        };
        ConfigDefinition::of_topics().map(config).collect()
    }

    /// All configs of a group.
    pub fn of_group(self, group: &str) -> Vec<DescribedConfig> {
        let config = |definition: ConfigDefinition| {
            let own = self.image.configs.get(&format!("groups/{group}"), definition.name);
            let own = own.map(|value| ("DYNAMIC_GROUP_CONFIG", definition.name.to_owned(), value.to_owned()));
            DescribedConfig::new(
                definition.name,
                definition.default,
                own.into_iter().chain(self.of_brokers(&definition, "")).collect(),
            )
        };
        ConfigDefinition::of_groups().map(config).collect()
    }

    /// Describes the dynamically updatable configs of a broker, or the cluster-wide defaults if `broker` is empty.
    pub fn of_broker(self, broker: &str) -> Vec<DescribedConfig> {
        let config = |definition: ConfigDefinition| {
            let name = definition.synonym();
            let mut synonyms = self.of_brokers(&definition, broker);
            let mut config = DescribedConfig::new(&name, "null", synonyms.clone());
            // These two configs have their default, a week, in a synonym that counts in hours.
            if let Some(start @ ("log.retention" | "log.roll")) = name.strip_suffix(".ms") {
                synonyms.push((DEFAULT, format!("{start}.hours"), "168".to_owned()));
            }
            if broker.is_empty() {
                // The cluster-wide defaults list only the synonym that takes precedence.
                synonyms.truncate(1);
            }
            config.synonyms = synonyms;
            config
        };
        ConfigDefinition::of_brokers().map(config).collect()
    }
}
