//! The data of the *Schemas* view at one moment.

use crate::drawing::Sheet;
use partitura_engine::apps::consumer_app::ConsumerApp;
use partitura_engine::base::{Micros, NodeId, System};
use partitura_engine::log::Record;
use partitura_engine::sim::Focus;
use partitura_engine::wire::Schema;
use partitura_run::projections::requests::ServiceRequests;
use partitura_run::projections::traffic::RecordId;
use tiny_sort::stable::sort_by_key;

/// The maximum number of waiting records that are drawn.
const MAX_WAITING: usize = 24;
/// The maximum number of unsent records that are drawn in the bin.
const MAX_UNSENT: usize = 6;
/// The wall-clock time that a record takes to move to the reader. The previous record stays there for that long.
const ARRIVES_US: f64 = 900_000.0;

/// A record with the schema that it was written with.
pub(super) type WrittenRecord = (RecordId, Schema);

/// Why a client has stopped.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Halt {
    /// The client waits for a response from the schema registry.
    Waits,
    /// The client's schema is incompatible.
    Misfit,
}

/// The state of the service that produces the records.
pub(super) struct WriterState {
    pub(super) schema: Schema,
    /// The id of the service's schema, if the service has it cached.
    pub(super) id: Option<u8>,
    pub(super) halt: Option<Halt>,
    /// The newest record that waits for a schema id.
    pub(super) held: Option<RecordId>,
    /// The last records that the service could not send, the oldest first. In a lesson, only those of the open step.
    pub(super) unsent: Vec<RecordId>,
}

/// The state of the shown group, represented by one of its consumers.
pub(super) struct ReaderState<'r> {
    pub(super) schema: Schema,
    /// The consumer's number; `None` if no consumer runs.
    pub(super) consumer: Option<u8>,
    pub(super) cache: &'r [(u8, Schema)],
    pub(super) halt: Option<Halt>,
    /// The first records that the group has not processed, the oldest first.
    pub(super) waiting: Vec<WrittenRecord>,
    /// The total number of unprocessed records.
    pub(super) backlog: u64,
    /// The last processed records that are still drawn in the reader, the oldest first.
    pub(super) read: Vec<WrittenRecord>,
}

pub(super) struct SchemasModel<'r> {
    pub(super) topic: Focus<'r>,
    pub(super) requests: &'r ServiceRequests,
    /// The registered schemas. The id of each is its index plus 1.
    pub(super) versions: &'r [Schema],
    pub(super) writer: WriterState,
    pub(super) reader: ReaderState<'r>,
}

impl<'r> SchemasModel<'r> {
    /// Reads the state of the registry, the service and the group from the run.
    ///
    /// # Errors
    /// A sentence on why there is nothing to show.
    pub(super) fn new(sheet: &Sheet<'r>) -> Result<Self, String> {
        let topic = sheet.world;
        let world = sheet.run.world();
        let requests = &sheet.run.projections().requests;
        let parts = world.service().zip(world.registry()).zip(ServiceRequests::topic(world));
        let ((service, registry), own) = parts.ok_or("This run has no service with a schema registry.")?;
        if own.topic != topic.topic {
            return Err(format!("Only the topic “{}” has schemas.", own.topic().name));
        }
        // A registry that is down has forgotten its schemas. They are still in its topic.
        let versions = Some(registry.schemas()).filter(|own| own.len() >= requests.versions.len());
        let versions = versions.unwrap_or(&requests.versions);
        Ok(Self {
            topic,
            requests,
            versions,
            writer: WriterState::new(sheet, service.schema()),
            reader: ReaderState::new(sheet, versions),
        })
    }

    pub(super) fn is_down(&self, system: System) -> bool {
        !self.topic.is_alive(NodeId::System(system))
    }

    /// Returns the reader and writer schemas of the registry's compatibility check for the service's schema: the pair
    /// that failed, or else the first. `None` if there was nothing to compare, or no request yet.
    pub(super) fn checked_pair(&self) -> Option<(Schema, Schema)> {
        let new = self.writer.schema;
        let before = match self.versions.iter().position(|version| *version == new) {
            Some(index) => &self.versions[..index],
            None if self.requests.is_refused => self.versions,
            None => return None,
        };
        let checks = self
            .topic
            .setup()
            .systems
            .compatibility
            .requirements(*before.last()?, new);
        checks.min_by_key(|(reader, writer)| reader.can_read(*writer))
    }
}

