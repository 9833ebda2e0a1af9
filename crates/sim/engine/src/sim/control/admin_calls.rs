//! Carries out the calls of Kafka's tools. The `console` crate has the tools themselves.

use crate::base::{BrokerId, ErrorCode, EventId, NodeId, Offset, PartitionId};
use crate::client::admin::GroupOperation;
use crate::command::{AdminCall, Fields};
use crate::node::NodeCommand;
use crate::setup::checked_fields;
use crate::sim::event_loop::queue::QueuedEvent;
use crate::sim::{Command, World};
use crate::wire::{AdminRequest, ConfigEntry};

impl World {
    /// Executes an admin call of one of Kafka's tools. `command` is the whole action, and `cause` its event.
    pub(crate) fn admin_call(
        &mut self,
        call: AdminCall,
        name: &str,
        fields: &Fields,
        command: &Command,
        cause: EventId,
    ) {
        let Ok(fields) = &checked_fields(call, fields) else {
            return self.refused(command, ErrorCode::InvalidRequest);
        };
        // Each arm gives the request for the controller, or `None` if it has carried out the call in another way. What
        // `name` means depends on the call: a topic, a group, a partition, or the kind of election.
        let request = match call {
            AdminCall::CreateTopic => self.new_topic(name, fields).map(Some),
            AdminCall::DeleteTopic => Ok(Some(AdminRequest::DeleteTopic(name.into()))),
            AdminCall::CreatePartitions => self.more_partitions(name, fields).map(Some),
            AdminCall::ElectLeaders => self.partitions_in(fields).map(|listed| {
                let partitions = listed.into_iter().map(|(partition, _)| partition).collect();
                let unclean = name == "unclean";
                Some(AdminRequest::ElectSomeLeaders { partitions, unclean })
            }),
            AdminCall::MovePartition => self.move_partition(name, fields).map(Some),
            AdminCall::AlterConfigs => Ok(Some(AdminRequest::AlterDynamicConfigs(fields.config_entries(name)))),
            AdminCall::CreateAcl | AdminCall::DeleteAcl => {
                let acl = fields.acl(name).map_err(|_| ErrorCode::InvalidRequest);
                acl.map(|acl| self.acl_request(acl, call == AdminCall::CreateAcl, command))
            }
            AdminCall::UpdateFeatures => self.features_in(name, fields).map(Some),
            AdminCall::FindCoordinator | AdminCall::CommitOffsets | AdminCall::DeleteOffsets => {
                self.partitions_in(fields).and_then(|offsets| {
                    let work = match call {
                        AdminCall::FindCoordinator => GroupOperation::Find,
                        AdminCall::DeleteOffsets => {
                            GroupOperation::DeleteOffsets(offsets.iter().map(|(id, _)| *id).collect())
                        }
                        _ => {
                            // A commit needs an offset for each partition.
                            let given: Option<_> = offsets.iter().map(|(id, at)| Some((*id, (*at)?))).collect();
                            GroupOperation::Commit(given.ok_or(ErrorCode::InvalidRequest)?)
                        }
                    };
                    // Add the group's name to the dictionary, because the coordinator's events refer to it.
                    self.intern_key(name);
                    self.ask_coordinator(name, work, command, cause);
                    Ok(None)
                })
            }
            AdminCall::AlterShareOffsets => self
                .partitions_in(fields)
                .and_then(|offsets| self.alter_share_offsets(name, &offsets))
                .map(|()| None),
            AdminCall::AbortTransaction => self.partition_named(name).and_then(|partition| {
                let from = fields.number("start.offset").ok_or(ErrorCode::InvalidRequest)?;
                let leader = self.running_leader(partition)?;
                self.ask_at_once(leader, NodeCommand::AbortTransaction(partition, Offset(from)), cause)?;
                Ok(None)
            }),
            AdminCall::FenceProducer => self.fence_producer(name, cause).map(|()| None),
            AdminCall::OpenProducer => self.open_console_producer(name, fields, cause).map(|()| None),
            AdminCall::Produce => self.produce_lines(name, fields, cause).map(|()| None),
            AdminCall::CloseProducer => self.close_console_producer().map(|()| None),
            AdminCall::OpenConsumer => self.open_console_consumer(name, fields, cause).map(|()| None),
            AdminCall::PerfTest => self.start_perf_test(name, fields, cause).map(|()| None),
            AdminCall::DeleteRecords => self.partition_named(name).and_then(|partition| {
                let before = fields.number("offset").ok_or(ErrorCode::OffsetOutOfRange)?;
                self.delete_records(partition, Offset(before), cause).map(|()| None)
            }),
        };
        match request {
            Ok(Some(request)) => self.ask_controller(request, command, cause),
            Ok(None) => {}
            Err(error) => self.refused(command, error),
        }
    }

