//! Recordings of Kafka Streams: an application counts, joins or maps what a producer sends, and is stopped and started.
//!
//! A repartition inside an application is played as a second group, which starts and ends with the first.

mod seen;
mod sending;
mod topology;

use crate::Played;
use crate::program::{MS, Needs, SECOND, fields, items, text};
use partitura_engine::apps::consumer_app::ConsumerApp;
use partitura_engine::base::{GroupIndex, Micros, NodeId, Offset, PartitionId};
use partitura_engine::client::consumer::{ConsumerConfig, ConsumerState};
use partitura_engine::client::producer::ProducerConfig;
use partitura_engine::command::ProcessFault;
use partitura_engine::log::{Log, LogEntry};
use partitura_engine::sim::{Command, Focus, World};
use serde_json::Value;
use std::collections::BTreeMap;
use topology::{INPUT, TOPICS};

/// Longer than any timeout that a recording waits for.
const PATIENCE_US: Micros = 400 * SECOND;
/// The time before a further process starts. Real ones do not send their heartbeats in step: with that, a takeover would
/// take a whole heartbeat more or less, by the order of two requests.
const STAGGER_US: Micros = 2_500 * MS;

struct Player<'s> {
    recording: &'s Value,
    world: World,
    /// The client that sends the input.
    client: u8,
    /// The consumers of each process, one in each group.
    processes: BTreeMap<&'s str, Vec<u8>>,
    /// The processes that were started, and not ended by the recording.
    running: Vec<&'s str>,
    sent: sending::Sent,
    /// The records that were dropped before the last start.
    dropped_before: u64,
    /// The time of the last stop or kill, and the ends of the input then.
    ended: Option<(Micros, Vec<(PartitionId, Offset)>)>,
    differences: Vec<String>,
}

pub(crate) fn play(recording: &Value) -> Played {
    let played = Player::new(recording).and_then(|mut player| {
        for step in items(&recording["steps"]) {
            player.step(step)?;
        }
        player.compare("")?;
        Ok(player.differences)
    });
    played.map_or_else(Played::Needs, Played::from_differences)
}

impl<'s> Player<'s> {
    fn new(recording: &'s Value) -> Result<Self, Needs> {
        let mut world = World::new(&topology::setup(recording)?);
        world.run_until(3 * SECOND);
        let mut topics = TOPICS.to_vec();
        topics.retain(|topic| world.setup().find_topic(topic).is_some());
        let mut consumer = ConsumerConfig::new(INPUT);
        consumer.group = "sender".into();
        let mut producer = ProducerConfig::new(INPUT);
        // The recorded program had a new producer for each step, so it saw new partitions at once.
        producer.metadata_max_age_us = SECOND;
        let client = world.open_client(consumer, producer, topics.iter().map(|topic| (*topic).into()).collect());
        Ok(Self {
            recording,
            client: client.ok_or("room for a client")?,
            world,
            processes: BTreeMap::new(),
            running: Vec::new(),
            sent: sending::Sent::new(topics),
            dropped_before: 0,
            ended: None,
            differences: Vec::new(),
        })
    }

    fn step(&mut self, step: &'s Value) -> Result<(), Needs> {
        let who = step["who"].as_str().unwrap_or("app");
        match text(&step["do"]) {
            "send" => self.send(step)?,
            "start" => self.start(who),
            "stop" | "stop-and-leave" => self.end(who, ProcessFault::Stop),
            "kill" => self.end(who, ProcessFault::Crash),
            "settle" => self.settle(),
            "wait" => match (step["seconds"].as_f64(), text(&step["until"])) {
                (Some(seconds), _) => self.wait((seconds * 1e6) as Micros),
                (None, "committed") => _ = self.until(Self::has_committed),
                (None, until) => return Err(format!("a wait until {until}")),
            },
            "look" => self.compare(&format!("{}/", text(&step["name"])))?,
            "add-partitions" => {
                let action = format!(
                    "{}/add-partitions:{}",
                    step["topic"].as_str().unwrap_or(INPUT),
                    step["to"]
                );
                self.world.command(&partitura_engine::setup::parse_action(&action)?);
                self.wait(2 * SECOND);
            }
            other => return Err(format!("the step {other}")),
        }
        Ok(())
    }

    /// Compares the results whose names begin with `prefix`, and have no other.
    fn compare(&mut self, prefix: &str) -> Result<(), Needs> {
        for (full, real) in fields(&self.recording["seen"]) {
            let Some(name) = full.strip_prefix(prefix).filter(|name| !name.contains('/')) else {
                continue;
            };
            let here = self.result(name)?;
            if !self.agrees(name, &here, real) {
                self.differences
                    .push(format!("{full}: {here} here, but {real} was seen"));
            }
        }
        Ok(())
    }

