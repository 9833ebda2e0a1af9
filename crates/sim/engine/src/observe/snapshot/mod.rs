//! Fills the [`ClusterView`] of a world.

mod clients;
mod groups;
mod partitions;
mod servers;

use super::{ClusterView, RecordView};
use crate::apps::application::ConsumerRole;
use crate::base::{BrokerId, Micros, Offset, PartitionId};
use crate::server::broker::{Broker, Replica};
use crate::sim::{Focus, World};

impl Focus<'_> {
    /// A snapshot of the current moment.
    #[must_use]
    pub fn view(&self) -> ClusterView {
        let mut view = ClusterView {
            now_us: self.now,
            broker_ids: self.setup.broker_ids.clone(),
            ..ClusterView::default()
        };
        view.brokers = self.broker_views();
        view.controllers = self.controller_views();
        view.active_controller = self.active_controller();
        view.cuts = self.network.cuts().collect();
        view.routing = self.key_routing();
        view.producers = self.producer_views();
        view.consumers = self.consumer_views();
        view.groups = self.group_views();
        let own = view.groups.iter().find(|group| group.id == self.group().name());
        view.group = own.cloned().unwrap_or_else(|| self.group_view(ConsumerRole::Main));
        if let Some(topic) = self.topic_id() {
            view.partitions = self.partition_views(topic, &view.group.partitions);
            view.replicas = self.replica_views(topic);
        }
        view
    }

    /// The leader's replica of a partition of the topic.
    #[must_use]
    pub fn leader_of(&self, partition: u16) -> Option<&Replica> {
        self.leader_replica(self.topic_id()?.partition_at(partition))
    }

    /// The record at an offset of the leader's log, if there is one.
    #[must_use]
    pub fn record_at(&self, partition: u16, offset: Offset) -> Option<RecordView> {
        let id = PartitionId {
            topic: self.topic_id()?,
            index: partition,
        };
        let replica = self.leader_replica(id)?;
        // A segment can still hold records from before the log start offset.
        if offset < replica.log.start() {
            return None;
        }
        let entry = replica.log.entries_from(offset).next()?;
        entry
            .record_at(offset)
            .map(|(index, _)| self.record_view(id, entry, index))
    }
}

impl World {
    /// Returns the times of a broker's next retention check and next log cleaner run. `None` if the broker is down.
    #[must_use]
    pub fn next_log_tasks(&self, broker: BrokerId) -> Option<[Option<Micros>; 2]> {
        if !self.is_alive(broker.into()) {
            return None;
        }
        self.broker(broker).map(Broker::next_log_tasks)
    }
}
