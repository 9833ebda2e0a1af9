//! The applications of the recordings. A producer sends 0, 1, 2, … twice a second. A consumer notes each error, waits
//! and polls again. A transactional producer aborts after an error, and begins again.

use super::{node_of, partition, set};
use crate::program::{MS, Needs, class_name, fields, items, text};
use partitura_engine::apps::ConsumerCall;
use partitura_engine::base::{ErrorCode, Micros, NodeId, Offset, PartitionId};
use partitura_engine::local_call::{Destination, Exception, LocalCall, Partitioning, ProducerCall, RelayedRecord};
use partitura_engine::log::Record;
use partitura_engine::setup::Setup;
use partitura_engine::sim::World;
use partitura_engine::trace::{Fact, FatalError};
use partitura_engine::wire::{AclOperation, Login, OffsetCommitRequest, ResourceType, SeekTo};
use serde_json::{Value, json};
use std::sync::Arc;

const INTERVAL_US: Micros = 500 * MS;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Role {
    Producer,
    Transactional,
    Consumer,
    Share,
    Streams,
}

/// A record that was read, or whose `send()` has succeeded.
#[derive(Debug, Clone, Copy)]
pub(super) struct Done {
    pub(super) at: Micros,
    pub(super) partition: PartitionId,
    pub(super) value: u64,
}

pub(super) struct Application<'s> {
    pub(super) step: &'s Value,
    pub(super) role: Role,
    pub(super) node: NodeId,
    pub(super) topics: Vec<Arc<str>>,
    pub(super) started_us: Micros,
    /// The end of its last watch. An error that an act causes at once belongs to the next one.
    pub(super) watched_us: Micros,
    /// The kinds of errors in the last watch: of the recording, and of the simulation.
    pub(super) errors_before: [Vec<String>; 2],
    /// For how long its user has not had the right on its group.
    pub(super) seconds_without_group: u64,
    partitions: Vec<PartitionId>,
    done: Vec<Done>,
    errors: Vec<(Micros, &'static str)>,
    /// When it sends or polls next.
    next_us: Micros,
    sent: u32,
    /// Whether `initTransactions()` has returned. Until then the application calls it again and again.
    is_initialized: bool,
    /// Whether the library commits at a place of its loop, and not by a timer.
    commits: bool,
}

impl<'s> Application<'s> {
    pub(super) fn start(step: &'s Value, library: &str, world: &mut World) -> Result<Self, Needs> {
        let role = match text(&step["role"]) {
            "producer" => Role::Producer,
            "transactional" => Role::Transactional,
            "consumer" => Role::Consumer,
            "share" => Role::Share,
            "streams" => Role::Streams,
            other => return Err(format!("the role {other}")),
        };
        let topics = match step["regex"].as_str() {
            Some(pattern) => matching(pattern, text(&step["user"]), world)?,
            None => items(&step["topics"]).map(|topic| text(topic).into()).collect(),
        };
        Self::open(step, role, (library, topics), world)
    }

    /// A client of a super user. Its consumer reads the committed records of the topic from the start.
    pub(super) fn of_operator(role: Role, topic: &str, world: &mut World) -> Result<Self, Needs> {
        Self::open(&Value::Null, role, ("java", vec![topic.into()]), world)
    }

    fn open(
        step: &'s Value,
        role: Role,
        (library, topics): (&str, Vec<Arc<str>>),
        world: &mut World,
    ) -> Result<Self, Needs> {
        let partitions: Result<Vec<_>, _> = topics.iter().map(|topic| partition(world, topic)).collect();
        let mut application = Self {
            step,
            role,
            node: node_of(role).unwrap_or(NodeId::Consumer(0)),
            partitions: partitions?,
            topics,
            started_us: world.now(),
            watched_us: world.now(),
            errors_before: Default::default(),
            seconds_without_group: 0,
            done: Vec::new(),
            errors: Vec::new(),
            next_us: world.now(),
            sent: 0,
            is_initialized: false,
            commits: false,
        };
        if node_of(role).is_none() {
            application.open_client(library, world)?;
        }
        Ok(application)
    }