    /// Follows up on a request that the controller has accepted.
    /// The `adopt_` calls bring the setup up to date with the change.
    pub(crate) fn accepted(&mut self, request: &AdminRequest, command: &Command, cause: EventId) {
        match (request, command) {
            (AdminRequest::CreateTopic(topic), Command::Admin { value, .. }) => {
                self.adopt_topic(topic, cause);
                // The command's other configs are set by a second request, now that the topic exists.
                let configs = super::created_topics::configs_in(&topic.name, value);
                if !configs.is_empty() {
                    self.ask_controller(AdminRequest::AlterDynamicConfigs(configs), command, cause);
                }
            }
            (AdminRequest::DeleteTopic(name), _) => self.retire_topic(name, cause),
            (AdminRequest::AlterDynamicConfigs(entries), _) => {
                self.note_configs_without_effect(entries, command);
                self.note_quotas_without_client(entries, command);
                for entry in entries {
                    self.adopt_config(entry);
                    // A config of a share group or a default quota needs another request to take effect.
                    if let Some(request) = self.effect_of(entry) {
                        self.ask_controller(request, command, cause);
                    }
                }
            }
            _ => self.adopt_value_of(command),
        }
    }

    /// Returns the follow-up request that an altered config of a share group or a default quota needs.
    fn effect_of(&self, entry: &ConfigEntry) -> Option<AdminRequest> {
        match entry.resource.split_once('/')? {
            ("groups", group) => Some(self.setup.broker.sharing.request_for(group, self.image())),
            ("clients", "") => entry.default_quota(),
            _ => None,
        }
    }

    /// Whether an admin call is still in flight.
    #[must_use]
    pub fn is_admin_busy(&self) -> bool {
        self.nodes.admin.0.is_busy() || self.queue.any(|due| matches!(due, QueuedEvent::Admin(_)))
    }

    fn move_partition(&self, name: &str, fields: &Fields) -> Result<AdminRequest, ErrorCode> {
        let partition = self.partition_named(name)?;
        let Some(replicas) = self.assignment(fields)?.pop() else {
            return Ok(AdminRequest::CancelReassignment(partition));
        };
        Ok(AdminRequest::Reassign {
            topic: name.rsplit_once('-').unwrap_or_default().0.into(),
            partition: partition.index,
            replicas,
        })
    }

    /// Parses the field `replicas`, such as `1.2.3/2.3.1`, into the brokers of each partition. Fails with
    /// `INVALID_REPLICA_ASSIGNMENT` for an unknown broker id.
    pub(crate) fn assignment(&self, fields: &Fields) -> Result<Vec<Vec<BrokerId>>, ErrorCode> {
        let broker = |id: &str| {
            let found = id
                .parse()
                .ok()
                .map(|id| self.setup.broker_ids.find(id, self.setup.brokers));
            found.and_then(Result::ok).ok_or(ErrorCode::InvalidReplicaAssignment)
        };
        let lists = fields.get("replicas").unwrap_or_default().split_terminator('/');
        lists.map(|list| list.split('.').map(broker).collect()).collect()
    }

    /// The partition with a name such as `orders-0`.
    fn partition_named(&self, name: &str) -> Result<PartitionId, ErrorCode> {
        let found = name.rsplit_once('-').and_then(|(topic, index)| {
            let (topic, state) = self.image().topic(topic)?;
            Some(topic.partition_at(index.parse().ok().filter(|index| *index < state.partitions)?))
        });
        found.ok_or(ErrorCode::UnknownTopicOrPartition)
    }

    /// Parses fields such as `orders-0=17,orders-1` into partitions, each with an optional offset.
    fn partitions_in(&self, fields: &Fields) -> Result<Vec<(PartitionId, Option<Offset>)>, ErrorCode> {
        let offset = |text: &str| {
            text.parse::<i64>()
                .ok()
                .and_then(|offset| offset.try_into().ok().map(Offset))
        };
        let mut partitions = Vec::new();
        for (name, value) in fields.iter() {
            let at = value.map(|text| offset(text).ok_or(ErrorCode::InvalidRequest));
            partitions.push((self.partition_named(name)?, at.transpose()?));
        }
        Ok(partitions)
    }

    /// The active controller, which answers DescribeQuorum.
    #[must_use]
    pub fn quorum_leader(&self) -> Option<&crate::server::controller::Controller> {
        let active = self.active_controller()?;
        self.controllers().find(|controller| controller.number() == active)
    }

    /// Returns a broker, or `None` if its process is not running.
    #[must_use]
    pub fn running_broker(&self, id: BrokerId) -> Option<&crate::server::broker::Broker> {
        if !self.is_running(NodeId::from(id)) {
            return None;
        }
        self.broker(id)
    }
}
