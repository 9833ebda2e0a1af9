//! Recordings about retention, compaction and time. Each step is a call by a client, an administrator or a tool.

mod clients;
mod disk;

use crate::Played;
use crate::program::{MS, Needs, Program, Refusal, SECOND, Settings, classes, fields, items, option, text};
use partitura_engine::base::{BrokerId, Micros, NodeId, Offset, PartitionId};
use partitura_engine::command::ProcessFault;
use partitura_engine::log::Timestamp;
use partitura_engine::trace::Fact;
use partitura_engine::wire::{AdminRequest, IsolationLevel, LogChange, OffsetSpec, UNKNOWN_OFFSET};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::sync::Arc;

/// The brokers check their logs every second, and the recording does not say at which moment of the second. So a recording
/// may begin at each of these.
const PHASES_US: [Micros; 4] = [0, 250 * MS, 500 * MS, 750 * MS];

pub(crate) fn play(recording: &Value) -> Played {
    if items(&recording["steps"]).any(|step| step["do"] == "share") {
        return crate::share::play(recording);
    }
    play_in_each_phase(|phase_us| Player::new(recording, phase_us)?.play())
}

/// Plays a recording from each moment of a second, until it has no differences.
pub(crate) fn play_in_each_phase(play: impl Fn(Micros) -> Result<Vec<String>, Needs>) -> Played {
    let mut played = Played::Equal;
    for phase_us in PHASES_US {
        played = play(phase_us).map_or_else(Played::Needs, Played::from_differences);
        if !matches!(played, Played::Differs(_)) {
            break;
        }
    }
    played
}

/// Carries out the steps of producers, consumers and administrators, also in recordings about share groups.
pub(crate) struct Player<'a> {
    recording: &'a Value,
    pub(crate) program: Program,
    start_us: Micros,
    topics: BTreeMap<&'a str, Settings>,
    /// Polls in the background, each with its client and its end.
    background: Vec<(&'a Value, u8, Micros)>,
    /// A send that was carried out before its turn.
    overtaker: Option<&'a Value>,
    pub(crate) differences: Vec<String>,
}

/// The topics that a recording creates.
pub(crate) fn topics_of(recording: &Value) -> Vec<Arc<str>> {
    let created =
        items(&recording["steps"]).filter(|step| step["do"] == "createTopic" && step["result"]["error"].is_null());
    created.map(|step| text(&step["topic"]).into()).collect()
}

impl<'a> Player<'a> {
    fn new(recording: &'a Value, phase_us: Micros) -> Result<Self, Needs> {
        let cluster = &recording["cluster"];
        let mut program = Program::new(&cluster["brokers"], &cluster["broker_config"], topics_of(recording))?;
        program.wait(phase_us);
        Ok(Self::from_program(recording, program))
    }

    /// A player whose recording begins now.
    pub(crate) fn from_program(recording: &'a Value, program: Program) -> Self {
        Self {
            recording,
            start_us: program.now(),
            program,
            topics: BTreeMap::new(),
            background: Vec::new(),
            overtaker: None,
            differences: Vec::new(),
        }
    }

    /// Keeps the time between the starts of two steps, unless a step takes longer here.
    fn play(mut self) -> Result<Vec<String>, Needs> {
        let mut at_ms = 0;
        let timed = items(&self.recording["steps"]).map(|step| {
            at_ms = step["at_ms"].as_u64().unwrap_or(at_ms);
            (at_ms * MS, step)
        });
        let mut steps: Vec<(Micros, &Value)> = timed.collect();
        // A poll in the background starts before the steps listed above it.
        steps.sort_by_key(|(at, step)| (*at, step["in_background"] != true));
        let mut recorded_us = 0;
        let mut played_us = self.start_us;
        for (at, step) in steps {
            self.advance(played_us + (at - recorded_us));
            (recorded_us, played_us) = (at, self.program.now());
            self.play_step(step)?;
        }
        self.finish_background();
        Ok(self.differences)
    }

