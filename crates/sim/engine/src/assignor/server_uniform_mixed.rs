//! The uniform rule for members with different subscriptions (`UniformHeterogeneousAssignmentBuilder`).

use super::numbered::{NumberedGroup, Owners, loads};
use tiny_sort::stable::{sort_by, sort_by_key};

/// The maximum number of balancing rounds over the topics (`MAX_ITERATION_COUNT`).
const MAX_ROUNDS: usize = 16;

/// Members keep their partitions of subscribed topics. Free partitions go to the least loaded subscribers, topic by
/// topic. Then partitions of each topic move from the most to the least loaded subscribers, until a round moves none.
pub(super) fn assign(group: &NumberedGroup) -> Owners {
    let mut owners: Owners = vec![None; group.partitions()];
    for (member, claimant) in group.members.iter().enumerate() {
        for &partition in &claimant.owned {
            if group.subscribes(member, group.topic(partition)) {
                owners[partition] = Some(member);
            }
        }
    }

    let mut loads = loads(&owners, group.members.len());
    // The topics with the most partitions per subscriber come first.
    let topics = in_order(group);
    for &topic in &topics {
        let mut balance = Balance::new(group.subscribers(topic).collect(), &loads);
        for partition in group.partitions_of(topic) {
            if owners[partition].is_none() {
                let member = balance.next_least_loaded(&loads);
                owners[partition] = Some(member);
                loads[member] += 1;
            }
        }
    }

    even_out(group, &topics, &mut owners, &mut loads);
    owners
}

/// Topics with most partitions per subscriber first, then those with few subscribers, then by topic.
fn in_order(group: &NumberedGroup) -> Vec<usize> {
    let mut topics: Vec<usize> = group.topics().collect();
    let size = |topic| (group.partitions_of(topic).len(), group.subscribers(topic).count());
    sort_by(&mut topics, |&a, &b| {
        let (a_partitions, a_subscribers) = size(a);
        let (b_partitions, b_subscribers) = size(b);
        // Cross-multiplying compares the two ratios without rounding them.
        let by_ratio = (b_partitions * a_subscribers).cmp(&(a_partitions * b_subscribers));
        by_ratio.then(a_subscribers.cmp(&b_subscribers))
    });
    topics
}

/// Evens out the members' loads by moving partitions within each topic in turn, for at most [`MAX_ROUNDS`] rounds. A
/// topic with a single subscriber has nothing to move.
fn even_out(group: &NumberedGroup, topics: &[usize], owners: &mut Owners, loads: &mut [usize]) {
    let topics: Vec<usize> = topics
        .iter()
        .copied()
        .filter(|&topic| group.subscribers(topic).count() >= 2)
        .collect();
    let mut last_moved = None;
    for _ in 0..MAX_ROUNDS {
        for &topic in &topics {
            // Stop once a whole round over the other topics has moved nothing.
            if last_moved == Some(topic) {
                return;
            }
            // If nothing ever moves, the first topic marks where the round began.
            if even_out_topic(group, topic, owners, loads) || last_moved.is_none() {
                last_moved = Some(topic);
            }
        }
    }
}

/// Moves the topic's partitions from its most to its least loaded subscribers. Returns whether any moved.
fn even_out_topic(group: &NumberedGroup, topic: usize, owners: &mut Owners, loads: &mut [usize]) -> bool {
    let mut balance = Balance::new(group.subscribers(topic).collect(), loads);
    if balance.imbalance(loads) <= 1 {
        return false;
    }
    // Each member's partitions of this topic before any move. A member gives up its last one first.
    let mut owned: Vec<Vec<usize>> = vec![Vec::new(); group.members.len()];
    for partition in group.partitions_of(topic) {
        if let Some(owner) = owners[partition] {
            owned[owner].push(partition);
        }
    }

    let mut moved = false;
    while !balance.is_even() {
        let Some((from, partition)) = next_giver(&mut balance, &mut owned, loads) else {
            break;
        };
        let to = balance.next_least_loaded(loads);
        // Choosing the two members updates the highest and lowest load, and may show that a move gains nothing.
        if balance.is_even() {
            break;
        }
        owners[partition] = Some(to);
        loads[from] -= 1;
        loads[to] += 1;
        moved = true;
    }
    moved
}

