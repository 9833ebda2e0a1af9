//! Compares defaults and error codes with Apache Kafka 4.4.0. Kafka's own classes wrote
//! `tests/measured/defaults.json` and `errors.csv`.

use partitura_engine::base::ErrorCode;
use partitura_engine::setup::Setting;
use std::collections::BTreeMap;

/// Settings with a default that differs from Kafka's, and the reasons.
const OTHERWISE: [(&str, &str); 9] = [
    (
        "auto.offset.reset",
        "a run begins with its topic, and its readers should see all of it",
    ),
    (
        "enable.auto.commit",
        "the application commits what it has processed: the page can show when",
    ),
    ("commit.interval.ms", "its default depends on processing.guarantee"),
    ("delivery.timeout.ms", "its default grows with linger.ms"),
    ("group.id", "the groups of a run have names"),
    (
        "group.remote.assignor",
        "what the broker chooses when nobody asks for one",
    ),
    ("partition.assignment.strategy", "short names, where Kafka has classes"),
    ("partitioner.class", "Kafka's default is no class, and has no name"),
    ("process.roles", "it is required there"),
];

#[test]
fn settings_with_a_kafka_name_have_kafkas_default() {
    let defaults: BTreeMap<String, BTreeMap<String, Option<String>>> =
        serde_json::from_str(include_str!("measured/defaults.json")).unwrap();
    assert!(defaults.len() > 60, "{}", defaults.len());
    for (name, by_area) in defaults {
        let setting = Setting::find(&name).unwrap_or_else(|| panic!("{name} is gone"));
        let ours = setting.default();
        let is_same = |theirs: &Option<String>| theirs.as_deref().unwrap_or_default().eq_ignore_ascii_case(&ours);
        let differs = OTHERWISE.iter().any(|(known, _)| *known == name);
        assert_ne!(
            by_area.values().any(is_same),
            differs,
            "{name}: {ours:?}, and in Kafka {by_area:?}"
        );
    }
}

#[test]
fn error_codes_and_their_retriability_match_kafkas() {
    let mut errors = csv::Reader::from_reader(&include_bytes!("measured/errors.csv")[..]);
    let rows: Vec<csv::StringRecord> = errors.records().map(Result::unwrap).collect();
    for error in ErrorCode::ALL {
        let row = rows.iter().find(|row| &row[1] == error.name());
        let row = row.unwrap_or_else(|| panic!("Kafka has no {error}"));
        let ours = [
            (*error as i16).to_string(),
            error.is_retriable().to_string(),
            error.refreshes_metadata().to_string(),
        ];
        assert_eq!(
            [&row[0], &row[2], &row[3]],
            ours.each_ref().map(String::as_str),
            "{error}"
        );
    }
}
