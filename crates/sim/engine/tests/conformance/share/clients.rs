//! The clients of a recording and the results of their calls.

use super::results::{deliveries, listed, merged, said};
use super::{MS, START, exception, has_one_plain_producer, settings_of};
use crate::log;
use crate::program::Program;
use partitura_engine::base::{Micros, NodeId, Offset};
use partitura_engine::client::share_consumer::{Acknowledged, Delivered, IllegalCall, ShareConsumerConfig};
use partitura_engine::command::ProcessFault;
use partitura_engine::server::share::{AcknowledgementMode, ShareCall, ShareGroupSetup};
use partitura_engine::setup::{Setting, Setup};
use partitura_engine::sim::{Command, World};
use partitura_engine::wire::{AcknowledgeType, AcquireMode};
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// The time that an application needs to wake up when records have arrived.
const WAKES_UP: Micros = 20 * MS;

/// A share consumer that a step of the recording opens.
struct Opened {
    name: String,
    group: String,
    number: u8,
}

/// A poll that continues during other steps.
struct Background {
    number: u8,
    until: Micros,
    got: Vec<Delivered>,
    expected: Value,
}

pub(super) struct Clients<'a> {
    /// The cluster, with all clients that are no share consumers.
    pub(super) others: log::Player<'a>,
    /// Consumers that later steps will open, in order.
    coming: Vec<Opened>,
    open: Vec<Opened>,
    background: Vec<Background>,
    /// Plain consumers by name, with the dead-letter topic that each reads.
    readers: BTreeMap<String, String>,
}

impl<'a> Clients<'a> {
    /// Creates all consumers of the recording at the start. A consumer is idle until its first `poll()`.
    pub(super) fn from_recording(recording: &'a Value, mut setup: Setup) -> Result<Self, String> {
        let steps = recording["steps"].as_array().into_iter().flatten();
        let mut opened: Vec<(String, &Value)> = Vec::new();
        for step in steps {
            match step["do"].as_str().unwrap_or_default() {
                "share" if step.get("result").is_none() => {
                    let group = step["config"]["group.id"]
                        .as_str()
                        .ok_or("a share consumer without a group")?;
                    opened.push((group.to_owned(), step));
                }
                "producer" if has_one_plain_producer(recording) => {
                    setup.topics[0].producer.linger_us = 0;
                    for (name, value) in settings_of(step) {
                        let setting = Setting::find(&name).ok_or_else(|| format!("the producer's {name}"))?;
                        setting.apply(&value, &mut setup)?;
                    }
                }
                _ => {}
            }
        }
        // Consumers are numbered group by group.
        let mut numbered: Vec<(usize, String, &Value)> = Vec::new();
        for (index, (group, step)) in opened.iter().enumerate() {
            numbered.push((index, group.clone(), step));
            match setup.topics[0]
                .share_groups
                .iter_mut()
                .find(|known| known.name == *group)
            {
                Some(known) => known.consumers += 1,
                None => setup.topics[0].share_groups.push(ShareGroupSetup {
                    name: group.clone(),
                    consumers: 1,
                }),
            }
        }
        let place_of = |group: &str| {
            setup.topics[0]
                .share_groups
                .iter()
                .position(|known| known.name == group)
                .unwrap_or(0)
        };
        numbered.sort_by_key(|(index, group, _)| (place_of(group), *index));
        let mut coming: Vec<(usize, Opened)> = Vec::new();
        let mut own = Vec::new();
        for ((index, group, step), number) in numbered.iter().zip(1..) {
            let config = config(step, &setup)?;
            own.push((number, config));
            let name = step["name"].as_str().unwrap_or_default().to_owned();
            let group = group.clone();
            coming.push((*index, Opened { name, group, number }));
        }
        coming.sort_by_key(|(index, _)| *index);
        setup.own_share_consumers = own;
        let mut world = World::new(&setup);
        world.run_until(START);
        Ok(Self {
            others: log::Player::from_program(recording, Program::from_world(world, log::topics_of(recording))),
            coming: coming.into_iter().map(|(_, opened)| opened).collect(),
            open: Vec::new(),
            background: Vec::new(),
            readers: BTreeMap::new(),
        })
    }

