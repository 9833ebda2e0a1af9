//! A minimal world for tests: two simplified brokers, and consumers that send requests to them.
//!
//! Both brokers have all logs and metadata. Broker 1 coordinates the group at first. A fetch waits for records, as at a
//! real broker.

use super::little_broker::led_by;
use crate::apps::consumer_app::{ConsumerApp, ConsumerAppConfig};
use crate::apps::ctx::AppCtx;
pub(super) use crate::base::SECOND;
use crate::base::{BrokerId, Dictionary, Micros, NodeId, Offset, PartitionId, Random, TopicId};
use crate::client::consumer::{Consumer, ConsumerConfig};
use crate::log::{BatchBuilder, CoordinatorRecord, Log, Record};
use crate::node::{CoordinatorTimer, Ctx, Input, NodeCommand, Outbox, Timer};
use crate::server::coordinator::partition_for::partition_for;
use crate::server::coordinator::tests::harness::coordinator;
use crate::server::coordinator::{Coordinator, CoordinatorEvent, GroupCoordinatorConfig};
use crate::trace::{Fact, Trace};
use crate::wire::{Api, BrokerState, Channel, Message, MetadataImage, Request, TopicState};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

pub(super) const MILLI: Micros = 1_000;
pub(super) const TOPIC: TopicId = TopicId(3);
/// Latency from one node to another.
pub(super) const LATENCY: Micros = 500;

pub(super) fn partition(index: u16) -> PartitionId {
    PartitionId { topic: TOPIC, index }
}

#[derive(Debug)]
pub(super) enum Due {
    Start(u8),
    ToConsumer(u8, NodeId, Message),
    ToBroker(BrokerId, NodeId, Request),
    ConsumerTimer(u8, Timer),
    CoordinatorTimer(CoordinatorTimer),
    /// The wait of a parked fetch ends.
    FetchOver(NodeId, u32),
}

pub(super) struct LittleWorld {
    pub(super) now: Micros,
    pub(super) image: MetadataImage,
    pub(super) coordinator: Coordinator,
    pub(super) consumers: BTreeMap<u8, ConsumerApp>,
    pub(super) trace: Trace,
    /// The group's coordinator.
    pub(super) coordinating: BrokerId,
    /// The records in `__consumer_offsets`.
    pub(super) offsets_log: Vec<CoordinatorRecord>,
    /// Whether writes to `__consumer_offsets` stay uncommitted.
    pub(super) hold_stores: bool,
    /// Nodes that neither receive nor send anything. Their connections stay open.
    pub(super) dead: BTreeSet<NodeId>,
    /// Brokers whose process has ended. They refuse connections.
    pub(super) crashed: BTreeSet<BrokerId>,
    /// Brokers that lag behind, with their outdated metadata.
    pub(super) lagging: BTreeMap<BrokerId, MetadataImage>,
    /// The next response of this kind is lost.
    pub(super) lose_next: Option<Api>,
    pub(super) logs: BTreeMap<PartitionId, Log>,
    pub(super) parked: Vec<(BrokerId, NodeId, Request)>,
    pub(super) due: BTreeMap<(Micros, u64), Due>,
    pub(super) last: u64,
    pub(super) random: Random,
    pub(super) dictionary: Dictionary,
    pub(super) downstream: crate::apps::application::Downstream,
}

impl LittleWorld {
    pub(super) fn new(partitions: u16) -> Self {
        let mut dictionary = Dictionary::default();
        dictionary.key("readers");
        let alive = |id| {
            (
                BrokerId(id),
                BrokerState {
                    rack: None,
                    fenced: false,
                    in_controlled_shutdown: false,
                    epoch: 0,
                    incarnation: 1,
                    version: crate::wire::KafkaVersion::V4_4,
                },
            )
        };
        let mut image = MetadataImage {
            offset: 1,
            brokers: [alive(1), alive(2)].into(),
            ..MetadataImage::default()
        };
        image.topics.insert(
            TOPIC,
            TopicState {
                log: None,
                name: "matches".into(),
                partitions,
                unclean: None,
                min_insync_replicas: None,
            },
        );
        for index in 0..partitions {
            image
                .partitions
                .insert(partition(index), led_by(BrokerId(1 + (index % 2) as u8), 0));
        }
        let mut world = Self {
            now: 0,
            image,
            coordinator: coordinator(GroupCoordinatorConfig::default()),
            coordinating: BrokerId(1),
            offsets_log: Vec::new(),
            hold_stores: false,
            consumers: BTreeMap::new(),
            trace: Trace::new(2_000_000),
            dead: BTreeSet::new(),
            crashed: BTreeSet::new(),
            lagging: BTreeMap::new(),
            lose_next: None,
            logs: (0..partitions)
                .map(|index| (partition(index), Log::default()))
                .collect(),
            parked: Vec::new(),
            due: BTreeMap::new(),
            last: 0,
            random: Random::named(7, "little world"),
            dictionary,
            downstream: crate::apps::application::Downstream::default(),
        };
        world.coordinate_at(1);
        world
    }

