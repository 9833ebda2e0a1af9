//! The checks of dynamic configs, for the controller and for the console's tools (`ControllerConfigurationValidator`).

use super::{ConfigDefinition, ConfigEntry, parse_rounded_away_from_zero};
use crate::base::{ConfigError, ErrorCode};

/// Validates a topic config, and returns its value normalised as Kafka shows it.
///
/// # Errors
/// Fails if the name is unknown or the value is invalid.
pub fn check_topic_config(name: &str, value: &str) -> Result<String, ConfigError> {
    ConfigDefinition::of_topics()
        .find(|definition| definition.name == name)
        .ok_or_else(|| ConfigError::UnknownTopicConfig(name.to_owned()))?
        .check(name, value)
}

/// Checks the rules for a topic's configs that go beyond their types: the format of throttled replica lists, and the
/// order of the compaction lags (`LogConfig.validate`).
///
/// # Errors
/// Fails where Kafka throws an `InvalidConfigurationException`, with the same message.
pub fn check_topic_configs_together(configs: &[(&str, &str)]) -> Result<(), ConfigError> {
    let is_replica = |one: &str| {
        one.trim()
            .split_once(':')
            .is_some_and(|(partition, broker)| partition.parse::<u32>().is_ok() && broker.parse::<u32>().is_ok())
    };
    let wrong_list = configs.iter().find(|(name, list)| {
        name.ends_with("throttled.replicas") && *list != "*" && !list.split_terminator(',').all(is_replica)
    });
    if let Some((name, list)) = wrong_list {
        let reason = format!(
            "{name} must be the literal '*' or a list of replicas in the following format: \
             [partitionId]:[brokerId],[partitionId]:[brokerId],..."
        );
        return Err(ConfigError::invalid_value(name, format!("[{list}]"), &reason));
    }

    // If a config is given twice, the last value counts.
    let value = |wanted: &str| configs.iter().rfind(|(name, _)| *name == wanted).map(|&(_, text)| text);
    let number = |name: &str| value(name)?.parse::<u64>().ok();
    match (number("min.compaction.lag.ms"), number("max.compaction.lag.ms")) {
        (Some(min), Some(max)) if min > max => Err(ConfigError::Other(format!(
            "conflict topic config setting min.compaction.lag.ms ({min}) > max.compaction.lag.ms ({max})"
        ))),
        _ => Ok(()),
    }
}

/// Whether `name` is a valid quota or credential for `entity_type`, which is `clients`, `users` or `ips`.
pub fn is_quota_of(entity_type: &str, name: &str) -> bool {
    match name {
        "connection_creation_rate" => entity_type == "ips",
        "producer_byte_rate" | "consumer_byte_rate" | "request_percentage" | "controller_mutation_rate" => {
            entity_type != "ips"
        }
        "SCRAM-SHA-256" | "SCRAM-SHA-512" => entity_type == "users",
        _ => false,
    }
}

/// Validates the config entries of one resource, and returns them with their values normalised as Kafka shows them.
///
/// # Errors
/// `INVALID_CONFIG` for a topic or a group. `INVALID_REQUEST` for a broker, a quota, or an unknown type of resource.
pub(crate) fn check_configs(entries: &[ConfigEntry]) -> Result<Vec<ConfigEntry>, ErrorCode> {
    let entries = entries.iter().map(checked).collect::<Result<Vec<_>, _>>()?;
    let of_topic = entries.iter().filter(|entry| entry.resource.starts_with("topics/"));
    let set: Vec<_> = of_topic
        .filter_map(|entry| Some((&*entry.name, entry.value.as_deref()?)))
        .collect();
    check_topic_configs_together(&set).map_err(|_| ErrorCode::InvalidConfig)?;
    Ok(entries)
}

/// Validates one config change, and returns it with the value in the form that is stored. The resource is written as
/// `topics/orders`. An entry without a value deletes the config, and needs no check.
fn checked(entry: &ConfigEntry) -> Result<ConfigEntry, ErrorCode> {
    let (entity_type, _) = entry.resource.split_once('/').ok_or(ErrorCode::InvalidRequest)?;
    let Some(value) = entry.value.as_deref() else {
        return Ok(entry.clone());
    };
    let name = &*entry.name;
    let as_it_is = || value.to_owned();
    let value = match entity_type {
        "topics" => check_topic_config(name, value).map_err(|_| ErrorCode::InvalidConfig)?,
        // The config's definition lists only `latest` and `earliest`, and would reject a duration.
        "groups" if name == "share.auto.offset.reset" && value.starts_with("by_duration:") => as_it_is(),
        "groups" => ConfigDefinition::of_groups()
            .find(|definition| definition.name == name)
            .and_then(|definition| definition.check(name, value).ok())
            .ok_or(ErrorCode::InvalidConfig)?,
        // A broker accepts an unknown config name, because a plugin may read it.
        "brokers" => match ConfigDefinition::of_brokers().find(|definition| definition.synonym() == name) {
            Some(definition) => definition.check(name, value).map_err(|_| ErrorCode::InvalidRequest)?,
            None => as_it_is(),
        },
        "clients" | "users" | "ips" if is_quota_of(entity_type, name) && is_valid_quota(entry, value) => as_it_is(),
        _ => return Err(ErrorCode::InvalidRequest),
    };
    Ok(ConfigEntry {
        value: Some(value.into()),
        ..entry.clone()
    })
}

/// Whether a quota is positive and, for a byte rate, a whole number. A SCRAM credential is always valid.
fn is_valid_quota(entry: &ConfigEntry, value: &str) -> bool {
    if entry.name.ends_with("_byte_rate") {
        entry.bytes_per_s().is_some()
    } else {
        entry.name.starts_with("SCRAM") || parse_rounded_away_from_zero(value).is_some_and(|number| number > 0)
    }
}
