//! The calls of a producer.

use super::{Needs, Program, SECOND};
use partitura_engine::apps::application::Destination;
use partitura_engine::base::Offset;
use partitura_engine::local_call::{Exception, LocalCall, ProducerCall, RelayedRecord, ThrownException};
use partitura_engine::log::{Record, Timestamp};

/// Longer than `delivery.timeout.ms`.
const PATIENCE_US: u64 = 200 * SECOND;

/// A record to send.
pub(crate) struct Outgoing<'a> {
    pub(crate) topic: &'a str,
    pub(crate) partition: u64,
    pub(crate) key: Option<&'a str>,
    /// `None` for a tombstone.
    pub(crate) value: Option<&'a str>,
    /// The size of a value whose text does not matter.
    pub(crate) bytes: Option<u64>,
    pub(crate) timestamp: Option<Timestamp>,
}

/// The outcome of a `send()`.
#[derive(Clone, Copy)]
pub(crate) enum Sent {
    Stored(u16, Offset),
    /// The record's future has failed.
    Failed(Exception),
    /// The call has thrown.
    Refused(ThrownException),
}

impl Program {
    /// Calls `send()`, and returns the ticket of the record.
    pub(crate) fn send(&mut self, client: u8, outgoing: &Outgoing) -> Result<u32, Needs> {
        let topic = self
            .topics
            .iter()
            .position(|topic| **topic == *outgoing.topic)
            .ok_or("a topic that is not named")?;
        let dictionary = self.world.dictionary_mut();
        let record = Record {
            key: outgoing.key.and_then(|key| dictionary.key(key)),
            subject: dictionary.key("by hand").ok_or("room for more keys")?,
            sequence: self.last_ticket + 1,
            value: dictionary.value(outgoing.value.unwrap_or("null")),
            value_bytes: outgoing
                .bytes
                .map_or(outgoing.value.map_or(0, str::len) as u32, |bytes| bytes as u32),
            timestamp_delta_us: 0,
        };
        self.last_ticket += 1;
        let relayed = RelayedRecord {
            ticket: self.last_ticket,
            to: Destination::Output(topic as u8),
            partition: partitura_engine::local_call::Partitioning::Index(outgoing.partition as u16),
            record,
            headers: None,
            timestamp: outgoing.timestamp,
            source: None,
        };
        self.world.call_producer(client, LocalCall::Send(relayed.into()));
        Ok(self.last_ticket)
    }

    /// The outcome of a record, if it has one yet.
    pub(crate) fn outcome(&mut self, client: u8, ticket: u32) -> Option<Sent> {
        let results = self.results(client);
        let refused = results
            .refused
            .iter()
            .find(|(of, _)| *of == ticket)
            .map(|(_, thrown)| Sent::Refused(*thrown));
        let sent = results.sent.iter().find(|(of, _)| *of == ticket);
        let stored =
            |(partition, offset): (partitura_engine::base::PartitionId, _)| Sent::Stored(partition.index, offset);
        refused.or(sent.map(|(_, result)| result.map_or_else(Sent::Failed, stored)))
    }

    pub(crate) fn await_outcome(&mut self, client: u8, ticket: u32) -> Option<Sent> {
        self.until(PATIENCE_US, |program| program.outcome(client, ticket).is_some());
        self.outcome(client, ticket)
    }

    pub(crate) fn begin_call(&mut self, client: u8, call: ProducerCall) {
        self.results(client).returned.clear();
        self.world.call_producer(client, LocalCall::Call(call));
    }

    /// The result of the last call; `None` if it never returns.
    pub(crate) fn await_call(&mut self, client: u8) -> Option<Result<(), ThrownException>> {
        self.until(PATIENCE_US, |program| !program.results(client).returned.is_empty());
        self.results(client).returned.pop().map(|(_, result)| result)
    }

    pub(crate) fn call(&mut self, client: u8, call: ProducerCall) -> Option<Result<(), ThrownException>> {
        self.begin_call(client, call);
        self.await_call(client)
    }

    /// Makes a call of a transaction, `init`, `begin`, `commit` or `abort`, and returns its result; `None` if it never
    /// returns.
    pub(crate) fn call_named(&mut self, client: u8, name: &str) -> Option<Result<(), ThrownException>> {
        let call = match name {
            "init" => ProducerCall::Init,
            "begin" => ProducerCall::Begin,
            "commit" => ProducerCall::Commit,
            _ => ProducerCall::Abort,
        };
        self.call(client, call)
    }
}
