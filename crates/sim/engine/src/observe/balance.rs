//! Accounts for each record of a topic, as one group has handled it.
//!
//! Offsets cannot do that, because a failed record leaves its topic. So the records are followed by their identity,
//! through the retry topics, the DLQ and a redrive.

use crate::apps::application::{ConsumerRole, Sink};
use crate::base::{Offset, PartitionId, RecordId, RecordSet};
use crate::log::Log;
use crate::setup::GroupSetup;
use crate::sim::Focus;
use crate::trace::LedgerColumn;
use serde::Serialize;

/// The number of a topic's records in each outcome, for one group. Each stored or acknowledged record counts in exactly
/// one field. What the group has done with it comes first: a processed record stays `processed` when its log loses it.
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
    /// Acknowledged records that the topic has lost, and failed records that no retry topic or DLQ has any more.
    pub lost: u64,
    /// Records that retention, compaction or an administrator removed from the topic before the group got them.
    pub removed: u64,
    /// The part of `never_read` that [`Focus::group_reads`] fails to count. Storms (simulation tests) check that this
    /// is 0.
    #[serde(skip)]
    pub uncounted: u64,
}

impl Balance {
    /// The number of records in all classes.
    #[must_use]
    pub fn total(&self) -> u64 {
        self.processed
            + self.aborted
            + self.skipped
            + self.in_dlq
            + self.waiting
            + self.never_read
            + self.lost
            + self.removed
    }
}

/// Makes sure that each record counts in one class of a [`Balance`].
pub(super) struct Classes<'w> {
    /// The processed records, in both regions.
    sinks: [Option<&'w Sink>; 2],
    /// The records in the other classes so far.
    counted: RecordSet,
}

impl Classes<'_> {
    /// Starts with these records counted.
    pub(super) fn with(counted: RecordSet) -> Self {
        Self {
            sinks: [None; 2],
            counted,
        }
    }

    fn is_processed(&self, (subject, sequence): RecordId) -> bool {
        self.sinks.iter().flatten().any(|sink| sink.has(subject, sequence))
    }

    /// Counts the records that have no class yet, and remembers that they have one now.
    fn count_new(&mut self, records: impl IntoIterator<Item = RecordId>) -> u64 {
        let is_new = |&(subject, sequence): &RecordId| {
            !self.is_processed((subject, sequence)) && self.counted.insert(subject, sequence)
        };
        records.into_iter().filter(is_new).count() as u64
    }

    /// Returns those of the records that have no class yet.
    fn unclassified(&self, records: &RecordSet) -> RecordSet {
        let sinks = self.sinks.iter().flatten();
        sinks.fold(records.without(&self.counted), |rest, sink| sink.unapplied(&rest))
    }
}

impl<'w> Focus<'w> {
    /// The number of skipped records that the group has processed at another time, as in a replay.
    #[must_use]
    pub fn skipped_but_processed(self) -> u64 {
        let classes = self.classes();
        self.reads()
            .skipped
            .iter()
            .filter(|id| classes.is_processed(*id))
            .count() as u64
    }

