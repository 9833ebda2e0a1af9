//! AlterPartition: leaders propose an ISR, and the controller decides (KIP-497,
//! `ReplicationControlManager.alterPartition`).

use super::Controller;
use super::partition_change::{Leadership, PartitionChange};
use crate::base::{BrokerEpoch, BrokerId, ErrorCode, PartitionId};
use crate::node::{Bug, Ctx, ReplyTo};
use crate::trace::Fact;
use crate::wire::{
    AlterPartition, AlterPartitionRequest, AlterPartitionResponse, AlteredPartition, LeaderRecovery, PartitionState,
    ResponseBody,
};

impl Controller {
    /// Handles AlterPartition: accepts or rejects the proposed ISR of each partition.
    pub(super) fn alter_partition(&mut self, to: ReplyTo, request: &AlterPartitionRequest, ctx: &mut Ctx) {
        let error = self.check_broker_epoch(request.broker, request.broker_epoch);
        let mut partitions = Vec::new();
        if error == ErrorCode::None {
            for proposal in &request.partitions {
                partitions.push(self.alter_one(request.broker, proposal, ctx));
            }
        }
        let response = AlterPartitionResponse { error, partitions };
        self.answer_when_committed(to, ResponseBody::AlterPartition(response), ctx);
    }

    /// Applies the ISR that the leader `sender` proposes for one partition, if it is valid. Returns the partition's
    /// entry of the AlterPartition response, with its state afterwards.
    fn alter_one(&mut self, sender: BrokerId, proposal: &AlterPartition, ctx: &mut Ctx) -> AlteredPartition {
        let partition = proposal.partition;
        let mut error = self.check_proposal(sender, proposal, ctx);
        if error == ErrorCode::None
            && let Some(before) = self.image.partitions.get(&partition)
        {
            let rules = self.election_rules(partition.topic, ctx);
            let isr = proposal.new_isr.iter().map(|(broker, _)| *broker).collect();
            let change = PartitionChange::new(before, rules).with_isr(isr, proposal.recovery);
            if let Some(changed) = change.build(|broker| self.is_active_broker(broker)) {
                // Completing a reassignment may move the leadership away from the leader that proposed the ISR. The
                // change is applied, and the leader still gets an error.
                if matches!(changed.leadership, Leadership::Elected(leader, _) if leader != sender)
                    || changed.leadership == Leadership::Lost
                {
                    error = ErrorCode::NewLeaderElected;
                }
                self.commit_change(partition, changed, ctx);
            }
        } else {
            ctx.record(Fact::AlterPartitionRefused { partition, error });
        }
        self.altered(partition, error)
    }

    /// Validates a proposed ISR with the checks of `validateAlterPartitionData`, in the same order.
    fn check_proposal(&self, sender: BrokerId, proposal: &AlterPartition, ctx: &Ctx) -> ErrorCode {
        let Some(state) = self.image.partitions.get(&proposal.partition) else {
            return ErrorCode::UnknownTopicOrPartition;
        };
        // The leader has newer metadata than this controller, which is therefore probably no longer active.
        if proposal.leader_epoch > state.leader_epoch || proposal.partition_epoch > state.partition_epoch {
            return ErrorCode::NotController;
        }
        if proposal.leader_epoch < state.leader_epoch {
            return ErrorCode::FencedLeaderEpoch;
        }
        if state.leader != Some(sender) {
            return ErrorCode::InvalidRequest;
        }
        if proposal.partition_epoch < state.partition_epoch && !ctx.has_bug(Bug::NoPartitionEpochCheck) {
            return ErrorCode::InvalidUpdateVersion;
        }
        if !is_valid_isr(state, sender, proposal) || !is_valid_recovery(state, proposal) {
            return ErrorCode::InvalidRequest;
        }
        let mut members = proposal.new_isr.iter();
        // Each member must be an active broker, in the broker epoch that the leader has seen.
        if members.all(|(broker, epoch)| self.may_be_in_sync(*broker, *epoch)) {
            ErrorCode::None
        } else {
            ErrorCode::IneligibleReplica
        }
    }

    /// Whether the broker is active and still has the epoch that the leader saw (KIP-841,
    /// KIP-903; `ineligibleReplicasForIsr`).
    fn may_be_in_sync(&self, broker: BrokerId, seen: Option<BrokerEpoch>) -> bool {
        let state = self.image.brokers.get(&broker);
        state.is_some_and(|state| state.is_active() && seen.is_none_or(|epoch| epoch == state.epoch))
    }

    fn altered(&self, partition: PartitionId, error: ErrorCode) -> AlteredPartition {
        let state = self.image.partitions.get(&partition);
        AlteredPartition {
            partition,
            error,
            leader: state.and_then(|state| state.leader),
            leader_epoch: state.map_or(0, |state| state.leader_epoch),
            isr: state.map_or(Vec::new(), |state| state.isr.to_vec()),
            recovery: state.map_or(LeaderRecovery::Recovered, |state| state.recovery),
            partition_epoch: state.map_or(0, |state| state.partition_epoch),
        }
    }
}

/// Whether the proposed ISR contains the leader, only replicas of the partition, and no duplicates.
fn is_valid_isr(state: &PartitionState, leader: BrokerId, proposal: &AlterPartition) -> bool {
    let isr = &proposal.new_isr;
    let once = |broker: &BrokerId| isr.iter().filter(|(other, _)| other == broker).count() == 1;
    let mut members = isr.iter().map(|(broker, _)| broker);
    members.all(|broker| state.replicas.contains(broker) && once(broker)) && isr.iter().any(|(b, _)| *b == leader)
}

/// Whether the proposed leader recovery state is valid: a recovering leader must be alone in the ISR, and a recovered
/// one cannot return to recovering (KIP-704).
fn is_valid_recovery(state: &PartitionState, proposal: &AlterPartition) -> bool {
    match (state.recovery, proposal.recovery) {
        (LeaderRecovery::Recovered, LeaderRecovery::Recovering) => false,
        (LeaderRecovery::Recovering, LeaderRecovery::Recovering) => proposal.new_isr.len() <= 1,
        (_, LeaderRecovery::Recovered) => true,
    }
}
