//! The records that the consumers have processed, in processing order.
//!
//! A record is *late* if a later record about the same subject was processed before it: the reader sees a
//! goal before the kick-off.

use partitura_engine::base::{EventId, KeyId, Micros, NodeId, Offset};
use partitura_engine::trace::{Event, Fact};
use std::collections::VecDeque;

/// A processed record.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub struct ReadRecord {
    /// The `RecordProcessed` event.
    pub event: EventId,
    /// The time of processing.
    pub at_us: Micros,
    /// The consumer that processed the record.
    pub consumer: NodeId,
    pub partition: u16,
    /// The record's offset in its partition.
    pub offset: Offset,
    pub subject: KeyId,
    /// The record's sequence number within its subject.
    pub sequence: u32,
    /// The sequence number of a later record about the same subject that was processed earlier, if any.
    pub after: Option<u32>,
}

/// The last processed records, and the number of late ones.
#[derive(Debug, Clone, Default)]
pub struct ProcessedRecords {
    last: VecDeque<ReadRecord>,
    /// The last records of each of the first `SUBJECTS` subjects.
    about: Vec<VecDeque<ReadRecord>>,
    /// The highest sequence number processed for each subject. The size of the run's dictionary bounds the length.
    highest: Vec<u32>,
    processed: u64,
    late: u64,
}

impl ProcessedRecords {
    /// Maximum number of records shown.
    pub const SHOWN: usize = 12;
    /// Number of subjects with their own list of last records.
    pub const SUBJECTS: usize = 64;

    /// The last records in processing order, of all subjects or of one.
    pub fn in_order(&self, about: Option<KeyId>) -> impl Iterator<Item = &ReadRecord> {
        let records = match about {
            None => Some(&self.last),
            Some(subject) => self.about.get(subject.index()),
        };
        records.into_iter().flatten()
    }

    /// Number of processed records.
    #[must_use]
    pub fn processed(&self) -> u64 {
        self.processed
    }

    /// Number of records processed after a later one about the same subject.
    #[must_use]
    pub fn late(&self) -> u64 {
        self.late
    }

    /// Adds the record of a `RecordProcessed` event. Returns whether a later record about the same subject was
    /// processed before it.
    pub fn absorb(&mut self, event: &Event) -> bool {
        let Fact::RecordProcessed {
            partition,
            offset,
            subject,
            sequence,
            ..
        } = event.fact
        else {
            return false;
        };
        if self.highest.len() <= subject.index() {
            self.highest.resize(subject.index() + 1, 0);
        }
        let highest = &mut self.highest[subject.index()];
        // The sequence number of a later record that was processed first, if there is one.
        let after = (*highest > sequence).then_some(*highest);
        *highest = sequence.max(*highest);
        self.processed += 1;
        if after.is_some() {
            self.late += 1;
        }

        let record = ReadRecord {
            event: event.id,
            at_us: event.at,
            consumer: event.node,
            partition: partition.index,
            offset,
            subject,
            sequence,
            after,
        };
        // Only the latest records are kept: of all subjects together, and of each of the first `SUBJECTS`.
        push(&mut self.last, record);
        if subject.index() < Self::SUBJECTS {
            if self.about.len() <= subject.index() {
                self.about.resize_with(subject.index() + 1, VecDeque::new);
            }
            push(&mut self.about[subject.index()], record);
        }
        after.is_some()
    }
}

fn push(records: &mut VecDeque<ReadRecord>, record: ReadRecord) {
    if records.len() == ProcessedRecords::SHOWN {
        records.pop_front();
    }
    records.push_back(record);
}

#[cfg(test)]
mod tests {
    use super::*;
    use partitura_engine::base::{Dictionary, PartitionId, TopicId};

    fn processed(id: EventId, subject: KeyId, sequence: u32) -> Event {
        let partition = PartitionId {
            topic: TopicId(1),
            index: 0,
        };
        let fact = Fact::RecordProcessed {
            partition,
            offset: Offset(id),
            subject,
            sequence,
            latency_us: 10,
        };
        Event {
            id,
            at: id * 10,
            node: NodeId::Consumer(1),
            cause: 0,
            fact,
        }
    }

    #[test]
    fn a_record_processed_after_a_later_one_is_late() {
        let mut dictionary = Dictionary::default();
        let goal = dictionary.key("final").unwrap();
        let card = dictionary.key("other").unwrap();
        let mut reading = ProcessedRecords::default();
        for (id, (subject, sequence)) in [(goal, 1), (goal, 3), (card, 1), (goal, 2), (goal, 4)]
            .into_iter()
            .enumerate()
        {
            reading.absorb(&processed(id as u64 + 1, subject, sequence));
        }
        let rows: Vec<(u32, Option<u32>)> = reading.in_order(None).map(|r| (r.sequence, r.after)).collect();
        assert_eq!(rows, [(1, None), (3, None), (1, None), (2, Some(3)), (4, None)]);
        assert_eq!((reading.processed(), reading.late()), (5, 1));
        assert_eq!(reading.in_order(Some(card)).count(), 1);
        assert_eq!(reading.in_order(Some(goal)).count(), 4);
    }

    #[test]
    fn only_the_last_records_are_kept() {
        let mut dictionary = Dictionary::default();
        let subject = dictionary.key("final").unwrap();
        let mut reading = ProcessedRecords::default();
        for id in 1..100 {
            reading.absorb(&processed(id, subject, id as u32));
        }
        assert_eq!(reading.in_order(None).count(), ProcessedRecords::SHOWN);
        assert_eq!(reading.in_order(None).last().unwrap().sequence, 99);
    }
}
