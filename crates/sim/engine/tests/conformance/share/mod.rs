//! Recordings about share groups. Each step is a call by a client, an administrator or a tool, with its result.

mod clients;
mod described;
mod results;
mod tool;

use crate::Played;
use crate::program::{Settings, fields, items, text};
use clients::Clients;
use partitura_engine::base::{BrokerId, ErrorCode, MS, Micros, NodeId};
use partitura_engine::command::ProcessFault;
use partitura_engine::server::share::settings;
use partitura_engine::setup::{Setting, Setup};
use partitura_engine::sim::{Command, World};
use partitura_engine::trace::{Fact, ShareStep};
use partitura_engine::wire::{AdminRequest, NewTopic};
use results::offsets_of;
use serde_json::{Value, json};

/// The time of the first step, when the cluster is ready.
const START: Micros = 4_000 * MS;
/// The time that passes after a change of settings.
const SETTINGS: Micros = 1_200 * MS;

pub(crate) fn play(recording: &Value) -> Played {
    match Player::new(recording).and_then(Player::play) {
        Ok(differences) => Played::from_differences(differences),
        Err(what) => Played::Needs(what),
    }
}

struct Player<'a> {
    recording: &'a Value,
    clients: Clients<'a>,
    differences: Vec<String>,
}

/// The steps with their start times.
fn steps(recording: &Value) -> Vec<(Micros, &Value)> {
    let mut at = START;
    let steps = recording["steps"].as_array().into_iter().flatten();
    let mut timed: Vec<(Micros, &Value)> = steps
        .map(|step| {
            at = step["at_ms"].as_u64().map_or(at, |ms| START + ms * MS);
            (at, step)
        })
        .collect();
    // A poll in the background starts before the steps listed above it.
    timed.sort_by_key(|(at, _)| *at);
    timed
}

impl<'a> Player<'a> {
    fn new(recording: &'a Value) -> Result<Self, String> {
        let mut read =
            items(&recording["steps"]).filter(|step| step["do"] == "subscribe" && is_of_share(recording, step));
        let first = read.next().map(|step| &step["topics"]);
        if first.is_some_and(|topics| items(topics).count() > 1) || read.any(|step| Some(&step["topics"]) != first) {
            return Err("share groups that read more than one topic".to_owned());
        }
        let created = items(&recording["steps"]).filter(|step| step["do"] == "createTopic");
        let mut own = created.filter(|step| !is_for_letters(recording, text(&step["topic"])));
        let topic = own.find(|step| first.is_none_or(|topics| topics[0] == step["topic"]));
        let topic = topic.unwrap_or(&Value::Null);
        let mut setup = Setup::new(1, topic["topic"].as_str().unwrap_or("topic"));
        let partitions = topic["partitions"].as_u64().unwrap_or(1);
        setup.topics[0].partitions = u16::try_from(partitions).map_err(|_| "so many partitions")?;
        (setup.controllers, setup.combined) = (3, true);
        (setup.topics[0].producers, setup.groups[0].consumers) = (1, 0);
        setup.topics[0].replication_factor = 1;
        (setup.topics[0].producers_start_us, setup.groups[0].consumers_start_us) = (1_000 * MS, 1_000 * MS);
        // As in the `server.properties` that comes with Kafka.
        setup.broker.groups.initial_rebalance_delay_us = 0;
        if let Some(brokers) = recording["cluster"]["brokers"].as_u64() {
            setup.brokers = u8::try_from(brokers).map_err(|_| "so many brokers")?;
        }
        // The other settings are bounds for the settings of groups, which `configure` reads.
        for (name, value) in fields(&recording["cluster"]["broker_config"]) {
            if let Some(setting) = Setting::find(name) {
                setting.apply(&written(value), &mut setup)?;
            }
        }
        let mut settings = Settings::new();
        if settings.change_topic(&topic["config"]).is_ok() {
            setup.topics[0].log = settings.topic().log.clone();
        }
        Ok(Self {
            recording,
            clients: Clients::from_recording(recording, setup)?,
            differences: Vec::new(),
        })
    }

    fn play(mut self) -> Result<Vec<String>, String> {
        for (at, step) in steps(self.recording) {
            self.clients.advance(at);
            if self.is_for_others(step) {
                self.clients.others.play_step(step)?;
                continue;
            }
            let result = self.act(step)?;
            if let Some((played, expected)) = result.filter(|(played, expected)| played != expected) {
                let what = step["do"].as_str().unwrap_or_default();
                let at_ms = &step["at_ms"];
                self.differences
                    .push(format!("{what} at {at_ms}: {played}, not {expected}"));
            }
        }
        let finished = self.clients.finish_background();
        self.differences.extend(finished);
        self.clients.others.finish_background();
        self.differences.append(&mut self.clients.others.differences);
        Ok(self.differences)
    }

