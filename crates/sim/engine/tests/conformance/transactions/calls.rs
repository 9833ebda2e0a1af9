//! The calls of the clients in a recording about transactions.

use super::Player;
use crate::program::{
    MS, Needs, Outgoing, Refusal, SECOND, Sent, Settings, class_name, classes, fields, items, text, thrown_names,
};
use partitura_engine::apps::ConsumerCall;
use partitura_engine::base::{NodeId, Offset, PartitionId};
use partitura_engine::command::ProcessFault;
use partitura_engine::local_call::{Exception, ProducerCall, ThrownException};
use partitura_engine::wire::{OffsetCommitRequest, OffsetSpec};
use serde_json::{Value, json};

/// What a call has returned, or the classes of what it has thrown.
type Outcome = Result<Value, Value>;

fn ok() -> Outcome {
    Ok(json!("ok"))
}

fn thrown(exception: Exception) -> Value {
    json!([class_name(exception)])
}

fn returned(result: Option<Result<(), ThrownException>>) -> Outcome {
    result.map_or(Err(json!("no return")), |result| {
        result.map_or_else(|error| Err(thrown_names(error)), |()| ok())
    })
}

impl<'a> Player<'a> {
    pub(super) fn call(&mut self, step: &'a Value) -> Result<(), Needs> {
        let name = text(&step["client"]);
        let call = text(&step["call"]);
        let began_us = self.program.now();
        let outcome = if call.starts_with("poll in turn until each has one") {
            self.share_partitions(name)?
        } else {
            match self.client(name)? {
                None => Err(json!(["ConfigException"])),
                Some(_) if call.starts_with("new ") => ok(),
                Some(client) => self.make(client, step)?,
            }
        };
        if step["still_waiting"] == true {
            self.compare(call, &outcome.unwrap_or_else(|thrown| thrown), &json!("waits"));
            return Ok(());
        }
        let recorded = step
            .get("throws")
            .map_or(Ok(step["returns"].clone()), |throws| Err(classes(throws)));
        let shown = |outcome: Outcome| outcome.unwrap_or_else(|thrown| json!({ "throws": thrown }));
        self.compare(&format!("{name}.{call}"), &shown(outcome), &shown(recorded));
        for (field, since_us) in [("about_ms", began_us), ("about_ms_after_kill", self.killed_us)] {
            // One observation on a busy machine. Only waits for a timeout are long enough to compare.
            if let Some(about) = step[field].as_u64().filter(|ms| *ms >= 5_000 && step["ends"] != true) {
                let ms = (self.program.now() - since_us) / MS;
                let is_near = (about * 2 / 3..=about * 3 / 2).contains(&ms);
                self.compare(field, &json!(if is_near { about } else { ms }), &json!(about));
            }
        }
        Ok(())
    }

    /// The client of that name, which starts with its first call. `None` if its settings are refused.
    pub(super) fn client(&mut self, name: &str) -> Result<Option<u8>, Needs> {
        if let Some(client) = self.program.client(name) {
            return Ok(Some(client));
        }
        let listed = items(&self.recording["clients"]).find(|client| client["name"] == name);
        match Settings::of_client(&listed.ok_or_else(|| format!("the client {name}"))?["config"]) {
            Ok(settings) => self.program.open(name, settings).map(Some),
            Err(Refusal::Invalid) => Ok(None),
            Err(Refusal::Unknown(what)) => Err(what),
        }
    }

    fn make(&mut self, client: u8, step: &'a Value) -> Result<Outcome, Needs> {
        let args = &step["args"];
        let call = match text(&step["call"]) {
            "initTransactions" => ProducerCall::Init,
            "beginTransaction" => ProducerCall::Begin,
            "commitTransaction" => ProducerCall::Commit,
            "abortTransaction" => ProducerCall::Abort,
            "flush" => ProducerCall::Flush,
            "sendOffsetsToTransaction" => ProducerCall::SendOffsets(self.offsets_with_membership(args)?.into()),
            "send" => return self.send(client, step),
            "send every half second until one fails" => return self.send_until_failure(client),
            "results of the sends so far" => return Ok(Ok(self.results_of_sends(client, &step["returns"]))),
            "close" if args["timeout_ms"] == 0 => {
                self.program.fault(NodeId::Consumer(client), ProcessFault::Crash);
                return Ok(ok());
            }
            "close" => {
                self.program.call(client, ProducerCall::Close);
                self.program.close(client);
                return Ok(ok());
            }
            _ => return self.call_consumer(client, step),
        };
        if step["ends"] != true {
            self.program.begin_call(client, call);
        }
        if step["still_waiting"] == true
            && !self
                .program
                .until(2 * SECOND, |program| !program.results(client).returned.is_empty())
        {
            return Ok(Ok(json!("waits")));
        }
        Ok(returned(self.program.await_call(client)))
    }

