//! A fault in which a follower stops replicating one partition, as if it could not keep up. The follower stays behind
//! under each new leader, until it restarts, becomes leader, or is told to catch up.
//!
//! The fault exists to bring a cluster into a known state, so the leader acts as if `replica.lag.time.max.ms` had
//! already passed.

use super::Broker;
use super::isr::Follower;
use crate::base::{BrokerId, PartitionId};
use crate::node::Ctx;

impl Broker {
    /// Makes `follower` fall behind in a partition. If this broker is the follower, it stops fetching; if it is the
    /// leader, it proposes to shrink the ISR.
    pub(super) fn fall_behind(&mut self, partition: PartitionId, follower: BrokerId, ctx: &mut Ctx) {
        if follower == self.id {
            self.behind.insert(partition);
            return self.unfollow(partition);
        }
        let context = replica_context!(self, partition, ctx);
        let Some(replica) = self.replicas.get_mut(partition) else {
            return;
        };
        // Forget the follower's progress, so that it counts as out of sync without waiting for
        // `replica.lag.time.max.ms`.
        if let Some(known) = replica.follower_mut(follower) {
            *known = Follower::new(follower);
        }
        if let Some(proposal) = replica.shrink_isr(&context) {
            self.propose_isr(partition, proposal, ctx);
        }
    }

    /// Whether a command has stopped the broker from replicating any partition.
    pub(crate) fn is_behind(&self) -> bool {
        !self.behind.is_empty()
    }

    /// Resumes replicating all partitions in which this broker was told to fall behind.
    pub(super) fn catch_up(&mut self, ctx: &mut Ctx) {
        for partition in std::mem::take(&mut self.behind) {
            self.start_following(partition, ctx);
        }
        self.send_fetches(ctx);
    }
}
