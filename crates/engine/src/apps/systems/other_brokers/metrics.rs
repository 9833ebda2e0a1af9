//! What came of the messages of one model.

use crate::apps::application::Sink;
use crate::base::{KeyId, Micros, grown};
use crate::wire::WorkItem;

/// Sums over the messages of one model.
#[derive(Debug, Clone, Default)]
pub struct OtherBrokerMetrics {
    /// Messages that were published.
    pub published: u64,
    /// Of these, those that it did not take: without a route, above its rate, after a timeout, or beyond its bound.
    pub dropped: u64,
    /// Dead letters.
    pub dead: u64,
    /// Messages that were processed after a later one about the same subject.
    pub out_of_order: u64,
    pub(super) sink: Sink,
    /// By subject: the highest number that was processed, and the longest time from `send()` to the end of processing.
    subjects: Vec<(u32, Micros)>,
}

impl OtherBrokerMetrics {
    pub(super) fn add(&mut self, item: &WorkItem, now: Micros) {
        let is_repeat = self.sink.has(item.subject, item.sequence);
        self.sink.apply(item.subject, item.sequence, false);
        if !is_repeat {
            let (highest, longest_us) = grown(&mut self.subjects, item.subject.index());
            self.out_of_order += u64::from(item.sequence < *highest);
            (*highest, *longest_us) = (item.sequence.max(*highest), (now - item.sent_us).max(*longest_us));
        }
    }

    /// Messages that were processed, each counted once.
    pub fn processed(&self) -> u64 {
        self.sink.metrics().applied
    }

    /// How often a message was processed again.
    pub fn repeated(&self) -> u64 {
        self.sink.metrics().repeated
    }

    /// The longest time from `send()` to the end of processing, of one subject or of all.
    pub fn longest_us(&self, subject: Option<KeyId>) -> Micros {
        let all = self.subjects.iter().enumerate();
        let asked = all.filter(|(index, _)| subject.is_none_or(|subject| subject.index() == *index));
        asked.map(|(_, (_, longest_us))| *longest_us).max().unwrap_or(0)
    }
}
