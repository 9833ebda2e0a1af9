//! The second region. It is a world of its own, with its own brokers, controllers and groups. Both worlds share only
//! the time, and the link that MirrorMaker fetches over.

use super::operations::ScheduledTask;
use crate::apps::systems::MirrorStart;
use crate::apps::workload::Rate;
use crate::base::{BrokerId, EventId, GroupIndex, Micros, NodeId, Offset, RecordSet, System, TopicIndex};
use crate::command::{ProcessFault, Region};
use crate::log::{LogEntry, Record};
use crate::server::broker::Replica;
use crate::setup::Setup;
use crate::sim::event_loop::network::link::Parcel;
use crate::sim::event_loop::queue::QueuedEvent;
use crate::sim::{Command, Focus, World};
use crate::trace::{Fact, LedgerMetrics};
use crate::wire::{IsolationLevel, Message};

/// The interval at which the west region's clock catches up with east's. No message crosses the link faster, so none
/// arrives in the past.
const ROUND_US: Micros = 10_000;
/// The number of trace events that the west region keeps. The page shows only those of its MirrorMaker, in the trace of
/// east.
const WEST_EVENTS: usize = 4_096;

/// A message on the link between the regions.
#[derive(Debug, Clone)]
struct Crossing {
    arrival_us: Micros,
    /// The broker that sends or receives the message between the regions.
    broker: BrokerId,
    message: Message,
}

/// Counts of what happened in mirroring to the records that one region's producers have written.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct MirroringCounts {
    /// The sum of the log end offsets of the region's topic.
    pub written: u64,
    /// The number of records in the region's topic that are not mirrored yet. Aborted ones do not count if MirrorMaker
    /// skips them.
    pub not_mirrored: u64,
    /// Number of source records that retention or DeleteRecords removed before MirrorMaker mirrored them. Aborted
    /// records do not count.
    pub never_mirrored: u64,
    /// The number of the region's aborted records that were mirrored, and are ordinary records in the other region.
    pub aborted_mirrored: u64,
    /// The number of records that the group has processed in both regions.
    pub processed_twice: u64,
}

/// The second region, and the link to it.
#[derive(Debug, Clone, Default)]
pub(super) struct RegionLink {
    /// The second region. Only east has one, and only with `mirror.topic`.
    west: Option<Box<World>>,
    /// The messages that have left for the other region since the last exchange.
    crossing: Vec<Crossing>,
    /// The rate of the mirrored topic before its region went down, in records per second. A failover continues with it.
    interrupted_rate: u32,
    /// The number of consumers with which the mirrored topic's group starts, also after a failover.
    consumers: u8,
}

impl World {
    pub(crate) fn start_west(&mut self) {
        if !self.setup.systems.regions.is_west
            && let Some(mirrored) = self.mirrored()
        {
            let setup = west_of(&self.setup, mirrored.topic, mirrored.group);
            self.operations.regions.consumers = mirrored.group().consumers;
            self.operations.regions.west = Some(Box::new(World::with_dictionary(&setup, (*self.dictionary).clone())));
            self.queue.push(0, QueuedEvent::Task(ScheduledTask::SyncRegions));
        }
    }

    /// Returns the facts about topics and the group that this region's MirrorMaker starts with. `None` if the setup
    /// lacks the mirrored topic or the remote topic.
    pub(crate) fn mirror_start(&self) -> Option<MirrorStart> {
        let own = self.mirrored()?;
        let regions = &self.setup.systems.regions;
        Some(MirrorStart {
            partitions: own.topic().partitions,
            replication_factor: self.remote_topic()?.topic().replication_factor,
            group: own.group().name().into(),
            knows_group: if regions.is_west {
                regions.has_group_in_east
            } else {
                regions.west_consumers > 0
            },
        })
    }

    /// Executes a command in one region now. It does nothing in a region that the run does not have.
    pub fn command_in(&mut self, region: Region, command: &Command) {
        match (region, &mut self.operations.regions.west) {
            (Region::East, _) => self.command(command),
            (Region::West, Some(west)) => {
                west.run_until(self.now);
                west.command(command);
            }
            (Region::West, None) => {}
        }
    }

    /// Applies a fault to the only MirrorMaker, which runs in west.
    pub(crate) fn fault_mirror_in_west(&mut self, fault: ProcessFault, command: &Command) {
        let node = NodeId::System(System::Mirror);
        match self.region(Region::West).unwrap_or(self).why_not(node, fault) {
            Some(why) => self.had_no_effect(command, why),
            None => self.command_in(Region::West, &Command::Process { node, fault }),
        }
    }

