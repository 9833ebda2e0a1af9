//! Parses the numbers and names in tool output. Each has a limit, so that corrupt text cannot produce an absurd
//! cluster.

use crate::cluster::{Leader, NodeNumber};
use partitura_engine::wire::check_topic_name;

const MAX_PARTITIONS: u32 = 200_000;
pub(super) const MAX_REPLICAS: usize = 100;
const MAX_MEMBERS: u32 = 1_000_000;
/// The largest accepted offset, chosen so that the sum of all offsets in a paste stays below 2^64.
const MAX_OFFSET: u64 = 100_000_000_000_000;
const MAX_GROUP_BYTES: usize = 255;
const MAX_RACK_BYTES: usize = 40;

fn at_most(text: &str, max: u32) -> Option<u32> {
    text.parse().ok().filter(|number| *number <= max)
}

pub(super) fn node(text: &str) -> Option<NodeNumber> {
    at_most(text, i32::MAX as u32)
}

pub(super) fn partition_index(text: &str) -> Option<u32> {
    text.parse().ok().filter(|index| is_partition_index(*index))
}

pub(super) fn is_partition_index(index: u32) -> bool {
    index < MAX_PARTITIONS
}

pub(super) fn partition_count(text: &str) -> Option<u32> {
    at_most(text, MAX_PARTITIONS).filter(|count| *count > 0)
}

pub(super) fn replication_factor(text: &str) -> Option<u32> {
    at_most(text, MAX_REPLICAS as u32).filter(|factor| *factor > 0)
}

pub(super) fn member_count(text: &str) -> Option<u32> {
    at_most(text, MAX_MEMBERS)
}

pub(super) fn leader(text: &str) -> Option<Leader> {
    match text {
        "-1" | "none" | "None" | "NONE" => Some(Leader::None),
        _ => node(text).map(Leader::Broker),
    }
}

/// Parses a cell with an offset. Returns `Some(None)` if the tool does not know the offset, and `None` if the cell is
/// invalid.
pub(super) fn offset(text: &str) -> Option<Option<u64>> {
    match text.parse::<i64>() {
        Ok(..0) => Some(None),
        Ok(offset) => (offset as u64 <= MAX_OFFSET).then_some(Some(offset as u64)),
        Err(_) => matches!(text, "-" | "unknown").then_some(None),
    }
}

/// Parses a list of node ids: `1,2,3`, `1, 2, 3` or `[1 2 3]`. Returns `None` if it is malformed or truncated, such as
/// after a comma or before the closing bracket.
pub(super) fn nodes(text: &str) -> Option<Vec<NodeNumber>> {
    let (text, has_brackets) = match text.strip_prefix('[') {
        Some(inner) => (inner.strip_suffix(']')?, true),
        None => (text, false),
    };
    let mut nodes = Vec::new();
    let mut rest = text.trim_ascii();
    while !rest.is_empty() {
        let (digits, after) = rest.split_at(rest.bytes().take_while(u8::is_ascii_digit).count());
        nodes.push(node(digits)?);
        rest = match after.strip_prefix(',') {
            Some("") => return None,
            Some(after) => after,
            None if has_brackets || after.is_empty() => after,
            None => return None,
        }
        .trim_ascii_start();
    }
    Some(nodes)
}

pub(super) fn topic_name(text: &str) -> Option<&str> {
    check_topic_name(text).is_ok().then_some(text)
}

pub(super) fn group_name(text: &str) -> Option<&str> {
    (text.len() <= MAX_GROUP_BYTES && !text.contains(char::is_control)).then_some(text)
}

/// Returns the rack name if it is short and plain, since a rack can be any text. Returns `None` otherwise, and for
/// placeholders such as `null`.
pub(super) fn rack(text: &str) -> Option<String> {
    let is_plain = text
        .bytes()
        .all(|byte| byte.is_ascii_alphanumeric() || b"-_/".contains(&byte));
    (is_plain && text.len() <= MAX_RACK_BYTES && !matches!(text, "" | "null" | "-")).then(|| text.to_owned())
}

/// The first word of a text, and the rest.
pub(super) fn first_word(text: &str) -> (&str, &str) {
    let text = text.trim_ascii();
    let (word, rest) = text.split_once([' ', '\t']).unwrap_or((text, ""));
    (word, rest.trim_ascii_start())
}

/// Returns the text before and after the first occurrence of `word`, or `None` unless that is a whole word followed by
/// whitespace.
pub(super) fn around_word<'a>(text: &'a str, word: &str) -> Option<(&'a str, &'a str)> {
    let (front, rest) = text.split_once(word)?;
    let is_whole = (front.is_empty() || front.ends_with([' ', '\t'])) && rest.starts_with([' ', '\t']);
    is_whole.then_some((front, rest.trim_ascii_start()))
}
