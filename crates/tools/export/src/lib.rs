//! Exports a design as files for a real Kafka: scripts for its topics and ACLs, client configs, and a Docker Compose
//! file with its cluster. `tests/measured/real-kafka.sh` checks them with Kafka's own classes.
//!
//! **Invariant:** outside of comments, the files use only setting names that Kafka knows.

mod application;
mod compose;
mod consumer;
mod dynamic_configs;
mod lines;
mod permissions;
mod producer;
mod topics;
mod values;

pub use compose::server_configs;
pub use topics::{side_topic_configs, topic_configs};

use partitura_engine::setup::Setup;
use partitura_format::joined;

/// The host port of the first broker. The other brokers use the following ports.
const FIRST_PORT: u16 = 9092;
/// The maximum length of a file name without its extension, so that the whole name stays below the 255 bytes of common
/// file systems.
const LONGEST_STEM: usize = 200;

/// A generated file for running a design on a real Kafka: a script, a client config or the compose file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DesignFile {
    /// The file name without a folder, such as `compose.yaml`. Names are unique, even ignoring case.
    pub name: String,
    /// One sentence on the purpose of the file.
    pub about: String,
    /// The file's lines, each with a line break.
    pub text: String,
}

/// Generates all files of a design: `create-topics.sh`, `compose.yaml`, `grant-rights.sh`, and then the configs of the
/// producers and groups.
///
/// The scripted actions of `setup` are ignored. `Run::design` gives the setup at a later
/// moment of a run.
pub fn design_files(setup: &Setup) -> Vec<DesignFile> {
    cluster_files(setup, &[])
}

/// Generates the same files for a cluster that also has these dynamic configs, as `Run::dynamic_configs` lists them.
pub fn cluster_files(setup: &Setup, dynamic_configs: &[[&str; 3]]) -> Vec<DesignFile> {
    let mut files = vec![
        topics::script(setup, dynamic_configs),
        compose::file(setup),
        permissions::script(setup),
    ];
    let written = setup.topic_indexes().filter(|topic| setup.has_producers(*topic));
    let of_producers = written.map(|topic| producer::of_topic(setup, topic));
    let of_groups = setup.group_indexes().flat_map(|group| consumer::of_group(setup, group));
    for mut file in of_producers.chain(of_groups).chain(consumer::of_share_groups(setup)) {
        file.name = free_name(&file.name, &files);
        files.push(file);
    }
    files
}

/// Returns a safe `.properties` file name that is not yet in `files`. Case is ignored, because some file systems treat
/// `Orders` and `orders` as the same.
fn free_name(stem: &str, files: &[DesignFile]) -> String {
    let safe = |letter: char| {
        if letter.is_ascii_alphanumeric() || "._-".contains(letter) {
            letter
        } else {
            '_'
        }
    };
    let stem: String = stem.chars().take(LONGEST_STEM).map(safe).collect();
    let mut name = format!("{stem}.properties");
    let mut number = 1;
    while files.iter().any(|file| file.name.eq_ignore_ascii_case(&name)) {
        number += 1;
        name = format!("{stem}-{number}.properties");
    }
    name
}

/// Returns the `bootstrap.servers` with which a client on the host reaches the brokers of the compose file.
fn bootstrap_servers(setup: &Setup) -> String {
    let ports = (FIRST_PORT..).take(usize::from(setup.brokers).min(3));
    joined(ports.map(|port| format!("localhost:{port}")), ",")
}
