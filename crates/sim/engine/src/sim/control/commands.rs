//! Executes commands, as an administrator at a terminal would. Each scope has its commands in a file of its own.

use crate::apps::command::AppCommand;
use crate::base::{BrokerId, EventId, GroupIndex, KeyId, Micros, NodeId, TopicIndex};
use crate::command::CommandFact;
use crate::setup::{Limits, Redeployment, Scope};
use crate::sim::{Command, World};
use crate::trace::Fact;
use crate::wire::{AdminRequest, Feature, LogChange, UpgradeType};
use std::sync::Arc;

impl World {
    /// Returns whether the producers have stopped because the run reached its record limit.
    #[must_use]
    pub fn is_record_limit_reached(&self) -> bool {
        self.is_stopped
    }

    /// Executes a command, and records it in the trace.
    pub(crate) fn execute(&mut self, command: &Command) {
        let (name, action) = command.split();
        let scope = action.fact().scope();
        // If the command names a topic or group, that is recorded first, as its cause. The event id 0 stands for none.
        let address_event = name.map_or(0, |name| self.note_address(name));
        let Some(index) = self.setup.addressee(scope, name) else {
            return self.had_no_effect(command, "there is no such topic or group");
        };
        // `index` is that of a group if the command is for one. Such a command does not use `topic`.
        let topic = match scope {
            Scope::Group => TopicIndex::FIRST,
            Scope::Run | Scope::Topic => TopicIndex(index),
        };
        let fact = self.fact_of(action);
        let cause = self.note(fact, address_event);
        // A fault of a consumer also hits its counterparts at the message brokers that are compared with Kafka.
        self.command_counterparts(action, cause);
        if let Some(request) = self.controller_request(action, topic) {
            // Its value takes effect when a controller accepts it.
            return self.ask_controller(request, command, cause);
        }
        let failures = self.actions_without_effect() + self.refused_requests();
        match scope {
            Scope::Topic => self.execute_for_topic(command, topic, cause),
            Scope::Group => self.execute_for_group(command, GroupIndex(index), cause),
            Scope::Run => self.execute_for_run(command, cause),
        }
        // A setting changes only if its command has had an effect.
        if self.actions_without_effect() + self.refused_requests() == failures {
            self.adopt_value_of(command);
        }
    }

    /// Returns the request to the active controller that an action stands for, if any.
    fn controller_request(&self, action: &Command, topic: TopicIndex) -> Option<AdminRequest> {
        let topic_name: Arc<str> = self.setup.topics[topic].name.as_str().into();
        Some(match action {
            Command::ElectLeaders { unclean } => AdminRequest::ElectLeaders {
                topic: topic_name,
                unclean: *unclean,
            },
            // Above the simulator's limit there is no request, and `execute_for_topic` reports that.
            Command::AddPartitions(count) if self.has_capacity_for(topic, *count) => AdminRequest::CreatePartitions {
                topic: topic_name,
                count: *count,
                replicas: Vec::new(),
            },
            Command::Reassign { partition, replicas } => AdminRequest::Reassign {
                topic: topic_name,
                partition: *partition,
                replicas: replicas.clone(),
            },
            Command::Unregister(broker) => AdminRequest::UnregisterBroker(*broker),
            Command::EligibleLeaderReplicas(on) => {
                let kind = if *on {
                    UpgradeType::Upgrade
                } else {
                    UpgradeType::Downgrade
                };
                AdminRequest::UpdateFeatures(self.feature_update(kind, vec![(Feature::EligibleLeaders, (*on).into())]))
            }
            // The request of `kafka-features upgrade --release-version`.
            Command::Finalize(version) => self.finalizing(*version),
            Command::Unclean(on) => AdminRequest::AlterConfigs {
                topic: topic_name,
                unclean: Some(*on),
                min_insync_replicas: None,
            },
            Command::MinInsyncReplicas(n) => AdminRequest::AlterConfigs {
                topic: topic_name,
                unclean: None,
                min_insync_replicas: Some(*n),
            },
            Command::Retention(time) => AdminRequest::AlterLogConfig {
                topic: topic_name,
                change: LogChange::Retention(*time),
            },
            Command::CleanupPolicy(policy) => AdminRequest::AlterLogConfig {
                topic: topic_name,
                change: LogChange::Cleanup(*policy),
            },
            Command::ClientQuota(quota, bytes_per_s) => AdminRequest::AlterClientQuotas {
                quota: *quota,
                bytes_per_s: *bytes_per_s,
            },
            _ => return None,
        })
    }

