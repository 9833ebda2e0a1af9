//! The sticky rule for members with different subscriptions (`AbstractStickyAssignor.GeneralAssignmentBuilder`).

use super::numbered::{Claims, NumberedGroup, Owners, loads};
use tiny_sort::stable::sort_by_key;

/// Computes the sticky assignment for members with different subscriptions.
///
/// Keeps owned partitions that are still subscribed, gives the others to the least loaded subscribers, and
/// then moves partitions from more to less loaded members while that helps. If the moves do not improve the
/// balance, they are undone.
pub(super) fn assign(group: &NumberedGroup, claims: &Claims) -> Owners {
    let mut state = State::new(group, claims);
    let was_empty = state.loads.iter().all(|load| *load == 0);
    // The partitions of the topics with the fewest subscribers come first.
    let in_order = in_order(group);
    let mut free: Vec<usize> = in_order
        .iter()
        .copied()
        .filter(|&partition| state.owners[partition].is_none())
        .collect();
    for &partition in &free {
        if let Some(member) = state.least_loaded(group.topic(partition)) {
            state.owners[partition] = Some(member);
            state.loads[member] += 1;
        }
    }

    // A partition can only move if its topic has a second subscriber.
    let movable = |partition: &usize| group.subscribers(group.topic(*partition)).count() >= 2;
    free.retain(movable);
    let all: Vec<usize> = in_order.into_iter().filter(movable).collect();
    // A member takes part in the balancing if it could gain a partition, or lose one.
    for member in 0..state.loads.len() {
        state.takes_part[member] = state.loads[member] < group.max_assignment_size(member)
            || all.iter().any(|&partition| state.owners[partition] == Some(member));
    }

    let before = state.owners.clone();
    let score_before = state.score();
    // Moving a free partition takes it from no previous owner, so those are tried first, unless a member has had to
    // give up partitions that it no longer subscribes to.
    if !state.revokes {
        state.reassign(&free);
    }
    let moved = state.reassign(&all);
    // The score measures imbalance, so lower is better. A first assignment has no owners worth keeping.
    if !was_empty && moved && state.score() >= score_before {
        return before;
    }
    state.owners
}

/// Returns all partitions, those of topics with the fewest subscribers first, then by topic and index.
fn in_order(group: &NumberedGroup) -> Vec<usize> {
    let mut topics: Vec<usize> = group.topics().collect();
    sort_by_key(&mut topics, |&topic| group.subscribers(topic).count());
    topics
        .into_iter()
        .flat_map(|topic| group.partitions_of(topic))
        .collect()
}

struct State<'a> {
    group: &'a NumberedGroup,
    owners: Owners,
    loads: Vec<usize>,
    /// For each partition, the generation and index of its previous owner: the most recent claimant that is behind the
    /// newest generation.
    previous_owners: Vec<Option<(Option<u32>, usize)>>,
    /// For each partition that has moved, its original and its current owner.
    movements: Vec<Option<(usize, usize)>>,
    /// For each member, whether it can gain or lose partitions.
    takes_part: Vec<bool>,
    /// Whether a member owns partitions that it no longer subscribes to.
    revokes: bool,
}

impl<'a> State<'a> {
    /// Starts from the members' valid claims, without the partitions whose owner no longer subscribes to their topic.
    fn new(group: &'a NumberedGroup, claims: &Claims) -> Self {
        let mut owners = claims.owners.clone();
        let mut revokes = false;
        for (partition, owner) in owners.iter_mut().enumerate() {
            if owner.is_some_and(|member| !group.subscribes(member, group.topic(partition))) {
                *owner = None;
                revokes = true;
            }
        }

        // A member whose generation is behind has lost the partitions that it claims. For each partition, remember the
        // most recent such member, which is preferred if the partition moves again.
        let mut previous_owners: Vec<Option<(Option<u32>, usize)>> = vec![None; owners.len()];
        for (member, claimant) in group.members.iter().enumerate() {
            if claimant.generation < claims.newest {
                for &partition in &claimant.owned {
                    if previous_owners[partition].is_none_or(|(generation, _)| claimant.generation > generation) {
                        previous_owners[partition] = Some((claimant.generation, member));
                    }
                }
            }
        }

        Self {
            loads: loads(&owners, group.members.len()),
            previous_owners,
            movements: vec![None; owners.len()],
            takes_part: vec![true; group.members.len()],
            owners,
            group,
            revokes,
        }
    }