impl WriterState {
    fn new(sheet: &Sheet, (schema, id): (Schema, Option<u8>)) -> Self {
        let requests = &sheet.run.projections().requests;
        let since: Micros = sheet.style.clip_start_us.unwrap_or(0);
        let unsent = requests
            .last()
            .rev()
            .filter(|request| request.is_unsent && request.taken_us >= since);
        let mut unsent: Vec<RecordId> = unsent.take(MAX_UNSENT).map(|request| request.id).collect();
        unsent.reverse();
        let lacks_id = id.is_none() && sheet.world.is_alive(NodeId::System(System::Service));
        let is_stored =
            |id: RecordId| ServiceRequests::last_events(sheet.world).any(|own| (own.subject, own.sequence) == id);
        let newest = requests
            .last()
            .next_back()
            .filter(|request| lacks_id && !is_stored(request.id));
        Self {
            schema,
            id,
            halt: match newest {
                _ if lacks_id && requests.is_refused => Some(Halt::Misfit),
                Some(_) => Some(Halt::Waits),
                None => None,
            },
            held: newest.filter(|request| !request.is_unsent).map(|request| request.id),
            unsent,
        }
    }
}

impl<'r> ReaderState<'r> {
    fn new(sheet: &Sheet<'r>, versions: &[Schema]) -> Self {
        let topic = sheet.world;
        let traffic = &sheet.run.projections().traffic;
        let written = |record: &Record| {
            let id = Schema::id_in(topic.dictionary().value_text(record.value?))?;
            let schema = versions.get(usize::from(id).checked_sub(1)?)?;
            Some(((record.subject, record.sequence), *schema))
        };
        let mut waiting = Vec::new();
        let mut backlog = 0;
        for (index, replica) in (0..).zip(topic.longest_logs()) {
            let log = replica.log();
            let from = traffic.work.position(index).unwrap_or(0).max(log.start());
            backlog += log.end().saturating_sub(from);
            let all = log.entries_from(from).flat_map(|entry| {
                let later = entry.records().enumerate().filter(|(_, (offset, _))| *offset >= from);
                later.map(|(record_index, (_, record))| (entry.batch.sent_us(record_index), record))
            });
            waiting.extend(all.take(MAX_WAITING));
        }
        sort_by_key(&mut waiting, |(sent_us, _)| *sent_us);
        let waiting = waiting.into_iter().filter_map(|(_, record)| written(record));
        let waiting: Vec<WrittenRecord> = waiting.take(MAX_WAITING).collect();

        let running = topic
            .own_apps()
            .filter(|(number, _)| topic.is_alive(NodeId::Consumer(*number)));
        let app = running.min_by_key(|(_, app)| (!app.waits_for_schema(), app.cached_schemas().is_empty()));
        let schema = topic.group().application.schema;
        let halt = app.and_then(|(_, app)| halt(app, schema, waiting.first()));

        let mut last = traffic.processed.newest(0).filter(|_| halt.is_none() && app.is_some());
        let newest = last.next();
        let is_arriving = newest.is_some_and(|own| ((sheet.now - own.at_us) as f64) < ARRIVES_US * sheet.speed);
        let seen = last.next().filter(|_| is_arriving).into_iter().chain(newest);
        let find = |id: RecordId| ServiceRequests::last_events(topic).find(|own| (own.subject, own.sequence) == id);
        let mut read: Vec<WrittenRecord> = seen.filter_map(|sample| written(find(sample.id)?)).collect();
        // A record that is read again has one tile.
        read.dedup();
        read.retain(|own| !waiting.contains(own));
        Self {
            schema,
            consumer: app.map(|(number, _)| number),
            cache: app.map_or(&[], |(_, app)| app.cached_schemas()),
            halt,
            waiting,
            backlog,
            read,
        }
    }
}

fn halt(app: &ConsumerApp, reader: Schema, first: Option<&WrittenRecord>) -> Option<Halt> {
    let (_, writer) = first?;
    let knows_it = app.cached_schemas().iter().any(|(_, known)| known == writer);
    if knows_it && !reader.can_read(*writer) {
        return Some(Halt::Misfit);
    }
    (!knows_it && app.waits_for_schema()).then_some(Halt::Waits)
}
