//! A merge step after the consumers, which puts the records about a subject back in order (`order.repair`).
//!
//! It knows the sequence numbers, and holds a record until all earlier ones about its subject have arrived. Some
//! records never arrive. The producer's application can report those that `send()` refused, that the source dropped, or
//! that failed; the merge step does not wait for them. For all other missing records (lost in flight, or acknowledged
//! and lost) it waits until its timeout, and then releases the later ones. A record that arrives after that is released
//! at once, and counted as out of order; a duplicate is dropped. The merge step does not affect the run: the consumers
//! do not wait for it.

use super::{Event, Fact};
use crate::base::{KeyId, Micros, NodeId, PartitionId, grown};
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::ops::Range;

/// Maximum number of held records. Above it, the merge step stops waiting for the missing records before the first held
/// record of the subject.
const MAX_HELD: u64 = 200_000;

/// Metrics of the merge step, which buffers consumed records to put them back in order.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct MergeMetrics {
    /// Records that the merge step holds now.
    pub held: u64,
    /// Highest number of records held at the same time.
    pub max_held: u64,
    /// Records that the merge step released, in order or not.
    pub released: u64,
    /// The longest time for which a released record was held.
    pub longest_delay_us: Micros,
    /// The total time for which the released records were held.
    pub delay_sum_us: Micros,
    /// Missing records that the merge step stopped waiting for.
    pub given_up: u64,
    /// Records that arrived after the merge step had stopped waiting for them, and so were released after later ones.
    pub out_of_order: u64,
    /// Duplicate records, which the merge step dropped.
    pub duplicates: u64,
}

/// The merge step: a reorder buffer after the consumers, which releases the records of each subject in sequence.
#[derive(Debug, Clone)]
pub(super) struct Merge {
    timeout_us: Micros,
    /// The reorder buffer of each subject.
    lines: Vec<ReorderBuffer>,
    /// The records in flight, indexed by producer and then by partition.
    lanes: Vec<Vec<InFlightRecords>>,
    /// For each held record, the deadline for the missing records before it, with its subject and sequence number.
    /// Entries of records that were released since are stale.
    deadlines: VecDeque<(Micros, KeyId, u32)>,
    metrics: MergeMetrics,
}

/// The reorder buffer of one subject.
#[derive(Debug, Clone, Default)]
struct ReorderBuffer {
    /// All records up to this sequence number are released or given up.
    done: u32,
    /// The records after `done` by sequence number, each with the time since when it is held, or `None` if it will
    /// never arrive.
    above: BTreeMap<u32, Option<Micros>>,
    /// Records that were given up and have not arrived since.
    given_up: BTreeSet<u32>,
}

/// The records that a producer sent to a partition and that have no outcome yet, by ordinal.
#[derive(Debug, Clone, Default)]
struct InFlightRecords {
    first: u32,
    sent: VecDeque<Option<(KeyId, u32)>>,
}

impl InFlightRecords {
    /// Removes and returns the records that were acknowledged or have failed.
    fn settle(&mut self, ordinals: Range<u32>) -> Vec<(KeyId, u32)> {
        let indexes = ordinals.filter_map(|ordinal| usize::try_from(ordinal.checked_sub(self.first)?).ok());
        let settled = indexes.filter_map(|index| self.sent.get_mut(index)?.take()).collect();
        while let Some(None) = self.sent.front() {
            self.sent.pop_front();
            self.first += 1;
        }
        settled
    }
}

impl Merge {
    pub(super) fn new(timeout_us: Micros) -> Self {
        Self {
            timeout_us,
            lines: Vec::new(),
            lanes: Vec::new(),
            deadlines: VecDeque::new(),
            metrics: MergeMetrics::default(),
        }
    }

    /// Tells the merge step, a reorder buffer after the consumers, which records have come and which never will.
    ///
    /// A failure names its records only by their ordinals, that is, their positions among those that a producer has
    /// sent to a partition. So each such pair has a lane with the records that are not yet acknowledged or failed.
    pub(super) fn add(&mut self, event: &Event) {
        self.advance(event.at);
        match event.fact {
            Fact::RecordSent {
                partition,
                subject,
                sequence,
                ..
            } => {
                if let Some(lane) = self.lane(event.node, partition) {
                    lane.sent.push_back(Some((subject, sequence)));
                }
            }
            Fact::BatchAcknowledged {
                partition,
                ordinal,
                records,
                ..
            } => {
                self.settle(event.node, partition, ordinal, records);
            }
            Fact::RecordsFailed {
                partition,
                ordinal,
                records,
                ..
            }
            | Fact::RecordsAbandoned {
                partition,
                ordinal,
                records,
            } => {
                for (subject, sequence) in self.settle(event.node, partition, ordinal, records) {
                    self.never_comes(subject, sequence, event.at);
                }
            }
            Fact::SourceDropped { subject, sequence } => self.never_comes(subject, sequence, event.at),
            Fact::RecordProcessed { subject, sequence, .. } => self.comes(subject, sequence, event.at),
            _ => {}
        }
    }

    /// Forgets the records in flight when the producers are replaced, because the new ones start with ordinal 0.
    pub(super) fn forget_in_flight(&mut self) {
        self.lanes.clear();
    }

