//! Files of JSON values, on separate lines or not.

use super::names;
use super::start::Start;
use crate::distinct::distinct;
use crate::import::{json_fields, value_end};
use crate::layout::Format;

/// The number of values to check.
const LOOKED_AT: usize = 20;

/// The number of lines to check for duplicates.
const MAX_LINES: usize = 200;
/// The largest number of fields that a JSON key usually has, without those of its schema.
const MAX_OF_KEY: usize = 8;

/// Returns the JSON format of a file; `None` if it is not JSON.
pub(super) fn format(start: &Start) -> Option<Format> {
    // Only the syntax matters here, so listing one field is enough.
    let is_object = |line: &str| line.trim_start().starts_with('{') && json_fields(line, 1).is_some();
    let objects = start.lines().take(LOOKED_AT).filter(|line| is_object(line)).count();
    let others = start.lines().take(LOOKED_AT).count() - objects;
    let text = start.text.trim();
    if objects > others {
        // A single object may have the rows in a list.
        let depth = if objects == 1 { list_inside(text) } else { None };
        return Some(depth.map_or(Format::JsonLines, Format::Json));
    }
    // The values span several lines. The number in `Format::Json` counts the brackets around a row.
    match text.as_bytes().first()? {
        b'[' => is_list(text).then_some(Format::Json(1)),
        b'{' => objects_from(text),
        _ => None,
    }
}

/// Returns whether each line of JSON is a key itself, and not a record that contains a key. Examples are `{"id":42}`
/// from a JSON serializer, and a schema with its payload from Kafka Connect.
pub(super) fn are_keys(start: &Start) -> bool {
    let lines: Vec<&str> = start.lines().take(MAX_LINES).collect();
    let fields = lines
        .iter()
        .find_map(|line| json_fields(line, MAX_OF_KEY + 1))
        .unwrap_or_default();
    let has_field = |prefix: &str| fields.iter().any(|(path, _)| path.starts_with(prefix));
    let is_of_connect =
        has_field("schema.") && has_field("payload") && !has_field("payload.op") && !has_field("payload.after");
    let distinct_lines = distinct(lines.iter().copied());
    let lines_repeat = lines.len() > 3 && distinct_lines.len() * 4 <= lines.len() * 3 && fields.len() <= MAX_OF_KEY;
    is_of_connect || (lines_repeat && !fields.iter().any(|(path, _)| names::is_key(path)))
}

/// Returns whether each line is a list of plain values, such as `["eu",42]`. That is mostly a key of several parts.
pub(super) fn are_lists(start: &Start) -> bool {
    let is_list = |line: &str| line.starts_with('[') && line.trim_end().ends_with(']') && !line.contains('{');
    start.lines().nth(1).is_some() && start.lines().take(LOOKED_AT).all(is_list)
}

/// Returns whether the text is a JSON list, or the start of one. `[4] cart-1` is not.
fn is_list(text: &str) -> bool {
    match value_end(text.as_bytes()) {
        Some(end) => text[end..].trim_start().is_empty() || text[end..].trim_start().starts_with('['),
        None => text[1..].trim_start().starts_with(['{', '[', '"']),
    }
}

/// Returns the format of a text that begins with an object: several objects, or one object with the rows in a list.
/// The number in `Format::Json` counts the brackets around a row, so it is 0 if each object is a row.
fn objects_from(text: &str) -> Option<Format> {
    // The text is only the start of the file, so it may end inside the first object.
    let Some(end) = value_end(text.as_bytes()) else {
        let begins_with_name = text[1..].trim_start().starts_with('"');
        return begins_with_name.then(|| Format::Json(list_inside(text).unwrap_or(0)));
    };
    // This only checks that the first object is valid JSON.
    json_fields(&text[..end], 1)?;
    if text[end..].trim().is_empty() {
        return Some(Format::Json(list_inside(text).unwrap_or(0)));
    }

    // Rows are all separated alike: each starts a new line, or none does. In a dump of JSON keys and JSON values, only
    // every second object starts one.
    let mut rest = &text[end..];
    let mut starts_new_line = Vec::new();
    while starts_new_line.len() < LOOKED_AT {
        let space = rest.len() - rest.trim_start_matches([' ', '\t', '\r', '\n', ',']).len();
        let (space, value) = rest.split_at(space);
        if !value.starts_with('{') {
            break;
        }
        let Some(end) = value_end(value.as_bytes()) else {
            break;
        };
        starts_new_line.push(space.contains('\n'));
        rest = &value[end..];
    }
    let is_evenly_separated = starts_new_line.windows(2).all(|pair| pair[0] == pair[1]);
    let has_no_other_text = rest.trim_start().is_empty() || rest.trim_start().starts_with('{');
    // Two objects are enough if no other text follows them. Otherwise it takes three.
    (!starts_new_line.is_empty() && is_evenly_separated && (has_no_other_text || starts_new_line.len() > 1))
        .then_some(Format::Json(0))
}

