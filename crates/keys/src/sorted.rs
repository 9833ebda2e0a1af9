//! Sorts with a heap. The standard library's sort is faster, but adds much more to the download for each type.

use std::collections::BinaryHeap;

pub(crate) fn sorted<T: Ord>(items: Vec<T>) -> Vec<T> {
    BinaryHeap::from(items).into_sorted_vec()
}

/// Returns each item once, sorted.
pub(crate) fn distinct<T: Ord>(items: impl IntoIterator<Item = T>) -> Vec<T> {
    let mut items = sorted(items.into_iter().collect());
    items.dedup();
    items
}