    pub(super) fn world(&mut self) -> &mut World {
        &mut self.others.program.world
    }

    fn now(&self) -> Micros {
        self.others.program.now()
    }

    /// Plays the run until a given time, and continues polls in the background.
    pub(super) fn advance(&mut self, until: Micros) {
        while self.now() < until {
            let next = if self.background.is_empty() {
                until
            } else {
                self.now() + 5 * MS
            };
            self.others.advance(next.min(until));
            let mut background = std::mem::take(&mut self.background);
            let now = self.now();
            for poll in background.iter_mut().filter(|poll| poll.until >= now) {
                if self.has_come(poll.number) {
                    poll.got.append(&mut self.end_poll(poll.number));
                    self.world().lead_share_consumer(poll.number, ShareCall::Poll);
                }
            }
            self.background = background;
        }
    }

    /// Opens the next consumer with that name.
    pub(super) fn open(&mut self, name: &str) {
        if let Some(index) = self.coming.iter().position(|coming| coming.name == name) {
            self.open.push(self.coming.remove(index));
        }
    }

    /// The number of the consumer that was opened last with that name.
    fn number(&self, name: &str) -> u8 {
        let opened = self.open.iter().rev().find(|opened| opened.name == name);
        opened.map_or(0, |opened| opened.number)
    }

    fn has_come(&mut self, number: u8) -> bool {
        self.world()
            .manual_share_consumer(number)
            .is_some_and(|hand| hand.has_records)
    }

    fn thrown(&mut self, number: u8) -> Option<IllegalCall> {
        self.world().manual_share_consumer(number)?.thrown
    }

    fn end_poll(&mut self, number: u8) -> Vec<Delivered> {
        self.world().lead_share_consumer(number, ShareCall::Return);
        let hand = self.world().manual_share_consumer(number);
        hand.map_or_else(Vec::new, |hand| hand.returned.clone())
    }

    /// Polls until the step's number of records has arrived or its time is over.
    pub(super) fn poll(&mut self, step: &Value) -> Value {
        let number = self.number(step["name"].as_str().unwrap_or_default());
        let until = self.now() + step["ms"].as_u64().unwrap_or(0) * MS;
        let want = step["want"].as_u64().unwrap_or(1);
        let mut got: Vec<Delivered> = Vec::new();
        loop {
            self.world().lead_share_consumer(number, ShareCall::Poll);
            if self.thrown(number).is_some() {
                return if got.is_empty() {
                    json!("IllegalStateException")
                } else {
                    listed(got)
                };
            }
            while !self.has_come(number) && self.now() < until {
                self.advance(self.now() + MS);
            }
            if self.has_come(number) {
                self.advance(self.now() + WAKES_UP);
            }
            got.append(&mut self.end_poll(number));
            if let Some(error) = self.world().manual_share_consumer(number).and_then(|hand| hand.refused) {
                return json!(exception(error));
            }
            if got.len() as u64 >= want || self.now() >= until {
                return listed(got);
            }
        }
    }

    pub(super) fn poll_in_background(&mut self, step: &Value) {
        let number = self.number(step["name"].as_str().unwrap_or_default());
        self.world().lead_share_consumer(number, ShareCall::Poll);
        self.background.push(Background {
            number,
            until: self.now() + step["ms"].as_u64().unwrap_or(0) * MS,
            got: Vec::new(),
            expected: deliveries(&step["result"]),
        });
    }

    /// Completes all polls in the background, and returns their differences from the recording.
    pub(super) fn finish_background(&mut self) -> Vec<String> {
        let last = self.background.iter().map(|poll| poll.until).max();
        self.advance(last.unwrap_or(0));
        let polls = std::mem::take(&mut self.background).into_iter();
        let differs = polls.map(|poll| (listed(poll.got), poll.expected));
        let differs = differs.filter(|(played, expected)| played != expected);
        differs
            .map(|(played, expected)| format!("a poll in the background: {played}, not {expected}"))
            .collect()
    }

