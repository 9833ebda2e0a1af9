//! The transactions of a run, as their coordinators and their producers see them.

use crate::base::{BrokerId, NodeId};
use crate::log::TransactionMetadata;
use crate::server::coordinator::{TRANSACTIONS_TOPIC, partition_of};
use crate::sim::World;
use crate::wire::TransactionalId;

impl World {
    /// Lists all transactional ids that the running coordinators know, with their metadata, like ListTransactions.
    pub fn transactions(&self) -> impl Iterator<Item = (&TransactionalId, &TransactionMetadata)> {
        let running = self.brokers().filter(|broker| self.is_alive(broker.id().into()));
        running.flat_map(|broker| {
            let leads = |id: &str| self.transaction_coordinator(id) == Some(broker.id());
            broker.coordinator().transactions().filter(move |(id, _)| leads(id))
        })
    }

    /// The broker that coordinates a transactional id.
    #[must_use]
    pub fn transaction_coordinator(&self, id: &str) -> Option<BrokerId> {
        self.image().leader(partition_of(id, TRANSACTIONS_TOPIC, self.image())?)
    }

    /// Returns the live producer with this transactional id, of the workload or of a consumer application. If there are
    /// several, returns the one that has fenced the others.
    #[must_use]
    pub fn transaction_owner(&self, id: &str) -> Option<NodeId> {
        let producers = (1..).map(NodeId::Producer).zip(self.nodes.producers.iter().map(Some));
        let relays = (1..)
            .map(NodeId::Relay)
            .zip(self.nodes.relays.iter().map(Option::as_ref));
        let with_id = producers.chain(relays).filter_map(|(node, producer)| {
            let (producer, _) = producer?;
            let (own, _) = producer.transaction()?;
            (**own == *id && self.is_alive(node)).then(|| (producer.producer_epoch(), node))
        });
        with_id.max().map(|(_, node)| node)
    }
}
