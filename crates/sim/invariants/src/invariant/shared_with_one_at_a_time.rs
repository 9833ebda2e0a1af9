//! A share group delivers a record to one member at a time.

use crate::{CheckContext, Invariant, InvariantError};
use partitura_engine::base::{Intervals, NodeId, Offset, PartitionId};
use partitura_engine::setup::Setup;
use partitura_engine::trace::{Event, Fact, ShareFact, ShareStep};
use std::collections::BTreeMap;

/// **A record of a share group is held by one member at a time, is delivered no more often than
/// `group.share.delivery.count.limit`, and is not delivered again once it is done** (KIP-932,
/// `SharePartition.acquire`). A record is done when it was accepted, rejected or archived.
///
/// The rule applies to the state of each leader separately, because a deposed leader that does not know it yet still
/// hands out records. A done record may come back after committed data was lost. Whether every record gets done is
/// checked at the end of a storm.
#[derive(Debug)]
pub(super) struct Rule {
    limit: u16,
    /// The index of each member's share group, in the order of the members' numbers.
    group_of: Vec<u8>,
    /// The unfinished records that a broker has delivered since it became leader, each with the member that holds it
    /// now, if any.
    held: BTreeMap<(NodeId, u8, PartitionId, Offset), Option<NodeId>>,
    done: BTreeMap<(u8, PartitionId), Intervals>,
}

impl Rule {
    pub(super) fn new(setup: &Setup) -> Self {
        let groups = (0..).zip(setup.share_groups());
        Self {
            limit: setup.broker.sharing.delivery_count_limit,
            group_of: groups
                .flat_map(|(number, (_, group))| std::iter::repeat_n(number, group.consumers.into()))
                .collect(),
            held: BTreeMap::new(),
            done: BTreeMap::new(),
        }
    }

    /// Applies a change of state in a share partition to each of its records. Fails if a member acquires a record that
    /// another one holds, that is done, or that has reached the delivery limit.
    fn note(&mut self, event: &Event, fact: ShareFact, context: &CheckContext) -> Result<(), String> {
        let NodeId::ShareConsumer(number) = fact.member else {
            return Ok(()); // The record was acquired under an earlier leader.
        };
        // Members are numbered from 1.
        let index = usize::from(number).saturating_sub(1);
        let Some(group) = self.group_of.get(index).copied() else {
            return Ok(());
        };
        let narrow = |offset: Offset| u32::try_from(offset.0).unwrap_or(u32::MAX);
        for offset in fact.first.until(fact.first + u64::from(fact.records)) {
            let key = (event.node, group, fact.partition, offset);
            match fact.step {
                ShareStep::Acquired => {
                    // An entry of `None` is a record that was delivered before, and that no member holds now.
                    if let Some(Some(other)) = self.held.insert(key, Some(fact.member)) {
                        return Err(format!("offset {offset} goes to {}, and {other} has it", fact.member));
                    }
                    let done = self.done.get(&(group, fact.partition));
                    // A record that is done may come again after a loss of records, or from a stale leader.
                    let has_lost = !context.count_unless_waived(context.history.loss(fact.partition));
                    let may_come_again = has_lost || !leads(context, event.node, fact.partition);
                    if done.is_some_and(|done| done.contains(narrow(offset))) && !may_come_again {
                        return Err(format!("offset {offset} goes to {}, and is done", fact.member));
                    }
                }
                ShareStep::Accepted | ShareStep::Rejected | ShareStep::Archived => {
                    // The next leader need not know what a stale leader marks as done. The same holds for a lock from
                    // an earlier epoch of this broker, because the write of its state is fenced.
                    if self.held.remove(&key).is_some() && leads(context, event.node, fact.partition) {
                        let done = self.done.entry((group, fact.partition)).or_default();
                        done.add(narrow(offset)..narrow(offset) + 1);
                    }
                }
                ShareStep::Released | ShareStep::LockExpired | ShareStep::SessionEnded => {
                    self.held.entry(key).and_modify(|member| *member = None);
                }
                ShareStep::Renewed
                | ShareStep::AcknowledgeRefused
                | ShareStep::DeadLettered
                | ShareStep::DeadLetterLost => {}
            }
        }
        if fact.step == ShareStep::Acquired && fact.delivery_count > self.limit {
            return Err(format!(
                "offset {} is delivered for the {}th time, and {} is the limit",
                fact.first, fact.delivery_count, self.limit
            ));
        }
        Ok(())
    }
}

