//! Records in flight between nodes.

use super::{Flight, FlightKind};
use crate::base::{KeyId, Micros, NodeId, PartitionId, TopicId};
use crate::log::Batch;
use crate::sim::Focus;
use crate::sim::event_loop::queue::QueuedEvent;
use crate::wire::{Message, RequestBody, ResponseBody};

impl Focus<'_> {
    /// Fills `flights` with the topic's batches that are in flight, in no particular order.
    pub fn flights(&self, flights: &mut Vec<Flight>) {
        flights.clear();
        let Some(topic) = self.topic_id() else { return };
        let real = self.own_real_members();
        for (arrives_us, due) in self.queue.iter() {
            // The systems around Kafka are not drawn, so skip their messages.
            if let QueuedEvent::Message(parcel) = due
                && !matches!(
                    (parcel.from, parcel.to),
                    (NodeId::System(_), _) | (_, NodeId::System(_))
                )
            {
                let journey = Journey {
                    id: parcel.cause,
                    from: parcel.from,
                    to: parcel.to,
                    sent_us: parcel.sent,
                    arrives_us,
                    topic,
                };
                journey.add(&parcel.message, flights);
            }
        }

        // A real Kafka client that has joined the group is drawn as a numbered consumer, so its batches must go there.
        for flight in flights.iter_mut().filter(|flight| flight.to.is_external()) {
            let mut owners = real
                .iter()
                .filter(|member| member.partitions.contains(&flight.partition));
            if let Some(owner) = owners.find(|member| member.client == flight.to) {
                flight.to = NodeId::Consumer(owner.number);
            }
        }
    }
}

/// A message in flight, which gives one [`Flight`] for each partition of `topic` that it has records of.
struct Journey {
    id: u64,
    from: NodeId,
    to: NodeId,
    sent_us: Micros,
    arrives_us: Micros,
    topic: TopicId,
}

impl Journey {
    /// Adds the batches that this message carries to `flights`: those of a Produce request or a Fetch response.
    fn add(&self, message: &Message, flights: &mut Vec<Flight>) {
        match message {
            Message::Request(request) => {
                if let RequestBody::Produce(produce) = &request.body {
                    for (partition, batch) in &produce.batches {
                        self.push(*partition, std::iter::once(&**batch), FlightKind::Produce, flights);
                    }
                }
            }
            Message::Accepted(_) | Message::Disconnect(_) | Message::Work(_) => {}
            Message::Response(response) => {
                if let ResponseBody::Fetch(fetched) = &response.body {
                    let to_broker = matches!(self.to, NodeId::Broker(_));
                    let kind = if to_broker {
                        FlightKind::Replicate
                    } else {
                        FlightKind::Consume
                    };
                    for part in fetched.partitions.iter().filter(|part| !part.entries.is_empty()) {
                        self.push(part.partition, part.entries.iter().map(|e| &*e.batch), kind, flights);
                    }
                }
            }
        }
    }

    /// Adds one flight for these batches, unless the partition is of another topic. It keeps the subjects of only the
    /// first few records, for the picture.
    fn push<'b>(
        &self,
        partition: PartitionId,
        batches: impl Iterator<Item = &'b Batch> + Clone,
        kind: FlightKind,
        flights: &mut Vec<Flight>,
    ) {
        if partition.topic != self.topic {
            return;
        }
        let subjects = batches.clone().flat_map(Batch::records).map(|record| record.subject);
        let subjects: Vec<KeyId> = subjects.take(Flight::SHOWN).collect();
        flights.push(Flight {
            id: self.id,
            from: self.from,
            to: self.to,
            sent_us: self.sent_us,
            arrives_us: self.arrives_us,
            partition,
            subjects,
            records: batches.map(Batch::len).sum(),
            kind,
        });
    }
}
