//! Real clients, which connect from outside the simulation. Each `client.id` is a node, and each of its connections a
//! channel. Their messages cross the simulated links, so delays and cuts apply, and the brokers treat them like any
//! other.
//!
//! **Invariant:** the world knows of a real client only what it has sent, and what has reached it.

mod accounting;
mod adoption;
mod delivery;
mod faults;
mod frameworks;
mod injected;
mod late_responses;
mod members;
mod names;
mod outputs;
mod record_locations;
mod report;
mod slots;
mod stalls;

pub use members::RealMember;
pub use record_locations::RealRecordLocation;
pub use report::{
    ExternalClientReport, ExternalMetrics, ExternalRecordReport, ExternalReport, ExternalTopicReport,
    InjectedErrorReport,
};

use super::accounting::ledger::{PartitionLedger, RealWrite, RecentRecords};
use super::event_loop::network::Network;
use super::event_loop::network::link::Parcel;
use super::{Focus, World};
use crate::base::{BrokerId, Dictionary, EventId, GroupIndex, Micros, NodeId, Offset, PartitionId, ShortMap, TopicId};
use crate::log::BatchArrival;
use crate::sim::control::access::learn_names;
use crate::trace::{Fact, Sent};
use crate::wire::{
    Acks, AuthenticationFailure, Channel, ExternalInput, ExternalOutput, ExternalProduce, ExternalRequest,
    InjectedError, Login, Message, ProduceRequest, Proof, Request, RequestBody, SocketId,
};
use injected::InjectedFailure;
use late_responses::LateAcknowledgement;
use names::RecordNames;
use outputs::Outputs;
use slots::Adopted;
use stalls::Stalls;
use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

/// The real clients of a world, and what became of their records.
#[derive(Debug, Clone, Default)]
pub(crate) struct Externals {
    /// The clients, in the order of their numbers, which start at 1. The dictionary has each one's `client.id`.
    clients: Vec<Client>,
    sockets: BTreeMap<SocketId, Socket>,
    names: RecordNames,
    ledgers: BTreeMap<PartitionId, PartitionLedger>,
    recent: RecentRecords,
    late_answers: Vec<LateAcknowledgement>,
    adopted: Adopted,
    /// The end offset of the last records that a client has fetched for a group, by group index, client and partition.
    fetched_to: BTreeMap<(GroupIndex, NodeId, PartitionId), Offset>,
    /// The last trace event that the partition ledgers have processed.
    absorbed: EventId,
    /// Number of the deleted topics that the ledgers know of.
    deleted_topics: usize,
    /// The partition that a real client wrote to last.
    last_written: Option<PartitionId>,
    /// The `acks` of the last write to each topic.
    acks: BTreeMap<TopicId, Acks>,
    /// Whether the next acknowledgement to any real client is to be dropped, as an injected fault.
    next_loses_answer: bool,
    injected: Vec<InjectedErrorReport>,
    /// The responses and disconnects that have reached real clients. `None` until [`World::take_output`] is called,
    /// because nothing takes the output of a replay.
    output: Option<Vec<ExternalOutput>>,
}

/// The state of one real client, which comprises all connections with one `client.id`.
#[derive(Debug, Clone, Default)]
struct Client {
    /// The number of records in the client's Produce requests, including retries.
    sent: u64,
    acknowledged: u64,
    fetched: u64,
    stalls: Stalls,
    outputs: Outputs,
    loses_answer: bool,
}

/// An open connection.
#[derive(Debug, Clone)]
struct Socket {
    client: u8,
    broker: BrokerId,
    /// The authenticated user; `None` until the client has authenticated.
    user: Option<Arc<str>>,
    correlation: u32,
    /// The errors injected into the connection's requests in flight, the oldest first.
    failures: VecDeque<InjectedFailure>,
    /// Whether the broker has closed the connection. Nothing gets through after that.
    is_closed: bool,
    /// The Produce requests in flight, the oldest first.
    writes: VecDeque<OpenWrite>,
    /// The time of the last acknowledgement for each partition.
    acknowledged_us: ShortMap<PartitionId, Micros>,
}

#[derive(Debug, Clone)]
struct OpenWrite {
    correlation: u32,
    sent_us: Micros,
    batches: Vec<RealWrite>,
    /// Whether the write has waited so long that its client may have timed out.
    is_overdue: bool,
}

impl Externals {
    fn client(&mut self, number: u8) -> &mut Client {
        &mut self.clients[usize::from(number) - 1]
    }
}

impl Focus<'_> {
    /// The `acks` of the topic's writes: that of the last write by a real client, or else that of the running
    /// producers. These differ only during a redeployment, and then any that can write without the followers decides.
    #[must_use]
    pub fn acks(self) -> Acks {
        let real = self.topic_id().and_then(|id| self.externals.acks.get(&id));
        let producers = self
            .setup
            .producers_of(self.topic)
            .filter_map(|number| self.producer(number));
        let running = producers.map(|producer| producer.config().acks);
        real.copied()
            .or_else(|| running.min_by_key(|acks| *acks == Acks::All))
            .unwrap_or(self.topic().producer.acks)
    }
}