/// Whether the broker leads according to the controller, and not only by its own metadata.
fn leads(context: &CheckContext, node: NodeId, partition: PartitionId) -> bool {
    let Some(state) = context.world.authoritative_image().partitions.get(&partition) else {
        return false;
    };
    let broker = state.leader.filter(|leader| NodeId::from(*leader) == node);
    let replica = broker.and_then(|broker| context.replica(broker, partition));
    replica.is_some_and(|replica| replica.leader_epoch == state.leader_epoch)
}

impl Invariant for Rule {
    /// Checks that a share group gives each record to one member at a time, and not again once it is done. `held` has
    /// the record locks of each broker.
    fn check(&mut self, context: &CheckContext) -> Result<(), InvariantError> {
        for event in context.events() {
            match event.fact {
                Fact::Share(fact) => self.note(event, fact, context).map_err(|message| {
                    let name = context.name_of(fact.partition);
                    InvariantError::at(event.id, format!("{name}: {message}"))
                })?,
                // Locks do not outlive a change of the broker's role, or its process.
                Fact::BecameLeader { partition, .. } | Fact::BecameFollower { partition, .. } => {
                    self.held
                        .retain(|(node, _, of, _), _| (*node, *of) != (event.node, partition));
                }
                Fact::ProcessCrashed | Fact::ProcessStopped => self.held.retain(|(node, ..), _| *node != event.node),
                _ => {}
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tests::TestCluster;
    use partitura_engine::server::share::ShareGroupSetup;

    fn cluster() -> TestCluster {
        TestCluster::with(|setup| {
            setup.topics[0].share_groups = vec![ShareGroupSetup {
                name: "workers".to_owned(),
                consumers: 2,
            }];
        })
    }

    fn step(cluster: &TestCluster, step: ShareStep, member: u8, delivery_count: u16) -> Fact {
        Fact::Share(ShareFact {
            step,
            member: NodeId::ShareConsumer(member),
            partition: cluster.partition(),
            first: Offset(900_000),
            records: 2,
            delivery_count,
        })
    }

    #[test]
    fn a_record_held_by_two_members_is_noticed() {
        let mut cluster = cluster();
        let leader = cluster.leader().into();
        for (what, member) in [
            (ShareStep::Acquired, 1),
            (ShareStep::Released, 1),
            (ShareStep::Acquired, 2),
        ] {
            cluster.claim(leader, step(&cluster, what, member, 1));
        }
        assert_eq!(cluster.violation(), None);
        cluster.claim(leader, step(&cluster, ShareStep::Acquired, 1, 2));
        assert_eq!(cluster.violation(), Some("shared-with-one-at-a-time"));
    }

    #[test]
    fn a_delivery_above_the_limit_is_noticed() {
        let mut cluster = cluster();
        let leader = cluster.leader().into();
        cluster.claim(leader, step(&cluster, ShareStep::Acquired, 1, 6));
        assert_eq!(cluster.violation(), Some("shared-with-one-at-a-time"));
    }

    #[test]
    fn a_done_record_that_is_delivered_again_is_noticed() {
        let mut cluster = cluster();
        let leader = cluster.leader().into();
        for what in [ShareStep::Acquired, ShareStep::Accepted] {
            cluster.claim(leader, step(&cluster, what, 1, 1));
        }
        assert_eq!(cluster.violation(), None);
        cluster.claim(leader, step(&cluster, ShareStep::Acquired, 2, 1));
        assert_eq!(cluster.violation(), Some("shared-with-one-at-a-time"));
    }
}
