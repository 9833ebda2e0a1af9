//! Tracks the outcome of the service's most recent requests, and the responses of the schema registry, for the views
//! *Outbox* and *Schemas*.

use super::traffic::RecordId;
use partitura_engine::base::{GroupIndex, Micros, grown};
use partitura_engine::command::CommandFact;
use partitura_engine::log::{LogEntry, Record};
use partitura_engine::sim::{Focus, World};
use partitura_engine::trace::{Event, Fact};
use partitura_engine::wire::Schema;
use std::collections::VecDeque;

/// A request to the simulated service, with the progress of its database row and its Kafka event.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ServiceRequest {
    /// The subject and sequence number shared by the request's row and event.
    pub id: RecordId,
    /// When the service accepted the request.
    pub taken_us: Micros,
    /// Whether the database has committed the request's row.
    pub has_row: bool,
    /// Whether the service was killed after the first of the request's two writes.
    pub was_killed: bool,
    /// Whether the serializer threw an exception, so that the request's event was not sent.
    pub is_unsent: bool,
    /// The number of times that Kafka Connect has read the request's event from the database log.
    pub captures: u32,
    /// The number of times that each group has processed the request's event, by group index.
    processed: Vec<u32>,
}

impl ServiceRequest {
    /// Returns how many times the group with index `group` has processed the request's event.
    pub fn processed_by(&self, group: GroupIndex) -> u32 {
        self.processed.get(group.0).copied().unwrap_or(0)
    }
}

/// The service's most recent requests, and the responses of the schema registry.
#[derive(Debug, Clone, Default)]
pub struct ServiceRequests {
    last: VecDeque<ServiceRequest>,
    /// The schemas that the registry has stored. The id of a schema is its index plus 1. They survive a crash.
    pub versions: Vec<Schema>,
    /// Whether the registry has rejected the service's current schema.
    pub is_refused: bool,
    /// When the registry last stored or rejected a schema.
    pub judged_us: Option<Micros>,
    /// The time and the schema id of the last lookup by a consumer in the registry.
    pub asked: Option<(Micros, u8)>,
}

impl ServiceRequests {
    /// The maximum number of requests kept.
    pub const KEPT: usize = 256;

    /// The last requests, the oldest first.
    pub fn last(&self) -> impl DoubleEndedIterator<Item = &ServiceRequest> {
        self.last.iter()
    }

    /// The topic that the service writes to; `None` without a service.
    pub fn topic(world: &World) -> Option<Focus<'_>> {
        let setup = world.setup();
        Some(world.on_topic(setup.find_topic(&setup.systems.service_topic)?))
    }

    /// Returns the most recent records of each partition of `topic`. They include the events of the most recent
    /// requests, unless Kafka Connect has since written hundreds of duplicates.
    pub fn last_events(topic: Focus<'_>) -> impl Iterator<Item = &Record> {
        topic.leaders_or_longest().flat_map(|replica| {
            let from = replica.log().end().saturating_sub(2 * Self::KEPT as u64);
            let records = replica.log().entries_from(from).flat_map(LogEntry::records);
            records.map(|(_, record)| record)
        })
    }

    /// Updates the request that an event is about, or the state of the schema registry. A request is identified by the
    /// subject and the sequence of its record.
    #[inline]
    pub(super) fn absorb(&mut self, event: &Event, world: &World) {
        match event.fact {
            Fact::RequestTaken { subject, sequence } => self.add((subject, sequence), event.at),
            Fact::RowCommitted { subject, sequence } => self.change((subject, sequence), |own| own.has_row = true),
            // The service was killed between the request's two writes, to the database and to Kafka.
            Fact::KilledBetween { subject, sequence } => self.change((subject, sequence), |own| own.was_killed = true),
            Fact::ChangeCaptured { subject, sequence } => {
                self.change((subject, sequence), |own| own.captures += 1);
            }
            Fact::RecordProcessed {
                partition,
                subject,
                sequence,
                ..
            } if !self.last.is_empty() && Self::topic(world).and_then(Focus::topic_id) == Some(partition.topic) => {
                if let Some(group) = world.application_of(event.node) {
                    self.change((subject, sequence), |own| *grown(&mut own.processed, group.0) += 1);
                }
            }
            // The serializer fails all events that wait for a schema id. These belong to the newest requests.
            Fact::SerializationFailed { records, .. } => {
                let newest = self.last.iter_mut().rev().take(records as usize);
                newest.for_each(|request| request.is_unsent = true);
            }
            Fact::SchemaRegistered { schema, .. } => {
                if let Some(registered) = Schema::ALL.into_iter().find(|own| own.name() == schema)
                    && !self.versions.contains(&registered)
                {
                    self.versions.push(registered);
                }
                self.is_refused = false;
                self.judged_us = Some(event.at);
            }
            Fact::SchemaRefused { .. } => {
                self.is_refused = true;
                self.judged_us = Some(event.at);
            }
            // The refusal was of the schema that the service had before.
            Fact::Commanded(CommandFact::Deploy(_)) => self.is_refused = false,
            Fact::SchemaRequested { id } => self.asked = Some((event.at, id)),
            _ => {}
        }
    }

    fn add(&mut self, id: RecordId, taken_us: Micros) {
        if self.last.len() == Self::KEPT {
            self.last.pop_front();
        }
        self.last.push_back(ServiceRequest {
            id,
            taken_us,
            has_row: false,
            was_killed: false,
            is_unsent: false,
            captures: 0,
            processed: Vec::new(),
        });
    }

    fn change(&mut self, id: RecordId, change: impl FnOnce(&mut ServiceRequest)) {
        if let Some(request) = self.last.iter_mut().rfind(|request| request.id == id) {
            change(request);
        }
    }
}