impl World {
    /// Feeds an action of a real client into the simulation. It takes effect after all other events of this
    /// microsecond, so a replay must call [`World::run_until`] with this time first. An input for a connection that is
    /// not open is ignored.
    pub fn inject(&mut self, input: &ExternalInput) {
        match input {
            ExternalInput::Open {
                socket,
                broker,
                client_id,
            } => self.open_socket(*socket, *broker, client_id),
            ExternalInput::Request(socket, request) => self.send_request(*socket, request, None),
            ExternalInput::Failing(socket, requests, error) => self.send_failing(*socket, requests, error),
            ExternalInput::Authenticated(socket, user) => self.authenticate(*socket, user.as_ref()),
            ExternalInput::Close(socket) => self.close_socket(*socket),
        }
    }

    /// Returns the responses and disconnects that have reached real clients since the last call, in order. The world
    /// collects them only from the first call on.
    pub fn take_output(&mut self) -> Vec<ExternalOutput> {
        std::mem::take(self.externals.output.get_or_insert_default())
    }

    /// Whether a real client has ever connected.
    #[must_use]
    pub fn has_external_clients(&self) -> bool {
        !self.externals.clients.is_empty()
    }

    /// Records a new connection from the real client `client_id` to a broker.
    fn open_socket(&mut self, id: SocketId, broker: BrokerId, client_id: &str) {
        let client = Dictionary::client(&mut self.dictionary, client_id);
        // Clients are numbered from 1 in the order of their arrival, so a number beyond the list is a new client.
        if usize::from(client) > self.externals.clients.len() {
            self.externals.clients.push(Client::default());
        }
        let socket = Socket {
            client,
            broker,
            user: None,
            correlation: 0,
            failures: VecDeque::new(),
            is_closed: false,
            writes: VecDeque::new(),
            acknowledged_us: ShortMap::new(),
        };
        self.externals.sockets.entry(id).or_insert(socket);
    }

    fn authenticate(&mut self, id: SocketId, user: Option<&Arc<str>>) {
        let Some(socket) = self.externals.sockets.get_mut(&id) else {
            return;
        };
        socket.user = user.cloned();
        if user.is_none() {
            let client = NodeId::External(socket.client);
            let why = AuthenticationFailure::WRONG_PASSWORD;
            let fact = Fact::ClientRefused { client, why };
            self.trace.record(self.now, socket.broker.into(), 0, fact);
        }
    }

    /// Sends the request of a real client to its broker, over the simulated network. The part of it that an `injected`
    /// error fails is left out, and the error is kept for the response.
    fn send_request(&mut self, id: SocketId, request: &ExternalRequest, injected: Option<&InjectedError>) {
        let Some(socket) = self.externals.sockets.get_mut(&id) else {
            return;
        };
        socket.correlation = socket.correlation.wrapping_add(1);
        let client = socket.client;
        let broker = socket.broker;
        let correlation = socket.correlation;
        let user = socket.user.clone();
        if let Some(group) = request.new_group() {
            self.externals.names.learn_group(group, &mut self.dictionary);
        }
        // The request may reveal the groups and the output topics of the client's application.
        self.note_outputs(client, request);

        let before = self.trace.count();
        let mut body = request.to_body(|produce| self.produce_request(client, produce));
        match (&mut body, request) {
            (RequestBody::Produce(produce), ExternalRequest::Produce(external)) => {
                self.note_write(id, produce, external);
            }
            // A share group identifies a member by its node, too, which is not part of a real request.
            (RequestBody::ShareFetch(request), _) => request.member.node = NodeId::External(client),
            (RequestBody::ShareGroupHeartbeat(request), _) => request.member.node = NodeId::External(client),
            _ => {}
        }
        if let Some(failure) = injected.map(|injected| self.fail(&mut body, correlation, injected))
            && let Some(socket) = self.externals.sockets.get_mut(&id)
        {
            socket.failures.push_back(failure);
        }

        let login = if self.setup.broker.is_secured {
            let user = user.unwrap_or_else(|| Login::ANONYMOUS.into());
            // The gateway has already checked the credentials. The broker needs the names to record a denial.
            let proof = Proof::Checked;
            learn_names(&mut self.dictionary, &user, &body);
            Some(Arc::new(Login { user, proof }))
        } else {
            None
        };
        let message = Message::from(Request {
            correlation,
            channel: Channel::Socket(id),
            login,
            client_id: Some(Arc::clone(self.dictionary.client_id(client))),
            body,
        });

        // A Produce request is caused by the event of its last record. Other requests have no cause, which is 0.
        let last_event = self.trace.count();
        let cause = if last_event > before { last_event } else { 0 };
        let from = NodeId::External(client);
        let to = broker.into();
        let sent = Sent::from_message(to, &message, message.wire_bytes());
        let cause = self.trace.record(self.now, from, cause, Fact::Sent(sent));
        self.post_external(from, to, message, cause);
    }

