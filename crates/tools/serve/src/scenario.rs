//! The scenario of a server, and the settings that differ from it.

use crate::ServeError;
use partitura_engine::setup::{Area, Scope, ScopedSetting, Setting, SettingError, Setup};
use partitura_engine::wire::ConfigDefinition;
use partitura_lesson::journal::JournalHeader;

macro_rules! shipped {
    ($($name:literal),*) => {
        [$(($name, include_str!(concat!("../../../../examples/faults/", $name, ".toml")))),*]
    };
}

/// The default scenario of a server: three brokers and no topic.
pub const EMPTY_CLUSTER: &str = include_str!("cluster.toml");

/// The name and the TOML text of each built-in fault scenario.
pub const SHIPPED: [(&str, &str); 5] = shipped!(
    "failover",
    "clean-restart",
    "silent-leader",
    "lost-answer",
    "isolated-leader"
);

/// The settings that count replicas, and so cannot exceed the number of brokers.
const REPLICA_COUNT_SETTINGS: [&Setting; 6] = [
    Setting::REPLICATION_FACTOR,
    Setting::DEFAULT_REPLICATION_FACTOR,
    Setting::MIN_INSYNC_REPLICAS,
    Setting::OFFSETS_TOPIC_REPLICATION_FACTOR,
    Setting::TRANSACTION_STATE_LOG_REPLICATION_FACTOR,
    Setting::TRANSACTION_STATE_LOG_MIN_ISR,
];

fn setup_of(text: &str, settings: &[(String, String)]) -> Result<Setup, ServeError> {
    let header = JournalHeader::new(text.to_owned(), settings.to_vec(), 0);
    let scenario = header.to_scenario().map_err(ServeError::InvalidInput)?;
    Ok(scenario.setup)
}

/// Parses overrides such as `num.partitions=6` for the scenario in `text` into names and values. If they reduce the
/// number of brokers, replication factors and minimum ISR sizes are lowered to fit.
///
/// # Errors
/// Returns [`ServeError::InvalidInput`] if the scenario or an override is invalid. The message starts with that
/// override.
pub fn settings(text: &str, changes: &[&str]) -> Result<Vec<(String, String)>, ServeError> {
    let setup = setup_of(text, &[])?;
    // If the clients create all topics, overrides of topic settings would have no effect, and are refused. An override
    // of who creates the topics can change that.
    let creates_topics = setup.topics.iter().any(|topic| !topic.is_created_by_client)
        || changes.iter().any(|change| change.contains(Setting::CREATED_BY.name));

    let mut settings = Vec::<(String, String)>::new();
    for change in changes {
        let (name, value) = parse_override(change, creates_topics)
            .map_err(|reason| ServeError::InvalidInput(format!("{change}: {reason}")))?;
        // The last override of a setting wins.
        settings.retain(|(other, _)| other != name);
        settings.push((name.to_owned(), value.to_owned()));
    }
    cap_replica_counts(&mut settings, &setup);
    Ok(settings)
}

/// Splits `NAME=VALUE`, and checks both parts. `creates_topics` is whether the scenario has topics of its own.
fn parse_override(change: &str, creates_topics: bool) -> Result<(&str, &str), String> {
    let (name, value) = change.split_once('=').ok_or("write it as NAME=VALUE")?;
    let name = name.trim();
    let explain = |error: SettingError| how_to_set_default(name).unwrap_or_else(|| error.to_string());
    let setting = ScopedSetting::named(name).map_err(explain)?.setting;
    setting.canonical(value)?;
    if !creates_topics && let Some(instead) = instead_of(setting) {
        return Err(format!(
            "this has no effect, because your clients create the topics. {instead}"
        ));
    }
    Ok((name, value))
}

/// Lowers the replica counts that exceed an overridden number of brokers, unless they are overridden too.
fn cap_replica_counts(settings: &mut Vec<(String, String)>, setup: &Setup) {
    let brokers = settings.iter().find(|(name, _)| name == Setting::BROKERS.name);
    let Some(brokers) = brokers.and_then(|(_, count)| count.trim().parse::<u8>().ok()) else {
        return;
    };
    for setting in REPLICA_COUNT_SETTINGS {
        if setting.read(setup).parse().is_ok_and(|replicas: u8| replicas > brokers) {
            or_set(settings, setting, &brokers.to_string());
        }
    }
}

fn or_set(settings: &mut Vec<(String, String)>, setting: &Setting, value: &str) {
    if settings.iter().all(|(name, _)| name != setting.name) {
        settings.push((setting.name.to_owned(), value.to_owned()));
    }
}

/// Enables authentication, so that the brokers can apply ACLs and quotas per user. Unless the scenario or a setting
/// says otherwise, a resource without an ACL is open to all users.
pub(crate) fn with_authorizer((text, settings): &mut (String, Vec<(String, String)>)) -> Result<(), ServeError> {
    let is_given = settings.iter().any(|(name, _)| name == Setting::SECURITY_PROTOCOL.name);
    if !is_given && !setup_of(text, &[])?.broker.is_secured {
        or_set(settings, Setting::SECURITY_PROTOCOL, "SASL_SSL");
        or_set(settings, Setting::ALLOW_EVERYONE_IF_NO_ACL_FOUND, "true");
    }
    Ok(())
}

/// Returns advice on what to use instead of a setting that only applies to topics that the scenario creates. `None` for
/// other settings.
fn instead_of(setting: &Setting) -> Option<&'static str> {
    if setting == Setting::PARTITIONS {
        Some("Use num.partitions")
    } else if [Setting::REPLICATION_FACTOR, Setting::REPLICA_ASSIGNMENT].contains(&setting) {
        Some("Use default.replication.factor")
    } else if setting.area == Area::Log && setting.scope() == Scope::Topic {
        Some("Give it to the topic, as with kafka-topics --config")
    } else {
        None
    }
}

/// Returns advice on how to set a broker config that is a default for topics, such as `log.retention.ms`. `None` for
/// other names.
fn how_to_set_default(name: &str) -> Option<String> {
    let of_topic = ConfigDefinition::from_synonym(name)?.name;
    Some(format!(
        "this cannot be set at the start. Give {of_topic} to the topic, or set {name} on the running brokers with \
         kafka-configs --entity-type brokers --entity-default"
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_setting_of_a_topic_that_nobody_creates_is_refused() {
        let is_taken = |changes: &[&str]| settings(EMPTY_CLUSTER, changes).is_ok();
        assert!(!is_taken(&["partitions=6"]) && !is_taken(&["retention.ms=5000"]));
        assert!(is_taken(&[
            "num.partitions=6",
            "min.insync.replicas=1",
            "log.retention.check.interval.ms=100"
        ]));
        assert!(is_taken(&["partitions=6", "created.by=scenario"]));
    }

    #[test]
    fn a_default_for_topics_is_refused_with_two_ways_that_work() {
        let message = settings(EMPTY_CLUSTER, &["log.retention.ms=5000"])
            .unwrap_err()
            .to_string();
        assert!(message.contains("Give retention.ms to the topic") && message.contains("kafka-configs"));
    }

    #[test]
    fn one_broker_has_one_copy() {
        let settings = settings(EMPTY_CLUSTER, &["brokers=1"]).unwrap();
        let setup = setup_of(EMPTY_CLUSTER, &settings).unwrap();
        assert_eq!((setup.brokers, setup.broker.default_replication_factor), (1, 1));
    }
}
