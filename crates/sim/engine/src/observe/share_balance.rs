//! Accounts for each record of a topic, as one share group has handled it.

use super::Balance;
use super::balance::Classes;
use crate::apps::application::{ConsumerRole, NeverRead};
use crate::base::{GroupId, Offset, RecordSet, grown};
use crate::server::share::ShareGroupSetup;
use crate::sim::Focus;
use crate::sim::accounting::unread::PassedRange;

/// What has become of a topic's records in one share group.
#[derive(Debug, Clone, Default)]
pub struct ShareOutcome {
    /// The number of records in each class. No record is in two.
    pub balance: Balance,
    /// The part of `balance.lost` whose dead letter was never written, or is no longer in the dead-letter topic.
    pub(super) lost_dead_letters: RecordSet,
    /// By partition: the records that the group has passed unread, or that were deleted before it read them.
    pub never_read: Vec<NeverRead>,
}

/// The records in a topic's logs, by where a share group stands. A duplicate can be in several sets.
#[derive(Default)]
struct StoredRecords {
    all: RecordSet,
    aborted: RecordSet,
    unfinished: RecordSet,
    /// By partition: the records before the offset at which the group began.
    before_start: Vec<RecordSet>,
    /// By partition: the records whose offsets the group has finished.
    finished: Vec<RecordSet>,
}

impl<'w> Focus<'w> {
    /// Counts the topic's records by their outcome in a share group. `group` is an index into the topic's
    /// `share.groups`.
    ///
    /// This reads the whole topic, so it is too slow to call on every frame.
    ///
    /// # Panics
    /// If the topic has no such share group.
    #[must_use]
    pub fn share_outcome(self, group: usize) -> ShareOutcome {
        let name: GroupId = self.topic().share_groups[group].name.as_str().into();
        let counters = &self.writes().share;
        let given_up = counters.given_up.get(&name).cloned().unwrap_or_default();
        let stored = self.stored_records(&name);
        let mut in_dlq = RecordSet::default();
        let letters = self.letters_of_share_group(&name);
        for range in letters.iter().flat_map(|filter| self.share_dlq_ranges(filter)) {
            in_dlq.extend(range.records_from(Offset::ZERO).map(|(_, record)| record.id()));
        }

        // A record belongs to the first class that claims it: `insert_all` returns how many records were new.
        let mut counted = RecordSet::default();
        let mut balance = Balance {
            processed: counters
                .group(group)
                .map_or(0, |own| counted.insert_all(&own.processed)),
            in_dlq: counted.insert_all(&in_dlq),
            waiting: counted.insert_all(&stored.unfinished),
            ..Balance::default()
        };
        // These were given up for the DLQ, but are not in it.
        let lost_dead_letters = given_up.for_dlq.without(&counted);
        let mut claim = |records: &RecordSet| counted.insert_all(records);
        balance.lost = claim(&lost_dead_letters);
        balance.skipped = claim(&given_up.skipped);

        // The unread records of each partition: first those before the offset at which the group began, then those that
        // were deleted before the group got them.
        let mut never_read = vec![NeverRead::default(); self.topic_partitions().count()];
        for (missed, records) in never_read.iter_mut().zip(&stored.before_start) {
            missed.skipped_by_reset = claim(records);
            missed.records = missed.skipped_by_reset;
            balance.never_read += missed.records;
        }
        for (missed, records) in never_read.iter_mut().zip(&counters.deleted) {
            let deleted = claim(records);
            missed.records += deleted;
            balance.removed += deleted;
        }
        // Each replica compacts by itself. So this log may still have a record that an earlier leader had already
        // compacted away when the group passed its offset.
        balance.removed += claim(&self.writes().identities.removed);
        // Any finished record that is still unclaimed was passed without a known reason.
        for (missed, records) in never_read.iter_mut().zip(&stored.finished) {
            let passed = claim(records);
            missed.records += passed;
            balance.never_read += passed;
            balance.uncounted += passed;
        }
        balance.aborted = claim(&stored.aborted);

        // Last come the acknowledged records that are in no log.
        self.add_absent(&mut balance, Classes::with(counted), stored.all);
        ShareOutcome {
            balance,
            lost_dead_letters,
            never_read,
        }
    }