    /// Whether the step has nothing to do with share groups, so that the player of logs carries it out.
    fn is_for_others(&mut self, step: &Value) -> bool {
        let recording = self.recording;
        let topic = text(&step["topic"]);
        match text(&step["do"]) {
            "createTopic" => !is_for_letters(recording, topic) && self.world().setup().topics[0].name != topic,
            "producer" | "send" => !has_one_plain_producer(recording),
            "tool" => step["tool"] != "kafka-share-groups.sh",
            "share" | "groupConfig" | "shareOffsets" | "wait" | "note" | "defaults" | "broker_log" => false,
            "stop_broker" | "start_broker" => false,
            _ => !is_of_share(recording, step) && !reads_letters(recording, text(&step["name"])),
        }
    }

    fn world(&mut self) -> &mut World {
        self.clients.world()
    }

    /// Carries out a step. Returns the simulated and the recorded result, if the recording has one.
    fn act(&mut self, step: &Value) -> Result<Option<(Value, Value)>, String> {
        let text = |field: &str| step[field].as_str().unwrap_or_default();
        let name = text("name");
        let expected = &step["result"];
        let compared = |played: Value, expected: Value| Ok(Some((played, expected)));
        match text("do") {
            "createTopic" if is_for_letters(self.recording, text("topic")) => {
                let topic = NewTopic {
                    name: text("topic").into(),
                    partitions: 1,
                    replication_factor: 1,
                    accepts_dead_letters: step["config"]["errors.deadletterqueue.group.enable"] == "true",
                    ..NewTopic::default()
                };
                let created = self
                    .world()
                    .ask_active_controller(AdminRequest::CreateTopic(topic.into()));
                created.expect("the controller creates the topic");
            }
            "createTopic" | "producer" | "subscribe" | "note" => {}
            "send" => return compared(self.clients.send(step)?, json!(offsets_of(&expected["offsets"]))),
            "groupConfig" => return compared(self.configure(step)?, error_of(expected)),
            "share" => {
                let refused =
                    settings_of(step).find_map(|(name, value)| settings::check_of_client(&name, &value).err());
                if refused.is_none() {
                    self.clients.open(name);
                }
                let played = refused.map_or(Value::Null, |_| json!("ConfigException"));
                return compared(played, error_of(expected));
            }
            "consumer" | "seek" => {}
            "assign" => self.clients.assign_letters(name, text("topic")),
            "poll" if reads_letters(self.recording, name) => {
                return compared(self.clients.letters(name), results::without_times(expected));
            }
            "poll" if step["in_background"] == true => self.clients.poll_in_background(step),
            "poll" => return compared(self.clients.poll(step), results::deliveries(expected)),
            "ack" => return compared(self.clients.acknowledge(step)?, error_of(expected)),
            "commitSync" => return compared(self.clients.commit(name), results::by_partition(expected)),
            "commitAsync" => self.clients.commit_later(name),
            "ack_all_and_commitSync" => self.clients.acknowledge_all(name, text("type"))?,
            "callbacks" => return compared(self.clients.callbacks(name), results::callbacks(expected)),
            "lockTimeout" => {
                let lock = self.clients.lock_ms(name);
                return compared(json!(lock), expected.clone());
            }
            "close" => self.clients.close(name),
            "wait" => {
                let until = self.world().now() + step["ms"].as_u64().unwrap_or(0) * MS;
                self.clients.advance(until);
            }
            "shareOffsets" => {
                let offsets = self.world().share_offsets(text("group"));
                let known = offsets
                    .into_iter()
                    .filter_map(|(partition, offsets)| Some((partition, offsets?)));
                let shown = known.map(|(partition, o)| json!({"partition": partition, "start": o.start, "lag": o.lag}));
                return compared(json!(shown.collect::<Vec<_>>()), expected.clone());
            }
            "tool" if text("tool") == "kafka-share-groups.sh" => {
                let arguments: Vec<&str> = strings(&step["args"]).collect();
                let printed = tool::run(&arguments, self.world())?;
                let printed: Vec<String> = printed.iter().map(|line| tool::normal(line)).collect();
                let expected: Vec<String> = strings(expected).map(tool::normal).collect();
                return compared(json!(printed), json!(expected));
            }
            "defaults" => return compared(defaults(), expected.clone()),
            "broker_log" => {
                let is_lost =
                    |fact: &Fact| matches!(fact, Fact::Share(share) if share.step == ShareStep::DeadLetterLost);
                let has_lost = self.world().trace().since(0).any(|event| is_lost(&event.fact));
                return compared(json!(has_lost), json!(strings(expected).next().is_some()));
            }
            "kill -9" => self.clients.fault(name, ProcessFault::Crash),
            "kill -STOP" => self.clients.fault(name, ProcessFault::Pause),
            "kill -CONT" => self.clients.fault(name, ProcessFault::Resume),
            what @ ("stop_broker" | "start_broker") => {
                let broker = step["broker"]
                    .as_u64()
                    .and_then(|id| u8::try_from(id).ok())
                    .ok_or("which broker")?;
                let fault = if what == "stop_broker" {
                    ProcessFault::Stop
                } else {
                    ProcessFault::Start
                };
                let node = NodeId::from(BrokerId(broker));
                self.world().command(&Command::Process { node, fault });
            }
            other => return Err(format!("the step \"{other}\"")),
        }
        Ok(None)
    }

