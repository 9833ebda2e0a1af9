//! Recordings about transactions: calls of clients, acts of an operator, and looks at the partitions and the coordinator.

mod calls;
mod look;
mod operator;

use crate::Played;
use crate::program::{MS, Needs, Program, Refusal, SECOND, Settings, fields, items, text};
use partitura_engine::base::{BrokerId, Micros, PartitionId, ProducerId};
use partitura_engine::local_call::ProducerCall;
use partitura_engine::wire::OffsetCommitRequest;
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// A stop that only "begins" runs beside the next call, and the recording does not say which was faster. So the stop
/// may take effect at each of these moments, up to the time that a commit takes.
const STOP_DELAYS: std::ops::Range<Micros> = 0..24;
const STOP_DELAY_US: Micros = MS / 4;

pub(crate) fn play(recording: &Value) -> Played {
    let has_race = items(&recording["steps"]).any(|step| text(&step["operator"]).ends_with("begins"));
    let mut played = Played::Equal;
    for delay in STOP_DELAYS {
        played = Player::new(recording, delay * STOP_DELAY_US)
            .and_then(Player::play)
            .map_or_else(Played::Needs, Played::from_differences);
        if !has_race || !matches!(played, Played::Differs(_)) {
            break;
        }
    }
    played
}

struct Player<'a> {
    recording: &'a Value,
    program: Program,
    topics: BTreeMap<&'a str, Settings>,
    /// X, Y and Z.
    brokers: Vec<BrokerId>,
    /// The producer ids in the order of their appearance: P1, P2 and so on.
    producer_ids: Vec<ProducerId>,
    /// The results of `groupMetadata()`, by their names.
    memberships: BTreeMap<&'a str, OffsetCommitRequest>,
    /// The tickets of the records that each client has sent.
    tickets: BTreeMap<u8, Vec<u32>>,
    /// The time of the first `send()`, and that of the last kill.
    first_sent_us: Option<Micros>,
    killed_us: Micros,
    /// How long after its step a stop takes effect that only begins there.
    stop_delay_us: Micros,
    /// Whether such a stop has begun since the last look.
    is_broker_stopping: bool,
    differences: Vec<String>,
    step: usize,
}

impl<'a> Player<'a> {
    fn new(recording: &'a Value, stop_delay_us: Micros) -> Result<Self, Needs> {
        let cluster = &recording["cluster"];
        let mut settings = cluster.get("settings").cloned().unwrap_or(json!({}));
        settings["transaction.version"] = cluster.get("transaction_version").cloned().unwrap_or(json!(2));
        let names = fields(&recording["topics"]).map(|(name, _)| name.as_str().into());
        let program = Program::new(&cluster["brokers"], &settings, names.collect())?;
        let mut player = Self {
            recording,
            program,
            topics: BTreeMap::new(),
            brokers: Vec::new(),
            producer_ids: Vec::new(),
            memberships: BTreeMap::new(),
            tickets: BTreeMap::new(),
            first_sent_us: None,
            killed_us: 0,
            stop_delay_us,
            is_broker_stopping: false,
            differences: Vec::new(),
            step: 0,
        };
        player.name_brokers()?;
        player.create_topics()?;
        Ok(player)
    }

    /// X is the coordinator of the first transactional id. The recorded clusters had their internal topics already.
    fn name_brokers(&mut self) -> Result<(), Needs> {
        let first = Settings::of_client(&json!({ "transactional.id": "first", "max.block.ms": 3000 }));
        let client = self
            .program
            .open("first", first.map_err(|_| "a transactional producer")?)?;
        self.program.call(client, ProducerCall::Init);
        self.program.close(client);
        let id = items(&self.recording["clients"]).find_map(|client| client["config"]["transactional.id"].as_str());
        let coordinator = id.and_then(|id| self.program.world.transaction_coordinator(id));
        self.brokers = (1..=self.program.world.setup().brokers).map(BrokerId).collect();
        self.brokers.sort_by_key(|broker| Some(*broker) != coordinator);
        Ok(())
    }

    fn broker(&self, name: &str) -> Result<BrokerId, Needs> {
        let index = ["X", "Y", "Z"].iter().position(|known| *known == name);
        index
            .and_then(|index| self.brokers.get(index).copied())
            .ok_or_else(|| format!("the broker {name}"))
    }

