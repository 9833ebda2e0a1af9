//! The settings of share groups in Kafka 4.4: defaults and valid values (`GroupConfig`,
//! `ShareGroupConfig`, `ConsumerConfig`).

use crate::base::ConfigError;
use crate::wire::AcquireMode;

/// A setting, as Kafka documents it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub struct KafkaSetting {
    /// The name of the setting in Kafka.
    pub name: &'static str,
    pub default: &'static str,
    /// The valid values: `[min,...]`, `[min,...,max]` or a list. `None` if every value of the setting's type is valid.
    pub valid: Option<&'static str>,
}

const fn setting(name: &'static str, default: &'static str, valid: Option<&'static str>) -> KafkaSetting {
    KafkaSetting { name, default, valid }
}

/// Settings of a share group (`kafka-configs.sh --entity-type groups`).
pub const OF_GROUPS: &[KafkaSetting] = &[
    setting("errors.deadletterqueue.copy.record.enable", "false", None),
    setting("errors.deadletterqueue.topic.name", "", None),
    setting("share.assignment.interval.ms", "1000", Some("[0,...]")),
    setting(
        "share.auto.offset.reset",
        "latest",
        Some("[latest, earliest, by_duration:PnDTnHnMn.nS]"),
    ),
    setting("share.delivery.count.limit", "5", Some("[2,...]")),
    setting("share.heartbeat.interval.ms", "5000", Some("[1,...]")),
    setting(
        "share.isolation.level",
        "read_uncommitted",
        Some("[read_committed, read_uncommitted]"),
    ),
    setting("share.partition.max.record.locks", "2000", Some("[100,...]")),
    setting("share.record.lock.duration.ms", "30000", Some("[1000,...]")),
    setting("share.renew.acknowledge.enable", "true", None),
    setting("share.session.timeout.ms", "45000", Some("[1,...]")),
];

/// Broker settings.
pub const OF_BROKERS: &[KafkaSetting] = &[
    setting("errors.deadletterqueue.auto.create.topics.enable", "false", None),
    setting("errors.deadletterqueue.topic.name.prefix", "dlq.", None),
    setting("group.share.assignment.interval.ms", "1000", Some("[0,...]")),
    setting("group.share.assignors", "[simple]", Some("")),
    setting("group.share.delivery.count.limit", "5", Some("[2,...,10]")),
    setting("group.share.heartbeat.interval.ms", "5000", Some("[1,...]")),
    setting("group.share.max.assignment.interval.ms", "15000", Some("[0,...]")),
    setting("group.share.max.delivery.count.limit", "10", Some("[5,...,25]")),
    setting("group.share.max.heartbeat.interval.ms", "15000", Some("[1,...]")),
    setting(
        "group.share.max.partition.max.record.locks",
        "4000",
        Some("[2000,...,10000]"),
    ),
    setting(
        "group.share.max.record.lock.duration.ms",
        "60000",
        Some("[30000,...,3600000]"),
    ),
    setting("group.share.max.session.timeout.ms", "60000", Some("[1,...]")),
    setting("group.share.max.share.sessions", "2000", Some("[1,...]")),
    setting("group.share.max.size", "200", Some("[1,...,1000]")),
    setting("group.share.min.assignment.interval.ms", "0", Some("[0,...]")),
    setting("group.share.min.delivery.count.limit", "2", Some("[2,...,5]")),
    setting("group.share.min.heartbeat.interval.ms", "5000", Some("[1,...]")),
    setting(
        "group.share.min.partition.max.record.locks",
        "100",
        Some("[100,...,2000]"),
    ),
    setting(
        "group.share.min.record.lock.duration.ms",
        "15000",
        Some("[1000,...,30000]"),
    ),
    setting("group.share.min.session.timeout.ms", "45000", Some("[1,...]")),
    setting(
        "group.share.partition.max.record.locks",
        "2000",
        Some("[100,...,10000]"),
    ),
    setting(
        "group.share.record.lock.duration.ms",
        "30000",
        Some("[1000,...,3600000]"),
    ),
    setting("group.share.session.timeout.ms", "45000", Some("[1,...]")),
    setting("share.coordinator.append.linger.ms", "-1", Some("[-1,...]")),
    setting(
        "share.coordinator.cached.buffer.max.bytes",
        "1048588",
        Some("[524288,...]"),
    ),
    setting("share.coordinator.load.buffer.size", "5242880", Some("[1,...]")),
    setting(
        "share.coordinator.snapshot.update.records.per.snapshot",
        "500",
        Some("[0,...,500]"),
    ),
    setting("share.coordinator.state.topic.compression.codec", "0", None),
    setting("share.coordinator.state.topic.min.isr", "2", Some("[1,...]")),
    setting("share.coordinator.state.topic.num.partitions", "50", Some("[1,...]")),
    setting("share.coordinator.state.topic.replication.factor", "3", Some("[1,...]")),
    setting(
        "share.coordinator.state.topic.segment.bytes",
        "104857600",
        Some("[1,...]"),
    ),
    setting("share.coordinator.threads", "1", Some("[1,...]")),
    setting("share.coordinator.write.timeout.ms", "5000", Some("[1,...]")),
    setting("share.fetch.purgatory.purge.interval.requests", "1000", None),
];

/// Settings that only share consumers have.
pub const OF_CLIENTS: &[KafkaSetting] = &[
    setting("share.acknowledgement.mode", "implicit", Some("[implicit, explicit]")),
    setting(
        "share.acquire.mode",
        "BATCH_OPTIMIZED",
        Some("[batch_optimized, record_limit]"),
    ),
];

/// Settings of a dead-letter topic.
pub const OF_TOPICS: &[KafkaSetting] = &[setting("errors.deadletterqueue.group.enable", "false", None)];