    /// The world of a region; `None` for west in a run with one region.
    #[must_use]
    pub fn region(&self, region: Region) -> Option<&World> {
        match region {
            Region::East => Some(self),
            Region::West => self.operations.regions.west.as_deref(),
        }
    }

    /// The topic that MirrorMaker mirrors, with the group whose offsets it translates. `None` if no topic is mirrored.
    #[must_use]
    pub fn mirrored(&self) -> Option<Focus<'_>> {
        Some(self.on_topic(self.setup.find_topic(&self.setup.systems.regions.topic)?))
    }

    /// The remote topic that mirrors the other region's topic, with the group whose offsets are translated. `None` if
    /// there is no such topic.
    #[must_use]
    pub fn remote_topic(&self) -> Option<Focus<'_>> {
        let topic = self.setup.find_topic(&self.setup.systems.regions.remote_topic())?;
        Some(self.on(topic, self.mirrored()?.group))
    }

    /// Runs the west region up to the current time, and exchanges the messages on the link between the regions.
    pub(crate) fn sync_with_west(&mut self) {
        let Some(mut west) = self.operations.regions.west.take() else {
            return;
        };
        // Mirrored records use east's key ids, so west takes over east's dictionary, unless it would lose keys by that.
        if west.dictionary.key_count() <= self.dictionary.key_count() {
            west.dictionary = self.dictionary.clone();
        }
        west.arrive_from(self);
        let seen = west.trace.count();
        west.run_until(self.now);
        self.arrive_from(&mut west);
        // Copy the events of west's MirrorMaker into east's trace, without a cause (0).
        for event in west.trace.since(seen) {
            if let Fact::Mirrored { .. } | Fact::OffsetsTranslated { .. } | Fact::TaskFailed = event.fact {
                self.trace.record(self.now, event.node, 0, event.fact);
            }
        }
        self.operations.regions.west = Some(west);
        self.queue
            .push(self.now + ROUND_US, QueuedEvent::Task(ScheduledTask::SyncRegions));
    }

    /// Puts the messages that a system has addressed to the other region on the link, with the link's latency.
    #[inline(never)]
    pub(crate) fn send_remotely(&mut self) {
        let arrival_us = self.now + self.setup.systems.regions.latency_us;
        let sent = self.outbox.remote.drain(..);
        self.operations
            .regions
            .crossing
            .extend(sent.map(|(broker, message)| Crossing {
                arrival_us,
                broker,
                message,
            }));
    }

    /// Queues the messages that the other region has put on the link.
    fn arrive_from(&mut self, other: &mut World) {
        for Crossing {
            arrival_us,
            broker,
            message,
        } in other.operations.regions.crossing.drain(..)
        {
            // A request goes to this region's end of the link, which stands in for the other region's MirrorMaker.
            // Anything else is for this region's own MirrorMaker.
            let to = NodeId::System(if let Message::Request(_) = message {
                System::Link
            } else {
                System::Mirror
            });
            let parcel = Parcel {
                from: broker.into(),
                to,
                message,
                // The cause is in the trace of the other region, so it has no id here.
                cause: 0,
                sent: self.now,
                incarnation: self.processes.incarnation(to),
            };
            self.queue.push(arrival_us.max(self.now), QueuedEvent::Message(parcel));
        }
    }

    /// Executes the commands `region` and `failover` in both regions.
    pub(crate) fn order_regions(&mut self, command: &Command, cause: EventId) {
        let Some(mut west) = self.operations.regions.west.take() else {
            return self.had_no_effect(command, "there is only one region: set mirror.topic");
        };
        west.run_until(self.now);
        // The clients keep their rate, also while their region is down and sends nothing. `interrupted_rate` remembers
        // it.
        let rate_in = |world: &World| world.mirrored().map_or(0, Focus::rate);
        let current_rate = rate_in(self).max(rate_in(&west));
        let rate = if current_rate > 0 {
            current_rate
        } else {
            self.operations.regions.interrupted_rate
        };
        // A failover starts this many consumers in the new region.
        let consumers = self.operations.regions.consumers;
        // A region that goes down or up leaves the rate for a later failover, which uses it up.
        self.operations.regions.interrupted_rate = if matches!(command, Command::Region { .. }) {
            rate
        } else {
            0
        };

        // West has a trace of its own, in which the event of the command does not exist.
        for (own, world, cause) in [(Region::East, &mut *self, cause), (Region::West, &mut *west, 0)] {
            match *command {
                Command::Region { region, is_up } if region == own => world.switch_region(is_up, cause),
                Command::Failover(region) if region == own => world.serve(rate, consumers, command, cause),
                // The region that is left gets a rate of 0, and no consumers.
                Command::Failover(_) => world.serve(0, 0, command, cause),
                _ => {}
            }
        }
        self.operations.regions.west = Some(west);
    }

    /// Kills all processes of the region, or starts its cluster again. Clients come back only with a failover.
    fn switch_region(&mut self, is_up: bool, cause: EventId) {
        let mut nodes: Vec<NodeId> = (1..=self.setup.controllers).map(NodeId::Controller).collect();
        nodes.extend(self.cluster_brokers().map(NodeId::from));
        if self.mirror().is_some() {
            nodes.push(NodeId::System(System::Mirror));
        }
        if !is_up {
            nodes.extend(self.members.iter().flatten().copied().map(NodeId::Consumer));
            self.setup
                .topic_indexes()
                .for_each(|topic| self.set_rate(topic, 0, cause));
        }
        let fault = if is_up {
            ProcessFault::Start
        } else {
            ProcessFault::Crash
        };
        nodes.into_iter().for_each(|node| self.fault(node, fault, cause));
    }

    /// Sets the rate of the mirrored topic, and the number of running consumers of its group.
    fn serve(&mut self, rate: u32, consumers: u8, command: &Command, cause: EventId) {
        let Some(Focus { topic, group, .. }) = self.mirrored() else {
            return;
        };
        self.set_rate(topic, rate, cause);
        self.resize(group, consumers, command, cause);
        for consumer in self.members[group].clone() {
            self.fault(NodeId::Consumer(consumer), ProcessFault::Start, cause);
        }
    }

    /// Counts what happened in mirroring to the records written in `region`. `None` in a run with one region.
    #[must_use]
    pub fn mirrored_from(&self, region: Region) -> Option<MirroringCounts> {
        let source = self.region(region)?.mirrored()?;
        let target = self.region(region.other())?;
        let remote_topic = target.remote_topic()?.topic_id();
        let in_remote_topic = target
            .mirror()
            .zip(remote_topic)
            .and_then(|(mirror, id)| mirror.written_to(id));
        let is_mirrored = |record: &Record| in_remote_topic.is_some_and(|all| all.has(record.subject, record.sequence));
        let skips_aborted = target.setup.systems.regions.isolation() == IsolationLevel::ReadCommitted;

        // Compare the source's logs with what MirrorMaker has written to the remote topic.
        let mut not_mirrored = 0;
        let mut aborted_mirrored = 0;
        // Each replica deletes by its own clock, so the leader can still have what a follower has deleted.
        let deleted = &source.writes().identities.deleted;
        // The records that count as deleted and are not mirrored, but that MirrorMaker can still get.
        let mut still_there = RecordSet::default();
        for log in source.leaders_or_longest().map(Replica::log) {
            for entry in log.entries_from(log.start()) {
                let records = &entry.batch.records()[entry.index_of(log.start())..];
                // MirrorMaker mirrors in order, so if the first and last record of a batch are mirrored, all between
                // them are.
                let missing = if records.first().into_iter().chain(records.last()).all(is_mirrored) {
                    0
                } else {
                    let missing = || records.iter().filter(|record| !is_mirrored(record));
                    for record in missing().filter(|record| deleted.contains(record.subject, record.sequence)) {
                        still_there.insert(record.subject, record.sequence);
                    }
                    missing().count()
                };
                let is_aborted = log.is_aborted(entry);
                if !(is_aborted && skips_aborted) {
                    not_mirrored += missing as u64;
                }
                if is_aborted {
                    aborted_mirrored += (records.len() - missing) as u64;
                }
            }
        }

        let written = source.leaders_or_longest().map(|replica| replica.log().end().0).sum();
        // A sink has the records that the group has processed in its region.
        let source_sink = source.applied();
        let target_sink = target.remote_topic()?.applied();
        let twice = source_sink
            .zip(target_sink)
            .map_or(0, |(here, there)| here.common(there));
        Some(MirroringCounts {
            written,
            not_mirrored,
            // The deleted records that the remote topic lacks, except those that can still be mirrored.
            never_mirrored: in_remote_topic.map_or_else(|| deleted.count(), |all| all.lacking(deleted).count())
                - still_there.count(),
            aborted_mirrored,
            processed_twice: twice,
        })
    }

    /// The ledger (lost and duplicated records) of the remote topic that mirrors the topic of `region`. `None` in a run
    /// with one region.
    #[must_use]
    pub fn ledger_of_remote_topic(&self, region: Region) -> Option<LedgerMetrics> {
        Some(self.region(region.other())?.remote_topic()?.ledger())
    }

    /// Counts the records in one region's topic that the group has processed in neither region. Scans the whole topic.
    /// `None` in a run with one region.
    #[must_use]
    pub fn unprocessed_from(&self, region: Region) -> Option<u64> {
        let source = self.region(region)?.mirrored()?;
        let sinks = [source.applied(), self.region(region.other())?.remote_topic()?.applied()];
        let entries = source
            .leaders_or_longest()
            .flat_map(|replica| replica.log().entries_from(Offset::ZERO));
        let records = entries.flat_map(LogEntry::records);
        let is_new = |subject, sequence| !sinks.iter().flatten().any(|sink| sink.has(subject, sequence));
        Some(
            records
                .filter(|(_, record)| is_new(record.subject, record.sequence))
                .count() as u64,
        )
    }
}

