//! Consumer groups, as a text describes them.

use std::cmp::Ordering;
use std::collections::{BTreeMap, BTreeSet};

/// What is known about a consumer group.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub struct Group {
    /// The group's name. It is empty if the tool does not print it, as before Kafka 2.3.
    pub name: String,
    pub state: GroupState,
    /// The number of members, including idle ones. `None` if the text shows no members, as in a table of offsets during
    /// a rebalance.
    pub members: Option<u32>,
    /// The number of members without a partition.
    pub idle_members: u32,
    /// Whether a text has stated the full number of members. A table of offsets usually shows only those with a
    /// partition.
    pub has_all_members: bool,
    /// The last one or two snapshots of the offsets, oldest first, for each topic that the group reads.
    pub offsets: BTreeMap<String, Vec<OffsetTable>>,
    /// Whether the last two snapshots cover different partitions or topics, as when one is truncated. A topic in which
    /// they differ keeps only the fuller snapshot, and so has no rates.
    pub has_partial_reading: bool,
    /// A hash of the UUID of each owner in the latest snapshot. A member that joins again gets a new one.
    pub member_uuids: BTreeSet<u64>,
    /// Whether the group was rebalancing in one of the last two snapshots, or its members have changed between them.
    pub has_rebalanced: bool,
}

/// The state of a group.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum GroupState {
    /// The group's members have their partitions.
    #[default]
    Stable,
    /// The group is rebalancing.
    Rebalancing,
    /// The group has no members.
    Empty,
}

/// One snapshot of a group's offsets in one topic, keyed by partition number.
pub type OffsetTable = BTreeMap<u32, PartitionOffsets>;

/// A group's committed offset, lag and assigned member for one partition.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct PartitionOffsets {
    /// The committed offset.
    pub committed: Option<u64>,
    /// The log end offset.
    pub end: Option<u64>,
    /// The number of records between the committed offset and the log end offset. `None` if the group has no committed
    /// offset.
    pub lag: Option<u64>,
    /// The member to which the partition is assigned. Members are numbered, so that no client id is kept.
    pub member: Option<u32>,
}

impl Group {
    /// Merges in another snapshot of the same group. The log ends decide which snapshot is later; on a tie, `other` is.
    pub(crate) fn merge(&mut self, mut other: Self) {
        let orders = other.offsets.iter().filter_map(|(topic, tables)| {
            let known = self.offsets.get(topic)?.last()?;
            Some(compare_ends(tables.last()?, known) as i64)
        });
        let is_later = orders.sum::<i64>() >= 0;
        let (early, late) = if is_later { (&*self, &other) } else { (&other, &*self) };
        let is_stable = early.state == GroupState::Stable && late.state == GroupState::Stable;
        let hides_members =
            is_stable && late.lacks_rows_of(early) && !late.has_all_members && late.members < early.members;
        if !other.offsets.is_empty() {
            let has_rebalanced = other.has_rebalanced || late.has_rebalanced_since(early);
            self.has_partial_reading =
                other.has_partial_reading || late.lacks_rows_of(early) || early.lacks_rows_of(late);
            self.has_rebalanced = has_rebalanced;
            if is_later {
                self.member_uuids = std::mem::take(&mut other.member_uuids);
            }
        }
        if is_later != hides_members {
            self.take_members(&other);
        }
        for (topic, tables) in std::mem::take(&mut other.offsets) {
            let known = self.offsets.entry(topic).or_default();
            tables.into_iter().for_each(|table| add_reading(known, table));
        }
    }

    /// Merges in a snapshot from a text that contains a `sleep`. If it equals the only previous snapshot, both are
    /// kept, because they show that nothing moved in that time.
    pub(crate) fn merge_after_sleep(&mut self, other: Self) {
        let mut equal = other.offsets.clone();
        equal.retain(|topic, tables| tables.len() == 1 && self.offsets.get(topic) == Some(tables));
        self.merge(other);
        for (topic, tables) in equal {
            self.offsets.entry(topic).or_default().extend(tables);
        }
    }

