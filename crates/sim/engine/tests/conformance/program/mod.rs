//! A program with Java clients and an administrator, on the simulated cluster. Recordings about logs and about
//! transactions were recorded by such a program.

mod consumers;
mod exceptions;
mod producers;
mod settings;

pub(crate) use exceptions::{class_name, classes, thrown_names};
pub(crate) use producers::{Outgoing, Sent};
pub(crate) use settings::{Refusal, Settings};

use partitura_engine::apps::ConsumerCall;
use partitura_engine::apps::consumer_app::{CallResults, ConsumerApp};
pub(crate) use partitura_engine::base::MS;
pub(crate) use partitura_engine::base::SECOND;
use partitura_engine::base::{BrokerId, ErrorCode, Micros, NodeId, Offset, PartitionId};
use partitura_engine::client::consumer::Consumer;
use partitura_engine::command::ProcessFault;
use partitura_engine::server::broker::Replica;
use partitura_engine::sim::{Command, World};
use partitura_engine::wire::{AdminRequest, IsolationLevel, NewTopic, OffsetSpec};
use serde_json::Value;
use std::collections::BTreeMap;
use std::sync::Arc;

/// The reason why a recording cannot be played.
pub(crate) type Needs = String;

pub(crate) struct Program {
    pub(crate) world: World,
    /// Every topic that the recording names.
    topics: Vec<Arc<str>>,
    clients: BTreeMap<String, u8>,
    /// Consumers that poll again and again in a thread of their own.
    pub(crate) polling: Vec<u8>,
    last_ticket: u32,
}

impl Program {
    /// A running cluster with these brokers and settings of brokers.
    pub(crate) fn new(brokers: &Value, settings: &Value, topics: Vec<Arc<str>>) -> Result<Self, Needs> {
        let setup = Settings::of_cluster(brokers.as_u64().unwrap_or(3) as u8, settings)?;
        let mut program = Self::from_world(World::new(&setup), topics);
        // The recorded clusters had been running for longer than `log.initial.task.delay.ms`.
        program.world.run_until(34 * SECOND);
        Ok(program)
    }

    /// A program on a cluster that the caller has set up.
    pub(crate) fn from_world(world: World, topics: Vec<Arc<str>>) -> Self {
        Self {
            world,
            topics,
            clients: BTreeMap::new(),
            polling: Vec::new(),
            last_ticket: 0,
        }
    }

    pub(crate) fn now(&self) -> Micros {
        self.world.now()
    }

    pub(crate) fn wait(&mut self, time_us: Micros) {
        self.until(time_us, |_| false);
    }

    /// Runs until a condition holds, or for at most that time. Returns whether it holds.
    pub(crate) fn until(&mut self, time_us: Micros, mut holds: impl FnMut(&mut Self) -> bool) -> bool {
        let start = self.now();
        let end = self.now() + time_us;
        while !holds(self) {
            if self.now() >= end {
                return false;
            }
            for client in self.polling.clone() {
                if !self.app(client).is_in_call() {
                    self.world.call_consumer(client, ConsumerCall::Poll);
                }
            }
            let step = if self.now() < start + SECOND { MS } else { 10 * MS };
            self.world.run_until(end.min(self.now() + step));
        }
        true
    }

    /// Starts a client. It replaces an earlier one of that name.
    pub(crate) fn open(&mut self, name: &str, settings: Settings) -> Result<u8, Needs> {
        if self.world.metadata().topic(settings::UNUSED).is_none() {
            self.create_topic(settings::UNUSED, (1, 1), Vec::new(), &Settings::new());
        }
        let (consumer, producer) = settings.into_client(name);
        let client = self
            .world
            .open_client(consumer, producer, self.topics.clone())
            .ok_or("room for more clients")?;
        self.clients.insert(name.to_owned(), client);
        Ok(client)
    }

    pub(crate) fn client(&self, name: &str) -> Option<u8> {
        self.clients.get(name).copied()
    }

    pub(crate) fn consumer(&self, client: u8) -> &Consumer {
        self.world.consumer(client).expect("the client was opened")
    }

    fn app(&mut self, client: u8) -> &mut ConsumerApp {
        self.world.client(client).expect("the client was opened")
    }

    pub(crate) fn results(&mut self, client: u8) -> &mut CallResults {
        self.app(client).results().expect("the client is driven by hand")
    }

