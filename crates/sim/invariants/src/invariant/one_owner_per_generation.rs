//! A partition has one owner per generation.

use crate::{CheckContext, Invariant, InvariantError};
use partitura_engine::base::{GroupId, NodeId, PartitionId};
use partitura_engine::client::consumer::Consumer;
use partitura_engine::server::coordinator::{OFFSETS_TOPIC, partition_of};
use partitura_engine::trace::{Event, Fact, GroupStateName};
use std::collections::{BTreeMap, BTreeSet};

/// **No partition is owned by two members of a group in the same generation.** When a member gets a partition, no other
/// member of that generation still has it. A removed member that does not know it yet is in an older generation. Holds
/// under all settings, while the group's log has lost no committed record, because a coordinator that has lost a
/// generation reuses its number. The same happens if a coordinator takes over before a generation is stored, so the
/// current owners are only checked for groups that have never changed their coordinator.
///
/// With the consumer protocol a member may learn of a partition late: its heartbeat between the assignment and `poll()`
/// does not list it yet. If the next generation moves the partition, the coordinator takes that heartbeat as a
/// confirmation and does not wait (`CurrentAssignmentBuilder.ownsRevokedPartitions`). Then both own it until the first
/// member has revoked it.
///
/// A new group with the id of a deleted one restarts its generations
/// (`GroupMetadataManager.getOrMaybeCreateClassicGroup`, `getOrMaybeCreateConsumerGroup`). Old members that do not know
/// it yet belong to the deleted group.
#[derive(Debug, Default)]
pub(super) struct Rule {
    owners: BTreeMap<(GroupId, PartitionId), (u32, NodeId)>,
    /// Members that have had partitions since the group started.
    members: BTreeSet<(GroupId, NodeId)>,
    /// The partitions of `__consumer_offsets` whose groups have moved to another coordinator.
    moved: BTreeSet<PartitionId>,
}

impl Invariant for Rule {
    /// Checks that no two members of a group own a partition in the same generation. Forgets the known owners wherever
    /// generation numbers may be reused.
    fn check(&mut self, context: &CheckContext) -> Result<(), InvariantError> {
        for event in context.events() {
            match event.fact {
                // A coordinator that loads existing groups has taken them over. They count as moved from now on.
                Fact::CoordinatorLoaded { partition, groups: 1.. } => _ = self.moved.insert(partition),
                // The group's generations start over. That also happens if a coordinator had responded from a
                // generation that was written but never committed, as Kafka's does for a `SyncGroup` in a stable group
                // (`GroupMetadataManager.classicGroupSync`).
                Fact::GroupState {
                    state: GroupStateName::Dead,
                    group: Some(group),
                    ..
                }
                | Fact::GroupState {
                    generation: 0,
                    group: Some(group),
                    ..
                } => self.forget(context.world.dictionary().key_text(group)),
                // A new coordinator that did not load an uncommitted generation reuses its number.
                Fact::GroupState {
                    state: GroupStateName::CompletingRebalance,
                    group: Some(group),
                    generation,
                    ..
                } if self.has_moved(context.world.dictionary().key_text(group), context) => {
                    let group = context.world.dictionary().key_text(group);
                    self.owners
                        .retain(|(of, _), (given_in, _)| of != group || *given_in < generation);
                }
                Fact::PartitionAssigned { partition, generation } => {
                    self.note(event, (partition, generation), context)?;
                }
                _ => {}
            }
        }
        Ok(())
    }
}

impl Rule {
    fn has_moved(&self, group: &str, context: &CheckContext) -> bool {
        let log = partition_of(group, OFFSETS_TOPIC, context.world.authoritative_image());
        log.is_some_and(|log| self.moved.contains(&log))
    }

    fn forget(&mut self, group: &GroupId) {
        self.owners.retain(|(of, _), _| of != group);
        self.members.retain(|(of, _)| of != group);
    }

    /// Records that the event's consumer was given a partition in a generation, and checks that it is the only owner.
    fn note(&mut self, event: &Event, given: (PartitionId, u32), context: &CheckContext) -> Result<(), InvariantError> {
        let (partition, generation) = given;
        let Some(group) = context.world.group_of(event.node) else {
            return Ok(());
        };
        self.members.insert((group.clone(), event.node));
        let before = self.owners.insert((group.clone(), partition), (generation, event.node));
        let earlier_owner = before
            .filter(|(given_in, owner)| *given_in == generation && *owner != event.node)
            .map(|(_, owner)| owner);
        // The check is waived if the group's log has lost committed records, because generations can then repeat.
        if !context.count_unless_waived(context.history.group_loss(group, context.world)) {
            return Ok(());
        }
        // Another owner was given the partition in this generation, or still has it from an earlier one.
        let Some(other) = earlier_owner.or_else(|| self.still_owns(context, group, given, event.node)) else {
            return Ok(());
        };
        let name = context.name_of(partition);
        let message = format!(
            "{name} belongs to {other} and to {} in generation {generation} of {group}",
            event.node
        );
        Err(InvariantError::at(event.id, message))
    }

    /// Returns another member of this generation that still owns the partition. Always `None` once the group has moved
    /// to another coordinator.
    fn still_owns(
        &self,
        context: &CheckContext,
        group: &GroupId,
        (partition, generation): (PartitionId, u32),
        new_owner: NodeId,
    ) -> Option<NodeId> {
        // A new coordinator may reuse the number of a generation, so equal numbers prove nothing after a move.
        if self.has_moved(group, context) {
            return None;
        }
        let owns = |consumer: &Consumer| {
            consumer.generation() == Some(generation)
                && consumer.owned().any(|owned| owned.partition == partition)
                && !consumer.is_giving_up(partition)
        };
        // A consumer that is not in `members` belongs to a deleted group with the same id.
        let is_member = |node: NodeId| self.members.contains(&(group.clone(), node)) && context.world.is_alive(node);
        let others = context.world.consumers_of(group);
        let mut others = others.map(|(number, consumer)| (NodeId::Consumer(number), consumer));
        let other = others.find(|(node, consumer)| *node != new_owner && owns(consumer) && is_member(*node));
        other.map(|(node, _)| node)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tests::TestCluster;

    #[test]
    fn two_owners_in_one_generation_are_noticed() {
        let mut cluster = TestCluster::healthy();
        let partition = cluster.partition();
        let assigned = |generation| Fact::PartitionAssigned { partition, generation };
        cluster.claim(NodeId::Consumer(1), assigned(70));
        cluster.claim(NodeId::Consumer(2), assigned(71));
        assert_eq!(cluster.violation(), None);
        cluster.claim(NodeId::Consumer(3), assigned(71));
        assert_eq!(cluster.violation(), Some("one-owner-per-generation"));
    }

    #[test]
    fn a_deleted_group_has_no_owners() {
        let mut cluster = TestCluster::healthy();
        let partition = cluster.partition();
        let assigned = Fact::PartitionAssigned {
            partition,
            generation: 70,
        };
        let name = cluster.world.setup().groups[0].consumer.group.clone();
        let group = cluster.world.dictionary().find_key(&name);
        assert_ne!(group, None);
        let dead = Fact::GroupState {
            group,
            state: GroupStateName::Dead,
            generation: 70,
            members: 0,
        };
        cluster.claim(NodeId::Consumer(1), assigned);
        let leader = cluster.leader();
        cluster.claim(leader.into(), dead);
        cluster.claim(NodeId::Consumer(2), assigned);
        assert_eq!(cluster.violation(), None);
        cluster.claim(NodeId::Consumer(3), assigned);
        assert_eq!(cluster.violation(), Some("one-owner-per-generation"));
    }
}