    fn offsets(&self, given: &Value) -> Result<Vec<(PartitionId, Offset)>, Needs> {
        fields(given)
            .map(|(name, offset)| Ok((self.partition(name)?, Offset(offset.as_u64().unwrap_or(0)))))
            .collect()
    }

    fn offsets_with_membership(&self, args: &Value) -> Result<OffsetCommitRequest, Needs> {
        let group = items(&self.recording["clients"]).find_map(|client| client["config"]["group.id"].as_str());
        let only_group = OffsetCommitRequest {
            group: group.unwrap_or("g").into(),
            member: "".into(),
            instance: None,
            generation: None,
            offsets: Vec::new(),
        };
        let offsets = self.offsets(&args["offsets"])?.into_iter();
        Ok(OffsetCommitRequest {
            offsets: offsets.map(|(id, offset)| (id, offset.into())).collect(),
            ..self.memberships.get(text(&args["meta"])).cloned().unwrap_or(only_group)
        })
    }

    fn send(&mut self, client: u8, step: &Value) -> Result<Outcome, Needs> {
        let args = &step["args"];
        if step["ends"] != true {
            let (topic, _) = text(&args["partition"])
                .rsplit_once('-')
                .ok_or("a partition to send to")?;
            let value = args["value"].as_str();
            let outgoing = Outgoing {
                topic,
                partition: text(&args["partition"])[topic.len() + 1..]
                    .parse()
                    .map_err(|_| "a partition")?,
                key: args["key"].as_str(),
                value,
                bytes: value.and_then(|value| value.strip_suffix(" bytes")?.parse().ok()),
                timestamp: None,
            };
            self.first_sent_us.get_or_insert(self.program.now());
            let ticket = self.program.send(client, &outgoing)?;
            self.tickets.entry(client).or_default().push(ticket);
        }
        let ticket = self
            .tickets
            .get(&client)
            .and_then(|tickets| tickets.last().copied())
            .ok_or("a send that waits")?;
        if step["not_awaited"] == true {
            self.program.wait(MS / 10);
            return Ok(match self.program.outcome(client, ticket) {
                Some(Sent::Refused(error)) => Err(thrown_names(error)),
                _ => ok(),
            });
        } else if step["still_waiting"] == true
            && !self
                .program
                .until(2 * SECOND, |program| program.outcome(client, ticket).is_some())
        {
            return Ok(Ok(json!("waits")));
        }
        let sent = self.program.await_outcome(client, ticket);
        if let Some(recorded) = step.get("fails_in") {
            let fails_in = if matches!(sent, Some(Sent::Refused(_))) {
                "call"
            } else {
                "future"
            };
            self.compare("fails_in", &json!(fails_in), recorded);
        }
        Ok(outcome_of(sent))
    }

    /// Waits for each record with `Future.get()`, which wraps the exception.
    fn send_until_failure(&mut self, client: u8) -> Result<Outcome, Needs> {
        let topic = self.topics.keys().next().ok_or("a topic")?;
        let step = json!({ "args": { "partition": format!("{topic}-0"), "value": "v" } });
        for _ in 0..240 {
            if let Err(thrown) = self.send(client, &step)? {
                let wrapper = [json!("ExecutionException")].into_iter();
                return Ok(Err(wrapper.chain(items(&thrown).cloned()).collect()));
            }
            self.program.wait(SECOND / 2);
        }
        Ok(ok())
    }

    /// The recorded list, if every outcome has the recorded offset or class.
    fn results_of_sends(&mut self, client: u8, recorded: &Value) -> Value {
        let tickets = self.tickets.get(&client).cloned().unwrap_or_default();
        let described = tickets.into_iter().enumerate().map(|(index, ticket)| {
            outcome_of(self.program.await_outcome(client, ticket)).unwrap_or_else(|thrown| {
                let is_same = thrown == classes(&recorded[index]["throws"]);
                if is_same { recorded[index].clone() } else { thrown }
            })
        });
        described.collect()
    }