    /// Counts the records that share groups have given up without a dead-letter topic, or have accepted implicitly
    /// after a failure. Unlike [`Self::share_outcome`], this reads no log.
    #[must_use]
    pub fn skipped_by_share_groups(self) -> u64 {
        let counters = &self.writes().share;
        let skipped_by = |(index, group): (usize, &ShareGroupSetup)| {
            let skipped = &counters.given_up.get(group.name.as_str())?.skipped;
            Some(match counters.group(index) {
                Some(group) => skipped.without(&group.processed).count(),
                None => skipped.count(),
            })
        };
        self.topic()
            .share_groups
            .iter()
            .enumerate()
            .filter_map(skipped_by)
            .sum()
    }

    /// Counts the records that share groups will never read, summed over the groups. Unlike [`Self::share_outcome`],
    /// this is fast enough for every frame, but it also counts a record whose duplicate the group has yet to read.
    #[must_use]
    pub fn never_read_by_share_groups(self) -> NeverRead {
        let groups = 0..self.topic().share_groups.len();
        groups.map(|group| self.never_read_by(group)).sum()
    }

    /// Counts the records that a share group has passed, or that were deleted, without it having handled them.
    fn never_read_by(self, group: usize) -> NeverRead {
        let name: GroupId = self.topic().share_groups[group].name.as_str().into();
        let counters = &self.writes().share;
        let mut handled = Vec::from_iter(counters.group(group).map(|group| &group.processed));
        if let Some(given_up) = counters.given_up.get(&name) {
            handled.extend([&given_up.for_dlq, &given_up.skipped]);
        }
        let count_unhandled = |records: &RecordSet| {
            let unhandled = handled.iter().fold(records.clone(), |left, set| left.without(set));
            unhandled.count()
        };

        // The index caches the unhandled records before the group's start offsets, so only new ones are read.
        let ranges = self.passed_ranges(&name);
        let mut index = self.world().unread.passed_by(self.topic, name);
        index.refresh(&ranges, |(subject, sequence)| {
            handled.iter().any(|set| set.contains(subject, sequence))
        });

        // A record that any replica has compacted away may have been gone when the group passed it, so it does not
        // count. Deleted records do, and so do those before the offset at which the group began.
        let mut missed = index.passed.without(&self.writes().identities.removed);
        for records in counters.deleted.iter().chain([&index.before_beginning]) {
            missed.insert_all(records);
        }
        NeverRead {
            records: count_unhandled(&missed),
            skipped_by_reset: count_unhandled(&index.before_beginning),
        }
    }

    /// Returns the part of each partition's log that the share group has passed: up to `start`, its start offset now.
    /// `began` is the offset at which it began to read. Leaves out the partitions that it has not begun.
    fn passed_ranges(self, group: &GroupId) -> Vec<PassedRange<'w>> {
        let world = self.world();
        let skips_aborted = self.share_skips_aborted(group);
        let ranges = self.topic_partitions().filter_map(|(partition, _)| {
            let (replica, log) = world.authoritative_replica(partition, world.image().partitions.get(&partition)?)?;
            Some(PassedRange {
                partition,
                replica,
                log,
                began: world.share_states.began(partition, group)?,
                start: world.share_states.start(partition, group)?,
                skips_aborted,
            })
        });
        ranges.collect()
    }

    /// Sorts the records in the topic's logs by their state in the share group: aborted, unfinished, before the offset
    /// at which the group began, or finished.
    fn stored_records(self, group: &GroupId) -> StoredRecords {
        let skips_aborted = self.share_skips_aborted(group);
        let mut stored = StoredRecords::default();
        for (id, log) in self.logs_for(ConsumerRole::Main) {
            let began = self.share_states.began(id, group).unwrap_or(Offset::ZERO);
            for entry in log.scan_from(log.start()) {
                for (offset, record) in entry.records().filter(|(offset, _)| *offset >= log.start()) {
                    let records = if skips_aborted && log.is_aborted(&entry) {
                        &mut stored.aborted
                    } else if !self.share_states.is_finished(id, group, offset) {
                        &mut stored.unfinished
                    } else if offset < began {
                        grown(&mut stored.before_start, id.index.into())
                    } else if skips_aborted && offset >= log.last_stable(log.end()) {
                        // The group has finished a record of an open transaction, so the log has lost the abort marker.
                        &mut stored.aborted
                    } else {
                        grown(&mut stored.finished, id.index.into())
                    };
                    records.insert(record.subject, record.sequence);
                    stored.all.insert(record.subject, record.sequence);
                }
            }
        }
        stored
    }
}