    /// Counts the topic's records by their outcome in the group. Returns `None` for a group of real clients, because no
    /// broker sees their processing.
    ///
    /// This reads the whole topic, so it is too slow to call on every frame.
    #[must_use]
    pub fn balance(self) -> Option<Balance> {
        if self.is_group_of_real_clients() {
            return None;
        }
        let (mut stored, aborted) = self.stored_and_aborted();
        let identities = &self.writes().identities;
        let mut classes = self.classes();
        let mut balance = Balance {
            processed: self.sink_in_all_regions().applied,
            ..Balance::default()
        };

        // Each record counts in one class. `count_new` skips those that are processed or already counted, so the order
        // below is one of priority. First comes what the group has done with a record, or still will. Kafka Streams
        // skips a failed record, but if its dead-letter topic has the record, that counts as the DLQ.
        balance.in_dlq = classes.count_new(self.skipped_with_stream_dead_letter().iter());
        let has_retry_topics = self.group_so_far().any(|group| group.application.tiers() > 0);
        for (topic, skipped) in self.downstreams[self.group].handled.all_skipped() {
            // A record of this topic may have been skipped in a retry topic.
            if has_retry_topics || Some(*topic) == self.topic_id() {
                balance.skipped += classes.count_new(skipped.iter());
            }
        }
        // An unread record counts where it has got furthest: in the DLQ, in a retry topic, or else in the topic itself.
        // `side_roles` lists the retry topics and then the DLQ, so it is reversed.
        for role in self.group().side_roles().into_iter().rev().chain([ConsumerRole::Main]) {
            let class = if role == ConsumerRole::DeadLetter {
                &mut balance.in_dlq
            } else {
                &mut balance.waiting
            };
            for range in self.unread_ranges(role) {
                *class += classes.count_new(range.records_from(Offset::ZERO).map(|(_, record)| record.id()));
            }
        }
        // Records that a consumer holds in memory are waiting, too.
        balance.waiting += classes.count_new(self.held_of_single_topic().without(&aborted).iter());
        balance.lost = classes.count_new(self.retry_logs().lost());
        // Search for missed records without a limit on how many are read.
        balance.never_read = classes.count_new(self.missed_within(u64::MAX).records.iter());

        // What has happened to the other records in the topic.
        balance.aborted = classes.count_new(aborted.iter());
        balance.removed = classes.count_new(identities.removed.iter());
        balance.waiting += classes.count_new(self.unread_with_lost_commit_marker().iter());
        // A stored record that fits no class was never read either, although the search above has not found it.
        balance.uncounted = classes.count_new(classes.unclassified(&stored).iter());
        balance.never_read += balance.uncounted;

        stored.insert_all(&aborted);
        self.add_absent(&mut balance, classes, stored);
        Some(balance)
    }

    /// Counts the records that some group has lost after a failure, except those that the topic itself has lost. So this
    /// can be added to the losses in the [ledger](Self::ledger).
    ///
    /// This reads the whole topic, so it is too slow to call on every frame.
    #[must_use]
    pub fn lost_only_after_failure(self) -> u64 {
        let mut lost = RecordSet::default();
        for group in self.groups() {
            lost.extend(group.retry_logs().lost());
        }
        for group in 0..self.topic().share_groups.len() {
            lost.insert_all(&self.share_outcome(group).lost_dead_letters);
        }
        if lost.count() == 0 || self.is_deleted() {
            return lost.count();
        }

        let (stored, aborted) = self.stored_and_aborted();
        // The topic has lost a record that is in none of its logs, unless it has removed the record on purpose.
        let lost_by_topic = lost
            .without(&stored)
            .without(&aborted)
            .without(&self.writes().identities.removed);
        lost.count() - lost_by_topic.count()
    }

    /// Returns the committed records ahead of the group that a later abort marker hides, because their commit marker is
    /// lost. They count as never read only once the group has passed them.
    fn unread_with_lost_commit_marker(self) -> RecordSet {
        let mut records = RecordSet::default();
        for range in self.unread_ranges(ConsumerRole::Main) {
            let decided = self.decided(range.partition, range.log);
            for entry in range.log.scan_from(range.start) {
                if range.log.is_aborted(&entry) && !decided.is_aborted(&entry) {
                    let unread = entry.records().filter(|(offset, _)| *offset >= range.start);
                    records.extend(unread.map(|(_, record)| record.id()));
                }
            }
        }
        records
    }

    /// Returns the records that a Kafka Streams application has skipped, and that its dead-letter topic has.
    fn skipped_with_stream_dead_letter(self) -> RecordSet {
        let handled = &self.downstreams[self.group].handled;
        let mut records = RecordSet::default();
        if let Some(skipped) = self.topic_id().and_then(|topic| handled.skipped(topic)) {
            for range in self.stream_dlq_ranges() {
                let letters = range.records_from(Offset::ZERO).map(|(_, record)| record.id());
                records.extend(letters.filter(|&(subject, sequence)| skipped.contains(subject, sequence)));
            }
        }
        records
    }

    /// Completes a balance with the absent records: those that were acknowledged, but are neither `stored` in the topic
    /// nor removed from it. `classes` has the records that the balance has counted so far.
    ///
    /// The ledger (the audit of writes) keeps the ids of only the first records of a run. So it returns some absent
    /// records by id, as `named`, and the rest only as a number, `unnamed`.
    pub(super) fn add_absent(self, balance: &mut Balance, mut classes: Classes, stored: RecordSet) {
        let absent = self.absent_records();
        // All records whose ids are known.
        let mut named = stored;
        named.insert_all(&self.writes().identities.removed);
        named.insert_all(&absent.named);

        // The balance may have counted an unnamed record already, for example as processed. Whatever it has counted
        // beyond the named records must be such a one, and is not counted again.
        let counted_named = named.count() - classes.unclassified(&named).count();
        let counted_unnamed = balance.total().saturating_sub(counted_named);
        if self.is_deleted() {
            let lost_before = self.ledger_lines(LedgerColumn::Lost, usize::MAX).into_iter();
            balance.lost += classes.count_new(lost_before.map(|line| (line.subject, line.sequence)));
        }
        let uncounted_absent = classes.count_new(absent.named.iter()) + absent.unnamed.saturating_sub(counted_unnamed);

        // A record that is still on its way to the broker is not lost, nor are those that were deleted with the topic.
        balance.waiting += absent.in_flight;
        if self.is_deleted() {
            balance.removed += uncounted_absent;
        } else {
            balance.lost += uncounted_absent;
        }
    }

