//! Edits lists in both of TOML's forms: `name = [{ … }]` and `[[name]]`.
//!
//! In the first form, `toml_edit` stores an end-of-line comment as a prefix of the next entry. This module keeps such a
//! comment on its original line.

use toml_edit::{Array, Item, Value};

/// The number of entries. `None` if the item is no list.
pub(super) fn len(item: &Item) -> Option<usize> {
    match item {
        Item::ArrayOfTables(tables) => Some(tables.len()),
        _ => item.as_array().map(Array::len),
    }
}

/// Inserts an entry on a line of its own. An index past the end appends it.
pub(super) fn insert(list: &mut Item, index: usize, entry: Value) {
    match (list, entry) {
        (Item::ArrayOfTables(tables), Value::InlineTable(entry)) => {
            tables.insert(index.min(tables.len()), entry.into_table());
        }
        (Item::Value(Value::Array(array)), entry) => {
            let index = index.min(array.len());
            // Split the text before the entry at `index`: a comment at the end of the previous line stays on that line,
            // and the comments below it stay with the entry that follows the new one.
            let (line_end, below) = gap(array, index);
            set_gap(array, index, &below);
            array.insert_formatted(index, entry.decorated(format!("{line_end}\n  "), ""));
            array.set_trailing_comma(true);
        }
        _ => {}
    }
}

/// Removes an entry, with the comments above it and at the end of its line.
pub(super) fn remove(list: &mut Item, index: usize) {
    match list {
        Item::ArrayOfTables(tables) if index < tables.len() => _ = tables.remove(index),
        Item::Value(Value::Array(array)) if index < array.len() => {
            let (line_end, _) = gap(array, index);
            let (_, below) = gap(array, index + 1);
            array.remove(index);
            set_gap(array, index, &(line_end + &below));
        }
        _ => {}
    }
}

/// Returns the whitespace and comments before the entry at `index`, or before the closing bracket, in two parts: the
/// rest of the previous line, and the lines below it.
fn gap(array: &Array, index: usize) -> (String, String) {
    let (text, indent) = match array.get(index) {
        Some(entry) => (entry.decor().prefix(), "\n  "),
        None => (Some(array.trailing()), "\n"),
    };
    let text = text.and_then(|text| text.as_str()).unwrap_or_default();
    let (line_end, below) = text.find('\n').map_or(("", indent), |newline| text.split_at(newline));
    (line_end.to_owned(), below.to_owned())
}

fn set_gap(array: &mut Array, index: usize, text: &str) {
    match array.get_mut(index) {
        Some(entry) => entry.decor_mut().set_prefix(text),
        None => array.set_trailing(text),
    }
}
