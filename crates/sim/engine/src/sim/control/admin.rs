//! Requests of an administrator. Those about groups go through the [client](crate::client::admin). The others reach the
//! active controller at once, and are repeated while there is none.

use crate::base::{ErrorCode, EventId, MetadataOffset, Micros, NodeId, Offset, PartitionId, QuorumEpoch};
use crate::client::admin::{API_TIMEOUT_US, AdminTask, GroupOperation, RETRY_BACKOFF_US};
use crate::node::NodeCommand;
use crate::sim::event_loop::queue::QueuedEvent;
use crate::sim::{Command, Node, World};
use crate::trace::Fact;
use crate::wire::AdminRequest;

/// A request for the controller.
#[derive(Debug, Clone)]
pub(crate) struct ControllerCall {
    request: AdminRequest,
    /// The command that led to the request; `None` for the request of a system.
    command: Option<Command>,
    cause: EventId,
    until_us: Micros,
    /// Where a controller has appended the request, while the caller waits for its commit.
    appended: Option<AppendedRecord>,
}

/// The position of a record in the metadata log.
#[derive(Debug, Clone, Copy)]
struct AppendedRecord {
    epoch: QuorumEpoch,
    offset: usize,
}

impl World {
    /// Makes the admin client send a request about a group to the group's coordinator.
    pub(crate) fn ask_coordinator(&mut self, group: &str, work: GroupOperation, command: &Command, cause: EventId) {
        let call = AdminTask {
            group: group.into(),
            work,
            command: command.clone(),
            cause,
        };
        self.visit(NodeId::User, cause, |node, _, ctx| {
            if let Node::Admin(admin) = node {
                admin.call(call, ctx);
            }
        });
    }

    #[cold]
    pub(crate) fn collect_refusals(&mut self) {
        for (command, error) in std::mem::take(&mut self.nodes.admin.0.refused) {
            self.refused(&command, error);
        }
    }

    /// Sends a request to the active controller on behalf of `command`; `cause` is the event of the command.
    pub(crate) fn ask_controller(&mut self, request: AdminRequest, command: &Command, cause: EventId) {
        self.administer(ControllerCall {
            request,
            command: Some(command.clone()),
            cause,
            until_us: self.now + API_TIMEOUT_US,
            appended: None,
        });
    }

    /// Sends the active controller a request that prepares the cluster for a new client, without a command behind it.
    /// It is repeated if a change of the controller loses it.
    pub(crate) fn ask_controller_for_client(&mut self, request: AdminRequest, cause: EventId) {
        self.administer(ControllerCall {
            request,
            command: None,
            cause,
            until_us: self.now + API_TIMEOUT_US,
            appended: None,
        });
    }

    /// Queues the admin requests that a system has just made. They are not retried, because the system itself checks
    /// again.
    #[inline(never)]
    pub(crate) fn queue_admin_requests(&mut self) {
        for (request, cause) in self.outbox.admin.drain(..) {
            let call = ControllerCall {
                request,
                command: None,
                cause,
                until_us: self.now,
                appended: None,
            };
            self.queue.push(self.now, QueuedEvent::Admin(Box::new(call)));
        }
    }

    /// Delivers an admin request to a running node without the network. Returns the error if the node refuses it.
    pub(crate) fn ask_at_once(&mut self, node: NodeId, request: NodeCommand, cause: EventId) -> Result<(), ErrorCode> {
        let before = self.trace.count();
        self.send_command(node, request, cause);
        let refusal = self.trace.since(before).find_map(|event| match event.fact {
            Fact::AdminRefused { error } => Some(error),
            _ => None,
        });
        match refusal {
            Some(error) => Err(error),
            None => Ok(()),
        }
    }

    /// Asks the leader of a partition to move its log start offset. `cause` is the event of the command, or 0.
    ///
    /// # Errors
    /// `LEADER_NOT_AVAILABLE`, `OFFSET_OUT_OF_RANGE` above the high watermark, and `POLICY_VIOLATION` for a topic that
    /// is only compacted.
    pub fn delete_records(&mut self, partition: PartitionId, before: Offset, cause: EventId) -> Result<(), ErrorCode> {
        let leader = self.running_leader(partition)?;
        self.ask_at_once(leader, NodeCommand::DeleteRecords(partition, before), cause)
    }

