//! The acts of an operator in a recording about transactions. The recording describes them in words.

use super::{Player, needs};
use crate::program::{MS, Needs, SECOND, Settings, items, option, text};
use partitura_engine::base::{NodeId, Offset};
use partitura_engine::command::ProcessFault;
use partitura_engine::local_call::ProducerCall;
use partitura_engine::sim::Command;
use partitura_engine::trace::{Fact, FenceProducerWhy};
use partitura_engine::wire::{AdminRequest, Feature, LogChange, UpgradeType};
use serde_json::{Value, json};

impl Player<'_> {
    pub(super) fn operate(&mut self, step: &Value) -> Result<(), Needs> {
        let act = text(&step["operator"]);
        let args = &step["args"];
        let words: Vec<&str> = act
            .split([' ', '(', ')', ','])
            .filter(|word| !word.is_empty())
            .collect();
        let given = |name| option(&words, name).ok_or_else(|| format!("{name} in {act}"));
        let number = |name| given(name)?.parse::<u64>().map_err(|_| format!("{name} in {act}"));
        match words[..] {
            ["Admin.fenceProducers" | "Admin.forceTerminateTransaction", ..]
            | ["kafka-transactions", "forceTerminateTransaction", ..] => {
                let id = args["txid"]
                    .as_str()
                    .or(option(&words, "--transactionalId"))
                    .unwrap_or("tx");
                self.fence(id, step["times"].as_u64().unwrap_or(1))?;
            }
            ["DeleteRecords", partition, "before", _] => {
                let start = self
                    .program
                    .delete_records(self.partition(partition)?, Offset(number("before")?))?;
                self.compare(act, &json!(start.ok()), &step["returns"]);
            }
            ["Admin.deleteTopics"] => {
                self.topics.remove(text(&args["topic"]));
                self.ask(AdminRequest::DeleteTopic(text(&args["topic"]).into()))?;
            }
            ["Admin.incrementalAlterConfigs"] => {
                let settings = self
                    .topics
                    .get_mut(text(&args["topic"]))
                    .ok_or("the topic to configure")?;
                settings
                    .change_topic(&args["config"])
                    .map_err(|refusal| needs(refusal, &args["config"]))?;
                let change = LogChange::All(settings.topic().log.clone().into());
                self.ask(AdminRequest::AlterLogConfig {
                    topic: text(&args["topic"]).into(),
                    change,
                })?;
            }
            ["kafka-features", ..] => {
                let version = given("--feature")?
                    .strip_prefix("transaction.version=")
                    .and_then(|level| level.parse().ok());
                let level = version.ok_or_else(|| act.to_owned())?;
                let world = &self.program.world;
                let is_lower = level < world.features().of(Feature::Transaction);
                let kind = if is_lower {
                    UpgradeType::Downgrade
                } else {
                    UpgradeType::Upgrade
                };
                self.ask(AdminRequest::UpdateFeatures(
                    world.feature_update(kind, vec![(Feature::Transaction, level)]),
                ))?;
            }
            ["kafka-get-offsets", ..] => {
                let lines = self
                    .program
                    .get_offsets(given("--topic")?, given("--time").unwrap_or("latest"))?;
                self.compare(act, &lines, &step["returns"]);
            }
            ["kafka-transactions", "abort", ..] => {
                let partition = self.program.partition(given("--topic")?, number("--partition")?)?;
                let aborted = self
                    .program
                    .world
                    .abort_transaction(partition, Offset(number("--start-offset")?));
                self.compare(act, &json!(u8::from(aborted.is_err())), &step["exit"]);
            }
            ["kafka-transactions", "find-hanging", ..] => {
                let rows = items(&step["returns"]).count().saturating_sub(1);
                self.compare(act, &json!(self.hanging(given("--topic")?)?), &json!(rows));
            }
            ["grep", ..] if step["returns"].to_string().contains("due to timeout") => {
                let timeout = FenceProducerWhy::Timeout;
                let is_timeout = |fact: Fact| matches!(fact, Fact::ProducerFenced { why, .. } if why == timeout);
                let was_told = self.program.world.trace().since(0).any(|event| is_timeout(event.fact));
                self.compare(act, &json!(was_told), &json!(true));
            }
            _ => act.split(", then ").try_for_each(|part| self.treat_process(part))?,
        }
        Ok(())
    }

    fn ask(&mut self, request: AdminRequest) -> Result<(), Needs> {
        let done = self.program.world.ask_active_controller(request);
        self.program.wait(200 * MS);
        done.map_err(|error| format!("a controller that does not answer {error}"))
    }

    /// The admin client starts a producer with that id, whose timeout is its own `request.timeout.ms`.
    fn fence(&mut self, id: &str, times: u64) -> Result<(), Needs> {
        let config = json!({ "transactional.id": id, "transaction.timeout.ms": 30_000 });
        let settings = Settings::of_client(&config).map_err(|refusal| needs(refusal, &config))?;
        let client = self.program.open(&format!("admin-{}", self.step), settings)?;
        for _ in 0..times {
            self.program.call(client, ProducerCall::Reopen);
        }
        Ok(())
    }

    /// Number of open transactions in a topic that no coordinator knows as open there.
    fn hanging(&self, topic: &str) -> Result<usize, Needs> {
        let mut count = 0;
        for partition in self.program.partitions(topic) {
            let open = self
                .program
                .leader(partition)?
                .log()
                .producers()
                .iter()
                .filter(|(_, state)| state.open_from.is_some());
            let is_known = |id| {
                let mut transactions = self.program.world.transactions();
                transactions.any(|(_, known)| known.producer_id == id && known.partitions.contains(&partition))
            };
            count += open.filter(|(id, _)| !is_known(*id)).count();
        }
        Ok(count)
    }

    /// Kills, stops or starts the brokers and clients that a text names.
    fn treat_process(&mut self, act: &str) -> Result<(), Needs> {
        let fault = match act {
            _ if act.contains("kill -9") => ProcessFault::Crash,
            _ if act.contains("-STOP") => ProcessFault::Pause,
            _ if act.contains("-CONT") => ProcessFault::Resume,
            _ if act.contains("stop of") => ProcessFault::Stop,
            _ if act.contains("is back") || act.contains("is started") => ProcessFault::Start,
            _ => return Err(format!("the act \"{act}\"")),
        };
        let words: Vec<&str> = act.split([' ', '(', ')', ',']).collect();
        self.killed_us = self.program.now();
        let Some(broker) = option(&words, "broker") else {
            let clients: Vec<u8> = words.iter().filter_map(|name| self.program.client(name)).collect();
            clients
                .iter()
                .for_each(|client| self.program.fault(NodeId::Consumer(*client), fault));
            return clients.first().map(|_| ()).ok_or_else(|| format!("the act \"{act}\""));
        };
        let broker = self.broker(broker)?;
        if act.ends_with("begins") {
            let at_us = self.program.now() + self.stop_delay_us;
            let node = broker.into();
            self.program.world.schedule(at_us, Command::Process { node, fault });
            self.is_broker_stopping = true;
            return Ok(());
        }
        if fault == ProcessFault::Start {
            // A real broker needs longer to start than the cluster needs to fence a dead one.
            self.program.wait(12 * SECOND);
        }
        self.program.fault(broker.into(), fault);
        let is_active = |program: &mut crate::program::Program| {
            program
                .world
                .metadata()
                .brokers
                .get(&broker)
                .is_some_and(partitura_engine::wire::BrokerState::is_active)
        };
        match fault {
            ProcessFault::Stop => self.program.wait(5 * SECOND),
            ProcessFault::Start => {
                self.program.until(60 * SECOND, is_active);
                self.program.wait(3 * SECOND);
            }
            _ => {}
        }
        Ok(())
    }
}
