//! The preferred read replica: the follower that a leader has named for a partition (KIP-392,
//! `AbstractFetch.selectReadReplica`, `SubscriptionState.preferredReadReplica`).
//!
//! The consumer goes back to the leader after an error or a lost connection, when the leader changes, when its metadata
//! lacks the follower, and after `metadata.max.age.ms`. It does *not* notice that the follower has left the ISR.

use super::Consumer;
use super::owned::TopicPartitionState;
use crate::base::{BrokerId, Micros};
use crate::node::Ctx;
use crate::trace::Fact;
use std::sync::Arc;

/// The follower that a partition is read from.
#[derive(Debug, Clone, Copy)]
pub(super) struct PreferredReplica {
    pub(super) broker: BrokerId,
    expires_us: Micros,
}

impl TopicPartitionState {
    /// The broker to fetch from. `None` while there is no leader.
    pub(super) fn read_replica(&self) -> Option<BrokerId> {
        let leader = self.leader?;
        Some(self.preferred.map_or(leader, |preferred| preferred.broker))
    }

    /// Makes this follower the preferred read replica for `lease_us`. Naming the same follower again does not extend
    /// the lease.
    pub(super) fn prefer(&mut self, broker: BrokerId, lease_us: Micros, ctx: &mut Ctx) {
        if self.preferred.is_none_or(|known| known.broker != broker) {
            let partition = self.id;
            let expires_us = ctx.now() + lease_us;
            self.preferred = Some(PreferredReplica { broker, expires_us });
            ctx.record_as_cause(Fact::ReadsFromFollower { partition, broker });
        }
    }

    /// Reads from the leader again.
    pub(super) fn clear_preferred(&mut self, ctx: &mut Ctx) {
        if let Some(PreferredReplica { broker, .. }) = self.preferred.take() {
            let partition = self.id;
            ctx.record(Fact::LeftFollower { partition, broker });
        }
    }
}

impl Consumer {
    /// Sets `client.rack`. A change clears the preferred read replicas, so that the leaders choose again, as for a new
    /// process.
    pub(crate) fn set_rack(&mut self, rack: Arc<str>) {
        if self.config.rack != rack {
            Arc::make_mut(&mut self.config).rack = rack;
            self.fetcher.owned.iter_mut().for_each(|owned| owned.preferred = None);
            self.fetcher.regroup();
        }
    }

    /// Drops preferred replicas that have expired, or that are offline by the metadata (`Cluster.nodeIfOnline`).
    pub(super) fn check_preferred_replicas(&mut self, ctx: &mut Ctx) {
        for owned in &mut self.fetcher.owned {
            let Some(preferred) = owned.preferred else { continue };
            let is_online = self.metadata.image().is_some_and(|image| {
                let broker = image.brokers.get(&preferred.broker);
                let partition = image.partitions.get(&owned.id);
                broker.is_some_and(|state| !state.fenced)
                    && partition.is_some_and(|state| state.replicas.contains(&preferred.broker))
            });
            if !is_online {
                self.metadata.request_update();
            }
            if !is_online || ctx.now() > preferred.expires_us {
                owned.clear_preferred(ctx);
            }
        }
    }
}
