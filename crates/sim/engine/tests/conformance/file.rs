//! Reads the files of recordings and finds the kind of each recording.

use serde_json::Value;
use std::fs;
use std::path::{Path, PathBuf};

/// The subject of a recording, which determines its format.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Kind {
    /// Elections, failures and rejected settings: the state at given times.
    Replication,
    /// Share groups: calls of their clients, and the results.
    Share,
    /// Retention, compaction and time: calls and results.
    Log,
    /// Transactions: calls and results.
    Transactions,
    /// Tiered storage: steps on named nodes, and their results.
    Tiered,
    /// Upgrades: the same form.
    Upgrades,
    /// Kafka Streams: steps of an application, and its results.
    Streams,
    /// Kafka Connect: steps of workers and tasks, and their results.
    Connect,
    /// MirrorMaker 2: steps in two clusters, and their results.
    Mirror,
    /// RabbitMQ: calls of its clients, and the deliveries.
    RabbitMq,
    /// Pulsar: calls of its clients, and the deliveries.
    Pulsar,
    /// Permissions and passwords: acts of an operator, and what running clients see.
    Security,
}

impl Kind {
    pub(crate) fn name(self) -> &'static str {
        match self {
            Kind::Replication => "replication",
            Kind::Share => "share",
            Kind::Log => "log",
            Kind::Transactions => "transactions",
            Kind::Tiered => "tiered",
            Kind::Upgrades => "upgrades",
            Kind::Streams => "streams",
            Kind::Connect => "connect",
            Kind::Mirror => "mirror",
            Kind::RabbitMq => "rabbitmq",
            Kind::Pulsar => "pulsar",
            Kind::Security => "security",
        }
    }

    /// Finds the kind by the recording's fields, not by its file name.
    fn from_recording(recording: &Value) -> Option<Self> {
        let steps = recording.get("steps")?.as_array()?;
        let has = |field: &str| steps.iter().any(|step| step.get(field).is_some());
        match (recording["part"].as_str(), recording["broker"].as_str()) {
            _ if has("watch_s") && has("sees") => return Some(Kind::Security),
            (Some("streams"), _) => return Some(Kind::Streams),
            (Some("connect"), _) => return Some(Kind::Connect),
            (Some("mirror"), _) => return Some(Kind::Mirror),
            (_, Some("rabbitmq")) => return Some(Kind::RabbitMq),
            (_, Some("pulsar")) => return Some(Kind::Pulsar),
            _ => {}
        }
        if let Some(nodes) = recording["cluster"]["nodes"].as_object() {
            let has_store = |node: &Value| node["config"].get("remote.log.storage.system.enable").is_some();
            let is_tiered = nodes.values().any(has_store);
            return Some(if is_tiered { Kind::Tiered } else { Kind::Upgrades });
        }
        match recording.get("area").and_then(Value::as_str) {
            Some("share") => Some(Kind::Share),
            Some(_) => Some(Kind::Log),
            None if recording.get("family").is_some() && has("at") => Some(Kind::Replication),
            None => Some(Kind::Transactions),
        }
    }
}

/// What a real cluster did in one experiment.
#[derive(Debug, Clone)]
pub(crate) struct Recording {
    pub(crate) id: String,
    pub(crate) kind: Kind,
    pub(crate) content: Value,
}

/// Reads the recordings of all JSON files below a folder. Files without recordings are skipped.
pub(crate) fn read_all(folder: &Path) -> Result<Vec<Recording>, String> {
    let mut files = Vec::new();
    collect(folder, &mut files)?;
    files.sort();
    let mut recordings = Vec::new();
    for file in files {
        let text = fs::read_to_string(&file).map_err(|e| format!("{} cannot be read: {e}", file.display()))?;
        let content: Value = serde_json::from_str(&text).map_err(|e| format!("{}: {e}", file.display()))?;
        let list = match &content {
            Value::Array(list) => list.as_slice(),
            one if one.get("steps").is_some() => std::slice::from_ref(one),
            object => object["stories"].as_array().map_or(&[][..], Vec::as_slice),
        };
        for recording in list {
            if let (Some(id), Some(kind)) = (recording["id"].as_str(), Kind::from_recording(recording)) {
                recordings.push(Recording {
                    id: id.to_owned(),
                    kind,
                    content: recording.clone(),
                });
            } else if recording.get("steps").is_some() {
                println!(
                    "A recording in {} is not played: it needs an id and a list of steps.",
                    file.display()
                );
            }
        }
    }
    if recordings.is_empty() {
        return Err(format!("There are no recordings below {}.", folder.display()));
    }
    Ok(recordings)
}

fn collect(folder: &Path, files: &mut Vec<PathBuf>) -> Result<(), String> {
    let entries = fs::read_dir(folder).map_err(|e| format!("{} cannot be read: {e}", folder.display()))?;
    for entry in entries.filter_map(Result::ok) {
        let path = entry.path();
        if path.is_dir() {
            collect(&path, files)?;
        } else if path.extension().is_some_and(|extension| extension == "json") {
            files.push(path);
        }
    }
    Ok(())
}
