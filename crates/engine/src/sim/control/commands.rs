//! Executes commands, as an administrator at a terminal would.

use crate::apps::application::ConsumerRole;
use crate::apps::command::AppCommand;
use crate::base::{BrokerId, ErrorCode, EventId, GroupIndex, KeyId, Micros, NodeId, System, TopicIndex};
use crate::client::admin::GroupOperation;
use crate::command::CommandFact;
use crate::local_call::ProducerCall;
use crate::node::NodeCommand;
use crate::setup::{Limits, Redeployment, Scope};
use crate::sim::event_loop::network::Impairment;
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
        let named = name.map_or(0, |name| self.note_address(name));
        let Some(index) = self.setup.addressee(scope, name) else {
            return self.had_no_effect(command, "there is no such topic or group");
        };
        let (topic, group) = match scope {
            Scope::Group => (TopicIndex::FIRST, GroupIndex(index)),
            Scope::Run | Scope::Topic => (TopicIndex(index), GroupIndex::FIRST),
        };
        let fact = self.fact_of(action);
        let cause = self.note(fact, named);
        self.share_command(action, cause);
        if let Some(request) = self.controller_request(action, topic) {
            // Its value takes effect when a controller accepts it.
            return self.ask_controller(request, command, cause);
        }
        let failures = self.actions_without_effect() + self.refused_requests();
        self.carry_out_command(command, topic, group, cause);
        if self.actions_without_effect() + self.refused_requests() == failures {
            self.adopt_value_of(command);
        }
    }

    /// Carries out a command that needs no controller, for the topic or the group that it addresses.
    fn carry_out_command(&mut self, command: &Command, topic: TopicIndex, group: GroupIndex, cause: EventId) {
        let (name, action) = command.split();
        let topic_name: Arc<str> = self.setup.topics[topic].name.as_str().into();
        match action {
            Command::For { .. } => self.had_no_effect(command, "an action has at most one name in front"),
            Command::Rate(1..) | Command::Send { .. } if self.setup.topics[topic].producers == 0 => {
                self.had_no_effect(command, "the topic has no producers");
            }
            Command::Rate(per_second) => {
                if *per_second > 0 {
                    self.ensure_keys(topic, name);
                }
                self.set_rate(topic, *per_second, cause);
            }
            Command::Distribution(_) | Command::Weights(_) => {
                self.adopt_value_of(command);
                self.resample(topic, cause);
            }
            Command::Keys(keys) => self.set_keys(topic, keys, cause),
            Command::Key(rule) => self.set_key_rule(topic, rule, cause),
            Command::SendLimits(limits) => self.set_send_limits(topic, limits, cause),
            Command::Consumers(count) => self.resize(group, *count, command, cause),
            Command::Group { group, consumers } => {
                match self.find_or_create_group(group, topic) {
                    Ok(group) => self.resize(group, *consumers, command, cause),
                    Err(why) => self.had_no_effect(command, why),
                };
            }
            Command::ResetOffsets { group, to } => {
                let topics = match (name, self.setup.find_group(group)) {
                    (None, Some(group)) => self.setup.topics_of(group),
                    _ => vec![topic],
                };
                let names = topics
                    .iter()
                    .map(|topic| self.setup.topics[*topic].name.as_str().into());
                let names = match self.setup.side_topic_of(group) {
                    Some(own) => [own.into()].into(),
                    None => names.collect(),
                };
                self.ask_coordinator(group, GroupOperation::Reset(names, *to), command, cause);
            }
            Command::DeleteGroup { group } if self.is_share_group(group) => {
                self.delete_share_group(group)
                    .unwrap_or_else(|error| self.refused(command, error));
            }
            Command::DeleteGroup { group } => {
                self.ask_coordinator(group, GroupOperation::Delete, command, cause);
            }
            Command::Admin { call, resource, value } => {
                self.admin_call(*call, &resource.0, value, command, cause);
            }
            Command::Stall { consumer, stalled } => {
                self.order_consumer(*consumer, AppCommand::Stall(*stalled), command, cause);
            }
            Command::CrashAfter { consumer, call } => {
                if self
                    .consumer_app(*consumer)
                    .is_some_and(|own| !own.config().application.calls().contains(call))
                {
                    return self.had_no_effect(command, "its application never makes that call");
                }
                self.order_consumer(*consumer, AppCommand::CrashAfter(*call), command, cause);
            }
            Command::Transaction { producer, end } => {
                let found = self.nodes.producers.get(usize::from(*producer).wrapping_sub(1));
                if found.is_none_or(|(producer, _)| producer.transaction().is_none()) {
                    return self.had_no_effect(command, "the producer has no transactional.id");
                }
                let call = match end {
                    None => ProducerCall::Begin,
                    Some(true) => ProducerCall::Commit,
                    Some(false) => ProducerCall::Abort,
                };
                self.send_command(NodeId::Producer(*producer), NodeCommand::Transaction(call), cause);
            }
            Command::TransactionalId { producer, id } => {
                self.set_transactional_id(*producer, id, command, cause);
            }
            Command::RedeployProducers(fields) => {
                self.redeploy_producers(topic, fields, cause)
                    .unwrap_or_else(|why| self.had_no_effect(command, why));
            }
            Command::RedeployConsumers(fields) => {
                self.redeploy_consumers(group, fields, command, cause)
                    .unwrap_or_else(|why| self.had_no_effect(command, why));
            }
            Command::ClientRack(rack) => self.set_client_rack(group, rack, command),
            Command::Slow {
                consumer,
                processing_us,
            } => self.order_consumer(*consumer, AppCommand::Slow(*processing_us), command, cause),
            Command::Seek { consumer, to } => {
                // A consumer of retries reads a topic that has no name in the setup.
                let has_choice = self
                    .consumer_app(*consumer)
                    .is_some_and(|app| app.role() == ConsumerRole::Main);
                let topic = name.filter(|_| has_choice).and(self.trace.statistics.id(topic));
                self.order_consumer(*consumer, AppCommand::Seek(*to, topic), command, cause);
            }
            Command::Send { key, value, partition } => {
                if let Err(why) = self.send_by_hand(topic, key.as_deref(), value, *partition, cause) {
                    self.had_no_effect(command, why);
                }
            }
            Command::Process {
                node: NodeId::System(System::Mirror),
                fault,
            } if self.mirror().is_none() => self.fault_mirror_in_west(*fault, command),
            Command::Process { node, fault } => {
                match self.why_not(*node, *fault) {
                    Some(why) => self.had_no_effect(command, why),
                    None => self.fault(*node, *fault, cause),
                };
            }
            Command::Rack { rack, fault } => self.fault_rack(rack, (*fault).into(), command, cause),
            Command::Leader(fault) => self.fault_leader(*fault, command),
            Command::Recover => self.recover(command),
            Command::LoseAnswer => self.lose_answer(command),
            Command::AddBroker(rack) => self.add_broker(rack.as_deref(), command, cause),
            Command::RemoveBroker(broker) => self.remove_broker(*broker, command, cause),
            Command::ReassignTopic(to) => self.reassign_topics(Some(&topic_name), to, command, cause),
            Command::ReassignAll(to) => self.reassign_topics(None, to, command, cause),
            Command::SlowDisk {
                broker,
                bytes_per_s: None,
            } if self.disk_of(*broker).is_none() => {
                self.had_no_effect(command, "the disk has no limit");
            }
            Command::SlowDisk { broker, bytes_per_s } => self.set_disk(*broker, *bytes_per_s, cause),
            Command::StoreFails(_) | Command::StoreWorks | Command::SlowStore(_)
                if !self.setup.broker.has_remote_store =>
            {
                self.had_no_effect(
                    command,
                    "there is no remote store: see remote.log.storage.system.enable",
                );
            }
            Command::StoreFails(call) => self.remote_store.refuse(*call),
            Command::StoreWorks => self.remote_store.recover(),
            Command::SlowStore(read_us) => self.remote_store.set_read_time(*read_us),
            Command::Cut { from, to, both_ways } => {
                self.cut(*from, *to);
                if *both_ways {
                    self.cut(*to, *from);
                }
            }
            Command::Impair {
                from,
                to,
                delay_us,
                loss_permille,
            } => {
                self.impair(Impairment {
                    from: *from,
                    to: *to,
                    delay_us: *delay_us,
                    loss_permille: *loss_permille,
                });
            }
            Command::ServiceRate(_) | Command::Deploy(_) | Command::CrashBetween => {
                self.order_service(action, cause);
            }
            Command::ServiceWrites(writes) => self.set_service_writes(*writes, command, cause),
            Command::DeployConsumers(schema) => self.deploy_consumers(group, *schema),
            Command::Region { .. } | Command::Failover(_) => self.order_regions(action, cause),
            Command::Roll { is_upgrade } => self.begin_rolling(*is_upgrade, command, cause),
            Command::Restart { node, .. } if self.version_of(*node).is_none() => {
                self.had_no_effect(command, "there is no such broker or controller");
            }
            Command::Restart { node, version } if self.is_alive(*node) && self.version_of(*node) == Some(*version) => {
                self.had_no_effect(command, "it runs with that version already");
            }
            Command::Restart { node, version } => self.restart_with(*node, *version, cause),
            Command::DiskSize(bytes) => self.resize_disks(*bytes),
            Command::FixCredentials => self.fix_credentials(topic, command, cause),
            Command::Migration(step) => self.migrate(*step, command, cause),
            Command::MigrationSwitch { by_send_time } => self.switch_migration_by(*by_send_time, command),
            Command::Heal if self.network.is_sound() => self.had_no_effect(command, "the network has no fault"),
            Command::Heal => self.heal(),
            Command::HoldScript => self.hold_script(),
            Command::Poison(rules) => {
                if self.is_past_all(group, rules) {
                    self.stored_without_effect(
                        command,
                        "the group is past that offset, so the record fails only in a replay",
                    );
                }
                self.adopt_value_of(command);
                self.set_poison(group, rules);
            }
            Command::FailurePercent(_) | Command::Downstream { .. } | Command::SinkDelay(_) | Command::SinkLock(_) => {
                self.adopt_value_of(command);
                self.downstreams[group].config = self.setup.groups[group].downstream.clone();
            }
            Command::Redrive(only) => {
                self.redrive(group, *only, cause)
                    .unwrap_or_else(|why| self.had_no_effect(command, why));
            }
            Command::FallBehind { partition, broker } => {
                let id = self.trace.statistics.id(topic).map(|id| id.partition_at(*partition));
                if let Err(error) = self.fall_behind(id, *broker, cause) {
                    self.refused(command, error);
                }
            }
            Command::CatchUp if !self.has_fallen_behind() => {
                self.had_no_effect(command, "no follower has fallen behind by an action");
            }
            Command::CatchUp => {
                for broker in 1..=self.setup.brokers {
                    self.send_command(NodeId::Broker(broker), NodeCommand::CatchUp, cause);
                }
            }
            Command::DeleteRecords { partition, offset } => {
                let id = self.trace.statistics.id(topic).map(|id| id.partition_at(*partition));
                if let Err(error) = id
                    .ok_or(ErrorCode::UnknownTopicOrPartition)
                    .and_then(|id| self.delete_records(id, *offset, cause))
                {
                    self.refused(command, error);
                }
            }
            Command::AddPartitions(_) => self.had_no_effect(command, "all topics together can have 128 partitions"),
            // These are requests to the active controller. The setup is all that the restart order changes.
            Command::ElectLeaders { .. }
            | Command::Reassign { .. }
            | Command::Unregister(_)
            | Command::EligibleLeaderReplicas(_)
            | Command::Finalize(_)
            | Command::Unclean(_)
            | Command::MinInsyncReplicas(_)
            | Command::Retention(_)
            | Command::CleanupPolicy(_)
            | Command::ClientQuota(..)
            | Command::RestartOrder(_) => {}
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
    fn order_consumer(&mut self, consumer: u8, order: AppCommand, command: &Command, cause: EventId) {
        let node = NodeId::Consumer(consumer);
        if self.consumer(consumer).is_none() || !self.is_alive(node) {
            return self.had_no_effect(command, "no such consumer runs");
        }
        self.send_app_command(node, order, cause);
    }

    /// Limits the throughput of a broker's disk, or lifts the limit with `None`. The limit stays when the broker
    /// restarts.
    fn set_disk(&mut self, broker: BrokerId, bytes_per_s: Option<u64>, cause: EventId) {
        let index = usize::from(broker.0).checked_sub(1);
        if let Some(disk) = index.and_then(|index| self.disks.get_mut(index)) {
            *disk = bytes_per_s;
            self.send_command(broker.into(), NodeCommand::SetDisk(bytes_per_s), cause);
        }
    }

    /// The limit of a broker's disk in bytes per second, if there is one.
    pub(crate) fn disk_of(&self, broker: BrokerId) -> Option<u64> {
        let index = usize::from(broker.0).checked_sub(1)?;
        self.disks.get(index).copied().flatten()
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
        let name = self.key(name);
        self.note(CommandFact::For { name, command: () }, 0)
    }

    /// Returns the id of a text in the dictionary, and adds the text if it is new. `None` if the dictionary is full.
    pub(crate) fn key(&mut self, text: &str) -> Option<KeyId> {
        Arc::make_mut(&mut self.dictionary).key(text)
    }

    /// Converts a command to the form that the trace stores, in which keys and names are dictionary ids.
    fn fact_of(&mut self, command: &Command) -> CommandFact {
        let mut fact = command.fact();
        match (command, &mut fact) {
            (Command::Group { group, consumers }, _) if self.setup.find_group(group) == Some(GroupIndex::FIRST) => {
                return CommandFact::Consumers(*consumers);
            }
            (Command::Group { group: text, .. }, CommandFact::Group { group: id, .. })
            | (Command::ResetOffsets { group: text, .. }, CommandFact::ResetOffsets { group: id, .. })
            | (Command::DeleteGroup { group: text }, CommandFact::DeleteGroup { group: id })
            | (Command::Rack { rack: text, .. }, CommandFact::Rack { rack: id, .. })
            | (Command::Send { key: Some(text), .. }, CommandFact::Send { key: id, .. }) => *id = self.key(text),
            (Command::TransactionalId { id: text, .. }, CommandFact::TransactionalId { id, .. }) => {
                *id = self.key(text);
            }
            (Command::RedeployProducers(fields), CommandFact::RedeployProducers(id))
            | (Command::RedeployConsumers(fields), CommandFact::RedeployConsumers(id)) => {
                let redeployment = Redeployment::from_fields(command.fact().scope(), fields);
                *id = redeployment
                    .ok()
                    .and_then(|redeployment| self.key(&redeployment.label()));
            }
            (Command::ClientRack(text), CommandFact::ClientRack(id)) if !text.is_empty() => *id = self.key(text),
            (Command::Admin { resource, .. }, CommandFact::Admin { resource: id, .. }) => *id = self.key(&resource.0),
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
