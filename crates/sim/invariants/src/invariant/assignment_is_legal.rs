//! Group coordinators hold only legal assignments.

use crate::{CheckContext, InvariantError, Waiver};
use partitura_engine::base::{NodeId, PartitionId};
use partitura_engine::server::coordinator::Group;
use partitura_engine::trace::Fact;

/// **An assignment is legal**: members only get existing partitions of their topic, and each partition has at most one
/// owner in a group (`ConsumerPartitionAssignor`). Checked at the coordinator when a group or a member changes its
/// state. Holds under all settings, with one exception after `__consumer_offsets` has lost records: the cleaner removes
/// a member's record because a newer one exists, and a truncation then removes the newer one. A coordinator that loads
/// this log has a member with partitions but without a subscription.
pub(super) fn check(context: &CheckContext) -> Result<(), InvariantError> {
    if !context
        .events()
        .any(|event| matches!(event.fact, Fact::GroupState { .. } | Fact::MemberReconciles { .. }))
    {
        return Ok(());
    }
    let groups = context
        .touched_brokers()
        .flat_map(|broker| broker.coordinator().groups());
    groups.into_iter().try_for_each(|group| check_group(group, context))
}

/// Checks that each assigned partition exists, belongs to a subscribed topic, and has one owner.
fn check_group(group: &Group, context: &CheckContext) -> Result<(), InvariantError> {
    let image = context.world.authoritative_image();
    let mut seen: Vec<PartitionId> = Vec::new();
    for (node, _, assigned) in group.members() {
        // When a coordinator loads a group, a member has the placeholder `NodeId::User` until its own record is
        // replayed. If `__consumer_offsets` may have lost that record, its subscription cannot be checked.
        let is_node_unknown = node == NodeId::User;
        let loss_waiver = || {
            if is_node_unknown {
                context.history.group_loss(group.id(), context.world)
            } else {
                None
            }
        };
        for partition in assigned.iter() {
            // A member keeps a partition of a deleted topic until the next assignment.
            let is_deleted = context.history.is_deleted(*partition);
            if !context.count_unless_waived(is_deleted.then_some(Waiver::DeletedTopic)) {
                continue;
            }
            let name = || context.name_of(*partition);
            // A new active controller may have older metadata than the brokers.
            let is_on_a_broker = || {
                context
                    .world
                    .brokers()
                    .any(|broker| broker.replica(*partition).is_some())
            };
            let exists = image.partitions.contains_key(partition) || is_on_a_broker();
            let is_subscribed_or_waived =
                || context.world.subscribes(node, partition.topic) || !context.count_unless_waived(loss_waiver());
            if !exists || !is_subscribed_or_waived() {
                let message = format!("{node} has {} in {}, which is not to be had", name(), group.id());
                return Err(InvariantError::new(message));
            }
            if seen.contains(partition) {
                return Err(InvariantError::new(format!(
                    "{} is assigned twice in {}",
                    name(),
                    group.id()
                )));
            }
            seen.push(*partition);
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tests::TestCluster;
    use partitura_engine::trace::GroupStateName;

    #[test]
    fn a_partition_with_two_members_is_noticed() {
        let mut cluster = TestCluster::healthy();
        let partition = cluster.partition();
        let settled = Fact::GroupState {
            group: None,
            state: GroupStateName::Stable,
            generation: 1,
            members: 3,
        };
        cluster.claim(NodeId::User, settled);
        assert_eq!(cluster.violation(), None);
        for broker in (1..=3).map(partitura_engine::base::BrokerId) {
            cluster.world.corrupt_broker(broker).corrupt_assignments(&[partition]);
        }
        cluster.claim(NodeId::User, settled);
        assert_eq!(cluster.violation(), Some("assignment-is-legal"));
    }
}
