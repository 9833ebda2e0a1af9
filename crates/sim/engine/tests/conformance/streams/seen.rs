//! The results of a run, as the recordings write them.

use super::Player;
use super::sending::EVENT_ZERO;
use super::topology::{INPUT, LETTERS, OUTPUT};
use crate::program::{Needs, SECOND, text};
use partitura_engine::apps::application::StreamRefusal;
use partitura_engine::base::{NodeId, Offset};
use partitura_engine::client::consumer::Protocol;
use partitura_engine::log::{LogEntry, Record, Timestamp};
use partitura_engine::trace::Fact;
use serde_json::{Map, Value, json};
use std::collections::BTreeMap;

/// The recordings took the time on a busy machine, and say that it can be this much too long.
const BUSY_SECONDS: f64 = 8.0;

/// A committed record of the output.
struct Written {
    partition: u16,
    record: Record,
    timestamp: Timestamp,
    sent_us: u64,
}

impl Player<'_> {
    pub(super) fn result(&mut self, name: &str) -> Result<Value, Needs> {
        if name == "seconds" {
            return Ok(self.seconds_until_processed());
        }
        let refusal = (0..self.group_count()).find_map(|group| self.group(group).stream().refusal);
        let dictionary = self.world.dictionary();
        let (name, partition) = name
            .split_once(":partition ")
            .map_or((name, None), |(name, n)| (name, n.parse().ok()));
        let mut output = self.committed_records(OUTPUT);
        output.retain(|written| partition.is_none_or(|partition: u16| partition == written.partition));
        Ok(match name {
            "results" => output
                .iter()
                .map(|written| json!([self.window_of(written), written.record.sequence]))
                .collect(),
            "counts" => {
                let count = |written: &Written| {
                    (
                        dictionary.key_text(written.record.subject).to_string(),
                        written.record.sequence.to_string().into(),
                    )
                };
                output.iter().map(count).collect::<Map<String, Value>>().into()
            }
            "counted" => {
                let sort_key = |written: &Written| (written.partition, self.window_of(written), written.record.subject);
                let last: BTreeMap<_, u32> = output
                    .iter()
                    .map(|written| (sort_key(written), written.record.sequence))
                    .collect();
                last.values().sum::<u32>().into()
            }
            "changelog_records" | "records_out" => output.len().into(),
            "out" => output
                .iter()
                .map(|written| written.record.value.map(|value| dictionary.value_text(value)))
                .collect(),
            "letters_read_committed" => self.committed_records(LETTERS).len().into(),
            "letters_read_uncommitted" => self.logs(LETTERS).map(|(_, log)| log.records()).sum::<u64>().into(),
            "dropped" => (self.dropped() - self.dropped_before).into(),
            "joined" => {
                let found = self.world.trace().since(0).filter_map(|event| match event.fact {
                    Fact::LookedUp {
                        subject,
                        is_found: true,
                        ..
                    } => Some(&**dictionary.key_text(subject)),
                    _ => None,
                });
                let mut keys: Vec<&str> = found.collect();
                keys.sort_unstable();
                keys.into()
            }
            "committed" => {
                let reader = self.group(self.group_count() - 1).group().name();
                let offsets = self
                    .logs(INPUT)
                    .filter_map(|(id, _)| self.world.committed_offset(reader, id).flatten());
                offsets.map(|offset| offset.0).sum::<u64>().into()
            }
            "state" => {
                let mut consumers = self.running.iter().flat_map(|who| &self.processes[who]);
                let runs = consumers.all(|number| self.world.is_running(NodeId::Consumer(*number)));
                if runs { "RUNNING" } else { "ERROR" }.into()
            }
            "exception" => {
                let protocol = self.group(0).group().consumer.protocol;
                refusal
                    .map(|refusal| refusal.exception(protocol == Protocol::Classic))
                    .into()
            }
            "wrong_topic" => match refusal {
                Some(StreamRefusal::Changelog) => "changelog".into(),
                Some(StreamRefusal::Repartition) => "repartition".into(),
                Some(StreamRefusal::Join) | None => Value::Null,
            },
            "error" => self.sent.error.map_or("NONE", |exception| exception.name()).into(),
            _ => return Err(format!("the result {name}")),
        })
    }

    /// A time may be shorter by what the busy machine has added. It may be longer by one heartbeat, because a few runs
    /// do not have each phase of it.
    pub(super) fn agrees(&self, name: &str, here: &Value, real: &Value) -> bool {
        let (Some(here), Some(min), Some(max)) = (
            here.as_f64(),
            real["min"].as_f64().or(real.as_f64()),
            real["max"].as_f64().or(real.as_f64()),
        ) else {
            return here == real;
        };
        if name != "seconds" {
            return (min..=max).contains(&here);
        }
        let is_classic = self.group(0).group().consumer.protocol == Protocol::Classic;
        let heartbeat = if is_classic { 3.0 } else { 5.0 };
        let busy = if text(&self.recording["note"]).contains("busy") {
            BUSY_SECONDS
        } else {
            heartbeat
        };
        (min - busy..=max + heartbeat).contains(&here)
    }

    /// `dropped-records-total` of all processes since the recording began.
    pub(super) fn dropped(&self) -> u64 {
        let metrics = (0..self.group_count()).map(|group| self.group(group).stream());
        metrics.map(|metrics| metrics.late + metrics.incomplete).sum()
    }

    /// The start of a result's window, in the seconds of the recording.
    fn window_of(&self, written: &Written) -> Option<i64> {
        let size_us = self.group(0).group().application.stream.window_us.cast_signed();
        Some((written.timestamp - EVENT_ZERO).checked_div_euclid(size_us)? * size_us / SECOND.cast_signed())
    }

    /// What a `read_committed` consumer finds in a topic, in the order in which it was sent.
    fn committed_records(&self, topic: &str) -> Vec<Written> {
        let mut output = Vec::new();
        for (partition, log) in self.logs(topic) {
            let is_committed = |entry: &&LogEntry| {
                let Some(producer) = entry.batch.transaction() else {
                    return true;
                };
                let mut markers = log
                    .entries_from(entry.base_offset)
                    .filter_map(|later| later.batch.marker());
                markers
                    .find(|marker| marker.producer_id == producer)
                    .is_some_and(|marker| marker.commit)
            };
            for batch in log
                .entries_from(Offset::ZERO)
                .filter(is_committed)
                .map(|entry| &entry.batch)
            {
                output.extend(batch.records().iter().enumerate().map(|(index, record)| Written {
                    partition: partition.index,
                    record: *record,
                    timestamp: batch.timestamp_at(index),
                    sent_us: batch.sent_us(index),
                }));
            }
        }
        output.sort_by_key(|written| written.sent_us);
        output
    }

    /// From the last stop or kill until each partition is processed beyond its end of that time.
    fn seconds_until_processed(&mut self) -> Value {
        let Some((at_us, ends)) = self.ended.clone() else {
            return Value::Null;
        };
        let is_processed = self.until(|player| {
            let owned = || player.apps().flat_map(|app| app.consumer().owned());
            ends.iter()
                .all(|(partition, end)| owned().any(|owned| owned.partition == *partition && owned.processed > *end))
        });
        is_processed.then(|| (self.world.now() - at_us) as f64 / 1e6).into()
    }
}
