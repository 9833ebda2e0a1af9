//! Keeps a text outside a picture, such as its caption, in time with the frames.

use super::LABEL_MS;
use partitura_draw::{Animation, words};
use std::collections::VecDeque;

/// A value of one drawing, with the words that a reader sees of it.
#[derive(Debug, Default)]
struct Entry<T> {
    at_us: u64,
    words: String,
    value: T,
}

/// A value that changes when the texts in the picture do, and whose words stay long enough to be read. All times are display
/// times, in microseconds.
#[derive(Debug, Default)]
pub struct Delayed<T> {
    /// Its time is that since which the words are shown.
    shown: Entry<T>,
    waiting: VecDeque<Entry<T>>,
}

impl<T> Delayed<T> {
    /// Queues the `value` of the drawing at `at_us`, whose text is `text`, and returns the value to show now. A value
    /// waits until the picture's own texts change. If the run is paused, it is shown at once, because no other drawing
    /// will follow.
    pub fn update(&mut self, at_us: u64, is_playing: bool, text: &str, value: T) -> &T {
        let words = words(text);
        self.waiting.push_back(Entry { at_us, words, value });
        let is_due = |entry: &&Entry<T>| !is_playing || entry.at_us + Animation::TEXT_DELAY_US <= at_us;
        let due_count = self.waiting.iter().take_while(is_due).count();
        // Of the values that are due, only the newest matters.
        let Some(mut next) = self.waiting.drain(..due_count).next_back() else {
            return &self.shown.value;
        };

        // If only numbers have changed, the text is updated at once. New words wait until the old ones were read.
        if next.words == self.shown.words {
            self.shown.value = next.value;
        } else if !is_playing || self.shown.words.is_empty() || at_us >= self.shown.at_us + 1_000 * LABEL_MS as u64 {
            next.at_us = at_us;
            self.shown = next;
        }
        &self.shown.value
    }
}
