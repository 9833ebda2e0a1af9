//! A list of topics or groups, with the settings that they inherit.

use std::ops::{Deref, DerefMut};

/// The topics or the groups of a setup. There is at least one.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct List<T> {
    entries: Vec<T>,
    /// The settings that were given for all entries. A new entry starts as a clone of these defaults.
    pub(crate) defaults: T,
}

impl<T> List<T> {
    /// The entry with that index, or the defaults for `None`.
    #[inline(never)] // Each setting calls it.
    pub fn entry(&self, index: Option<usize>) -> &T {
        index.map_or(&self.defaults, |index| &self.entries[index])
    }

    #[inline(never)]
    pub(crate) fn entry_mut(&mut self, index: Option<usize>) -> &mut T {
        index.map_or(&mut self.defaults, |index| &mut self.entries[index])
    }
}

impl<T: Default> Default for List<T> {
    fn default() -> Self {
        Self {
            entries: vec![T::default()],
            defaults: T::default(),
        }
    }
}

impl<T> Deref for List<T> {
    type Target = Vec<T>;

    fn deref(&self) -> &Vec<T> {
        &self.entries
    }
}

impl<T> DerefMut for List<T> {
    fn deref_mut(&mut self) -> &mut Vec<T> {
        &mut self.entries
    }
}

impl<'a, T> IntoIterator for &'a List<T> {
    type Item = &'a T;
    type IntoIter = std::slice::Iter<'a, T>;

    fn into_iter(self) -> Self::IntoIter {
        self.entries.iter()
    }
}
