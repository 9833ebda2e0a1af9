//! How records move between all parts of a run, for the map of the view *System*.
//!
//! All of it is counted from the events of the run, and bounded.

mod passage;
mod trails;

pub use passage::Passage;
pub use trails::{Hop, Trail, Trails};

use super::fetches::Fetch;
use super::traffic::RecordId;
use partitura_engine::apps::application::Operation;
use partitura_engine::base::{EventId, KeyId, Micros, NodeId, Offset, PartitionId, System, TopicId, grown};
use partitura_engine::sim::World;
use partitura_engine::trace::{Event, Fact, Region};
use std::collections::BTreeMap;

/// Who writes a partition, or reads it. An application has the place of its group in the setup.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Party {
    /// The producers of the topic.
    Producers,
    /// The producers of an application: for its output, its retries and its dead letters.
    Output(usize),
    /// A system around Kafka that writes.
    System(System),
    /// The consumers of an application.
    Group(usize),
    /// The members of a share group, by its place among the share groups.
    ShareGroup(u8),
}

impl Party {
    fn writing(node: NodeId, topic: TopicId, world: &World) -> Self {
        match node {
            NodeId::System(system) if system != System::Console => Self::System(system),
            NodeId::Relay(number) => {
                (world.application_of(NodeId::Consumer(number))).map_or(Self::Producers, Self::Output)
            }
            NodeId::External(_) => world.group_writing(node, topic).map_or(Self::Producers, Self::Output),
            _ => Self::Producers,
        }
    }
}

/// The movement of records in one region.
#[derive(Debug, Clone, Default)]
pub struct RegionTraffic {
    /// By topic and partition.
    partitions: Vec<Vec<Vec<(Party, Passage)>>>,
    /// By topic and partition: since when records are sent, and none is stored.
    unstored_since_us: Vec<Vec<Option<Micros>>>,
    /// What the database commits, Connect reads from it, and the consumers of other brokers process.
    systems: Vec<(System, Passage)>,
    /// For applications that count: the records about each subject that they have processed, each only once.
    counted: BTreeMap<(usize, KeyId), u32>,
}

impl RegionTraffic {
    /// The subjects whose right counts are kept, for all applications together.
    const MAX_COUNTED: usize = 256;

    /// The records that a party has written to a partition, or read from it.
    pub fn passage(&self, party: Party, partition: PartitionId) -> Option<&Passage> {
        let parties = self.of_topic(partition.topic).get(usize::from(partition.index))?;
        parties
            .iter()
            .find(|(other, _)| *other == party)
            .map(|(_, passage)| passage)
    }

    /// The records that a party has written or read, for each partition of a topic that it has used.
    pub fn passages(&self, party: Party, topic: TopicId) -> impl Iterator<Item = (u16, &Passage)> {
        let indexes = (0..).take(self.of_topic(topic).len());
        indexes.filter_map(move |index| Some((index, self.passage(party, topic.partition_at(index))?)))
    }

    /// When the first record was sent to the partition since its leader has last stored one; `None` if none was.
    pub fn unstored_since_us(&self, partition: PartitionId) -> Option<Micros> {
        let topic = self.unstored_since_us.get(usize::from(partition.topic.0))?;
        *topic.get(usize::from(partition.index))?
    }

    /// The records that have reached a system outside Kafka: the database, Connect, or the consumers of a product such
    /// as RabbitMQ.
    pub fn of_system(&self, system: System) -> Option<&Passage> {
        self.systems
            .iter()
            .find(|(other, _)| *other == system)
            .map(|(_, passage)| passage)
    }

    /// What the counts of an application should be: each subject, with the number of its records.
    pub fn right_counts(&self, application: usize) -> impl Iterator<Item = (KeyId, u32)> {
        let own = self.counted.iter().filter(move |((of, _), _)| *of == application);
        own.map(|((_, subject), count)| (*subject, *count))
    }

    fn of_topic(&self, topic: TopicId) -> &[Vec<(Party, Passage)>] {
        self.partitions.get(usize::from(topic.0)).map_or(&[], Vec::as_slice)
    }

    #[inline]
    fn passage_mut(&mut self, party: Party, partition: PartitionId) -> &mut Passage {
        let topic = grown(&mut self.partitions, partition.topic.0.into());
        entry(grown(topic, partition.index.into()), party)
    }

    #[inline]
    fn unstored_mut(&mut self, partition: PartitionId) -> &mut Option<Micros> {
        grown(
            grown(&mut self.unstored_since_us, partition.topic.0.into()),
            partition.index.into(),
        )
    }

