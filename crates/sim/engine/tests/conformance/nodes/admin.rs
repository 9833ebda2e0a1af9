//! The steps of an administrator: processes, topics, configs and Kafka's tools.

use super::Player;
use super::clients::error;
use crate::program::{MS, Needs, Program, Refusal, SECOND, Settings, fields, items, text};
use crate::results::written;
use partitura_console::Stream;
use partitura_engine::base::{BrokerId, ErrorCode, NodeId};
use partitura_engine::command::{Fields, ProcessFault};
use partitura_engine::local_call::Exception;
use partitura_engine::observe::ConfigSources;
use partitura_engine::sim::World;
use partitura_engine::wire::{AdminRequest, BrokerState};
use serde_json::{Value, json};

impl<'a> Player<'a> {
    pub(super) fn stop_node(&mut self, step: &Value) -> Result<Value, Needs> {
        let node = self.node(&step["node"])?;
        self.program.fault(node, ProcessFault::Stop);
        self.program
            .until(60 * SECOND, |program| !program.world.is_running(node));
        Ok(Value::Null)
    }

    pub(super) fn start_node(&mut self, step: &Value) -> Result<Value, Needs> {
        let node = self.node(&step["node"])?;
        self.start_with_version(node, step)?;
        let is_ready = |program: &mut Program| match node {
            NodeId::Broker(place) => {
                let state = program.world.metadata().brokers.get(&BrokerId(place));
                state.is_some_and(BrokerState::is_active)
            }
            _ => program.world.active_controller().is_some(),
        };
        self.program.until(60 * SECOND, is_ready);
        let is_running = self.program.world.is_running(node);
        Ok(json!(if is_running { "started" } else { "the process ended" }))
    }

    fn replicas(&self, step: &Value) -> Result<Vec<BrokerId>, Needs> {
        items(&step["replicas"]).map(|id| self.broker(id)).collect()
    }

    pub(super) fn create_topic(&mut self, step: &'a Value) -> Result<Value, Needs> {
        let mut settings = Settings::new();
        match settings.change_topic(&step["config"]) {
            Err(Refusal::Unknown(what)) => return Err(what),
            Err(Refusal::Invalid) => return Ok(error(Exception::Of(ErrorCode::InvalidConfig))),
            Ok(()) => {}
        }
        let replicas = self.replicas(step)?;
        let partitions = step["partitions"].as_u64().unwrap_or(1);
        let size = (partitions, replicas.len() as u64);
        let replicas = vec![replicas; partitions as usize];
        self.program
            .create_topic(self.topic_of(step), size, replicas, &settings);
        Ok(json!("ok"))
    }

    /// Changes configs of the topic, of a broker, or of all brokers.
    pub(super) fn set_config(&mut self, step: &'a Value) -> Result<Value, Needs> {
        let resource = match &step["broker"] {
            Value::Null => format!("topics/{}", self.topic_of(step)),
            id if id == "default" => "brokers/".to_owned(),
            id => format!("brokers/{}", written(id)),
        };
        let field = |(name, value): (&String, &Value)| (name.clone(), (!value.is_null()).then(|| written(value)));
        let entries = Fields(fields(&step["config"]).map(field).collect()).config_entries(&resource);
        if let Some(entry) = World::configs_not_simulated(&entries).next() {
            return Err(format!("the config {}", entry.name));
        }
        Ok(self.ask(AdminRequest::AlterDynamicConfigs(entries)))
    }

    /// Each value with its source, as in `2 (STATIC_BROKER_CONFIG)`.
    pub(super) fn get_config(&self, step: &'a Value) -> Value {
        let image = self.program.world.metadata();
        let setup = self.program.world.setup();
        let all = ConfigSources { image, setup }.of_topic(self.topic_of(step), "");
        all.into_iter()
            .filter(|config| items(&step["keys"]).any(|key| *key == config.name))
            .map(|config| (config.name.clone(), format!("{} ({})", config.value, config.source())))
            .collect()
    }

