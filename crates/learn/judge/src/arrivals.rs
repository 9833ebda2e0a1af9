//! Compares the records of the source with the writes to one database.

use super::deliveries::{DatabaseWrite, Deliveries, SentRecord};
use partitura_engine::apps::application::StreamConfig;
use partitura_engine::apps::consumer_app::Windows;
use partitura_engine::base::Micros;
use partitura_engine::log::Timestamp;
use partitura_lesson::challenge::{DatabaseNeed, ViolationKind};
use std::collections::BTreeMap;
use tiny_sort::stable::sort;

/// The outcomes of the source's records at one database: the latency of each, and any violations.
#[derive(Debug, Clone, Default)]
pub(super) struct Arrivals {
    /// The send time and the database write time of each record that arrived.
    pub(super) waits: Vec<(Micros, Micros)>,
    /// The time of each violation, for all kinds except latency. A lost record has its send time.
    cases: BTreeMap<ViolationKind, Vec<Micros>>,
    /// Whether counts arrived for rows that the database should not have, such as the row of a salted key.
    pub(super) has_other_rows: bool,
}

/// The state of one row of counts in a database: one subject in one window.
#[derive(Default)]
struct Row {
    sent_us: Vec<Micros>,
    /// The last count that was written.
    count: usize,
    /// The highest count that was written. That many records have arrived.
    reached: usize,
    written_us: Option<Micros>,
}

impl Arrivals {
    /// Compares the records sent with the writes to the database at index `database`. `dedup` is `sink.dedup`. Only
    /// windows that close by `until_us` are judged.
    pub(super) fn new(
        deliveries: &Deliveries,
        database: usize,
        needs: DatabaseNeed,
        dedup: bool,
        until_us: Micros,
    ) -> Self {
        let mut arrivals = Self::default();
        let writes = &deliveries.writes[database];
        let has_counts = writes.iter().any(|write| write.count_time.is_some());
        match needs {
            // These counts have no windows (size 0) that must close first, so all of them are judged.
            DatabaseNeed::Counts if has_counts => arrivals.follow_counts(deliveries, writes, 0, Micros::MAX, dedup),
            // A database that needs counts but gets plain records is judged by those records.
            DatabaseNeed::Records | DatabaseNeed::Counts => arrivals.follow_records(deliveries, writes, dedup),
            DatabaseNeed::FinalCounts(window_us) => {
                arrivals.follow_counts(deliveries, writes, window_us, until_us, dedup);
            }
        }
        arrivals
    }

    /// Records `times` violations of a kind at `at_us`.
    pub(super) fn note(&mut self, flaw: ViolationKind, at_us: Micros, times: usize) {
        self.cases
            .entry(flaw)
            .or_default()
            .extend(std::iter::repeat_n(at_us, times));
    }

    /// Matches each write to a sent record by subject and sequence number, and notes invented, duplicate, out-of-order
    /// and lost records.
    fn follow_records(&mut self, deliveries: &Deliveries, writes: &[DatabaseWrite], dedup: bool) {
        let mut has_arrived: Vec<Vec<bool>> = deliveries.sent.iter().map(|own| vec![false; own.len()]).collect();
        let mut highest_sequence = vec![0; deliveries.sent.len()];
        // A write with a `count_time` is a count, not a record.
        for write in writes.iter().filter(|write| write.count_time.is_none()) {
            let subject = write.subject.index();
            // Sequence numbers start at 1.
            let index = write.sequence.saturating_sub(1) as usize;
            let Some(sent) = deliveries.sent.get(subject).and_then(|own| *own.get(index)?) else {
                self.note(ViolationKind::Invented, write.at_us, 1);
                continue;
            };
            if std::mem::replace(&mut has_arrived[subject][index], true) {
                // An idempotent consumer ignores the duplicate.
                if !dedup {
                    self.note(ViolationKind::Twice, write.at_us, 1);
                }
                continue;
            }
            self.waits.push((sent.at_us, write.at_us));
            if write.sequence < highest_sequence[subject] {
                self.note(ViolationKind::OutOfOrder, write.at_us, 1);
            }
            highest_sequence[subject] = highest_sequence[subject].max(write.sequence);
        }

        // A sent record that has never arrived is lost. `None` is a sequence number that no record has.
        for (sent, has_arrived) in deliveries.sent.iter().flatten().zip(has_arrived.into_iter().flatten()) {
            if !has_arrived && let Some(sent) = sent {
                self.note(ViolationKind::Lost, sent.at_us, 1);
            }
        }
    }

