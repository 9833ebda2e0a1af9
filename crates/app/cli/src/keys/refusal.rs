//! The message for a file that may have been misread.

use super::layout::{arguments, confirmation};
use super::reading::Reading;
use partitura_keys::{BadKind, DUMP_COMMAND, Guess, Problem, Refusal};

const DESCRIBE_FORMAT: &str = "Describe a record with --format, as for kcat -f: --format '%p %k %s'.";

/// Shows the first unexplained line, how the file was read, and the ways to get an answer.
pub(super) fn message(refusal: &Refusal, guess: &Guess, reading: &Reading, topics: &[String]) -> String {
    format!(
        "{}\n  line {}: {}\n\n{}\n{}\nThis command makes a dump that needs no options:\n  {DUMP_COMMAND}",
        refusal.reason(),
        refusal.line.number,
        refusal.line.excerpt,
        reading.text(),
        option(refusal.problem, guess, topics)
    )
}

/// Returns the advice for a problem, which usually names the command-line option that settles it.
fn option(problem: Problem, guess: &Guess, topics: &[String]) -> String {
    const ESCAPE_KEYS: &str = "Print binary keys with BytesDeserializer, or in hexadecimal for --as hex.";
    if problem.needs_topic() {
        return format!("Choose one with --topic: {}.", topics.join(", "));
    }
    if let (Problem::Ambiguous, Some(ambiguity)) = (problem, guess.ambiguities.first()) {
        return format!(
            "If the assumption is right, add {}.",
            arguments(&ambiguity.layout, &guess.layout)
        );
    }
    // The file may have been read correctly after all, which the user can confirm with an option.
    if problem.can_be_overruled() {
        return format!(
            "{DESCRIBE_FORMAT}\nIf the keys above are correct, add {}.",
            confirmation(&guess.layout)
        );
    }
    // The only other problems left are about binary keys. For bad rows, the advice is for the first one.
    let Problem::BadRows { first, .. } = problem else {
        return ESCAPE_KEYS.to_owned();
    };
    let option = match first {
        BadKind::NotUtf8 => ESCAPE_KEYS,
        BadKind::NotAKey => {
            "Turn it into a string with jq -c '.key |= tojson', or choose a field inside it with --key."
        }
        BadKind::ColumnCount => "Correct that line: a field that contains the separator needs quotes.",
        BadKind::BadWeight => "Correct that line, choose another field with --weight, or add --weight none.",
        BadKind::BadTimestamp => "Choose another field with --timestamp, or add --timestamp none.",
        BadKind::TooManyKeys => "Take a smaller sample.",
        BadKind::NotJson
        | BadKind::DamagedJson
        | BadKind::MissingField
        | BadKind::UnfinishedQuote
        | BadKind::RowTooLong => DESCRIBE_FORMAT,
        BadKind::NotHex
        | BadKind::NotBase64
        | BadKind::NotInt
        | BadKind::NotLong
        | BadKind::NotUuid
        | BadKind::NotEscaped => "Choose the encoding of the keys with --as.",
    };
    option.to_owned()
}
