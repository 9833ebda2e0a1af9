//! Recordings about running clients whose permissions and passwords come and go.

mod application;
mod compare;
mod libraries;

use crate::Played;
use crate::program::{MS, Needs, SECOND, fields, items, text};
use crate::results::{one_node, written};
use application::{Application, Role};
use partitura_engine::base::{Micros, NodeId, PartitionId};
use partitura_engine::command::ProcessFault;
use partitura_engine::setup::{ScopedSetting, Setup, parse_action};
use partitura_engine::sim::{Command, World};
use partitura_engine::wire::{Acl, AclOperation, Login, ResourceType};
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// When a share consumer or Kafka Streams starts. Both are applications of the setup, and not driven by hand.
const START_US: Micros = 15 * SECOND;

pub(crate) fn play(recording: &Value) -> Played {
    Player::play(recording).map_or_else(Played::Needs, Played::from_differences)
}

struct Player<'s> {
    world: World,
    library: &'s str,
    applications: BTreeMap<&'s str, Application<'s>>,
    /// The operator's producers and consumers.
    feeders: Vec<Application<'s>>,
    differences: Vec<String>,
}

impl<'s> Player<'s> {
    fn play(recording: &'s Value) -> Result<Vec<String>, Needs> {
        let mut player = Self {
            world: World::new(&setup(recording)?),
            library: text(&recording["client"]),
            applications: BTreeMap::new(),
            feeders: Vec::new(),
            differences: Vec::new(),
        };
        player.wait(5 * SECOND);
        // A secured cluster starts with the required ACLs of its applications, and a recording with none.
        for acl in player.world.metadata().acls.clone().iter() {
            player.world.command(&Command::for_acl(acl, false));
        }
        for (number, step) in items(&recording["steps"]).enumerate() {
            let known = player.differences.len();
            player.step(step)?;
            for difference in &mut player.differences[known..] {
                *difference = format!("step {}: {difference}", number + 1);
            }
        }
        Ok(player.differences)
    }

    fn step(&mut self, step: &'s Value) -> Result<(), Needs> {
        if let Some(act) = step["operator"].as_str() {
            self.operate(act, step)?;
            self.wait(200 * MS);
        } else if let Some(name) = step["start"].as_str() {
            if matches!(text(&step["role"]), "share" | "streams") {
                self.wait(START_US.saturating_sub(self.world.now()));
            }
            let application = Application::start(step, self.library, &mut self.world)?;
            self.applications.insert(name, application);
        } else if let Some(application) = self.applications.remove(text(&step["stop"])) {
            let node = application.node;
            let fault = ProcessFault::Stop;
            self.world.command(&Command::Process { node, fault });
            self.wait(SECOND);
        } else if let Some(seconds) = step["watch_s"].as_u64() {
            self.check_library(seconds)?;
            let start = self.world.now();
            self.wait(seconds * SECOND);
            for (name, recorded) in fields(&step["sees"]) {
                self.compare_watch(name, recorded, start)?;
            }
        } else if step["look"].is_object() {
            self.compare_look(&step["look"])?;
        } else {
            return Err(format!("the step {step}"));
        }
        Ok(())
    }

    fn operate(&mut self, act: &str, step: &Value) -> Result<(), Needs> {
        let user = text(&step["user"]);
        let topics = items(&step["topics"]).map(text);
        let password = format!("alter-configs:users/{user}:{}", Login::MECHANISM);
        let action = match act {
            "set password" => format!("{password}={}", text(&step["password"])),
            "delete user" => password,
            "commit offset 0" => {
                let offsets: Vec<String> = topics.map(|topic| format!("{topic}-0=0")).collect();
                format!("commit-offsets:{}:{}", text(&step["group"]), offsets.join(","))
            }
            "create topics" => {
                for topic in topics.filter(|_| step["fed"] == true) {
                    let feeder = Application::of_operator(Role::Producer, topic, &mut self.world)?;
                    self.feeders.push(feeder);
                }
                return Ok(());
            }
            "add ACLs" | "remove ACLs" => {
                for written in items(&step["acls"]).map(text) {
                    let acl = acl(user, written).ok_or_else(|| format!("the ACL {written}"))?;
                    self.world.command(&Command::for_acl(&acl, act == "add ACLs"));
                }
                return Ok(());
            }
            _ => return Err(format!("the act \"{act}\"")),
        };
        self.world.command(&parse_action(&action).map_err(|_| action)?);
        if act == "commit offset 0" {
            self.wait(2 * SECOND);
        }
        Ok(())
    }

