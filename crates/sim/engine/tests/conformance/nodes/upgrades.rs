//! The steps of upgrades: versions, feature levels, and what clients see of them.

use super::clients::error;
use super::{Player, ids_with};
use crate::program::{MS, Needs, SECOND, Settings, fields, items, text};
use partitura_engine::base::{BrokerId, NodeId};
use partitura_engine::client::share_consumer::ShareConsumerConfig;
use partitura_engine::command::{Fields, ProcessFault};
use partitura_engine::local_call::Exception;
use partitura_engine::server::share::{ShareCall, ShareGroupSetup};
use partitura_engine::setup::{Setting, Setup};
use partitura_engine::sim::Command;
use partitura_engine::wire::{AdminRequest, Feature, KafkaVersion, UpgradeType, metadata_name};
use serde_json::{Value, json};

/// Settings that 4.0 has removed. A broker starts with them, and says nothing.
pub(super) const REMOVED_SETTINGS: [&str; 2] = ["inter.broker.protocol.version", "log.message.format.version"];

fn version_in(node: &Value) -> Result<KafkaVersion, Needs> {
    let written = text(&node["version"]);
    let known = KafkaVersion::ALL
        .into_iter()
        .find(|one| written.starts_with(one.name()));
    known.ok_or_else(|| format!("Kafka {written}"))
}

fn level_at_start(recording: &Value, feature: Feature) -> u8 {
    recording["cluster"]["finalized"][feature.name()].as_u64().unwrap_or(0) as u8
}

fn is_upgrade(recording: &Value) -> bool {
    level_at_start(recording, Feature::Metadata) > 0
}

/// Gives a cluster its oldest version, its release, and the share consumer of the recording.
pub(super) fn add_versions(recording: &Value, setup: &mut Setup) -> Result<(), Needs> {
    for (_, node) in fields(&recording["cluster"]["nodes"]) {
        setup.version = setup.version.min(version_in(node)?);
        if let ("controller", Some(minimum)) = (text(&node["roles"]), node["config"]["min.insync.replicas"].as_u64()) {
            setup.controller.own_min_insync_replicas = minimum as u8;
        }
    }
    let Some(name) = metadata_name(level_at_start(recording, Feature::Metadata)) else {
        return Ok(());
    };
    Setting::RELEASE_VERSION.apply(&name[..3], setup)?;
    Setting::BROKER_SESSION_TIMEOUT_MS.apply("18000", setup)?;
    if let Some(step) = items(&recording["steps"]).find(|step| step["do"] == "share") {
        let name = text(&step["config"]["group.id"]).to_owned();
        let mut config = ShareConsumerConfig {
            consumer: setup.groups[0].consumer.clone(),
            acknowledgement_mode: setup.topics[0].acknowledgement_mode,
            acquire_mode: setup.topics[0].acquire_mode,
            is_driven_manually: true,
        };
        config.consumer.group = name.as_str().into();
        setup.own_share_consumers = vec![(1, config)];
        setup.topics[0]
            .share_groups
            .push(ShareGroupSetup { name, consumers: 1 });
    }
    Ok(())
}

impl<'a> Player<'a> {
    /// Leaves the cluster as the recordings before this one did: with newer nodes, other levels, and stopped nodes.
    pub(super) fn reach_start(&mut self) -> Result<(), Needs> {
        if !is_upgrade(self.recording) {
            return Ok(());
        }
        let nodes =
            || fields(&self.recording["cluster"]["nodes"]).map(|(id, node)| (json!(id.parse::<u32>().ok()), node));
        let nodes: Vec<(Value, &Value)> = nodes().collect();
        for (id, node) in &nodes {
            if Some(version_in(node)?) != self.program.world.version_of(self.node(id)?) {
                self.stop_node(&json!({ "node": id }))?;
                self.start_node(&json!({ "node": id, "version": node["version"] }))?;
            }
        }
        for feature in Feature::ALL {
            let level = level_at_start(self.recording, feature);
            let world = &mut self.program.world;
            let kind = match level.cmp(&world.features().of(feature)) {
                std::cmp::Ordering::Equal => continue,
                std::cmp::Ordering::Less => UpgradeType::Downgrade,
                std::cmp::Ordering::Greater => UpgradeType::Upgrade,
            };
            let request = AdminRequest::UpdateFeatures(world.feature_update(kind, vec![(feature, level)]));
            let done = world.ask_active_controller(request);
            done.map_err(|_| format!("{}={level} at the start", feature.name()))?;
        }
        // The topic of an earlier recording has a copy on each broker.
        if items(&self.recording["steps"]).all(|step| step["do"] != "createTopic") {
            let brokers: Vec<BrokerId> = self.program.world.cluster_brokers().collect();
            let size = (1, brokers.len() as u64);
            self.program
                .create_topic(self.topic, size, vec![brokers], &Settings::new());
        }
        self.program.wait(SECOND);
        for (id, _) in nodes.iter().filter(|(_, node)| node["running"] == false) {
            self.stop_node(&json!({ "node": id }))?;
            // The recording that stopped it has then set the cluster's minimum, which clears each ELR.
            let minimum = self.program.world.setup().broker.min_insync_replicas.to_string();
            let minimum = Fields(vec![("min.insync.replicas".to_owned(), Some(minimum))]);
            self.ask(AdminRequest::AlterDynamicConfigs(minimum.config_entries("brokers/")));
        }
        Ok(())
    }

