//! The metrics of a model of RabbitMQ, SQS or Pulsar.

use crate::apps::application::Sink;
use crate::base::{KeyId, Micros, grown};
use crate::wire::WorkItem;

/// Counters of what happened to the messages of a model of RabbitMQ, SQS or Pulsar.
#[derive(Debug, Clone, Default)]
pub struct OtherBrokerMetrics {
    /// Messages that were published.
    pub published: u64,
    /// The number of published messages that the broker did not accept: unroutable, above its rate limit, after a send
    /// timeout, or beyond the model's capacity.
    pub dropped: u64,
    /// The number of messages that became dead letters.
    pub dead: u64,
    /// Messages that were processed after a later one about the same subject.
    pub out_of_order: u64,
    pub(super) sink: Sink,
    /// For each subject, the highest processed sequence number, and the maximum latency from `send()` to the end of
    /// processing.
    subjects: Vec<(u32, Micros)>,
}

impl OtherBrokerMetrics {
    pub(super) fn add(&mut self, item: &WorkItem, now: Micros) {
        let is_repeat = self.sink.has(item.subject, item.sequence);
        self.sink.apply(item.subject, item.sequence, false);
        if !is_repeat {
            let (highest, longest_us) = grown(&mut self.subjects, item.subject.index());
            if item.sequence < *highest {
                self.out_of_order += 1;
            }
            *highest = item.sequence.max(*highest);
            *longest_us = (now - item.sent_us).max(*longest_us);
        }
    }

    /// The number of distinct messages that were processed.
    pub fn processed(&self) -> u64 {
        self.sink.metrics().applied
    }

    /// The number of times that an already processed message was processed again.
    pub fn repeated(&self) -> u64 {
        self.sink.metrics().repeated
    }

    /// Returns the maximum latency from `send()` to the end of processing, for one subject or, with `None`, for all.
    pub fn longest_us(&self, subject: Option<KeyId>) -> Micros {
        let all = self.subjects.iter().enumerate();
        let asked = all.filter(|(index, _)| subject.is_none_or(|subject| subject.index() == *index));
        asked.map(|(_, (_, longest_us))| *longest_us).max().unwrap_or(0)
    }
}
