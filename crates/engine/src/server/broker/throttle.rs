//! The throttle of replicas that catch up (KIP-73, `ReplicaFetcherThread.shouldFollowerThrottle`).
//!
//! Only the follower's side is simulated. `kafka-reassign-partitions --throttle` sets both sides to the same rate.

use crate::base::{BrokerId, Micros, PartitionId};
use crate::wire::{ALL_BROKERS, MetadataImage};

const RATE: &str = "follower.replication.throttled.rate";
/// A throttled follower looks at its rate again after this time, because an administrator may have raised it.
const LOOK_AGAIN_US: Micros = 1_000_000;

/// The bytes that a broker's throttled replicas have fetched.
#[derive(Debug, Clone, Default)]
pub(super) struct Throttle {
    /// The broker's `node.id`, by which configs name it.
    pub(super) node_id: u32,
    /// When the last of them arrived, and how many were not covered by the rate then.
    debt: (Micros, u64),
}

impl Throttle {
    /// The limit for this replica in bytes per second. A replica in the ISR has none.
    pub(super) fn rate(&self, partition: PartitionId, me: BrokerId, image: &MetadataImage) -> Option<u64> {
        if image.configs.all().is_empty() || image.partitions.get(&partition)?.isr.contains(&me) {
            return None;
        }
        let topic = format!("topics/{}", image.topics.get(&partition.topic)?.name);
        let listed = image.configs.get(&topic, "follower.replication.throttled.replicas")?;
        let replica = format!("{}:{}", partition.index, self.node_id);
        listed.split(',').find(|one| [&*replica, "*"].contains(&one.trim()))?;
        let own = image.configs.get(&format!("brokers/{}", self.node_id), RATE);
        let rate: u64 = own.or(image.configs.get(ALL_BROKERS, RATE))?.parse().ok()?;
        Some(rate.max(1))
    }

    /// When to try again, if the broker is above that rate now.
    pub(super) fn holds_until(&self, rate: u64, now: Micros) -> Option<Micros> {
        let until = self.debt.0 + self.debt.1.saturating_mul(1_000_000) / rate;
        (until > now).then(|| until.min(now + LOOK_AGAIN_US))
    }

    pub(super) fn count(&mut self, bytes: u64, rate: u64, now: Micros) {
        let paid = (now - self.debt.0).saturating_mul(rate) / 1_000_000;
        self.debt = (now, self.debt.1.saturating_sub(paid) + bytes);
    }
}
