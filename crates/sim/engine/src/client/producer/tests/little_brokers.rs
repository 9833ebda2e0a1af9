//! One producer, and minimal brokers that treat each of its requests as the test says.
//!
//! The brokers share one log per partition, like replicas that are always in sync. They handle the requests of a
//! connection one at a time, in order.

use crate::apps::command::AppCommand;
use crate::apps::producer_app::ProducerApp;
use crate::apps::workload::Subjects;
pub(super) use crate::base::SECOND;
use crate::base::{BrokerId, Dictionary, ErrorCode, LeaderEpoch, Micros, NodeId, Offset, PartitionId, Random, TopicId};
use crate::client::producer::{Producer, ProducerConfig};
use crate::log::{Batch, Log};
use crate::node::{Ctx, Input, Outbox, Timer};
use crate::trace::{Event, Fact, Trace};
use crate::wire::{
    Channel, InitProducerIdResponse, Message, MetadataImage, MetadataRecord, PartitionState, ProduceRequest,
    ProduceResponse, ProducedPartition, Request, RequestBody, Response, ResponseBody,
};
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::rc::Rc;
use std::sync::Arc;

pub(super) const MILLI: Micros = 1_000;
/// Latency between producer and broker, one way.
pub(super) const LATENCY: Micros = 500;
const TOPIC: TopicId = TopicId(0);
const ME: NodeId = NodeId::Producer(1);

/// Treatment of a produce request.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Treatment {
    /// Handled normally.
    Handled,
    /// Rejected with that error; nothing is appended.
    Refused(ErrorCode),
    /// Appended, but answered with that error.
    AppendedBut(ErrorCode),
    /// Appended, but the broker crashes before it responds.
    AppendedAndGone,
    /// The broker crashes before it appends anything.
    Gone,
    /// Handled after that delay, like the requests behind it.
    Late(Micros),
}

enum Due {
    Timer(Timer),
    /// A request or a closed connection, with the number of the connection that it belongs to.
    ToBroker(BrokerId, u32, Message),
    ToProducer(BrokerId, u32, Message),
    /// The broker handles the next request of its connection.
    Handle(BrokerId, u32),
    /// A request of a closed connection that the broker handles without a response.
    Stray(BrokerId, ProduceRequest),
    Send(&'static str),
}

/// A connection from the broker's point of view.
#[derive(Default)]
struct Connection {
    number: u32,
    closed: bool,
    waiting: VecDeque<Request>,
    busy: bool,
}

pub(super) struct LittleBrokers {
    pub(super) now: Micros,
    pub(super) producer: Producer,
    pub(super) trace: Trace,
    pub(super) image: MetadataImage,
    pub(super) logs: BTreeMap<PartitionId, Log>,
    /// Treatment of the next produce requests. Further ones are handled normally.
    pub(super) treatments: VecDeque<Treatment>,
    /// Brokers that are down: connections are refused.
    pub(super) dead: BTreeSet<BrokerId>,
    /// Brokers that are cut off from the network: no message arrives.
    pub(super) cut: BTreeSet<BrokerId>,
    /// Errors for the next requests for a producer id.
    pub(super) id_errors: VecDeque<ErrorCode>,
    /// Delays after which the remaining produce requests of a closed connection are still handled, one for each
    /// request. Requests without a delay are dropped.
    pub(super) stray_after: VecDeque<Micros>,
    /// Batches that were rejected permanently, with the error, which each further attempt gets as well.
    refused: BTreeMap<(PartitionId, u32), ErrorCode>,
    connections: BTreeMap<BrokerId, Connection>,
    /// Number of the connection that the producer has open to each broker.
    open: BTreeMap<BrokerId, u32>,
    due: BTreeMap<(Micros, u64), Due>,
    last: u64,
    ids: u64,
    random: Random,
    dictionary: Dictionary,
    application: ProducerApp,
    subjects: Subjects,
    outbox: Outbox,
}

pub(super) fn partition(index: u16) -> PartitionId {
    PartitionId { topic: TOPIC, index }
}

impl LittleBrokers {
    /// Two brokers; partition `i` is led by broker `1 + i % 2`.
    pub(super) fn new(partitions: u16, settings: impl Fn(&mut ProducerConfig)) -> Self {
        let mut config = ProducerConfig::new("orders");
        config.linger_us = 0;
        settings(&mut config);
        let bootstrap = [BrokerId(1), BrokerId(2)];
        let mut brokers = Self {
            now: 0,
            producer: Producer::new(1, Arc::new(config), bootstrap.into()),
            trace: Trace::new(1_000_000),
            image: MetadataImage::default(),
            logs: BTreeMap::new(),
            treatments: VecDeque::new(),
            dead: BTreeSet::new(),
            cut: BTreeSet::new(),
            id_errors: VecDeque::new(),
            stray_after: VecDeque::new(),
            refused: BTreeMap::new(),
            connections: BTreeMap::new(),
            open: BTreeMap::new(),
            due: BTreeMap::new(),
            last: 0,
            ids: 40,
            random: Random::named(7, "little brokers"),
            dictionary: Dictionary::default(),
            application: ProducerApp::default(),
            subjects: Subjects::default(),
            outbox: Outbox::default(),
        };
        for broker in bootstrap {
            brokers.image.apply(&MetadataRecord::RegisterBroker {
                broker,
                rack: None,
                incarnation: 1,
                version: crate::wire::KafkaVersion::V4_4,
            });
            brokers.image.apply(&MetadataRecord::BrokerRegistrationChange {
                broker,
                fenced: false,
                in_controlled_shutdown: false,
            });
        }
        let topic = TOPIC;
        let name = "orders".into();
        brokers.image.apply(&MetadataRecord::Topic { topic, name });
        brokers.set_partitions(partitions);
        brokers
    }