/// Returns the most loaded member that still has a partition of the topic, and takes its last partition out of `owned`.
fn next_giver(balance: &mut Balance, owned: &mut [Vec<usize>], loads: &[usize]) -> Option<(usize, usize)> {
    loop {
        let member = balance.next_most_loaded(loads)?;
        match owned[member].pop() {
            Some(partition) => return Some((member, partition)),
            None => balance.exclude_most_loaded(),
        }
    }
}

/// Members sorted by load. The least loaded ones at the left receive partitions, the most loaded ones at the right give
/// them up. Each end grows when it reaches the load of its neighbour.
#[derive(Debug)]
pub(super) struct Balance {
    /// The members, sorted by initial load and then by index.
    sorted_members: Vec<usize>,
    least_end: usize,
    /// Load of the least loaded members before this turn.
    min_load: i64,
    next_least: usize,
    most_start: usize,
    /// The index in `sorted_members` from which on members have no partition to give up.
    most_end: usize,
    /// Load of the most loaded members before this turn.
    max_load: i64,
    next_most: i64,
}

impl Balance {
    /// Sorts the members by load, their number of partitions. The least loaded ones at the left will receive
    /// partitions, and the most loaded ones at the right will give them up. `members` must be ascending and not empty.
    pub(super) fn new(mut members: Vec<usize>, loads: &[usize]) -> Self {
        sort_by_key(&mut members, |&member| loads[member]);
        let load = |member: Option<&usize>| member.map_or(0, |&member| loads[member] as i64);
        let min_load = load(members.first());
        let max_load = load(members.last());
        let count = members.len();
        // Both ends start empty, with loads just outside the real ones, so that the first `next_least_loaded` or
        // `next_most_loaded` begins a round with the members of the lowest or highest load.
        Self {
            sorted_members: members,
            least_end: 0,
            min_load: min_load - 1,
            next_least: 0,
            most_start: count,
            most_end: count,
            max_load: max_load + 1,
            next_most: count as i64 - 1,
        }
    }

    /// Difference between the highest and the lowest load.
    pub(super) fn imbalance(&self, loads: &[usize]) -> usize {
        match (self.sorted_members.first(), self.sorted_members.last()) {
            (Some(&least_loaded), Some(&most_loaded)) => loads[most_loaded] - loads[least_loaded],
            _ => 0,
        }
    }

    /// The member that receives the next partition. The partition counts as assigned.
    pub(super) fn next_least_loaded(&mut self, loads: &[usize]) -> usize {
        if self.next_least >= self.least_end {
            self.min_load += 1;
            while self.least_end < self.sorted_members.len()
                && loads[self.sorted_members[self.least_end]] as i64 == self.min_load
            {
                self.least_end += 1;
            }
            self.next_least = 0;
        }
        self.next_least += 1;
        self.sorted_members[self.next_least - 1]
    }

    /// The member that gives up the next partition, which then counts as removed. `None` if none is left.
    pub(super) fn next_most_loaded(&mut self, loads: &[usize]) -> Option<usize> {
        // The givers are `sorted_members[most_start..most_end]`, and all have `max_load`. They give up one partition
        // each, from right to left. After such a round their load is lower, and members with that load join them.
        if self.next_most < self.most_start as i64 {
            if self.most_end <= self.most_start && self.most_start > 0 {
                // No member with this load has anything to give, so continue with the next lower load.
                self.max_load = loads[self.sorted_members[self.most_start - 1]] as i64;
            } else {
                self.max_load -= 1;
            }
            while self.most_start > 0 && loads[self.sorted_members[self.most_start - 1]] as i64 == self.max_load {
                self.most_start -= 1;
            }
            self.next_most = self.most_end as i64 - 1;
        }
        let member = *self.sorted_members.get(usize::try_from(self.next_most).ok()?)?;
        self.next_most -= 1;
        Some(member)
    }

    /// Excludes the member that `next_most_loaded` last returned, because it has no partition to give up.
    pub(super) fn exclude_most_loaded(&mut self) {
        if let Some(end) = self.most_end.checked_sub(1)
            && let Ok(index) = usize::try_from(self.next_most + 1)
        {
            self.sorted_members.swap(index, end);
            self.most_end = end;
        }
    }

    /// Whether the most and the least loaded members differ by at most one partition.
    pub(super) fn is_even(&self) -> bool {
        self.max_load - self.min_load <= 1
    }
}
