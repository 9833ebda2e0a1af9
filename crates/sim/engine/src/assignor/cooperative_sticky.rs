//! The assignor `partition.assignment.strategy=cooperative-sticky` (KIP-429).

use super::numbered::{Claims, NumberedGroup, Owners};
use super::{MemberAssignments, MemberSubscription, constrained, general};

/// Like [`sticky`](super::sticky), but holds back partitions that another member still owns. The owner revokes them
/// first, and a second rebalance assigns them (`CooperativeStickyAssignor`). So members never stop reading the
/// partitions that they keep.
pub(crate) fn assign<Topic: Copy + Ord>(
    topics: &[(Topic, u32)],
    members: &[MemberSubscription<'_, Topic>],
) -> MemberAssignments<Topic> {
    let (group, names) = NumberedGroup::new(topics, members);
    if group.members.is_empty() {
        return Vec::new();
    }

    let claims = Claims::from_group(&group);
    // The group is homogeneous if all members subscribe to the same topics.
    let (mut owners, transferred) = if group.is_homogeneous {
        let constrained = constrained::assign(&group, &claims);
        (constrained.owners, constrained.transferred)
    } else {
        let owners = general::assign(&group, &claims);
        let transferred = transferred(&group, &owners);
        (owners, transferred)
    };

    // A partition that moves between two members stays unassigned in this rebalance.
    for (owner, _) in owners.iter_mut().zip(transferred).filter(|(_, moves)| *moves) {
        *owner = None;
    }
    group.to_assignments(&names, &owners)
}

/// Partitions that are new to their owner and claimed by another member (`computePartitionsTransferringOwnership`).
fn transferred(group: &NumberedGroup, owners: &Owners) -> Vec<bool> {
    let claims = |member: usize, partition| group.members[member].owned.contains(&partition);
    let moves = |(partition, owner): (usize, &Option<usize>)| {
        owner.is_some_and(|owner| {
            !claims(owner, partition) && (0..group.members.len()).any(|other| claims(other, partition))
        })
    };
    owners.iter().enumerate().map(moves).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_moved_partition_waits_for_the_second_rebalance() {
        let member = |member_id, owned, generation| MemberSubscription {
            member_id,
            instance_id: None,
            topics: &['x'],
            owned,
            generation,
        };
        let both = [('x', 0), ('x', 1)];
        let first = assign(&[('x', 2)], &[member("a", &both, Some(1)), member("b", &[], None)]);
        assert_eq!(first, [vec![('x', 0)], vec![]], "a has to give up partition 1 first");
        let second = assign(
            &[('x', 2)],
            &[member("a", &both[..1], Some(2)), member("b", &[], Some(2))],
        );
        assert_eq!(second, [[('x', 0)], [('x', 1)]]);
    }
}
