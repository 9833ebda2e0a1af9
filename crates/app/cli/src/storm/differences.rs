//! Compares two reports, and turns a difference into the outcome of a storm.

use partitura_engine::sim::World;
use partitura_invariants::storm::StormOutcome;
use partitura_invariants::{Storm, Violation};
use serde_json::Value;

/// Names the first field in which `found` differs from `expected`, such as `/0/groups/1/processed is 5, not 7`. Fields
/// with an `ignored` name do not count.
pub(super) fn first_difference(found: &Value, expected: &Value, ignored: &[&str]) -> Option<String> {
    let inside = |name: &dyn std::fmt::Display, found, expected| {
        first_difference(found, expected, ignored).map(|difference| format!("/{name}{difference}"))
    };
    match (found, expected) {
        (Value::Object(own), Value::Object(other)) if own.keys().eq(other.keys()) => {
            let mut fields = own.iter().filter(|(name, _)| !ignored.contains(&name.as_str()));
            fields.find_map(|(name, value)| inside(name, value, &other[name]))
        }
        (Value::Array(own), Value::Array(other)) if own.len() == other.len() => {
            (0..own.len()).find_map(|index| inside(&index, &own[index], &other[index]))
        }
        _ => (found != expected).then(|| format!(" is {found}, not {expected}")),
    }
}

/// Returns the outcome of a storm that has ended in `world`. With a `problem`, it has broken the invariant.
pub(super) fn outcome(storm: &Storm, world: &World, invariant: &'static str, problem: Option<String>) -> StormOutcome {
    let seed = storm.calm_setup.seed;
    let violation = |message| Violation {
        invariant,
        seed,
        at: Some(world.now()),
        message,
        chain: Vec::new(),
        lines: Vec::new(),
    };
    StormOutcome {
        events: world.trace().count(),
        records: world.trace().counters().sent,
        ended_us: world.now(),
        violation: problem.map(violation).map(Box::new),
        ..StormOutcome::new(storm)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn the_first_difference_is_named_by_its_path() {
        let report = |lost, rebalances| json!([{ "groups": [{ "lost": lost, "rebalances": rebalances }] }]);
        let difference = |found| first_difference(&found, &report(0, 1), &["rebalances"]);
        assert_eq!(difference(report(0, 2)), None);
        assert_eq!(difference(report(5, 1)).unwrap(), "/0/groups/0/lost is 5, not 0");
    }
}
