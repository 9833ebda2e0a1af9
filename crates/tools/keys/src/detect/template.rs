//! Output of a tool with a custom format, such as kcat with `-f 'Topic %t [%p] at offset %o: key %k: %s\n'`.

use super::metadata;
use super::skeleton::{JSON, closing_brackets, is_separator_char, marks_in_front};
use super::split::{Parts, headers_key_and_numbers, only_numbers};
use super::text::separator;
use crate::pattern::{FieldKind, Pattern};

/// The number of leading records to try as an example. The record whose pattern fits most others decides.
const EXAMPLES: usize = 5;

/// The words that tools write in front of a field.
const LABELS: [(&str, FieldKind); 16] = [
    ("topic", FieldKind::Topic),
    ("partition", FieldKind::Partition),
    ("part", FieldKind::Partition),
    ("p", FieldKind::Partition),
    ("offset", FieldKind::Offset),
    ("o", FieldKind::Offset),
    ("key", FieldKind::Key),
    ("k", FieldKind::Key),
    ("value", FieldKind::Value),
    ("payload", FieldKind::Value),
    ("message", FieldKind::Value),
    ("v", FieldKind::Value),
    ("timestamp", FieldKind::Timestamp),
    ("time", FieldKind::Timestamp),
    ("ts", FieldKind::Timestamp),
    ("headers", FieldKind::Headers),
];

/// Returns whether a word is one of the labels, and not an abbreviation, which could be anything.
pub(crate) fn is_label(word: &str) -> bool {
    let mut labels = LABELS
        .iter()
        .map(|(label, _)| *label)
        .chain(["CreateTime", "LogAppendTime", "NO_HEADERS"]);
    word.len() > 2 && labels.any(|label| label.eq_ignore_ascii_case(word))
}

/// Returns the kind of field that the last word of `text` announces.
pub(super) fn label_in(text: &str) -> Option<FieldKind> {
    let word = text
        .rsplit(|char: char| !char.is_alphabetic())
        .find(|word| !word.is_empty())?;
    let known = LABELS.into_iter().find(|(label, _)| word.eq_ignore_ascii_case(label));
    known.map(|(_, kind)| kind)
}

/// A field found in an example record. Its positions are byte offsets.
#[derive(Clone, Copy, Debug)]
struct FieldMatch {
    /// The start of the label in front of the field.
    label: usize,
    start: usize,
    /// The end of the field. `None` for free text, which ends at the label of the next field.
    end: Option<usize>,
    kind: FieldKind,
}

/// Finds the pattern of these records, which end with `end`; `None` if the records do not show their fields.
pub(super) fn pattern(records: &[&str], end: &str) -> Option<Pattern> {
    // A number in brackets is usually a partition. It is part of the key if nothing else distinguishes the keys.
    let with_partition = best_pattern(records, end, true).filter(|pattern| !splits_a_key(pattern, records));
    with_partition.or_else(|| best_pattern(records, end, false))
}

/// Returns whether the pattern finds only one key, with different numbers right behind it: `cart[1]`, `cart[2]`.
fn splits_a_key(pattern: &Pattern, records: &[&str]) -> bool {
    let columns = columns(pattern, records);
    let key = pattern.fields().position(|kind| kind == FieldKind::Key);
    let Some([keys, numbers]) = key.and_then(|key| columns.get(key..key + 2)) else {
        return false;
    };
    let is_alike = |texts: &[String]| texts.iter().all(|text| *text == texts[0]);
    let is_joined = |key: &String| {
        records
            .iter()
            .any(|record| record.contains(&format!("{key}[{}]", numbers[0])))
    };
    is_alike(keys) && !is_alike(numbers) && keys.first().is_some_and(is_joined)
}

/// Returns the records from which to derive a pattern. The first ones may all have an empty key, which looks like a
/// longer separator, so the longest record is an example, too.
pub(super) fn examples<'a>(records: &[&'a str]) -> impl DoubleEndedIterator<Item = &'a str> {
    let longest = records.iter().max_by_key(|record| record.len());
    records.iter().take(EXAMPLES).chain(longest).copied()
}

