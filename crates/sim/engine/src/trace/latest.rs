//! A ring buffer of the latest elements.

use std::iter::Chain;
use std::slice::Iter;

/// Keeps the latest `limit` elements. When it is full, a new element replaces the oldest.
#[derive(Debug, Clone)]
pub(super) struct RingBuffer<T> {
    /// The stored elements. When the buffer is full, the oldest is at `oldest`, and the newest just before it.
    elements: Vec<T>,
    oldest: usize,
    limit: usize,
}

impl<T> RingBuffer<T> {
    /// An empty buffer for `limit` elements, at least one.
    pub(super) fn new(limit: usize) -> Self {
        Self {
            elements: Vec::new(),
            oldest: 0,
            limit: limit.max(1),
        }
    }

    #[inline(always)]
    pub(super) fn push(&mut self, element: T) {
        if self.elements.len() < self.limit {
            self.elements.push(element);
            return;
        }
        self.elements[self.oldest] = element;
        self.oldest += 1;
        if self.oldest == self.limit {
            self.oldest = 0;
        }
    }

    /// Keeps only the oldest `len` elements.
    pub(super) fn truncate(&mut self, len: usize) {
        self.elements.rotate_left(std::mem::take(&mut self.oldest));
        self.elements.truncate(len);
    }

    pub(super) fn limit(&self) -> usize {
        self.limit
    }

    pub(super) fn len(&self) -> usize {
        self.elements.len()
    }

    /// The element at an index, counted from the oldest.
    pub(super) fn get(&self, index: usize) -> Option<&T> {
        let (older, newer) = self.halves();
        match index.checked_sub(older.len()) {
            None => older.get(index),
            Some(index) => newer.get(index),
        }
    }

    /// The elements from an index on, the oldest first.
    pub(super) fn from(&self, index: usize) -> Chain<Iter<'_, T>, Iter<'_, T>> {
        let (older, newer) = self.halves();
        let within = index.min(older.len());
        let beyond = (index - within).min(newer.len());
        older[within..].iter().chain(&newer[beyond..])
    }

    /// The elements before an index, the oldest first.
    pub(super) fn until(&self, index: usize) -> Chain<Iter<'_, T>, Iter<'_, T>> {
        let (older, newer) = self.halves();
        let within = index.min(older.len());
        let beyond = (index - within).min(newer.len());
        older[..within].iter().chain(&newer[..beyond])
    }

    fn halves(&self) -> (&[T], &[T]) {
        let (newer, older) = self.elements.split_at(self.oldest);
        (older, newer)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_last_elements_are_kept_in_order() {
        for pushed in 0..12 {
            let mut latest = RingBuffer::new(5);
            (0..pushed).for_each(|n| latest.push(n));
            let expected: Vec<i32> = (pushed.max(5) - 5..pushed).collect();
            assert_eq!(latest.len(), expected.len());
            for index in 0..7 {
                let (before, after) = expected.split_at(index.min(expected.len()));
                assert_eq!(latest.get(index), after.first());
                assert!(
                    latest.from(index).eq(after) && latest.until(index).eq(before),
                    "{pushed} {index}"
                );
            }
        }
    }
}
