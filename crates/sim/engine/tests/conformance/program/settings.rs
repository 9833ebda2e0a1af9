//! The settings of a recording. The engine's catalogue reads and checks them, as for a scenario file.

use super::{Needs, fields};
use partitura_engine::client::consumer::ConsumerConfig;
use partitura_engine::client::producer::ProducerConfig;
use partitura_engine::log::Content;
use partitura_engine::setup::{ScopedSetting, Setting, Setup, TopicSetup, validate};
use serde_json::{Value, json};

/// The topic of the setup, which no recording uses.
pub(super) const UNUSED: &str = "unused";

/// Why settings were not taken.
pub(crate) enum Refusal {
    /// The engine refuses them, as Kafka may.
    Invalid,
    /// The engine does not have one of them.
    Unknown(Needs),
}

/// The settings of one topic or one client.
#[derive(Clone)]
pub(crate) struct Settings(Setup);

impl Settings {
    /// Kafka's defaults.
    pub(crate) fn new() -> Self {
        let mut setup = Setup::new(1, UNUSED);
        let consumer = &mut setup.groups[0].consumer;
        (consumer.group, consumer.auto_commit) = ("".into(), true);
        let mut settings = Self(setup);
        let _ = settings.set(&json!({ "auto.offset.reset": "latest" }), "");
        settings
    }

    pub(crate) fn of_cluster(brokers: u8, given: &Value) -> Result<Setup, Needs> {
        let mut setup = Setup::new(1, UNUSED);
        let replication_factor = brokers.min(3);
        let groups = &mut setup.broker.groups;
        (
            groups.offsets_topic_replication_factor,
            groups.transactions.replication_factor,
        ) = (replication_factor, replication_factor);
        // As in the `server.properties` that comes with Kafka.
        groups.initial_rebalance_delay_us = 0;
        (setup.brokers, setup.groups[0].consumers) = (brokers, 0);
        (setup.topics[0].partitions, setup.topics[0].replication_factor) = (1, 1);
        let mut settings = Self(setup);
        match settings.set(given, "") {
            Err(Refusal::Unknown(what)) => Err(what),
            Err(Refusal::Invalid) => Err(format!("the settings {given}")),
            Ok(()) => Ok(settings.0),
        }
    }

    pub(crate) fn of_client(given: &Value) -> Result<Self, Refusal> {
        let mut settings = Self::new();
        settings.set(given, "")?;
        settings.check()?;
        Ok(settings)
    }

    /// Changes settings of a topic. Nothing changes if one is refused.
    pub(crate) fn change_topic(&mut self, given: &Value) -> Result<(), Refusal> {
        let mut changed = self.clone();
        changed.set(given, &format!("{UNUSED}/"))?;
        changed.check()?;
        *self = changed;
        Ok(())
    }

    pub(crate) fn with_content(mut self, content: Content) -> Self {
        self.0.topics[0].producer.content = content;
        self
    }

    fn check(&self) -> Result<(), Refusal> {
        let mut setup = self.0.clone();
        setup.groups[0].consumer.group = "any".into();
        setup.broker.has_remote_store = true;
        validate(&setup).map_err(|_| Refusal::Invalid)
    }

    /// `in_front` is the name of the topic, for its own settings.
    fn set(&mut self, given: &Value, in_front: &str) -> Result<(), Refusal> {
        for (name, value) in fields(given) {
            let name = match name.as_str() {
                "compression.type" if !in_front.is_empty() => "log.compression.type",
                name => name,
            };
            Setting::find(name).ok_or_else(|| Refusal::Unknown(format!("the setting {name}")))?;
            let text = value.as_str().map_or_else(|| value.to_string(), str::to_owned);
            let setting = ScopedSetting::named(&format!("{in_front}{name}"))
                .map_err(|error| Refusal::Unknown(error.to_string()))?;
            setting.apply(&text, &mut self.0).map_err(|_| Refusal::Invalid)?;
        }
        Ok(())
    }

    pub(crate) fn topic(&self) -> &TopicSetup {
        &self.0.topics[0]
    }

    pub(super) fn into_client(self, name: &str) -> (ConsumerConfig, ProducerConfig) {
        let mut consumer = self.0.groups[0].consumer.clone();
        let mut producer = self.topic().producer.clone();
        (consumer.topics, producer.topic) = (vec![UNUSED.into()], UNUSED.into());
        if consumer.group.is_empty() {
            (consumer.group, consumer.auto_commit) = (format!("no-group-{name}").into(), false);
        }
        (consumer, producer)
    }
}
