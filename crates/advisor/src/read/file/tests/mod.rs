//! Each format has a text that is read, and a near miss. Each secret in them begins with `MADEUP`.

mod clients;
mod clusters;
mod dotnet;
mod limits;
mod remedies;
mod scripts;
mod spring;
mod syntax;

use crate::cluster::{Clients, Cluster, Settings};
use crate::read::Paste;

const SECRETS: [&str; 3] = ["MADEUP", "not-a-real-password", ".example"];

fn outcome(text: &str, name: Option<&str>) -> Option<Result<Paste, crate::read::Refusal>> {
    let outcome = super::read(text, name);
    let shown = format!("{outcome:?}");
    assert!(!SECRETS.iter().any(|secret| shown.contains(secret)), "{shown}");
    outcome
}

#[track_caller]
fn read(text: &str) -> Paste {
    outcome(text, None).expect("a known format").unwrap()
}

#[track_caller]
fn read_file(name: &str, text: &str) -> Paste {
    outcome(text, Some(name)).expect("a known format").unwrap()
}

#[track_caller]
fn refusal(text: &str) -> String {
    outcome(text, None).expect("a known format").unwrap_err().reason
}

/// Reads a file below `tests/`.
#[track_caller]
fn fixture(path: &str) -> Paste {
    let path = format!("{}/tests/{path}", env!("CARGO_MANIFEST_DIR"));
    read(&std::fs::read_to_string(path).unwrap())
}

fn merged(pastes: impl IntoIterator<Item = Paste>) -> Cluster {
    let mut cluster = Cluster::default();
    pastes.into_iter().for_each(|paste| cluster.merge(paste.cluster));
    cluster
}

fn values(settings: &Settings) -> String {
    settings
        .iter()
        .map(|(name, kept)| format!("{name}={}", kept.value))
        .collect::<Vec<_>>()
        .join(" ")
}

/// One line for each client: `producer payments: acks=1`.
fn clients(clients: &Clients) -> Vec<String> {
    let lines = clients.iter().map(|client| {
        let who = format!("{} {}", client.settings.role.name(), client.name);
        format!("{}: {}", who.trim(), values(&client.settings))
            .trim()
            .to_owned()
    });
    lines.collect()
}

#[track_caller]
fn clients_of(text: &str) -> Vec<String> {
    clients(&read(text).cluster.clients)
}

#[track_caller]
fn assert_says(sentences: &[String], part: &str) {
    assert!(
        sentences.iter().any(|sentence| sentence.contains(part)),
        "{part:?} is not in {sentences:#?}"
    );
}