    /// Creates the topics, each with one reader of each isolation level.
    fn create_topics(&mut self) -> Result<(), Needs> {
        for (name, topic) in fields(&self.recording["topics"]) {
            let mut settings = Settings::new();
            settings
                .change_topic(&topic["config"])
                .map_err(|refusal| needs(refusal, &topic["config"]))?;
            let list = |list| items(list).map(|name| self.broker(text(name))).collect();
            let replicas = items(&topic["replicas"]).map(list).collect::<Result<_, _>>()?;
            let size = (
                topic["partitions"].as_u64().unwrap_or(1),
                self.brokers.len().min(3) as u64,
            );
            self.program.create_topic(name, size, replicas, &settings);
            self.topics.insert(name, settings);
            for level in ["read_committed", "read_uncommitted"] {
                let config = json!({ "isolation.level": level, "auto.offset.reset": "earliest" });
                let settings = Settings::of_client(&config).map_err(|refusal| needs(refusal, &config))?;
                let reader = self.program.open(&format!("{level}-{name}"), settings)?;
                self.program.assign(reader, self.program.partitions(name));
                self.program.polling.push(reader);
            }
        }
        self.program.wait(SECOND);
        Ok(())
    }

    fn play(mut self) -> Result<Vec<String>, Needs> {
        for (index, step) in items(&self.recording["steps"]).enumerate() {
            self.step = index;
            if step.get("call").is_some() {
                self.call(step)?;
            } else if step.get("look").is_some() {
                self.look(step)?;
            } else if step.get("operator").is_some() {
                self.operate(step)?;
            } else if let Some(ms) = step["wait_ms"].as_u64() {
                self.program.wait(ms * MS);
            } else if step.get("wait").is_some() {
                self.wait(step)?;
            } else if step.get("note").is_none() {
                return Err(format!("the step {step}"));
            }
        }
        Ok(self.differences)
    }

    fn wait(&mut self, step: &Value) -> Result<(), Needs> {
        let what = text(&step["wait"]);
        let partitions: Vec<PartitionId> = self
            .topics
            .keys()
            .flat_map(|topic| self.program.partitions(topic))
            .collect();
        let is_stable = |program: &mut Program| {
            let mut leaders = partitions
                .iter()
                .filter_map(|partition| program.leader(*partition).ok());
            leaders.all(|leader| leader.log().last_stable(leader.high_watermark()) == leader.log().end())
        };
        if what.contains("markers are written") {
            self.program.wait(200 * MS);
        } else if what.contains("read_committed") {
            self.program.until(1_000 * SECOND, is_stable);
        } else {
            return Err(format!("waiting {what}"));
        }
        if let [least, most] = items(&step["between_ms"]).filter_map(Value::as_u64).collect::<Vec<_>>()[..] {
            let since_us = if text(&step["after"]).contains("kill") {
                Some(self.killed_us)
            } else {
                self.first_sent_us
            };
            let ms = (self.program.now() - since_us.unwrap_or(0)) / MS;
            // The range is that of a few tries, so it is a little narrower than the real one.
            let is_within = (least * 85 / 100..=most * 105 / 100).contains(&ms);
            self.compare(what, &json!(if is_within { least } else { ms }), &json!(least));
        }
        Ok(())
    }

    /// A partition by its name, as `orders-0`.
    fn partition(&self, name: &str) -> Result<PartitionId, Needs> {
        let parts = name
            .rsplit_once('-')
            .and_then(|(topic, index)| Some((topic, index.parse().ok()?)));
        let (topic, index) = parts.ok_or_else(|| format!("the partition {name}"))?;
        self.program.partition(topic, index)
    }

    fn compare(&mut self, what: &str, played: &Value, recorded: &Value) {
        if played != recorded {
            self.differences
                .push(format!("step {}, {what}: {played}, not {recorded}", self.step));
        }
    }
}

fn needs(refusal: Refusal, settings: &Value) -> Needs {
    match refusal {
        Refusal::Unknown(what) => what,
        Refusal::Invalid => format!("the settings {settings}"),
    }
}
