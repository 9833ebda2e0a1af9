//! Requests of an administrator: elections, partitions, reassignments and settings.

use super::Controller;
use super::partition_change::{Leadership, NextPartitionState, PartitionChange};
use super::partitions::PartitionChangeReason;
use crate::base::{BrokerId, ErrorCode, PartitionId, TopicId};
use crate::node::Ctx;
use crate::trace::Fact;
use crate::wire::{AdminRequest, Feature, LogChange, MetadataRecord, PartitionState, QuotaType};
use std::sync::Arc;

impl Controller {
    /// Executes an admin request. If it is refused, records the error in the trace.
    pub(super) fn admin(&mut self, request: &AdminRequest, ctx: &mut Ctx) {
        if let Err(error) = self.try_admin(request, ctx) {
            ctx.record(Fact::AdminRefused { error });
        }
    }

    /// Executes the request, or returns why it is refused.
    pub(super) fn try_admin(&mut self, request: &AdminRequest, ctx: &mut Ctx) -> Result<(), ErrorCode> {
        let cause = ctx.cause();
        let done = match request {
            AdminRequest::ElectLeaders { topic, unclean } => self.elect_leaders(topic, *unclean, ctx),
            AdminRequest::CreateTopic(topic) => match self.create_topic(topic, ctx) {
                ErrorCode::None => Ok(()),
                error => Err(error),
            },
            AdminRequest::DeleteTopic(name) => self.topic_named(name).map(|topic| {
                self.write(MetadataRecord::RemoveTopic(topic), cause);
            }),
            AdminRequest::UpdateFeatures(update) => self.update_features(update, ctx),
            AdminRequest::CreatePartitions { topic, count, replicas } => {
                self.create_partitions(topic, *count, replicas, ctx)
            }
            AdminRequest::ElectSomeLeaders { partitions, unclean } => {
                // An empty list means all partitions. The request succeeds even if no leader changes.
                let is_listed = |id| partitions.is_empty() || partitions.contains(&id);
                _ = self.elect_among(&is_listed, *unclean, ctx);
                Ok(())
            }
            AdminRequest::CancelReassignment(partition) => self.cancel_reassignment(*partition, ctx),
            AdminRequest::AlterDynamicConfigs(entries) => self.alter_dynamic_configs(entries, ctx),
            AdminRequest::Reassign {
                topic,
                partition,
                replicas,
            } => self.reassign(topic, *partition, replicas, ctx),
            AdminRequest::AlterConfigs {
                topic,
                unclean,
                min_insync_replicas,
            } => self.alter_configs(topic, *unclean, *min_insync_replicas, ctx),
            AdminRequest::AlterLogConfig { topic, change } => self.alter_log_config(topic, change, ctx),
            AdminRequest::UnregisterBroker(broker) => self.unregister(*broker, ctx),
            AdminRequest::ShareGroupConfig { group, config } => {
                let group = group.clone();
                let config = config.clone();
                self.write(MetadataRecord::ShareGroupConfig { group, config }, ctx.cause());
                Ok(())
            }
            AdminRequest::AlterAcl { acl, is_added } => self.alter_acl(acl, *is_added, ctx),
            AdminRequest::AlterClientQuotas { quota, bytes_per_s } => {
                self.alter_client_quotas(*quota, *bytes_per_s, ctx);
                Ok(())
            }
        };
        // The handlers make their own events the cause. What follows is caused by the request again.
        ctx.set_cause(cause);
        done
    }

    pub(super) fn topic_named(&self, name: &str) -> Result<TopicId, ErrorCode> {
        let found = self.image.topic(name);
        found.map(|(id, _)| id).ok_or(ErrorCode::UnknownTopicOrPartition)
    }

    /// Elects the preferred leaders, or with `unclean` any live replica of leaderless
    /// partitions (KIP-460, `electLeaders`).
    ///
    /// # Errors
    /// If no leader changes: `ELECTION_NOT_NEEDED` if every partition already has the right one.
    fn elect_leaders(&mut self, topic: &str, unclean: bool, ctx: &mut Ctx) -> Result<(), ErrorCode> {
        let topic = self.topic_named(topic)?;
        self.elect_among(&|id| id.topic == topic, unclean, ctx)
    }

