//! Read-only access to the inside of nodes, for the invariants of the `invariants` crate.

use super::World;
use crate::base::{BrokerId, GroupId, MetadataOffset, NodeId, NodeSet, TopicId};
use crate::client::producer::Producer;
use crate::log::RemoteStore;
use crate::node::Shortcut;
use crate::server::broker::Broker;
use crate::trace::FatalErrors;
use crate::wire::MetadataImage;

impl World {
    /// Keeps each record that the producers' applications generate from now on, so that a real cluster can get the same
    /// workload. The run stays the same, but its memory grows with each record.
    pub fn capture_workload(&mut self) {
        for app in &mut self.nodes.producer_apps {
            app.captured.get_or_insert_default();
        }
    }

    /// The records that a producer's application has generated since [`World::capture_workload`], oldest first.
    #[must_use]
    pub fn captured_workload(&self, producer: u8) -> &[crate::apps::GeneratedRecord] {
        let app = self.nodes.producer_apps.get(usize::from(producer).wrapping_sub(1));
        app.and_then(|app| app.captured.as_deref()).unwrap_or_default()
    }

    /// The errors that have ended processes of this region, the earliest first.
    #[must_use]
    pub fn fatal_errors(&self) -> &[FatalErrors] {
        &self.trace.statistics.fatal_errors
    }

    /// Whether the run has taken this shortcut so far.
    #[must_use]
    pub fn has_taken(&self, shortcut: Shortcut) -> bool {
        self.shortcuts.has_taken(shortcut)
    }

    /// The nodes that the last step changed.
    #[must_use]
    pub fn touched(&self) -> NodeSet {
        self.touched
    }

    /// Returns whether the node's process is running.
    #[must_use]
    pub fn is_running(&self, node: NodeId) -> bool {
        self.processes.is_running(node)
    }

    /// Whether a topic is listed in the setup, as opposed to a retry topic or an internal topic of Kafka.
    pub fn is_listed(&self, topic: TopicId) -> bool {
        self.trace.statistics.topic_with(topic).is_some()
    }

    /// The brokers, ascending.
    pub fn brokers(&self) -> impl Iterator<Item = &Broker> {
        self.nodes.brokers.iter().map(|(broker, _)| broker)
    }

    #[must_use]
    #[allow(missing_docs)] // A plain getter.
    pub fn broker_of(&self, id: BrokerId) -> Option<&Broker> {
        self.broker(id)
    }

    /// The remote store of tiered storage.
    #[must_use]
    pub fn remote_store(&self) -> &RemoteStore {
        &self.remote_store
    }

    /// Returns the producer with this number. Numbers start at 1.
    #[must_use]
    pub fn producer(&self, number: u8) -> Option<&Producer> {
        let index = usize::from(number).checked_sub(1)?;
        self.nodes.producers.get(index).map(|(producer, _)| producer)
    }

    /// Returns the number of records that wait to get through the producer's `send()`, including one that is blocked in
    /// it. Producer numbers start at 1.
    #[must_use]
    pub fn producer_backlog(&self, number: u8) -> u64 {
        let backlog = |producer| self.nodes.producer_apps[usize::from(number) - 1].backlog(producer);
        self.producer(number).map_or(0, backlog)
    }

    /// The authoritative metadata image.
    #[must_use]
    pub fn authoritative_image(&self) -> &MetadataImage {
        self.image()
    }

    /// The group of a consumer.
    pub fn group_of(&self, node: NodeId) -> Option<&GroupId> {
        let NodeId::Consumer(number) = node else { return None };
        self.consumer(number).map(|consumer| &consumer.config().group)
    }

    /// Returns whether a consumer's group reads the topic.
    pub fn subscribes(&self, node: NodeId, topic: TopicId) -> bool {
        let NodeId::Consumer(number) = node else { return false };
        let image = self.image();
        let name = image.topics.get(&topic).map(|state| &state.name);
        self.consumer(number)
            .is_some_and(|consumer| name.is_some_and(|name| consumer.config().topics.contains(name)))
    }

    /// The version of the authoritative image: its controller and its offset.
    #[must_use]
    pub fn image_version(&self) -> (u8, MetadataOffset) {
        (self.authority().number(), self.image().offset)
    }
}
