//! The steps of producers and consumers.

use super::Player;
use crate::program::{MS, Needs, Outgoing, Refusal, Sent, Settings, class_name, items, text};
use partitura_engine::apps::ConsumerCall;
use partitura_engine::apps::consumer_app::PolledRecord;
use partitura_engine::base::Offset;
use partitura_engine::local_call::Exception;
use partitura_engine::wire::SeekTo;
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// The size of each record's value.
const VALUE_BYTES: u64 = 100;

pub(super) fn error(exception: Exception) -> Value {
    json!({ "error": class_name(exception) })
}

impl<'a> Player<'a> {
    pub(super) fn open(&mut self, step: &Value) -> Result<Value, Needs> {
        match Settings::of_client(&step["config"]) {
            Ok(settings) => self.program.open(text(&step["name"]), settings).map(|_| Value::Null),
            Err(Refusal::Invalid) => Ok(json!({ "error": "ConfigException" })),
            Err(Refusal::Unknown(what)) => Err(what),
        }
    }

    pub(super) fn call(&mut self, step: &'a Value) -> Result<Value, Needs> {
        let name = text(&step["name"]);
        let client = self.program.client(name).ok_or_else(|| format!("the client {name}"))?;
        let result = match text(&step["do"]) {
            "send" => self.send(client, step)?,
            "tx" => match self.program.call_named(client, text(&step["what"])) {
                Some(result) => result.map(|()| json!("ok")).map_err(|thrown| thrown.class),
                None => Ok(json!("no return")),
            },
            "poll" => {
                let wanted = step["want"].as_u64().map_or(usize::MAX, |records| records as usize);
                let time_us = step["ms"].as_u64().unwrap_or(30_000) * MS;
                let records = self.program.poll(client, wanted, time_us);
                records.map(|records| polled(&records))
            }
            "commit" => self.program.commit(client, None).map(|()| json!("ok")),
            "position" => self
                .program
                .position(client, self.partition(step)?)
                .map(|offset| offset.0.into()),
            _ => self.move_consumer(client, step).map(|()| Ok(Value::Null))?,
        };
        Ok(result.unwrap_or_else(error))
    }

    fn move_consumer(&mut self, client: u8, step: &'a Value) -> Result<(), Needs> {
        let topic = self.topic_of(step);
        match text(&step["do"]) {
            "assign" => {
                let mut indexes: Vec<u64> = items(&step["partitions"]).filter_map(Value::as_u64).collect();
                indexes.resize(indexes.len().max(1), 0);
                let partitions = indexes.into_iter().map(|index| self.program.partition(topic, index));
                let partitions = partitions.collect::<Result<_, _>>()?;
                self.program.assign(client, partitions);
            }
            "subscribe" => {
                let call = ConsumerCall::Subscribe([topic.into()].into());
                self.program.world.call_consumer(client, call);
            }
            "seek" => {
                let id = self.partition(step)?;
                let partition = id.index;
                let offset = step["offset"].as_u64().ok_or("a seek without an offset")?;
                let call = ConsumerCall::Seek(
                    SeekTo::Offset {
                        partition,
                        offset: Offset(offset),
                    },
                    id.topic,
                );
                self.program.world.call_consumer(client, call);
            }
            _ => self.program.close(client),
        }
        Ok(())
    }

    /// Sends the records one by one, spread over the recorded time. Returns the first and the last offset.
    fn send(&mut self, client: u8, step: &'a Value) -> Result<Result<Value, Exception>, Needs> {
        let count = step["n"].as_u64().unwrap_or(1);
        let start_us = self.program.now();
        let mut offsets = Vec::new();
        for sent in 0..count {
            self.wait_for(start_us + step["took_ms"].as_u64().unwrap_or(0) * MS * sent / count);
            let now = self.program.now().cast_signed();
            let outgoing = Outgoing {
                topic: self.topic_of(step),
                partition: step["partition"].as_u64().unwrap_or(0),
                key: step["key"].as_str(),
                value: Some("letters"),
                bytes: Some(VALUE_BYTES),
                timestamp: step["ts_from_now_ms"].as_i64().map(|ms| now + ms * 1_000),
            };
            let ticket = self.program.send(client, &outgoing)?;
            match self.program.await_outcome(client, ticket) {
                Some(Sent::Stored(_, offset)) => offsets.push(offset),
                Some(Sent::Failed(exception)) => return Ok(Err(exception)),
                Some(Sent::Refused(thrown)) => return Ok(Err(thrown.class)),
                None => return Ok(Ok(json!("no outcome"))),
            }
        }
        Ok(Ok(json!({ "offsets": [offsets.first(), offsets.last()] })))
    }
}

/// The number of records, and the ranges of their offsets by partition.
fn polled(records: &[PolledRecord]) -> Value {
    let mut offsets: BTreeMap<String, Vec<[Offset; 2]>> = BTreeMap::new();
    for record in records {
        let ranges = offsets.entry(record.partition.index.to_string()).or_default();
        match ranges.last_mut() {
            Some([_, last]) if *last + 1 == record.offset => *last = record.offset,
            _ => ranges.push([record.offset; 2]),
        }
    }
    json!({ "records": records.len(), "offsets": offsets })
}