    fn has_rebalanced_since(&self, earlier: &Self) -> bool {
        let has_lost_member = !self.member_uuids.is_empty() && !earlier.member_uuids.is_subset(&self.member_uuids);
        let has_changed = has_lost_member || self.state != earlier.state || self.state == GroupState::Rebalancing;
        has_changed && !earlier.offsets.is_empty() && !self.lacks_rows_of(earlier)
    }

    /// Whether this group has offsets, but lacks some partition that `other` has.
    fn lacks_rows_of(&self, other: &Self) -> bool {
        let has_rows = |(topic, tables): (_, &Vec<OffsetTable>)| {
            let own = self.offsets.get(topic).and_then(|own| own.last());
            let mut indexes = tables.iter().flat_map(OffsetTable::keys);
            indexes.all(|index| own.is_some_and(|own| own.contains_key(index)))
        };
        !self.offsets.is_empty() && !other.offsets.iter().all(has_rows)
    }

    fn take_members(&mut self, later: &Self) {
        let is_stable = self.state == GroupState::Stable && later.state == GroupState::Stable;
        let busy = |group: &Self| group.members.map(|all| all.saturating_sub(group.idle_members));
        if is_stable && later.members.is_none() {
            return;
        }
        // `--members` and `--state` count the idle members, and the table of offsets leaves them out.
        let agrees = self.owners() == 0 && later.members <= self.members || busy(self) == busy(later);
        if is_stable && self.has_all_members && !later.has_all_members && agrees {
            self.idle_members = self.members.unwrap_or(0).saturating_sub(busy(later).unwrap_or(0));
            return;
        }
        let is_count_only = is_stable && later.offsets.is_empty() && later.idle_members == 0 && self.owners() > 0;
        self.idle_members = match later.members {
            Some(all) if is_count_only => all.saturating_sub(self.owners()),
            _ => later.idle_members,
        };
        (self.state, self.members, self.has_all_members) = (later.state, later.members, later.has_all_members);
    }

    /// The number of members that own a partition in the latest snapshot.
    pub(crate) fn owners(&self) -> u32 {
        let rows = self.offsets.values().filter_map(|tables| tables.last()).flatten();
        rows.filter_map(|(_, row)| row.member).collect::<BTreeSet<_>>().len() as u32
    }
}

/// Adds a snapshot of offsets and keeps the latest two. A duplicate counts once, and a snapshot that lacks partitions
/// is dropped.
fn add_reading(tables: &mut Vec<OffsetTable>, table: OffsetTable) {
    let has_same_commits = |known: &OffsetTable| {
        let commit = |row: &PartitionOffsets| row.committed.unwrap_or(0);
        known
            .iter()
            .all(|(index, row)| table.get(index).is_none_or(|other| commit(row) == commit(other)))
    };
    match tables
        .iter_mut()
        .find(|known| compare_ends(known, &table).is_eq() && has_same_commits(known))
    {
        Some(duplicate) => duplicate.extend(table),
        None => tables.insert(
            tables.partition_point(|known| compare_ends(known, &table).is_le()),
            table,
        ),
    }
    // Otherwise the rates of only some partitions would be taken for those of the whole topic.
    if let Some(fullest) = tables.iter().max_by_key(|table| table.len()) {
        let indexes: Vec<u32> = fullest.keys().copied().collect();
        tables.retain(|table| table.keys().eq(&indexes));
    }
    tables.drain(..tables.len().saturating_sub(2));
}

/// Orders two snapshots in time by their log end offsets. Commits cannot tell the order, because they can go back.
fn compare_ends(one: &OffsetTable, other: &OffsetTable) -> Ordering {
    let gain = |(index, row): (_, &PartitionOffsets)| Some(i128::from(row.end?) - i128::from(other.get(index)?.end?));
    one.iter().filter_map(gain).sum::<i128>().cmp(&0)
}
