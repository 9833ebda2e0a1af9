//! Detects a state restore that ends too early, because a stale leader has reported an old log end offset.
//!
//! Kafka Streams requests the end offset once, and without a leader epoch
//! (`StoreChangelogReader.endOffsetForChangelogs`). A leader responds until it learns of its successor:
//! `docs/findings/deposed-leader-tells-an-old-end.sh` shows that on Kafka 4.4.0.

use super::History;
use crate::Waiver;
use partitura_engine::apps::consumer_app::StateStore;
use partitura_engine::base::{BrokerId, PartitionId};
use partitura_engine::sim::World;

impl History {
    /// Returns the waiver, if any, under which a group's restored state may lack updates that the group had committed.
    pub(crate) fn restore_waiver(&self, group: &str) -> Option<Waiver> {
        self.short_restores.contains(group).then_some(Waiver::DeposedLeader)
    }

    /// Notes that the group's state restore may end too early, if a stale leader that lacks committed records has
    /// served the consumer's fetch during the restore. `has_new_role` tells whether the broker has got a new role for a
    /// partition earlier in this step, so that the replica's recorded state is out of date.
    pub(super) fn note_fetch(
        &mut self,
        world: &World,
        (broker, consumer): (BrokerId, u8),
        has_new_role: impl Fn(PartitionId) -> bool,
    ) {
        let restoring = world.consumer_app(consumer);
        let Some(app) = restoring.filter(|app| app.restore_progress().is_some()) else {
            return;
        };
        let config = app.consumer().config();
        // Without a changelog, the state is restored from the input topic.
        let source = app.config().changelog.as_ref().or(config.topics.first());
        let may_end_early = self.topic(source.map_or("", |topic| topic)).any(|(id, history)| {
            let is_being_restored = |store: &StateStore| store.partition.index == id.index && !store.is_restored;
            let is_stale_leader = self.replicas.get(&(broker, id)).is_some_and(|replica| {
                !has_new_role(id)
                    && replica.leads
                    && replica.epoch < history.epoch
                    && replica.end < history.committed_end()
            });
            is_stale_leader && app.stores().iter().any(is_being_restored)
        });
        if may_end_early {
            self.short_restores.insert(config.group.clone());
        }
    }
}
