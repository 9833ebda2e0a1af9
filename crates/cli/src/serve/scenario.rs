//! The scenario of a server, and the settings of the command line.

use crate::end::Failure;
use crate::input::{mistakes, read_text};
use partitura_engine::setup::ScopedSetting;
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
const COPIES: [&str; 6] = [
    "replication.factor",
    "default.replication.factor",
    "min.insync.replicas",
    "offsets.topic.replication.factor",
    "transaction.state.log.replication.factor",
    "transaction.state.log.min.isr",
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
        Some(path) => shipped(path).map_or_else(|| read_text(path), |(_, text)| Ok((*text).to_owned()))?,
    };
    let name = file.map(|path| path.display().to_string()).unwrap_or_default();
    let setup = Scenario::parse(&text)
        .map_err(|errors| Failure::BadInput(mistakes(&name, &errors)))?
        .setup;
    let mut settings = Vec::new();
    if let Some(brokers) = brokers {
        let is_above = |name: &&str| {
            ScopedSetting::named(name)
                .is_ok_and(|setting| setting.read(&setup).parse().is_ok_and(|copies: u8| copies > brokers))
        };
        settings.extend(
            ["brokers"]
                .into_iter()
                .chain(COPIES.into_iter().filter(is_above))
                .map(|name| (name.to_owned(), brokers.to_string())),
        );
    }
    for change in changes {
        let bad = |message: String| Failure::BadInput(format!("--set {change}: {message}"));
        let (name, value) = change
            .split_once('=')
            .ok_or_else(|| bad("write it as NAME=VALUE".to_owned()))?;
        ScopedSetting::named(name.trim())
            .and_then(|scoped| scoped.setting.canonical(value))
            .map_err(bad)?;
        settings.retain(|(other, _)| other != name.trim());
        settings.push((name.trim().to_owned(), value.to_owned()));
    }
    Ok((text, settings))
}
