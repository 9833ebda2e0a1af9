//! The output of `kafka-console-consumer`. Its fields have names and always the same order (`DefaultMessageFormatter`).

use super::skeleton::{JSON, is_separator_char, marks_in_front};
use super::template::examples;
use crate::pattern::{FieldKind, NO_HEADERS, Pattern};
use tiny_sort::stable::sort;

/// The labels that precede the fields, in output order. A timestamp's label is part of the field itself.
const NAMES: [(&str, FieldKind); 7] = [
    ("CreateTime:", FieldKind::Timestamp),
    ("LogAppendTime:", FieldKind::Timestamp),
    ("NO_TIMESTAMP", FieldKind::Timestamp),
    ("Partition:", FieldKind::Partition),
    ("Offset:", FieldKind::Offset),
    ("Delivery:", FieldKind::Other),
    ("Epoch:", FieldKind::Other),
];
/// The longest `key.separator` that is recognised, in bytes.
const MAX_SEPARATOR: usize = 16;

/// Finds the pattern of these records, which end with `end`; `None` if they are not from the console consumer.
pub(super) fn pattern(records: &[&str], end: &str) -> Option<Pattern> {
    let named: Vec<&str> = records.iter().copied().filter(|record| begins(record)).collect();
    let fits = |pattern: &Pattern| named.iter().filter_map(|record| pattern.cut(record.as_bytes())).count();
    // `max_by_key` returns the last maximum, so the reverse order prefers the first example.
    let patterns = examples(&named)
        .rev()
        .filter_map(|example| by_example(example, records, end));
    patterns.max_by_key(fits)
}

/// Returns whether a record begins as the console consumer begins one: with a label, or with `NO_HEADERS`.
fn begins(record: &str) -> bool {
    NAMES.iter().any(|(name, _)| record.starts_with(name)) || record.as_bytes().starts_with(NO_HEADERS)
}

/// Derives a pattern from the labelled fields of one `example`. All `records` then show which fields follow them.
/// A labelled field is one such as `Partition:3`. `end` is the text that ends a record.
fn by_example(example: &str, records: &[&str], end: &str) -> Option<Pattern> {
    let mut rest = example;
    let mut parts = Vec::new();
    let mut separator = "";
    for (index, (name, kind)) in NAMES.into_iter().enumerate() {
        let Some(field) = rest.strip_prefix(name) else { continue };
        // Skip the field's value: `NOT_PRESENT`, or a number that may be negative.
        let field = field.strip_prefix("NOT_PRESENT").unwrap_or(field);
        rest = field
            .strip_prefix('-')
            .unwrap_or(field)
            .trim_start_matches(|char: char| char.is_ascii_digit());
        // A part of the pattern is a field with the text before it. A timestamp's label belongs to the field itself.
        let before = if kind == FieldKind::Timestamp {
            separator.to_owned()
        } else {
            [separator, name].concat()
        };
        parts.push((before, kind));
        // The text between two names is the separator between all fields.
        let next = NAMES[index + 1..].iter().filter_map(|(name, _)| rest.find(name)).min();
        separator = match next.filter(|next| (1..=MAX_SEPARATOR).contains(next)) {
            Some(next) => &rest[..next],
            // With only one label, the separator is the punctuation that follows its value.
            None if separator.is_empty() => first_marks(rest),
            None => separator,
        };
        rest = rest.strip_prefix(separator)?;
    }

    // The record may consist of labelled fields only.
    if rest.is_empty() && !parts.is_empty() {
        return Some(Pattern::from_parts(parts, end));
    }
    if separator.is_empty() {
        // No label has shown the separator. The record must then begin with `NO_HEADERS`, and the separator follows.
        separator = first_marks(rest.strip_prefix(std::str::from_utf8(NO_HEADERS).ok()?)?);
    }
    if separator.is_empty() {
        return None;
    }

    // Take all that follows the labelled fields as one value. That must fit 80 % of the records with a label.
    let labelled_count = parts.len();
    let open_ended = Pattern::from_parts(
        [
            parts.as_slice(),
            &[(separator_after(labelled_count, separator), FieldKind::Value)],
        ]
        .concat(),
        end,
    );
    let cells = records.iter().filter_map(|record| open_ended.cut(record.as_bytes()));
    let rests: Vec<&str> = cells
        .filter_map(|cells| std::str::from_utf8(cells[labelled_count]).ok())
        .collect();
    if rests.len() * 10 < records.iter().filter(|record| begins(record)).count() * 8 {
        return None;
    }

    let unlabelled = unnamed(&rests, separator).into_iter().enumerate();
    parts.extend(unlabelled.map(|(index, kind)| (separator_after(labelled_count + index, separator), kind)));
    Some(Pattern::from_parts(parts, end))
}