    /// Enlarges the topic to that number of partitions.
    pub(super) fn set_partitions(&mut self, partitions: u16) {
        for index in u16::try_from(self.logs.len()).unwrap()..partitions {
            self.logs.insert(partition(index), Log::default());
            self.lead(index, Some(1 + (index % 2) as u8), 0);
        }
    }

    /// Sets the leader and leader epoch of a partition.
    pub(super) fn lead(&mut self, index: u16, leader: Option<u8>, epoch: LeaderEpoch) {
        let replicas: Arc<[BrokerId]> = [BrokerId(1), BrokerId(2)].into();
        let mut state = PartitionState::new(replicas.clone(), replicas, leader.map(BrokerId));
        state.leader_epoch = epoch;
        let partition = partition(index);
        let because = 0;
        self.image.apply(&MetadataRecord::Partition {
            partition,
            state,
            because,
        });
    }

    pub(super) fn start(&mut self) {
        self.tell(Input::Start);
    }

    /// Sends a record with that key now.
    pub(super) fn send(&mut self, key: &str) {
        self.send_to(Some(key), None);
    }

    /// Sends a record now, to `partition` if one is given.
    pub(super) fn send_to(&mut self, key: Option<&str>, partition: Option<u16>) {
        let subject = self.dictionary.key(key.unwrap_or("(no key)")).unwrap();
        let value = self.dictionary.value("some text");
        let send = AppCommand::Send {
            key: key.map(|_| subject),
            subject,
            value,
            partition,
        };
        self.visit(|application, producer, subjects, ctx| application.on_command(send, producer, subjects, ctx));
    }

    pub(super) fn send_at(&mut self, at: Micros, key: &'static str) {
        self.push(at, Due::Send(key));
    }

    /// Advances the time.
    pub(super) fn pass(&mut self, time: Micros) {
        let until = self.now + time;
        while let Some(entry) = self.due.first_entry().filter(|entry| entry.key().0 <= until) {
            let ((at, _), due) = entry.remove_entry();
            self.now = at;
            self.happen(due);
        }
        self.now = until;
    }