    fn wait(&mut self, time_us: Micros) {
        let end = self.world.now() + time_us;
        while self.world.now() < end {
            for application in self.applications.values_mut().chain(&mut self.feeders) {
                application.run(&mut self.world);
            }
            self.world.run_until(end.min(self.world.now() + 10 * MS));
        }
    }
}

/// Reads `[Deny] Operation Type name [prefixed]`.
fn acl(user: &str, written: &str) -> Option<Acl> {
    let words: Vec<&str> = written.trim_start_matches("Deny ").split(' ').collect();
    let operation = AclOperation::ALL.into_iter().find(|one| one.name() == words[0])?;
    let resource_type = ResourceType::ALL
        .into_iter()
        .find(|one| Some(&one.name()) == words.get(1))?;
    Some(Acl {
        is_deny: written.starts_with("Deny "),
        is_prefixed: written.ends_with(" prefixed"),
        ..Acl::allow(user, operation, resource_type, words.get(2).unwrap_or(&Acl::CLUSTER))
    })
}

fn partition(world: &World, topic: &str) -> Result<PartitionId, Needs> {
    let (id, _) = world.metadata().topic(topic).ok_or("a topic that comes later")?;
    Ok(id.partition_at(0))
}

fn set(setup: &mut Setup, name: &str, value: &Value) -> Result<(), Needs> {
    let applied = ScopedSetting::named(name).and_then(|setting| setting.apply(&written(value), setup));
    applied.map_err(|_| format!("the setting {name}={}", written(value)))
}

/// One secured node with all topics of the recording.
fn setup(recording: &Value) -> Result<Setup, Needs> {
    let mut setup = one_node()?;
    setup.limits.trace_events = 4_000_000;
    set(&mut setup, "security.protocol", &json!("SASL_SSL"))?;
    set(&mut setup, "group.initial.rebalance.delay.ms", &json!(0))?;
    let steps = || items(&recording["steps"]);
    let first_start = steps().position(|step| step["start"].is_string());
    for (index, step) in steps().enumerate() {
        if step["operator"] == "create topics" && Some(index) > first_start {
            return Err("a topic that comes later".into());
        }
        for topic in items(&step["topics"]).map(text) {
            if step["operator"] == "create topics" && setup.find_topic(topic).is_none() {
                let topic = setup.topics.add(topic);
                (topic.partitions, topic.replication_factor, topic.producers) = (1, 1, 0);
            }
        }
        if let Some(ms) = step.get("connections.max.reauth.ms") {
            set(&mut setup, "connections.max.reauth.ms", ms)?;
        }
        if matches!(text(&step["role"]), "share" | "streams") {
            add_application(&mut setup, step)?;
            if Some(index) != first_start {
                return Err("a second start of a share consumer or of Kafka Streams".into());
            }
        }
    }
    Ok(setup)
}

fn add_application(setup: &mut Setup, step: &Value) -> Result<(), Needs> {
    if step["count"] == true {
        return Err("Kafka Streams that creates its internal topics".into());
    } else if step.get("on_error").is_some() {
        return Err("a handler for uncaught exceptions of Kafka Streams".into());
    } else if step["password"] != Login::PASSWORD || step["topics"] != json!(["orders"]) {
        return Err("a share consumer or Kafka Streams with another password or topic".into());
    }
    set(setup, "start.consumers.ms", &json!(START_US / MS))?;
    if step["role"] == "share" {
        setup.groups[0].consumer.login = Some(Login::new(text(&step["user"]), Login::PASSWORD));
        set(setup, "share.auto.offset.reset", &json!("latest"))?;
        set(
            setup,
            "orders/share.groups",
            &json!(format!("{}:1", text(&step["group"]))),
        )?;
    } else {
        let group = text(&step["group"]);
        setup.groups[0].consumer.group = group.into();
        for (name, value) in [
            ("group.sasl.username", &step["user"]),
            ("consumers", &json!(1)),
            ("stream.operation", &json!("map")),
            ("output.topic", &step["output"]),
        ] {
            set(setup, &format!("{group}/{name}"), value)?;
        }
    }
    // Kafka Streams does not ask this handler about a missing right.
    let mut config = fields(&step["config"]).filter(|(name, _)| *name != "production.exception.handler");
    config.try_for_each(|(name, value)| set(setup, name, value))
}

/// The node of an application of the setup.
fn node_of(role: Role) -> Option<NodeId> {
    match role {
        Role::Share => Some(NodeId::ShareConsumer(1)),
        Role::Streams => Some(NodeId::Consumer(1)),
        _ => None,
    }
}
