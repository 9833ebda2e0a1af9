//! Reads a draft that an earlier version of the editor has stored: the fields of its file as JSON.

use super::{Draft, FieldPath};
use crate::file::parse::FIELDS;
use crate::file::write::{bare, one_per_line};
use serde_json::Value as Json;
use tiny_sort::stable::sort_by_key;
use toml_edit::{Array, InlineTable, Item, Value};

/// The fields that are written first in a table, in this order, because JSON has lost the original order.
const LEADING: [&str; 10] = [
    "name", "at", "from", "title", "question", "answer", "observe", "target", "text", "hint",
];

impl Draft {
    /// Converts a lesson stored as JSON to a draft. Returns `None` if the JSON does not have the shape of a lesson.
    #[must_use]
    pub fn from_json_fields(lesson: &Json) -> Option<Self> {
        read(lesson)
    }
}

fn read(lesson: &Json) -> Option<Draft> {
    // A lesson has a list of steps.
    lesson["step"].as_array()?;
    let mut draft = Draft::default();
    // A new draft already has its `format`.
    let fields = lesson.as_object()?.iter();
    for (name, json) in fields.filter(|(name, json)| *name != "format" && !json.is_null()) {
        // The JSON has nested the dotted names of settings. `with_headers` writes a table as `[name]` instead of
        // inline, which is done only for the known top-level `FIELDS`.
        let has_settings = matches!(name.as_str(), "settings" | "topic" | "group");
        let item = match name.as_str() {
            "step" if json.as_array().is_some_and(Vec::is_empty) => continue,
            _ if has_settings || FIELDS.contains(&name.as_str()) => with_headers(value(json, has_settings)),
            _ => Item::Value(value(json, has_settings)),
        };
        draft.add(&FieldPath::default(), name, item);
    }
    // A step's question gets a header, too: `[step.ask]`.
    for step in 0..draft.step_count() {
        if let Some(Item::Table(step)) = draft.item_mut(&FieldPath::step(step))
            && let Some(Item::Value(ask)) = step.remove("ask")
        {
            step.insert("ask", with_headers(ask));
        }
    }
    // The old editor generated the id only when it wrote the file.
    draft.document.remove("id");
    // The editor's forms must find lists and tables where they expect them.
    draft.fits_forms().then(|| draft.upgraded())
}

/// Converts an inline table to `[name]` form, and a list of inline tables to `[[name]]` form.
fn with_headers(value: Value) -> Item {
    match Item::Value(value).into_table() {
        Ok(table) => Item::Table(table),
        Err(other) => other
            .into_array_of_tables()
            .map_or_else(|other| other, Item::ArrayOfTables),
    }
}

/// Converts JSON to a TOML value. With `has_settings`, nested objects are flattened: `{"group": {"id": …}}` becomes the
/// one key `group.id`.
fn value(json: &Json, has_settings: bool) -> Value {
    match json {
        // The list `remember` has a null where a sentence is missing.
        Json::Null => "".into(),
        Json::Bool(switch) => (*switch).into(),
        Json::Number(number) => bare(&number.to_string()),
        Json::String(text) => text.into(),
        Json::Array(entries) => {
            let list: Array = entries.iter().map(|entry| value(entry, has_settings)).collect();
            let has_tables = list.iter().any(Value::is_inline_table);
            if has_tables { one_per_line(list) } else { list }.into()
        }
        // A number that JavaScript would have rounded is stored as `{"#": "digits"}`. `bare` writes it without quotes.
        Json::Object(_) if json["#"].is_string() => bare(json["#"].as_str().unwrap_or_default()),
        Json::Object(fields) => {
            let mut fields: Vec<_> = fields.iter().filter(|(_, field)| !field.is_null()).collect();
            // JSON has lost the order of the fields, so those in `LEADING` are put first.
            sort_by_key(&mut fields, |(name, _)| {
                LEADING.iter().position(|first| first == name).unwrap_or(usize::MAX)
            });
            let mut table = InlineTable::new();
            for (name, field) in fields {
                match value(field, has_settings) {
                    Value::InlineTable(inner) if has_settings => {
                        table.extend(inner.into_iter().map(|(rest, value)| (format!("{name}.{rest}"), value)));
                    }
                    value => _ = table.insert(name, value),
                }
            }
            table.into()
        }
    }
}