    fn happen(&mut self, due: Due) {
        match due {
            Due::Timer(timer) => self.tell(Input::Timer(timer)),
            Due::Send(key) => self.send(key),
            Due::ToBroker(broker, number, message) => self.arrive(broker, number, message),
            Due::ToProducer(broker, number, message) => {
                let open = self.open.entry(broker).or_default();
                if *open == number {
                    *open += u32::from(matches!(message, Message::Disconnect(_)));
                    let from = broker.into();
                    self.tell(Input::Message { from, message });
                }
            }
            Due::Handle(broker, number) => {
                let connection = self.connection(broker);
                if connection.number == number && !connection.closed {
                    self.connection(broker).busy = false;
                    self.work(broker);
                }
            }
            Due::Stray(broker, request) => {
                for (partition, batch) in request.batches {
                    let _ = self.append(broker, partition, batch);
                }
            }
        }
    }

    fn connection(&mut self, broker: BrokerId) -> &mut Connection {
        self.connections.entry(broker).or_default()
    }

    fn arrive(&mut self, broker: BrokerId, number: u32, message: Message) {
        if self.cut.contains(&broker) {
            return;
        }
        let connection = self.connection(broker);
        if number > connection.number {
            self.forget(broker);
            *self.connection(broker) = Connection {
                number,
                ..Connection::default()
            };
        } else if number < connection.number || connection.closed {
            return;
        }
        match message {
            Message::Request(_) if self.dead.contains(&broker) => self.close(broker),
            Message::Request(request) => {
                self.connection(broker).waiting.push_back(*request);
                self.work(broker);
            }
            Message::Disconnect(_) => self.forget(broker),
            Message::Work(_) => {}
            Message::Response(_) | Message::Accepted(_) => {}
        }
    }

    /// Closes the broker's connection, as when its process ends.
    fn close(&mut self, broker: BrokerId) {
        self.forget(broker);
        let number = self.connection(broker).number;
        let message = Message::Disconnect(Channel::Data);
        self.push(self.now + LATENCY, Due::ToProducer(broker, number, message));
    }

    fn forget(&mut self, broker: BrokerId) {
        let connection = self.connection(broker);
        let left = std::mem::take(&mut connection.waiting);
        (connection.closed, connection.busy) = (true, false);
        for request in left {
            if let RequestBody::Produce(produce) = request.body
                && let Some(after) = self.stray_after.pop_front()
            {
                self.push(self.now + after, Due::Stray(broker, produce));
            }
        }
    }

    /// Handles the waiting requests of the broker's connection until one has to wait.
    fn work(&mut self, broker: BrokerId) {
        while !self.connection(broker).busy
            && let Some(request) = self.connection(broker).waiting.pop_front()
        {
            let body = match request.body {
                RequestBody::Produce(ref produce) => match self.treatments.pop_front().unwrap_or(Treatment::Handled) {
                    Treatment::Late(by) => {
                        self.connection(broker).waiting.push_front(request);
                        self.connection(broker).busy = true;
                        self.treatments.push_front(Treatment::Handled);
                        let number = self.connection(broker).number;
                        self.push(self.now + by, Due::Handle(broker, number));
                        return;
                    }
                    Treatment::Gone => return self.close(broker),
                    treatment => {
                        let response = self.produce(broker, produce, treatment);
                        if treatment == Treatment::AppendedAndGone {
                            return self.close(broker);
                        }
                        ResponseBody::Produce(response)
                    }
                },
                RequestBody::Metadata => ResponseBody::Metadata(Arc::new(self.image.clone())),
                RequestBody::InitProducerId => {
                    let error = self.id_errors.pop_front().unwrap_or(ErrorCode::None);
                    self.ids += 1;
                    let producer_id = self.ids;
                    let epoch = 0;
                    ResponseBody::InitProducerId(InitProducerIdResponse {
                        error,
                        producer_id,
                        epoch,
                    })
                }
                _ => panic!("a producer does not ask that"),
            };
            let number = self.connection(broker).number;
            let message = Message::from(Response {
                correlation: request.correlation,
                channel: request.channel,
                body,
            });
            self.push(self.now + LATENCY, Due::ToProducer(broker, number, message));
        }
    }

