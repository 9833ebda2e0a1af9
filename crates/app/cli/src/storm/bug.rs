//! The command-line names of the bugs that can be injected to test the invariants.

use partitura_engine::node::Bug;

/// Returns the name of a bug for the command line: `NoTruncation` is `no-truncation`.
pub(crate) fn name(bug: Bug) -> String {
    let mut name = String::new();
    for letter in format!("{bug:?}").chars() {
        if letter.is_uppercase() && !name.is_empty() {
            name.push('-');
        }
        name.extend(letter.to_lowercase());
    }
    name
}

pub(crate) fn parse(text: &str) -> Result<Bug, String> {
    let known = || Bug::ALL.into_iter().map(name).collect::<Vec<_>>().join(", ");
    let found = Bug::ALL.into_iter().find(|bug| name(*bug) == text);
    found.ok_or_else(|| format!("the mistakes are {}", known()))
}
