//! The requests of administrators that brokers have forwarded (KIP-590, `ControllerApis`).

use super::Controller;
use super::configs::MIN_INSYNC_REPLICAS;
use crate::base::{BrokerId, ErrorCode, Limits};
use crate::node::{Ctx, NewTopic, ReplyTo};
use crate::server::coordinator::is_internal_topic;
use crate::wire::{
    AdminRefusal, AdminRequest, ConfigChange, ConfigDefinition, ConfigEntry, CreatableTopic, DynamicConfigs, Envelope,
    ForwardedRequest, PartitionState, ResponseBody, check_configs, check_min_isr_with_elr, check_new_partitions,
    check_new_topic, check_topic_config,
};
use std::sync::Arc;

impl Controller {
    /// Executes a forwarded admin request, and responds once the change is committed.
    pub(super) fn on_envelope(&mut self, to: ReplyTo, envelope: &Envelope, ctx: &mut Ctx) {
        let cause = ctx.cause();
        let result = if envelope.validate_only {
            // The request runs on a clone, so it passes through the same checks and changes nothing.
            ctx.without_effects(|ctx| self.clone().carry_out(&envelope.request, ctx))
        } else {
            self.carry_out(&envelope.request, ctx)
        };
        ctx.set_cause(cause);
        self.answer_when_committed(to, ResponseBody::Envelope(result), ctx);
    }

    /// Validates a forwarded request and applies it. Most are converted to the equivalent [`AdminRequest`].
    fn carry_out(&mut self, request: &ForwardedRequest, ctx: &mut Ctx) -> Result<(), AdminRefusal> {
        let request = match request {
            ForwardedRequest::CreateTopic(topic) => return self.create_for_client(topic, ctx),
            ForwardedRequest::DeleteTopic(name) => {
                check_not_internal(name)?;
                // A topic of the setup that is still waiting to be created must not come back.
                self.forget_wanted(name);
                AdminRequest::DeleteTopic(name.clone())
            }
            ForwardedRequest::CreatePartitions { topic, count, replicas } => {
                check_not_internal(topic)?;
                // `count` is the new total. `replicas` is a manual assignment of the new partitions, or is empty.
                let replica_counts: Vec<usize> = replicas.iter().map(Vec::len).collect();
                let manual_counts = if replicas.is_empty() {
                    None
                } else {
                    Some(&replica_counts[..])
                };
                check_new_partitions(topic, (*count).into(), manual_counts, &self.image)?;
                self.check_registered(replicas.iter().flatten())?;
                let before = self.image.topic(topic).map_or(*count, |(_, state)| state.partitions);
                self.check_capacity(count.saturating_sub(before).into())?;
                AdminRequest::CreatePartitions {
                    topic: topic.clone(),
                    count: *count,
                    replicas: replicas.clone(),
                }
            }
            ForwardedRequest::AlterConfigs {
                resource,
                changes,
                replaces_all,
            } => return self.alter_for_client(resource, changes, *replaces_all, ctx),
            ForwardedRequest::UpdateFeatures(update) => AdminRequest::UpdateFeatures(update.clone()),
            ForwardedRequest::AlterAcl { acl, is_added } => return Ok(self.alter_acl(acl, *is_added, ctx)?),
            ForwardedRequest::ElectLeader { partition, .. } | ForwardedRequest::Reassign { partition, .. }
                if !self.image.partitions.contains_key(partition) =>
            {
                return Err(ErrorCode::UnknownTopicOrPartition.into());
            }
            ForwardedRequest::ElectLeader { partition, unclean } => {
                return Ok(self.elect_among(&|id| id == *partition, *unclean, ctx)?);
            }
            ForwardedRequest::Reassign {
                partition,
                replicas,
                allows_other_factor,
            } => {
                self.check_registered(replicas.iter().flatten())?;
                if !allows_other_factor && let Some(state) = self.image.partitions.get(partition) {
                    check_same_factor(state, replicas.as_deref())?;
                }
                match (replicas, self.image.topics.get(&partition.topic)) {
                    (Some(replicas), Some(topic)) => AdminRequest::Reassign {
                        topic: topic.name.clone(),
                        partition: partition.index,
                        replicas: replicas.clone(),
                    },
                    // A request without replicas cancels the reassignment.
                    _ => AdminRequest::CancelReassignment(*partition),
                }
            }
        };
        Ok(self.try_admin(&request, ctx)?)
    }

