//! The files in `recorded/`.

use serde::Deserialize;
use std::collections::BTreeMap;

#[derive(Deserialize)]
struct File {
    cluster: String,
    recordings: Vec<Recording>,
}

/// A command, and what a real tool made of it.
#[derive(Deserialize, Default)]
pub(crate) struct Recording {
    #[serde(rename = "n")]
    pub(crate) number: u64,
    pub(crate) command: String,
    pub(crate) stdin: Option<String>,
    #[serde(default)]
    pub(crate) files: BTreeMap<String, String>,
    /// Whether the input was typed.
    #[serde(default)]
    pub(crate) terminal: bool,
    /// Set if it was ended with Ctrl-C, after 12 s.
    pub(crate) signal: Option<String>,
    /// Set in `further.json` if the console prints something else. The output is left out then.
    #[serde(default)]
    pub(crate) differs: bool,
    #[serde(flatten)]
    pub(crate) printed: Printed,
}

#[derive(Deserialize, Default)]
#[serde(default)]
pub(crate) struct Printed {
    pub(crate) stdout: String,
    pub(crate) stderr: String,
    pub(crate) status: i32,
    /// Set if the help text followed.
    pub(crate) usage: Option<String>,
}

impl Recording {
    /// The description of a file's cluster, and its recordings.
    pub(crate) fn in_file(path: &std::path::Path) -> (String, Vec<Self>) {
        let text = std::fs::read_to_string(path).expect("a text");
        let file: File = serde_json::from_str(&text).expect("a file of recordings");
        (file.cluster, file.recordings)
    }

    /// The recordings of each cluster, in the order in which they were typed.
    pub(crate) fn by_cluster() -> BTreeMap<String, Vec<Self>> {
        let mut clusters: BTreeMap<String, Vec<Self>> = BTreeMap::new();
        let folder = std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/console/recorded"));
        for entry in folder.expect("the recordings are there") {
            let (cluster, recordings) = Self::in_file(&entry.expect("a file").path());
            clusters.entry(cluster).or_default().extend(recordings);
        }
        clusters.values_mut().for_each(|all| all.sort_by_key(|one| one.number));
        clusters
    }
}
