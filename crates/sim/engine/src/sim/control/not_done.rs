//! Commands without a result: refused requests of administrators, and actions that had no effect.

use crate::base::{ErrorCode, Micros, NodeId};
use crate::command::{AdminCall, ProcessFault};
use crate::sim::{Command, ProcessState, World};
use std::borrow::Cow;

/// A command that was refused or had no effect.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub struct FailedCommand {
    /// Time of the refusal, or of the action without effect.
    pub at_us: Micros,
    pub command: Command,
    /// Kafka's error; `None` for an action that had no effect.
    pub error: Option<ErrorCode>,
    /// The reason, in a few words.
    pub why: Cow<'static, str>,
    /// Whether the action has changed the cluster all the same, such as a config that is stored but not simulated.
    pub is_stored: bool,
}

/// The log of commands that were refused or had no effect: the first entries, the last one, and the total counts.
#[derive(Debug, Clone, Default)]
pub(crate) struct FailedCommandLog {
    first: Vec<FailedCommand>,
    last: Option<FailedCommand>,
    refused: u64,
    without_effect: u64,
}

impl World {
    /// The maximum number of refused or ineffective commands that are kept. Later ones are only counted.
    pub(crate) const MAX_NOT_DONE: usize = 1_000;

    /// The first [`World::MAX_NOT_DONE`] commands that were refused or had no effect, in order of time.
    #[must_use]
    pub fn not_done(&self) -> &[FailedCommand] {
        &self.not_done.first
    }

    /// The most recent command that was refused or had no effect.
    #[must_use]
    pub fn last_not_done(&self) -> Option<&FailedCommand> {
        self.not_done.last.as_ref()
    }

    /// Number of refused requests of administrators.
    #[must_use]
    pub fn refused_requests(&self) -> u64 {
        self.not_done.refused
    }

    /// Number of actions that had no effect.
    #[must_use]
    pub fn actions_without_effect(&self) -> u64 {
        self.not_done.without_effect
    }

    /// Records that a request of an administrator was refused.
    pub(crate) fn refused(&mut self, command: &Command, error: ErrorCode) {
        self.not_done.refused += 1;
        self.note_not_done(FailedCommand {
            error: Some(error),
            ..self.failed(command, why_refused(command, error).into())
        });
    }

    /// Records that an action had no effect.
    pub(crate) fn had_no_effect(&mut self, command: &Command, why: impl Into<Cow<'static, str>>) {
        self.not_done.without_effect += 1;
        self.note_not_done(self.failed(command, why.into()));
    }

    /// Records that an action has stored something that has no effect, or none yet.
    pub(crate) fn stored_without_effect(&mut self, command: &Command, why: &'static str) {
        self.not_done.without_effect += 1;
        self.note_not_done(FailedCommand {
            is_stored: true,
            ..self.failed(command, why.into())
        });
    }

    /// Takes back the first action that was reported as without effect for this reason, because it has had one after all.
    pub(crate) fn retract_without_effect(&mut self, why: &str) {
        if let Some(index) = self.not_done.first.iter().position(|failed| failed.why == why) {
            self.not_done.first.remove(index);
            self.not_done.without_effect -= 1;
        }
    }

    fn failed(&self, command: &Command, why: Cow<'static, str>) -> FailedCommand {
        FailedCommand {
            at_us: self.now,
            command: command.clone(),
            error: None,
            why,
            is_stored: false,
        }
    }

    fn note_not_done(&mut self, failed: FailedCommand) {
        let entry = self.not_done.last.insert(failed);
        if self.not_done.first.len() < Self::MAX_NOT_DONE {
            self.not_done.first.push(entry.clone());
        }
    }