    pub(crate) fn fault(&mut self, node: NodeId, fault: ProcessFault) {
        self.polling.retain(|client| node != NodeId::Consumer(*client));
        self.world.command(&Command::Process { node, fault });
    }

    /// Creates a topic, and waits until its leaders have it.
    pub(crate) fn create_topic(
        &mut self,
        name: &str,
        (partitions, copies): (u64, u64),
        replicas: Vec<Vec<BrokerId>>,
        settings: &Settings,
    ) {
        let own = settings.topic();
        let topic = NewTopic {
            name: name.into(),
            partitions: partitions as u16,
            replication_factor: copies as u8,
            replicas,
            min_insync_replicas: own.min_insync_replicas,
            unclean: own.unclean_leader_election,
            log: own.log.clone(),
            accepts_dead_letters: false,
            when_brokers: 0,
        };
        let created = self
            .world
            .ask_active_controller(AdminRequest::CreateTopic(topic.into()));
        created.expect("the controller creates the topic");
        self.wait(20 * MS);
    }

    pub(crate) fn partition(&self, topic: &str, index: u64) -> Result<PartitionId, Needs> {
        let (id, _) = self
            .world
            .metadata()
            .topic(topic)
            .ok_or_else(|| format!("the topic {topic}"))?;
        Ok(id.partition_at(index as u16))
    }

    pub(crate) fn partitions(&self, topic: &str) -> Vec<PartitionId> {
        let metadata = self.world.metadata();
        let found = metadata
            .topic(topic)
            .into_iter()
            .flat_map(|(id, _)| metadata.partitions_of(id));
        found.map(|(partition, _)| partition).collect()
    }

    /// A partition's name, as `orders-0`.
    pub(crate) fn name_of(&self, partition: PartitionId) -> String {
        self.world.names().partition(partition)
    }

    pub(crate) fn leader(&self, partition: PartitionId) -> Result<&Replica, Needs> {
        let leader = self.world.metadata().leader(partition);
        let replica = leader.and_then(|leader| self.world.replica_at(leader, partition));
        replica.ok_or_else(|| format!("a leader of {}", self.name_of(partition)))
    }

    /// DeleteRecords. Returns the new start of the log.
    pub(crate) fn delete_records(
        &mut self,
        partition: PartitionId,
        before: Offset,
    ) -> Result<Result<Offset, ErrorCode>, Needs> {
        Ok(match self.world.delete_records(partition, before, 0) {
            Ok(()) => Ok(self.leader(partition)?.log().start()),
            Err(error) => Err(error),
        })
    }

    /// The answer of the leader to ListOffsets.
    pub(crate) fn list_offset(
        &self,
        partition: PartitionId,
        spec: OffsetSpec,
        isolation: IsolationLevel,
    ) -> Result<u64, Needs> {
        let listed = self.leader(partition)?.list_offset(spec, isolation, self.now());
        listed
            .map(|offset| offset.0)
            .map_err(|error| format!("an answer to ListOffsets, not {error}"))
    }

    /// The lines of `kafka-get-offsets --topic TOPIC --time TIME`.
    pub(crate) fn get_offsets(&self, topic: &str, time: &str) -> Result<Value, Needs> {
        let spec = match time {
            "-1" | "latest" => OffsetSpec::Latest,
            "-2" | "earliest" => OffsetSpec::Earliest,
            "-3" | "max-timestamp" => OffsetSpec::MaxTimestamp,
            other => return Err(format!("kafka-get-offsets --time {other}")),
        };
        let line = |partition: PartitionId| {
            let offset = self.list_offset(partition, spec, IsolationLevel::ReadUncommitted)?;
            Ok(format!("{topic}:{}:{offset}", partition.index))
        };
        self.partitions(topic).into_iter().map(line).collect()
    }
}

/// The word after an option of a command line.
pub(crate) fn option<'a>(words: &[&'a str], name: &str) -> Option<&'a str> {
    words.get(words.iter().position(|word| *word == name)? + 1).copied()
}

/// The items of a list; none for anything else.
pub(crate) fn items(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().into_iter().flatten()
}

/// The fields of an object; none for anything else.
pub(crate) fn fields(object: &Value) -> impl Iterator<Item = (&String, &Value)> {
    object.as_object().into_iter().flatten()
}

/// A text; empty for anything else.
pub(crate) fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}
