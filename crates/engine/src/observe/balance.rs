//! Accounts for each record of a topic, as one group has handled it.
//!
//! Offsets cannot do that, because a failed record leaves its topic. So the records are followed by their identity,
//! through the retry topics, the DLQ and a redrive.

use crate::apps::application::{ConsumerRole, Sink};
use crate::base::{NodeId, Offset, PartitionId, RecordSet};
use crate::log::{Log, LogEntry, Record};
use crate::sim::Focus;
use serde::Serialize;

/// The number of a topic's records in each outcome, for one group. A record counts in the first field that fits. Only a
/// record that is `removed`, or lost from the topic itself, can also be `processed`.
///
/// The JSON keys are those of `partitura run --json`.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize)]
pub struct Balance {
    /// Records that the application has processed, each counted once.
    pub processed: u64,
    /// Records of aborted transactions, which a `read_committed` consumer does not get.
    pub aborted: u64,
    /// Records that the application has skipped, because it could not process them. A share group has archived them, or
    /// has accepted them implicitly.
    pub skipped: u64,
    /// Records in the DLQ that were not redriven.
    pub in_dlq: u64,
    /// Records that the group has still to read, in the topic or in a retry topic.
    pub waiting: u64,
    /// Records that are still in a log, and that the group has passed without reading them.
    pub never_read: u64,
    /// Acknowledged records that the topic, a retry topic or the DLQ has lost.
    pub lost: u64,
    /// Records that retention, compaction or DeleteRecords has removed.
    pub removed: u64,
    /// The part of `never_read` that [`Focus::group_reads`] fails to count. Storms (simulation tests) check that this
    /// is 0.
    #[serde(skip)]
    pub uncounted: u64,
}

impl<'w> Focus<'w> {
    /// Counts the topic's records by their outcome in the group. Returns `None` for a group of real clients, because no
    /// broker sees their processing.
    ///
    /// This reads the whole topic, so it is too slow to call on every frame.
    #[must_use]
    pub fn balance(self) -> Option<Balance> {
        if self.is_real_group() {
            return None;
        }
        let missed = self.missed_within(u64::MAX).records;
        let in_dlq = self.unread_in_dlq();
        let in_retry = self.unread_in_retry_topics();
        let skipped = self.skipped_sets();
        let lost = self.lost_after_failure();
        let unread = self.unread_in_topic(|_| true);
        let mut balance = Balance {
            processed: self.sink_in_all_regions().applied,
            lost: self.ledger().outcomes.lost + lost.count(),
            removed: self.removed(),
            ..Balance::default()
        };
        let mut counted = RecordSet::default();
        let skips_aborted = self.group().reads_committed();
        let sinks = self.sinks();
        for (id, log) in self.logs_for(ConsumerRole::Main) {
            for entry in log.entries_from(log.start()) {
                for (offset, &Record { subject, sequence, .. }) in entry.records() {
                    if sinks.into_iter().flatten().any(|sink| sink.has(subject, sequence)) || offset < log.start() {
                        continue;
                    }
                    let has = |set: &RecordSet| set.contains(subject, sequence);
                    if skips_aborted && log.is_aborted(entry) {
                        balance.aborted += 1;
                    } else if !counted.insert(subject, sequence) || has(&lost) {
                        continue;
                    } else if skipped.iter().any(|set| has(set)) {
                        balance.skipped += 1;
                    } else if has(&in_dlq) {
                        balance.in_dlq += 1;
                    } else if has(&in_retry) || has(&unread) {
                        balance.waiting += 1;
                    } else if missed.has(subject, sequence) {
                        balance.never_read += 1;
                    } else if !self.was_removed(id, entry, offset) {
                        balance.never_read += 1;
                        balance.uncounted += 1;
                    }
                }
            }
        }
        Some(balance)
    }

    /// Counts the records that the group forwarded to a retry topic or the DLQ, and that were lost there or never
    /// arrived. Their original offsets are committed, so they are never processed.
    #[must_use]
    pub fn lost_in_retry(self) -> u64 {
        self.lost_after_failure().count()
    }

    fn lost_after_failure(self) -> RecordSet {
        let handled = &self.downstreams[self.group].handled;
        let Some(sent_on) = self.topic_id().and_then(|topic| handled.sent_on(topic)) else {
            return RecordSet::default();
        };
        let mut lost = sent_on.clone();
        for sink in self.sinks().into_iter().flatten() {
            lost = sink.lacking(&lost);
        }
        for skipped in self.skipped_sets() {
            lost = lost.without(skipped);
        }
        // Search the main topic last: it may be long, and usually nothing is left to look for.
        let in_topic = |lost: &RecordSet| self.unread_in_topic(|record| lost.contains(record.subject, record.sequence));
        if !lost.is_empty() {
            lost = lost
                .without(&self.unread_in_retry_topics())
                .without(&self.unread_in_dlq());
        }
        if !lost.is_empty() {
            lost = self.missed().records.lacking(&lost.without(&in_topic(&lost)));
        }
        lost
    }

    /// The sinks of the group in both regions.
    fn sinks(self) -> [Option<&'w Sink>; 2] {
        [self.applied(), self.in_west().and_then(Focus::applied)]
    }

