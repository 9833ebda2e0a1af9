//! The assignor `partition.assignment.strategy=sticky`.

use super::numbered::{Claims, NumberedGroup};
use super::{MemberAssignments, MemberSubscription, constrained, general};

/// Balances first, then moves as few partitions as possible (`StickyAssignor`, `AbstractStickyAssignor`). The rebalance
/// is still eager: all members revoke everything, and most partitions return to their owner.
///
/// Members report the partitions that they owned. A newer generation takes precedence. If two members claim a partition
/// in the same generation, neither claim counts.
pub(crate) fn assign<Topic: Copy + Ord>(
    topics: &[(Topic, u32)],
    members: &[MemberSubscription<'_, Topic>],
) -> MemberAssignments<Topic> {
    let (group, names) = NumberedGroup::new(topics, members);
    if group.members.is_empty() {
        return Vec::new();
    }
    let claims = Claims::from_group(&group);
    // Kafka has a separate algorithm for members that all subscribe to the same topics.
    let owners = if group.is_homogeneous {
        constrained::assign(&group, &claims).owners
    } else {
        general::assign(&group, &claims)
    };
    group.to_assignments(&names, &owners)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn member<'a>(
        member_id: &'a str,
        owned: &'a [(char, u32)],
        generation: Option<u32>,
    ) -> MemberSubscription<'a, char> {
        MemberSubscription {
            member_id,
            instance_id: None,
            topics: &['x'],
            owned,
            generation,
        }
    }

    #[test]
    fn a_new_member_causes_as_few_moves_as_possible() {
        let owned = [('x', 0), ('x', 1), ('x', 2), ('x', 3)];
        let members = [
            member("a", &owned[..2], Some(1)),
            member("b", &owned[2..], Some(1)),
            member("c", &[], None),
        ];
        assert_eq!(
            assign(&[('x', 4)], &members),
            [vec![('x', 0), ('x', 1)], vec![('x', 2)], vec![('x', 3)]]
        );
    }

    #[test]
    fn the_claim_of_the_newer_generation_counts() {
        let owned = [('x', 0), ('x', 1)];
        let members = [member("a", &owned, Some(1)), member("b", &owned[1..], Some(2))];
        assert_eq!(assign(&[('x', 2)], &members), [[('x', 0)], [('x', 1)]]);
    }
}
