//! The high watermark: the offset up to which a partition is committed.

use super::Broker;
use super::replica::{Replica, ReplicaContext};
use crate::base::{ErrorCode, Offset, PartitionId};
use crate::node::{Bug, Ctx};
use crate::trace::Fact;
use crate::wire::effective_min_isr;

impl Replica {
    /// `min.insync.replicas`, but at most the number of replicas (`Partition.effectiveMinIsr`).
    pub fn effective_min_isr(&self, min_insync_replicas: u8) -> usize {
        // Only a leader knows the number of replicas.
        let replicas = self
            .leading()
            .map_or(usize::MAX, |leading| leading.followers.len().saturating_add(1));
        effective_min_isr(min_insync_replicas.into(), replicas)
    }

    /// Whether the ISR is smaller than the minimum (`Partition.isUnderMinIsr`).
    pub fn is_under_min_isr(&self, min_insync_replicas: u8) -> bool {
        let enough = self.effective_min_isr(min_insync_replicas);
        self.isr().is_some_and(|isr| isr.len() < enough)
    }

    /// Advances the leader's high watermark to the smallest log end offset among the maximal ISR and the replicas about
    /// to join it. Returns the new high watermark if it has moved.
    ///
    /// The high watermark does not move while the ISR is below the effective minimum, whatever `acks` is (KIP-966,
    /// `Partition.maybeIncrementLeaderHW`). On a leader it never goes back.
    pub fn advance(&mut self, context: &ReplicaContext) -> Option<Offset> {
        let is_frozen = self.is_under_min_isr(context.min_insync_replicas);
        if is_frozen && !context.has_bug(Bug::HighWatermarkBelowMinIsr) {
            return None;
        }
        let reached = self.reached(context)?;
        debug_assert!(reached <= self.log.end(), "the high watermark stays within the log");
        if reached <= self.high_watermark {
            return None;
        }
        self.high_watermark = reached;
        self.log.producers_mut().on_high_watermark(reached);
        Some(reached)
    }

    /// Returns the offset up to which the high watermark may advance: the smallest log end offset in the maximal ISR,
    /// which is the ISR and the replicas proposed for it. `None` if this replica is not the leader.
    ///
    /// A caught-up, eligible replica counts even before it joins, so that the high watermark cannot pass it while the
    /// ISR change is pending.
    fn reached(&self, context: &ReplicaContext) -> Option<Offset> {
        let leading = self.leading()?;
        let end = self.log.end();
        if context.has_bug(Bug::HighWatermarkFromLogEnd) {
            return Some(end);
        }
        let mut reached = end;
        for follower in &leading.followers {
            // A follower without a fetch has an unknown log end, which holds the high watermark back.
            let log_end = follower.log_end.unwrap_or(Offset::ZERO);
            let may_join = || follower.is_caught_up(end, context) && follower.is_eligible(context);
            if log_end < reached && (leading.is_in_maximal_isr(follower.broker) || may_join()) {
                reached = log_end;
            }
        }
        Some(reached)
    }

    /// The result of an acks=all produce that ends at `until`; `None` while it waits
    /// (`Partition.checkEnoughReplicasReachOffset`).
    ///
    /// The high watermark stands still below the minimum. So `NOT_ENOUGH_REPLICAS_AFTER_APPEND` occurs only if the ISR
    /// shrank after the high watermark had passed the records and before this check.
    pub fn is_replicated(&self, until: Offset, min_insync_replicas: u8) -> Option<ErrorCode> {
        let Some(leading) = self.leading() else {
            return Some(ErrorCode::NotLeaderOrFollower);
        };
        if self.high_watermark < until {
            return None;
        }
        let in_sync = leading.maximal_isr().len() as usize;
        Some(if in_sync < self.effective_min_isr(min_insync_replicas) {
            ErrorCode::NotEnoughReplicasAfterAppend
        } else {
            ErrorCode::None
        })
    }

    /// Sets a follower's high watermark to that of its leader, limited to the follower's log end. It may go back
    /// (`ReplicaFetcherThread.processPartitionData`, `UnifiedLog.maybeUpdateHighWatermark`). Returns the new high
    /// watermark if it has changed.
    pub fn follow_high_watermark(&mut self, leader: Offset) -> Option<Offset> {
        debug_assert!(!self.is_leader(), "a leader computes its own high watermark");
        let to = leader.clamp(self.log.start(), self.log.end());
        self.log.producers_mut().on_high_watermark(to);
        if to == self.high_watermark {
            return None;
        }
        self.high_watermark = to;
        Some(to)
    }
}

impl Broker {
    /// Moves the partition's high watermark if possible, and completes the produce requests and consumer fetches that
    /// waited for it.
    pub(super) fn advance_high_watermark(&mut self, partition: PartitionId, ctx: &mut Ctx) {
        let cause = ctx.cause();
        if self.move_high_watermark(partition, ctx).is_some() {
            self.complete_produces(partition, ctx);
            self.complete_fetches(partition, ctx);
        }
        ctx.set_cause(cause);
    }

    /// Moves the partition's high watermark if possible. The move becomes the cause of later events.
    pub(super) fn move_high_watermark(&mut self, partition: PartitionId, ctx: &mut Ctx) -> Option<Offset> {
        let context = replica_context!(self, partition, ctx);
        let to = self.replicas.get_mut(partition)?.advance(&context)?;
        ctx.record_as_cause(Fact::HighWatermarkMoved { partition, to });
        Some(to)
    }
}
