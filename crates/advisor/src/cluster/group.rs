//! Consumer groups, as a text describes them.

use std::cmp::Ordering;
use std::collections::{BTreeMap, BTreeSet};

/// What is known about a consumer group.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Group {
    /// The group's name. It is empty if the tool does not print it, as before Kafka 2.3.
    pub name: String,
    /// The group's state.
    pub state: GroupState,
    /// The number of its members, with the idle ones. `None` if the text has no members, as a table of offsets has
    /// none while the group rebalances.
    pub members: Option<u32>,
    /// The number of members without a partition.
    pub idle_members: u32,
    /// Whether a text has stated the number of members. A table of offsets mostly shows only those with a partition.
    pub has_all_members: bool,
    /// For each topic that it reads, the last one or two readings. The older one comes first.
    pub offsets: BTreeMap<String, Vec<OffsetTable>>,
    /// Whether the last two readings have different partitions or topics, as when one is cut short. A topic in which
    /// they differ has only the fuller reading, and so no rates.
    pub has_partial_reading: bool,
}

/// The state of a group.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum GroupState {
    /// The group's members have their partitions.
    #[default]
    Stable,
    /// The group shares out its partitions.
    Rebalancing,
    /// The group has no members.
    Empty,
}

/// One reading of a group's offsets in one topic, by the index of the partition.
pub type OffsetTable = BTreeMap<u32, PartitionOffsets>;

/// Where a group is in one partition.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct PartitionOffsets {
    /// The committed offset.
    pub committed: Option<u64>,
    /// The end of the log.
    pub end: Option<u64>,
    /// The records between them. `None` if the group has committed nothing there.
    pub lag: Option<u64>,
    /// The partition's owner. Members are numbered, so that no id of a client is kept.
    pub member: Option<u32>,
}

impl Group {
    /// Adds another reading. The offsets show which one is the later; if they do not, it is this one.
    pub(crate) fn merge(&mut self, mut other: Self) {
        let orders = other.offsets.iter().filter_map(|(topic, tables)| {
            let known = self.offsets.get(topic)?.last()?;
            Some(compare_progress(tables.last()?, known) as i64)
        });
        let is_later = orders.sum::<i64>() >= 0;
        let (early, late) = if is_later { (&*self, &other) } else { (&other, &*self) };
        let is_stable = early.state == GroupState::Stable && late.state == GroupState::Stable;
        let hides_members =
            is_stable && late.lacks_rows_of(early) && !late.has_all_members && late.members < early.members;
        if !other.offsets.is_empty() {
            self.has_partial_reading =
                other.has_partial_reading || late.lacks_rows_of(early) || early.lacks_rows_of(late);
        }
        if is_later != hides_members {
            self.take_members(&other);
        }
        for (topic, tables) in std::mem::take(&mut other.offsets) {
            let known = self.offsets.entry(topic).or_default();
            tables.into_iter().for_each(|table| add_reading(known, table));
        }
    }

    /// Adds a reading of a text with a `sleep`. If it equals the only one before it, nothing has moved in that time.
    pub(crate) fn merge_after_sleep(&mut self, other: Self) {
        let mut equal = other.offsets.clone();
        equal.retain(|topic, tables| tables.len() == 1 && self.offsets.get(topic) == Some(tables));
        self.merge(other);
        for (topic, tables) in equal {
            self.offsets.entry(topic).or_default().extend(tables);
        }
    }

    /// Whether it has offsets, but not for each partition of the other.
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

    /// The number of members that own a partition in the last reading.
    pub(crate) fn owners(&self) -> u32 {
        let rows = self.offsets.values().filter_map(|tables| tables.last()).flatten();
        rows.filter_map(|(_, row)| row.member).collect::<BTreeSet<_>>().len() as u32
    }
}

/// Keeps the last two readings. One that is pasted again counts once. One that lacks partitions is dropped.
fn add_reading(tables: &mut Vec<OffsetTable>, table: OffsetTable) {
    let index = tables.partition_point(|known| compare_progress(known, &table).is_lt());
    match tables.get_mut(index) {
        Some(known) if compare_progress(known, &table).is_eq() => known.extend(table),
        _ => tables.insert(index, table),
    }
    // Rates of some partitions would pass for those of the topic.
    if let Some(fullest) = tables.iter().max_by_key(|table| table.len()) {
        let indexes: Vec<u32> = fullest.keys().copied().collect();
        tables.retain(|table| table.keys().eq(&indexes));
    }
    tables.drain(..tables.len().saturating_sub(2));
}

/// The end of a log only grows, so it decides first. A committed offset can be reset.
fn compare_progress(one: &OffsetTable, other: &OffsetTable) -> Ordering {
    let compare = |offset: fn(&PartitionOffsets) -> Option<u64>| {
        let gain = |(index, row)| Some(i128::from(offset(row)?) - i128::from(offset(other.get(index)?)?));
        one.iter().filter_map(gain).sum::<i128>().cmp(&0)
    };
    compare(|row| row.end).then_with(|| compare(|row| row.committed.or(Some(0))))
}
