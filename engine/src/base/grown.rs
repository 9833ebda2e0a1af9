//! Lists that grow as far as they are used.

/// The entry at an index. Extends the list with defaults if it is too short.
#[inline]
pub(crate) fn grown<T: Default>(entries: &mut Vec<T>, index: usize) -> &mut T {
    if index >= entries.len() {
        entries.resize_with(index + 1, T::default);
    }
    &mut entries[index]
}
