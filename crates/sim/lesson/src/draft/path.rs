//! The path of a field in a lesson's TOML file.

use super::list;
use std::fmt;
use toml_edit::Item;

/// The path from the root of a TOML file to a field, a table or a list entry. Displays as `step.0.ask.question`.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct FieldPath(Vec<Segment>);

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Segment {
    Key(String),
    Index(usize),
}

impl FieldPath {
    /// Returns the path of the top-level field `name`.
    #[must_use]
    pub fn new(name: &str) -> Self {
        Self::default().key(name)
    }

    /// Returns the path of the step at `index`, counted from 0.
    #[must_use]
    pub fn step(index: usize) -> Self {
        Self::new("step").index(index)
    }

    /// Returns the path of the field `name` in this table.
    #[must_use]
    pub fn key(&self, name: &str) -> Self {
        self.join(Segment::Key(name.to_owned()))
    }

    /// Returns the path of the entry at `index` in this list, counted from 0.
    #[must_use]
    pub fn index(&self, index: usize) -> Self {
        self.join(Segment::Index(index))
    }

    fn join(&self, segment: Segment) -> Self {
        Self(self.0.iter().cloned().chain([segment]).collect())
    }

    /// Returns the path of the enclosing table or list, or `None` for the root of the file.
    #[must_use]
    pub fn parent(&self) -> Option<Self> {
        self.0.split_last().map(|(_, rest)| Self(rest.to_vec()))
    }

    /// Whether the path starts with the top-level field `name`.
    #[must_use]
    pub fn starts_with(&self, name: &str) -> bool {
        matches!(self.0.first(), Some(Segment::Key(key)) if key == name)
    }

    pub(crate) fn segments(&self) -> &[Segment] {
        &self.0
    }

    pub(super) fn len(&self) -> usize {
        self.0.len()
    }

    pub(super) fn last(&self) -> Option<&Segment> {
        self.0.last()
    }

    pub(super) fn ends_with(&self, name: &str) -> bool {
        matches!(self.last(), Some(Segment::Key(key)) if key == name)
    }

    /// Returns the index of the entry in the list `name` that the path goes through, or `None` if it does not go
    /// through that list.
    pub(super) fn index_in(&self, name: &str) -> Option<usize> {
        self.0.windows(2).find_map(|pair| match pair {
            [Segment::Key(key), Segment::Index(index)] if key == name => Some(*index),
            _ => None,
        })
    }

    pub(super) fn passes(&self, name: &str) -> bool {
        self.0
            .iter()
            .any(|part| matches!(part, Segment::Key(key) if key == name))
    }

    pub(super) fn find<'d>(&self, root: &'d Item) -> Option<&'d Item> {
        self.0.iter().try_fold(root, |item, segment| match segment {
            Segment::Key(name) => item.get(name),
            Segment::Index(index) => item.get(index),
        })
    }

    pub(super) fn find_mut<'d>(&self, root: &'d mut Item) -> Option<&'d mut Item> {
        self.0.iter().try_fold(root, |item, segment| match segment {
            // `Item::get_mut` would add a missing key.
            Segment::Key(name) => item.as_table_like_mut()?.get_mut(name),
            Segment::Index(index) => item.get_mut(index),
        })
    }
}

impl fmt::Display for FieldPath {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (position, segment) in self.0.iter().enumerate() {
            let dot = if position > 0 { "." } else { "" };
            match segment {
                Segment::Key(name) => write!(f, "{dot}{name}")?,
                Segment::Index(index) => write!(f, "{dot}{index}")?,
            }
        }
        Ok(())
    }
}

/// Visits an item, and then all that it contains.
pub(super) fn walk(item: &Item, path: &FieldPath, visit: &mut impl FnMut(&FieldPath, &Item)) {
    visit(path, item);
    for (name, inner) in item.as_table_like().into_iter().flat_map(|table| table.iter()) {
        walk(inner, &path.key(name), visit);
    }
    for index in 0..list::len(item).unwrap_or(0) {
        walk(&item[index], &path.index(index), visit);
    }
}