    pub(super) fn acknowledge(&mut self, step: &Value) -> Result<Value, String> {
        let number = self.number(step["name"].as_str().unwrap_or_default());
        self.world().lead_share_consumer(
            number,
            ShareCall::Acknowledge {
                partition: step["partition"].as_u64().unwrap_or(0) as u16,
                offset: Offset(step["offset"].as_u64().ok_or("an offset")?),
                kind: kind(step["type"].as_str().unwrap_or_default())?,
            },
        );
        Ok(self
            .thrown(number)
            .map_or(Value::Null, |_| json!("IllegalStateException")))
    }

    pub(super) fn acknowledge_all(&mut self, name: &str, word: &str) -> Result<(), String> {
        let number = self.number(name);
        let kind = kind(word)?;
        let returned = self
            .world()
            .manual_share_consumer(number)
            .map(|hand| hand.returned.clone());
        for record in returned.unwrap_or_default() {
            let partition = record.partition;
            let offset = record.offset;
            let call = ShareCall::Acknowledge {
                partition,
                offset,
                kind,
            };
            self.world().lead_share_consumer(number, call);
        }
        self.commit(name);
        Ok(())
    }

    /// Calls `commitSync()` and returns the result by partition.
    pub(super) fn commit(&mut self, name: &str) -> Value {
        let number = self.number(name);
        let before = self.take_told(number);
        self.world().lead_share_consumer(number, ShareCall::Commit);
        let until = self.now() + 30_000 * MS;
        while self
            .world()
            .manual_share_consumer(number)
            .is_some_and(|hand| hand.is_committing())
            && self.now() < until
        {
            self.advance(self.now() + MS);
        }
        let told = self.take_told(number);
        let results: BTreeMap<String, String> = told
            .iter()
            .map(|told| (told.partition.to_string(), said(told.error)))
            .collect();
        if let Some(hand) = self.world().manual_share_consumer(number) {
            hand.callback_results = before.into_iter().chain(told).collect();
        }
        json!(results)
    }

    pub(super) fn commit_later(&mut self, name: &str) {
        let number = self.number(name);
        self.world().lead_share_consumer(number, ShareCall::Commit);
    }

    fn take_told(&mut self, number: u8) -> Vec<Acknowledged> {
        let hand = self.world().manual_share_consumer(number);
        hand.map_or_else(Vec::new, |hand| std::mem::take(&mut hand.callback_results))
    }

    /// The results that the acknowledgement callback has received since the last call of this function.
    pub(super) fn callbacks(&mut self, name: &str) -> Value {
        let number = self.number(name);
        let told = self.take_told(number).into_iter();
        merged(told.map(|told| {
            (
                told.partition.to_string(),
                told.offsets.iter().map(|offset| offset.0).collect(),
                said(told.error),
            )
        }))
    }

    pub(super) fn lock_ms(&self, name: &str) -> u64 {
        let opened = self.open.iter().rev().find(|opened| opened.name == name);
        let group = opened.map_or("", |opened| &opened.group);
        self.others
            .program
            .world
            .share_group_config(group)
            .record_lock_duration_us
            / MS
    }

    pub(super) fn fault(&mut self, name: &str, fault: ProcessFault) {
        let node = NodeId::ShareConsumer(self.number(name));
        self.world().command(&Command::Process { node, fault });
    }

    pub(super) fn close(&mut self, name: &str) {
        self.fault(name, ProcessFault::Stop);
        let until = self.now() + 50 * MS;
        self.advance(until);
    }

    /// Sends records, in one batch or in one batch each. Returns their offsets.
    pub(super) fn send(&mut self, step: &Value) -> Result<Value, String> {
        let ends = |world: &World| -> Vec<u64> {
            let replicas = world.first().view().replicas;
            let mut leaders: Vec<(u16, u64)> = replicas
                .iter()
                .filter(|r| r.is_leader)
                .map(|r| (r.partition, r.log_end.0))
                .collect();
            leaders.sort_unstable();
            leaders.into_iter().map(|(_, end)| end).collect()
        };
        let before = ends(self.world());
        let partition = step["partition"].as_u64().and_then(|index| u16::try_from(index).ok());
        for (key, value) in records(&step["records"])? {
            self.world().command(&Command::Send { key, value, partition });
            if step["each"] == true {
                self.advance(self.now() + 10 * MS);
            }
        }
        let linger = self.world().setup().topics[0].producer.linger_us;
        self.advance(self.now() + linger + 10 * MS);
        let after = ends(self.world());
        let sent = before.iter().zip(&after).flat_map(|(before, after)| *before..*after);
        Ok(json!(sent.collect::<Vec<u64>>()))
    }