    /// Makes a broker the coordinator, with the groups and offsets in the log.
    pub(super) fn coordinate_at(&mut self, broker: u8) {
        self.due.retain(|_, due| !matches!(due, Due::CoordinatorTimer(_)));
        self.coordinating = BrokerId(broker);
        self.coordinator = coordinator(GroupCoordinatorConfig::default());
        let log = self.offsets_log.clone();
        self.coordinate(CoordinatorEvent::Elected {
            partition: offsets_partition(),
            log: &mut [crate::log::LogEntry::of_coordinator(log.clone())].into_iter(),
            uncommitted_end: None,
        });
    }

    /// Makes the coordinator resign.
    pub(super) fn resign(&mut self) {
        self.coordinate(CoordinatorEvent::Resigned(offsets_partition()));
    }

    /// Ends the process of a broker, and closes its connections.
    pub(super) fn crash(&mut self, broker: u8) {
        let broker = BrokerId(broker);
        self.crashed.insert(broker);
        self.parked.retain(|(at, _, _)| *at != broker);
        if self.coordinating == broker {
            self.due.retain(|_, due| !matches!(due, Due::CoordinatorTimer(_)));
        }
        self.due
            .retain(|_, due| !matches!(due, Due::ToConsumer(_, from, _) if *from == broker.into()));
        let ids: Vec<u8> = self.consumers.keys().copied().collect();
        for id in ids {
            self.hang_up(broker, NodeId::Consumer(id), Channel::Data);
            self.hang_up(broker, NodeId::Consumer(id), Channel::Coordinator);
        }
    }

    /// Truncates the log at `to`, like that of a new leader with fewer records.
    pub(super) fn truncate(&mut self, index: u16, to: Offset) {
        let old = self.logs.insert(partition(index), Log::default()).expect("it exists");
        let log = self.logs.get_mut(&partition(index)).expect("it exists");
        for entry in old.entries_from(Offset::ZERO).filter(|entry| entry.end_offset() <= to) {
            log.append_as_follower(vec![entry.clone()]);
        }
    }

    /// Adds a partition to the topic.
    pub(super) fn add_partition(&mut self) {
        let topic = self.image.topics.get_mut(&TOPIC).expect("it exists");
        let index = topic.partitions;
        topic.partitions += 1;
        self.image.offset += 1;
        self.image.partitions.insert(partition(index), led_by(BrokerId(1), 0));
        self.logs.insert(partition(index), Log::default());
    }

    /// Starts consumers with these numbers.
    pub(super) fn start(&mut self, ids: &[u8], settings: impl Fn(&mut ConsumerConfig)) {
        self.start_slow(ids, 0, settings);
    }

    /// Starts consumers whose application needs `processing_us` for each record.
    pub(super) fn start_slow(&mut self, ids: &[u8], processing_us: Micros, settings: impl Fn(&mut ConsumerConfig)) {
        let mut app = ConsumerAppConfig::default();
        app.application.processing_us = processing_us;
        let mut config = ConsumerConfig::new("matches");
        settings(&mut config);
        let config = Arc::new(config);
        for id in ids {
            let consumer = Consumer::new(*id, config.clone(), [BrokerId(1), BrokerId(2)].into());
            self.consumers
                .insert(*id, ConsumerApp::new(Arc::new(app.clone()), consumer));
            self.later(0, Due::Start(*id));
        }
    }

    pub(super) fn close(&mut self, id: u8) {
        self.tell(id, Input::Command(NodeCommand::Close));
    }

    /// Writes one batch, and advances the high watermark immediately.
    pub(super) fn write(&mut self, index: u16, records: u32) {
        let subject = self.dictionary.key("match-1").expect("there is room");
        let mut batch = BatchBuilder::new(self.now, u32::MAX);
        for sequence in 1..=records {
            let record = Record {
                key: None,
                subject,
                sequence,
                value: None,
                value_bytes: 100,
                timestamp_delta_us: 0,
            };
            assert!(batch.try_add(record, self.now, &self.dictionary));
        }
        let epoch = self.image.partitions[&partition(index)].leader_epoch;
        self.logs
            .get_mut(&partition(index))
            .expect("it exists")
            .append(batch.build(NodeId::Producer(1), 0, None), epoch);
        for (broker, from, request) in std::mem::take(&mut self.parked) {
            self.answer(broker, from, request, true);
        }
    }