/// Returns the text that follows this number of fields: nothing comes before the first field.
fn separator_after(fields: usize, separator: &str) -> String {
    if fields == 0 {
        String::new()
    } else {
        separator.to_owned()
    }
}

/// Finds the separator at the start of `text`. A key may begin with punctuation too, so only punctuation that occurs
/// again later counts as the separator.
fn first_marks(text: &str) -> &str {
    // Two tabs are the default separator on both sides of an empty key.
    if text.starts_with("\t\t") {
        return "\t";
    }
    let (marks, rest) = text.split_at(text.find(|char| !is_separator_char(char)).unwrap_or(text.len()));
    let ends = marks.char_indices().map(|(at, char)| at + char.len_utf8()).rev();
    let recurring = ends.map(|end| &marks[..end]).find(|marks| rest.contains(marks));
    let in_front = &text[..marks_in_front(text)];
    recurring.unwrap_or(if in_front.is_empty() { marks } else { in_front })
}

/// Detects which of the unlabelled fields the records have: headers, key and value.
/// `rests` has the text of each record after its labelled fields. In it, a JSON value has been replaced by `JSON`.
fn unnamed(rests: &[&str], separator: &str) -> Vec<FieldKind> {
    let with_json = rests.iter().filter(|rest| rest.ends_with(JSON));
    let is_json = with_json.clone().count() * 2 > rests.len();
    // The number of separators in most records: in front of a JSON value, otherwise in the whole text.
    let count = |text: &str| text.matches(separator).count() as u32;
    let mut counts: Vec<u32> = if is_json {
        with_json.map(|rest| count(&rest[..rest.len() - JSON.len()])).collect()
    } else {
        rests.iter().map(|rest| count(rest)).collect()
    };
    sort(&mut counts);
    // A key or a value can contain the separator too, so take a low count: the tenth percentile.
    let separators = counts.get(counts.len() / 10).copied().unwrap_or(0);

    let begins_with_no_headers = |rest: &&str| rest.as_bytes().starts_with(NO_HEADERS);
    let begins_with_header = |rest: &&str| {
        let name = rest.split([':', ' ', '\t']).next().unwrap_or_default();
        begins_with_no_headers(rest) || (!name.is_empty() && rest[name.len()..].starts_with(':'))
    };
    // Counting separators is reliable only for a tab, or in front of JSON if it is not a header's colon.
    let is_countable = separator == "\t" || (is_json && !separator.contains(':'));
    let has_headers = rests.iter().any(begins_with_no_headers)
        || (separators > 1 && is_countable && rests.iter().all(begins_with_header));

    let value = if is_json {
        FieldKind::JsonValue
    } else {
        FieldKind::Value
    };
    // The console consumer prints the value by default, so there is a key only if a field is left for it.
    match (has_headers, separators) {
        (true, 0) => vec![FieldKind::Headers],
        (true, 1) => vec![FieldKind::Headers, value],
        (true, _) => vec![FieldKind::Headers, FieldKind::Key, value],
        (false, 0) => vec![value],
        (false, _) => vec![FieldKind::Key, value],
    }
}
