//! An index of a group's unread records by their identity. It tells where a failed record waits, and which are lost.
//!
//! The page asks that for every frame, so a refresh reads only what has changed. The index is a cache: it has the same
//! content whenever and however often it was refreshed, and nothing in the run depends on it.

use super::passed::PassedIndex;
use super::{AuthoritativeReplica, ShareLetterFilter, UnreadRange};
use crate::apps::application::RedrivenOffsets;
use crate::base::{Chunked, GroupId, GroupIndex, Offset, PartitionId, RecordId, ShortMap, TopicId, TopicIndex};
use smart_default::SmartDefault;
use std::cell::{RefCell, RefMut};
use std::collections::{BTreeSet, VecDeque};

/// The records that one index covers. A group is given by its index in the setup.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum IndexScope {
    /// The unread records of a group, in its topic, its retry topics and its DLQ.
    Group(GroupIndex),
    /// The records in the dead-letter topic of a Kafka Streams application.
    StreamDlq(GroupIndex),
    /// The records in the dead-letter topics of share groups that pass the filter.
    ShareDlq(ShareLetterFilter),
}

/// The indexes that observers have asked for.
#[derive(Debug, Default)]
pub(crate) struct UnreadIndexes {
    unread: RefCell<ShortMap<IndexScope, UnreadIndex>>,
    /// By the index of a topic, and the name of a share group.
    passed: RefCell<ShortMap<(TopicIndex, GroupId), PassedIndex>>,
}

impl Clone for UnreadIndexes {
    /// Returns empty indexes, so that a keyframe does not grow with the backlog.
    fn clone(&self) -> Self {
        Self::default()
    }
}

impl UnreadIndexes {
    pub(crate) fn get(&self, scope: IndexScope) -> RefMut<'_, UnreadIndex> {
        RefMut::map(self.unread.borrow_mut(), |indexes| indexes.or_default(scope))
    }

    pub(crate) fn passed_by(&self, topic: TopicIndex, group: GroupId) -> RefMut<'_, PassedIndex> {
        RefMut::map(self.passed.borrow_mut(), |indexes| indexes.or_default((topic, group)))
    }
}

/// The records of one [`IndexScope`].
#[derive(Debug, Clone, Default)]
pub(crate) struct UnreadIndex {
    partitions: ShortMap<PartitionId, IndexedRange>,
    locations: BTreeSet<(RecordId, PartitionId, Offset)>,
    /// The forwarded records that are not finished, and have no location.
    missing: BTreeSet<RecordId>,
    changes_seen: usize,
}

/// An [`UnreadRange`] as the last refresh found it.
#[derive(Debug, Clone, SmartDefault)]
struct IndexedRange {
    records: VecDeque<(Offset, RecordId)>,
    replica: Option<AuthoritativeReplica>,
    redriven: RedrivenOffsets,
    rewrites: u32,
    #[default(Offset::ZERO)]
    start: Offset,
    /// The offset from which on records may still be aborted.
    #[default(Offset::ZERO)]
    stable_end: Offset,
    #[default(Offset::ZERO)]
    end: Offset,
}

impl IndexedRange {
    /// Returns the offset up to which the indexed records are still correct.
    fn valid_end(&self, range: &UnreadRange) -> Offset {
        let log = range.log;
        // A leader only appends within its epoch. Any other replica may have truncated its log.
        let has_only_grown = log.end() == self.end || range.replica.only_appends && log.end() > self.end;
        let was_compacted = log.rewrites() != self.rewrites && log.may_have_removed(range.start);
        let is_same_log = self.replica == Some(range.replica) && has_only_grown && !was_compacted;
        if is_same_log && self.start <= range.start && self.redriven == range.redriven {
            self.stable_end
        } else {
            Offset::ZERO
        }
    }
}