    /// Matches the written counts to the sent records. The n-th record of a row has arrived when the row's count
    /// reaches n. Without windows (`window_us` is 0), a plain record adds 1. Windows that close after `until_us` are
    /// ignored. `dedup` tells whether the consumer is idempotent.
    fn follow_counts(
        &mut self,
        deliveries: &Deliveries,
        writes: &[DatabaseWrite],
        window_us: Micros,
        until_us: Micros,
        dedup: bool,
    ) {
        let windows = Windows::new(&StreamConfig {
            window_us,
            ..StreamConfig::default()
        });
        let is_judged = |start: Timestamp| window_us == 0 || windows.closes_at(start) <= until_us.cast_signed();
        // A row is one subject in one window, which is named by its start.
        let mut rows: BTreeMap<(usize, Timestamp), Row> = BTreeMap::new();
        for (subject, own) in deliveries.sent.iter().enumerate() {
            for SentRecord { at_us, timestamp } in own.iter().flatten() {
                let start = windows.start_of(*timestamp);
                if is_judged(start) {
                    rows.entry((subject, start)).or_default().sent_us.push(*at_us);
                }
            }
        }

        for write in writes
            .iter()
            .filter(|write| write.count_time.is_some() || window_us == 0)
        {
            let start = windows.start_of(write.count_time.unwrap_or_default());
            let Some(row) = rows.get_mut(&(write.subject.index(), start)) else {
                // No sent record belongs to this row. It may be that of a salted key.
                self.has_other_rows |= is_judged(start);
                continue;
            };
            // A write with a `count_time` is a count, and has its value in `sequence`.
            let count = if write.count_time.is_some() {
                write.sequence as usize
            } else {
                row.count + 1
            };
            // The count of a window must be written only once, but an idempotent consumer ignores the same count again.
            let is_rewritten = window_us > 0 && row.written_us.is_some();
            let is_ignored = dedup && count == row.count;
            if is_rewritten && !is_ignored {
                self.note(ViolationKind::Twice, write.at_us, 1);
            }
            // The records between the highest count so far (`reached`) and this one arrive now.
            let newly_counted = row.sent_us.iter().take(count).skip(row.reached);
            self.waits.extend(newly_counted.map(|sent_us| (*sent_us, write.at_us)));
            row.count = count;
            row.reached = row.reached.max(count);
            row.written_us = Some(write.at_us);
        }

        // A last count that is too high has duplicates, and one that is too low has lost records.
        for row in rows.into_values() {
            let surplus = row.count.saturating_sub(row.sent_us.len());
            self.note(ViolationKind::Twice, row.written_us.unwrap_or_default(), surplus);
            for sent_us in row.sent_us.iter().skip(row.count) {
                self.note(ViolationKind::Lost, *sent_us, 1);
            }
        }
    }

    /// Returns the number of violations of a kind, or for `ViolationKind::Late` the maximum latency in microseconds.
    pub(super) fn amount(&self, flaw: ViolationKind) -> u64 {
        match flaw {
            ViolationKind::Late => self
                .longest_wait()
                .map_or(0, |(sent_us, at_us)| at_us.saturating_sub(sent_us)),
            _ => self.cases.get(&flaw).map_or(0, |cases| cases.len() as u64),
        }
    }

    /// When the slowest record was sent, and when it arrived.
    pub(super) fn longest_wait(&self) -> Option<(Micros, Micros)> {
        let waits = self.waits.iter().copied();
        waits.max_by_key(|(sent_us, at_us)| at_us.saturating_sub(*sent_us))
    }

    /// Returns the time of the first violation of a kind. `None` if there is none, and always for
    /// `ViolationKind::Late`.
    pub(super) fn first(&self, flaw: ViolationKind) -> Option<Micros> {
        self.cases.get(&flaw)?.iter().copied().min()
    }

    /// Samples a kind of violation at the ascending times `moments`. Each value is the count so far, or for
    /// `ViolationKind::Late` the age of the oldest record in flight, in microseconds.
    pub(super) fn time_series(&self, flaw: ViolationKind, moments: impl Iterator<Item = Micros>) -> Vec<u64> {
        if flaw != ViolationKind::Late {
            let mut cases = self.cases.get(&flaw).cloned().unwrap_or_default();
            sort(&mut cases);
            return moments
                .map(|now| cases.partition_point(|at| *at <= now) as u64)
                .collect();
        }
        let mut waits = self.waits.clone();
        sort(&mut waits);
        // Each wait is a send time and a write time, so the first one that is not written yet is the oldest.
        let mut waiting = waits.into_iter().peekable();
        let age = |now: Micros| {
            while waiting.next_if(|(_, written_us)| *written_us <= now).is_some() {}
            waiting.peek().map_or(0, |(sent_us, _)| now.saturating_sub(*sent_us))
        };
        moments.map(age).collect()
    }
}
