//! The assignor `partition.assignment.strategy=roundrobin`.

use super::{MemberAssignments, MemberSubscription, numbered};
use tiny_sort::stable::{sort_by, sort_by_key};

/// Deals the partitions of all topics to the members in turn, static members first. Skips members that do not
/// subscribe to a topic (`RoundRobinAssignor`). Unlike range it is balanced over all topics, but one member more or
/// less moves almost every partition.
pub(crate) fn assign<Topic: Copy + Ord>(
    topics: &[(Topic, u32)],
    members: &[MemberSubscription<'_, Topic>],
) -> MemberAssignments<Topic> {
    let mut topics = topics.to_vec();
    sort_by_key(&mut topics, |(topic, _)| *topic);
    let mut in_order: Vec<usize> = (0..members.len()).collect();
    sort_by(&mut in_order, |&a, &b| numbered::static_first(&members[a], &members[b]));

    let mut assignments = vec![Vec::new(); members.len()];
    let mut next = 0;
    for (topic, partitions) in topics {
        let wants = |member: usize| members[member].topics.contains(&topic);
        if !in_order.iter().any(|&member| wants(member)) {
            continue;
        }
        for partition in 0..partitions {
            while !wants(in_order[next % in_order.len()]) {
                next += 1;
            }
            assignments[in_order[next % in_order.len()]].push((topic, partition));
            next += 1;
        }
    }
    assignments
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn it_continues_over_topics_and_skips_members_without_a_subscription() {
        let member = |member_id, topics| MemberSubscription {
            member_id,
            instance_id: None,
            topics,
            owned: &[],
            generation: None,
        };
        let members = [
            member("c0", &['x'][..]),
            member("c1", &['x', 'y']),
            member("c2", &['x', 'y', 'z']),
        ];
        assert_eq!(
            assign(&[('z', 3), ('x', 1), ('y', 2)], &members),
            [
                vec![('x', 0)],
                vec![('y', 0)],
                vec![('y', 1), ('z', 0), ('z', 1), ('z', 2)]
            ]
        );
    }
}
