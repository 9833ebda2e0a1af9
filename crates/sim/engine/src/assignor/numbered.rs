//! A group with numbers instead of names: members sorted by id, topics in order, and all
//! partitions numbered consecutively.

use super::{MemberAssignments, MemberSubscription};
use std::cmp::Ordering;
use tiny_sort::stable::{sort, sort_by, sort_by_key};

/// The owner of each partition, by number.
pub(super) type Owners = Vec<Option<usize>>;

/// A consumer group whose members, topics and partitions are replaced by indexes, so that the assignors need not know
/// the topic type.
#[derive(Debug)]
pub(super) struct NumberedGroup {
    /// The number of each topic's first partition, followed by the total number of partitions.
    first: Vec<usize>,
    /// The members, sorted by member id.
    pub(super) members: Vec<Claimant>,
    /// Whether all members have the same subscription.
    pub(super) is_homogeneous: bool,
}

/// A member's subscription and owned partitions, with indexes instead of names.
#[derive(Debug)]
pub(super) struct Claimant {
    /// The member's index in the assignor's input.
    input_index: usize,
    /// Subscribed topics that exist, ascending.
    pub(super) topics: Vec<usize>,
    /// The partitions that the member reports as owned and that exist, ascending.
    pub(super) owned: Vec<usize>,
    pub(super) generation: Option<u32>,
}

