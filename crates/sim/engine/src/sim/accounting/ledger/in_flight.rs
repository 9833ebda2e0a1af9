//! Finds the records that a producer with `acks=0` counts as sent, and that a leader may still append.

use crate::base::{BrokerId, NodeId};
use crate::server::broker::Broker;
use crate::sim::Focus;
use crate::sim::event_loop::queue::QueuedEvent;
use crate::wire::{Acks, Message, ProduceRequest, RequestBody};
use std::ops::Range;

impl Focus<'_> {
    /// Returns the producer's records for the partition that count as acknowledged before their append, which needs
    /// `acks=0`. They are given as ranges of ordinals, which number them in the order of sending.
    pub(super) fn on_their_way(&self, producer: NodeId, partition: u16) -> Vec<Range<u32>> {
        let on_network = self.queue.iter().filter_map(|(_, due)| match due {
            QueuedEvent::Message(parcel) if parcel.from == producer => produce_request(&parcel.message),
            _ => None,
        });
        // What waits for another broker than the leader will be rejected, however long it waits.
        let leader = self
            .topic_id()
            .and_then(|topic| self.image().leader(topic.partition_at(partition)));
        let brokers = self.brokers().map(Broker::id);
        let delayed = brokers
            .filter(|broker| leader.is_none_or(|leader| leader == *broker))
            .flat_map(|broker| self.delayed_requests(producer, broker));

        let requests = on_network.chain(delayed).filter(|request| request.acks == Acks::None);
        let batches = requests.flat_map(|request| &request.batches);
        batches
            .filter(|(id, _)| id.index == partition)
            .map(|(_, batch)| batch.ordinal..batch.ordinal.saturating_add(batch.len()))
            .collect()
    }

    /// Returns the producer's requests to a broker that wait for a cut to heal, a pause to end, or a slow disk.
    fn delayed_requests(&self, producer: NodeId, id: BrokerId) -> impl Iterator<Item = &ProduceRequest> {
        let behind_cut = self.network.held_messages(producer, id.into());
        let in_pause = self.processes.waiting_messages(producer, id.into());
        let broker = self.broker(id).filter(|_| self.is_alive(id.into()));
        let in_broker = broker
            .into_iter()
            .flat_map(move |broker| broker.queued_produces(producer));
        behind_cut.chain(in_pause).filter_map(produce_request).chain(in_broker)
    }
}

fn produce_request(message: &Message) -> Option<&ProduceRequest> {
    let Message::Request(request) = message else {
        return None;
    };
    match &request.body {
        RequestBody::Produce(produce) => Some(produce),
        _ => None,
    }
}