    fn produce(&mut self, broker: BrokerId, request: &ProduceRequest, treatment: Treatment) -> ProduceResponse {
        let mut partitions = Vec::new();
        for (partition, batch) in &request.batches {
            let is_there = self.stored(partition.index).contains(&batch.ordinal);
            let appended = match treatment {
                Treatment::Refused(error) if error.is_retriable() => Err(error),
                Treatment::Refused(error) if !is_there => {
                    self.refused.insert((*partition, batch.ordinal), error);
                    Err(error)
                }
                Treatment::AppendedBut(error) => self.append(broker, *partition, batch.clone()).and(Err(error)),
                _ => self.append(broker, *partition, batch.clone()),
            };
            partitions.push(ProducedPartition {
                partition: *partition,
                error: appended.err().unwrap_or(ErrorCode::None),
                base_offset: Offset(appended.unwrap_or(0)),
            });
        }
        ProduceResponse {
            record_errors: Vec::new(),
            partitions,
            throttle_ms: 0,
        }
    }

    fn append(&mut self, broker: BrokerId, partition: PartitionId, batch: Rc<Batch>) -> Result<u64, ErrorCode> {
        if self.image.leader(partition) != Some(broker) {
            return Err(ErrorCode::NotLeaderOrFollower);
        }
        if let Some(error) = self.refused.get(&(partition, batch.ordinal)) {
            return Err(*error);
        }
        let epoch = self.image.partitions[&partition].leader_epoch;
        let log = self.logs.get_mut(&partition).unwrap();
        if let Some(sequence) = batch.sequence()
            && let Some(duplicate) = log.producers().check(sequence, batch.len(), false)?
        {
            return Ok(duplicate.base_offset.0);
        }
        Ok(log.append(batch, epoch).0)
    }

    fn push(&mut self, at: Micros, due: Due) {
        self.last += 1;
        self.due.insert((at, self.last), due);
    }

    fn tell(&mut self, input: Input) {
        self.visit(|application, producer, subjects, ctx| application.on(input, producer, subjects, ctx));
    }

    fn visit(&mut self, act: impl FnOnce(&mut ProducerApp, &mut Producer, &mut Subjects, &mut Ctx)) {
        let mut ctx = Ctx {
            now: self.now,
            me: ME,
            cause: 0,
            random: &mut self.random,
            outbox: &mut self.outbox,
            trace: &mut self.trace,
            dictionary: &self.dictionary,
            share_states: &mut crate::server::share::ShareStates::default(),
            remote_store: &mut crate::log::RemoteStore::default(),
            shortcuts: &mut crate::node::Shortcuts::new(true),
            record_limit: u64::MAX,
            bug: None,
        };
        act(&mut self.application, &mut self.producer, &mut self.subjects, &mut ctx);
        for (to, message, ..) in std::mem::take(&mut self.outbox.messages) {
            let NodeId::Broker(broker) = to else { continue };
            let open = self.open.entry(BrokerId(broker)).or_default();
            let number = *open;
            *open += u32::from(matches!(message, Message::Disconnect(_)));
            self.push(self.now + LATENCY, Due::ToBroker(BrokerId(broker), number, message));
        }
        for (at, timer, _) in std::mem::take(&mut self.outbox.timers) {
            self.push(at, Due::Timer(timer));
        }
    }

    /// Ordinals of the records in the partition's log, in log order.
    pub(super) fn stored(&self, index: u16) -> Vec<u32> {
        let entries = self.logs[&partition(index)].entries_from(Offset::ZERO);
        let ordinals = entries.flat_map(|entry| entry.batch.ordinal..entry.batch.ordinal + entry.batch.len());
        ordinals.collect()
    }

    pub(super) fn events(&self) -> impl Iterator<Item = &Event> {
        self.trace.since(0)
    }

    pub(super) fn facts(&self) -> impl Iterator<Item = Fact> {
        self.events().map(|event| event.fact)
    }

    /// Times of the events that match.
    pub(super) fn times(&self, of: impl Fn(&Fact) -> bool) -> Vec<Micros> {
        let events = self.events().filter(|event| of(&event.fact));
        events.map(|event| event.at).collect()
    }

    pub(super) fn count(&self, of: impl Fn(&Fact) -> bool) -> usize {
        self.facts().filter(of).count()
    }
}
