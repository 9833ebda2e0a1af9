//! Recognises the settings of a Kafka Connect connector. They are not parsed, but a configuration that drops records
//! gets a warning.

use super::{Paste, Refusal};
use regex_lite::Regex;
use std::sync::LazyLock;

/// Builds a regex that matches a setting in properties, YAML or JSON, unless its line is a comment.
fn setting(name: &str, value: &str) -> Regex {
    let pattern = format!(r#"(?m)^[^#\n]*\b{name}["']?[ \t]*[=:][ \t]*["']?{value}"#);
    Regex::new(&pattern).expect("the patterns are constants")
}

static CLASS: LazyLock<Regex> = LazyLock::new(|| setting(r"connector\.class", r"\w"));
static TOLERATES_ALL: LazyLock<Regex> = LazyLock::new(|| setting(r"errors\.tolerance", r"all\b"));
static DLQ: LazyLock<Regex> = LazyLock::new(|| setting(r"errors\.deadletterqueue\.topic\.name", r"[\w$]"));

const DROPS_RECORDS: &str = "With errors.tolerance=all and no errors.deadletterqueue.topic.name, Kafka Connect drops each \
                             record that it cannot convert or transform. Give a sink connector a DLQ, or set \
                             errors.tolerance=none.";

/// Adds a warning to `read` if `text` configures a connector that drops records. If a connector's text was rejected,
/// the rejection names Kafka Connect.
pub(super) fn amend(read: Result<Paste, Refusal>, text: &str) -> Result<Paste, Refusal> {
    let drops_records = text.contains("errors.tolerance") && TOLERATES_ALL.is_match(text) && !DLQ.is_match(text);
    let warning = drops_records.then_some(DROPS_RECORDS);
    match read {
        Ok(mut paste) => {
            paste.cautions.extend(warning.map(str::to_owned));
            Ok(paste)
        }
        Err(_) if drops_records || text.contains("connector.class") && CLASS.is_match(text) => {
            let reason = "These are the settings of a connector of Kafka Connect, which are not checked here.";
            Err(Refusal::new(
                format!("{reason} {}", warning.unwrap_or_default()).trim_end(),
            ))
        }
        Err(refusal) => Err(refusal),
    }
}