    /// The records that the group has skipped in the topic and in each retry topic.
    fn skipped_sets(self) -> Vec<&'w RecordSet> {
        let handled = &self.world().downstreams[self.group].handled;
        let side = self.group().side_roles().into_iter();
        let side = side.filter_map(|role| Some(self.partitions_for(role).next()?.topic));
        let topics = self.topic_id().into_iter().chain(side);
        topics.filter_map(|topic| handled.skipped(topic)).collect()
    }

    /// Returns the records that wait in a retry topic, or that the application has forwarded without an acknowledgement
    /// yet.
    fn unread_in_retry_topics(self) -> RecordSet {
        let mut waiting = RecordSet::default();
        for tier in 1..=self.group().application.tiers() {
            self.for_each_unread(ConsumerRole::Retry(tier), |_, record| {
                waiting.insert(record.subject, record.sequence);
            });
        }
        let numbered = (1..=u8::MAX).map(NodeId::Consumer).zip(&self.nodes.consumers);
        let own = numbered.filter(|(node, _)| self.application_of(*node) == Some(self.group));
        for record in own.flat_map(|(_, (app, _))| app.records_in_flight()) {
            waiting.insert(record.subject, record.sequence);
        }
        waiting
    }

    /// The records in the DLQ that were not redriven.
    fn unread_in_dlq(self) -> RecordSet {
        let mut letters = RecordSet::default();
        if self.group().application.has_dead_letters() {
            self.for_each_unread(ConsumerRole::DeadLetter, |is_redriven, record| {
                if !is_redriven {
                    letters.insert(record.subject, record.sequence);
                }
            });
        }
        letters
    }

    /// Returns the records of the main topic that match `is_wanted` and that the group has yet to read.
    fn unread_in_topic(self, is_wanted: impl Fn(&Record) -> bool) -> RecordSet {
        let mut unread = RecordSet::default();
        self.for_each_unread(ConsumerRole::Main, |_, record| {
            if is_wanted(record) {
                unread.insert(record.subject, record.sequence);
            }
        });
        unread
    }

    /// Visits the records that the consumers with this role would read after a crash. The `bool` passed to `visit` says
    /// whether they have already handled the record's offset.
    fn for_each_unread(self, role: ConsumerRole, mut visit: impl FnMut(bool, &Record)) {
        let group = self.group().name_for(role);
        for (id, log) in self.logs_for(role) {
            let next = self.next_to_read(&group, id, log.start());
            // An offset beyond the log end will be reset, and only the reset decides what the group skips.
            let from = if next > log.end() {
                log.start()
            } else {
                next.max(log.start())
            };
            for entry in log
                .entries_from(from)
                .filter(|entry| role == ConsumerRole::Main || !log.is_aborted(entry))
            {
                for (offset, record) in entry.records().filter(|(offset, _)| *offset >= from) {
                    visit(self.has_handled(id, offset), record);
                }
            }
        }
    }

    /// The authoritative log of each partition that the consumers with this role read.
    pub(super) fn logs_for(self, role: ConsumerRole) -> Vec<(PartitionId, &'w Log)> {
        let world = self.world();
        let log = |id| {
            Some((
                id,
                world.authoritative_replica(id, world.image().partitions.get(&id)?)?.1,
            ))
        };
        match role {
            ConsumerRole::Main => self.topic_partitions().filter_map(|(id, _)| log(id)).collect(),
            _ => self.partitions_for(role).filter_map(log).collect(),
        }
    }

    /// Whether another replica has removed this record. Each replica compacts by itself, so a consumer can pass a gap
    /// at one leader, where a later leader still has the record.
    pub(super) fn was_removed(self, id: PartitionId, entry: &LogEntry, offset: Offset) -> bool {
        let writes = self.writes();
        let batch = &entry.batch;
        let ordinal = batch.ordinal.saturating_add((offset - entry.base_offset) as u32);
        let lane = writes.ledger.lane(batch.producer, id.index);
        let is_expired =
            |(_, record): (_, &Record)| writes.identities.expired.contains(record.subject, record.sequence);
        lane.is_some_and(|lane| lane.expired.contains(ordinal)) || entry.record_at(offset).is_some_and(is_expired)
    }

    /// The number of the topic's records that belong to aborted transactions, and are still in a log.
    pub(super) fn aborted_records(self) -> u64 {
        let mut records = 0;
        for (_, log) in self.logs_for(ConsumerRole::Main) {
            let first_offsets = log.producers().aborted().iter().map(|aborted| aborted.first_offset);
            let Some(first) = first_offsets.min() else { continue };
            let entries = log.entries_from(first.max(log.start()));
            let aborted = entries
                .filter(|entry| log.is_aborted(entry))
                .flat_map(LogEntry::records);
            records += aborted.filter(|(offset, _)| *offset >= log.start()).count() as u64;
        }
        records
    }

    /// The number of the topic's records that retention, compaction or DeleteRecords has removed.
    pub(super) fn removed(self) -> u64 {
        let writes = self.writes();
        let of_producers: u64 = writes.ledger.lanes().map(|(.., lane)| lane.expired.count()).sum();
        of_producers + writes.identities.expired.count()
    }
}