    /// Holds a preferred or an `unclean` election in the selected partitions that need it: those that are not led by
    /// their first replica, or have no leader. Succeeds if at least one partition changes.
    pub(super) fn elect_among(
        &mut self,
        is_selected: &dyn Fn(PartitionId) -> bool,
        unclean: bool,
        ctx: &mut Ctx,
    ) -> Result<(), ErrorCode> {
        let mut needed: Vec<PartitionId> = Vec::new();
        for (&id, state) in self.image.partitions.iter().filter(|(id, _)| is_selected(**id)) {
            let has_right_leader = if unclean {
                state.leader.is_some()
            } else {
                state.leader.as_ref() == state.replicas.first()
            };
            if !has_right_leader {
                needed.push(id);
            }
        }

        let concerns = |id, _: &PartitionState| needed.contains(&id);
        let reason = if unclean {
            PartitionChangeReason::Unclean
        } else {
            PartitionChangeReason::Preferred
        };
        if self.change_partitions(concerns, reason, ctx) > 0 {
            Ok(())
        } else if needed.is_empty() {
            Err(ErrorCode::ElectionNotNeeded)
        } else if unclean {
            Err(ErrorCode::EligibleLeadersNotAvailable)
        } else {
            Err(ErrorCode::PreferredLeaderNotAvailable)
        }
    }

    /// Starts to move the partition to these replicas (KIP-455, `alterPartitionReassignments`).
    fn reassign(&mut self, topic: &str, index: u16, replicas: &[BrokerId], ctx: &mut Ctx) -> Result<(), ErrorCode> {
        let topic = self.topic_named(topic)?;
        let partition = topic.partition_at(index);
        let rules = self.election_rules(topic, ctx);
        let unknown = ErrorCode::UnknownTopicOrPartition;
        let before = self.image.partitions.get(&partition).ok_or(unknown)?;
        if !self.is_valid_assignment(replicas) {
            return Err(ErrorCode::InvalidReplicaAssignment);
        }
        let change = PartitionChange::new(before, rules).reassign(replicas);
        // `None` means that nothing would change, which is not an error.
        if let Some(changed) = change.build(|broker| self.is_active_broker(broker)) {
            ctx.record_as_cause(Fact::ReassignmentStarted {
                partition,
                replicas: replicas.iter().copied().collect(),
            });
            self.commit_change(partition, changed, ctx);
        }
        Ok(())
    }

    /// Whether the replica list is not empty and names only registered brokers, each once
    /// (`validateManualPartitionAssignment`).
    pub(super) fn is_valid_assignment(&self, replicas: &[BrokerId]) -> bool {
        let once = |broker: &BrokerId| replicas.iter().filter(|other| *other == broker).count() == 1;
        let exists = |broker: &BrokerId| self.image.brokers.contains_key(broker);
        !replicas.is_empty() && replicas.iter().all(|broker| once(broker) && exists(broker))
    }

    /// Cancels a reassignment, and removes the replicas that it added (`cancelPartitionReassignment`).
    fn cancel_reassignment(&mut self, partition: PartitionId, ctx: &mut Ctx) -> Result<(), ErrorCode> {
        let rules = self.election_rules(partition.topic, ctx);
        let before = self
            .image
            .partitions
            .get(&partition)
            .filter(|state| state.is_reassigning());
        let change = PartitionChange::new(before.ok_or(ErrorCode::NoReassignmentInProgress)?, rules).revert();
        let change = change.ok_or(ErrorCode::InvalidReplicaAssignment)?;
        if let Some(changed) = change.build(|broker| self.is_active_broker(broker)) {
            self.commit_change(partition, changed, ctx);
        }
        Ok(())
    }

