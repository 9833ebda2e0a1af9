//! A leader's ISR proposals to the controller (`DefaultAlterPartitionManager`). Each broker has one request in flight,
//! which carries one proposal per partition.

use super::Broker;
use super::isr::{IsrProposal, ProposalOutcome};
use crate::base::{BrokerSet, ErrorCode, EventId, Micros, PartitionId, ShortMap};
use crate::node::{Alarm, BrokerTimer, Ctx};
use crate::trace::Fact;
use crate::wire::{AlterPartitionRequest, AlterPartitionResponse, RequestBody};

/// The backoff before ISR proposals are sent again after an error.
const RETRY_AFTER_US: Micros = 50_000;

/// The ISR proposals that await a response from the controller, at most one per partition.
#[derive(Debug, Clone, Default)]
pub(super) struct Proposals {
    waiting: ShortMap<PartitionId, Proposed>,
    /// The partitions of the request in flight.
    in_flight: Option<Vec<PartitionId>>,
    alarm: Alarm,
}

#[derive(Debug, Clone)]
struct Proposed {
    proposal: IsrProposal,
    cause: EventId,
}

impl Proposals {
    pub(super) fn has(&self, partition: PartitionId) -> bool {
        self.waiting.contains_key(&partition)
    }
}

impl Broker {
    /// Runs every `replica.lag.time.max.ms` / 2 and proposes to drop followers that have fallen behind
    /// (`ReplicaManager.maybeShrinkIsr`).
    pub(super) fn on_isr_check(&mut self, ctx: &mut Ctx) {
        if !self.isr_check.rang(ctx.now()) {
            return;
        }
        self.arm_isr_check(ctx);
        let cause = ctx.cause();
        let partitions: Vec<PartitionId> = self.replicas.iter().map(|(partition, _)| partition).collect();
        for partition in partitions {
            let context = replica_context!(self, partition, ctx);
            let Some(replica) = self.replicas.get_mut(partition) else {
                continue;
            };
            if let Some(proposal) = replica.shrink_isr(&context) {
                // Use the lagging follower's last fetch as the cause, because the ISR shrinks for lack of a later one.
                ctx.set_cause(replica.last_heard_of_lagging(&proposal).unwrap_or(cause));
                self.propose_isr(partition, proposal, ctx);
                ctx.set_cause(cause);
            }
        }
    }

    pub(super) fn arm_isr_check(&mut self, ctx: &mut Ctx) {
        let at = ctx.now() + self.config.replica_lag_time_max_us / 2;
        self.isr_check.arm(at, BrokerTimer::IsrCheck, ctx);
    }

    /// Proposes an ISR change to the controller. Withdraws it instead if an earlier one for the partition still awaits
    /// a response.
    pub(super) fn propose_isr(&mut self, partition: PartitionId, proposal: IsrProposal, ctx: &mut Ctx) {
        debug_assert!(proposal.from != proposal.to(), "a proposal changes the ISR");
        if self.proposals.waiting.contains_key(&partition) {
            if let Some(replica) = self.replicas.get_mut(partition) {
                replica.withdraw(&proposal);
            }
            return;
        }
        let cause = ctx.record(Fact::IsrProposed {
            partition,
            from: proposal.from,
            to: proposal.to(),
        });
        self.proposals.waiting.insert(partition, Proposed { proposal, cause });
        self.send_proposals(ctx);
    }

    /// Sends all waiting ISR proposals in one AlterPartition request, unless one is in flight already.
    fn send_proposals(&mut self, ctx: &mut Ctx) {
        if self.proposals.in_flight.is_some() || self.proposals.waiting.is_empty() {
            return;
        }
        let waiting = &self.proposals.waiting;
        // In the trace, the oldest proposal is the cause of the request.
        let oldest_proposal = waiting.values().map(|proposed| proposed.cause).min().unwrap_or(0);
        let request = AlterPartitionRequest {
            broker: self.id,
            // A broker has no epoch while it registers again. The controller then refuses, and the request is retried.
            broker_epoch: self.controller.broker_epoch().unwrap_or(0),
            partitions: waiting
                .iter()
                .map(|(partition, proposed)| proposed.proposal.request(*partition))
                .collect(),
        };
        self.proposals.in_flight = Some(waiting.keys().copied().collect());
        let cause = ctx.cause();
        ctx.set_cause(oldest_proposal);
        self.ask_controller(RequestBody::AlterPartition(request), ctx);
        ctx.set_cause(cause);
    }

    pub(super) fn on_proposals_timer(&mut self, ctx: &mut Ctx) {
        if self.proposals.alarm.rang(ctx.now()) {
            self.send_proposals(ctx);
        }
    }

    /// Applies the controller's answer to each ISR proposal of the request. Then sends the proposals that still wait,
    /// after a backoff if any has to be retried.
    #[inline(never)]
    pub(super) fn on_alter_partition(&mut self, response: &AlterPartitionResponse, ctx: &mut Ctx) {
        let Some(sent) = self.proposals.in_flight.take() else {
            return;
        };

        let mut needs_retry = response.error != ErrorCode::None;
        for partition in sent {
            let answer = if response.error == ErrorCode::None {
                response.partitions.iter().find(|answer| answer.partition == partition)
            } else {
                None
            };
            let Some(answer) = answer else {
                needs_retry = true; // The proposal stays in the queue and is sent again.
                continue;
            };

            let Some(Proposed { proposal, cause }) = self.proposals.waiting.remove(&partition) else {
                continue;
            };
            let Some(replica) = self.replicas.get_mut(partition) else {
                continue;
            };
            match replica.on_altered(&proposal, answer) {
                ProposalOutcome::Committed => self.on_isr_committed(partition, ctx),
                ProposalOutcome::Unchanged => {}
                ProposalOutcome::Retry => {
                    self.proposals.waiting.insert(partition, Proposed { proposal, cause });
                    needs_retry = true;
                }
            }
        }

        if needs_retry {
            let at = ctx.now() + RETRY_AFTER_US;
            self.proposals.alarm.arm(at, BrokerTimer::AlterPartition, ctx);
        } else {
            self.send_proposals(ctx);
        }
    }

    /// Records an ISR change that the controller has committed, and advances the high watermark if the new ISR allows
    /// it.
    fn on_isr_committed(&mut self, partition: PartitionId, ctx: &mut Ctx) {
        let cause = ctx.cause();
        let isr: BrokerSet = self
            .replicas
            .get(partition)
            .and_then(|replica| replica.isr())
            .into_iter()
            .flatten()
            .copied()
            .collect();
        ctx.record_as_cause(Fact::IsrUpdated { partition, isr });
        self.advance_high_watermark(partition, ctx);
        ctx.set_cause(cause);
    }
}