/// Derives a pattern from each example, and returns the one that fits the most records, if it fits 80 % of them.
fn best_pattern(records: &[&str], end: &str, brackets_are_fields: bool) -> Option<Pattern> {
    let mut best = None;
    let mut best_fits = 0;
    for example in examples(records) {
        let mut found = found_in(example);
        // A number in brackets is the only match whose kind is `Other`.
        found.retain(|found| brackets_are_fields || found.kind != FieldKind::Other);
        if !suggests_template(&found) {
            continue;
        }
        // The same words in all records can be a label between fields, or the only key of the file. Both are tried.
        for words_are_text in [true, false] {
            let Some((parts, trailing_text)) = parts(example, &found, records, words_are_text) else {
                continue;
            };
            let pattern = refined(parts, &(trailing_text + end), records);
            let fits = records
                .iter()
                .filter(|record| pattern.cut(record.as_bytes()).is_some())
                .count();
            if pattern.fields().any(|kind| kind == FieldKind::Key) && fits > best_fits {
                best = Some(pattern);
                best_fits = fits;
            }
        }
    }
    if best_fits * 10 >= records.len() * 8 {
        best
    } else {
        None
    }
}

/// Finds the end of records that begin with a label and have several lines; `None` if each line is a record.
///
/// Example: `Key (6 bytes): cart-2`, `Value (5 bytes): hello`, `Partition: 4`, `--`. `skeleton` is the start of the
/// file, with `{}` in place of each JSON value.
pub(super) fn record_end(skeleton: &str) -> Option<String> {
    let body = skeleton.trim_start_matches(['\n', '\r']);
    let (label_length, _) = label(body)?;
    let first_label = &body[..label_length];
    let starts: Vec<usize> = body
        .match_indices(first_label)
        .map(|(start, _)| start)
        .filter(|start| *start == 0 || body[..*start].ends_with('\n'))
        .collect();
    let lines = body.lines().filter(|line| !line.is_empty()).count();
    // There must be at least two records, with two lines or more on average.
    if starts.len() < 2 || starts.len() * 2 > lines {
        return None;
    }

    // The terminator is the end that all records share, from its first line break on.
    let records: Vec<&str> = starts.windows(2).map(|pair| &body[pair[0]..pair[1]]).collect();
    let first = records[0].as_bytes();
    let common_suffix_length = |record: &&str| {
        first
            .iter()
            .rev()
            .zip(record.as_bytes().iter().rev())
            .take_while(|(one, other)| one == other)
            .count()
    };
    let length = records.iter().map(common_suffix_length).min()?;
    let end = &first[first.len() - length..];
    let from = end.iter().position(|byte| *byte == b'\n')?;
    String::from_utf8(end[from..].to_vec()).ok()
}

/// Returns whether the fields are evidence of a template: a JSON value, or several fields. A single label could just be
/// part of a key.
fn suggests_template(found: &[FieldMatch]) -> bool {
    found.iter().any(|found| found.kind == FieldKind::JsonValue) || found.len() > 1
}

/// Finds the fields of an example that can be recognised alone: with a label, in brackets, or JSON.
fn found_in(example: &str) -> Vec<FieldMatch> {
    let mut found = Vec::new();
    let mut position = 0;
    let mut previous_char = ' ';
    while let Some(char) = example[position..].chars().next() {
        let rest = &example[position..];
        let bracket_digits = rest.strip_prefix('[').map_or(0, digits);
        // The example has `{}` in place of each JSON value.
        if rest.starts_with(JSON) {
            let end = Some(position + JSON.len());
            match found.last_mut() {
                // The JSON is the field that the last label has opened, as in `value: {…}`.
                Some(FieldMatch {
                    start,
                    end: open @ None,
                    kind,
                    ..
                }) if *start == position => {
                    *open = end;
                    *kind = if *kind == FieldKind::Key {
                        FieldKind::Key
                    } else {
                        FieldKind::JsonValue
                    };
                }
                _ => found.push(FieldMatch {
                    label: position,
                    start: position,
                    end,
                    kind: FieldKind::JsonValue,
                }),
            }
            position += JSON.len();
        } else if bracket_digits > 0 && rest[1 + bracket_digits..].starts_with(']') {
            // A number in brackets, such as `[4]`. Its meaning is decided later.
            found.push(FieldMatch {
                label: position,
                start: position + 1,
                end: Some(position + 1 + bracket_digits),
                kind: FieldKind::Other,
            });
            position += 1 + bracket_digits;
        } else if !previous_char.is_alphanumeric()
            && let Some((length, kind)) = label(rest)
        {
            position = labelled(example, position, length, kind, &mut found);
        } else {
            position += char.len_utf8();
        }
        previous_char = example[..position].chars().next_back().unwrap_or(' ');
    }
    found
}

/// Recognises a label at the start of `rest`. Returns its length, including the punctuation after it, and the kind of
/// its field.
fn label(rest: &str) -> Option<(usize, FieldKind)> {
    let word = rest.find(|char: char| !char.is_alphabetic()).unwrap_or(rest.len());
    let (_, kind) = LABELS
        .into_iter()
        .find(|(label, _)| rest[..word].eq_ignore_ascii_case(label))?;
    let marks = marks_in_front(&rest[word..]);
    let is_joined = rest[word..].starts_with(['-', '_', '/', '.', '+', '@']);
    let is_label = marks > 0 && !is_joined && (word > 1 || rest[word..].starts_with('='));
    is_label.then_some((word + marks, kind))
}