    fn start(&mut self, who: &'s str) {
        self.dropped_before = self.dropped();
        self.running.push(who);
        if self.processes.contains_key(who) {
            return self.fault(who, ProcessFault::Start);
        }
        if !self.processes.is_empty() {
            self.wait(STAGGER_US);
        }
        let mut consumers = Vec::new();
        let count = self.processes.len() as u8 + 1;
        for group in 0..self.group_count() {
            let name = self.group(group).group().name().to_owned();
            self.world.command(&Command::Consumers(count).given_to(&name));
            self.wait(MS);
            consumers.extend(self.group(group).own_apps().last().map(|(number, _)| number));
        }
        self.processes.insert(who, consumers);
        if self.is_test_driver() {
            self.settle();
        }
    }

    fn end(&mut self, who: &str, fault: ProcessFault) {
        let ends = self.logs(INPUT).map(|(partition, log)| (partition, log.end()));
        self.ended = Some((self.world.now(), ends.collect()));
        self.running.retain(|other| *other != who);
        self.fault(who, fault);
        let consumers = self.processes.get(who).cloned().unwrap_or_default();
        self.until(|player| {
            consumers
                .iter()
                .all(|number| !player.world.is_running(NodeId::Consumer(*number)))
        });
    }

    fn fault(&mut self, who: &str, fault: ProcessFault) {
        for number in self.processes.get(who).into_iter().flatten() {
            let node = NodeId::Consumer(*number);
            self.world.command(&Command::Process { node, fault });
        }
    }

    /// `TopologyTestDriver` processes and commits each record at once.
    fn is_test_driver(&self) -> bool {
        text(&self.recording["version"]).contains("TopologyTestDriver")
    }

    fn group_count(&self) -> usize {
        let groups = self.world.setup().groups.iter();
        groups
            .filter(|group| group.application.stream.is_kafka_streams())
            .count()
            .max(1)
    }

    /// Group 0 has the recording's operation, and group 1 the repartition before it.
    fn group(&self, group: usize) -> Focus<'_> {
        let group = GroupIndex(group);
        self.world.on(self.world.setup().topics_of(group)[0], group)
    }

    /// The consumers that run.
    fn apps(&self) -> impl Iterator<Item = &ConsumerApp> {
        let all = (0..self.group_count()).flat_map(|group| self.group(group).own_apps());
        all.filter(|(number, _)| self.world.is_running(NodeId::Consumer(*number)))
            .map(|(_, app)| app)
    }

    fn logs(&self, topic: &str) -> impl Iterator<Item = (PartitionId, &Log)> {
        let image = self.world.metadata();
        let partitions = image
            .topic(topic)
            .into_iter()
            .flat_map(|(id, _)| image.partitions_of(id));
        partitions.filter_map(|(id, state)| Some((id, self.world.replica_at(state.leader?, id)?.log())))
    }

    fn wait(&mut self, time_us: Micros) {
        let end = self.world.now() + time_us;
        while self.world.now() < end {
            self.send_at_rate();
            self.world.run_until(end.min(self.world.now() + 50 * MS));
        }
    }

    /// Runs until a condition holds. Returns whether it does.
    fn until(&mut self, mut holds: impl FnMut(&mut Self) -> bool) -> bool {
        let end = self.world.now() + PATIENCE_US;
        while !holds(self) {
            if self.world.now() >= end {
                return false;
            }
            self.wait(20 * MS);
        }
        true
    }

    /// Whether there are consumers, and each has committed all records of its partitions.
    fn has_committed(&mut self) -> bool {
        let is_done = |app: &ConsumerApp| {
            app.consumer().state() == ConsumerState::Stable
                && app.consumer().owned().all(|owned| {
                    let mut logs = TOPICS.into_iter().flat_map(|topic| self.logs(topic));
                    let log = logs.find(|(partition, _)| *partition == owned.partition);
                    let rest = log
                        .into_iter()
                        .flat_map(|(_, log)| log.entries_from(owned.committed.unwrap_or(Offset::ZERO)));
                    owned.has_position
                        && rest
                            .flat_map(LogEntry::records)
                            .all(|(at, _)| Some(at) < owned.committed)
                })
        };
        self.apps().all(is_done)
    }

    /// Waits until the assignment has been the same for longer than a heartbeat. Without a rate, all must be committed.
    fn settle(&mut self) {
        let mut last = Vec::new();
        let mut since = self.world.now();
        self.until(|player| {
            let assignment = |app: &ConsumerApp| (app.consumer().state(), app.consumer().owned().len());
            let now: Vec<_> = player.apps().map(assignment).collect();
            let is_stable = now.iter().all(|(state, _)| *state == ConsumerState::Stable)
                && (now.is_empty() || now.iter().any(|(_, partitions)| *partitions > 0));
            if now != last || !is_stable || !player.sent.has_rate() && !player.has_committed() {
                (last, since) = (now, player.world.now());
            }
            player.world.now() >= since + 11 * SECOND
        });
    }
}
