//! Runs the check on a sample of storms, and on the cases that once showed wrong numbers.

use super::{check, play};
use partitura_check::Storm;
use partitura_lesson::Scenario;
use rayon::prelude::*;

/// For more: `partitura storm --screen --seeds 0..2000`.
const SAMPLE: u64 = 24;

#[test]
fn the_screen_matches_the_logs_in_storms() {
    let violation = (0..SAMPLE)
        .into_par_iter()
        .find_map_any(|seed| play(&Storm::with_failures(seed)).violation);
    assert_eq!(violation, None);
}

/// Checks a case, and that the comparison called `name` had something to count in it.
fn assert_matches(case: &str, name: &str) {
    let path = format!("{}/tests/cases/{case}.toml", env!("CARGO_MANIFEST_DIR"));
    let checked = check(Scenario::parse(&std::fs::read_to_string(path).unwrap()).unwrap());
    assert_eq!(checked.mismatches, [""; 0]);
    assert!(checked.coverage[name].applied > 0, "{name}");
}

#[test]
fn expired_dead_letters_leave_the_screen() {
    assert_matches("dead-letters-expire", "headline: warnings of lost records");
}

#[test]
fn a_poison_pill_behind_workers_is_shown() {
    assert_matches("poison-pill-behind-workers", "Retries: rows of a blocking record");
}

#[test]
fn a_rejected_write_does_not_count_as_followed() {
    assert_matches("retry-topic-rejects-followers", "Retries: followed");
}

#[test]
fn the_balance_adds_up_after_retention() {
    assert_matches("topic-expires-before-its-dlq", "balance: in the DLQ");
}