    /// Changes topic settings (`incrementalAlterConfigs`).
    ///
    /// Setting `min.insync.replicas`, even to the same value, clears the ELR and the last known leader of all
    /// partitions (KIP-966, `ClearElrRecord`, `removeTopicElrs`): replicas that left the ISR under the old value may
    /// lack records committed under the new one. A partition without a leader then needs an unclean election.
    ///
    /// Permission for unclean elections takes effect at the next periodic check, or when a replica returns
    /// (KAFKA-12670). An administrator can also start an election.
    fn alter_configs(
        &mut self,
        topic: &str,
        unclean: Option<bool>,
        min_insync_replicas: Option<u8>,
        ctx: &mut Ctx,
    ) -> Result<(), ErrorCode> {
        let topic = self.topic_named(topic)?;
        if min_insync_replicas == Some(0) {
            return Err(ErrorCode::InvalidRequest);
        }
        let known = self.image.topics.get(&topic);
        let record = MetadataRecord::TopicConfig {
            topic,
            unclean: unclean.or(known.and_then(|known| known.unclean)),
            min_insync_replicas: min_insync_replicas.or(known.and_then(|known| known.min_insync_replicas)),
        };
        ctx.record_as_cause(Fact::TopicConfigured { topic });
        self.write(record, ctx.cause());
        if min_insync_replicas.is_some() {
            self.clear_eligible(topic, ctx);
        }
        Ok(())
    }

    /// Changes a topic's log config. Fails with `INVALID_CONFIG` if the compaction lags then conflict, or the settings
    /// of tiered storage are invalid.
    fn alter_log_config(&mut self, topic: &str, change: &LogChange, ctx: &mut Ctx) -> Result<(), ErrorCode> {
        let topic = self.topic_named(topic)?;
        let known = self.image.topics.get(&topic).and_then(|known| known.log.clone());
        let mut config = known.unwrap_or_default();
        let was_tiered = config.is_tiered;
        match change {
            LogChange::Retention(time) => Arc::make_mut(&mut config).retention = *time,
            LogChange::Cleanup(policy) => Arc::make_mut(&mut config).cleanup = *policy,
            LogChange::All(all) => config = all.clone(),
        }
        if config.has_conflicting_lags() || config.check_tiers(was_tiered, self.config.has_remote_store).is_err() {
            return Err(ErrorCode::InvalidConfig);
        }
        ctx.record_as_cause(Fact::TopicConfigured { topic });
        self.write(MetadataRecord::LogConfig { topic, config }, ctx.cause());
        Ok(())
    }

    pub(super) fn keeps_eligible_leaders(&self) -> bool {
        self.features().has(Feature::EligibleLeaders)
    }

    /// Unregisters a broker. It leaves the ISRs; assignments and ELRs keep it (`handleBrokerUnregistered`).
    fn unregister(&mut self, broker: BrokerId, ctx: &mut Ctx) -> Result<(), ErrorCode> {
        if !self.image.brokers.contains_key(&broker) {
            return Err(ErrorCode::BrokerIdNotRegistered);
        }
        ctx.record_as_cause(Fact::BrokerUnregistered { broker });
        self.remove_from_isrs(broker, ctx);
        self.write(MetadataRecord::UnregisterBroker { broker }, ctx.cause());
        Ok(())
    }

    /// Sets the default quota for all client ids (`ClientQuotaControlManager.alterClientQuotas`). A quota of 0 removes
    /// it; Kafka has a separate record for that.
    fn alter_client_quotas(&mut self, quota: QuotaType, bytes_per_s: u64, ctx: &mut Ctx) {
        ctx.record_as_cause(Fact::QuotaAltered { quota, bytes_per_s });
        self.write(MetadataRecord::ClientQuota { quota, bytes_per_s }, ctx.cause());
    }

    /// Clears the ELR and the last known leader of all partitions of a topic.
    pub(super) fn clear_eligible(&mut self, topic: TopicId, ctx: &mut Ctx) {
        let has_any = |state: &PartitionState| !state.elr.is_empty() || state.last_known_leader.is_some();
        let all: Vec<(PartitionId, PartitionState)> = self
            .image
            .partitions_of(topic)
            .filter(|(_, state)| has_any(state))
            .map(|(id, state)| (id, state.clone()))
            .collect();
        for (partition, mut state) in all {
            state.elr = Arc::default();
            state.last_known_leader = None;
            state.partition_epoch += 1;
            let leadership = Leadership::Kept;
            self.commit_change(partition, NextPartitionState { state, leadership }, ctx);
        }
    }
}