/// Settings that a share consumer refuses, because the group decides or they have no
/// meaning (`ConsumerConfig.SHARE_GROUP_UNSUPPORTED_CONFIGS`).
const REFUSED_BY_CLIENTS: [&str; 10] = [
    "auto.offset.reset",
    "enable.auto.commit",
    "group.instance.id",
    "group.protocol",
    "group.remote.assignor",
    "heartbeat.interval.ms",
    "interceptor.classes",
    "isolation.level",
    "partition.assignment.strategy",
    "session.timeout.ms",
];

fn find(all: &'static [KafkaSetting], name: &str) -> Option<&'static KafkaSetting> {
    all.iter().find(|setting| setting.name == name)
}

/// Returns the minimum and maximum that brokers allow for the group setting `of`, which is named without `share.`, as
/// in `record.lock.duration.ms`. `None` if it has no such bounds. `broker` looks up broker settings that differ from
/// their defaults.
pub fn bounds(of: &str, broker: impl Fn(&str) -> Option<u64>) -> Option<(u64, u64)> {
    let bound = |which: &str| {
        let name = ["group.share.", which, ".", of].concat();
        let default = find(OF_BROKERS, &name)?.default.parse().ok();
        broker(&name).or(default)
    };
    bound("min").zip(bound("max"))
}

impl KafkaSetting {
    /// Checks `value` against the valid values as Kafka documents them: a range or a list of choices, in brackets.
    fn check(&self, value: &str) -> Result<(), ConfigError> {
        let Some(valid) = self.valid else { return Ok(()) };
        let inner = valid.trim_matches(['[', ']']);
        let parts: Vec<&str> = inner.split(',').map(str::trim).collect();
        let name = self.name;
        let default = self.default;
        let is_valid = if parts.contains(&"...") {
            // A range is `[min,...]` or `[min,...,max]`.
            let number = |text: &str| text.parse::<i64>().ok();
            let min = parts.first().and_then(|text| number(text));
            let max = parts.get(2).and_then(|text| number(text));
            number(value).is_some_and(|n| min.is_none_or(|min| n >= min) && max.is_none_or(|max| n <= max))
        } else {
            // A choice such as `by_duration:PnDTnHnMn.nS` allows any text after its colon.
            let pattern = |part: &str| part.split_once(':').map(|(start, _)| start.to_owned() + ":");
            let is_one = |part: &&str| *part == value || pattern(part).is_some_and(|start| value.starts_with(&start));
            parts.iter().any(is_one)
        };
        if is_valid {
            Ok(())
        } else {
            Err(ConfigError::Other(format!(
                "{name} takes {valid}, by default {default}, not {value:?}"
            )))
        }
    }
}

/// Checks a group setting against its valid values and the brokers' bounds.
///
/// # Errors
/// Fails where Kafka throws an `InvalidConfigurationException`.
pub fn check_of_group(name: &str, value: &str, broker: impl Fn(&str) -> Option<u64>) -> Result<(), ConfigError> {
    let setting =
        find(OF_GROUPS, name).ok_or_else(|| ConfigError::Other(format!("share groups have no setting {name}")))?;
    setting.check(value)?;
    let bounds = name.strip_prefix("share.").and_then(|of| bounds(of, broker));
    match (bounds, value.parse::<u64>()) {
        (Some((min, max)), Ok(number)) if !(min..=max).contains(&number) => Err(ConfigError::Other(format!(
            "{name} must be {min} to {max}, not {number}"
        ))),
        _ => Ok(()),
    }
}

/// Checks a setting of a share consumer.
///
/// # Errors
/// Fails where Kafka throws a `ConfigException`.
pub fn check_of_client(name: &str, value: &str) -> Result<(), ConfigError> {
    if REFUSED_BY_CLIENTS.contains(&name) {
        return Err(ConfigError::Other(format!("{name} cannot be set for a share consumer")));
    }
    let setting = find(OF_CLIENTS, name);
    setting.map_or(Ok(()), |setting| setting.check(&value.to_ascii_lowercase()))
}

impl AcquireMode {
    /// Parses a value of `share.acquire.mode`, ignoring case.
    pub fn named(name: &str) -> Option<Self> {
        match name.to_ascii_lowercase().as_str() {
            "batch_optimized" => Some(AcquireMode::BatchOptimized),
            "record_limit" => Some(AcquireMode::RecordLimit),
            _ => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_group_setting_must_be_within_the_brokers_bounds() {
        let none = |_: &str| None;
        assert_eq!(check_of_group("share.delivery.count.limit", "10", none), Ok(()));
        assert!(
            check_of_group("share.delivery.count.limit", "11", none)
                .unwrap_err()
                .to_string()
                .contains("2 to 10")
        );
        assert!(check_of_group("share.delivery.count.limit", "1", none).is_err());
        let shorter = |name: &str| (name == "group.share.min.record.lock.duration.ms").then_some(1_000);
        let lock = "share.record.lock.duration.ms";
        assert!(check_of_group(lock, "3000", none).is_err() && check_of_group(lock, "3000", shorter).is_ok());
        assert!(check_of_group("share.auto.offset.reset", "none", none).is_err());
        assert_eq!(
            check_of_group("share.auto.offset.reset", "by_duration:PT5M", none),
            Ok(())
        );
        assert!(check_of_group("share.nonsense", "1", none).is_err());
    }

    #[test]
    fn a_share_consumer_refuses_settings_of_the_group() {
        assert!(check_of_client("isolation.level", "read_committed").is_err());
        assert!(check_of_client("share.acknowledgement.mode", "auto").is_err());
        assert_eq!(check_of_client("share.acquire.mode", "record_limit"), Ok(()));
        assert_eq!(check_of_client("max.poll.records", "5"), Ok(()));
    }
}
