//! The data of the *Schemas* view at one moment.

use crate::drawing::{Sheet, StoredRecord};
use partitura_draw::Ink;
use partitura_engine::apps::consumer_app::ConsumerApp;
use partitura_engine::base::{Micros, NodeId, Offset, System};
use partitura_engine::log::Log;
use partitura_engine::sim::Focus;
use partitura_engine::wire::Schema;
use partitura_run::derived::projections::requests::ServiceRequests;
use partitura_run::derived::projections::traffic::RecordId;

/// The maximum number of unsent records that are drawn.
const MAX_UNSENT: usize = 6;

/// Why a client has stopped.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Halt {
    /// The client waits for a response from the schema registry.
    Waits,
    /// The client's schema is incompatible.
    Misfit,
}

impl Halt {
    pub(super) fn ink(self) -> Ink {
        match self {
            Self::Waits => Ink::Warn,
            Self::Misfit => Ink::Bad,
        }
    }
}

/// The state of the service that produces the records.
pub(super) struct WriterState {
    pub(super) schema: Schema,
    /// The id of the service's schema, if the service has it cached.
    pub(super) id: Option<u8>,
    pub(super) halt: Option<Halt>,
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
    /// The schema of the oldest record that the group has not processed.
    pub(super) next: Option<Schema>,
    /// The total number of unprocessed records.
    pub(super) backlog: u64,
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
        let topic = sheet.focus;
        let world = sheet.run.world();
        let requests = &sheet.run.projections().requests;
        let parts = world.service().zip(world.registry()).zip(ServiceRequests::topic(world));
        let ((service, registry), service_topic) = parts.ok_or("This run has no service with a schema registry.")?;
        if service_topic.topic != topic.topic {
            return Err(format!("Only the topic “{}” has schemas.", service_topic.topic().name));
        }
        // A registry that is down has forgotten its schemas. They are still in its topic.
        // `requests.versions` has them, from the events of the run.
        let has_all_schemas = registry.schemas().len() >= requests.versions.len();
        let versions = if has_all_schemas {
            registry.schemas()
        } else {
            &requests.versions[..]
        };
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
        // The schemas that were registered before the new one. The check is against the last of them.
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
        // `false` sorts first, so this finds a pair that fails if there is one.
        checks.min_by_key(|(reader, writer)| reader.can_read(*writer))
    }
}

impl WriterState {
    /// Builds the state of the service, which writes with `schema`. `id` is that schema's id, if it is cached.
    fn new(sheet: &Sheet, (schema, id): (Schema, Option<u8>)) -> Self {
        let requests = &sheet.run.projections().requests;
        let since: Micros = sheet.style.clip_start_us.unwrap_or(0);
        // Take the newest unsent records of the lesson's step. `last()` yields the recent requests, the oldest first.
        let unsent = requests
            .last()
            .rev()
            .filter(|request| request.is_unsent && request.taken_us >= since);
        let mut unsent: Vec<RecordId> = unsent.take(MAX_UNSENT).map(|request| request.id).collect();
        unsent.reverse();

        // Without the id, the service cannot send. Either the registry has refused the schema, or the service waits for
        // it, which shows in a request whose event is not in the topic.
        let lacks_id = id.is_none() && sheet.focus.is_alive(NodeId::System(System::Service));
        let is_stored =
            |id: RecordId| ServiceRequests::last_events(sheet.focus).any(|own| (own.subject, own.sequence) == id);
        let newest = requests.last().next_back();
        let halt = if lacks_id && requests.is_refused {
            Some(Halt::Misfit)
        } else if lacks_id && newest.is_some_and(|request| !is_stored(request.id)) {
            Some(Halt::Waits)
        } else {
            None
        };
        Self {
            schema,
            id,
            halt,
            unsent,
        }
    }
}

impl<'r> ReaderState<'r> {
    /// Builds the state of the shown group, which one of its consumers stands for. `versions` has the registered
    /// schemas. `next` is the schema of the oldest record that the group has yet to process.
    fn new(sheet: &Sheet<'r>, versions: &[Schema]) -> Self {
        let topic = sheet.focus;
        let backlog = sheet
            .shown
            .own_view(sheet.run)
            .group
            .partitions
            .iter()
            .map(|progress| progress.waiting)
            .sum();
        // The time and the schema id of the next record in each partition.
        let mut heads = Vec::new();
        for (index, replica) in topic.indexed_leaders_or_longest() {
            let log = replica.log();
            let from = sheet.group_position(index, log);
            heads.extend(StoredRecord::at(log, from).map(|record| (record.sent_us, schema_id(topic, log, from))));
        }
        let oldest_id = heads.into_iter().min().and_then(|(_, id)| id);
        // Schema ids count from 1.
        let next = oldest_id.and_then(|id| versions.get(usize::from(id).checked_sub(1)?).copied());

        let running = topic
            .own_apps()
            .filter(|(number, _)| topic.is_alive(NodeId::Consumer(*number)));
        // Show a consumer that waits for a schema, or else one that has cached any (`false` sorts first).
        let app = running.min_by_key(|(_, app)| (!app.waits_for_schema(), app.cached_schemas().is_empty()));
        let schema = topic.group().application.schema;
        Self {
            schema,
            consumer: app.map(|(number, _)| number),
            cache: app.map_or(&[], |(_, app)| app.cached_schemas()),
            halt: app.and_then(|(_, app)| halt(app, schema, next?)),
            next,
            backlog,
        }
    }
}

/// Returns the id of the schema that the record at `offset` was written with.
pub(super) fn schema_id(topic: Focus, log: &Log, offset: Offset) -> Option<u8> {
    let (_, record) = log.entries_from(offset).next()?.record_at(offset)?;
    Schema::id_in(topic.dictionary().value_text(record.value?))
}

/// Returns why a consumer with the schema `reader` cannot process a record of the schema `writer`, if it cannot.
fn halt(app: &ConsumerApp, reader: Schema, writer: Schema) -> Option<Halt> {
    let knows_it = app.cached_schemas().iter().any(|(_, known)| *known == writer);
    if knows_it && !reader.can_read(writer) {
        return Some(Halt::Misfit);
    }
    (!knows_it && app.waits_for_schema()).then_some(Halt::Waits)
}
