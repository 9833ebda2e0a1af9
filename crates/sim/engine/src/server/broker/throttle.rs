//! Replication throttling, for replicas that are catching up (KIP-73, `ReplicaFetcherThread.shouldFollowerThrottle`).
//!
//! Only the follower's side is simulated. `kafka-reassign-partitions --throttle` sets both sides to the same rate.

use crate::base::{BrokerId, Micros, PartitionId};
use crate::wire::{ALL_BROKERS, MetadataImage};

const RATE: &str = "follower.replication.throttled.rate";
/// A throttled follower checks its rate limit again after this time, because an administrator may have raised it.
const LOOK_AGAIN_US: Micros = 1_000_000;

/// A broker's replication throttle, which counts the bytes that its throttled replicas fetch.
#[derive(Debug, Clone, Default)]
pub(super) struct Throttle {
    /// The broker's `node.id`, by which configs name it.
    pub(super) node_id: u32,
    /// The time of the last throttled fetch.
    last_fetch_us: Micros,
    /// The bytes that were in excess of the rate limit at that time.
    excess_bytes: u64,
}

impl Throttle {
    /// Returns the rate limit of broker `me` for this partition, in bytes per second. `None` if the replica is in the
    /// ISR or is not configured as throttled.
    pub(super) fn rate(&self, partition: PartitionId, me: BrokerId, image: &MetadataImage) -> Option<u64> {
        // A throttle is a dynamic config. If there are none at all, the lookups below can be skipped.
        if image.configs.all().is_empty() || image.partitions.get(&partition)?.isr.contains(&me) {
            return None;
        }
        let topic = format!("topics/{}", image.topics.get(&partition.topic)?.name);
        let listed = image.configs.get(&topic, "follower.replication.throttled.replicas")?;
        // The config lists `partition:broker` pairs, or is `*` for all replicas.
        let replica = format!("{}:{}", partition.index, self.node_id);
        let is_listed = listed.split(',').map(str::trim).any(|one| one == replica || one == "*");
        if !is_listed {
            return None;
        }

        let broker_override = image.configs.get(&format!("brokers/{}", self.node_id), RATE);
        let rate: u64 = broker_override.or(image.configs.get(ALL_BROKERS, RATE))?.parse().ok()?;
        // Callers divide by the rate.
        Some(rate.max(1))
    }

    /// Returns when to try fetching again, or `None` if the broker is within `rate` (bytes per second).
    pub(super) fn holds_until(&self, rate: u64, now: Micros) -> Option<Micros> {
        let until = self.last_fetch_us + self.excess_bytes.saturating_mul(1_000_000) / rate;
        (until > now).then(|| until.min(now + LOOK_AGAIN_US))
    }

    /// Counts the `bytes` of a throttled fetch against `rate` (bytes per second).
    pub(super) fn count(&mut self, bytes: u64, rate: u64, now: Micros) {
        let allowed_bytes = (now - self.last_fetch_us).saturating_mul(rate) / 1_000_000;
        self.excess_bytes = self.excess_bytes.saturating_sub(allowed_bytes) + bytes;
        self.last_fetch_us = now;
    }
}