    /// Lets a plain consumer read a dead-letter topic from its beginning.
    pub(super) fn assign_letters(&mut self, name: &str, topic: &str) {
        self.readers.insert(name.to_owned(), topic.to_owned());
    }

    pub(super) fn letters(&self, name: &str) -> Value {
        let topic = self.readers.get(name).map_or("", String::as_str);
        let world = &self.others.program.world;
        let texts = world.dictionary();
        let image = world.authoritative_image();
        let partition = image.topic(topic).map(|(topic, _)| topic.partition_at(0));
        let leader = partition.and_then(|id| world.broker_of(image.leader(id)?)?.replica(id));
        let entries = leader
            .into_iter()
            .flat_map(|leader| leader.log.entries_from(Offset::ZERO));
        let letters = entries.flat_map(|entry| entry.records().zip(entry.batch.dead_letter_headers()));
        let letters = letters.map(|((offset, letter), headers)| {
            let headers = BTreeMap::from(headers.entries());
            let value = if letter.is_tombstone() { None } else { letter.value };
            json!({
                "partition": 0,
                "offset": offset,
                "key": letter.key.map(|key| texts.key_text(key).to_string()),
                "value": value.map(|value| texts.value_text(value).to_string()),
                "headers": headers,
            })
        });
        json!(letters.collect::<Vec<_>>())
    }
}

fn config(step: &Value, setup: &Setup) -> Result<ShareConsumerConfig, String> {
    let mut config = ShareConsumerConfig {
        consumer: setup.groups[0].consumer.clone(),
        acknowledgement_mode: AcknowledgementMode::Implicit,
        acquire_mode: AcquireMode::default(),
        is_driven_manually: true,
    };
    for (name, value) in settings_of(step) {
        match name.as_str() {
            "group.id" => config.consumer.group = value.as_str().into(),
            "max.poll.records" => config.consumer.max_poll_records = value.parse().map_err(|_| "max.poll.records")?,
            "share.acknowledgement.mode" if value == "explicit" => {
                config.acknowledgement_mode = AcknowledgementMode::Explicit;
            }
            "share.acknowledgement.mode" => {}
            "share.acquire.mode" => {
                config.acquire_mode = AcquireMode::named(&value).ok_or("that share.acquire.mode")?;
            }
            _ => return Err(format!("the share consumer's {name}")),
        }
    }
    Ok(config)
}

fn kind(word: &str) -> Result<AcknowledgeType, String> {
    match word {
        "accept" => Ok(AcknowledgeType::Accept),
        "release" => Ok(AcknowledgeType::Release),
        "reject" => Ok(AcknowledgeType::Reject),
        "renew" => Ok(AcknowledgeType::Renew),
        other => Err(format!("acknowledging with {other}")),
    }
}

/// Keys and values of a list of records, which may be abbreviated.
fn records(listed: &Value) -> Result<Vec<(Option<String>, String)>, String> {
    let of = |record: &Value, number: Option<u64>| {
        let key = record["k"].as_str().map(str::to_owned);
        let value = match (record["v"].as_str(), number) {
            (Some(_), Some(number)) => format!("v{number}"),
            (Some(value), None) => value.to_owned(),
            _ => {
                let length = record["bytes"].as_u64().or(record["same"].as_u64());
                "x".repeat(usize::try_from(length.ok_or("tombstones")?).unwrap_or(0))
            }
        };
        Ok::<_, String>((key, value))
    };
    match listed["count"].as_u64() {
        Some(count) => (0..count).map(|number| of(&listed["first"], Some(number))).collect(),
        None => listed
            .as_array()
            .into_iter()
            .flatten()
            .map(|record| of(record, None))
            .collect(),
    }
}
