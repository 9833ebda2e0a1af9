//! Dynamic configs that the cluster stores, but that change nothing in the run.

use crate::log::LogConfig;
use crate::server::coordinator::is_internal_topic;
use crate::sim::{Command, World};
use crate::wire::{ConfigDefinition, ConfigEntry, ShareConfig};

impl World {
    /// The message for a config that the cluster accepts, but that is not simulated.
    pub const NOT_SIMULATED: &str = "the simulation does not follow one of its configs";
    /// The message for `flush.ms` when it has no effect, here as in Kafka (`LogManager.flushDirtyLogs`).
    pub const NO_FLUSHER: &str = "no broker checks flush.ms without log.flush.scheduler.interval.ms";

    /// Reports an accepted request with a config that changes nothing.
    pub(super) fn note_configs_without_effect(&mut self, entries: &[ConfigEntry], command: &Command) {
        let sets_flush_ms =
            |entry: &ConfigEntry| entry.value.is_some() && matches!(&*entry.name, "flush.ms" | "log.flush.interval.ms");
        if Self::configs_not_simulated(entries).next().is_some() {
            self.stored_without_effect(command, Self::NOT_SIMULATED);
        } else if self.setup.broker.log_flush_scheduler_interval.0.is_none() && entries.iter().any(sets_flush_ms) {
            self.stored_without_effect(command, Self::NO_FLUSHER);
        }
    }

    /// Returns the config entries of one request that have no effect in the simulation.
    pub fn configs_not_simulated(entries: &[ConfigEntry]) -> impl Iterator<Item = &ConfigEntry> {
        // Kafka's tools throttle the leader and the follower at once. The follower's throttle then simulates both.
        let has_follower = |entry: &ConfigEntry| {
            let throttle = entry.name.strip_prefix("leader.");
            throttle.is_some()
                && entries
                    .iter()
                    .any(|other| other.name.strip_prefix("follower.") == throttle)
        };
        entries
            .iter()
            .filter(move |entry| !is_simulated(entry) && !has_follower(entry))
    }
}

/// Whether the config has an effect on the run. Its resource has the form `type/entity`, such as `topics/orders`.
fn is_simulated(entry: &ConfigEntry) -> bool {
    // Whether the simulated log has a topic config of this name.
    let is_of_log = |name: &str| LogConfig::default().text(name).is_some();
    let (entity_type, entity) = entry.resource.split_once('/').unwrap_or_default();
    match (entity_type, &*entry.name) {
        (
            "topics",
            "min.insync.replicas"
            | "unclean.leader.election.enable"
            | ConfigEntry::ACCEPTS_DEAD_LETTERS
            | "follower.replication.throttled.replicas",
        )
        | (
            "brokers",
            "follower.replication.throttled.rate"
            | "follower.fetch.last.tiered.offset.enable"
            | "remote.fetch.max.wait.ms",
        ) => true,
        ("topics", name) => is_of_log(name) && !is_internal_topic(entity),
        // Only the default for all brokers, whose entity is empty.
        ("brokers", "min.insync.replicas") => entity.is_empty(),
        // A broker config can be the default of a topic config, as `log.retention.ms` is of `retention.ms`.
        ("brokers", name) => ConfigDefinition::from_synonym(name).is_some_and(|of_topic| is_of_log(of_topic.name)),
        ("clients" | "users", name) => name.starts_with("SCRAM") || entry.client_quota().is_some(),
        ("groups", name) => ConfigDefinition::of_groups().any(|definition| {
            let value = entry.value.as_deref().unwrap_or(definition.default);
            // `set` returns whether it simulates the setting. The config that it changes is thrown away.
            definition.name == name && ShareConfig::default().set(name, value)
        }),
        _ => false,
    }
}