    fn open_client(&mut self, library: &str, world: &mut World) -> Result<(), Needs> {
        let step = self.step;
        let mut setup = Setup::new(1, &self.topics[0]);
        set(&mut setup, "producer.client", &json!(library))?;
        set(&mut setup, "consumer.client", &json!(library))?;
        self.commits = !setup.groups[0].consumer.auto_commit;
        if library == "kafka-go" && step["config"].get("RequiredAcks").is_none() {
            set(&mut setup, "acks", &json!("all"))?;
        }
        if library == "kafka-go" {
            set(&mut setup, "linger.ms", &json!(10))?;
        }
        for (name, value) in fields(&step["config"]).filter(|(name, _)| *name != "RequiredAcks") {
            set(&mut setup, name, value)?;
        }
        if step.is_null() {
            set(&mut setup, "isolation.level", &json!("read_committed"))?;
            set(&mut setup, "enable.auto.commit", &json!(false))?;
        }
        let mut consumer = setup.groups[0].consumer.clone();
        let mut producer = setup.topics[0].producer.clone();
        let login = step["user"]
            .as_str()
            .map(|user| Login::new(user, text(&step["password"])));
        (consumer.topics, producer.topic) = (self.topics.clone(), self.topics[0].clone());
        if self.role == Role::Consumer {
            (consumer.group, consumer.login) = (step["group"].as_str().unwrap_or("none").into(), login);
        } else {
            producer.login = login;
        }
        let client = world
            .open_client(consumer, producer, self.topics[1..].to_vec())
            .ok_or("room for more clients")?;
        self.node = NodeId::Consumer(client);
        let topics = self.topics.clone();
        let partitions = self.partitions.clone();
        match self.role {
            Role::Transactional => {
                self.next_us = Micros::MAX;
                world.call_producer(client, LocalCall::Call(ProducerCall::Init));
            }
            Role::Consumer if step.is_null() => {
                world.call_consumer(client, ConsumerCall::Assign(topics, partitions));
                world.call_consumer(client, ConsumerCall::Seek(SeekTo::Earliest, self.partitions[0].topic));
            }
            Role::Consumer if step["assign"] == true => {
                world.call_consumer(client, ConsumerCall::Assign(topics, partitions));
            }
            Role::Consumer => world.call_consumer(client, ConsumerCall::Subscribe(topics)),
            _ => {}
        }
        Ok(())
    }

    pub(super) fn writes(&self) -> bool {
        matches!(self.role, Role::Producer | Role::Transactional)
    }

    /// Takes the results of its calls, and makes the next ones.
    pub(super) fn run(&mut self, world: &mut World) {
        let client = self.node.number();
        let at = world.now();
        let Some(process) = world.client(client).filter(|_| node_of(self.role).is_none()) else {
            return;
        };
        let is_in_call = process.is_in_call();
        let Some(results) = process.results().map(std::mem::take) else {
            return; // It has ended.
        };
        let done = |partition, value: u32| Done {
            at,
            partition,
            value: value.into(),
        };
        let read = results.records.iter();
        self.done
            .extend(read.map(|one| done(one.partition, one.record.sequence - 1)));
        match self.role {
            Role::Consumer if results.thrown.is_some() => {
                self.next_us = at + self.step["pause_ms"].as_u64().unwrap_or(100) * MS;
            }
            Role::Consumer if is_in_call || at < self.next_us => {}
            Role::Consumer if self.commits && !results.records.is_empty() => {
                world.call_consumer(client, ConsumerCall::Commit(None));
            }
            Role::Consumer => world.call_consumer(client, ConsumerCall::Poll),
            Role::Producer => {
                for (ticket, stored) in results.sent {
                    match stored {
                        Ok((partition, _)) => self.done.push(done(partition, ticket - 1)),
                        Err(exception) => self.errors.push((at, class_name(exception))),
                    }
                }
                if at >= self.next_us {
                    self.next_us += INTERVAL_US;
                    self.send(world);
                }
            }
            _ => {
                for (call, result) in results.returned {
                    if let Err(thrown) = result {
                        self.errors.push((at, class_name(thrown.cause.unwrap_or(thrown.class))));
                    } else if call == ProducerCall::Commit {
                        self.done.push(done(self.partitions[0], self.sent - 1));
                    }
                    self.is_initialized |= call == ProducerCall::Init && result.is_ok();
                    self.continue_transaction(&call, result.is_ok(), world);
                }
                if at >= self.next_us {
                    self.next_us = Micros::MAX;
                    let call = if self.is_initialized {
                        ProducerCall::Begin
                    } else {
                        ProducerCall::Init
                    };
                    world.call_producer(client, LocalCall::Call(call));
                }
            }
        }
    }

