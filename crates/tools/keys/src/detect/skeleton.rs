//! Replaces each JSON value by `{}`. The rest is the text that a tool writes around keys and values.

use crate::import::parse_value;

/// The replacement for a JSON object or list.
pub(super) const JSON: &str = "{}";

/// The budget, in bytes, for parsing behind brackets that turn out not to start a JSON value. It keeps the search linear.
const MAX_BYTES_IN_VAIN: usize = 1 << 20;
/// The number of bytes at each end of a record in which a pattern's fields are looked for.
const END_BYTES: usize = 1000;

/// Replaces each JSON object or list by `{}`. `[4]` stays, because tools write a partition like this.
pub(super) fn skeleton(text: &str) -> String {
    let mut skeleton = String::with_capacity(text.len());
    let mut rest = text;
    let mut in_vain = 0;
    while in_vain < MAX_BYTES_IN_VAIN
        && let Some(start) = rest.find(['{', '['])
    {
        skeleton.push_str(&rest[..start]);
        let value = &rest[start..];
        let end = parse_value(value.as_bytes());
        match &end {
            Ok(end) if is_number_in_brackets(&value[..*end]) => skeleton.push_str(&value[..*end]),
            Ok(_) => skeleton.push_str(JSON),
            Err(error) => {
                in_vain += if error.line() == 1 { error.column() } else { value.len() };
                skeleton.push_str(&value[..1]);
            }
        }
        rest = &value[end.unwrap_or(1)..];
    }
    skeleton + rest
}

fn is_number_in_brackets(value: &str) -> bool {
    value.starts_with('[') && value[1..value.len() - 1].bytes().all(|byte| byte.is_ascii_digit())
}

/// Cuts the middle out of a long record. Only a value is that long, and the search for a pattern is quadratic.
pub(super) fn without_middle(record: &str) -> String {
    if record.len() <= 2 * END_BYTES {
        return record.to_owned();
    }
    let start = &record[..record.floor_char_boundary(END_BYTES)];
    let end = &record[record.ceil_char_boundary(record.len() - END_BYTES)..];
    [start, end].concat()
}

/// Returns whether a character can separate fields. Letters, digits, quotes and `{` cannot, nor can the zero byte that
/// begins most binary keys.
pub(super) fn is_separator_char(char: char) -> bool {
    !char.is_alphanumeric() && !matches!(char, '"' | '\'' | '{' | '\0')
}

/// Finds the record terminator, which is usually a line end. `skeleton` has `{}` in place of each JSON value.
pub(super) fn record_end(skeleton: &str) -> String {
    let body = skeleton.trim_matches(['\n', '\r']);
    // Only the gaps between two JSON values count, not the text before the first or behind the last.
    let gaps: Vec<&str> = body.split(JSON).skip(1).collect();
    let gaps = &gaps[..gaps.len().saturating_sub(1)];
    let Some(first) = gaps.first() else {
        return "\n".to_owned();
    };

    // The terminator is part of the text that follows every JSON value.
    let common = gaps.iter().fold(*first, |common, text| common_start(common, text));
    if let Some(lines) = common.strip_prefix('\n') {
        // A line of punctuation that is the same after each record is part of the record terminator.
        let of_marks = |line: &&str| line.ends_with('\n') && line.chars().all(is_separator_char);
        let length: usize = lines.split_inclusive('\n').take_while(of_marks).map(str::len).sum();
        return common[..1 + length].to_owned();
    }
    if body.contains('\n') {
        return "\n".to_owned();
    }
    // All records are on one line, so the punctuation behind each value must end them.
    let marks = &common[..common.find(|char| !is_separator_char(char)).unwrap_or(common.len())];
    if marks.is_empty() { "\n" } else { marks }.to_owned()
}

/// Returns the length of the separator at the start of `text`, in bytes. Characters that can begin a key, such as `/`
/// or `#`, are not part of it.
pub(super) fn marks_in_front(text: &str) -> usize {
    let is_between = |char: char| is_separator_char(char) && !"/#@_-.$&+*\\".contains(char);
    let rest = text.trim_start_matches(is_between);
    // An arrow begins with a dash.
    let rest = rest
        .strip_prefix("->")
        .map_or(rest, |rest| rest.trim_start_matches(is_between));
    text.len() - rest.len()
}

/// Returns the length, in bytes, of the brackets at the start of `marks` that close open brackets in `field`. Such
/// brackets belong to the field, not to the separator after it: `cart[1]`.
pub(super) fn closing_brackets(field: &str, marks: &str) -> usize {
    let mut open = Vec::new();
    for char in field.chars() {
        match "([{<".find(char) {
            Some(kind) => open.push([')', ']', '}', '>'][kind]),
            None => _ = open.pop_if(|closer| *closer == char),
        }
    }
    marks.chars().take_while(|char| open.pop() == Some(*char)).count()
}

pub(super) fn common_start<'a>(one: &'a str, other: &str) -> &'a str {
    let alike = one.chars().zip(other.chars()).take_while(|(one, other)| one == other);
    &one[..alike.map(|(char, _)| char.len_utf8()).sum()]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn json_is_replaced_by_a_pair_of_brackets() {
        assert_eq!(skeleton(r#"[4] a: {"x":"}"} b: [{},1] {c"#), "[4] a: {} b: {} {c");
        assert_eq!(skeleton("日 {\"a\":1}"), "日 {}");
        assert_eq!(skeleton(&"{".repeat(1000)).len(), 1000);
    }

    #[test]
    fn a_key_may_begin_with_a_mark() {
        for (text, length) in [
            ("] /a", 2),
            (": #1", 2),
            (" -> a", 4),
            ("a", 0),
            (" \"a\"", 1),
            ("-1", 0),
        ] {
            assert_eq!(marks_in_front(text), length, "{text}");
        }
    }

    #[test]
    fn the_record_end_is_the_text_common_to_all_records() {
        for (text, end) in [
            ("a::{}\nb::{}\n", "\n"),
            ("a::{}###b::{}###c::{}###", "###"),
            ("a::{}\n---\nb::{}\n---\nc::{}\n---\n", "\n---\n"),
            ("a::{} [4]\nb::{} [5]\n", "\n"),
            ("cart-1::{}\ncart-2::null\ncart-3::{}\n", "\n"),
            ("a b c", "\n"),
            ("a::{}", "\n"),
        ] {
            assert_eq!(record_end(text), end, "{text}");
        }
    }
}