    /// Counts the event, and returns the record and its hop, if it is one.
    #[inline]
    fn absorb(&mut self, event: &Event, world: &World) -> Option<(RecordId, Hop)> {
        match event.fact {
            Fact::RecordSent {
                partition,
                subject,
                sequence,
                ..
            } => {
                let party = Party::writing(event.node, partition.topic, world);
                self.unstored_mut(partition).get_or_insert(event.at);
                self.passage_mut(party, partition).add(event.at, (subject, sequence));
                Some(((subject, sequence), Hop::Sent(party, partition)))
            }
            Fact::Appended {
                partition,
                as_leader: true,
                ..
            } => {
                *self.unstored_mut(partition) = None;
                None
            }
            Fact::RecordProcessed {
                partition,
                offset,
                subject,
                sequence,
                ..
            } => {
                let application = world.application_of(event.node)?;
                let passage = self.passage_mut(Party::Group(application), partition);
                passage.add(event.at, (subject, sequence));
                if passage.reach(offset)
                    && world.setup().groups[application].application.stream.operation == Operation::Count
                {
                    self.count(application, world.dictionary().original(subject));
                }
                Some((
                    (subject, sequence),
                    Hop::Read(Party::Group(application), event.node, partition),
                ))
            }
            Fact::RecordSentOn {
                partition,
                offset,
                subject,
                sequence,
                ..
            }
            | Fact::RecordSkipped {
                partition,
                offset,
                subject,
                sequence,
            } => {
                let party = Party::Group(world.application_of(event.node)?);
                self.pass(party, partition, offset, event, (subject, sequence))
            }
            Fact::ShareProcessed {
                group,
                partition,
                offset,
                subject,
                sequence,
                ..
            } => self.pass(Party::ShareGroup(group), partition, offset, event, (subject, sequence)),
            Fact::AttemptFailed { subject, sequence, .. } => {
                Some(((subject, sequence), Hop::Failed(world.application_of(event.node)?)))
            }
            Fact::RequestTaken { subject, sequence }
            | Fact::RowCommitted { subject, sequence }
            | Fact::ChangeCaptured { subject, sequence }
            | Fact::MessageProcessed { subject, sequence, .. } => {
                let NodeId::System(system) = event.node else {
                    return None;
                };
                entry(&mut self.systems, system).add(event.at, (subject, sequence));
                Some(((subject, sequence), Hop::Reached(system)))
            }
            _ => None,
        }
    }

    fn pass(
        &mut self,
        party: Party,
        partition: PartitionId,
        offset: Offset,
        event: &Event,
        id: RecordId,
    ) -> Option<(RecordId, Hop)> {
        let passage = self.passage_mut(party, partition);
        passage.add(event.at, id);
        passage.reach(offset);
        Some((id, Hop::Read(party, event.node, partition)))
    }

    fn count(&mut self, application: usize, subject: KeyId) {
        if self.counted.len() < Self::MAX_COUNTED || self.counted.contains_key(&(application, subject)) {
            *self.counted.entry((application, subject)).or_default() += 1;
        }
    }
}

#[inline]
fn entry<K: PartialEq>(list: &mut Vec<(K, Passage)>, key: K) -> &mut Passage {
    let index = list.iter().position(|(other, _)| *other == key).unwrap_or_else(|| {
        list.push((key, Passage::default()));
        list.len() - 1
    });
    &mut list[index].1
}

/// The movement of records in the whole run.
#[derive(Debug, Clone, Default)]
pub struct SystemTraffic {
    /// The ways of the records of the story.
    pub trails: Trails,
    east: RegionTraffic,
    west: RegionTraffic,
    absorbed_in_west: EventId,
}

impl SystemTraffic {
    /// A run with one region has only east.
    pub fn of(&self, region: Region) -> &RegionTraffic {
        if region == Region::West { &self.west } else { &self.east }
    }

    #[inline]
    pub(super) fn absorb(&mut self, event: &Event, region: Region, world: &World) {
        let traffic = if region == Region::West {
            &mut self.west
        } else {
            &mut self.east
        };
        let hop = traffic.absorb(event, world);
        if self.trails.is_wanted() {
            self.trails.absorb(event, hop, region, world);
        }
    }

    /// Counts the records that a real member of a group has fetched.
    pub(super) fn fetched(&mut self, event: &Event, fetch: &Fetch, world: &World) {
        let passage = self.east.passage_mut(Party::Group(fetch.group), fetch.partition);
        for (offset, id, _) in fetch.records(world) {
            passage.add(event.at, id);
            passage.reach(offset);
        }
    }

    /// West is a world of its own, with its own events.
    pub(super) fn absorb_west(&mut self, east: &World) {
        let Some(west) = east.region(Region::West) else { return };
        for event in west.trace().since(self.absorbed_in_west) {
            self.absorb(event, Region::West, west);
        }
        self.absorbed_in_west = west.trace().count();
    }
}
