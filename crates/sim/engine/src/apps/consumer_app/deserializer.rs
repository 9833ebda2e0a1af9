//! The deserializer of records that carry a schema id. It queries the schema registry once for each id and topic,
//! because the topic is part of the registry subject (`KafkaAvroDeserializer`).

use super::ConsumerApp;
use crate::apps::application::AttemptOutcome;
use crate::apps::ctx::AppCtx;
use crate::base::{Micros, NodeId, System, TopicId};
use crate::log::{FailureWhy, Record};
use crate::trace::Fact;
use crate::wire::{Schema, WorkMessage};
use std::sync::Arc;

/// How long the application waits for the schema registry before it repeats the request.
const REGISTRY_TIMEOUT_US: Micros = 1_000_000;

impl ConsumerApp {
    /// Checks that the application can read a record's value with the writer's schema. A value without a schema id is
    /// always readable. If the schema is not cached, requests it from the registry and returns `None`.
    pub(super) fn deserialize(&mut self, topic: TopicId, record: &Record, ctx: &mut AppCtx) -> Option<AttemptOutcome> {
        if !self.config.has_registry || record.is_tombstone() {
            return Some(AttemptOutcome::Done);
        }
        let Some(id) = record
            .value
            .and_then(|value| Schema::id_in(ctx.dictionary().value_text(value)))
        else {
            return Some(AttemptOutcome::Done);
        };

        // The topic is part of the registry subject, so a schema that was looked up for another topic has to be looked
        // up again.
        let cached = if self.state.schema_topics.contains(&(topic, id)) {
            self.state.schemas.iter().find(|(known, _)| *known == id)
        } else {
            None
        };
        match cached {
            Some((_, writer)) if self.config.application.schema.can_read(*writer) => Some(AttemptOutcome::Done),
            Some(_) => Some(AttemptOutcome::Failed(FailureWhy::Unreadable)),
            None => {
                ctx.record_as_cause(Fact::SchemaRequested { id });
                ctx.work(NodeId::System(System::Registry), WorkMessage::FindSchema(id));
                self.state.awaited_schema = Some((topic, id));
                // If the registry does not answer, the record is tried again after the timeout.
                self.try_in(REGISTRY_TIMEOUT_US, ctx);
                None
            }
        }
    }

    pub(super) fn on_schema(&mut self, id: u8, schema: Schema, ctx: &mut AppCtx) {
        if !self.state.schemas.contains(&(id, schema)) {
            self.state.schemas.push((id, schema));
        }
        if let Some((topic, awaited)) = self.state.awaited_schema.take() {
            if awaited == id {
                self.state.schema_topics.push((topic, id));
            }
            self.try_in(0, ctx);
        }
    }

    /// Deploys a new version of the application that reads with `schema`. The deserializer's cache starts empty.
    pub(crate) fn deploy(&mut self, schema: Schema) {
        Arc::make_mut(&mut self.config).application.schema = schema;
        self.state.schemas.clear();
        self.state.schema_topics.clear();
    }

    /// The deserializer's cache: each id with its schema.
    #[must_use]
    pub fn cached_schemas(&self) -> &[(u8, Schema)] {
        &self.state.schemas
    }

    /// Whether the application waits for the schema registry.
    #[must_use]
    pub fn waits_for_schema(&self) -> bool {
        self.state.awaited_schema.is_some()
    }
}
