//! Changes of one or many partitions (`ReplicationControlManager`).

use super::Controller;
use super::partition_change::{ElectionRules, Leadership, NextPartitionState, PartitionChange};
use crate::base::{BrokerId, PartitionId, TopicId};
use crate::node::{Bug, Ctx};
use crate::trace::Fact;
use crate::wire::{BrokerState, MetadataRecord, PartitionState, effective_min_isr};

/// The reason for a change of partitions, which decides what happens to the ISR and which election is held.
#[derive(Debug, Clone, Copy)]
pub(super) enum PartitionChangeReason {
    /// More replicas may lead now, or settings have changed.
    Changed,
    /// The broker is fenced or shuts down.
    Leaves(BrokerId),
    /// The broker has restarted after an unclean shutdown.
    UncleanShutdown(BrokerId),
    /// Elect preferred leaders.
    Preferred,
    /// Elect any live replica.
    Unclean,
}

impl PartitionChangeReason {
    fn prepare(self, change: PartitionChange<'_>) -> PartitionChange<'_> {
        match self {
            PartitionChangeReason::Changed => change,
            PartitionChangeReason::Leaves(broker) => change.without(broker),
            PartitionChangeReason::UncleanShutdown(broker) => change.after_unclean_shutdown(broker),
            PartitionChangeReason::Preferred => change.preferred(),
            PartitionChangeReason::Unclean => change.unclean(),
        }
    }

    /// The broker that must not be elected, although the metadata image may still show it as active.
    fn excluded_broker(self) -> Option<BrokerId> {
        match self {
            PartitionChangeReason::Leaves(broker) | PartitionChangeReason::UncleanShutdown(broker) => Some(broker),
            PartitionChangeReason::Changed | PartitionChangeReason::Preferred | PartitionChangeReason::Unclean => None,
        }
    }
}

impl Controller {
    /// Whether the broker is neither fenced nor shutting down (`ClusterControlManager.isActive`).
    pub(super) fn is_active_broker(&self, broker: BrokerId) -> bool {
        self.image.brokers.get(&broker).is_some_and(BrokerState::is_active)
    }

    /// The settings for elections in a topic: its own, or else the cluster's.
    pub(super) fn election_rules(&self, topic: TopicId, ctx: &Ctx) -> ElectionRules {
        let own = self.image.topics.get(&topic);
        let min_isr = own
            .and_then(|own| own.min_insync_replicas)
            .or(self.image.configs.min_insync_replicas())
            .unwrap_or(self.config.min_insync_replicas);
        let min_isr = usize::from(min_isr);
        // The minimum is capped at the replication factor, which Kafka takes from the first partition
        // (`getTopicEffectiveMinIsr`).
        let first = self.image.partitions.get(&topic.partition_at(0));
        ElectionRules {
            min_isr: first.map_or(min_isr, |first| effective_min_isr(min_isr, first.replicas.len())),
            elr: self.keeps_eligible_leaders(),
            unclean: own
                .and_then(|own| own.unclean)
                .unwrap_or(self.config.unclean_leader_election)
                || ctx.has_bug(Bug::UncleanWithoutPermission),
            bug: ctx.bug,
        }
    }

    /// Changes every partition that `concerns` selects, and elects a leader where needed
    /// (`generateLeaderAndIsrUpdates`). `reason` determines the change, and may exclude a broker from the elections.
    /// Returns the number of changed partitions.
    pub(super) fn change_partitions(
        &mut self,
        concerns: impl Fn(PartitionId, &PartitionState) -> bool,
        reason: PartitionChangeReason,
        ctx: &mut Ctx,
    ) -> usize {
        let concerned = self.image.partitions.iter().filter(|(id, state)| concerns(**id, state));
        let concerned: Vec<PartitionId> = concerned.map(|(id, _)| *id).collect();
        let mut changes = 0;
        for partition in concerned {
            let rules = self.election_rules(partition.topic, ctx);
            let Some(before) = self.image.partitions.get(&partition) else {
                continue;
            };
            let may_lead = |broker| Some(broker) != reason.excluded_broker() && self.is_active_broker(broker);
            if let Some(changed) = reason.prepare(PartitionChange::new(before, rules)).build(may_lead) {
                self.commit_change(partition, changed, ctx);
                changes += 1;
            }
        }
        changes
    }

    /// Removes a broker from all ISRs and moves its leaderships away.
    pub(super) fn remove_from_isrs(&mut self, broker: BrokerId, ctx: &mut Ctx) {
        let in_sync = |_, state: &PartitionState| state.isr.contains(&broker);
        self.change_partitions(in_sync, PartitionChangeReason::Leaves(broker), ctx);
    }

    /// Writes a partition's new state to the metadata log, and records its effects in the trace.
    pub(super) fn commit_change(&mut self, partition: PartitionId, changed: NextPartitionState, ctx: &mut Ctx) {
        let NextPartitionState { state, leadership } = changed;
        // The last event recorded below becomes the cause of the metadata record.
        let mut because = ctx.cause();
        if let Some(before) = self.image.partitions.get(&partition) {
            // An injected bug may break the rules on purpose.
            if ctx.bug.is_none() {
                assert_legal_change(before, &state);
            }
            // A reassignment that completes in the change that starts it shows only in the changed replicas.
            let is_reassigned = before.is_reassigning() || before.replicas != state.replicas;
            if is_reassigned && !state.is_reassigning() {
                because = ctx.record(Fact::ReassignmentCompleted { partition });
            }
            if before.isr != state.isr || before.elr != state.elr {
                because = ctx.record(Fact::IsrChanged {
                    partition,
                    isr: state.isr.iter().copied().collect(),
                    elr: state.elr.iter().copied().collect(),
                });
            }
        }
        let epoch = state.leader_epoch;
        match leadership {
            Leadership::Kept | Leadership::Renewed => {}
            Leadership::Elected(leader, how) => {
                because = ctx.record(Fact::LeaderElected {
                    partition,
                    leader,
                    epoch,
                    how,
                });
            }
            Leadership::Lost => because = ctx.record(Fact::LeaderLost { partition, epoch }),
        }
        let record = MetadataRecord::Partition {
            partition,
            state,
            because,
        };
        self.write(record, because);
    }
}

/// Asserts the rules that brokers rely on for each change of a partition. A release build checks nothing.
fn assert_legal_change(before: &PartitionState, after: &PartitionState) {
    let is_replica = |broker: &BrokerId| after.replicas.contains(broker);
    debug_assert_eq!(
        after.partition_epoch,
        before.partition_epoch + 1,
        "each change bumps the partition epoch"
    );
    debug_assert!(
        after.leader_epoch >= before.leader_epoch,
        "the leader epoch never falls"
    );
    debug_assert!(
        after.leader == before.leader || after.leader_epoch > before.leader_epoch,
        "each new leader has a new leader epoch"
    );
    debug_assert!(
        after.leader.is_none_or(|leader| after.isr.contains(&leader)),
        "the leader is in the ISR"
    );
    debug_assert!(
        after.isr.iter().chain(after.elr.iter()).all(is_replica),
        "the ISR and the ELR have only replicas"
    );
    debug_assert!(
        after.elr.iter().all(|broker| !after.isr.contains(broker)),
        "no replica is in both the ISR and the ELR"
    );
    debug_assert!(
        after.adding.iter().all(is_replica),
        "a reassignment adds its new replicas at once"
    );
}