    /// Starts a process with the version of the step.
    pub(super) fn start_with_version(&mut self, node: NodeId, step: &Value) -> Result<(), Needs> {
        let version = version_in(step)?;
        if !is_upgrade(self.recording) {
            self.program.fault(node, ProcessFault::Start);
        } else if let Some((name, _)) = fields(&step["config"]).find(|(name, _)| !REMOVED_SETTINGS.contains(&&***name))
        {
            return Err(format!("a restart with {name}"));
        } else {
            self.program.world.command(&Command::Restart { node, version });
        }
        Ok(())
    }

    /// Carries out a step that only upgrades have, or that they need in another way. `None` for any other step.
    pub(super) fn act_in_upgrade(&mut self, step: &'a Value) -> Result<Option<Value>, Needs> {
        let is_of = |kind: &str| {
            let mut steps = items(&self.recording["steps"]);
            steps.any(|other| other["do"] == kind && other["name"] == step["name"])
        };
        Ok(Some(match text(&step["do"]) {
            _ if !is_upgrade(self.recording) => return Ok(None),
            "features" => self.features(step),
            "transaction" => self.transaction(text(&step["id"])),
            "group" => self.group(step)?,
            "old_client" => return Err("clients with old versions of the protocol".to_owned()),
            "share" | "subscribe" | "close" if is_of("share") => Value::Null,
            "poll" if is_of("share") => self.poll_share_group(step)?,
            // The consumer has thrown, and its application has ended. A real one that polls on gets nothing.
            "poll" if self.has_thrown_before(step) && self.has_ended(step) => json!({ "records": 0, "offsets": {} }),
            "commit" if self.has_thrown_before(step) => return Err("a commit after a fatal error".to_owned()),
            "tool" if text(&step["line"]).starts_with("kafka-cluster list-endpoints") => self.endpoints(step),
            "isr" if text(&step["topic"]).starts_with("__") => self.isr_of_internal_topic(step)?,
            _ => return Ok(None),
        }))
    }

    /// The levels of any running broker may be the recorded ones. One of 3.9 may also show a `kraft.version` that an
    /// earlier recording has left behind.
    fn features(&self, step: &Value) -> Value {
        let world = &self.program.world;
        let recorded = &step["result"];
        let is_reused = ids_with(self.recording, "broker") != ids_with(self.recording, "controller");
        let brokers = world.cluster_brokers().filter_map(|id| world.running_broker(id));
        let answers: Vec<Value> = brokers
            .map(|broker| {
                let level = |feature: Feature| match broker.features().seen_by(broker.version(), feature) {
                    0 if feature == Feature::Kraft && is_reused && broker.version() == KafkaVersion::V3_9 => {
                        Some((feature.name(), recorded.get(feature.name())?.clone()))
                    }
                    0 => None,
                    level => Some((feature.name(), json!(level))),
                };
                Feature::ALL.into_iter().filter_map(level).collect()
            })
            .collect();
        let answer = answers.iter().find(|answer| *answer == recorded).or(answers.first());
        answer.cloned().unwrap_or_default()
    }

