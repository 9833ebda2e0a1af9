//! Reads, sets and removes single fields of a draft.

use super::path::{FieldPath, Segment};
use super::{Draft, comments, list};
use crate::file::parse::FIELDS;
use crate::file::write::bare;
use partitura_engine::base::Micros;
use partitura_engine::setup::decimal::{format_seconds, parse_seconds};
use toml_edit::visit_mut::{VisitMut, visit_table_mut};
use toml_edit::{Array, Item, Table, Value};

impl Draft {
    pub(super) fn item(&self, path: &FieldPath) -> Option<&Item> {
        path.find(self.document.as_item())
    }

    pub(super) fn item_mut(&mut self, path: &FieldPath) -> Option<&mut Item> {
        path.find_mut(self.document.as_item_mut())
    }

    /// Whether the file has that field.
    #[must_use]
    pub fn has(&self, path: &FieldPath) -> bool {
        self.item(path).is_some()
    }

    /// Returns a field as text: a string without its quotes, or a number. Empty if there is no such field.
    #[must_use]
    pub fn text(&self, path: &FieldPath) -> String {
        self.item(path).map_or_default(plain_text)
    }

    /// Returns the paths of the entries of a list. Empty if there is no such list.
    #[must_use]
    pub fn entries(&self, path: &FieldPath) -> Vec<FieldPath> {
        let count = self.item(path).and_then(list::len).unwrap_or(0);
        (0..count).map(|index| path.index(index)).collect()
    }

    /// Reads a field that is written in seconds. Returns `None` if it is missing or invalid.
    pub(super) fn micros(&self, path: &FieldPath) -> Option<Micros> {
        parse_seconds(&self.text(path)).ok()
    }

    /// Sets a string field. An empty field keeps its position and its comments, but is left out of [`Draft::file`].
    pub fn set_text(&mut self, path: &FieldPath, text: &str) {
        if text != self.text(path) {
            self.set(path, text.into());
        }
    }

    /// Sets a field to a number that the user has typed. Other input is stored as a string, and so is reported as a
    /// mistake.
    pub fn set_number(&mut self, path: &FieldPath, typed: &str) {
        // TOML has no `.5` and no `05`.
        let number = match (typed.parse::<u64>(), typed.parse::<f64>()) {
            (Ok(whole), _) => bare(&whole.to_string()),
            (_, Ok(number)) if number.is_finite() => bare(&number.to_string()),
            _ => typed.into(),
        };
        if typed != self.text(path) {
            self.set(path, number);
        }
    }

    pub(super) fn set_micros(&mut self, path: &FieldPath, micros: Micros) {
        self.set_number(path, &format_seconds(micros));
    }

    /// Replaces a value and keeps the comments around it, or adds the value if it is missing. A list is created and
    /// padded with empty strings as needed.
    pub(super) fn set(&mut self, path: &FieldPath, mut value: Value) {
        if let Some(old) = self.item(path) {
            let may_have_comments_inside = old.is_table_like() || list::len(old).is_some();
            *value.decor_mut() = old.as_value().map(Value::decor).cloned().unwrap_or_default();
            let replace = |root: &mut Item| _ = path.find_mut(root).map(|old| *old = Item::Value(value));
            return match may_have_comments_inside {
                true => comments::keep(&mut self.document, |document| replace(document.as_item_mut())),
                false => replace(self.document.as_item_mut()),
            };
        }
        value.decor_mut().clear();
        match (path.parent(), path.last()) {
            (Some(parent), Some(Segment::Key(name))) => self.add(&parent, name, Item::Value(value)),
            (Some(parent), Some(Segment::Index(index))) => {
                for gap in self.entries(&parent).len()..*index {
                    self.insert(&parent, gap, "".into());
                }
                self.insert(&parent, *index, value);
            }
            _ => {}
        }
    }

    /// Adds a field that a table does not have.
    pub(super) fn add(&mut self, table: &FieldPath, name: &str, item: Item) {
        // A table is written under a `[header]`, so it needs a place among the other tables.
        let has_header = !item.is_value();
        match self.item_mut(table) {
            Some(Item::Table(table)) => _ = table.insert(name, item),
            Some(Item::Value(Value::InlineTable(table))) => {
                if let Ok(value) = item.into_value() {
                    // Otherwise the space before the closing brace would end up before a comma.
                    if let Some((_, last)) = table.iter_mut().last()
                        && last.decor().suffix().and_then(|text| text.as_str()) == Some(" ")
                    {
                        last.decor_mut().set_suffix("");
                    }
                    table.insert(name, value);
                }
            }
            _ => {}
        }
        // The empty path is the top level of the file.
        if table.len() == 0 {
            self.move_into_order(name);
        }
        if has_header {
            self.order_tables();
        }
    }

    /// Moves a new top-level field after the fields that precede it in the built-in lessons.
    fn move_into_order(&mut self, name: &str) {
        let earlier: Vec<&str> = FIELDS.into_iter().take_while(|field| *field != name).collect();
        let mut order: Vec<String> = self.document.iter().map(|(key, _)| key.to_owned()).collect();
        order.retain(|key| key != name);
        let last_earlier = order.iter().rposition(|key| earlier.contains(&key.as_str()));
        order.insert(last_earlier.map_or(0, |index| index + 1), name.to_owned());
        let rank = |key: &toml_edit::Key| order.iter().position(|other| other == key.get());
        self.document.sort_values_by(|a, _, b, _| rank(a).cmp(&rank(b)));
    }

    /// Makes the tables be written in the order of their lists, instead of their order in the opened file.
    pub(super) fn order_tables(&mut self) {
        struct ForgetPositions;
        impl VisitMut for ForgetPositions {
            fn visit_table_mut(&mut self, table: &mut Table) {
                table.set_position(None);
                visit_table_mut(self, table);
            }
        }
        ForgetPositions.visit_document_mut(&mut self.document);
    }

    /// Adds an entry to a list, and the list to its table if necessary.
    pub(super) fn insert(&mut self, path: &FieldPath, index: usize, entry: Value) {
        if !self.has(path) {
            self.set(path, Array::new().into());
        }
        if let Some(item) = self.item_mut(path) {
            list::insert(item, index, entry);
            if item.is_array_of_tables() {
                self.order_tables();
            }
        }
    }

    /// Removes a field, a table or an entry of a list, if it is there. [`Draft::remove_step`] removes a step.
    pub fn remove(&mut self, path: &FieldPath) {
        let Some(parent) = path.parent() else { return };
        if !self.has(path) {
            return;
        }
        comments::keep(&mut self.document, |document| {
            match (parent.find_mut(document.as_item_mut()), path.last()) {
                (Some(item), Some(Segment::Index(index))) => list::remove(item, *index),
                (Some(Item::Value(Value::InlineTable(table))), Some(Segment::Key(name))) => {
                    table.remove(name);
                    // A table on one line gets its spacing tidied. One on several lines keeps the layout of its author.
                    if !table.to_string().trim_start().contains('\n') {
                        table.fmt();
                    }
                }
                (Some(item), Some(Segment::Key(name))) => _ = item.as_table_like_mut().map(|table| table.remove(name)),
                _ => {}
            }
        });
    }
}

/// A string without its quotes, or another single value as it is written. Empty for a table or a list.
pub(super) fn plain_text(item: &Item) -> String {
    match item.as_value() {
        Some(Value::String(text)) => text.value().clone(),
        Some(Value::Integer(number)) => number.value().to_string(),
        Some(Value::Float(number)) => number.display_repr().into_owned(),
        Some(Value::Boolean(switch)) => switch.value().to_string(),
        _ => String::new(),
    }
}
