//! A follower that stops copying one partition, as one that cannot keep up with it. It stays behind under each new
//! leader, until it restarts, leads, or gets the order to catch up.
//!
//! The action is there to reach a known state of a cluster. So the leader acts as if `replica.lag.time.max.ms` had
//! passed already.

use super::Broker;
use super::isr::Follower;
use crate::base::{BrokerId, PartitionId};
use crate::node::Ctx;

impl Broker {
    /// Does this broker's part, as the follower or as the leader.
    pub(super) fn fall_behind(&mut self, partition: PartitionId, follower: BrokerId, ctx: &mut Ctx) {
        if follower == self.id {
            self.behind.insert(partition);
            return self.unfollow(partition);
        }
        let around = replica_context!(self, partition, ctx);
        let Some(replica) = self.replicas.get_mut(partition) else {
            return;
        };
        if let Some(known) = replica.follower_mut(follower) {
            *known = Follower::new(follower);
        }
        if let Some(proposal) = replica.shrink_isr(&around) {
            self.propose_isr(partition, proposal, ctx);
        }
    }

    /// Whether it has stopped copying a partition in this way.
    pub(crate) fn is_behind(&self) -> bool {
        !self.behind.is_empty()
    }

    /// Copies all partitions again in which this broker has fallen behind.
    pub(super) fn catch_up(&mut self, ctx: &mut Ctx) {
        for partition in std::mem::take(&mut self.behind) {
            self.start_following(partition, ctx);
        }
        self.ask_all(ctx);
    }
}
