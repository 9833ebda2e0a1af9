//! Indexing into a `Vec` that grows on demand.

/// The entry at an index. Extends the list with defaults if it is too short.
#[inline(always)]
pub fn grown<T: Default>(entries: &mut Vec<T>, index: usize) -> &mut T {
    #[cold]
    fn grow<T: Default>(entries: &mut Vec<T>, index: usize) {
        entries.resize_with(index + 1, T::default);
    }
    if index >= entries.len() {
        grow(entries, index);
    }
    &mut entries[index]
}