    /// Why a fault cannot be applied to a node's process now; `None` if it can.
    pub(crate) fn why_not(&self, node: NodeId, fault: ProcessFault) -> Option<&'static str> {
        // Pulsar has no process here, so no state can rule a fault out.
        if node == NodeId::System(crate::base::System::Pulsar) {
            return None;
        }
        let Some(process) = self.processes.of(node) else {
            return Some("there is no such process");
        };
        if let Some(topic) = self.topic_of(node)
            && matches!(node, NodeId::Producer(_))
            && self.now < self.setup.topics[topic].producers_start_us
        {
            return Some("the producers have not started yet");
        }
        let is_up = process.is_up();
        let is_paused = process.state == ProcessState::Paused;
        match fault {
            ProcessFault::Start if self.is_being_redeployed(node) => {
                Some("it starts when all old consumers have stopped")
            }
            ProcessFault::Start if self.is_removed_side_consumer(node) => Some("a redeployment has removed it"),
            ProcessFault::Start if process.pending_start.is_some() => Some("it starts when it has stopped"),
            // A consumer that is closing accepts a start, and carries it out once it has stopped.
            ProcessFault::Start if is_up && !process.is_closing_consumer() => Some("it runs already"),
            ProcessFault::Resume if !is_paused => Some("it is not paused"),
            ProcessFault::LoseDisk if process.state == ProcessState::DiskLost => Some("its disk is lost already"),
            ProcessFault::PowerCut if process.state == ProcessState::PoweredOff => Some("it has no power already"),
            ProcessFault::PowerCut | ProcessFault::LoseDisk if process.state == ProcessState::Removed => {
                Some("it is removed from the cluster")
            }
            ProcessFault::Crash | ProcessFault::Stop | ProcessFault::Pause if !is_up => Some("it does not run"),
            ProcessFault::Pause if is_paused => Some("it is paused already"),
            // A second stop has an effect only if it cancels a pending start.
            ProcessFault::Stop if process.state == ProcessState::ShuttingDown && process.pending_start.is_none() => {
                Some("it is about to stop already")
            }
            _ => None,
        }
    }
}

/// Explains the error of a request.
fn why_refused(command: &Command, error: ErrorCode) -> &'static str {
    use ErrorCode as E;
    match (error, command.split().1) {
        (E::RequestTimedOut, Command::ResetOffsets { .. } | Command::DeleteGroup { .. }) => {
            "the coordinator or a leader did not answer for 60 s"
        }
        (E::RequestTimedOut, _) => "there was no active controller for 60 s",
        (E::ElectionNotNeeded, Command::ElectLeaders { unclean: true }) => "every partition has a leader",
        (E::ElectionNotNeeded, _) => "every partition is led by its preferred leader",
        (E::PreferredLeaderNotAvailable, _) => "no preferred leader is alive and in sync",
        (E::EligibleLeadersNotAvailable, _) => "no replica of a partition without a leader is alive",
        (E::InvalidPartitions, _) => "the topic has as many partitions already: they can only become more",
        (E::InvalidReplicationFactor, _) => "there are fewer brokers than replicas",
        (E::InvalidReplicaAssignment, Command::FallBehind { .. }) => {
            "that broker is no running follower of the partition"
        }
        (E::InvalidReplicaAssignment, Command::ReassignTopic(_) | Command::ReassignAll(_)) => {
            "a broker in the list is fenced, or not registered"
        }
        (E::InvalidReplicaAssignment, _) => "a broker in the list is not registered, or stands there twice",
        (E::PolicyViolation, Command::Admin { .. }) => {
            "the topics in the picture can have 128 partitions, a cluster 600, and a run 255 consumers"
        }
        (E::InvalidConfig, Command::Admin { .. }) => "a config is unknown, or Kafka does not accept its value",
        (
            E::InvalidRequest,
            Command::Admin {
                call: AdminCall::AlterConfigs | AdminCall::CreateTopic,
                ..
            },
        ) => "Kafka does not accept a name or a value in it",
        (E::InvalidUpdateVersion, Command::Finalize(_)) => {
            "a controller or a registered broker has an older version, or a later one is finalized"
        }
        (E::InvalidUpdateVersion, _) => "a node does not know the level, or the cluster cannot go there",
        (E::TopicAlreadyExists, _) => "the topic exists already",
        (E::UnknownTopicOrPartition, Command::Admin { .. }) => "there is no such topic or partition",
        (E::UnknownTopicOrPartition, Command::Reassign { .. } | Command::FallBehind { .. }) => {
            "there is no such partition"
        }
        (E::UnknownTopicOrPartition, _) => "the topic does not exist yet",
        (E::LeaderNotAvailable, _) => "a partition has no leader",
        (E::GroupIdNotFound, _) => "there is no such group",
        (E::NonEmptyGroup, _) => "the group has members",
        // A coordinator returns these errors when a non-member commits offsets for a group that has members.
        (E::UnknownMemberId | E::IllegalGeneration | E::StaleMemberEpoch | E::RebalanceInProgress, _) => {
            "the group has members: stop them first"
        }
        _ => "Kafka does not take it",
    }
}