    /// Makes a follower stop replicating a partition. `partition` is `None` if its topic does not exist. Fails if the
    /// partition has no running leader, or if `follower` is not a running follower of it.
    pub(crate) fn fall_behind(
        &mut self,
        partition: Option<PartitionId>,
        follower: crate::base::BrokerId,
        cause: EventId,
    ) -> Result<(), ErrorCode> {
        let known = partition.and_then(|id| Some((id, self.image().partitions.get(&id)?)));
        let (partition, state) = known.ok_or(ErrorCode::UnknownTopicOrPartition)?;
        let leader = self.running_leader(partition)?;
        let node = NodeId::from(follower);
        if leader == node || !state.replicas.contains(&follower) || !self.is_running(node) {
            return Err(ErrorCode::InvalidReplicaAssignment);
        }
        // The follower stops fetching, and the leader shrinks the ISR without waiting for the lag time.
        for node in [node, leader] {
            self.send_command(node, NodeCommand::FallBehind(partition, follower), cause);
        }
        Ok(())
    }

    pub(crate) fn has_fallen_behind(&self) -> bool {
        self.nodes.brokers.iter().any(|(broker, _)| broker.is_behind())
    }

    pub(crate) fn running_leader(&self, partition: PartitionId) -> Result<NodeId, ErrorCode> {
        let leader = self.image().leader(partition).map(NodeId::from);
        leader
            .filter(|leader| self.is_running(*leader))
            .ok_or(ErrorCode::LeaderNotAvailable)
    }

    /// Checks whether the record that a controller has `appended` for the call is committed. If not, queues the call
    /// again until its deadline: to keep waiting, or to be sent again if the current leader's log lacks the record.
    fn await_commit(&mut self, mut call: ControllerCall, appended: AppendedRecord) {
        call.appended = Some(appended);
        if let Some(leader) = self.quorum_leader() {
            // The same epoch at the same offset means the same record. If it is gone, the request is sent again.
            let has_record = leader
                .metadata_log()
                .get(appended.offset)
                .is_some_and(|entry| entry.epoch == appended.epoch);
            if !has_record {
                call.appended = None;
            } else if leader.high_watermark() > appended.offset as MetadataOffset {
                return;
            }
        }
        if self.now < call.until_us {
            self.queue
                .push(self.now + RETRY_BACKOFF_US, QueuedEvent::Admin(Box::new(call)));
        }
    }

    /// Sends the request to the active controller, or schedules a retry if there is none. A call that a controller has
    /// appended already only waits for its commit.
    pub(crate) fn administer(&mut self, call: ControllerCall) {
        if let Some(appended) = call.appended {
            self.await_commit(call, appended);
        } else if let Some(command @ Command::RemoveBroker(broker)) = &call.command
            && self.is_alive((*broker).into())
        {
            self.had_no_effect(command, "it was started again before a controller could unregister it");
        } else if let Some(controller) = self.active_controller() {
            if let AdminRequest::DeleteTopic(name) = &call.request
                && let Some(topic) = self.setup.find_topic(name)
            {
                self.keep_losses(topic);
            }
            let request = NodeCommand::Admin(call.request.clone());
            let result = self.ask_at_once(NodeId::Controller(controller), request, call.cause);
            // A call without a command comes from a system, and there is no user to report its result to.
            match (result, &call.command, &call.request) {
                (Ok(()), Some(command), request) => self.accepted(request, command, call.cause),
                (Ok(()), None, AdminRequest::CreateTopic(topic)) => self.adopt_topic(topic, call.cause),
                // A failover can lose the record before it is committed, so watch it in order to send it again.
                (Ok(()), None, _) if self.now < call.until_us => {
                    // The request's record is the last one that the controller has appended.
                    let log = self.authority().metadata_log();
                    if let Some(last) = log.last() {
                        let appended = AppendedRecord {
                            epoch: last.epoch,
                            offset: log.len() - 1,
                        };
                        self.await_commit(call, appended);
                    }
                }
                (Err(error), Some(command), _) => self.refused(command, error),
                (_, None, _) => {}
            }
        } else if self.now < call.until_us {
            self.queue
                .push(self.now + RETRY_BACKOFF_US, QueuedEvent::Admin(Box::new(call)));
        } else if let Some(command) = &call.command {
            let error = ErrorCode::RequestTimedOut;
            self.trace
                .record(self.now, NodeId::User, call.cause, Fact::AdminRefused { error });
            self.refused(command, error);
        }
    }
}