/// Counts the brackets around the rows of `{"records":[{…},…]}`; `None` if the object is a row itself.
fn list_inside(text: &str) -> Option<u8> {
    let mut depth = 0_u8;
    let mut position = 0;
    while let Some(byte) = text.as_bytes().get(position) {
        match byte {
            b'"' => {
                let end = value_end(&text.as_bytes()[position..])?;
                let name = &text[position + 1..position + end - 1];
                // A field of a record before any list of objects shows that this object is a row.
                let is_of_record = ["key", "partition", "offset"]
                    .iter()
                    .any(|field| name.eq_ignore_ascii_case(field));
                if is_of_record && text[position + end..].trim_start().starts_with(':') {
                    return None;
                }
                position += end;
                continue;
            }
            b'[' if text[position + 1..].trim_start().starts_with('{') => return depth.checked_add(1),
            b'{' | b'[' => depth = depth.checked_add(1)?,
            b'}' | b']' => depth = depth.checked_sub(1)?,
            _ => {}
        }
        position += 1;
    }
    None
}

/// Returns the JSON values that form the rows of `text`, nested inside `depth` brackets.
pub(super) fn values(text: &str, depth: u8) -> impl Iterator<Item = &str> {
    // The rows begin with the text, in its outer array, or in the first nested array of objects.
    let begin = match depth {
        0 => Some(0),
        1 => text.find('[').map(|at| at + 1),
        _ => text
            .match_indices('[')
            .map(|(at, _)| at + 1)
            .find(|at| text[*at..].trim_start().starts_with('{')),
    };
    let mut rest = begin.map_or("", |begin| &text[begin..]);
    std::iter::from_fn(move || {
        rest = rest.trim_start_matches([' ', '\t', '\r', '\n', ',']);
        let end = match rest.chars().next()? {
            ']' | '}' => return None,
            '{' | '[' | '"' => value_end(rest.as_bytes())?,
            _ => rest.find([',', ']', '\n', ' ']).unwrap_or(rest.len()),
        };
        let (value, after) = rest.split_at(end);
        rest = after;
        Some(value)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn of(text: &str) -> Option<Format> {
        format(&Start::from_bytes(text.as_bytes()))
    }

    #[test]
    fn json_formats_are_recognised() {
        for (text, expected) in [
            ("{\"key\":1}\n{\"key\":2}\n", Some(Format::JsonLines)),
            ("{\"key\":1}{\"key\":2}{\"key\":3}", Some(Format::Json(0))),
            ("{\n \"key\": 1\n}\n{\n \"key\": 2\n}\n", Some(Format::Json(0))),
            ("{\n \"key\": 1\n}", Some(Format::Json(0))),
            ("[\n {\"key\":1},\n {\"key\":2}\n]", Some(Format::Json(1))),
            ("[{\"key\":1},{\"ke", Some(Format::Json(1))),
            ("[\"a\",\"b\"]", Some(Format::Json(1))),
            (
                "{\"next\":null,\"records\":[{\"key\":1},{\"key\":2}]}\n",
                Some(Format::Json(2)),
            ),
            (
                "{\"id\":1,\"items\":[{\"n\":1}]}\n{\"id\":2,\"items\":[]}\n",
                Some(Format::JsonLines),
            ),
            (
                "{\n\"next\":null,\"records\":[{\"key\":1},{\"key\":2}]}",
                Some(Format::Json(2)),
            ),
            ("{\n\"hits\":{\"hits\":[{\"key\":1},{\"ke", Some(Format::Json(3))),
            ("{\n\"key\":1,\"headers\":[{\"key\":\"a\"}]}", Some(Format::Json(0))),
            ("{\"id\":1}\t{\"x\":1}\n{\"id\":2}\t{\"x\":2}\n", None),
            ("[4] cart-1\n[3] cart-2\n", None),
            ("{cart}\n{cart}\n", None),
            ("cart-1\n", None),
            ("", None),
        ] {
            assert_eq!(of(text), expected, "{text}");
        }
    }

    #[test]
    fn json_lines_are_keys_if_they_repeat() {
        let are_keys = |text: &str| super::are_keys(&Start::from_bytes(text.as_bytes()));
        assert!(are_keys("{\"id\":1}\n{\"id\":2}\n{\"id\":1}\n{\"id\":1}\n"));
        assert!(are_keys("{\"schema\":{\"type\":\"int32\"},\"payload\":1}\n"));
        assert!(!are_keys(
            "{\"schema\":{\"type\":\"struct\"},\"payload\":{\"op\":\"c\"}}\n"
        ));
        assert!(!are_keys("{\"key\":1}\n{\"key\":1}\n{\"key\":1}\n{\"key\":1}\n"));
        assert!(!are_keys(
            "{\"id\":1,\"at\":1}\n{\"id\":1,\"at\":2}\n{\"id\":1,\"at\":3}\n{\"id\":1,\"at\":4}\n"
        ));
    }

    #[test]
    fn rows_are_found_inside_their_brackets() {
        let rows = |text, depth| values(text, depth).collect::<Vec<_>>();
        assert_eq!(rows("{\"a\":1}\n{\"a\":2}", 0), ["{\"a\":1}", "{\"a\":2}"]);
        assert_eq!(rows("[\"a\", 5,null ]", 1), ["\"a\"", "5", "null"]);
        assert_eq!(rows("{\"x\":[1],\"r\":[{\"a\":1},{\"a\"", 2), ["{\"a\":1}"]);
    }

    #[test]
    fn a_list_can_be_nested_too_deeply_to_count() {
        let nested = |depth| format!("{}[{{", "{\"a\":".repeat(depth));
        assert_eq!(list_inside(&nested(254)), Some(255));
        assert_eq!(list_inside(&nested(255)), None);
    }
}
