//! A value of a TOML file together with its path, so that an edit can name it.

use crate::FieldPath;
use partitura_engine::base::Micros;
use partitura_engine::setup::decimal::parse_seconds;
use std::ops::Range;
use toml::Spanned;
use toml::de::DeValue;

/// A table, a list or a single value of a file. Its methods never fail: a value of the wrong type counts as missing,
/// and is left for the reader to report.
#[derive(Clone)]
pub(super) struct Node<'a> {
    pub(super) path: FieldPath,
    /// The name of the field. An entry of a list has the name of that list.
    pub(super) name: &'a str,
    pub(super) value: &'a Spanned<DeValue<'a>>,
}

impl<'a> Node<'a> {
    pub(super) fn span(&self) -> Range<usize> {
        self.value.span()
    }

    pub(super) fn is_list(&self) -> bool {
        self.value.get_ref().is_array()
    }

    pub(super) fn is_table(&self) -> bool {
        self.value.get_ref().is_table()
    }

    /// Returns the fields of a table, or the entries of a list in their order.
    pub(super) fn children(&self) -> Vec<Self> {
        let mut children = Vec::new();
        let mut add = |path, name, value| children.push(Self { path, name, value });
        match self.value.get_ref() {
            DeValue::Table(fields) => {
                for (name, value) in fields {
                    add(self.path.key(name.get_ref()), name.get_ref(), value);
                }
            }
            DeValue::Array(entries) => {
                for (index, value) in entries.iter().enumerate() {
                    add(self.path.index(index), self.name, value);
                }
            }
            _ => {}
        }
        children
    }

    /// Returns the field `name` of a table.
    pub(super) fn get(&self, name: &'a str) -> Option<Self> {
        let value = self.value.get_ref().as_table()?.get(name)?;
        let path = self.path.key(name);
        Some(Self { path, name, value })
    }

    /// Returns the entries of the list in the field `name`.
    pub(super) fn entries(&self, name: &'a str) -> Vec<Self> {
        match self.get(name) {
            Some(list) if list.is_list() => list.children(),
            _ => Vec::new(),
        }
    }

    /// Returns a string without the spaces around it. Empty for any other value.
    pub(super) fn text(&self) -> &'a str {
        self.value.get_ref().as_str().unwrap_or_default().trim()
    }

    /// Reads a number of seconds.
    pub(super) fn micros(&self) -> Option<Micros> {
        let digits = match self.value.get_ref() {
            DeValue::Integer(number) if number.radix() == 10 => number.as_str(),
            DeValue::Float(number) => number.as_str(),
            _ => return None,
        };
        parse_seconds(digits.trim_start_matches('+')).ok()
    }
}
