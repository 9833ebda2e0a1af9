//! Recordings that name the nodes of their cluster: those about tiered storage and about upgrades. This file has the
//! cluster, the order of the steps and the comparison.

mod admin;
mod clients;
mod tiered;
mod upgrades;

use crate::Played;
use crate::log::play_in_each_phase;
use crate::program::{MS, Needs, Program, SECOND, Settings, fields, items, text};
use partitura_console::Terminal;
use partitura_engine::base::{BrokerId, BrokerIds, Micros, NodeId, PartitionId};
use partitura_engine::setup::Setup;
use partitura_engine::sim::World;
use serde_json::{Value, json};

/// Settings of internal topics that are not simulated.
const IGNORED_PREFIXES: [&str; 2] = ["rlmm.config.", "share.coordinator.state.topic."];

pub(crate) fn play(recording: &Value) -> Played {
    play_in_each_phase(|phase_us| Player::new(recording, phase_us)?.play())
}

struct Player<'a> {
    recording: &'a Value,
    program: Program,
    terminal: Terminal,
    /// The topic of the steps that name none.
    topic: &'a str,
    seen: tiered::Seen,
    differences: Vec<String>,
}

/// The ids of the nodes with this role, ascending.
fn ids_with(recording: &Value, role: &str) -> Vec<u32> {
    let nodes = fields(&recording["cluster"]["nodes"]).filter(|(_, node)| text(&node["roles"]).contains(role));
    let mut ids: Vec<u32> = nodes.filter_map(|(id, _)| id.parse().ok()).collect();
    ids.sort_unstable();
    ids
}

/// The cluster at the start. All brokers have the settings of the first one.
fn setup_of(recording: &Value) -> Result<Setup, Needs> {
    let nodes = &recording["cluster"]["nodes"];
    let brokers = ids_with(recording, "broker");
    let controllers = ids_with(recording, "controller");
    let first = brokers.first().ok_or("a broker")?;
    let config: Value = fields(&nodes[first.to_string()]["config"])
        .filter(|(name, _)| !IGNORED_PREFIXES.iter().any(|prefix| name.starts_with(prefix)))
        .filter(|(name, _)| !upgrades::REMOVED_SETTINGS.contains(&name.as_str()))
        .map(|(name, value)| (name.clone(), value.clone()))
        .collect();
    let mut setup = Settings::of_cluster(brokers.len() as u8, &config)?;
    (setup.controllers, setup.combined) = (controllers.len() as u8, controllers.contains(first));
    setup.broker_ids = BrokerIds(brokers);
    upgrades::add_versions(recording, &mut setup)?;
    Ok(setup)
}

impl<'a> Player<'a> {
    fn new(recording: &'a Value, phase_us: Micros) -> Result<Self, Needs> {
        tiered::check_not_off_and_on(recording)?;
        let world = World::new(&setup_of(recording)?);
        let mut program = Program::from_world(world, crate::log::topics_of(recording));
        program.wait(5 * SECOND + phase_us);
        Ok(Self {
            recording,
            program,
            terminal: Terminal::default(),
            topic: text(&recording["id"]),
            seen: tiered::Seen::default(),
            differences: Vec::new(),
        })
    }

    /// Keeps the time between the starts of two steps, unless a step takes longer here.
    fn play(mut self) -> Result<Vec<String>, Needs> {
        self.reach_start()?;
        let mut recorded_us = 0;
        let mut played_us = self.program.now();
        for step in items(&self.recording["steps"]) {
            let at_us = step["at_ms"].as_u64().map_or(recorded_us, |ms| ms * MS);
            self.wait_for(played_us + at_us.saturating_sub(recorded_us));
            (recorded_us, played_us) = (at_us, self.program.now());
            if let Some(played) = self.act(step)? {
                self.compare(step, &comparable(&played), &comparable(&step["result"]));
            }
        }
        Ok(self.differences)
    }

