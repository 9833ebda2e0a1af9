//! What has become of the service's last requests, and what the schema registry has answered. For the views *Outbox*
//! and *Schemas*.

use super::traffic::RecordId;
use partitura_engine::base::{Micros, grown};
use partitura_engine::log::{LogEntry, Record};
use partitura_engine::sim::{Focus, World};
use partitura_engine::trace::{CommandFact, Event, Fact};
use partitura_engine::wire::Schema;
use std::collections::VecDeque;

/// A request to the service.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Request {
    /// The subject and the number of its row and of its event.
    pub id: RecordId,
    /// When the service took it.
    pub taken_us: Micros,
    /// Whether the database has committed its row.
    pub has_row: bool,
    /// Whether the service was killed after its first write.
    pub was_killed: bool,
    /// Whether the serializer has thrown, so that its event was not sent.
    pub is_unsent: bool,
    /// How often Kafka Connect has read its event from the database's log.
    pub captures: u32,
    /// By group.
    processed: Vec<u32>,
}

impl Request {
    /// How often the group with that index has processed its event.
    pub fn processed_by(&self, group: usize) -> u32 {
        self.processed.get(group).copied().unwrap_or(0)
    }
}

/// The last requests, and the registry's answers.
#[derive(Debug, Clone, Default)]
pub struct Requests {
    last: VecDeque<Request>,
    /// The schemas that the registry has stored. The place of each, from 1, is its id. They outlast a crash.
    pub versions: Vec<Schema>,
    /// Whether the registry has refused the schema that the service has now.
    pub is_refused: bool,
    /// When the registry has last stored or refused a schema.
    pub judged_us: Option<Micros>,
    /// When a consumer has last asked the registry, and for which id.
    pub asked: Option<(Micros, u8)>,
    /// When Kafka Connect has last read an event.
    pub captured_us: Option<Micros>,
}

impl Requests {
    /// The requests that are kept.
    pub const KEPT: usize = 256;

    /// The last requests, the oldest first.
    pub fn last(&self) -> impl DoubleEndedIterator<Item = &Request> {
        self.last.iter()
    }

    /// The topic that the service writes to; `None` without a service.
    pub fn topic(world: &World) -> Option<Focus<'_>> {
        let setup = world.setup();
        Some(world.on_topic(setup.find_topic(&setup.systems.service_topic)?))
    }

    /// The records at the end of each partition of that topic. They include the events of the last requests, unless
    /// Kafka Connect has repeated hundreds of others since.
    pub fn last_events(topic: Focus<'_>) -> impl Iterator<Item = &Record> {
        topic.longest_logs().flat_map(|replica| {
            let from = replica.log().end().saturating_sub(2 * Self::KEPT as u64);
            let records = replica.log().entries_from(from).flat_map(LogEntry::records);
            records.map(|(_, record)| record)
        })
    }

    #[inline]
    pub(super) fn absorb(&mut self, event: &Event, world: &World) {
        match event.fact {
            Fact::RequestTaken { subject, sequence } => self.add((subject, sequence), event.at),
            Fact::RowCommitted { subject, sequence } => self.change((subject, sequence), |own| own.has_row = true),
            Fact::KilledBetween { subject, sequence } => self.change((subject, sequence), |own| own.was_killed = true),
            Fact::ChangeCaptured { subject, sequence } => {
                self.captured_us = Some(event.at);
                self.change((subject, sequence), |own| own.captures += 1);
            }
            Fact::RecordProcessed {
                partition,
                subject,
                sequence,
                ..
            } if !self.last.is_empty() && Self::topic(world).and_then(Focus::topic_id) == Some(partition.topic) => {
                if let Some(group) = world.application_of(event.node) {
                    self.change((subject, sequence), |own| *grown(&mut own.processed, group) += 1);
                }
            }
            // The serializer gives up all events that wait for an id. They are those of the newest requests.
            Fact::SerializationFailed { records, .. } => {
                let newest = self.last.iter_mut().rev().take(records as usize);
                newest.for_each(|request| request.is_unsent = true);
            }
            Fact::SchemaRegistered { schema, .. } => {
                let new = Schema::ALL.into_iter().find(|own| own.name() == schema);
                let new = new.filter(|new| !self.versions.contains(new));
                self.versions.extend(new);
                (self.is_refused, self.judged_us) = (false, Some(event.at));
            }
            Fact::SchemaRefused { .. } => (self.is_refused, self.judged_us) = (true, Some(event.at)),
            Fact::Commanded(CommandFact::Deploy(_)) => self.is_refused = false,
            Fact::SchemaRequested { id } => self.asked = Some((event.at, id)),
            _ => {}
        }
    }

    fn add(&mut self, id: RecordId, taken_us: Micros) {
        if self.last.len() == Self::KEPT {
            self.last.pop_front();
        }
        self.last.push_back(Request {
            id,
            taken_us,
            has_row: false,
            was_killed: false,
            is_unsent: false,
            captures: 0,
            processed: Vec::new(),
        });
    }

    fn change(&mut self, id: RecordId, change: impl FnOnce(&mut Request)) {
        if let Some(request) = self.last.iter_mut().rfind(|request| request.id == id) {
            change(request);
        }
    }
}
