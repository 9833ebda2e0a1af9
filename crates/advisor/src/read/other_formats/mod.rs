//! Formats that are recognised but not supported. The refusal names the format, and suggests a command whose output can
//! be read instead.

mod texts;
mod tools;

use super::Refusal;
use super::commands::{KEYS, TOPICS};
use regex_lite::Regex;
use std::sync::OnceLock;
use texts::OTHER_TEXTS;
use tools::OTHER_TOOLS;

/// The number of non-empty lines at the start of a text that are searched. `LINE_CHARS` limits the length of each.
const START_LINES: usize = 80;
const LINE_CHARS: usize = 300;

struct OtherFormat {
    /// The format's name, worded to follow *This is*.
    name: &'static str,
    /// Sentences that say why the format is not read, or what to do instead. Often empty.
    advice: &'static str,
    /// A command whose output the user can paste instead. Empty if there is none.
    command: &'static str,
    /// Regular expressions that identify the format. A single match in one of the first lines is enough.
    patterns: &'static [&'static str],
}

/// Returns a refusal if `text` is the output of a known but unsupported tool.
pub(super) fn other_tool(text: &str) -> Option<Refusal> {
    static PATTERNS: OnceLock<Vec<Regex>> = OnceLock::new();
    refuse(text, OTHER_TOOLS, &PATTERNS)
}

/// Returns a refusal if `text` is another known but unsupported format, such as a log, a program or a list.
pub(super) fn other_text(text: &str) -> Option<Refusal> {
    static PATTERNS: OnceLock<Vec<Regex>> = OnceLock::new();
    refuse(text, OTHER_TEXTS, &PATTERNS)
}

fn refuse(text: &str, formats: &[OtherFormat], patterns: &OnceLock<Vec<Regex>>) -> Option<Refusal> {
    let compile = |format: &OtherFormat| Regex::new(&format.patterns.join("|")).expect("the patterns are constants");
    let patterns = patterns.get_or_init(|| formats.iter().map(compile).collect());
    let lines: Vec<&str> = first_lines(text).collect();
    let is_found = |pattern: &Regex| lines.iter().any(|line| pattern.is_match(line));
    let format = &formats[patterns.iter().position(is_found)?];
    let reason = format!("This is {}. {}", format.name, format.advice);
    Some(Refusal {
        reason: reason.trim_end().to_owned(),
        command: (!format.command.is_empty()).then(|| format.command.to_owned()),
    })
}

fn first_lines(text: &str) -> impl Iterator<Item = &str> {
    let lines = text.lines().map(str::trim).filter(|line| !line.is_empty());
    lines
        .take(START_LINES)
        .map(|line| &line[..line.floor_char_boundary(LINE_CHARS)])
}

/// Whether several lines have the same number of columns, as in CSV.
fn is_table(text: &str) -> bool {
    [',', ';', '\t'].into_iter().any(|separator| {
        let counts: Vec<usize> = first_lines(text).map(|line| line.matches(separator).count()).collect();
        counts.len() > 2 && counts.iter().all(|count| *count > 0 && *count == counts[0])
    })
}

/// Returns the line of the first syntax error, if `text` starts like a JSON object but is invalid.
fn broken_json_line(text: &str) -> Option<usize> {
    text.trim_start().strip_prefix('{')?.trim_start().strip_prefix('"')?;
    let mut values = serde_json::Deserializer::from_str(text).into_iter::<serde::de::IgnoredAny>();
    values.find_map(Result::err).map(|error| error.line())
}

/// Returns the refusal for a text in an unknown format. If the text may contain record keys, the refusal says how to
/// mark them.
pub(super) fn unknown(text: &str) -> Refusal {
    if let Some(line) = broken_json_line(text) {
        return Refusal::new(format!("This begins like JSON, but is not valid: see line {line}."));
    }
    let is_setting = |line: &str| {
        let name = line.split_once(['=', ':']).map_or("", |(name, _)| name.trim_end());
        name.contains(char::is_alphabetic) && !name.contains([' ', '\t', ',', '{', '"'])
    };
    let lines: Vec<&str> = first_lines(text).filter(|line| !line.starts_with('#')).collect();
    let has_settings = 2 * lines
        .iter()
        .filter(|line| is_setting(line) && line.contains(['=', ' ']))
        .count()
        > lines.len();
    if has_settings {
        return Refusal::new(
            "These look like settings, but none of them has a name that is read here. Write them with Kafka's names, \
             such as acks=1.",
        );
    }
    let is_list = first_lines(text).all(|line| !line.contains([' ', '\t', ',', '{', '[', '=']));
    let what = if text.trim_start().starts_with(['{', '[']) && text.trim_end().ends_with(['}', ']']) {
        "This is JSON of a kind that is not known here. If it has records, call the field with their keys “key”. \
         If it has settings, write them with Kafka's names, such as acks=1."
    } else if is_list {
        "This is a list of words, as kafka-topics --list prints one. If they are the keys of records, add a \
         first line “key”."
    } else if is_table(text) {
        "This is a table of a kind that is not known here. If it has the keys of records, add a first line that calls \
         their column “key”. You then see how they spread over the partitions."
    } else {
        "The format of this text is not known here."
    };
    let has_records = first_lines(text).all(|line| line.starts_with('{') && line.ends_with('}'));
    Refusal::with_command(what, if has_records { KEYS } else { TOPICS })
}