impl<'w> Focus<'w> {
    /// Returns the topic in the west region that has the same records, with the same group: the remote topic of the
    /// mirrored topic, or the source of the remote topic. `None` for other topics and groups, and for a focus in west.
    #[must_use]
    pub fn in_west(self) -> Option<Self> {
        let west = self.world().operations.regions.west.as_deref()?;
        let own = west.mirrored()?;
        let remote_topic = west.remote_topic()?;
        let mut pairs = [(own, remote_topic), (remote_topic, own)].into_iter();
        pairs.find_map(|(like, other)| ((like.topic, like.group) == (self.topic, self.group)).then_some(other))
    }

    /// Returns the topic that the records were first written to. For a remote topic, that is its source in the west
    /// region, unless producers write to the remote topic itself.
    #[must_use]
    pub fn origin(self) -> Self {
        let is_remote_topic = self.setup.systems.regions.is_remote_topic(&self.topic().name) && self.writes().sent == 0;
        if !is_remote_topic {
            return self;
        }
        let west = self.world().operations.regions.west.as_deref();
        west.and_then(World::mirrored).unwrap_or(self)
    }

    /// Returns the region that the topic's records come from, and their mirroring counts. For the remote topic, that
    /// region is west. `None` for a topic that MirrorMaker does not touch.
    #[must_use]
    pub fn in_both_regions(self) -> Option<(Region, MirroringCounts)> {
        let regions = &self.setup.systems.regions;
        let name = &self.topic().name;
        let region = if regions.is_remote_topic(name) {
            Region::West
        } else {
            Region::East
        };
        if !regions.concerns(name) {
            return None;
        }
        Some((region, self.mirrored_from(region)?))
    }
}