    /// Creates a topic together with its configs, atomically (`ReplicationControlManager.createTopics`).
    fn create_for_client(&mut self, topic: &CreatableTopic, ctx: &mut Ctx) -> Result<(), AdminRefusal> {
        check_new_topic(&topic.name, &self.image)?;
        check_not_internal(&topic.name)?;
        // `replicas` is a manual assignment, which already determines the partition count and replication factor.
        if !topic.replicas.is_empty() && (topic.partitions.is_some() || topic.replication_factor.is_some()) {
            let field = if topic.replication_factor.is_some() {
                "replication factor"
            } else {
                "numPartitions"
            };
            let message = format!("A manual partition assignment was specified, but {field} was not set to -1.");
            return Err(AdminRefusal::new(ErrorCode::InvalidRequest, message));
        }
        if topic.replication_factor == Some(0) {
            let message = "Replication factor must be larger than 0, or -1 to use the default value.";
            return Err(AdminRefusal::new(ErrorCode::InvalidReplicationFactor, message));
        }
        // All partitions must have the same number of replicas.
        if topic.replicas.iter().any(|list| list.len() != topic.replicas[0].len()) {
            return Err(ErrorCode::InvalidReplicaAssignment.into());
        }
        self.check_registered(topic.replicas.iter().flatten())?;
        let configs = topic.config_entries();
        self.check_entries(&configs)?;
        // The forwarding broker has filled in the defaults, so only a manual assignment has no partition count.
        let partitions = topic.partitions.map_or(topic.replicas.len(), usize::from);
        self.check_capacity(partitions)?;

        let new = NewTopic {
            name: topic.name.clone(),
            partitions: partitions as u16,
            // A manual assignment needs no replication factor.
            replication_factor: topic.replication_factor.unwrap_or(0),
            replicas: topic.replicas.clone(),
            ..NewTopic::default()
        };
        match self.create_topic(&new, ctx) {
            ErrorCode::None => Ok(self.alter_dynamic_configs(&configs, ctx)?),
            error => Err(AdminRefusal::of_placement(
                error,
                new.replication_factor.into(),
                &self.image,
            )),
        }
    }

    /// Changes the configs of a resource. With `replaces_all`, also deletes those that `changes` does not name.
    fn alter_for_client(
        &mut self,
        resource: &Arc<str>,
        changes: &[(Arc<str>, ConfigChange)],
        replaces_all: bool,
        ctx: &mut Ctx,
    ) -> Result<(), AdminRefusal> {
        let entry = |name: &str, value| ConfigEntry {
            resource: resource.clone(),
            name: name.into(),
            value,
        };
        if let Some(topic) = resource.strip_prefix("topics/")
            && self.image.topic(topic).is_none()
        {
            let message = format!("The topic '{topic}' does not exist.");
            return Err(AdminRefusal::new(ErrorCode::UnknownTopicOrPartition, message));
        }

        // An entry without a value deletes its config.
        let mut entries = Vec::new();
        if replaces_all {
            for (name, _) in self.image.configs.of(resource) {
                if changes.iter().all(|(changed, _)| **changed != *name) {
                    entries.push(entry(name, None));
                }
            }
        }
        for (name, change) in changes {
            entries.push(entry(name, self.changed_value(resource, name, change)?));
        }

        // With eligible leader replicas, `min.insync.replicas` can be neither set for one broker nor deleted for the
        // cluster, whose `broker` is empty.
        if let Some(broker) = resource.strip_prefix("brokers/")
            && self.keeps_eligible_leaders()
        {
            match entries.iter().find(|entry| *entry.name == *MIN_INSYNC_REPLICAS) {
                Some(entry) => check_min_isr_with_elr(broker, entry.value.is_none())?,
                // The cluster always has a `min.insync.replicas`, even without an entry, so replacing all configs would
                // delete it.
                None if replaces_all && broker.is_empty() => {
                    let is_removed = true;
                    check_min_isr_with_elr(broker, is_removed)?;
                }
                None => {}
            }
        }
        self.check_entries(&entries)?;
        self.alter_dynamic_configs(&entries, ctx)?;

        // Default quotas and the settings of share groups also have metadata records of their own.
        for entry in &entries {
            if let Some(request) = entry.default_quota() {
                self.try_admin(&request, ctx)?;
            }
        }
        if let Some(group) = resource.strip_prefix("groups/") {
            self.try_admin(&self.config.sharing.request_for(group, &self.image), ctx)?;
        }
        Ok(())
    }

