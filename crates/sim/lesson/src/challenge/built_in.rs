//! The built-in challenges. Their files are small, so they are compiled into the page and its Web Worker.

use crate::Scenario;
use std::sync::OnceLock;

macro_rules! challenges {
    ($($id:literal),*) => {
        [$(($id, include_str!(concat!(env!("CARGO_MANIFEST_DIR"), "/../../../challenges/", $id, ".toml")))),*]
    };
}

/// Ids and files of the built-in challenges, in the order of the start page. No lesson has one of these ids.
pub const CHALLENGES: [(&str, &str); 8] = challenges![
    "ad-clicks",
    "ticket-sale",
    "payments",
    "orders",
    "comments",
    "transcoding",
    "notifications",
    "sensors"
];

static READ: [OnceLock<Scenario>; CHALLENGES.len()] = [const { OnceLock::new() }; CHALLENGES.len()];

pub(crate) fn built_in(id: &str) -> Option<Scenario> {
    let index = CHALLENGES.iter().position(|(known, _)| *known == id)?;
    let read = READ[index].get_or_init(|| {
        let read = Scenario::parse(CHALLENGES[index].1);
        read.unwrap_or_else(|error| panic!("invariant scenario-is-valid: {id}.toml:{error}"))
    });
    Some(read.clone())
}
