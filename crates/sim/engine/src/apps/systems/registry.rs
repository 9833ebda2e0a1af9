//! A schema registry with one subject. It keeps its schemas in a topic of Kafka, as Confluent's does.

use super::SCHEMAS_TOPIC;
use super::writer::{SystemClient, SystemProducer, keyed};
use crate::base::{BrokerId, KeyId, NodeId};
use crate::client::common::TopicReader;
use crate::node::{Ctx, Input};
use crate::trace::Fact;
use crate::wire::{Compatibility, Message, Schema, WorkMessage};

/// The size of the value of a record in `_schemas`.
const SCHEMA_BYTES: u32 = 200;

/// The schema registry. It serves requests only after it has read `_schemas` to the end.
#[derive(Debug, Clone)]
pub struct Registry {
    client: SystemClient,
    compatibility: Compatibility,
    /// The keys in `_schemas`, in the order of [`Schema::ALL`].
    keys: Vec<KeyId>,
    writer: SystemProducer<(NodeId, Schema)>,
    loader: Option<TopicReader>,
    /// The registered schema versions. The id of each is its index plus 1.
    schemas: Vec<Schema>,
}

impl Registry {
    pub(crate) fn new(client: SystemClient, compatibility: Compatibility, keys: Vec<KeyId>) -> Self {
        Self {
            writer: SystemProducer::new(&client, None),
            loader: Some(client.loader(SCHEMAS_TOPIC)),
            client,
            compatibility,
            keys,
            schemas: Vec::new(),
        }
    }

    pub(super) fn killed(&mut self) {
        *self = Self::new(self.client.clone(), self.compatibility, self.keys.clone());
    }

    /// Handles an input of the schema registry. After a start, `loader` reads the known schemas from `_schemas`. Until
    /// it is done, requests get no response.
    pub(super) fn on(&mut self, input: Input, ctx: &mut Ctx) {
        match input {
            Input::Message {
                from: NodeId::Broker(from),
                message,
            } if TopicReader::owns(&message) => {
                let fetched = self
                    .loader
                    .as_mut()
                    .map(|loader| loader.receive(BrokerId(from), message, ctx.now()));
                for read in fetched.unwrap_or_default() {
                    // A record's key identifies its schema, because `keys` is in the order of `Schema::ALL`.
                    let index = self.keys.iter().position(|key| *key == read.record.subject);
                    if let Some(index) = index {
                        self.add(Schema::ALL[index]);
                    }
                }
            }
            Input::Message {
                from,
                message: Message::Work(message),
            } if self.loader.is_none() => match message {
                WorkMessage::Register(schema) => self.register(from, schema, ctx),
                WorkMessage::FindSchema(id) => {
                    // Ids count from 1.
                    if let Some(&schema) = self.schemas.get(usize::from(id).wrapping_sub(1)) {
                        ctx.work(from, WorkMessage::Registered { schema, id: Some(id) });
                    }
                }
                _ => {}
            },
            // The writer returns the result of a write, with the client that asked for it and the schema.
            input => match self.writer.on(input, ctx) {
                Some(((from, schema), Ok(_))) => {
                    self.add(schema);
                    // The schema has just been added, so it has an id.
                    let id = self.id_of(schema).unwrap_or(0);
                    ctx.record_as_cause(Fact::SchemaRegistered {
                        schema: schema.name(),
                        id,
                    });
                    // Now that the schema is known, this responds with its id.
                    self.register(from, schema, ctx);
                }
                // The record may have been stored despite the error, so the schemas are loaded again from the topic.
                Some((_, Err(_))) => {
                    self.schemas.clear();
                    self.loader = Some(self.client.loader(SCHEMAS_TOPIC));
                }
                None => {}
            },
        }

        // Drop the loader once it has read the whole topic.
        self.loader.take_if(|loader| loader.is_done());
        if let Some(loader) = &mut self.loader {
            loader.poll(ctx);
        }
    }

    fn add(&mut self, schema: Schema) {
        if !self.schemas.contains(&schema) {
            self.schemas.push(schema);
        }
    }

    fn id_of(&self, schema: Schema) -> Option<u8> {
        (1..)
            .zip(&self.schemas)
            .find(|(_, known)| **known == schema)
            .map(|(id, _)| id)
    }

    /// Handles a request to register a schema. A known schema gets its existing id, and an incompatible one is
    /// rejected. A new one is first written to `_schemas`, one at a time.
    fn register(&mut self, from: NodeId, schema: Schema, ctx: &mut Ctx) {
        let id = self.id_of(schema);
        if id.is_some() {
            return ctx.work(from, WorkMessage::Registered { schema, id });
        }

        let is_allowed = |latest: &Schema| self.compatibility.allows(*latest, schema);
        let is_compatible = self.schemas.last().is_none_or(is_allowed);
        if !is_compatible {
            ctx.record_as_cause(Fact::SchemaRefused {
                schema: schema.name(),
                level: self.compatibility.name(),
            });
            return ctx.work(from, WorkMessage::Registered { schema, id: None });
        }

        // The response follows once the record is stored. A request that arrives meanwhile gets none.
        if self.writer.pending().len() == 0
            && let Some(key) = self.keys.get(schema as usize)
        {
            // The key identifies the schema, and the sequence number is the id that it will get.
            let record = keyed(*key, self.schemas.len() as u32 + 1, SCHEMA_BYTES);
            self.writer.send(record, (from, schema), ctx);
        }
    }

    /// The registered schema versions, the oldest first.
    pub fn schemas(&self) -> &[Schema] {
        &self.schemas
    }
}
