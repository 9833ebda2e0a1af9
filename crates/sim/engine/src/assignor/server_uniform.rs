//! The assignor `group.remote.assignor=uniform`, the default of KIP-848.

use super::numbered::{NumberedGroup, Owners};
use super::{MemberAssignments, MemberSubscription, server_uniform_mixed};
use std::collections::VecDeque;

/// Balances over all topics and keeps as much of the previous target as possible (`UniformAssignor`). `owned` is each
/// member's previous target, not its current assignment.
pub fn assign<Topic: Copy + Ord>(
    topics: &[(Topic, u32)],
    members: &[MemberSubscription<'_, Topic>],
) -> MemberAssignments<Topic> {
    let (group, names) = NumberedGroup::new(topics, members);
    if group.members.is_empty() {
        return Vec::new();
    }
    // The group is homogeneous if all members subscribe to the same topics.
    let owners = if group.is_homogeneous {
        homogeneous(&group)
    } else {
        server_uniform_mixed::assign(&group)
    };
    group.to_assignments(&names, &owners)
}

/// Assigns the partitions to members with equal subscriptions (`UniformHomogeneousAssignmentBuilder`). Each member
/// keeps its partitions up to its quota, and the free ones fill up the others in order.
///
/// If the partitions do not divide evenly, some quotas are one higher: first those of the members that own that many
/// already, and then those of the last members.
fn homogeneous(group: &NumberedGroup) -> Owners {
    let count = group.partitions();
    let members = group.members.len();
    let min_quota = count / members;
    let extras = count % members;
    let has_more = |member: usize| group.members[member].owned.len() > min_quota;
    // The number of members that keep one partition more than `min_quota`.
    let keeping = (0..members).filter(|&member| has_more(member)).count().min(extras);
    let mut keeping_left = keeping;
    let mut others_left = members - keeping;
    // Returns a member's quota. It counts down the extras, so it must be called once for each member, in order.
    let mut quota = |member: usize| {
        let has_extra = if keeping_left > 0 && has_more(member) {
            keeping_left -= 1;
            true
        } else {
            // The extra partitions that no member keeps go to the last members.
            others_left -= 1;
            others_left < extras - keeping
        };
        min_quota + usize::from(has_extra)
    };

    let mut owners: Owners = vec![None; count];
    let mut free: VecDeque<usize> = (0..count)
        .filter(|partition| !group.members.iter().any(|member| member.owned.contains(partition)))
        .collect();
    let mut unfilled = Vec::with_capacity(members);
    for (member, claimant) in group.members.iter().enumerate() {
        let quota = quota(member);
        for (index, &partition) in claimant.owned.iter().enumerate() {
            if index < quota {
                owners[partition] = Some(member);
            } else {
                free.push_back(partition);
            }
        }
        unfilled.push(quota.saturating_sub(claimant.owned.len()));
    }

    for (member, unfilled) in unfilled.into_iter().enumerate() {
        for _ in 0..unfilled {
            let Some(partition) = free.pop_front() else { break };
            owners[partition] = Some(member);
        }
    }
    owners
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_new_member_gets_the_surplus_of_the_others() {
        let member = |member_id, owned| MemberSubscription {
            member_id,
            instance_id: None,
            topics: &['x'],
            owned,
            generation: None,
        };
        let all = [('x', 0), ('x', 1), ('x', 2), ('x', 3), ('x', 4), ('x', 5)];
        let members = [member("a", &all[..3]), member("b", &all[3..]), member("c", &[])];
        assert_eq!(
            assign(&[('x', 6)], &members),
            [[('x', 0), ('x', 1)], [('x', 3), ('x', 4)], [('x', 2), ('x', 5)]]
        );
    }
}