impl NumberedGroup {
    /// Numbers the topics, partitions and members of a group, so that an assignor can work with indexes. `topics` has
    /// each topic with its partition count. Also returns the topic for each index. Topics without a subscriber are left
    /// out.
    pub(super) fn new<Topic: Copy + Ord>(
        topics: &[(Topic, u32)],
        members: &[MemberSubscription<'_, Topic>],
    ) -> (Self, Vec<Topic>) {
        let mut wanted: Vec<(Topic, u32)> = topics
            .iter()
            .copied()
            .filter(|(topic, _)| members.iter().any(|member| member.topics.contains(topic)))
            .collect();
        sort_by_key(&mut wanted, |(topic, _)| *topic);
        // The number of each topic's first partition, followed by the total.
        let mut first = vec![0];
        let mut total = 0;
        for (_, partitions) in &wanted {
            total += *partitions as usize;
            first.push(total);
        }

        // Members are numbered in the order of their ids, as Java sorts strings.
        let mut input_indexes: Vec<usize> = (0..members.len()).collect();
        sort_by(&mut input_indexes, |&a, &b| {
            compare_as_java(members[a].member_id, members[b].member_id)
        });
        let topic_index = |topic: &Topic| wanted.iter().position(|(known, _)| known == topic);
        let claimant = |input_index: usize| {
            let member = &members[input_index];
            let mut topics: Vec<usize> = member.topics.iter().filter_map(topic_index).collect();
            sort(&mut topics);
            // A claim of an unknown topic or partition is dropped.
            let partition_number = |(topic, index): &(Topic, u32)| {
                let topic = topic_index(topic)?;
                let (_, partition_count) = wanted[topic];
                (*index < partition_count).then(|| first[topic] + *index as usize)
            };
            let mut owned: Vec<usize> = member.owned.iter().filter_map(partition_number).collect();
            sort(&mut owned);
            owned.dedup();
            Claimant {
                input_index,
                topics,
                owned,
                generation: member.generation,
            }
        };

        // Whether all members subscribe to the same topics, in any order.
        let is_homogeneous = members.windows(2).all(|pair| {
            pair[0].topics.len() == pair[1].topics.len()
                && pair[0].topics.iter().all(|topic| pair[1].topics.contains(topic))
        });
        let members = input_indexes.into_iter().map(claimant).collect();
        let names = wanted.iter().map(|(topic, _)| *topic).collect();
        (
            Self {
                first,
                members,
                is_homogeneous,
            },
            names,
        )
    }

    pub(super) fn partitions(&self) -> usize {
        self.first.last().copied().unwrap_or(0)
    }

    pub(super) fn topics(&self) -> std::ops::Range<usize> {
        0..self.first.len() - 1
    }

    /// A topic's partitions.
    pub(super) fn partitions_of(&self, topic: usize) -> std::ops::Range<usize> {
        self.first[topic]..self.first[topic + 1]
    }

    /// A partition's topic.
    pub(super) fn topic(&self, partition: usize) -> usize {
        self.first.partition_point(|first| *first <= partition) - 1
    }

    /// A partition's index within its topic.
    pub(super) fn index(&self, partition: usize) -> usize {
        partition - self.first[self.topic(partition)]
    }

    pub(super) fn subscribes(&self, member: usize, topic: usize) -> bool {
        self.members[member].topics.contains(&topic)
    }

    pub(super) fn subscribers(&self, topic: usize) -> impl Iterator<Item = usize> {
        (0..self.members.len()).filter(move |&member| self.subscribes(member, topic))
    }

    /// Returns the most partitions that the member could get: all those of its subscribed topics.
    pub(super) fn max_assignment_size(&self, member: usize) -> usize {
        self.members[member]
            .topics
            .iter()
            .map(|&topic| self.partitions_of(topic).len())
            .sum()
    }

    /// Converts `owners` into the assignor's result: the partitions of each member, in the order of the input.
    pub(super) fn to_assignments<Topic: Copy>(&self, names: &[Topic], owners: &Owners) -> MemberAssignments<Topic> {
        let mut assignments = vec![Vec::new(); self.members.len()];
        for (partition, owner) in owners.iter().enumerate() {
            if let Some(owner) = *owner {
                let index = u32::try_from(self.index(partition)).unwrap_or(u32::MAX);
                assignments[self.members[owner].input_index].push((names[self.topic(partition)], index));
            }
        }
        assignments
    }
}

/// Number of partitions of each member.
pub(super) fn loads(owners: &Owners, members: usize) -> Vec<usize> {
    let mut loads = vec![0; members];
    for owner in owners.iter().flatten() {
        loads[*owner] += 1;
    }
    loads
}

/// Orders static members first, by instance id, and then the others by member id
/// (`AbstractPartitionAssignor.MemberInfo`, and the server's `RangeAssignor.sortMemberIds`).
pub(super) fn static_first<Topic>(a: &MemberSubscription<'_, Topic>, b: &MemberSubscription<'_, Topic>) -> Ordering {
    match (a.instance_id, b.instance_id) {
        (Some(a), Some(b)) => compare_as_java(a, b),
        (Some(_), None) => Ordering::Less,
        (None, Some(_)) => Ordering::Greater,
        (None, None) => compare_as_java(a.member_id, b.member_id),
    }
}

/// Compares by UTF-16 code units, like Java's `String.compareTo`. Characters outside the basic plane sort differently
/// than in Rust.
pub(super) fn compare_as_java(a: &str, b: &str) -> Ordering {
    a.encode_utf16().cmp(b.encode_utf16())
}

/// The previous owner of each partition, after conflicts between the members' claims are resolved.
#[derive(Debug)]
pub(super) struct Claims {
    /// For each partition, the member with the highest generation among those that claim it.
    pub(super) owners: Owners,
    /// Partitions that two members claim in the same generation. They belong to neither.
    pub(super) disputed: Vec<bool>,
    /// The highest generation of any member.
    pub(super) newest: Option<u32>,
}

impl Claims {
    /// Resolves the claims of the members: the highest generation wins a partition, and a tie leaves it without an
    /// owner.
    pub(super) fn from_group(group: &NumberedGroup) -> Self {
        let count = group.partitions();
        let mut owners: Owners = vec![None; count];
        let mut disputed = vec![false; count];
        // Unlike `owners`, this remembers a claimant of a disputed partition, so that an older claim still loses.
        let mut best_claimant: Owners = vec![None; count];
        let mut newest = None;
        for (member, claimant) in group.members.iter().enumerate() {
            newest = newest.max(claimant.generation);
            for &partition in &claimant.owned {
                let other = best_claimant[partition].map(|other| group.members[other].generation);
                match other {
                    Some(other) if claimant.generation < other => continue,
                    Some(other) if claimant.generation == other => {
                        disputed[partition] = true;
                        owners[partition] = None;
                    }
                    _ => owners[partition] = Some(member),
                }
                best_claimant[partition] = Some(member);
            }
        }
        Self {
            owners,
            disputed,
            newest,
        }
    }
}