    /// Returns a config's value after a change, or `None` if the change deletes it
    /// (`ConfigurationControlManager.incrementalAlterConfigResource`).
    fn changed_value(
        &self,
        resource: &str,
        name: &str,
        change: &ConfigChange,
    ) -> Result<Option<Arc<str>>, AdminRefusal> {
        let (items, adds) = match change {
            ConfigChange::Set(value) => return Ok(Some(value.clone())),
            ConfigChange::Delete => return Ok(None),
            ConfigChange::Append(items) => (items, true),
            ConfigChange::Subtract(items) => (items, false),
        };
        // Only a config of type `LIST` can be appended to or subtracted from. A synonym is the name of the broker
        // config that corresponds to a topic config.
        let definition = ConfigDefinition::of_topics()
            .find(|definition| definition.kind == "LIST" && (definition.name == name || definition.synonym() == name))
            .ok_or_else(|| {
                let verb = if adds { "APPEND" } else { "SUBTRACT" };
                let message = format!("Can't {verb} to key {name} because its type is not LIST.");
                AdminRefusal::new(ErrorCode::InvalidConfig, message)
            })?;
        let before = self.image.configs.get(resource, name).unwrap_or(definition.default);
        let mut all: Vec<&str> = before.split_terminator(',').collect();
        for item in items.split(',').map(str::trim) {
            match all.iter().position(|known| *known == item) {
                None if adds => all.push(item),
                Some(index) if !adds => _ = all.remove(index),
                _ => {}
            }
        }
        Ok(Some(all.join(",").into()))
    }

    /// Runs the checks of [`Controller::alter_dynamic_configs`], and reports an invalid topic config with Kafka's error
    /// message.
    fn check_entries(&self, entries: &[ConfigEntry]) -> Result<(), AdminRefusal> {
        for entry in entries.iter().filter(|entry| entry.resource.starts_with("topics/")) {
            if let Some(Err(message)) = entry.value.as_ref().map(|value| check_topic_config(&entry.name, value)) {
                return Err(AdminRefusal::new(ErrorCode::InvalidConfig, message));
            }
        }
        check_configs(entries)?;
        // The configs of tiered storage depend on each other, so they are checked with the topic's current ones.
        if let Some(topic) = entries.first().and_then(|entry| entry.resource.strip_prefix("topics/")) {
            let log = self.image.topic(topic).and_then(|(_, state)| state.log.clone());
            let mut changes = entries.iter().map(|entry| (&*entry.name, entry.value.as_deref()));
            log.unwrap_or_default()
                .check_tiers_with(&mut changes, self.config.has_remote_store)
                .map_err(|message| AdminRefusal::new(ErrorCode::InvalidConfig, message))?;
        }
        if self.image.configs.has_capacity_for(entries) {
            return Ok(());
        }
        let message = format!("Partitura stores at most {} configs.", DynamicConfigs::MAX);
        Err(AdminRefusal::new(ErrorCode::PolicyViolation, message))
    }

    fn check_registered<'a>(&self, mut brokers: impl Iterator<Item = &'a BrokerId>) -> Result<(), AdminRefusal> {
        if brokers.all(|broker| self.image.brokers.contains_key(broker)) {
            return Ok(());
        }
        // The message cannot name the broker, because only the gateway knows the id that the client used.
        Err(AdminRefusal::of_unknown_broker("a broker"))
    }

    fn check_capacity(&self, more_partitions: usize) -> Result<(), AdminRefusal> {
        let max_partitions = Limits::MAX_CLUSTER_PARTITIONS;
        let message = if self.image.partitions.len() + more_partitions > max_partitions {
            format!("A cluster of Partitura can have {max_partitions} partitions.")
        } else if self.image.next_topic_id >= Limits::MAX_TOPICS_EVER {
            format!("A run of Partitura can create {} topics.", Limits::MAX_TOPICS_EVER)
        } else {
            return Ok(());
        };
        Err(AdminRefusal::new(ErrorCode::PolicyViolation, message))
    }
}

/// Checks that a reassignment, or its cancellation, does not change the partition's replication factor (KIP-860).
fn check_same_factor(state: &PartitionState, wanted: Option<&[BrokerId]>) -> Result<(), AdminRefusal> {
    let before = state.replicas.len().saturating_sub(state.removing.len());
    let after = wanted.map_or(state.replicas.len().saturating_sub(state.adding.len()), <[_]>::len);
    if before == after {
        return Ok(());
    }
    let message = format!("The replication factor is changed from {before} to {after}");
    Err(AdminRefusal::new(ErrorCode::InvalidReplicationFactor, message))
}

/// Refuses to create, delete or expand an internal topic. Kafka lets an administrator do so, and then loses its groups
/// or transactions.
fn check_not_internal(topic: &str) -> Result<(), AdminRefusal> {
    if is_internal_topic(topic) {
        let message = format!("In Partitura, only the brokers create and change {topic}.");
        return Err(AdminRefusal::new(ErrorCode::PolicyViolation, message));
    }
    Ok(())
}