    fn continue_transaction(&mut self, call: &ProducerCall, has_returned: bool, world: &mut World) {
        let next = match (call, has_returned) {
            (ProducerCall::Init, false) => {
                self.next_us = world.now() + INTERVAL_US;
                return;
            }
            (ProducerCall::Init | ProducerCall::Commit, true) | (ProducerCall::Abort, _) => {
                self.next_us = world.now() + INTERVAL_US;
                return;
            }
            (_, false) => ProducerCall::Abort,
            (ProducerCall::Begin, _) => {
                self.send(world);
                partition(world, text(&self.step["input"])).map_or(ProducerCall::Commit, |input| {
                    ProducerCall::SendOffsets(Box::new(OffsetCommitRequest {
                        group: text(&self.step["group"]).into(),
                        member: "".into(),
                        instance: None,
                        generation: None,
                        offsets: vec![(input, Offset(self.sent.into()).into())],
                    }))
                })
            }
            _ => ProducerCall::Commit,
        };
        world.call_producer(self.node.number(), LocalCall::Call(next));
    }

    fn send(&mut self, world: &mut World) {
        self.sent += 1;
        let subject = world.dictionary_mut().key(&self.node.to_string());
        let relayed = RelayedRecord {
            ticket: self.sent,
            // It writes to its topics in turn.
            to: match (self.sent as usize - 1) % self.topics.len() {
                0 => Destination::Main,
                other => Destination::Output(other as u8 - 1),
            },
            partition: Partitioning::Index(0),
            record: Record {
                key: None,
                subject: subject.expect("a recording has few keys"),
                sequence: self.sent,
                value: None,
                value_bytes: 3,
                timestamp_delta_us: 0,
            },
            headers: None,
            timestamp: None,
            source: None,
        };
        world.call_producer(self.node.number(), LocalCall::Send(relayed.into()));
    }

    /// All that it has read or written.
    pub(super) fn done(&self, world: &World) -> Vec<Done> {
        if node_of(self.role).is_none() {
            return self.done.clone();
        }
        let own = world.trace().since(0).filter(|event| event.node == self.node);
        let processed = own.filter_map(|event| match event.fact {
            Fact::RecordProcessed { partition, offset, .. } | Fact::ShareProcessed { partition, offset, .. } => {
                Some(Done {
                    at: event.at,
                    partition,
                    value: offset.0,
                })
            }
            _ => None,
        });
        processed.collect()
    }

    /// The classes of the exceptions that it has got, or of their causes.
    pub(super) fn errors(&self, world: &World) -> Vec<(Micros, &'static str)> {
        let class = |name: &str| {
            let error = ErrorCode::ALL.iter().find(|error| error.name() == name);
            class_name(error.map_or(Exception::Kafka, |error| Exception::Of(*error)))
        };
        let own = world.trace().since(0).filter(|event| event.node == self.node);
        let ends = world.fatal_errors().iter().filter(|errors| errors.node == self.node);
        match self.role {
            Role::Producer | Role::Transactional => self.errors.clone(),
            Role::Streams => ends
                .map(|errors| match errors.error {
                    FatalError::ResultRefused(name) => (errors.first_us, class(name)),
                    FatalError::Refused(error) => (errors.first_us, class(error.name())),
                    _ => (errors.first_us, class("")),
                })
                .collect(),
            Role::Consumer | Role::Share => own
                .filter_map(|event| match event.fact {
                    Fact::NotAuthorized { error, .. } => Some((event.at, class(error.name()))),
                    Fact::CallThrew { exception, .. } => Some((event.at, class(exception))),
                    _ => None,
                })
                .collect(),
        }
    }
}

/// The topics of a pattern such as `^orders.*`. While a user may describe them all, their names do the same.
fn matching(pattern: &str, user: &str, world: &World) -> Result<Vec<Arc<str>>, Needs> {
    let prefix = pattern.strip_prefix('^').and_then(|rest| rest.strip_suffix(".*"));
    let names = world.metadata().topics.values().map(|topic| topic.name.clone());
    let names: Vec<_> = names
        .filter(|name| prefix.is_some_and(|prefix| name.starts_with(prefix)))
        .collect();
    let permissions = world.authorizer().of_user(user);
    let is_visible = |name: &Arc<str>| permissions.allows(AclOperation::Describe, ResourceType::Topic, name);
    if names.is_empty() || !names.iter().all(is_visible) {
        return Err("a subscription by pattern".into());
    }
    Ok(names)
}
