//! The step `send`.

use super::Player;
use super::topology::{BAD, INPUT};
use crate::program::{Needs, SECOND, items, text};
use partitura_engine::apps::application::Destination;
use partitura_engine::base::Micros;
use partitura_engine::client::producer::partitioner_class::PartitionerClass;
use partitura_engine::local_call::{Exception, LocalCall, Partitioning, RelayedRecord};
use partitura_engine::log::{Record, Timestamp};
use serde_json::Value;

/// Event times count from here: a full minute, three hours before the run.
pub(super) const EVENT_ZERO: Timestamp = -3 * 3_600 * SECOND.cast_signed();

/// What the client has sent.
pub(super) struct Sent {
    /// The topics that it can write to.
    topics: Vec<&'static str>,
    records: u32,
    /// The time between two records of a `rate`, and that of the next one.
    rate: Option<(Micros, Micros)>,
    /// The failure in the last step.
    pub(super) error: Option<Exception>,
}

impl Sent {
    pub(super) fn new(topics: Vec<&'static str>) -> Self {
        Self {
            topics,
            records: 0,
            rate: None,
            error: None,
        }
    }

    pub(super) fn has_rate(&self) -> bool {
        self.rate.is_some()
    }
}

fn micros(seconds: f64) -> Timestamp {
    (seconds * 1e3).round() as Timestamp * 1_000
}

/// The item at that index of a list that begins again at its end.
fn in_turn<T>(list: &[T], index: usize) -> Option<&T> {
    list.get(index.checked_rem(list.len())?)
}

impl Player<'_> {
    pub(super) fn send(&mut self, step: &Value) -> Result<(), Needs> {
        if let Some(rate) = step["rate"].as_u64() {
            self.sent.rate = SECOND.checked_div(rate).map(|apart_us| (apart_us, self.world.now()));
            return Ok(());
        }
        let topic = step["topic"].as_str().unwrap_or(INPUT);
        let index = self.sent.topics.iter().position(|known| *known == topic);
        let index = index.ok_or_else(|| format!("the topic {topic}"))?;
        let keys: Vec<String> = match &step["keys"] {
            Value::Null => vec!["k".to_owned()],
            Value::Number(count) => (0..count.as_u64().unwrap_or(0)).map(|key| format!("k{key}")).collect(),
            list => items(list).map(|key| text(key).to_owned()).collect(),
        };
        let values: Vec<&str> = items(&step["values"])
            .map(|value| value.as_str().unwrap_or("null"))
            .collect();
        let times: Vec<f64> = items(&step["event_seconds"]).filter_map(Value::as_f64).collect();
        let count = step["count"]
            .as_u64()
            .map_or(keys.len().max(values.len()).max(times.len()), |count| count as usize);
        let partitions = self.logs(topic).count();
        let partitioner = self.partitioner(topic)?;
        for n in 0..count {
            let key = in_turn(&keys, n).map(String::as_str);
            let by_key = key.and_then(|key| {
                partitioner
                    .by_key()
                    .hash()?
                    .partition(key.as_bytes(), partitions as u32)
            });
            let partition = match &step["partition"] {
                Value::Null => by_key.map_or(n % partitions, |partition| partition as usize),
                given => given.as_u64().map_or(n % partitions, |partition| partition as usize),
            };
            let spread = step["event_seconds_from"]
                .as_f64()
                .zip(step["event_seconds_to"].as_f64());
            let spread = spread.map(|(from, to)| from + (to - from) * n as f64 / count as f64);
            let event = in_turn(&times, n)
                .copied()
                .or(spread)
                .map(|seconds| EVENT_ZERO + micros(seconds));
            let ahead = step["seconds_ahead_of_clock"]
                .as_f64()
                .map(|by| self.world.now().cast_signed() + micros(by));
            self.send_one(
                (index, partition),
                (key, in_turn(&values, n).unwrap_or(&"v")),
                event.or(ahead),
            );
            if self.is_test_driver() {
                self.wait(2 * SECOND);
            }
        }
        self.await_outcomes();
        Ok(())
    }

    /// Sends the records of a `rate` that are due, to all partitions in turn.
    pub(super) fn send_at_rate(&mut self) {
        while let Some((apart_us, at)) = self.sent.rate.filter(|(_, at)| *at <= self.world.now()) {
            self.sent.rate = Some((apart_us, at + apart_us));
            let partition = self.sent.records as usize % self.logs(INPUT).count();
            self.send_one((0, partition), (Some(&format!("k{partition}")), "v"), None);
        }
    }

    fn partitioner(&self, topic: &str) -> Result<PartitionerClass, Needs> {
        let field = if topic == INPUT {
            "partitioner".to_owned()
        } else {
            format!("{topic}.partitioner")
        };
        match self.recording["setup"][field].as_str() {
            Some(name) => PartitionerClass::parse(name).ok_or_else(|| format!("the partitioner {name}")),
            None => Ok(PartitionerClass::default()),
        }
    }

    fn send_one(
        &mut self,
        (topic, partition): (usize, usize),
        (key, value): (Option<&str>, &str),
        timestamp: Option<Timestamp>,
    ) {
        self.sent.records += 1;
        // Poison is a rule about subjects.
        let subject = if value == BAD { BAD } else { key.unwrap_or("no key") };
        let dictionary = self.world.dictionary_mut();
        let record = Record {
            key: key.and_then(|key| dictionary.key(key)),
            subject: dictionary.key(subject).expect("a recording has few keys"),
            sequence: self.sent.records,
            value: dictionary.value(value),
            value_bytes: value.len() as u32,
            timestamp_delta_us: 0,
        };
        let relayed = RelayedRecord {
            ticket: self.sent.records,
            to: Destination::Output(topic as u8),
            partition: Partitioning::Index(partition as u16),
            record,
            headers: None,
            timestamp,
            source: None,
        };
        self.world.call_producer(self.client, LocalCall::Send(relayed.into()));
    }

    /// Waits for the outcome of the last record, and of those that were sent with it.
    fn await_outcomes(&mut self) {
        self.wait(SECOND / 10);
        let last = self.sent.records;
        self.until(|player| {
            let results = player.world.client(player.client).and_then(|client| client.results());
            let outcome = results.and_then(|results| results.sent.iter().find(|(ticket, _)| *ticket == last).copied());
            player.sent.error = outcome.and_then(|(_, stored)| stored.err());
            outcome.is_some()
        });
    }
}