    /// Returns the topic's least loaded subscriber. A tie goes to the first by member id.
    fn least_loaded(&self, topic: usize) -> Option<usize> {
        self.group
            .subscribers(topic)
            .filter(|&member| self.takes_part[member])
            .min_by_key(|&member| self.loads[member])
    }

    /// Moves partitions until the members are balanced or a round moves none. Returns whether any moved.
    fn reassign(&mut self, partitions: &[usize]) -> bool {
        let mut moved = false;
        loop {
            let mut modified = false;
            for &partition in partitions {
                if self.is_balanced() {
                    break;
                }
                if let Some(to) = self.better_owner(partition) {
                    self.reassign_one(partition, to);
                    modified = true;
                }
            }
            moved |= modified;
            if !modified {
                return moved;
            }
        }
    }

    /// Returns a member with at least two partitions fewer than the owner, if there is one: the previous owner, or else
    /// the least loaded subscriber.
    fn better_owner(&self, partition: usize) -> Option<usize> {
        let load = self.loads[self.owners[partition]?];
        let has_less = |member: &usize| self.takes_part[*member] && load > self.loads[*member] + 1;
        if let Some((_, member)) = self.previous_owners[partition]
            && has_less(&member)
        {
            return Some(member);
        }
        self.least_loaded(self.group.topic(partition)).filter(has_less)
    }

    /// Moves a partition to the member `to`. If another partition of its topic has already moved the opposite way,
    /// moves that one back instead, so that no two partitions swap places (`PartitionMovements`).
    fn reassign_one(&mut self, partition: usize, to: usize) {
        let Some(owner) = self.owners[partition] else { return };
        // `movements` has the original and the current owner of each partition that has moved.
        let from = self.movements[partition].map_or(owner, |(from, _)| from);
        let to_move = self
            .group
            .partitions_of(self.group.topic(partition))
            .find(|&other| self.movements[other] == Some((to, from)))
            .unwrap_or(partition);
        let Some(old_owner) = self.owners[to_move] else { return };
        let origin = self.movements[to_move].map_or(old_owner, |(from, _)| from);
        // A partition that returns to its original owner has not moved.
        self.movements[to_move] = (origin != to).then_some((origin, to));
        self.owners[to_move] = Some(to);
        self.loads[old_owner] -= 1;
        self.loads[to] += 1;
    }

    /// Whether no member could take a partition from one that has at least two more.
    fn is_balanced(&self) -> bool {
        let members = || (0..self.loads.len()).filter(|&member| self.takes_part[member]);
        let loads = || members().map(|member| self.loads[member]);
        if loads().min().unwrap_or(0) + 1 >= loads().max().unwrap_or(0) {
            return true;
        }
        let could_get = |member: usize| {
            let topics = self.group.members[member].topics.iter();
            topics.flat_map(|&topic| self.group.partitions_of(topic))
        };
        members().all(|member| {
            could_get(member)
                .all(|partition| self.owners[partition].is_none_or(|other| self.loads[member] + 1 >= self.loads[other]))
        })
    }

    /// Sum of the load differences of all pairs; smaller is better (`getBalanceScore`).
    fn score(&self) -> usize {
        let loads: Vec<usize> = (0..self.loads.len())
            .filter(|&member| self.takes_part[member])
            .map(|member| self.loads[member])
            .collect();
        let pairs =
            |(at, load): (usize, &usize)| -> usize { loads[at + 1..].iter().map(|other| load.abs_diff(*other)).sum() };
        loads.iter().enumerate().map(pairs).sum()
    }
}