    /// Changes settings of a group, within the limits of its brokers.
    fn configure(&mut self, step: &Value) -> Result<Value, String> {
        let group = step["group"].as_str().unwrap_or_default();
        let brokers = self.recording["cluster"]["broker_config"].clone();
        let of_broker = |name: &str| brokers[name].as_u64();
        let mut config = self.world().share_group_config(group);
        for (name, value) in settings_of(step) {
            if settings::check_of_group(&name, &value, of_broker).is_err() {
                return Ok(json!("InvalidConfigurationException"));
            }
            if !config.set(&name, &value) {
                return Err(format!("{name}={value}"));
            }
        }
        let done = self.world().configure_share_group(group, config);
        done.map_err(|error| format!("a controller ({error})"))?;
        let until = self.world().now() + SETTINGS;
        self.clients.advance(until);
        Ok(Value::Null)
    }
}

/// Whether the topic is meant for dead letters, even if the brokers do not accept it for them.
fn is_for_letters(recording: &Value, topic: &str) -> bool {
    topic.starts_with(partitura_engine::server::share::DEAD_LETTER_PREFIX)
        || items(&recording["steps"]).any(|step| step["config"]["errors.deadletterqueue.topic.name"] == topic)
}

/// Whether the plain consumer of that name reads dead letters.
fn reads_letters(recording: &Value, name: &str) -> bool {
    let mut assigned = items(&recording["steps"]).filter(|step| step["do"] == "assign" && step["name"] == name);
    assigned.any(|step| is_for_letters(recording, text(&step["topic"])))
}

/// Whether the step is that of a share consumer.
fn is_of_share(recording: &Value, step: &Value) -> bool {
    items(&recording["steps"]).any(|other| other["do"] == "share" && other["name"] == step["name"])
}

/// Whether the producer of the run's topic can stand for all producers of the recording.
fn has_one_plain_producer(recording: &Value) -> bool {
    let all = |what: &'static str| items(&recording["steps"]).filter(move |step| step["do"] == what);
    let topics = all("createTopic").filter(|step| !is_for_letters(recording, text(&step["topic"])));
    let mut records = all("send").flat_map(|step| items(&step["records"]));
    all("producer").count() <= 1
        && topics.count() <= 1
        && all("tx").count() == 0
        && records.all(|one| one["ts"].is_null())
}

fn strings(list: &Value) -> impl Iterator<Item = &str> {
    list.as_array().into_iter().flatten().filter_map(Value::as_str)
}

fn settings_of(step: &Value) -> impl Iterator<Item = (String, String)> {
    let settings = step["config"].as_object().into_iter().flatten();
    settings.map(|(name, value)| (name.clone(), written(value)))
}

fn written(value: &Value) -> String {
    value.as_str().map_or_else(|| value.to_string(), str::to_owned)
}

/// The class of the exception with which a step ended. Its message may differ.
fn error_of(result: &Value) -> Value {
    let thrown = strings(&result["error"]).next();
    thrown.map_or(Value::Null, |thrown| json!(class(thrown)))
}

fn class(thrown: &str) -> &str {
    thrown.split(':').next().unwrap_or_default()
}

/// The class of the exception that Kafka's clients throw for an error code.
fn exception(error: ErrorCode) -> String {
    let mut errors = csv::Reader::from_reader(&include_bytes!("../../measured/errors.csv")[..]);
    let mut rows = errors.records().filter_map(Result::ok);
    let row = rows.find(|row| &row[1] == error.name());
    row.map_or_else(|| error.to_string(), |row| row[5].to_owned())
}

fn defaults() -> Value {
    let table = |list: &[settings::KafkaSetting]| -> Value {
        let entry = |s: &settings::KafkaSetting| (s.name.to_owned(), json!({"default": s.default, "valid": s.valid}));
        list.iter()
            .map(entry)
            .collect::<serde_json::Map<String, Value>>()
            .into()
    };
    json!({
        "group": table(settings::OF_GROUPS),
        "broker": table(settings::OF_BROKERS),
        "client": table(settings::OF_CLIENTS),
        "topic": table(settings::OF_TOPICS),
    })
}
