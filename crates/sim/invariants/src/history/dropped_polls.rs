//! Bounds the records that an application has committed before processing, and then drops for a rebalance.
//!
//! kafkajs sends a heartbeat after each record. If it reports a rebalance, the rest of the batch is dropped, and the
//! owner in the next generation starts at the committed offset (2.2.4, `Runner.processEachMessage`).

use super::History;
use partitura_engine::apps::application::CommitStrategy;
use partitura_engine::sim::World;

impl History {
    /// The most records that the group's members may have committed, and then dropped because of a heartbeat.
    pub(crate) fn max_dropped_at_heartbeats(&self, group: &str) -> u64 {
        self.dropped_at_heartbeats.get(group).copied().unwrap_or(0)
    }

    /// Allows the consumer's group to lose one poll, if the consumer may have had a committed one in hand when its
    /// heartbeat reported a rebalance.
    pub(super) fn note_rebalance_at_heartbeat(&mut self, world: &World, consumer: u8) {
        let Some(app) = world.consumer_app(consumer) else {
            return;
        };
        let config = app.consumer().config();
        let commits_first = !config.auto_commit && app.config().application.commit == CommitStrategy::BeforeProcessing;
        // A heartbeat in the background does not interrupt the work on a poll.
        if commits_first && config.heartbeats_between_records {
            let dropped = self.dropped_at_heartbeats.entry(config.group.clone()).or_default();
            *dropped += u64::from(config.max_poll_records);
        }
    }
}