/// Derives the setup of the west region from east's: the same cluster, topics and groups. Only the mirrored `topic` has
/// traffic, and only its `group` has consumers.
fn west_of(east: &Setup, topic: TopicIndex, group: GroupIndex) -> Setup {
    let mut west = east.clone();
    let mut regions = east.systems.regions.clone();
    let remote_topic_in_east = regions.remote_topic();
    let own = &east.groups[group];
    let producers_start_us = east.topics[topic].producers_start_us;
    // West's MirrorMaker knows the group at its start only if the group runs in east from the first record on.
    regions.has_group_in_east = own.consumers > 0 && own.consumers_start_us <= producers_start_us;
    // From here on, `regions.remote_topic()` is west's remote topic, which replaces east's in all names below.
    regions.is_west = true;

    for own in west.topics.iter_mut() {
        own.workload.rate = Rate::default();
        own.workload.listed = Default::default();
        own.share_groups = Default::default();
        if own.name == remote_topic_in_east {
            own.name = regions.remote_topic();
        }
    }
    for own in west.groups.iter_mut() {
        own.consumers = 0;
        for name in own
            .consumer
            .topics
            .iter_mut()
            .filter(|name| ***name == *remote_topic_in_east)
        {
            *name = regions.remote_topic().into();
        }
    }

    west.topics[topic].workload.rate = Rate {
        per_second: regions.west_rate,
        ..Rate::default()
    };
    west.groups[group].consumers = regions.west_consumers;
    // With the same seed, both regions would draw the same random numbers.
    west.seed = !east.seed;
    west.limits.trace_events = WEST_EVENTS;
    west.commands = Default::default();
    west.systems = Default::default();
    west.systems.regions = regions;
    west.systems.offset_flush_interval_us = east.systems.offset_flush_interval_us;
    west
}
