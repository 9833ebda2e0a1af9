//! A design as files for a real Kafka: scripts for its topics and its permissions, the settings of its clients, and a
//! compose file with its cluster. `tests/measured/real-kafka.sh` lets Kafka's own classes check them.
//!
//! **Invariant:** outside of comments, the files have only names that Kafka knows.

mod application;
mod compose;
mod consumer;
mod lines;
mod permissions;
mod producer;
mod topics;
mod values;

pub(crate) use producer::has_producers;

use partitura_engine::setup::Setup;
use partitura_format::joined;

/// The port on the host of the first broker. The others have the next ones.
const FIRST_PORT: u16 = 9092;
/// With its ending, a name stays below the 255 bytes of common file systems.
const LONGEST_STEM: usize = 200;

/// One text file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DesignFile {
    /// The file's name, without a folder: `compose.yaml`. No two files have the same, in any case of their letters.
    pub name: String,
    /// One sentence on what it is for.
    pub about: String,
    /// The file's lines, each with a line break.
    pub text: String,
}

/// All files of a design: `create-topics.sh`, `compose.yaml`, `grant-rights.sh`, and then those of the producers and
/// the groups.
///
/// The setup's script is left out. [`Run::design`](partitura_run::Run::design) gives the setup of a later moment.
pub fn design_files(setup: &Setup) -> Vec<DesignFile> {
    let mut files = vec![topics::script(setup), compose::file(setup), permissions::script(setup)];
    let written = (0..setup.topics.len()).filter(|topic| has_producers(setup, *topic));
    let of_producers = written.map(|topic| producer::of_topic(setup, topic));
    let of_groups = (0..setup.groups.len()).flat_map(|group| consumer::of_group(setup, group));
    for mut file in of_producers.chain(of_groups).chain(consumer::of_share_groups(setup)) {
        file.name = free_name(&file.name, &files);
        files.push(file);
    }
    files
}

/// The name of a `.properties` file. Some file systems take `Orders` and `orders` for the same.
fn free_name(stem: &str, files: &[DesignFile]) -> String {
    let safe = |letter: char| {
        if letter.is_ascii_alphanumeric() || "._-".contains(letter) {
            letter
        } else {
            '_'
        }
    };
    let stem: String = stem.chars().take(LONGEST_STEM).map(safe).collect();
    let (mut name, mut number) = (format!("{stem}.properties"), 1);
    while files.iter().any(|file| file.name.eq_ignore_ascii_case(&name)) {
        number += 1;
        name = format!("{stem}-{number}.properties");
    }
    name
}

/// The brokers of the compose file, as the host reaches them.
fn bootstrap_servers(setup: &Setup) -> String {
    let ports = (FIRST_PORT..).take(usize::from(setup.brokers).min(3));
    joined(ports.map(|port| format!("localhost:{port}")), ",")
}
