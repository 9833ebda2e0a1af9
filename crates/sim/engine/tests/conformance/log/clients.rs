//! The calls of the clients in a recording about a log.

use super::Player;
use crate::program::{MS, Needs, Outgoing, Refusal, SECOND, Sent, Settings, class_name, items, text, thrown_names};
use partitura_engine::apps::ConsumerCall;
use partitura_engine::apps::consumer_app::PolledRecord;
use partitura_engine::base::Offset;
use partitura_engine::local_call::Exception;
use partitura_engine::log::Content;
use partitura_engine::wire::SeekTo;
use serde_json::{Value, json};

pub(super) fn error(exception: Exception) -> Value {
    json!({ "error": [class_name(exception)] })
}

impl<'a> Player<'a> {
    pub(super) fn call(&mut self, step: &'a Value) -> Result<Option<Value>, Needs> {
        let what = text(&step["do"]);
        let name = text(&step["name"]);
        if what == "producer" || what == "consumer" {
            return self.open(name, &step["config"]).map(Some);
        }
        let client = self.program.client(name).ok_or_else(|| format!("the step {what}"))?;
        let time_us = step["ms"].as_u64().unwrap_or(5_000) * MS;
        let result = match what {
            "send" => Ok(self.send(client, step)?),
            "poll" if step["in_background"] == true => {
                self.program.polling.push(client);
                self.background.push((step, client, self.program.now() + time_us));
                return Ok(None);
            }
            "poll" => {
                let polled = self
                    .program
                    .poll(client, step["want"].as_u64().unwrap_or(1) as usize, time_us);
                Ok(self.polled(step, polled))
            }
            "position" => self
                .program
                .position(client, self.partition(step)?)
                .map(|offset| offset.0.into()),
            "lag" => Ok(self
                .partition(step)
                .map(|id| self.program.consumer(client).current_lag(id))?
                .into()),
            "committed" => self
                .program
                .committed(client, &[self.partition(step)?], 60 * SECOND)
                .map(|offsets| offsets[0].map(|offset| offset.0).into()),
            "commit" => {
                let offsets = step["offset"]
                    .as_u64()
                    .map(|offset| self.partition(step).map(|id| vec![(id, Offset(offset))]));
                self.program.commit(client, offsets.transpose()?).map(|()| Value::Null)
            }
            "tx" => {
                let result = self.program.call_named(client, text(&step["what"]));
                Ok(result
                    .and_then(Result::err)
                    .map_or(Value::Null, |thrown| json!({ "error": thrown_names(thrown) })))
            }
            _ => self.move_consumer(client, step).map(|()| Ok(Value::Null))?,
        };
        Ok(Some(result.unwrap_or_else(error)))
    }

    fn open(&mut self, name: &str, config: &Value) -> Result<Value, Needs> {
        let records = items(&self.recording["steps"])
            .filter(|step| step["name"] == name)
            .flat_map(|step| items(&step["records"]));
        let repeats = records.into_iter().any(|record| record.get("same").is_some());
        match Settings::of_client(config) {
            Ok(settings) => self.program.open(
                name,
                settings.with_content(if repeats { Content::Repeated } else { Content::Random }),
            )?,
            Err(Refusal::Invalid) => return Ok(json!({ "error": ["ConfigException"] })),
            Err(Refusal::Unknown(what)) => return Err(what),
        };
        Ok(Value::Null)
    }

    fn move_consumer(&mut self, client: u8, step: &Value) -> Result<(), Needs> {
        match text(&step["do"]) {
            "assign" => self.program.assign(client, vec![self.partition(step)?]),
            "subscribe" => {
                let topics = items(&step["topics"]).map(|topic| text(topic).into()).collect();
                self.program
                    .world
                    .call_consumer(client, ConsumerCall::Subscribe(topics));
            }
            "seek" => {
                let id = self.partition(step)?;
                let to = match step["offset"].as_u64() {
                    Some(offset) => SeekTo::Offset {
                        partition: id.index,
                        offset: Offset(offset),
                    },
                    None if step["offset"] == "beginning" => SeekTo::Earliest,
                    None if step["offset"] == "end" => SeekTo::Latest,
                    None => return Err(format!("a seek to {}", step["offset"])),
                };
                self.program
                    .world
                    .call_consumer(client, ConsumerCall::Seek(to, id.topic));
            }
            "close" => self.program.close(client),
            other => return Err(format!("the step {other}")),
        }
        Ok(())
    }

    fn send(&mut self, client: u8, step: &Value) -> Result<Value, Needs> {
        // A long list is recorded by its length and its first record.
        let given = &step["records"];
        let mut tickets = Vec::new();
        let repeated = std::iter::repeat_n(&given["first"], given["count"].as_u64().unwrap_or(0) as usize);
        for record in items(given).chain(repeated) {
            let bytes = record["bytes"].as_u64().or(record["same"].as_u64());
            // As the recording shows a long value.
            let long = bytes.map(|bytes| format!("({bytes} bytes)"));
            let outgoing = Outgoing {
                topic: text(&step["topic"]),
                partition: step["partition"].as_u64().unwrap_or(0),
                key: record["k"].as_str(),
                value: record["v"].as_str().or(long.as_deref()),
                bytes,
                timestamp: record["ts"].as_str().map(|time| self.timestamp(time)).transpose()?,
            };
            tickets.push(self.program.send(client, &outgoing)?);
            if step["each"] == true {
                self.program.await_outcome(client, tickets[tickets.len() - 1]);
            }
        }
        let outcomes = tickets
            .into_iter()
            .map(|ticket| match self.program.await_outcome(client, ticket) {
                Some(Sent::Stored(partition, offset)) => json!({ "partition": partition, "offset": offset }),
                Some(Sent::Failed(exception)) => error(exception),
                Some(Sent::Refused(thrown)) => json!({ "error": thrown_names(thrown) }),
                None => json!("no outcome"),
            });
        let outcomes: Vec<Value> = outcomes.collect();
        if step["result"].is_array() || outcomes.iter().any(|outcome| outcome.get("offset").is_none()) {
            return Ok(outcomes.into());
        }
        let offsets: Vec<&Value> = outcomes.iter().map(|outcome| &outcome["offset"]).collect();
        Ok(json!({ "partition": outcomes[0]["partition"], "offsets": offsets }))
    }

    /// The result of a poll, in the form of the recording.
    pub(super) fn polled(&self, step: &Value, polled: Result<Vec<PolledRecord>, Exception>) -> Value {
        let records = match polled {
            Ok(records) => records,
            Err(exception) => return error(exception),
        };
        if step["values"] == false {
            let runs = records.chunk_by(|a, b| (a.partition, a.offset + 1) == (b.partition, b.offset));
            let run = |run: &[PolledRecord]| {
                let first = run[0].offset;
                let last = run[run.len() - 1].offset;
                let offsets = if first == last {
                    first.to_string()
                } else {
                    format!("{first}-{last}")
                };
                json!({ "partition": run[0].partition.index, "offsets": offsets })
            };
            return runs.map(run).collect();
        }
        let dictionary = self.program.world.dictionary();
        let described = records.iter().map(
            |PolledRecord {
                 partition,
                 offset,
                 record,
                 ..
             }| {
                let value = record
                    .value
                    .filter(|_| !record.is_tombstone())
                    .map(|value| dictionary.value_text(value));
                let key = record.key.map(|key| &**dictionary.key_text(key));
                json!({ "partition": partition.index, "offset": offset, "key": key, "value": value })
            },
        );
        described.collect()
    }
}
