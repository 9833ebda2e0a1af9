//! Tracks the path of selected records through all parts of a run.

use super::Party;
use crate::RecordName;
use crate::derived::projections::traffic::RecordId;
use partitura_engine::base::{BrokerId, Dictionary, GroupIndex, NodeId, Offset, PartitionId, System};
use partitura_engine::command::Region;
use partitura_engine::log::LogEntry;
use partitura_engine::sim::World;
use partitura_engine::trace::{Event, Fact};

/// One step on the path of a record through the system.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Hop {
    /// The record was sent to the partition.
    Sent(Party, PartitionId),
    /// The partition's leader has appended the record at this offset.
    Stored(PartitionId, Offset),
    /// A consumer has read the record from the partition, and is done with it.
    Read(Party, NodeId, PartitionId),
    /// The application with this index failed to process the record.
    Failed(GroupIndex),
    /// The record reached the service, the database, Connect, or a consumer of another broker.
    Reached(System),
}

/// The path that one record has taken so far.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Trail {
    /// The record's subject and sequence number.
    pub id: RecordId,
    /// The record's hops without duplicates, oldest first.
    pub hops: Vec<(Region, Hop)>,
}

/// The paths of the records that a lesson highlights, and of the record that the user follows.
#[derive(Debug, Clone, Default)]
pub struct Trails {
    highlighted: Vec<Trail>,
    followed: Option<Trail>,
    /// The topic whose next record is followed.
    awaited: Option<String>,
}

impl Trails {
    const MAX_HOPS: usize = 96;

    /// Returns the path of a record, or `None` if the record is not tracked.
    pub fn of(&self, id: RecordId) -> Option<&Trail> {
        self.highlighted
            .iter()
            .chain(&self.followed)
            .find(|trail| trail.id == id)
    }

    /// The record that the user follows.
    pub fn followed(&self) -> Option<RecordId> {
        self.followed.as_ref().map(|trail| trail.id)
    }

    /// Whether the user is waiting for the next record of a topic, to follow it.
    pub fn is_awaiting(&self) -> bool {
        self.awaited.is_some()
    }

    /// Stops following the current record, and follows the next record of `topic` instead.
    pub(crate) fn follow_next(&mut self, topic: &str) {
        self.followed = None;
        self.awaited = Some(topic.to_owned());
    }

    /// Starts a trail for each record that the lesson highlights. A record whose key is not in the dictionary yet gets
    /// its trail in a later call.
    pub(in crate::derived::projections) fn expect(&mut self, highlighted: &[RecordName], texts: &Dictionary) {
        for id in highlighted
            .iter()
            .filter_map(|name| Some((texts.find_key(&name.subject)?, name.sequence)))
        {
            if self.highlighted.iter().all(|trail| trail.id != id) {
                self.highlighted.push(Trail { id, hops: Vec::new() });
            }
        }
    }

    #[inline]
    pub(super) fn is_wanted(&self) -> bool {
        !self.highlighted.is_empty() || self.followed.is_some() || self.awaited.is_some()
    }

    /// Extends the trails with an event. `hop` is the record that the event moves, with its step, if it is about a
    /// single one. Otherwise only a leader's append counts, as a step for each record of its batch.
    pub(super) fn absorb(&mut self, event: &Event, hop: Option<(RecordId, Hop)>, region: Region, world: &World) {
        // In a topic with several sources, a subject also names its source. Strip the source so that the record keeps
        // its id.
        let original = |(subject, sequence): RecordId| (world.dictionary().original(subject), sequence);
        if let Some((id, hop)) = hop {
            let id = original(id);
            // The user has asked to follow the next record of this topic.
            if self.awaited.take_if(|topic| begins(hop, topic, world)).is_some() {
                self.followed = Some(Trail { id, hops: Vec::new() });
            }
            return self.add(id, region, hop);
        }
        let (
            NodeId::Broker(broker),
            Fact::Appended {
                partition,
                base_offset,
                as_leader: true,
                ..
            },
        ) = (event.node, event.fact)
        else {
            return;
        };
        let replica = world.replica_at(BrokerId(broker), partition);
        let entry = replica.and_then(|replica| replica.log().entries_from(base_offset).next());
        for (offset, record) in entry.into_iter().flat_map(LogEntry::records) {
            self.add(
                original((record.subject, record.sequence)),
                region,
                Hop::Stored(partition, offset),
            );
        }
    }

    fn add(&mut self, id: RecordId, region: Region, hop: Hop) {
        for trail in self
            .highlighted
            .iter_mut()
            .chain(&mut self.followed)
            .filter(|trail| trail.id == id)
        {
            if trail.hops.len() < Self::MAX_HOPS && !trail.hops.contains(&(region, hop)) {
                trail.hops.push((region, hop));
            }
        }
    }
}

/// Whether the hop is the first one of a record that is meant for the topic.
fn begins(hop: Hop, topic: &str, world: &World) -> bool {
    let setup = world.setup();
    // Nothing sends to the output of an application or of MirrorMaker directly, so its records can begin in any topic.
    let is_derived = setup.groups.iter().any(|group| group.application.has_output_to(topic))
        || setup.systems.regions.is_remote_topic(topic);
    match hop {
        Hop::Reached(System::Service) => is_derived || setup.systems.service_topic == topic,
        Hop::Sent(Party::Producers, partition) => {
            is_derived
                || setup
                    .find_topic(topic)
                    .and_then(|index| world.on_topic(index).topic_id())
                    == Some(partition.topic)
        }
        _ => false,
    }
}