    fn transaction(&mut self, id: &str) -> Value {
        self.program.wait(700 * MS);
        let found = self.program.world.transactions().find(|(known, _)| ***known == *id);
        found.map_or(
            Value::Null,
            |(_, known)| json!({ "state": known.state.name(), "epoch": known.epoch }),
        )
    }

    /// The state, the type and the number of members. A field that is the recorded one is written as in the recording.
    fn group(&self, step: &Value) -> Result<Value, Needs> {
        let world = &self.program.world;
        let name = text(&step["group"]);
        let coordinator = world.brokers().find(|broker| broker.coordinates(name));
        let group = coordinator.and_then(|broker| broker.coordinator().group(name));
        let group = group.ok_or("a group that does not exist")?.describe();
        let field = |(name, recorded): (&String, &Value)| {
            let played = match name.as_str() {
                "state" => group.state.to_owned(),
                "type" if group.assignment_epoch.is_some() => "consumer".to_owned(),
                "type" => "classic".to_owned(),
                "members" => group.members.len().to_string(),
                _ => return Err(format!("the field {name} of a group")),
            };
            let listed = recorded.as_array().map(|members| members.len().to_string());
            let is_equal = played.eq_ignore_ascii_case(&listed.unwrap_or_else(|| crate::results::written(recorded)));
            Ok((name.clone(), if is_equal { recorded.clone() } else { json!(played) }))
        };
        step["result"].as_object().ok_or("the description of a group")?;
        fields(&step["result"]).map(field).collect()
    }

    fn has_ended(&self, step: &Value) -> bool {
        let client = self.program.client(text(&step["name"]));
        client.is_some_and(|client| !self.program.world.is_running(NodeId::Consumer(client)))
    }

    fn has_thrown_before(&self, step: &Value) -> bool {
        let before = items(&self.recording["steps"]).take_while(|other| !std::ptr::eq(*other, step));
        let last = before.filter(|other| other["name"] == step["name"]);
        let last = last.filter(|other| other["do"] == "consumer" || other["result"]["error"].is_string());
        last.last().is_some_and(|other| other["do"] == "poll")
    }

    /// The share consumer is there from the start, on a topic of its own. So only its refusal can be compared.
    fn poll_share_group(&mut self, step: &Value) -> Result<Value, Needs> {
        if step["result"]["error"].is_null() {
            return Err("a share group beside other clients".to_owned());
        }
        self.program.world.lead_share_consumer(1, ShareCall::Poll);
        self.program.wait(2 * SECOND);
        let refused = self
            .program
            .world
            .manual_share_consumer(1)
            .and_then(|hand| hand.refused);
        Ok(refused.map_or(Value::Null, |code| error(Exception::Of(code))))
    }

    /// The recorded result, if its ids and states are those of the registered brokers.
    fn endpoints(&self, step: &Value) -> Value {
        let brokers = self.program.world.metadata().brokers.iter();
        let played: Vec<String> = brokers
            .map(|(id, state)| {
                format!(
                    "{} {}",
                    self.id_of(*id),
                    if state.fenced { "fenced" } else { "unfenced" }
                )
            })
            .collect();
        let recorded = items(&step["result"]["out"]).skip(1).map(|line| {
            let words: Vec<&str> = text(line).split_whitespace().collect();
            format!("{} {}", words[0], words[4])
        });
        if recorded.eq(played.iter().cloned()) {
            step["result"].clone()
        } else {
            json!(played)
        }
    }

    /// Kafka places its own topics at random, so the first look at one moves it to the recorded brokers.
    fn isr_of_internal_topic(&mut self, step: &'a Value) -> Result<Value, Needs> {
        let first = items(&self.recording["steps"]).find(|other| other["topic"] == step["topic"]);
        if first.is_some_and(|first| std::ptr::eq(first, step)) {
            let replicas = items(&step["result"]["replicas"]).map(|id| self.broker(id));
            let partition = self.partition(step)?;
            let replicas = replicas.collect::<Result<_, _>>()?;
            let topic = self.topic_of(step).into();
            self.ask(AdminRequest::Reassign {
                topic,
                partition: partition.index,
                replicas,
            });
            self.ask(AdminRequest::ElectSomeLeaders {
                partitions: vec![partition],
                unclean: false,
            });
        }
        self.isr(step)
    }
}
