//! Manual control of clients and topics, for programs that replay what was done to a real cluster.

use crate::apps::command::AppCommand;
use crate::apps::command::ConsumerCall;
use crate::apps::consumer_app::ConsumerApp;
use crate::base::{ErrorCode, GroupIndex, NodeId, Offset, PartitionId, Random};
use crate::client::consumer::{Consumer, ConsumerConfig};
use crate::client::producer::{Producer, ProducerConfig};
use crate::local_call::LocalCall;
use crate::node::{Input, NodeCommand};
use crate::server::broker::Replica;
use crate::sim::start::bootstrap;
use crate::sim::{Node, World};
use crate::wire::{AdminRequest, MetadataImage};
use std::sync::Arc;

impl World {
    /// Starts a process with a consumer and a producer that do nothing until they are called. The producer can write to
    /// `topics`, as [`Destination::Output`](crate::local_call::Destination::Output) with their index; its own topic
    /// must exist. Returns the consumer's number, or `None` if the limit of consumers or keys is reached.
    pub fn open_client(
        &mut self,
        consumer: ConsumerConfig,
        producer: ProducerConfig,
        topics: Vec<Arc<str>>,
    ) -> Option<u8> {
        let number = u8::try_from(self.nodes.consumers.len() + 1).ok()?;
        let group_key = self.intern_key(&consumer.group)?;
        self.trace.groups.add_consumer(group_key);
        self.trace.statistics.add_consumer(GroupIndex::FIRST);

        let node = NodeId::Consumer(number);
        // A relay is the producer in a consumer's process. This one has no retry topics and no dead-letter topic.
        let relay = NodeId::Relay(number);
        let random = |node: NodeId| Random::named(self.setup.seed, &node.to_string());
        let mut producer = Producer::new(number, Arc::new(producer), bootstrap(&self.setup));
        producer.make_relay(topics, Vec::new(), None);
        let consumer = Consumer::new(number, Arc::new(consumer), bootstrap(&self.setup));
        let app = ConsumerApp::new(Arc::default(), consumer).by_hand();

        self.nodes.consumers.push((app, random(node)));
        self.nodes.relays.push(Some((producer, random(relay))));
        self.processes.add_consumer(vec![node, relay]);
        // The event id 0 means that the start has no cause in the trace.
        self.tell(node, Input::Start, 0);
        self.tell(relay, Input::Start, 0);
        Some(number)
    }

    /// Calls a method on the consumer of a client that `open_client` has started.
    pub fn call_consumer(&mut self, client: u8, call: ConsumerCall) {
        self.send_app_command(NodeId::Consumer(client), AppCommand::Call(call), 0);
    }

    /// Calls the producer of a client, with [`LocalCall::Send`] or [`LocalCall::Call`].
    pub fn call_producer(&mut self, client: u8, call: LocalCall) {
        self.tell(NodeId::Relay(client), Input::LocalCall(call), 0);
    }

    /// Returns a manually driven client, with [the results](ConsumerApp::results) of its consumer and its producer.
    /// `None` if no client has that number.
    pub fn client(&mut self, client: u8) -> Option<&mut ConsumerApp> {
        match self.nodes.get(NodeId::Consumer(client))? {
            (Node::Consumer(app), _) => Some(app),
            _ => None,
        }
    }

    /// The dictionary of keys and values, so that the caller can add those of the records it sends manually.
    pub fn dictionary_mut(&mut self) -> &mut crate::base::Dictionary {
        Arc::make_mut(&mut self.dictionary)
    }

    /// Sends an administrator's request to the active controller.
    ///
    /// # Errors
    /// The controller's error, or `REQUEST_TIMED_OUT` if no controller is active.
    pub fn ask_active_controller(&mut self, request: AdminRequest) -> Result<(), ErrorCode> {
        let controller = self.active_controller().ok_or(ErrorCode::RequestTimedOut)?;
        self.ask_at_once(NodeId::Controller(controller), NodeCommand::Admin(request), 0)
    }

    /// `kafka-transactions abort`: aborts the transaction that begins at an offset, in one partition.
    ///
    /// # Errors
    /// `LEADER_NOT_AVAILABLE`, or `INVALID_TXN_STATE` if no open transaction begins there.
    pub fn abort_transaction(&mut self, partition: PartitionId, from: Offset) -> Result<(), ErrorCode> {
        let leader = self.running_leader(partition)?;
        self.ask_at_once(leader, NodeCommand::AbortTransaction(partition, from), 0)
    }

    /// The cluster's metadata, as the active controller has it.
    #[must_use]
    pub fn metadata(&self) -> &MetadataImage {
        self.image()
    }

    /// A broker's replica of a partition.
    #[must_use]
    pub fn replica_at(&self, broker: crate::base::BrokerId, partition: PartitionId) -> Option<&Replica> {
        self.broker(broker)?.replica(partition)
    }

    /// A group's committed offset, as its coordinator has it. `None` if the group does not exist, and `Some(None)` if
    /// it has no offset for the partition.
    #[must_use]
    pub fn committed_offset(&self, group: &str, partition: PartitionId) -> Option<Option<Offset>> {
        self.group_named(group).map(|(_, group)| group.committed(partition))
    }
}