    pub(super) fn administer(&mut self, step: &'a Value) -> Result<Value, Needs> {
        let topic = self.topic_of(step).into();
        let partition = self.partition(step)?;
        let request = match text(&step["do"]) {
            "reassign" => AdminRequest::Reassign {
                topic,
                partition: partition.index,
                replicas: self.replicas(step)?,
            },
            "electPreferred" => AdminRequest::ElectSomeLeaders {
                partitions: vec![partition],
                unclean: false,
            },
            _ => AdminRequest::DeleteTopic(topic),
        };
        Ok(self.ask(request))
    }

    pub(super) fn ask(&mut self, request: AdminRequest) -> Value {
        let done = self.program.world.ask_active_controller(request);
        self.program.wait(20 * MS);
        done.map_or_else(|code| error(Exception::Of(code)), |()| json!("ok"))
    }

    /// The recording has the ISR in ascending order, and the ELR only if it has a member.
    pub(super) fn isr(&self, step: &'a Value) -> Result<Value, Needs> {
        let state = self.program.world.metadata().partitions.get(&self.partition(step)?);
        let state = state.ok_or("the partition")?;
        let ids = |brokers: &[BrokerId]| brokers.iter().map(|broker| self.id_of(*broker)).collect::<Vec<u32>>();
        let mut isr = ids(&state.isr);
        isr.sort_unstable();
        let leader = state.leader.map(|leader| self.id_of(leader));
        let mut described = json!({ "leader": leader, "replicas": ids(&state.replicas), "isr": isr });
        if !state.elr.is_empty() {
            described["elr"] = ids(&state.elr).into();
        }
        Ok(described)
    }

    pub(super) fn committed(&self, step: &'a Value) -> Value {
        let partitions = self.program.partitions(self.topic_of(step)).into_iter();
        let offset = |id| self.program.world.committed_offset(text(&step["group"]), id).flatten();
        partitions
            .filter_map(|id| Some((id.index.to_string(), offset(id)?.0)))
            .collect()
    }

    /// Types the line into the console, and compares its exit status and what it prints.
    pub(super) fn tool(&mut self, step: &Value) -> Result<(), Needs> {
        let line = text(&step["line"]);
        let (tool, arguments) = line.split_once(' ').unwrap_or((line, ""));
        let to = match text(&step["to"]) {
            "controller" => "--bootstrap-controller localhost:9093",
            _ => "--bootstrap-server $BOOTSTRAP",
        };
        self.terminal.enter(&format!("{tool} {to} {arguments}"));
        let terminal = &mut self.terminal;
        self.program.until(200 * SECOND, |program| {
            terminal.poll(&mut program.world);
            !terminal.is_busy()
        });
        let is_of_tool = |(stream, _): &(Stream, String)| matches!(stream, Stream::Out | Stream::Err);
        let printed = terminal.take_output().into_iter().filter(is_of_tool);
        let printed: String = printed.map(|(_, text)| text).collect();
        let played = json!({ "exit": terminal.status(), "out": comparable_lines(printed.lines()) });
        let exit = &step["result"]["exit"];
        let out = items(&step["result"]["out"]).map(text);
        self.compare(step, &played, &json!({ "exit": exit, "out": comparable_lines(out) }));
        Ok(())
    }
}

/// The lines without stack traces and log lines, and without the addresses, ids and folders of one cluster. The
/// console does not list internal configs.
fn comparable_lines<'l>(lines: impl Iterator<Item = &'l str>) -> Vec<String> {
    let is_noise = |line: &str| {
        line.is_empty()
            || ["\tat ", "\t...", "[20", " (org."]
                .iter()
                .any(|start| line.starts_with(start))
    };
    let values = [
        ("--bootstrap-server ", ' '),
        ("TopicId: ", '\t'),
        ("Epoch: ", ' '),
        ("Local controller ", ' '),
        ("\"logDir\":\"", '"'),
        ("\"directoryId\": \"", '"'),
        ("CONTROLLER://", '"'),
        // A real controller writes a record twice a second while it is idle.
        ("HighWatermark:", '\n'),
    ];
    let without = |line: String, (name, end): (&str, char)| match line.split_once(name) {
        Some((before, rest)) => format!("{before}{name}{}", rest.trim_start_matches(|letter| letter != end)),
        None => line,
    };
    lines
        .filter(|line| !is_noise(line))
        .map(|line| values.into_iter().fold(line.to_owned(), without))
        .map(|line| line.replace("internal.segment.bytes=1000,", ""))
        .collect()
}
