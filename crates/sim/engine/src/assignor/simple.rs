//! The assignor of share groups (`SimpleAssignor`).
//!
//! It aims to give each partition the same number of members: members ÷ partitions, rounded up. It ignores load, so a
//! hot partition gets no more members than an idle one.

use crate::base::{PartitionId, TopicId};

/// A member of a share group, as the assignor sees it.
#[derive(Debug, Clone)]
pub struct Subscriber {
    /// The subscribed topics, ascending.
    pub topics: Vec<TopicId>,
    /// The member's current partitions, ascending.
    pub owned: Vec<PartitionId>,
}

/// Assigns the `partitions` of all subscribed topics, which must be ascending, to the members of a share group, and
/// returns those of each member. Several members can share a partition.
///
/// If all members have the same subscription, the partitions of all topics form one pool
/// (`SimpleHomogeneousAssignmentBuilder`). Otherwise each topic is assigned separately
/// (`SimpleHeterogeneousAssignmentBuilder`).
pub fn assign(partitions: &[PartitionId], members: &[Subscriber]) -> Vec<Vec<PartitionId>> {
    let is_homogeneous = members.windows(2).all(|pair| pair[0].topics == pair[1].topics);
    let mut assignments = vec![Vec::new(); members.len()];
    for pool in partitions.chunk_by(|a, b| is_homogeneous || a.topic == b.topic) {
        let subscribes = |index: &usize| members[*index].topics.contains(&pool[0].topic);
        let subscribers: Vec<usize> = (0..members.len()).filter(subscribes).collect();
        // The number of members that each partition should get.
        let sharing = subscribers.len().div_ceil(pool.len());

        // The `sharing * pool.len()` assignments are spread evenly over the subscribers. Each quota is the difference
        // of two rounded running totals, so the quotas add up exactly.
        let assigned_before = |rank: usize| (sharing * pool.len() * rank).div_ceil(subscribers.len());
        let mut targets = Vec::new();
        for (rank, index) in subscribers.iter().enumerate() {
            let mut partitions = members[*index].owned.clone();
            partitions.retain(|partition| pool.contains(partition));
            let quota = assigned_before(rank + 1) - assigned_before(rank);
            targets.push(MemberTarget { partitions, quota });
        }
        revoke_surplus(pool, sharing, &mut targets);
        assign_remaining(pool, sharing, &mut targets);

        for (index, target) in subscribers.iter().zip(&targets) {
            assignments[*index].extend(pool.iter().filter(|partition| target.partitions.contains(partition)));
        }
    }
    assignments
}

/// A member's target assignment while it is being built.
struct MemberTarget {
    partitions: Vec<PartitionId>,
    /// The number of partitions that the member should get.
    quota: usize,
}

/// Returns the indexes of the members that have `partition`.
fn owners(partition: PartitionId, targets: &[MemberTarget]) -> Vec<usize> {
    let owns = |index: &usize| targets[*index].partitions.contains(&partition);
    (0..targets.len()).filter(owns).collect()
}

/// Revokes partitions until no member exceeds its quota, and no partition has more than `sharing` members.
fn revoke_surplus(pool: &[PartitionId], sharing: usize, targets: &mut [MemberTarget]) {
    for target in targets.iter_mut() {
        let surplus = target.partitions.len().saturating_sub(target.quota);
        target.partitions.drain(..surplus);
    }
    for partition in pool {
        for index in owners(*partition, targets).into_iter().rev().skip(sharing) {
            targets[index].partitions.retain(|owned| owned != partition);
        }
    }
}

/// Assigns partitions with fewer than `sharing` members round robin to the members that are below their quota.
///
/// As in Kafka, a partition can end up short of members. Nothing is swapped to make room, and the owners are looked up
/// only once for each partition, so the same member can be picked twice for it.
fn assign_remaining(pool: &[PartitionId], sharing: usize, targets: &mut [MemberTarget]) {
    let mut next = 0;
    for partition in pool {
        let owners = owners(*partition, targets);
        for _ in owners.len()..sharing {
            let has_room = |index: &usize| targets[*index].partitions.len() < targets[*index].quota;
            let mut candidates = (next..targets.len()).chain(0..next).filter(has_room);
            let Some(index) = candidates.find(|index| !owners.contains(index)) else {
                return;
            };
            if !targets[index].partitions.contains(partition) {
                targets[index].partitions.push(*partition);
            }
            next = index + 1;
        }
    }
}
