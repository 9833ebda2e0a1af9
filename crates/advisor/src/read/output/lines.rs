//! The lines of a paste, without what logs, mails and web pages put around them.

use std::borrow::Cow;

/// The maximum number of lines. Tool output within the size limit never has more, but a list of keys can have millions.
const MAX_LINES: usize = 700_000;
/// The maximum length of a log prefix. Longer text before a tool's output does not count as one.
const MAX_PREFIX_BYTES: usize = 400;
const UUID_CHARS: usize = 36;

/// A line that is not empty.
pub(super) struct Line<'a> {
    /// The line's number in the paste, from 1. The lines inside a string with `\n` have the same number.
    pub(super) number: usize,
    pub(super) text: Cow<'a, str>,
}

impl Line<'_> {
    /// Whether the line was extracted from a quoted string. No terminal has wrapped such a line, and its neighbours can
    /// be any JSON fields.
    pub(super) fn is_unpacked(&self) -> bool {
        matches!(self.text, Cow::Owned(_))
    }
}

/// Splits `text` into non-empty lines without their quoting. Returns `None` if there are too many lines for tool
/// output.
pub(super) fn split(text: &str) -> Option<Vec<Line<'_>>> {
    let has_escapes = text.contains('\\');
    let mut lines = Vec::new();
    for (line, number) in text.split('\n').zip(1..) {
        let line = without_quoting(line);
        if has_escapes && has_escaped_space(line) {
            let pieces = unescaped(line).into_iter();
            lines.extend(pieces.map(|text| Line {
                number,
                text: text.into(),
            }));
        } else if !line.is_empty() {
            lines.push(Line {
                number,
                text: line.into(),
            });
        }
        if lines.len() > MAX_LINES {
            return None;
        }
    }
    Some(lines)
}

/// Removes the `>` of a quoted mail, the backticks of Markdown code, and the quotes around a string in an Ansible list.
fn without_quoting(line: &str) -> &str {
    let line = line.trim_ascii_end();
    match line.trim_ascii_start().as_bytes().first() {
        Some(b'>') => {
            let marks = line.len() - line.trim_start_matches(['>', ' ']).len();
            line[..marks].rfind('>').map_or(line, |last| &line[last + 1..])
        }
        Some(b'`') if line.contains([' ', '\t']) => line.trim_matches(['`', ' ']),
        Some(b'"') => {
            let string = line.trim_ascii_start()[1..].trim_end_matches(',').strip_suffix('"');
            let is_row = |inner: &&str| inner.contains(' ') && !inner.contains(['"', '\\']);
            string.filter(is_row).map_or(line, str::trim_ascii_end)
        }
        _ if line.ends_with('`') => line.trim_end_matches('`'),
        _ => line,
    }
}

/// Whether `line` seems to hold tool output as an escaped string, as in Ansible and JSON logs. A backslash alone is not
/// enough, because Windows paths have them too.
fn has_escaped_space(line: &str) -> bool {
    let has_escape = ["\\t", "\\n", "\\u0009", "\\\""]
        .iter()
        .any(|escape| line.contains(escape));
    has_escape && line.contains(['"', '\'']) || line.contains("\\tPartition")
}

/// Unescapes `line` and splits it at quotes and escaped line breaks.
fn unescaped(line: &str) -> Vec<String> {
    let quote = if line.contains('"') { '"' } else { '\'' };
    let line = line.replace("\\u0009", "\t");
    let mut text = String::with_capacity(line.len());
    let mut chars = line.chars();
    while let Some(char) = chars.next() {
        text.push(match char {
            '\\' => match chars.next() {
                Some('t') => '\t',
                Some('n' | 'r') | None => '\n',
                Some(other) => other,
            },
            _ if char == quote => '\n',
            _ => char,
        });
    }
    let pieces = text.lines().map(str::trim_end).filter(|piece| !piece.is_empty());
    pieces.take(MAX_LINES + 1).map(str::to_owned).collect()
}

/// The prefix that a log puts before each line, such as a container name and a timestamp.
#[derive(Clone, Copy, Default)]
pub(super) struct Prefix<'a> {
    example: &'a str,
}

impl<'a> Prefix<'a> {
    pub(super) fn new(example: &'a str) -> Self {
        let example = example.trim_ascii();
        Self {
            example: if example.len() > MAX_PREFIX_BYTES { "" } else { example },
        }
    }

    /// Removes as many leading words as the example prefix has, if the first or last of them matches the example's,
    /// ignoring digits. Otherwise returns `line` unchanged.
    pub(super) fn strip(self, line: &str) -> &str {
        let mut rest = line;
        let mut is_first_alike = None;
        let mut is_last_alike = true;
        for example in self.example.split_ascii_whitespace() {
            rest = rest.trim_ascii_start();
            let (word, after) = rest.split_at(rest.find([' ', '\t']).unwrap_or(rest.len()));
            is_last_alike = shape(word).eq(shape(example));
            is_first_alike.get_or_insert(is_last_alike);
            rest = after;
        }
        if is_last_alike || is_first_alike == Some(true) {
            rest
        } else {
            line
        }
    }
}

/// A word without its digits, which change from line to line.
fn shape(word: &str) -> impl Iterator<Item = u8> {
    word.bytes().filter(|byte| !byte.is_ascii_digit())
}

/// Whether `line` can be skipped without loss: a shell prompt, a comment, a separator, a log message or a tool's
/// remark.
pub(super) fn is_noise(line: &str) -> bool {
    const STARTS: [&str; 19] = [
        "$",
        "#",
        "%",
        "❯",
        "➜",
        "```",
        "PS ",
        "sleep ",
        "Note: This will",
        "SLF4J",
        "log4j:",
        "Picked up ",
        "Defaulted container",
        "Defaulting container",
        "Created topic",
        "Save this to use",
        "Successfully started",
        "Warning: You must run --verify",
        "The inter-broker throttle",
    ];
    const TITLES: [&str; 7] = [
        "SUMMARY",
        "CONFIGS",
        "PARTITIONS",
        "CLUSTER",
        "BROKERS",
        "TOPICS",
        "Config:",
    ];
    let mut words = line.split_ascii_whitespace();
    let is_prompt = |word: &str| word.len() > 1 && word.ends_with(['$', '#']) && word.contains(['@', ']', '-', ':']);
    let is_level = |word: &str| {
        matches!(
            word.trim_matches(['[', ']', ':']),
            "DEBUG" | "INFO" | "WARN" | "WARNING"
        )
    };
    !line.contains(char::is_alphanumeric) && !line.contains(['{', '}', '[', ']'])
        || STARTS.iter().any(|start| line.starts_with(start))
        || TITLES.contains(&line)
// The id of a cluster, in the output of rpk.
|| line.starts_with("redpanda.") && line.len() == "redpanda.".len() + UUID_CHARS
        || words.clone().take(3).any(is_prompt)
        || words.by_ref().take(6).any(is_level)
}
