//! A follower that stops copying one partition, as when its fetcher has failed on it
//! (`AbstractFetcherThread.markPartitionFailed`). It tries again in the next leader epoch, or after a restart.
//!
//! The action is there to reach a known state of a cluster. So the leader acts as if `replica.lag.time.max.ms` had
//! passed already.

use super::Broker;
use super::isr::Follower;
use super::replica::ReplicaRole;
use crate::base::{BrokerId, PartitionId};
use crate::node::Ctx;

impl Broker {
    /// Does this broker's part, as the follower or as the leader.
    pub(super) fn fall_behind(&mut self, partition: PartitionId, follower: BrokerId, ctx: &mut Ctx) {
        if follower == self.id {
            return self.unfollow(partition);
        }
        let around = surroundings!(self, partition, ctx);
        let Some(replica) = self.replicas.get_mut(partition) else {
            return;
        };
        if let ReplicaRole::Leader(leading) = &mut replica.role
            && let Some(known) = leading.followers.iter_mut().find(|known| known.broker == follower)
        {
            *known = Follower::new(follower);
        }
        if let Some(proposal) = replica.shrink_isr(&around) {
            self.propose_isr(partition, proposal, ctx);
        }
    }
}