    /// Makes a broker the partition's leader.
    pub(super) fn elect(&mut self, index: u16, leader: u8) {
        let epoch = self.image.partitions[&partition(index)].leader_epoch + 1;
        self.image.offset += 1;
        self.image
            .partitions
            .insert(partition(index), led_by(BrokerId(leader), epoch));
    }

    /// Empties the log, as if the topic was deleted and created again.
    pub(super) fn forget_log(&mut self, index: u16) {
        self.logs.insert(partition(index), Log::default());
    }

    pub(super) fn pass(&mut self, span: Micros) {
        let until = self.now + span;
        while let Some(first) = self.due.first_entry().filter(|first| first.key().0 <= until) {
            self.now = first.key().0;
            let due = first.remove();
            self.happen(due);
        }
        self.now = until;
    }

    fn happen(&mut self, due: Due) {
        match due {
            Due::Start(id) => self.tell(id, Input::Start),
            Due::ToConsumer(id, from, message) => self.tell(id, Input::Message { from, message }),
            Due::ConsumerTimer(id, timer) => self.tell(id, Input::Timer(timer)),
            Due::ToBroker(broker, from, request) => self.answer(broker, from, request, true),
            Due::CoordinatorTimer(timer) => {
                self.coordinate(CoordinatorEvent::Timer(timer));
            }
            Due::FetchOver(client, correlation) => {
                let over = |(_, from, request): &(BrokerId, NodeId, Request)| {
                    *from == client && request.correlation == correlation
                };
                if let Some(index) = self.parked.iter().position(over) {
                    let (broker, from, request) = self.parked.remove(index);
                    self.answer(broker, from, request, false);
                }
            }
        }
    }

    pub(super) fn later(&mut self, span: Micros, due: Due) {
        self.last += 1;
        self.due.insert((self.now + span, self.last), due);
    }

    fn tell(&mut self, id: u8, input: Input) {
        let me = NodeId::Consumer(id);
        if self.dead.contains(&me) {
            return;
        }
        let mut outbox = Outbox::default();
        let mut ctx = Ctx {
            now: self.now,
            me,
            cause: 0,
            random: &mut self.random,
            outbox: &mut outbox,
            trace: &mut self.trace,
            dictionary: &self.dictionary,
            share_states: &mut crate::server::share::ShareStates::default(),
            remote_store: &mut crate::log::RemoteStore::default(),
            shortcuts: &mut crate::node::Shortcuts::new(true),
            record_limit: u64::MAX,
            bug: None,
        };
        self.consumers
            .get_mut(&id)
            .expect("it exists")
            .on(input, &mut AppCtx::new(&mut ctx, &mut self.downstream));
        for (at, timer, _) in outbox.timers {
            self.later(at - self.now, Due::ConsumerTimer(id, timer));
        }
        for (to, message, _, _) in outbox.messages {
            if let (NodeId::Broker(broker), Message::Request(request)) = (to, message) {
                self.later(LATENCY, Due::ToBroker(BrokerId(broker), me, *request));
            }
        }
    }

    /// State, generation and number of members of the group `readers`, as in the coordinator.
    pub(super) fn group(&self) -> String {
        self.coordinator.group("readers").map_or_else(String::new, |group| {
            format!(
                "{} {} {}",
                group.state().name(),
                group.generation(),
                group.members().count()
            )
        })
    }

    /// Number of messages in flight and pending timers.
    pub(super) fn waiting(&self) -> usize {
        self.due.len()
    }

    /// The partitions that a consumer owns.
    pub(super) fn owned(&self, id: u8) -> Vec<u16> {
        self.consumers[&id]
            .consumer()
            .owned()
            .map(|owned| owned.partition.index)
            .collect()
    }

    pub(super) fn committed(&self, index: u16) -> Option<Offset> {
        self.coordinator.group("readers")?.committed(partition(index))
    }

    /// The recorded facts of a consumer.
    pub(super) fn facts(&self, id: u8) -> impl Iterator<Item = Fact> {
        self.trace
            .since(0)
            .filter(move |event| event.node == NodeId::Consumer(id))
            .map(|event| event.fact)
    }

    /// The offsets of one partition that consumers have processed, in order of processing.
    pub(super) fn processed(&self, index: u16) -> Vec<Offset> {
        let of_it = |fact| match fact {
            Fact::RecordProcessed {
                partition: id, offset, ..
            } if id == partition(index) => Some(offset),
            _ => None,
        };
        self.trace.since(0).filter_map(|event| of_it(event.fact)).collect()
    }
}

/// The group's partition of `__consumer_offsets`.
fn offsets_partition() -> PartitionId {
    PartitionId {
        topic: TopicId(9),
        index: partition_for("readers", 50) as u16,
    }
}
