//! Keys with their values, from properties or from variables.

use super::key_path::is_variable;
use super::librdkafka;
use crate::cluster::ValueOrigin;
use crate::read::Refusal;
use java_properties::{LineContent, PropertiesIter};

/// The words that the settings of Kafka and of the frameworks start with. A file of record keys rarely has them.
const FIRST_WORDS: &str = "advertised auto batch bootstrap broker buffer client compression consumer controlled \
    controller default delivery enable fetch group heartbeat isolation kafka key linger log max message metadata \
    micronaut min mp node num offsets partition process producer quarkus queue replica request retention retry sasl \
    security session spring ssl topic transaction unclean value zookeeper";

/// One setting as the file has it. It can be a secret, so it never leaves the reader.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct Pair {
    pub key: String,
    pub value: String,
    /// The line number, from 1, or 0 if it is unknown.
    pub line: usize,
    pub origin: ValueOrigin,
}

/// A file of properties.
pub(super) struct PropertiesFile {
    /// The pairs of each document in the file. Spring starts a new document at `#---`.
    pub documents: Vec<Vec<Pair>>,
    pub unread_lines: Vec<usize>,
}

impl Pair {
    pub(super) fn new(key: &str, value: &str, line: usize) -> Self {
        Self {
            key: key.to_owned(),
            value: value.trim().to_owned(),
            line,
            origin: ValueOrigin::Written,
        }
    }

    /// Splits `name=value`.
    pub(super) fn from_assignment(text: &str, line: usize) -> Option<Self> {
        let (key, value) = text.split_once('=')?;
        Some(Self::new(key.trim(), value, line))
    }

    /// Creates a pair for a default of a library or a container image.
    pub(super) fn from_default(key: &str, value: &str) -> Self {
        Self {
            origin: ValueOrigin::Default,
            ..Self::new(key, value, 0)
        }
    }

    /// Whether the value still depends on a variable or an expression.
    pub(super) fn is_unresolved(&self) -> bool {
        self.value.contains('$') || self.value.contains("{{") || self.value.starts_with('@')
    }
}

/// Whether `key` looks like a setting of Kafka, or of a framework that has a Kafka client.
pub(super) fn is_known_key(key: &str) -> bool {
    if is_variable(key) {
        return ["KAFKA_", "PRODUCER_", "CONSUMER_"]
            .iter()
            .any(|word| key.contains(word));
    }
    let key = key
        .strip_prefix('%')
        .and_then(|rest| rest.split_once('.'))
        .map_or(key, |(_, rest)| rest);
    let is_word = |word: &str| word.starts_with(|letter: char| letter.is_ascii_alphabetic());
    match key.split_once('.') {
        _ if key.contains([' ', '\t', '/', '{']) => false,
        // A stack trace begins with a class and a colon, and `kafka-features` prints versions as if they were settings.
        _ if key.ends_with("Exception") || key.ends_with(".version") => false,
        Some((first, rest)) => {
            is_word(rest) && (FIRST_WORDS.split(' ').any(|word| word == first) || rest.contains("kafka."))
        }
        None => matches!(key, "acks" | "retries" | "listeners"),
    }
}

/// Whether some line of `text` sets a key of Kafka, of librdkafka, or of a framework with a Kafka client.
pub(super) fn has_known_key(text: &str) -> bool {
    let keys = text
        .lines()
        .filter_map(|line| Some(line.split_once(['=', ':'])?.0.trim()));
    keys.map(|key| key.trim_start_matches("export ").trim_start_matches("- "))
        .any(is_known_key)
        || librdkafka::is_listed_in(text)
}

/// Reads properties, and variables as a shell or a `.env` file has them. `lines_before` is added to each line's number.
pub(super) fn from_properties(text: &str, lines_before: usize) -> Result<PropertiesFile, Refusal> {
    let lines: Vec<&str> = text.lines().collect();
    let mut file = PropertiesFile {
        documents: Vec::new(),
        unread_lines: Vec::new(),
    };
    let mut pairs = Vec::new();
    let is_list = librdkafka::is_listed_in(text);
    // The bytes are decoded as Latin-1, as Java does. Only ASCII is ever kept, so this does no harm.
    for line in PropertiesIter::new(text.as_bytes()) {
        let line = line.map_err(|error| {
            let line = error.line_number().unwrap_or(1) + lines_before;
            Refusal::new(format!(
                "These properties have a broken \\u escape in line {line}. Nothing of them was read."
            ))
        })?;
        let raw = lines
            .get(line.line_number().saturating_sub(1))
            .copied()
            .unwrap_or_default();
        let number = line.line_number() + lines_before;
        match line.consume_content() {
            LineContent::Comment(_) if matches!(raw.trim_end(), "#---" | "!---") => {
                file.documents.push(std::mem::take(&mut pairs));
            }
            LineContent::Comment(_) => {}
            LineContent::KVPair(key, value) => {
                let is_assigned = raw
                    .trim_start()
                    .strip_prefix(&key)
                    .is_none_or(|rest| rest.trim_start().starts_with(['=', ':']));
                let pair = match key.as_str() {
                    "export" | "ENV" | "-" | "-e" => Pair::from_assignment(&value, number),
                    _ => (is_assigned || is_known_key(&key) || is_list && key.contains(['.', '_']))
                        .then(|| Pair::new(&key, &value, number)),
                };
                match pair {
                    Some(pair) => pairs.extend(split_list(unquoted(pair))),
                    None => file.unread_lines.push(number),
                }
            }
        }
    }
    file.documents.push(pairs);
    Ok(file)
}

/// Parses properties that are embedded as a string in another file, starting at its line `first_line`.
pub(super) fn from_inner_properties(text: &str, first_line: usize) -> Vec<Pair> {
    let file = from_properties(text, first_line.saturating_sub(1));
    file.map(|file| file.documents.concat()).unwrap_or_default()
}

/// Strips quotes and a trailing comment from an environment variable, as a shell does. A Java property keeps them, and
/// so has a wrong value.
fn unquoted(mut pair: Pair) -> Pair {
    if is_variable(&pair.key) {
        let value = pair.value.split(" #").next().unwrap_or_default();
        pair.value = value.trim().trim_matches(['"', '\'']).to_owned();
    }
    pair
}

/// Splits a line such as `acks=1, retries=0`, which people also write, into one pair per setting.
fn split_list(pair: Pair) -> Vec<Pair> {
    let mut items = pair.value.split(',');
    let first = Pair::new(&pair.key, items.next().unwrap_or_default(), pair.line);
    let others = items.map(|item| Pair::from_assignment(item, pair.line).filter(|other| is_known_key(&other.key)));
    std::iter::once(Some(first))
        .chain(others)
        .collect::<Option<_>>()
        .unwrap_or_else(|| vec![pair])
}
