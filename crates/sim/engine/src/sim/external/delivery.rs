//! Delivers the messages of brokers to real clients.

use super::{Externals, LateAcknowledgement, OpenWrite};
use crate::base::{ErrorCode, EventId, Micros, NodeId};
use crate::sim::World;
use crate::trace::Fact;
use crate::wire::{
    Channel, ExternalOutput, FetchResponse, Message, ProduceResponse, Response, ResponseBody, ShareFetchResponse,
    SocketId,
};

/// A client that has waited this long for a response may send the records again.
const OVERDUE_US: Micros = 1_000_000;

impl World {
    /// Filters the messages that a broker is about to send to real clients. Drops those on closed connections, and
    /// replaces an acknowledgement that a fault is to lose with a disconnect.
    pub(in crate::sim) fn filter_for_externals(&mut self, broker: NodeId) {
        let externals = &mut *self.externals;
        let trace = &mut self.trace;
        let now = self.now;
        self.outbox.messages.retain_mut(|(to, message, _, cause)| {
            // Only a message to a real client has a socket.
            let Some(id) = message.socket() else { return true };
            let Some(socket) = externals.sockets.get(&id).filter(|socket| !socket.is_closed) else {
                return false;
            };
            if is_acknowledgement(message) && externals.take_response_loss(socket.client) {
                *cause = trace.record(now, broker, *cause, Fact::AnswerLost { client: *to });
                *message = Message::Disconnect(Channel::Socket(id));
            }
            if let (Message::Disconnect(_), Some(socket)) = (message, externals.sockets.get_mut(&id)) {
                socket.is_closed = true;
            }
            true
        });
    }

    /// Closes the connections of real clients to a broker that has died; with `only`, just that one.
    pub(in crate::sim) fn close_external_sockets(&mut self, broker: NodeId, only: Option<SocketId>, died: EventId) {
        let mut closed = Vec::new();
        for (id, socket) in &mut self.externals.sockets {
            if NodeId::from(socket.broker) == broker && !socket.is_closed && only.is_none_or(|only| only == *id) {
                socket.is_closed = true;
                closed.push((*id, NodeId::External(socket.client)));
            }
        }
        for (id, client) in closed {
            self.post_external(broker, client, Message::Disconnect(Channel::Socket(id)), died);
        }
    }

    /// Whether a broker has closed the connection, so that it reads no more requests from it.
    pub(in crate::sim) fn is_socket_closed(&self, id: SocketId) -> bool {
        self.externals.sockets.get(&id).is_some_and(|socket| socket.is_closed)
    }

    /// Handles a message that has reached a real client.
    #[inline(never)]
    pub(in crate::sim) fn deliver_to_external(&mut self, message: Message, cause: EventId) {
        let Some((id, socket)) = message
            .socket()
            .and_then(|id| Some((id, self.externals.sockets.get_mut(&id)?)))
        else {
            return;
        };
        let client = socket.client;
        let output = if let Message::Response(response) = message {
            let Response {
                correlation, mut body, ..
            } = *response;
            // A fault may have injected an error for this request.
            if let Some(failure) = socket
                .failures
                .pop_front_if(|failure| failure.correlation == correlation)
            {
                failure.apply(&mut body);
            }
            match &body {
                ResponseBody::Produce(response) => {
                    if let Some(write) = socket.writes.pop_front_if(|write| write.correlation == correlation) {
                        self.on_produced((id, client), &write, response, cause);
                    }
                }
                ResponseBody::Fetch(response) => {
                    self.externals.on_fetched(client, response);
                    self.note_fetched(NodeId::External(client), response, cause);
                }
                ResponseBody::ShareFetch(response) => self.externals.on_acquired(client, response),
                _ => {}
            }
            ExternalOutput::Response(id, body)
        } else {
            // The broker has closed the connection. Each partition that it has recently acknowledged counts as stalled
            // from now on.
            let stalls = &mut self.externals.clients[usize::from(client) - 1].stalls;
            for (partition, at_us) in socket.acknowledged_us.iter() {
                stalls.cut_off(*partition, *at_us, self.now);
            }
            ExternalOutput::Closed(id)
        };
        // Nothing takes the output of a replay, so none is kept then.
        if let Some(kept) = &mut self.externals.output {
            kept.push(output);
        }
    }