    /// Returns the records in the topic's logs that the group can get, and those that it cannot, because they are
    /// aborted or past the last stable offset.
    fn stored_and_aborted(self) -> (RecordSet, RecordSet) {
        let mut stored = Vec::new();
        let mut aborted = Vec::new();
        let has_read_committed = self.has_read_committed();
        for (id, log) in self.logs_for(ConsumerRole::Main) {
            let decided = self.decided(id, log);
            // Records of open transactions count as aborted. A log can lose an abort marker, and then shows a
            // transaction as open whose records the group has already skipped.
            let stable_end = log.last_stable(log.end());
            for entry in log.scan_from(log.start()) {
                let is_uncommitted = decided.is_aborted(&entry) || entry.base_offset >= stable_end;
                let is_hidden = has_read_committed && is_uncommitted;
                let ids = if is_hidden { &mut aborted } else { &mut stored };
                let records = entry.records().filter(|(offset, _)| *offset >= log.start());
                ids.extend(records.map(|(_, record)| record.id()));
            }
        }
        let stored = RecordSet::from_unsorted(stored);
        // An aborted record may have been sent again in a transaction that has committed.
        let aborted = RecordSet::from_unsorted(aborted).without(&stored);
        (stored, aborted)
    }

    /// Returns the classes with only the records that the group has processed, in either region.
    fn classes(self) -> Classes<'w> {
        Classes {
            sinks: [self.applied(), self.in_west().and_then(Focus::applied)],
            counted: RecordSet::default(),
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

    /// The number of the topic's records that belong to aborted transactions, and are still in a log.
    pub(super) fn aborted_records(self) -> u64 {
        self.count_aborted(|_, _, _, _| true)
    }

    /// The number of records of aborted transactions that the group has processed, and that are still in a log.
    #[must_use]
    pub fn aborted_processed(self) -> u64 {
        if self.aborted_records() == 0 {
            return 0;
        }
        let classes = self.classes();
        // If the group has also used `read_committed`, it may have skipped the aborted record, and processed a copy
        // that a later transaction committed. Such records do not count.
        let sent_again = if self.has_read_committed() {
            let (committed, _) = self.stored_and_aborted();
            committed
        } else {
            RecordSet::default()
        };
        // A group's isolation level can change during the run, so all of its past settings count.
        let has_read_all = !self.group_so_far().all(GroupSetup::reads_committed);
        self.count_aborted(|partition, offset, (subject, sequence), is_hidden| {
            (has_read_all || !is_hidden)
                && self.has_handled(partition, offset)
                && classes.is_processed((subject, sequence))
                && !sent_again.contains(subject, sequence)
        })
    }

    /// Counts the records of aborted transactions in the topic's logs for which `counts` is true. Its last argument says
    /// whether the log hides the record from `read_committed`.
    fn count_aborted(self, counts: impl Fn(PartitionId, Offset, RecordId, bool) -> bool) -> u64 {
        let mut records = 0;
        for (partition, log) in self.logs_for(ConsumerRole::Main) {
            let first_offsets = log.producers().aborted().iter().map(|aborted| aborted.first_offset);
            let decided = self.decided(partition, log);
            let of_lost_markers = decided.lost.iter().map(|decision| decision.offsets.start);
            let Some(first) = first_offsets.chain(of_lost_markers).min() else {
                continue;
            };
            for entry in log
                .scan_from(first.max(log.start()))
                .filter(|entry| decided.is_aborted(entry))
            {
                let kept = entry.records().filter(|(offset, _)| *offset >= log.start());
                records += kept
                    .filter(|(offset, record)| counts(partition, *offset, record.id(), log.is_aborted(&entry)))
                    .count() as u64;
            }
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