impl UnreadIndex {
    /// Updates where each record of the unread `ranges` is, and which open records are in none of them. `is_open` tells
    /// whether a record was forwarded to a retry topic or DLQ and is not finished. `changes` is an append-only list
    /// that gets a record whenever that has changed.
    pub(crate) fn refresh(
        &mut self,
        ranges: &[UnreadRange],
        changes: &Chunked<RecordId>,
        is_open: impl Fn(RecordId) -> bool,
    ) {
        let new_changes = std::mem::replace(&mut self.changes_seen, changes.len())..changes.len();
        let mut changed: Vec<RecordId> = new_changes.filter_map(|index| changes.get(index).copied()).collect();

        let mut before = std::mem::take(&mut self.partitions);
        for range in ranges {
            let indexed = before.remove(&range.partition).unwrap_or_default();
            self.refresh_range(indexed, range, &mut changed);
        }
        // The partitions that are left belong to deleted topics.
        for (partition, indexed) in before.iter() {
            for &(offset, id) in &indexed.records {
                self.locations.remove(&(id, *partition, offset));
                changed.push(id);
            }
        }

        // A forwarded record that is not finished is missing if no unread range has it.
        for id in changed {
            if is_open(id) && self.locations(id).next().is_none() {
                self.missing.insert(id);
            } else {
                self.missing.remove(&id);
            }
        }
    }

    /// Updates one partition, and adds the records that have left its range to `changed`.
    fn refresh_range(&mut self, indexed: IndexedRange, range: &UnreadRange, changed: &mut Vec<RecordId>) {
        // Indexed records are stale if they were read, or if the log may have changed at their offsets. They are
        // dropped from both ends, and the rest of the range is indexed again.
        let valid = range.start..indexed.valid_end(range);
        let mut records = indexed.records;
        let is_stale = |(offset, _): &mut (Offset, RecordId)| !valid.contains(offset);
        while let Some((offset, id)) = records.pop_front_if(is_stale).or_else(|| records.pop_back_if(is_stale)) {
            self.locations.remove(&(id, range.partition, offset));
            changed.push(id);
        }

        for (offset, record) in range.records_from(valid.end) {
            records.push_back((offset, record.id()));
            self.locations.insert((record.id(), range.partition, offset));
            self.missing.remove(&record.id());
        }

        let log = range.log;
        let indexed = IndexedRange {
            records,
            replica: Some(range.replica),
            redriven: range.redriven.clone(),
            rewrites: log.rewrites(),
            start: range.start,
            stable_end: log.last_stable(log.end()),
            end: log.end(),
        };
        self.partitions.insert(range.partition, indexed);
    }

    /// The number of indexed records, including duplicates.
    pub(crate) fn count(&self) -> u64 {
        self.locations.len() as u64
    }

    /// The partitions and offsets at which a record is unread.
    pub(crate) fn locations(&self, id: RecordId) -> impl Iterator<Item = (PartitionId, Offset)> {
        let from_first = self.locations.range((id, TopicId(0).partition_at(0), Offset::ZERO)..);
        from_first
            .take_while(move |(other, ..)| *other == id)
            .map(|&(_, partition, offset)| (partition, offset))
    }

    /// The offsets from `from` on that wait in a range: its owner, if it has one, has not handled them yet.
    pub(crate) fn waiting(&self, range: &UnreadRange, from: Offset) -> impl ExactSizeIterator<Item = Offset> {
        static NONE: VecDeque<(Offset, RecordId)> = VecDeque::new();
        let records = self
            .partitions
            .get(&range.partition)
            .map_or(&NONE, |indexed| &indexed.records);
        let from = from.max(range.position.unwrap_or(Offset::ZERO));
        let first = records.partition_point(|(offset, _)| *offset < from);
        records.range(first..).map(|(offset, _)| *offset)
    }

    /// The forwarded records that are not finished, and that no unread range has.
    pub(crate) fn missing(&self) -> &BTreeSet<RecordId> {
        &self.missing
    }
}
