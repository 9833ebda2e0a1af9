//! The nodes of a world, by their ids.

use crate::apps::consumer_app::ConsumerApp;
use crate::apps::producer_app::ProducerApp;
use crate::apps::share_app::ShareApp;
use crate::apps::systems::SystemNode;
use crate::base::{NodeId, Random, System};
use crate::client::admin::AdminClient;
use crate::client::producer::Producer;
use crate::server::broker::Broker;
use crate::server::controller::Controller;

/// The nodes, each with its random stream.
#[derive(Debug)]
pub(crate) struct Nodes {
    pub(in crate::sim) admin: (AdminClient, Random),
    pub(in crate::sim) controllers: Vec<(Controller, Random)>,
    pub(crate) brokers: Vec<(Broker, Random)>,
    pub(crate) producers: Vec<(Producer, Random)>,
    /// The application in each producer's process, in the order of `producers`.
    pub(crate) producer_apps: Vec<ProducerApp>,
    /// Every consumer that ever started. A closed consumer keeps its number.
    pub(crate) consumers: Vec<(ConsumerApp, Random)>,
    /// The producer in each consumer's process, if its application sends records to retry topics.
    pub(crate) relays: Vec<Option<(Producer, Random)>>,
    /// The members of share groups.
    pub(crate) share_consumers: Vec<(ShareApp, Random)>,
    /// The systems around Kafka, in the order of their kinds.
    pub(in crate::sim) systems: Vec<(System, SystemNode, Random)>,
}

// A derived `clone` is inlined, so each crate that clones a world would compile the clones of all nodes again.
impl Clone for Nodes {
    #[inline(never)]
    fn clone(&self) -> Self {
        Self {
            admin: self.admin.clone(),
            controllers: self.controllers.clone(),
            brokers: self.brokers.clone(),
            producers: self.producers.clone(),
            producer_apps: self.producer_apps.clone(),
            consumers: self.consumers.clone(),
            relays: self.relays.clone(),
            share_consumers: self.share_consumers.clone(),
            systems: self.systems.clone(),
        }
    }
}

/// A node of any kind.
pub(in crate::sim) enum Node<'a> {
    Admin(&'a mut AdminClient),
    Controller(&'a mut Controller),
    Broker(&'a mut Broker),
    Producer(&'a mut ProducerApp, &'a mut Producer),
    Relay(&'a mut Producer),
    Consumer(&'a mut ConsumerApp),
    ShareConsumer(&'a mut ShareApp),
    System(&'a mut SystemNode),
}

impl Nodes {
    /// Returns a node and its random number generator. `None` if there is no such node, or if it is a real client.
    #[inline(always)]
    pub(in crate::sim) fn get(&mut self, id: NodeId) -> Option<(Node<'_>, &mut Random)> {
        // Nodes are numbered from 1.
        fn nth<T>(nodes: &mut [(T, Random)], number: u8) -> Option<(&mut T, &mut Random)> {
            nodes
                .get_mut(usize::from(number).checked_sub(1)?)
                .map(|(node, random)| (node, random))
        }
        match id {
            NodeId::User => {
                let (admin, random) = &mut self.admin;
                Some((Node::Admin(admin), random))
            }
            NodeId::Controller(n) => {
                nth(&mut self.controllers, n).map(|(node, random)| (Node::Controller(node), random))
            }
            NodeId::Broker(n) => nth(&mut self.brokers, n).map(|(node, random)| (Node::Broker(node), random)),
            NodeId::Producer(n) => {
                let application = self.producer_apps.get_mut(usize::from(n).checked_sub(1)?)?;
                nth(&mut self.producers, n).map(|(node, random)| (Node::Producer(application, node), random))
            }
            NodeId::Consumer(n) => nth(&mut self.consumers, n).map(|(node, random)| (Node::Consumer(node), random)),
            NodeId::Relay(n) => {
                let (relay, random) = self.relays.get_mut(usize::from(n).checked_sub(1)?)?.as_mut()?;
                Some((Node::Relay(relay), random))
            }
            NodeId::ShareConsumer(n) => {
                nth(&mut self.share_consumers, n).map(|(node, random)| (Node::ShareConsumer(node), random))
            }
            NodeId::System(system) => {
                let (_, node, random) = self.systems.iter_mut().find(|(id, ..)| *id == system)?;
                Some((Node::System(node), random))
            }
            NodeId::External(_) => None,
        }
    }
}