    fn lane(&mut self, producer: NodeId, partition: PartitionId) -> Option<&mut InFlightRecords> {
        let NodeId::Producer(number) = producer else {
            return None;
        };
        let lanes = grown(&mut self.lanes, usize::from(number));
        Some(grown(lanes, usize::from(partition.index)))
    }

    fn settle(&mut self, producer: NodeId, partition: PartitionId, ordinal: u32, records: u32) -> Vec<(KeyId, u32)> {
        let lane = self.lane(producer, partition);
        lane.map_or_else(Vec::new, |lane| lane.settle(ordinal..ordinal.saturating_add(records)))
    }

    /// Handles a record that a consumer has processed. Releases it if it is the next of its subject, holds it if
    /// earlier ones are missing, and drops it if it is a duplicate.
    fn comes(&mut self, subject: KeyId, sequence: u32, now: Micros) {
        // All of the subject's records up to `done` are released or given up. `above` has the later ones, each with the
        // time since when it is held, or `None` if it is not expected to arrive.
        let buffer = grown(&mut self.lines, subject.index());
        if sequence <= buffer.done {
            // A record that was given up has come after all.
            if buffer.given_up.remove(&sequence) {
                self.metrics.out_of_order += 1;
                self.metrics.released += 1;
            } else {
                self.metrics.duplicates += 1;
            }
        } else if sequence == buffer.done + 1 {
            buffer.above.remove(&sequence);
            buffer.done = sequence;
            self.metrics.released += 1;
            self.release_ready(subject, now);
        } else if matches!(buffer.above.get(&sequence), Some(Some(_held_since))) {
            self.metrics.duplicates += 1;
        } else {
            buffer.above.insert(sequence, Some(now));
            self.metrics.held += 1;
            self.metrics.max_held = self.metrics.max_held.max(self.metrics.held);
            self.deadlines.push_back((now + self.timeout_us, subject, sequence));
            // To bound the memory, stop waiting for the records before the first one that this subject holds.
            if self.metrics.held > MAX_HELD {
                self.give_up_before_the_first(subject, now);
            }
        }
    }

    /// Marks a sequence number whose record will never arrive.
    pub(super) fn never_comes(&mut self, subject: KeyId, sequence: u32, now: Micros) {
        let line = grown(&mut self.lines, subject.index());
        if sequence > line.done {
            line.above.entry(sequence).or_insert(None);
            self.release_ready(subject, now);
        }
    }

    /// Releases the held records of `subject` up to the next gap, and skips those that will never arrive.
    fn release_ready(&mut self, subject: KeyId, now: Micros) {
        let buffer = grown(&mut self.lines, subject.index());
        while let Some(next) = buffer.above.first_entry()
            && *next.key() == buffer.done + 1
        {
            let (sequence, since) = next.remove_entry();
            buffer.done = sequence;
            // `since` is when the record was first held, or `None` if it will never arrive.
            match since {
                Some(since) => self.metrics.release(now.saturating_sub(since)),
                None => {
                    buffer.given_up.insert(sequence);
                    self.metrics.given_up += 1;
                }
            }
        }
    }

    /// Stops waiting for all missing records before `sequence`.
    fn give_up_before(&mut self, subject: KeyId, sequence: u32, now: Micros) {
        let line = grown(&mut self.lines, subject.index());
        for missing in line.done + 1..sequence {
            line.above.entry(missing).or_insert(None);
        }
        self.release_ready(subject, now);
    }

    fn give_up_before_the_first(&mut self, subject: KeyId, now: Micros) {
        let line = grown(&mut self.lines, subject.index());
        let held = line.above.iter().find(|(_, since)| since.is_some());
        if let Some(sequence) = held.map(|(sequence, _)| *sequence) {
            self.give_up_before(subject, sequence, now);
        }
    }

    /// Stops waiting for the missing records whose timeout has expired.
    pub(super) fn advance(&mut self, now: Micros) {
        while let Some((due, subject, sequence)) = self.deadlines.front().copied()
            && due <= now
        {
            self.deadlines.pop_front();
            let line = grown(&mut self.lines, subject.index());
            if line.above.get(&sequence).copied().flatten().is_some() {
                self.give_up_before(subject, sequence, due);
            }
        }
    }

    /// The metrics at `now`.
    pub(super) fn metrics(&self, now: Micros) -> MergeMetrics {
        if self.deadlines.front().is_none_or(|(due, ..)| *due > now) {
            return self.metrics;
        }
        let mut later = self.clone();
        later.advance(now);
        later.metrics
    }

    /// Returns the sequence number up to which all records of `subject` are released or given up, and the number of
    /// given-up records that have not arrived since.
    pub(super) fn done_about(&self, subject: KeyId) -> (u32, u64) {
        let line = self.lines.get(subject.index());
        line.map_or((0, 0), |line| (line.done, line.given_up.len() as u64))
    }

    pub(super) fn corrupt(&mut self) {
        self.lines.iter_mut().for_each(|line| line.done += 1);
    }

    /// Number of held records about a subject.
    pub(super) fn held_about(&self, subject: KeyId) -> u64 {
        let line = self.lines.get(subject.index());
        line.map_or(0, |line| line.above.values().flatten().count() as u64)
    }
}

impl MergeMetrics {
    fn release(&mut self, delay_us: Micros) {
        self.held -= 1;
        self.released += 1;
        self.delay_sum_us += delay_us;
        self.longest_delay_us = self.longest_delay_us.max(delay_us);
    }
}

#[cfg(test)]
mod tests;
