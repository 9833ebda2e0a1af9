//! Events of the plain work queue that runs beside the topic, and their counters.

use super::WorkStep;
use crate::base::{Intervals, KeyId};

/// An event of a message in the work queue, such as its delivery or deletion.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct WorkFact {
    /// The kind of event.
    pub step: WorkStep,
    /// The number of the worker involved, from 1; 0 for none.
    pub worker: u8,
    /// The subject of the message: the entity that it is about.
    pub subject: KeyId,
    /// Sequence number within the subject, from 1.
    pub sequence: u32,
    /// Number of deliveries so far.
    pub receives: u32,
}

/// The counters of the work queue.
#[derive(Debug, Clone, Default)]
pub struct WorkCounters {
    /// Messages that the queue accepted.
    pub queued: u64,
    /// Messages that the queue refused, because it was full.
    pub refused: u64,
    /// Deliveries of messages to workers, including repeated ones.
    pub delivered: u64,
    /// Messages that were acknowledged in time, and deleted.
    pub deleted: u64,
    /// Acknowledgements that arrived after the visibility timeout.
    pub late: u64,
    /// Messages that became visible again after the visibility timeout.
    pub reappeared: u64,
    /// Messages that became dead letters.
    pub dead: u64,
    /// Messages that applications processed, including repeated ones.
    pub processed: u64,
    /// Messages that were processed again.
    pub processed_again: u64,
    /// Messages that were processed after a later message with the same subject.
    pub out_of_order: u64,
    /// Processing attempts that failed.
    pub failed: u64,
    /// A histogram of deleted and dead-lettered messages by delivery count, starting at 1. The last bucket includes all
    /// higher counts.
    pub by_receives: [u64; Self::MAX_RECEIVES],
    subjects: Vec<SubjectProgress>,
}

/// The processing progress of the records of one subject.
#[derive(Debug, Clone, Default)]
struct SubjectProgress {
    done: Intervals,
    highest: u32,
    out_of_order: u64,
}

impl WorkCounters {
    /// Length of [`WorkCounters::by_receives`].
    pub(crate) const MAX_RECEIVES: usize = 6;

    pub(super) fn add(&mut self, fact: &WorkFact) {
        match fact.step {
            WorkStep::Queued => self.queued += 1,
            WorkStep::Refused => self.refused += 1,
            WorkStep::Delivered => self.delivered += 1,
            WorkStep::Deleted => {
                self.deleted += 1;
                self.add_gone(fact.receives);
            }
            WorkStep::AcknowledgedLate => self.late += 1,
            WorkStep::Reappeared => self.reappeared += 1,
            WorkStep::DeadLettered => {
                self.dead += 1;
                self.add_gone(fact.receives);
            }
            WorkStep::Processed => self.add_processed(fact),
            WorkStep::Failed => self.failed += 1,
        }
    }

    fn add_gone(&mut self, receives: u32) {
        let index = (receives.max(1) as usize).min(Self::MAX_RECEIVES) - 1;
        self.by_receives[index] += 1;
    }

    fn add_processed(&mut self, fact: &WorkFact) {
        let index = fact.subject.index();
        if index >= self.subjects.len() {
            self.subjects.resize_with(index + 1, SubjectProgress::default);
        }
        let about = &mut self.subjects[index];
        self.processed += 1;
        if about.done.add(fact.sequence..fact.sequence + 1) == 0 {
            self.processed_again += 1;
        }
        let late = u64::from(fact.sequence < about.highest);
        about.highest = about.highest.max(fact.sequence);
        about.out_of_order += late;
        self.out_of_order += late;
    }

    /// Returns how many records of `subject` were processed after a later one.
    #[must_use]
    pub(crate) fn out_of_order_about(&self, subject: KeyId) -> u64 {
        self.subjects.get(subject.index()).map_or(0, |about| about.out_of_order)
    }

    /// Returns how many records of `subject` were processed at least once.
    #[must_use]
    pub(crate) fn done_about(&self, subject: KeyId) -> u64 {
        self.subjects.get(subject.index()).map_or(0, |about| about.done.count())
    }
}
