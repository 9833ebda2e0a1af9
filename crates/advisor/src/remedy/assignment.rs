//! Chooses and orders the partitions of a run, so that each simulated consumer gets those of one real member.

use crate::load::GroupLoad;
use partitura_engine::setup::Limits;
use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::ops::Range;
use tiny_sort::stable::sort_by_key;

/// The maximum number of simulated partitions, unless a single member owns more. This leaves capacity for remedies that
/// add partitions.
const USUAL_PARTITIONS: usize = 32;

/// The real partitions and members that a run has.
pub(super) struct Assignment {
    /// The real index of each partition of the run.
    pub(super) indexes: Vec<u32>,
    /// The run's partitions of each member, in the order in which the range assignor hands them out.
    pub(super) members: Vec<Range<usize>>,
}

impl Assignment {
    /// Prefers the owners of the `affected` partitions if the topic is too large for a run. `consumers` is used if the
    /// paste names no owners.
    pub(super) fn new(load: &GroupLoad, affected: &[u32], consumers: usize) -> Self {
        let mut members = real_members(load, consumers);

        sort_by_key(&mut members, |owned| {
            !owned.iter().any(|index| affected.contains(index))
        });
        let mut partitions = 0;
        members.retain(|owned| {
            let is_first = partitions == 0;
            partitions += owned.len();
            is_first || partitions <= USUAL_PARTITIONS
        });

        // The range assignor gives the extra partitions to the first members.
        sort_by_key(&mut members, |owned| (Reverse(owned.len()), owned[0]));
        let mut assignment = Self {
            indexes: Vec::new(),
            members: Vec::new(),
        };
        for owned in members {
            let start = assignment.indexes.len();
            assignment
                .indexes
                .extend(owned.iter().take(Limits::MAX_PARTITIONS.into()));
            assignment.members.push(start..assignment.indexes.len());
        }
        assignment
    }

    /// Returns the number of each simulated consumer, with the real indexes of its partitions.
    pub(super) fn consumers(&self) -> impl Iterator<Item = (usize, &[u32])> {
        // The assignor sorts member ids as text, so consumer 10 comes before consumer 2.
        let mut numbers: Vec<usize> = (1..=self.members.len()).collect();
        sort_by_key(&mut numbers, usize::to_string);
        numbers
            .into_iter()
            .zip(self.members.iter().map(|owned| &self.indexes[owned.clone()]))
    }
}

/// Returns the partitions of each member. No list is empty.
fn real_members(load: &GroupLoad, consumers: usize) -> Vec<Vec<u32>> {
    let has_owners = load.offsets.values().all(|offsets| offsets.member.is_some());
    let mut by_member = BTreeMap::<usize, Vec<u32>>::new();
    for (position, (index, offsets)) in load.offsets.iter().enumerate() {
        let member = match offsets.member {
            Some(member) if has_owners => member as usize,
            _ if consumers == 0 || consumers >= load.offsets.len() => position,
            _ => position * consumers / load.offsets.len(),
        };
        by_member.entry(member).or_default().push(*index);
    }
    by_member.into_values().collect()
}
