//! The scenario of a server, and the settings of the command line.

use crate::end::Failure;
use crate::input::{mistakes, read_text};
use partitura_engine::setup::{Area, Scope, ScopedSetting, Setting};
use partitura_engine::wire::ConfigDefinition;
use partitura_lesson::Scenario;
use std::path::Path;

macro_rules! shipped {
    ($($name:literal),*) => {
        [$(($name, include_str!(concat!("../../../../examples/faults/", $name, ".toml")))),*]
    };
}

const SHIPPED: [(&str, &str); 5] = shipped!(
    "failover",
    "clean-restart",
    "silent-leader",
    "lost-answer",
    "isolated-leader"
);

/// The settings that cannot be above the number of brokers.
const COPIES: [&Setting; 6] = [
    Setting::REPLICATION_FACTOR,
    Setting::DEFAULT_REPLICATION_FACTOR,
    Setting::MIN_INSYNC_REPLICAS,
    Setting::OFFSETS_TOPIC_REPLICATION_FACTOR,
    Setting::TRANSACTION_STATE_LOG_REPLICATION_FACTOR,
    Setting::TRANSACTION_STATE_LOG_MIN_ISR,
];

/// Returns the scenario's text, and the names and values of the settings that differ from it.
pub(super) fn read(
    file: Option<&Path>,
    brokers: Option<u8>,
    changes: &[String],
) -> Result<(String, Vec<(String, String)>), Failure> {
    let shipped = |path: &Path| {
        SHIPPED
            .iter()
            .find(|(name, _)| path.with_extension("") == Path::new(name) && !path.is_file())
    };
    let text = match file {
        None => include_str!("cluster.toml").to_owned(),
        Some(path) if let Some((_, text)) = shipped(path) => (*text).to_owned(),
        Some(path) if !path.exists() => {
            let names = SHIPPED.map(|(name, _)| name).join(", ");
            let message = format!("{}: there is no such file. These are built in: {names}", path.display());
            return Err(Failure::BadInput(message));
        }
        Some(path) => read_text(path)?,
    };
    let name = file.map(|path| path.display().to_string()).unwrap_or_default();
    let setup = Scenario::parse(&text)
        .map_err(|errors| Failure::BadInput(mistakes(&name, &errors)))?
        .setup;
    let mut settings = Vec::new();
    if let Some(brokers) = brokers {
        let is_above = |setting: &&Setting| setting.read(&setup).parse().is_ok_and(|copies: u8| copies > brokers);
        settings.extend(
            [Setting::BROKERS]
                .into_iter()
                .chain(COPIES.into_iter().filter(is_above))
                .map(|setting| (setting.to_string(), brokers.to_string())),
        );
    }
    let creates_topics = setup.topics.iter().any(|topic| !topic.is_created_by_client)
        || changes.iter().any(|change| change.contains(Setting::CREATED_BY.name));
    for change in changes {
        let bad = |message: String| Failure::BadInput(format!("--set {change}: {message}"));
        let (name, value) = change
            .split_once('=')
            .ok_or_else(|| bad("write it as NAME=VALUE".to_owned()))?;
        let unknown = |message| bad(how_to_set_default(name.trim()).unwrap_or(message));
        let setting = ScopedSetting::named(name.trim()).map_err(unknown)?.setting;
        setting.canonical(value).map_err(bad)?;
        if let Some(instead) = instead_of(setting).filter(|_| !creates_topics) {
            return Err(bad(format!(
                "this has no effect, because your clients create the topics. {instead}"
            )));
        }
        settings.retain(|(other, _)| other != name.trim());
        settings.push((name.trim().to_owned(), value.to_owned()));
    }
    Ok((text, settings))
}

/// What to use instead of a setting that only counts when the scenario creates a topic.
fn instead_of(setting: &Setting) -> Option<&'static str> {
    match setting {
        _ if setting == Setting::PARTITIONS => Some("Use num.partitions"),
        _ if [Setting::REPLICATION_FACTOR, Setting::REPLICA_ASSIGNMENT].contains(&setting) => {
            Some("Use default.replication.factor")
        }
        _ if setting.area == Area::Log && setting.scope() == Scope::Topic => {
            Some("Give it to the topic, as with kafka-topics --config")
        }
        _ => None,
    }
}

/// How to change a config of brokers that is the default for topics, such as `log.retention.ms`.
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
        let is_taken =
            |changes: &[&str]| read(None, None, &Vec::from_iter(changes.iter().map(|own| (*own).to_owned()))).is_ok();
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
        let Err(Failure::BadInput(message)) = read(None, None, &["log.retention.ms=5000".to_owned()]) else {
            panic!("it is taken");
        };
        assert!(message.contains("Give retention.ms to the topic") && message.contains("kafka-configs"));
    }
}