    /// Converts a real client's Produce request into the simulation's batches, and records an event for each record.
    fn produce_request(&mut self, client: u8, produce: &ExternalProduce) -> ProduceRequest {
        let arrival = BatchArrival {
            client: NodeId::External(client),
            now: self.now,
            start_ms: self.setup.start_ms,
            is_unacknowledged: produce.acks == Acks::None,
        };
        let mut batches = Vec::with_capacity(produce.batches.len());
        for &(partition, ref external) in &produce.batches {
            let names = &mut self.externals.names;
            let dictionary = &mut self.dictionary;
            let batch = external.to_batch(arrival, |key| names.identify(partition.topic, key, dictionary));
            for record in &*batch.peek_records() {
                let fact = Fact::RecordSent {
                    partition,
                    key: record.key,
                    subject: record.subject,
                    sequence: record.sequence,
                };
                let no_cause = 0;
                self.trace.record(self.now, arrival.client, no_cause, fact);
            }
            batches.push((partition, batch));
        }
        ProduceRequest {
            acks: produce.acks,
            timeout_us: produce.timeout_us,
            transaction: produce.transaction.clone(),
            batches,
        }
    }

    /// Enters the batches of a Produce request in the ledgers, and keeps them until their response arrives.
    fn note_write(&mut self, id: SocketId, produce: &ProduceRequest, external: &ExternalProduce) {
        // `produce` is converted from `external`, so both list the same batches in the same order.
        let both = produce.batches.iter().zip(&external.batches);
        let writes = Vec::from_iter(both.map(|((partition, batch), (_, external))| RealWrite {
            partition: *partition,
            batch: batch.clone(),
            fingerprints: external.fingerprints(),
        }));
        // A real client can name any partition. Only the writes to existing ones are counted.
        let exists = |real: &&RealWrite| self.image().partitions.contains_key(&real.partition);
        let known: Vec<_> = writes.iter().filter(exists).collect();

        let externals = &mut *self.externals;
        let now = self.now;
        let Some(socket) = externals.sockets.get_mut(&id) else {
            return;
        };
        let client = socket.client;
        if produce.acks != Acks::None {
            socket.writes.push_back(OpenWrite {
                correlation: socket.correlation,
                sent_us: now,
                batches: writes.clone(),
                is_overdue: false,
            });
        }
        // This write may be a retry of one that has been in flight for long.
        externals.note_overdue_writes(client, now);

        let is_first_write = externals.last_written.is_none() && !known.is_empty();
        let mut has_acks_changed = false;
        for real @ RealWrite { partition, batch, .. } in known {
            externals.recent.sent(real, produce.acks, now);
            externals.last_written = Some(*partition);
            has_acks_changed |= externals.acks.insert(partition.topic, produce.acks) != Some(produce.acks);
            externals.client(client).sent += u64::from(batch.len());
            let ledger = externals.ledgers.entry(*partition).or_default();
            if produce.acks == Acks::None {
                ledger.sent_unacknowledged(batch);
            } else {
                externals.client(client).stalls.sent(*partition, now);
            }
        }

        // Whether a partition is available for writes depends on their `acks`.
        if has_acks_changed {
            self.account_for_availability();
        }
        // A scenario can time its actions from the first write of a real client.
        if is_first_write && self.setup.script_waits_for_write {
            self.schedule_script();
        }
    }

    /// Forgets a connection of a real client, and tells its broker.
    fn close_socket(&mut self, id: SocketId) {
        let Some(socket) = self.externals.sockets.remove(&id) else {
            return;
        };
        // The client gets no response to its open writes, so it cannot know whether they are stored.
        for real in socket.writes.iter().flat_map(|write| &write.batches) {
            self.externals.recent.retries.doubt(real);
        }
        let from = NodeId::External(socket.client);
        let to = socket.broker.into();
        // `is_closed` means that the broker closed the connection first.
        let fact = if socket.is_closed {
            Fact::ConnectionLost { with: to }
        } else {
            Fact::Disconnected { from: to }
        };
        let no_cause = 0;
        let cause = self.trace.record(self.now, from, no_cause, fact);
        // The disconnect makes the broker forget the connection, even if the broker closed it first.
        self.post_external(from, to, Message::Disconnect(Channel::Socket(id)), cause);
    }

    fn post_external(&mut self, from: NodeId, to: NodeId, message: Message, cause: EventId) {
        let bytes = message.wire_bytes();
        let parcel = Parcel {
            from,
            to,
            message,
            cause,
            sent: self.now,
            incarnation: self.processes.incarnation(to),
        };
        super::event_loop::post(&mut self.network, &mut self.queue, parcel, bytes, Network::hold);
    }
}
