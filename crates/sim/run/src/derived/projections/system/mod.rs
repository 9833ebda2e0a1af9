//! Tracks how records move between all parts of a run, for the map in the view *System*.
//!
//! All data comes from the events of the run, and is bounded in size.

mod record_flow;
mod trails;

pub use record_flow::RecordFlow;
pub use trails::{Hop, Trail, Trails};

use super::fetches::Fetch;
use super::traffic::RecordId;
use partitura_engine::apps::application::StreamOperation;
use partitura_engine::base::{
    EventId, GroupIndex, KeyId, Micros, NodeId, Offset, PartitionId, ShortMap, System, TopicId, grown,
};
use partitura_engine::command::Region;
use partitura_engine::sim::World;
use partitura_engine::trace::{Event, Fact};

/// A writer or a reader of a partition. An application is identified by the index of its group in the setup.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Party {
    /// The producers of the topic.
    Producers,
    /// The producers of an application: for its output, its retries and its dead letters.
    Output(GroupIndex),
    /// An external system that writes to Kafka.
    System(System),
    /// The consumers of an application.
    Group(GroupIndex),
    /// The members of a share group, identified by its index among the share groups.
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
    /// The flow of records of each writer and reader, by topic and partition.
    partitions: Vec<Vec<Vec<(Party, RecordFlow)>>>,
    /// The time of the first `send()` since the leader's last append, by topic and partition.
    unstored_since_us: Vec<Vec<Option<Micros>>>,
    /// The records that the database commits, that Connect reads from it, and that the consumers of other brokers
    /// process.
    systems: Vec<(System, RecordFlow)>,
    /// The number of distinct records processed, by application and subject. Only for applications that count records.
    counted: ShortMap<(GroupIndex, KeyId), u32>,
}

impl RegionTraffic {
    /// The maximum number of subjects whose expected counts are kept, across all applications.
    const MAX_COUNTED: usize = 256;

    /// Returns the flow of records that `party` has written to or read from the partition, or `None` if there were
    /// none.
    pub fn flow(&self, party: Party, partition: PartitionId) -> Option<&RecordFlow> {
        let parties = self.of_topic(partition.topic).get(usize::from(partition.index))?;
        parties.iter().find(|(other, _)| *other == party).map(|(_, flow)| flow)
    }

    /// Returns the number of records that all writers send to the partition in a second.
    pub fn written_per_s(&self, partition: PartitionId, now: Micros) -> f64 {
        let parties = self.of_topic(partition.topic).get(usize::from(partition.index));
        let is_writer = |(party, _): &&(Party, RecordFlow)| !matches!(party, Party::Group(_) | Party::ShareGroup(_));
        parties
            .into_iter()
            .flatten()
            .filter(is_writer)
            .map(|(_, flow)| flow.per_s(now))
            .sum()
    }

    /// Returns the partition index and the flow of records for each partition of `topic` that `party` has written or
    /// read.
    pub fn flows(&self, party: Party, topic: TopicId) -> impl Iterator<Item = (u16, &RecordFlow)> {
        let indexes = (0..).take(self.of_topic(topic).len());
        indexes.filter_map(move |index| Some((index, self.flow(party, topic.partition_at(index))?)))
    }

    /// Returns the time of the first `send()` to the partition since its leader's last append, or `None` if there was
    /// none.
    pub fn unstored_since_us(&self, partition: PartitionId) -> Option<Micros> {
        let topic = self.unstored_since_us.get(usize::from(partition.topic.0))?;
        *topic.get(usize::from(partition.index))?
    }

    /// The records that have reached a system outside Kafka: the database, Connect, or the consumers of a product such
    /// as RabbitMQ.
    pub fn of_system(&self, system: System) -> Option<&RecordFlow> {
        self.systems
            .iter()
            .find(|(other, _)| *other == system)
            .map(|(_, flow)| flow)
    }

    /// Returns the correct result for an application that counts: each subject with its number of distinct records.
    pub fn expected_counts(&self, application: GroupIndex) -> impl Iterator<Item = (KeyId, u32)> {
        let own = self.counted.iter().filter(move |((of, _), _)| *of == application);
        own.map(|((_, subject), count)| (*subject, *count))
    }

    fn of_topic(&self, topic: TopicId) -> &[Vec<(Party, RecordFlow)>] {
        self.partitions.get(usize::from(topic.0)).map_or(&[], Vec::as_slice)
    }

    #[inline]
    fn flow_mut(&mut self, party: Party, partition: PartitionId) -> &mut RecordFlow {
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

    /// Counts the event. Returns the record and its hop if the event is a step on a record's path.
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
                // Track since when the partition has records that are sent but not stored. An append resets this.
                self.unstored_mut(partition).get_or_insert(event.at);
                self.flow_mut(party, partition).add(event.at, (subject, sequence));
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
                let flow = self.flow_mut(Party::Group(application), partition);
                flow.add(event.at, (subject, sequence));
                // `reach` is true only the first time, so a record that is processed again is not counted twice.
                if flow.reach(offset)
                    && world.setup().groups[application].application.stream.operation == StreamOperation::Count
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
        let flow = self.flow_mut(party, partition);
        flow.add(event.at, id);
        flow.reach(offset);
        Some((id, Hop::Read(party, event.node, partition)))
    }

    fn count(&mut self, application: GroupIndex, subject: KeyId) {
        if self.counted.len() < Self::MAX_COUNTED || self.counted.contains_key(&(application, subject)) {
            *self.counted.or_default((application, subject)) += 1;
        }
    }
}

#[inline]
fn entry<K: PartialEq>(list: &mut Vec<(K, RecordFlow)>, key: K) -> &mut RecordFlow {
    let index = list.iter().position(|(other, _)| *other == key).unwrap_or_else(|| {
        list.push((key, RecordFlow::default()));
        list.len() - 1
    });
    &mut list[index].1
}

/// The movement of records in the whole run.
#[derive(Debug, Clone, Default)]
pub struct SystemTraffic {
    /// The paths of the records that the lesson highlights or the user follows.
    pub trails: Trails,
    east: RegionTraffic,
    west: RegionTraffic,
    absorbed_in_west: EventId,
}

impl SystemTraffic {
    /// Returns the traffic of a region. In a run with one region, all traffic is in the east.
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

    /// Counts the records that a real client has fetched as a member of a group.
    pub(super) fn fetched(&mut self, event: &Event, fetch: &Fetch, world: &World) {
        let flow = self.east.flow_mut(Party::Group(fetch.group), fetch.partition);
        for (offset, id, _) in fetch.records(world) {
            flow.add(event.at, id);
            flow.reach(offset);
        }
    }

    /// Processes the new events of the west region, which is a separate `World` with its own trace.
    pub(super) fn absorb_west(&mut self, east: &World) {
        let Some(west) = east.region(Region::West) else { return };
        for event in west.trace().since(self.absorbed_in_west) {
            self.absorb(event, Region::West, west);
        }
        self.absorbed_in_west = west.trace().count();
    }
}