    fn call_consumer(&mut self, client: u8, step: &'a Value) -> Result<Outcome, Needs> {
        let args = &step["args"];
        let call = text(&step["call"]);
        let named: Vec<PartitionId> = items(&args["partitions"])
            .map(|name| self.partition(text(name)))
            .collect::<Result<_, _>>()?;
        let owned: Vec<PartitionId> = self
            .program
            .consumer(client)
            .owned()
            .map(|owned| owned.partition)
            .collect();
        let (partitions, values): (_, Result<Vec<Option<u64>>, Exception>) = match call {
            "assign" => {
                self.program.assign(client, named);
                return Ok(ok());
            }
            "subscribe" => {
                let topics = items(&args["topics"]).map(|topic| text(topic).into()).collect();
                self.program
                    .world
                    .call_consumer(client, ConsumerCall::Subscribe(topics));
                return Ok(ok());
            }
            "commitSync" => {
                let offsets = args.get("offsets").map(|given| self.offsets(given)).transpose()?;
                return Ok(self
                    .program
                    .commit(client, offsets)
                    .map_or_else(|error| Err(thrown(error)), |()| ok()));
            }
            "groupMetadata" => {
                let membership = self.program.consumer(client).group_metadata();
                let generation = json!({ "generation": membership.generation });
                self.memberships
                    .insert(text(args.get("saved_as").unwrap_or(&step["saved_as"])), membership);
                return Ok(Ok(generation));
            }
            _ if call.starts_with("poll") => return Ok(self.poll(client, step, &owned).map_err(thrown)),
            "position" => (
                &owned,
                owned
                    .iter()
                    .map(|id| self.program.position(client, *id).map(|offset| Some(offset.0)))
                    .collect(),
            ),
            "currentLag" => (
                &owned,
                Ok(owned
                    .iter()
                    .map(|id| self.program.consumer(client).current_lag(*id))
                    .collect()),
            ),
            "committed" => {
                let time_us = args["timeout_ms"].as_u64().unwrap_or(60_000) * MS;
                let numbers = |offsets: Vec<Option<Offset>>| offsets.iter().map(|offset| Some((*offset)?.0)).collect();
                (&named, self.program.committed(client, &named, time_us).map(numbers))
            }
            "endOffsets" => {
                let isolation = self.program.consumer(client).config().isolation;
                (
                    &named,
                    Ok(named
                        .iter()
                        .map(|id| self.program.list_offset(*id, OffsetSpec::Latest, isolation).ok())
                        .collect()),
                )
            }
            _ => return Err(format!("the call {call}")),
        };
        let names = partitions.iter().map(|id| self.program.name_of(*id));
        Ok(values.map(|values| names.zip(values).collect()).map_err(thrown))
    }

    /// The recorded result says in which form the records are told.
    fn poll(&mut self, client: u8, step: &Value, owned: &[PartitionId]) -> Result<Value, Exception> {
        let recorded = &step["returns"];
        let time_us = step["args"]["for_ms"].as_u64().unwrap_or(20_000) * MS;
        if recorded.is_array() {
            // The first records of a transaction come only with its marker, which follows the commit.
            self.program.wait(200 * MS);
            let mut polls = Vec::new();
            for _ in items(recorded) {
                let records = self.program.poll(client, 1, time_us)?.len();
                polls.push(json!({ "records": records, "position_after": self.program.position(client, owned[0])? }));
            }
            return Ok(polls.into());
        }
        let count = text(recorded)
            .strip_suffix(" records")
            .and_then(|count| count.parse().ok());
        let wanted = count.unwrap_or(fields(recorded).flat_map(|(_, records)| items(records)).count());
        let mut records = self.program.poll(client, wanted.max(1), time_us)?;
        // Shows records that should not have come.
        records.extend(self.program.poll(client, usize::MAX, 100 * MS)?);
        if count.is_some() {
            return Ok(json!(format!("{} records", records.len())));
        }
        let mut polled = json!({});
        for polled_record in records {
            let value = polled_record
                .record
                .value
                .map(|value| self.program.world.dictionary().value_text(value));
            let list = &mut polled[self.program.name_of(polled_record.partition)];
            *list = items(list)
                .cloned()
                .chain([json!([polled_record.offset, value])])
                .collect();
        }
        Ok(polled)
    }

    /// Lets the named consumers poll until each has one partition.
    fn share_partitions(&mut self, names: &str) -> Result<Outcome, Needs> {
        let found = names
            .split(" and ")
            .map(|name| Some((name, self.program.client(name)?)));
        let clients: Vec<(&str, u8)> = found
            .collect::<Option<_>>()
            .ok_or_else(|| format!("the clients {names}"))?;
        self.program.polling.extend(clients.iter().map(|(_, client)| *client));
        self.program.until(60 * SECOND, |program| {
            clients
                .iter()
                .all(|(_, client)| program.consumer(*client).owned().count() == 1)
        });
        let owned = clients.iter().map(|(name, client)| {
            let _ = self.program.stop_polling(*client);
            let ids: Vec<PartitionId> = self
                .program
                .consumer(*client)
                .owned()
                .map(|owned| owned.partition)
                .collect();
            (
                *name,
                ids.into_iter().map(|id| self.program.name_of(id)).collect::<Value>(),
            )
        });
        Ok(Ok(owned.collect()))
    }
}

fn outcome_of(sent: Option<Sent>) -> Outcome {
    match sent {
        Some(Sent::Stored(_, offset)) => Ok(json!({ "offset": offset })),
        Some(Sent::Failed(exception)) => Err(thrown(exception)),
        Some(Sent::Refused(error)) => Err(thrown_names(error)),
        None => Err(json!("no outcome")),
    }
}
