//! Lines with a key and a value that can be any text.

use super::skeleton::{closing_brackets, is_separator_char};
use super::split::{Parts, key_and_numbers};
use crate::distinct::distinct;
use crate::pattern::{FieldKind, Pattern};

/// Finds the pattern of these records, which end with `end`. Either numbers in them are metadata that a tool wrote, or
/// all of them contain a text that can only be a separator.
pub(super) fn pattern(records: &[&str], end: &str) -> Option<Pattern> {
    if records.len() < 2 {
        return None;
    }
    let texts: Vec<String> = records.iter().map(|record| (*record).to_owned()).collect();
    // Each part is a field with the literal text before it. No other field gives the partitions, hence `None`.
    let (mut parts, after_last_field) = key_and_numbers(&texts, None);
    let end = &(after_last_field + end);
    // Find the separator between the key and a value. Without numeric metadata, it is the only evidence of a pattern.
    let between = if parts.len() > 1 {
        behind_key(&parts, &Pattern::from_parts(parts.clone(), end), records)
    } else {
        let between = separator(records)?;
        // Keys that contain the separator repeat; lines with a value do not.
        let whole = distinct(records.iter().copied());
        if between != "\t" && whole.len() * 2 <= records.len() {
            return None;
        }
        Some(between.to_owned())
    };
    if let Some(between) = between {
        parts.push((between, FieldKind::Value));
    }
    Some(Pattern::from_parts(parts, end))
}

/// Finds the separator between key and value, if there is a value. It is usually the same as between the other fields.
fn behind_key(parts: &Parts, pattern: &Pattern, records: &[&str]) -> Option<String> {
    let (before_key, last_field) = parts.last()?;
    if *last_field != FieldKind::Key {
        return None;
    }

    let index = parts.len() - 1;
    let cells: Vec<_> = records
        .iter()
        .filter_map(|record| pattern.cut(record.as_bytes()))
        .collect();
    // The key is the last field of the pattern, so each of these still includes the value, if there is one.
    let keys: Vec<&str> = cells
        .iter()
        .filter_map(|cells| std::str::from_utf8(cells[index]).ok())
        .collect();
    let has_same = keys.iter().all(|key| key.contains(before_key.as_str()));
    let between = if has_same {
        Some(before_key.as_str())
    } else {
        separator(&keys)
    };
    between.map(str::to_owned)
}

/// Finds a text that separates key and value in almost all texts, such as a tab, two colons or an arrow.
pub(super) fn separator<'a>(texts: &[&'a str]) -> Option<&'a str> {
    let first = texts.first()?;
    let mut marks_end = 0;
    while let Some(start) = first[marks_end..]
        .find(is_separator_char)
        .map(|start| marks_end + start)
    {
        let length = first[start..]
            .find(|char| !is_separator_char(char))
            .unwrap_or(first.len() - start);
        marks_end = start + length;
        // A bracket that closes one in the key, as in `cart[1]`, is not part of the separator.
        let marks = &first[start + closing_brackets(&first[..start], &first[start..marks_end])..marks_end];
        // `://` and `:\` belong to a URL or a path.
        let is_in_path = marks.starts_with(":/") || marks.starts_with(":\\");
        // A tab, a bar and the control characters SOH and US separate on their own. Other marks must be several.
        let looks_like_separator = marks.contains(['\t', '|', '\u{1}', '\u{1f}'])
            || (marks.len() > 1 && marks.contains([':', '=', '>', '~', '#']) && !is_in_path);

        // A key must precede the separator, so it cannot be at offset 0.
        let has_marks = |text: &&&str| text.find(marks).is_some_and(|offset| offset > 0);
        let count = texts.iter().filter(has_marks).count();
        // Lines without the separator may continue a value. A tab never occurs in a key, so a quarter of the lines is
        // evidence enough. Any other separator needs 95 %.
        let min_count = if marks == "\t" {
            texts.len().div_ceil(4)
        } else {
            texts.len() - texts.len() / 20
        };
        if start > 0 && looks_like_separator && count >= min_count {
            return Some(marks);
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;

    fn of(records: &[&str]) -> Option<String> {
        pattern(records, "\n").map(|pattern| pattern.to_string())
    }

    #[test]
    fn separators_differ_from_marks_inside_keys() {
        assert_eq!(of(&["a => hello, you", "b => x", "a => y"]).unwrap(), "%k => %s");
        assert_eq!(of(&["a::1", "b::2::3"]).unwrap(), "%k::%s");
        assert_eq!(of(&["a\tx\ty", "b\tz"]).unwrap(), "%k\\t%s");
        for list in [
            &["user:1", "user:2"][..],
            &["New York", "Los Angeles"],
            &["a-1", "b-2"],
            &["Smith, John", "Doe, Jane"],
            &["a::1", "b"],
            &["https://a.b/c", "https://a.b/d"],
            &["eu::1", "us::1", "eu::1", "us::1"],
        ] {
            assert_eq!(of(list), None, "{list:?}");
        }
    }

    #[test]
    fn numbers_show_that_a_tool_wrote_the_records() {
        let records: Vec<String> = (0..9)
            .map(|i| format!("{} {i} cart-{} some text", 1_765_900_000_000_i64 + i, i % 2))
            .collect();
        let records: Vec<&str> = records.iter().map(String::as_str).collect();
        assert_eq!(of(&records).unwrap(), "%T %o %k %s");
    }
}