    /// Carries out a step, and compares its result.
    pub(crate) fn play_step(&mut self, step: &'a Value) -> Result<(), Needs> {
        if self.overtaker.is_some_and(|done| std::ptr::eq(done, step)) {
            return Ok(());
        }
        if let Some(send) = self.overtakes_marker(step) {
            self.play_step(send)?;
            self.overtaker = Some(send);
        }
        if let Some(played) = self.act(step)? {
            self.compare(step, &played);
        }
        Ok(())
    }

    /// The next step, if it is a send of another producer that was stored before the marker of this step. A commit or
    /// an abort returns before its markers are written, and a real coordinator needs longer for them than this one.
    fn overtakes_marker(&self, step: &Value) -> Option<&'a Value> {
        let next = items(&self.recording["steps"])
            .skip_while(|other| !std::ptr::eq(*other, step))
            .nth(1)?;
        let ends = step["do"] == "tx" && ["commit", "abort"].contains(&text(&step["what"]));
        if !ends || next["do"] != "send" || next["name"] == step["name"] {
            return None;
        }
        let log = self.program.leader(self.partition(next).ok()?).ok()?.log();
        let is_open = log.last_stable(log.end()) < log.end();
        (is_open && next["result"]["offsets"][0] == log.end().0).then_some(next)
    }

    pub(crate) fn finish_background(&mut self) {
        self.advance(self.background.iter().map(|(.., end)| *end).max().unwrap_or(0));
    }

    /// Runs until a moment, and ends the polls in the background that are over by then.
    pub(crate) fn advance(&mut self, until_us: Micros) {
        self.background.sort_by_key(|(.., end)| *end);
        while self.background.first().is_some_and(|(.., end)| *end <= until_us) {
            let (step, client, end) = self.background.remove(0);
            self.program.wait(end.saturating_sub(self.program.now()));
            let polled = self.program.stop_polling(client);
            self.compare(step, &self.polled(step, polled));
        }
        self.program.wait(until_us.saturating_sub(self.program.now()));
    }

    fn compare(&mut self, step: &Value, played: &Value) {
        let recorded = comparable(&step["result"]);
        if *played != recorded {
            self.differences
                .push(format!("{} at {}: {played}, not {recorded}", step["do"], step["at_ms"]));
        }
    }

    fn partition(&self, step: &Value) -> Result<PartitionId, Needs> {
        self.program
            .partition(text(&step["topic"]), step["partition"].as_u64().unwrap_or(0))
    }

    /// Reads `now-1000` and `start+0`.
    fn timestamp(&self, written: &str) -> Result<Timestamp, Needs> {
        let (base, rest) = match written.strip_prefix("now") {
            Some(rest) => (self.program.now(), rest),
            None => (self.start_us, written.trim_start_matches("start")),
        };
        let ms: i64 = if rest.is_empty() {
            0
        } else {
            rest.parse().map_err(|_| format!("the time {written}"))?
        };
        Ok(base.cast_signed() + ms * 1000)
    }

    /// Carries out a step. Returns its result, if that is compared.
    fn act(&mut self, step: &'a Value) -> Result<Option<Value>, Needs> {
        let broker = || NodeId::Broker(step["broker"].as_u64().unwrap_or(1) as u8);
        Ok(Some(match text(&step["do"]) {
            "createTopic" | "topicConfig" => self.configure(step)?,
            "offsets" => {
                // The names in the result can be a millisecond off those in `at`.
                let asked = fields(&step["result"]).map(|(at, _)| at.as_str());
                let times = asked.map(|at| Ok((at, self.offset(self.partition(step)?, at)?)));
                times.collect::<Result<Value, Needs>>()?
            }
            "deleteRecords" => {
                let partition = self.partition(step)?;
                let before = step["before"]
                    .as_u64()
                    .unwrap_or(self.program.leader(partition)?.high_watermark().0);
                match self.program.delete_records(partition, Offset(before))? {
                    Ok(start) => json!({ "low_watermark": start }),
                    Err(error) => clients::error(partitura_engine::local_call::Exception::Of(error)),
                }
            }
            "isr" => self.isr(text(&step["topic"])),
            "files" => self.files(step)?,
            "log_contents" => self.log_contents(step)?,
            "tool" => self.tool(step)?,
            "wait_until" => self.wait_until(text(&step["what"]))?.into(),
            "stop_broker" | "start_broker" | "kill -9" if step.get("broker").is_some() => {
                let faults = [
                    ("stop_broker", ProcessFault::Stop),
                    ("start_broker", ProcessFault::Start),
                ];
                let fault = faults.into_iter().find(|(name, _)| step["do"] == *name);
                self.program
                    .fault(broker(), fault.map_or(ProcessFault::Crash, |(_, fault)| fault));
                Value::Null
            }
            "wait" => {
                self.advance(self.program.now() + step["ms"].as_u64().unwrap_or(0) * MS);
                Value::Null
            }
            "note" => return Ok(self.check_note(text(&step["text"])).err().map(Value::from)),
            // The words of a broker's log are not simulated. `tests/kafka_facts.rs` compares the defaults.
            "broker_log" | "defaults" => return Ok(None),
            _ => return self.call(step),
        }))
    }

    fn configure(&mut self, step: &'a Value) -> Result<Value, Needs> {
        let name = text(&step["topic"]);
        let mut settings = self.topics.get(name).cloned().unwrap_or_else(Settings::new);
        match settings.change_topic(&step["config"]) {
            Err(Refusal::Unknown(what)) => return Err(what),
            Err(Refusal::Invalid) => return Ok(json!({ "error": ["InvalidConfigurationException"] })),
            Ok(()) if step["do"] == "createTopic" => {
                let brokers: Vec<BrokerId> = crate::cluster::brokers(&step["replicas"])
                    .into_iter()
                    .map(BrokerId)
                    .collect();
                let size = (
                    step["partitions"].as_u64().unwrap_or(1),
                    step["rf"].as_u64().unwrap_or(1),
                );
                let replicas = if brokers.is_empty() { Vec::new() } else { vec![brokers] };
                self.program.create_topic(name, size, replicas, &settings);
            }
            Ok(()) => {
                let change = LogChange::All(settings.topic().log.clone().into());
                let done = self.program.world.ask_active_controller(AdminRequest::AlterLogConfig {
                    topic: name.into(),
                    change,
                });
                done.map_err(|error| format!("a controller that does not answer {error}"))?;
                self.program.wait(1_200 * MS);
            }
        }
        self.topics.insert(name, settings);
        Ok(Value::Null)
    }

    fn offset(&self, partition: PartitionId, at: &str) -> Result<Value, Needs> {
        let listed = |spec| {
            self.program
                .list_offset(partition, spec, IsolationLevel::ReadUncommitted)
        };
        let offset = match at {
            "earliest" => return listed(OffsetSpec::Earliest).map(Value::from),
            "latest" => return listed(OffsetSpec::Latest).map(Value::from),
            "max-timestamp" => listed(OffsetSpec::MaxTimestamp)?,
            time => listed(OffsetSpec::Since(self.timestamp(time)?))?,
        };
        Ok(json!({ "offset": if offset == UNKNOWN_OFFSET.0 { -1 } else { offset.cast_signed() } }))
    }

    fn isr(&self, topic: &str) -> Value {
        let states = self
            .program
            .partitions(topic)
            .into_iter()
            .filter_map(|id| Some((id, self.program.world.metadata().partitions.get(&id)?)));
        let numbers = |brokers: &[BrokerId]| brokers.iter().map(|broker| broker.0).collect::<Vec<u8>>();
        let described = states.map(|(id, state)| {
            json!({ "partition": id.index, "leader": state.leader.map(|leader| leader.0), "replicas": numbers(&state.replicas), "isr": numbers(&state.isr) })
        });
        described.collect()
    }

    fn wait_until(&mut self, what: &str) -> Result<bool, Needs> {
        let words: Vec<&str> = what.split(' ').collect();
        let number = |word: &str| word.parse::<u64>().map_err(|_| format!("waiting until {what}"));
        let holds: Box<dyn Fn(&Program) -> bool> = match words[..] {
            ["log", "start", "offset", "of", topic, "is", "above", offset] => {
                let partition = self.program.partition(topic, 0)?;
                let offset = number(offset)?;
                Box::new(move |program| {
                    program
                        .leader(partition)
                        .is_ok_and(|leader| leader.log().start() > offset)
                })
            }
            ["the", "cleaner", "has", "made", "pass", pass, "over", topic] => {
                let wanted = self.program.partition(topic, 0)?;
                let pass = number(pass)?;
                let is_pass = move |fact: Fact| matches!(fact, Fact::LogCleaned { partition, as_leader: true, .. } if partition == wanted);
                Box::new(move |program| {
                    program
                        .world
                        .trace()
                        .since(0)
                        .filter(|event| is_pass(event.fact))
                        .count() as u64
                        >= pass
                })
            }
            ["broker", broker, "is", "in", "the", "ISR"] => {
                let broker = BrokerId(number(broker)? as u8);
                let partitions: Vec<PartitionId> = self
                    .topics
                    .keys()
                    .flat_map(|topic| self.program.partitions(topic))
                    .collect();
                Box::new(move |program| {
                    partitions.iter().all(|id| {
                        program
                            .world
                            .metadata()
                            .partitions
                            .get(id)
                            .is_some_and(|state| state.isr.contains(&broker))
                    })
                })
            }
            _ => return Err(format!("waiting until {what}")),
        };
        Ok(self.program.until(60 * SECOND, |program| holds(program)))
    }

    /// Checks a note that says that a committed offset has expired. The check for that runs every few seconds.
    fn check_note(&mut self, note: &str) -> Result<(), String> {
        let Some((group, _)) = note
            .strip_prefix("the committed offset of ")
            .and_then(|rest| rest.split_once(" is gone"))
        else {
            return Ok(());
        };
        let partitions: Vec<PartitionId> = self
            .topics
            .keys()
            .flat_map(|topic| self.program.partitions(topic))
            .collect();
        let interval_us = self
            .program
            .world
            .setup()
            .broker
            .groups
            .offsets_retention_check_interval_us;
        let is_gone = |program: &mut Program| {
            partitions
                .iter()
                .all(|id| program.world.committed_offset(group, *id).flatten().is_none())
        };
        self.program
            .until(interval_us, is_gone)
            .then_some(())
            .ok_or(format!("{group} still has an offset"))
    }

    /// The recorded lines, if the metrics in them are those of the simulation.
    fn tool(&self, step: &Value) -> Result<Value, Needs> {
        let args: Vec<&str> = items(&step["args"]).map(text).collect();
        match (text(&step["tool"]), option(&args, "--group")) {
            ("kafka-get-offsets.sh", _) => self.program.get_offsets(
                option(&args, "--topic").unwrap_or_default(),
                option(&args, "--time").unwrap_or("latest"),
            ),
            ("kafka-consumer-groups.sh", Some(group)) if args.contains(&"--describe") => {
                let row = |line: &Value| {
                    let words: Vec<&str> = text(line).split_whitespace().collect();
                    let (Some(&first), Some(index)) =
                        (words.first(), words.get(2).and_then(|index| index.parse().ok()))
                    else {
                        return Ok(line.clone());
                    };
                    let id = self.program.partition(words[1], index)?;
                    let committed = self.program.world.committed_offset(group, id).flatten();
                    let end = self.program.leader(id)?.high_watermark();
                    let or_dash = |number: Option<u64>| number.map_or("-".to_owned(), |number| number.to_string());
                    let metrics = [
                        or_dash(committed.map(|offset| offset.0)),
                        end.to_string(),
                        or_dash(committed.map(|offset| (end - offset).offsets())),
                    ];
                    Ok(if first == group && words[3..6] == metrics {
                        line.clone()
                    } else {
                        json!(metrics)
                    })
                };
                items(&step["result"]).map(row).collect()
            }
            (tool, _) => Err(format!("{tool} {}", args.join(" "))),
        }
    }
}

/// A recorded result without what differs from run to run: times, and the wording of errors.
fn comparable(result: &Value) -> Value {
    match result {
        Value::Array(list) => list.iter().map(comparable).collect(),
        Value::Object(object) => {
            let kept = object
                .iter()
                .filter(|(name, _)| !["ts", "got"].contains(&name.as_str()));
            let field = |(name, value): (&String, &Value)| match name.as_str() {
                "error" => (name.clone(), classes(value)),
                "delete_horizon" => (name.clone(), json!(true)),
                _ => (name.clone(), comparable(value)),
            };
            kept.map(field).collect()
        }
        other => other.clone(),
    }
}