    /// Traces what a real client has fetched, and takes the end of each partition's records as its group's position.
    fn note_fetched(&mut self, client: NodeId, response: &FetchResponse, cause: EventId) {
        for fetched in &response.partitions {
            let partition = fetched.partition;
            let from = fetched.fetch_offset;
            let Some(last) = fetched.entries.last() else { continue };
            let to = last.end_offset();
            let fact = Fact::FetchedExternally {
                partition,
                from,
                offsets: to.since(from).to_u32(),
            };
            self.trace.record(self.now, client, cause, fact);

            // A fetch names no group. If it could belong to several, none of their positions is known any more.
            let groups = self.groups_fetching(client, partition);
            let positions = &mut self.externals.fetched_to;
            match groups[..] {
                [only] => _ = positions.insert((only, client, partition), to),
                _ => groups
                    .iter()
                    .for_each(|group| _ = positions.remove(&(*group, client, partition))),
            }
        }
    }

    /// Accounts for the Produce response that has reached the real client `number` on the socket `id`.
    fn on_produced(
        &mut self,
        (id, number): (SocketId, u8),
        write: &OpenWrite,
        response: &ProduceResponse,
        cause: EventId,
    ) {
        // After this long, the client may have given up on the request, and sent its records again.
        let is_late = write.sent_us + OVERDUE_US <= self.now;
        for (real, result) in write.batches.iter().zip(&response.partitions) {
            let partition = real.partition;
            let batch = &real.batch;
            let base_offset = result.base_offset;
            if result.error != ErrorCode::None {
                // The batch may be stored despite the error, so a retry of it could be a duplicate.
                self.externals.recent.retries.doubt(real);
                if !result.error.is_retriable() {
                    self.externals.client(number).stalls.given_up(partition);
                }
                continue;
            }

            let fact = Fact::BatchAcknowledged {
                partition,
                base_offset,
                records: batch.len(),
                // Only simulated producers count their records by ordinals.
                ordinal: 0,
            };
            let event = self.trace.record(self.now, NodeId::External(number), cause, fact);
            // `false` if the batch has been acknowledged before.
            let is_new = self.with_ledger(partition, |ledger, _, log| {
                ledger.acknowledge(base_offset, batch, event, log.map(|(log, _)| log))
            });
            self.externals.recent.retries.acknowledged(real);

            let client = self.externals.client(number);
            if is_new {
                client.acknowledged += u64::from(batch.len());
            }
            client.stalls.acknowledged(partition, write.sent_us, self.now);
            if let Some(socket) = self.externals.sockets.get_mut(&id) {
                socket.acknowledged_us.insert(partition, self.now);
            }
            // Remember it: if these records are lost but their retry is stored, it is withdrawn.
            if is_new && is_late {
                self.externals.late_answers.push(LateAcknowledgement {
                    write: real.clone(),
                    base_offset,
                    at_us: self.now,
                });
            }
        }
        if is_late {
            // Records with a late acknowledgement do not count as lost if their retry has been stored.
            self.withdraw_late_answers();
        }
    }
}

impl Externals {
    fn on_fetched(&mut self, client: u8, response: &FetchResponse) {
        for fetched in &response.partitions {
            let Some(last) = fetched.entries.last() else { continue };
            let ledger = self.ledgers.entry(fetched.partition).or_default();
            ledger.fetched(fetched.fetch_offset..last.end_offset());
            let records = fetched.entries.iter().map(|entry| {
                let skipped = entry.index_of(fetched.fetch_offset);
                u64::from(entry.batch.len()).saturating_sub(skipped as u64)
            });
            self.client(client).fetched += records.sum::<u64>();
        }
    }

    /// Counts the records of a ShareFetch response as fetched. A share consumer gets whole batches, but only the
    /// acquired records count.
    fn on_acquired(&mut self, client: u8, response: &ShareFetchResponse) {
        for fetched in &response.partitions {
            for range in &fetched.acquired {
                let ledger = self.ledgers.entry(fetched.partition).or_default();
                ledger.fetched(range.first..range.last + 1);
                self.client(client).fetched += range.span().offsets();
            }
        }
    }

    /// Marks a client's writes as overdue if they have been in flight so long that its new write may be a retry of
    /// them.
    pub(super) fn note_overdue_writes(&mut self, client: u8, now: Micros) {
        let sockets = self.sockets.values_mut().filter(|socket| socket.client == client);
        for socket in sockets {
            let old = socket
                .writes
                .iter_mut()
                .take_while(|write| write.sent_us + OVERDUE_US <= now);
            for write in old.filter(|write| !write.is_overdue) {
                write.is_overdue = true;
                write.batches.iter().for_each(|real| self.recent.retries.doubt(real));
            }
        }
    }
}

/// Whether the message tells a producer that a batch is stored.
fn is_acknowledgement(message: &Message) -> bool {
    let Message::Response(response) = message else {
        return false;
    };
    let ResponseBody::Produce(response) = &response.body else {
        return false;
    };
    response.partitions.iter().any(|result| result.error == ErrorCode::None)
}