/// Adds the field that follows a label to `found`. Returns the byte offset at which the search continues.
fn labelled(
    example: &str,
    label_start: usize,
    label_length: usize,
    kind: FieldKind,
    found: &mut Vec<FieldMatch>,
) -> usize {
    let start = label_start + label_length;
    let digit_count = digits(&example[start..]);
    let is_length = example[label_start..start].ends_with('(') && digit_count > 0;
    if is_length {
        // `Key (6 bytes): cart-2` has two fields: the length, and free text after `): `.
        let length_kind = if kind == FieldKind::Key {
            FieldKind::KeyLength
        } else {
            FieldKind::ValueLength
        };
        let end = start + digit_count;
        found.push(FieldMatch {
            label: label_start,
            start,
            end: Some(end),
            kind: length_kind,
        });
        let rest = &example[end..];
        let Some(close) = rest.find(')') else { return end };
        let separator_length = marks_in_front(&rest[close..]);
        found.push(FieldMatch {
            label: end,
            start: end + close + separator_length,
            end: None,
            kind,
        });
        return end + close + separator_length;
    }

    // A number ends with its digits. Any other field is free text, whose end is not known yet.
    let is_number = matches!(kind, FieldKind::Partition | FieldKind::Offset | FieldKind::Timestamp) && digit_count > 0;
    found.push(FieldMatch {
        label: label_start,
        start,
        end: is_number.then_some(start + digit_count),
        kind,
    });
    if is_number { start + digit_count } else { start }
}

fn digits(text: &str) -> usize {
    text.bytes().take_while(u8::is_ascii_digit).count()
}

/// Returns the fields of the example, each with the text in front of it, and the text behind the last field. `found`
/// has the fields that are recognised already, and this looks at the gaps between them.
///
/// Words in a gap are fixed text if `words_are_text` is set and 90 % of the records have them. Otherwise they are a
/// field without a label, which may be the key.
fn parts(example: &str, found: &[FieldMatch], records: &[&str], words_are_text: bool) -> Option<(Parts, String)> {
    let mut parts = Vec::new();
    // The end of the previous field. If that field is free text, whose end is not known yet, this is its start.
    let mut end = 0;
    let mut is_free_text = false;
    let is_in_most_records =
        |text: &str| records.iter().filter(|record| record.contains(text)).count() * 10 >= records.len() * 9;

    // `None` stands for the end of the record.
    let all = found.iter().copied().map(Some).chain([None]);
    for next in all {
        // The gap reaches up to the label of the next field. It includes the previous field, if that is free text.
        let gap = &example[end..next.map_or(example.len(), |next| next.label)];
        // The separator is the punctuation at the gap's end, except for brackets that close the field, as in `cart[1]`.
        let separator_length = if next.is_some() {
            let (field, punctuation) = gap.split_at(gap.trim_end_matches(is_separator_char).len());
            // After a field with a known end, the gap begins with that field's separator, which is skipped.
            let start = if is_free_text || end == 0 {
                0
            } else {
                marks_in_front(field)
            };
            punctuation.len() - closing_brackets(&field[start..], punctuation)
        } else {
            0
        };

        let field_end = end + gap.len() - separator_length;
        // The start of the fixed text in front of the next field.
        let mut literal_start = end;
        if is_free_text {
            // An example with an empty field does not show where its separators are.
            if field_end == end {
                return None;
            }
            literal_start = field_end;
        } else {
            // There is no separator in front of the first field.
            let start = if end == 0 {
                0
            } else {
                end + marks_in_front(gap).min(gap.len() - separator_length)
            };
            let has_words = start < field_end;
            if has_words && !(words_are_text && is_in_most_records(gap)) {
                parts.push((example[end..start].to_owned(), FieldKind::Key));
                literal_start = field_end;
            }
        }

        let Some(next) = next else {
            return Some((parts, example[literal_start..].to_owned()));
        };
        parts.push((example[literal_start..next.start].to_owned(), next.kind));
        is_free_text = next.end.is_none();
        end = next.end.unwrap_or(next.start);
    }
    None
}

