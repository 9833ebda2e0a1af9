//! The best known design of each built-in challenge, for the answers of a worksheet.

use crate::plan_of;
use partitura_judge::Design;

macro_rules! files {
    ($($id:literal: $name:literal,)*) => {
        [$(($id, include_str!(concat!("../../judge/tests/designs/", $id, "/pass-", $name, ".toml")))),*]
    };
}

/// The file of the best known design, by challenge id. The tests of `partitura_judge` check that each passes.
const FILES: [(&str, &str); 8] = files![
    "ad-clicks": "salt-and-merge",
    "ticket-sale": "retry-in-place",
    "payments": "retry-in-place",
    "orders": "two-groups",
    "comments": "two-groups",
    "transcoding": "round-robin",
    "notifications": "wait-in-place",
    "sensors": "suppress",
];

/// The cheapest design that is known to pass without an objection.
///
/// # Errors
/// There is no such challenge.
pub fn best_design(challenge: &str) -> Result<Design, String> {
    Design::new(&plan_of(challenge, file_of(challenge))?)
}

/// Returns, for each requirement of a challenge, sentences on how the best known design meets it. They are the
/// `# Requirement: …` lines of the design's file. Empty for an unknown challenge.
pub fn best_choices(challenge: &str) -> impl Iterator<Item = &'static str> + use<> {
    file_of(challenge)
        .lines()
        .filter_map(|line| line.strip_prefix("# Requirement: "))
}

fn file_of(challenge: &str) -> &'static str {
    FILES
        .iter()
        .find(|(id, _)| *id == challenge)
        .map_or("", |(_, file)| file)
}

#[test]
fn each_challenge_has_its_best_design() {
    for (id, _) in partitura_lesson::challenge::CHALLENGES {
        let design = best_design(id).unwrap();
        assert_eq!(design.cost().total, design.challenge.best_cost, "{id}");
        assert_eq!(best_choices(id).count(), design.challenge.requirements.len(), "{id}");
    }
}