    /// Sends a command to a consumer's application.
    pub(super) fn order_consumer(&mut self, consumer: u8, order: AppCommand, command: &Command, cause: EventId) {
        let node = NodeId::Consumer(consumer);
        if self.consumer(consumer).is_none() || !self.is_alive(node) {
            return self.had_no_effect(command, "no such consumer runs");
        }
        self.send_app_command(node, order, cause);
    }

    /// When the authoritative controller last received a heartbeat or a registration of the broker.
    pub(crate) fn last_heartbeat_us(&self, broker: BrokerId) -> Option<Micros> {
        let row = usize::from(self.authority().number()).checked_sub(1)?;
        let index = usize::from(broker.0).checked_sub(1)?;
        *self.last_heartbeat_us.get(row)?.get(index)?
    }

    /// Records that a controller received a heartbeat or a registration.
    pub(crate) fn note_heard(&mut self, controller: u8, from: NodeId) {
        let NodeId::Broker(broker) = from else { return };
        let index_of = |n: u8| usize::from(n).checked_sub(1);
        let row = index_of(controller).and_then(|row| self.last_heartbeat_us.get_mut(row));
        if let Some(heard) = row.and_then(|row| row.get_mut(index_of(broker)?)) {
            *heard = Some(self.now);
        }
    }

    pub(crate) fn note(&mut self, command: CommandFact, cause: EventId) -> EventId {
        self.trace
            .record(self.now, NodeId::User, cause, Fact::Commanded(command))
    }

    /// Records which topic or group the next command is for.
    pub(crate) fn note_address(&mut self, name: &str) -> EventId {
        let name = self.intern_key(name);
        self.note(CommandFact::For { name, command: () }, 0)
    }

    /// Returns the id of a text in the dictionary, and adds the text if it is new. `None` if the dictionary is full.
    pub(crate) fn intern_key(&mut self, text: &str) -> Option<KeyId> {
        Arc::make_mut(&mut self.dictionary).key(text)
    }

    /// Converts a command to the form that the trace stores, in which keys and names are dictionary ids.
    fn fact_of(&mut self, command: &Command) -> CommandFact {
        let mut fact = command.fact();
        match (command, &mut fact) {
            (Command::Group { group, consumers }, _) if self.setup.find_group(group) == Some(GroupIndex::FIRST) => {
                // Scaling the first group by its name gives the same fact as scaling it without one.
                return CommandFact::Consumers(*consumers);
            }
            (Command::Group { group: text, .. }, CommandFact::Group { group: id, .. })
            | (Command::ResetOffsets { group: text, .. }, CommandFact::ResetOffsets { group: id, .. })
            | (Command::DeleteGroup { group: text }, CommandFact::DeleteGroup { group: id })
            | (Command::Rack { rack: text, .. }, CommandFact::Rack { rack: id, .. })
            | (Command::Send { key: Some(text), .. }, CommandFact::Send { key: id, .. }) => *id = self.intern_key(text),
            (Command::TransactionalId { id: text, .. }, CommandFact::TransactionalId { id, .. }) => {
                *id = self.intern_key(text);
            }
            (Command::RedeployProducers(fields), CommandFact::RedeployProducers(id))
            | (Command::RedeployConsumers(fields), CommandFact::RedeployConsumers(id)) => {
                let redeployment = Redeployment::from_fields(command.fact().scope(), fields);
                *id = redeployment
                    .ok()
                    .and_then(|redeployment| self.intern_key(&redeployment.label()));
            }
            (Command::ClientRack(text), CommandFact::ClientRack(id)) if !text.is_empty() => *id = self.intern_key(text),
            (Command::Admin { resource, .. }, CommandFact::Admin { resource: id, .. }) => {
                *id = self.intern_key(&resource.0);
            }
            _ => {}
        }
        fact
    }

    /// Returns whether the run stays within its limit if a topic has that many partitions.
    pub(crate) fn has_capacity_for(&self, topic: TopicIndex, partitions: u16) -> bool {
        let others = self.topics().filter(|other| other.topic != topic);
        let others: u16 = others.map(|other| other.partition_count()).sum();
        others.saturating_add(partitions) <= Limits::MAX_PARTITIONS
    }
}