    fn wait_for(&mut self, moment_us: Micros) {
        self.program.wait(moment_us.saturating_sub(self.program.now()));
    }

    fn compare(&mut self, step: &Value, played: &Value, recorded: &Value) {
        if played != recorded {
            self.differences
                .push(format!("{} at {}: {played}, not {recorded}", step["do"], step["at_ms"]));
        }
    }

    /// Carries out a step. Returns its result, if that is still to be compared.
    fn act(&mut self, step: &'a Value) -> Result<Option<Value>, Needs> {
        if let Some(played) = self.act_in_upgrade(step)? {
            return Ok(Some(played));
        }
        Ok(Some(match text(&step["do"]) {
            // The words of logs are not simulated.
            "note" | "node_log" | "client_log" => return Ok(None),
            "wait" => {
                self.program.wait(step["ms"].as_u64().unwrap_or(0) * MS);
                Value::Null
            }
            "wait_until" => self.wait_until(step)?.into(),
            "stop_node" => self.stop_node(step)?,
            "start_node" => self.start_node(step)?,
            "createTopic" => self.create_topic(step)?,
            "setConfig" => self.set_config(step)?,
            "getConfig" => self.get_config(step),
            "reassign" | "electPreferred" | "deleteTopic" => self.administer(step)?,
            "isr" => self.isr(step)?,
            "committed" => self.committed(step),
            "tool" => {
                self.tool(step)?;
                return Ok(None);
            }
            "state" | "store" | "store_calls" | "fetch" | "offsets" | "offsetsForTimes" | "deleteRecords"
            | "erase_disk" => return self.act_on_tiers(step),
            "producer" | "consumer" => self.open(step)?,
            "send" | "tx" | "subscribe" | "assign" | "poll" | "commit" | "seek" | "position" | "close" => {
                self.call(step)?
            }
            other => return Err(format!("the step {other}")),
        }))
    }

    fn wait_until(&mut self, step: &'a Value) -> Result<bool, Needs> {
        if let Some(is_there) = self.wait_for_offset(step) {
            return Ok(is_there);
        }
        let what = text(&step["what"]);
        let count = what.strip_suffix(" replicas are in sync");
        let count: usize = count
            .and_then(|count| count.parse().ok())
            .ok_or_else(|| format!("waiting until {what}"))?;
        let partition = self.partition(step)?;
        Ok(self.program.until(60 * SECOND, |program| {
            let state = program.world.metadata().partitions.get(&partition);
            state.is_some_and(|state| state.isr.len() == count)
        }))
    }

    fn topic_of(&self, step: &'a Value) -> &'a str {
        step["topic"].as_str().unwrap_or(self.topic)
    }

    fn partition(&self, step: &'a Value) -> Result<PartitionId, Needs> {
        self.program
            .partition(self.topic_of(step), step["partition"].as_u64().unwrap_or(0))
    }

    /// The broker with this `node.id`.
    fn broker(&self, id: &Value) -> Result<BrokerId, Needs> {
        let setup = self.program.world.setup();
        Ok(setup.broker_ids.find(id.as_u64().unwrap_or(0) as u32, setup.brokers)?)
    }

    /// The process with this `node.id`. A controller that shares its process goes by its broker.
    fn node(&self, id: &Value) -> Result<NodeId, Needs> {
        let index = ids_with(self.recording, "controller")
            .iter()
            .position(|known| *id == *known);
        let controller = index.map(|index| NodeId::Controller(index as u8 + 1));
        self.broker(id)
            .map(NodeId::from)
            .or_else(|needs| controller.ok_or(needs))
    }

    fn id_of(&self, broker: BrokerId) -> u32 {
        self.program.world.setup().broker_ids.of(broker)
    }
}

/// A result without the words of its error. Only the first class of an exception is compared.
fn comparable(result: &Value) -> Value {
    match result["error"].as_str() {
        Some(error) => json!({ "error": error.split(':').next() }),
        None => result.clone(),
    }
}
