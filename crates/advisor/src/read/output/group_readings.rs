//! Collects the readings of consumer groups in a paste, row by row. A reading is what one run of a tool reports about
//! one group.

use super::found::PasteBuilder;
use crate::cluster::{Group, GroupState, PartitionOffsets};
use std::collections::{BTreeMap, BTreeSet};
use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher};

/// The readings of all consumer groups in a paste, one for each group and run of a tool.
#[derive(Default)]
pub(super) struct GroupReadings {
    open: BTreeMap<String, GroupReading>,
    closed: Vec<GroupReading>,
    /// The group named by the last rpk summary or by a notice such as "has no active members". Some tables have no
    /// group column.
    pub(super) last_named: Option<String>,
}

/// What one run of a tool says about one group.
#[derive(Default)]
pub(super) struct GroupReading {
    /// The group, with only its name and offsets filled in.
    group: Group,
    pub(super) state: Option<GroupState>,
    /// The number of members that the tool states.
    pub(super) member_count: Option<u32>,
    /// Maps each member id in the rows to a number from 1. The ids are discarded when the reading is finished.
    numbers: BTreeMap<String, u32>,
    /// The numbers of the members that own a partition.
    busy: BTreeSet<u32>,
    /// Whether the rows list every member, including those without a partition.
    pub(super) lists_all_members: bool,
    /// Whether the owner of a partition is missing from a row, or cut off.
    pub(super) lacks_owners: bool,
    /// Whether rpk has printed a `TOTAL-LAG`.
    pub(super) has_total_lag: bool,
}

impl GroupReadings {
    /// Returns the reading in progress for the group `name`, and starts one if there is none.
    pub(super) fn reading(&mut self, name: &str) -> &mut GroupReading {
        self.open.entry(name.to_owned()).or_insert_with(|| GroupReading {
            group: Group {
                name: name.to_owned(),
                ..Group::default()
            },
            ..GroupReading::default()
        })
    }

    /// Begins a new reading of a group.
    pub(super) fn next_reading(&mut self, name: &str) -> &mut GroupReading {
        self.closed.extend(self.open.remove(name));
        self.reading(name)
    }

    /// Adds the offsets of a partition to the reading of the group `name`. Starts a new reading if the current one
    /// already has that partition.
    pub(super) fn add_offsets(
        &mut self,
        name: &str,
        topic: &str,
        index: u32,
        offsets: PartitionOffsets,
    ) -> &mut GroupReading {
        if self.reading(name).offsets(topic, index).is_some() {
            self.next_reading(name);
        }
        let reading = self.reading(name);
        let tables = reading
            .group
            .offsets
            .entry(topic.to_owned())
            .or_insert_with(|| vec![BTreeMap::new()]);
        tables[0].insert(index, offsets);
        reading
    }

    /// Closes each reading that has rows, because a new table begins. A reading with only a notice or a summary stays
    /// open, since it belongs to the new table.
    pub(super) fn close_tables(&mut self) {
        if self.open.values().any(GroupReading::has_rows) {
            self.last_named = self
                .last_named
                .take()
                .filter(|name| self.open.get(name).is_some_and(|open| !open.has_rows()));
        }
        self.closed.extend(
            self.open
                .extract_if(.., |_, open| open.has_rows())
                .map(|(_, open)| open),
        );
    }

    /// Ends all readings, because another command begins.
    pub(super) fn close(&mut self) {
        self.closed.extend(std::mem::take(&mut self.open).into_values());
        self.last_named = None;
    }

    pub(super) fn add_to(mut self, found: &mut PasteBuilder) {
        self.close();
        for reading in self.closed {
            let group = reading.finish(found);
            match found.cluster.groups.get_mut(&group.name) {
                Some(known) if found.sleep_seconds.is_some() => known.merge_after_sleep(group),
                Some(known) => known.merge(group),
                None => _ = found.cluster.groups.insert(group.name.clone(), group),
            }
        }
    }
}

impl GroupReading {
    fn has_rows(&self) -> bool {
        !self.group.offsets.is_empty() || !self.numbers.is_empty()
    }

    fn offsets(&mut self, topic: &str, index: u32) -> Option<&mut PartitionOffsets> {
        self.group.offsets.get_mut(topic)?.last_mut()?.get_mut(&index)
    }

    /// Registers a member once, however many rows it has, and returns its number. `is_busy` says that it owns a
    /// partition.
    pub(super) fn add_member(&mut self, id: String, is_busy: bool) -> u32 {
        let next = self.numbers.len() as u32 + 1;
        let number = *self.numbers.entry(id).or_insert(next);
        if is_busy {
            self.busy.insert(number);
        }
        number
    }

    pub(super) fn set_owner(&mut self, topic: &str, index: u32, id: String) {
        let number = self.add_member(id, true);
        if let Some(offsets) = self.offsets(topic, index) {
            offsets.member = Some(number);
        }
    }

    fn finish(self, found: &mut PasteBuilder) -> Group {
        let named = self.numbers.len() as u32;
        let busy = self.busy.len() as u32;
        let counted = self.member_count.map(|count| count.max(named));
        let members = counted.or((!self.lacks_owners).then_some(named));
        if self.state.is_none() && members == Some(0) {
            found.remark(
                "No partition of a group has an owner, so it counts as empty, unless another table has its state. A \
                 group that rebalances looks the same, but for a warning of the tool.",
            );
        }
        let state = match self.state {
            Some(GroupState::Rebalancing) => GroupState::Rebalancing,
            Some(GroupState::Empty) if named == 0 => GroupState::Empty,
            _ if members == Some(0) => GroupState::Empty,
            _ => GroupState::Stable,
        };
        let members = match state {
            GroupState::Stable => members,
            GroupState::Rebalancing => members.filter(|_| self.lists_all_members || self.member_count > Some(0)),
            GroupState::Empty => Some(0),
        };
        if state == GroupState::Stable && members.is_none() {
            found.remark("The members of a group are missing from the output, or cut off. Their number is not known.");
        }
        let mut rows = self.group.offsets.values().flatten().flat_map(BTreeMap::values);
        if self.has_total_lag && rows.all(|row| row.lag.is_none()) {
            found.remark("The text has no committed offset of a group, so rpk's TOTAL-LAG does not count as its lag.");
        }
        Group {
            state,
            members,
            idle_members: members
                .filter(|_| named > 0)
                .map_or(0, |members| members.saturating_sub(busy)),
            has_all_members: counted.is_some() || self.lists_all_members,
            member_uuids: self
                .numbers
                .iter()
                .filter(|(_, number)| self.busy.contains(number))
                .filter_map(|(id, _)| uuid_hash(id))
                .collect(),
            ..self.group
        }
    }
}

/// Returns a hash of the UUID in the member id with which `owner` starts, or `None` if a tool has cut it off.
fn uuid_hash(owner: &str) -> Option<u64> {
    let member_id = owner.split(' ').next()?;
    // A classic id ends with a UUID in hex. With KIP-848, the id is a UUID in Base64.
    let last_group = member_id.rsplit('-').next().filter(|digits| digits.len() == 12);
    let uuid = last_group.or((member_id.len() == 22).then_some(member_id))?;
    Some(BuildHasherDefault::<DefaultHasher>::default().hash_one(uuid))
}