/// Builds the pattern, and finds out the meaning of fields without a label. Each part is a field with the fixed text in
/// front of it, and `behind` is the text after the last field.
fn refined(mut parts: Parts, behind: &str, records: &[&str]) -> Pattern {
    name_json(&mut parts);
    let columns = columns(&Pattern::from_parts(parts.clone(), behind), records);

    // The key is the last candidate before the value, else the first one after it. The candidate before the key is
    // usually the topic.
    let value = parts
        .iter()
        .position(|(_, kind)| matches!(kind, FieldKind::Value | FieldKind::JsonValue));
    let candidates: Vec<usize> = (0..parts.len())
        .filter(|index| parts[*index].1 == FieldKind::Key)
        .collect();
    let in_front = candidates
        .iter()
        .rfind(|index| value.is_none_or(|value| **index < value));
    let Some(key) = in_front.or(candidates.first()).copied() else {
        return Pattern::from_parts(parts, behind);
    };

    // The values of a field such as `[4]` may show its meaning. Otherwise the first such number is the partition, and
    // a further one the offset.
    let numbers = |index: usize| {
        columns[index]
            .iter()
            // -1 stands for a text that is not a number.
            .map(|text| text.parse().unwrap_or(-1))
            .collect::<Vec<i64>>()
    };
    let others: Vec<usize> = (0..parts.len())
        .filter(|index| parts[*index].1 == FieldKind::Other)
        .collect();
    let values: Vec<Vec<i64>> = others.iter().map(|index| numbers(*index)).collect();
    for (index, kind) in others.iter().zip(metadata::of_numbers(&values, &columns[key])) {
        let has_partition = parts.iter().any(|(_, kind)| *kind == FieldKind::Partition);
        let is_number = numbers(*index).iter().all(|number| *number >= 0);
        parts[*index].1 = kind.unwrap_or(if !is_number {
            FieldKind::Other
        } else if has_partition {
            FieldKind::Offset
        } else {
            FieldKind::Partition
        });
    }

    let partitions = parts
        .iter()
        .position(|(_, kind)| *kind == FieldKind::Partition)
        .map(numbers);
    let mut behind = behind.to_owned();
    // Split headers and numeric metadata off the key. Another candidate is a list of numbers, or else the topic. In
    // reverse order, because one field may become several.
    for index in candidates.into_iter().rev() {
        let (subfields, behind_key) = if index == key {
            headers_key_and_numbers(&columns[key], partitions.as_deref())
        } else {
            let numbers = only_numbers(&columns[index], &columns[key]);
            (
                numbers.unwrap_or_else(|| vec![(String::new(), FieldKind::Topic)]),
                String::new(),
            )
        };
        // The subfields replace the candidate. The first of them inherits the text in front of it.
        let (before, _) = parts.remove(index);
        match parts.get_mut(index) {
            Some((next, _)) => next.insert_str(0, &behind_key),
            None => behind.insert_str(0, &behind_key),
        }
        let prefixes = std::iter::once(before).chain(std::iter::repeat(String::new()));
        let subfields = prefixes
            .zip(subfields)
            .map(|(before, (text, kind))| (before + &text, kind));
        parts.splice(index..index, subfields.collect::<Vec<_>>());
    }
    with_text_value(&mut parts, &columns[key]);
    Pattern::from_parts(parts, &behind)
}

/// Adds a text value to a pattern that ends with the key, if all keys contain the same separator.
fn with_text_value(parts: &mut Parts, keys: &[String]) {
    let ends_with_key = parts.last().is_some_and(|(_, kind)| *kind == FieldKind::Key);
    let keys: Vec<&str> = keys.iter().map(String::as_str).collect();
    if ends_with_key && let Some(between) = separator(&keys) {
        parts.push((between.to_owned(), FieldKind::Value));
    }
}

/// Assigns roles to the JSON fields: the last one is the value. The one before it is the key, unless another field is
/// labelled as the key.
fn name_json(parts: &mut Parts) {
    let json: Vec<usize> = (0..parts.len())
        .filter(|index| parts[*index].1 == FieldKind::JsonValue)
        .collect();
    let has_key = parts.iter().any(|(_, kind)| *kind == FieldKind::Key);
    if let Some((_, others)) = json.split_last() {
        for (from_last, index) in others.iter().rev().enumerate() {
            parts[*index].1 = if from_last == 0 && !has_key {
                FieldKind::Key
            } else {
                FieldKind::Other
            };
        }
    }
}

/// Splits the records with `pattern`, and returns one column of texts per field.
fn columns(pattern: &Pattern, records: &[&str]) -> Vec<Vec<String>> {
    let mut columns = vec![Vec::new(); pattern.fields().len()];
    for cells in records.iter().filter_map(|record| pattern.cut(record.as_bytes())) {
        for (column, cell) in columns.iter_mut().zip(cells) {
            column.push(String::from_utf8_lossy(cell).into_owned());
        }
    }
    columns
}
