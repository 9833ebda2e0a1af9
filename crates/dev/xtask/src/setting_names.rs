//! Tests that code outside the engine refers to settings and metrics by their constants, which the compiler checks.

use crate::source::{self, Source};
use std::collections::BTreeSet;

/// The folders in which a name may be a string: the engine, the storms that generate scenarios, and code that reads
/// external text.
const STRINGS_ALLOWED: [&str; 3] = [
    "crates/sim/engine/",
    "crates/sim/invariants/",
    "crates/tools/serve/src/api/",
];

/// The calls that look up a literal name at run time. Lookups are only meant for names parsed from text.
const LOOKUPS: [&str; 3] = ["Setting::find(\"", "Setting::named(\"", "Metric::named(\""];

/// Returns the setting names declared in attributes such as `#[setting(620, linger.ms, …)]`. Single-word names are
/// skipped, because they are also common words.
fn declared(source: &Source) -> impl Iterator<Item = &str> {
    let attributes = source.text.split("#[setting(").skip(1);
    let names = attributes.filter_map(|attribute| Some(attribute.split(',').nth(1)?.trim()));
    names.filter(|name| name.contains('.'))
}

#[test]
fn no_setting_or_metric_is_named_by_a_string() {
    let sources = source::all().unwrap();
    let of_engine = sources.iter().filter(|one| one.path.starts_with("crates/sim/engine/"));
    let names: BTreeSet<&str> = of_engine.flat_map(declared).collect();
    assert!(names.len() > 200, "the declarations are not found");
    let mut found = Vec::new();
    for source in sources.iter().filter(|source| !source.is_test()) {
        if STRINGS_ALLOWED.iter().any(|folder| source.path.starts_with(folder)) {
            continue;
        }
        let code = source.code();
        // A string literal is the text between two quotes.
        let strings = code.split('"').filter(|text| names.contains(text));
        let lookups = LOOKUPS.into_iter().filter(|call| code.contains(call));
        found.extend(strings.chain(lookups).map(|text| format!("{}: {text}", source.path)));
    }
    assert_eq!(found, Vec::<String>::new(), "write Setting::LINGER_MS or Metric::LAG");
}
