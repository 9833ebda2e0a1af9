//! A look: the partitions, the transactions and the groups, as Kafka's tools show them.

use super::Player;
use crate::program::{MS, Needs, fields, items, text};
use partitura_engine::base::{Offset, PartitionId, ProducerId};
use partitura_engine::log::{LogEntry, sequence_after};
use partitura_engine::wire::{IsolationLevel, OffsetSpec};
use serde_json::{Value, json};

/// Longer than a simulated broker needs to hand over its partitions in a clean stop.
const HANDOVER_US: u64 = 50 * MS;

impl Player<'_> {
    pub(super) fn look(&mut self, step: &Value) -> Result<(), Needs> {
        let name = text(&step["look"]);
        let wait_us = if name.contains("as soon as") {
            20 * MS
        } else {
            1_500 * MS
        };
        if std::mem::take(&mut self.is_broker_stopping) {
            // A look takes seconds, and reads the partitions first. Meanwhile the broker hands its work over.
            self.look_at_passing_state(name, step)?;
            self.program.wait(wait_us);
        } else {
            self.program.wait(wait_us);
            self.look_at_partitions(name, step)?;
        }
        self.look_at_coordinators(name, step)
    }

    /// Accepts the first moment of the handover at which all partitions are as recorded.
    fn look_at_passing_state(&mut self, name: &str, step: &Value) -> Result<(), Needs> {
        let before = self.differences.len();
        let end_us = self.program.now() + HANDOVER_US;
        loop {
            self.look_at_partitions(name, step)?;
            if self.differences.len() == before || self.program.now() >= end_us {
                return Ok(());
            }
            self.differences.truncate(before);
            self.program.wait(MS / 5);
        }
    }

    fn look_at_partitions(&mut self, name: &str, step: &Value) -> Result<(), Needs> {
        for (partition, recorded) in fields(&step["partitions"]) {
            let id = self.partition(partition)?;
            // In the order in which the recording has named the producer ids.
            for field in [
                "start",
                "end",
                "last_stable",
                "read_committed",
                "read_uncommitted",
                "log",
                "producers",
            ] {
                let Some(recorded) = recorded.get(field) else { continue };
                let recorded = if field == "log" {
                    one_by_one(recorded)
                } else {
                    recorded.clone()
                };
                let played = self.field_of(id, field, &recorded)?;
                self.compare(&format!("{name}, {partition}, {field}"), &played, &recorded);
            }
        }
        Ok(())
    }

    fn look_at_coordinators(&mut self, name: &str, step: &Value) -> Result<(), Needs> {
        for (id, recorded) in fields(&step["transactions"]) {
            let played = self.transaction(id);
            self.compare(
                &format!("{name}, {id}"),
                &played,
                if recorded.is_object() { recorded } else { &Value::Null },
            );
        }
        for (group, recorded) in fields(&step["groups"]) {
            let played = self.group(group, recorded)?;
            self.compare(
                &format!("{name}, {group}"),
                &played,
                if recorded.is_object() { recorded } else { &Value::Null },
            );
        }
        Ok(())
    }

    fn producer_name(&mut self, id: ProducerId) -> String {
        if !self.producer_ids.contains(&id) {
            self.producer_ids.push(id);
        }
        format!(
            "P{}",
            self.producer_ids.iter().take_while(|known| **known != id).count() + 1
        )
    }

    fn field_of(&mut self, id: PartitionId, field: &str, recorded: &Value) -> Result<Value, Needs> {
        let offset = |spec, isolation| self.program.list_offset(id, spec, isolation).map(Value::from);
        let log = self.program.leader(id)?.log().clone();
        Ok(match field {
            "start" => offset(OffsetSpec::Earliest, IsolationLevel::ReadUncommitted)?,
            "end" => offset(OffsetSpec::Latest, IsolationLevel::ReadUncommitted)?,
            "last_stable" => offset(OffsetSpec::Latest, IsolationLevel::ReadCommitted)?,
            "log" => {
                // The recording has no keys for some batches.
                let keyed = items(recorded).filter(|line| line.get("key").is_some());
                let keyed: Vec<u64> = keyed.filter_map(|line| line["offset"].as_u64()).collect();
                log.entries_from(Offset::ZERO)
                    .flat_map(|entry| self.lines_of(entry, &keyed))
                    .collect()
            }
            "producers" => {
                let described = log.producers().iter().map(|(producer, state)| {
                    json!({
                        "producer": self.producer_name(producer),
                        "epoch": state.epoch,
                        "last_sequence": state.last().map_or(-1, |last| i64::from(last.last_sequence)),
                        "open_from": state.open_from,
                    })
                });
                let mut producers: Vec<Value> = described.collect();
                producers.sort_by_key(|producer| producer["producer"].to_string());
                producers.into()
            }
            level => {
                let name = self.program.name_of(id);
                let topic = name.rsplit_once('-').map_or("", |(topic, _)| topic);
                let reader = self.program.client(&format!("{level}-{topic}")).ok_or("a reader")?;
                let records = self.program.results(reader).records.iter();
                records
                    .filter(|record| record.partition == id)
                    .map(|record| record.offset.0)
                    .collect()
            }
        })
    }

    fn lines_of(&mut self, entry: &LogEntry, keyed: &[u64]) -> Vec<Value> {
        let batch = &entry.batch;
        let Some(sequence) = batch
            .sequence()
            .filter(|_| batch.marker().is_some() || !batch.is_empty())
        else {
            return Vec::new();
        };
        let producer = self.producer_name(sequence.producer_id);
        let line = |offset: u64| json!({ "offset": offset, "producer": producer, "epoch": sequence.epoch, "leader_epoch": entry.leader_epoch });
        if let Some(marker) = batch.marker() {
            let mut line = line(entry.base_offset.0);
            line["marker"] = if marker.commit { "COMMIT" } else { "ABORT" }.into();
            line["coordinator_epoch"] = marker.coordinator_epoch.into();
            return vec![line];
        }
        let dictionary = self.program.world.dictionary();
        let lines = entry.records().map(|(offset, record)| {
            let mut line = line(offset.0);
            line["sequence"] = sequence_after(sequence.base, (offset - entry.base_offset).offsets() as u32).into();
            line["plain"] = batch.transaction().is_none().into();
            line["value"] = record
                .value
                .filter(|_| !record.is_tombstone())
                .map(|value| dictionary.value_text(value))
                .into();
            if keyed.contains(&offset.0) {
                line["key"] = record.key.map(|key| &**dictionary.key_text(key)).into();
            }
            line
        });
        lines.collect()
    }

    /// Null for an unknown id.
    fn transaction(&mut self, id: &str) -> Value {
        let found = self.program.world.transactions().find(|(known, _)| ***known == *id);
        let Some(known) = found.map(|(_, known)| known.clone()) else {
            return Value::Null;
        };
        let names = known
            .partitions
            .iter()
            .map(|partition| self.program.name_of(*partition));
        let masked = |name: String| {
            if name.starts_with("__consumer_offsets") {
                "__consumer_offsets-N".to_owned()
            } else {
                name
            }
        };
        let mut partitions: Vec<String> = names.map(masked).collect();
        partitions.sort();
        json!({
            "producer": self.producer_name(known.producer_id),
            "epoch": known.epoch,
            "state": known.state.name(),
            "timeout_ms": known.timeout_us / MS,
            "partitions": partitions,
        })
    }

    /// Null for an unknown group. The tool counts the lag up to the high watermark.
    fn group(&self, group: &str, recorded: &Value) -> Result<Value, Needs> {
        let mut described = json!({});
        for id in self.topics.keys().flat_map(|topic| self.program.partitions(topic)) {
            let Some(committed) = self.program.world.committed_offset(group, id) else {
                return Ok(Value::Null);
            };
            let name = self.program.name_of(id);
            let end = self.program.leader(id)?.high_watermark();
            if committed.is_some() || recorded.get(&name).is_some() {
                let or_dash = |number: Option<u64>| number.map_or(json!("-"), Value::from);
                let lag = committed.map(|offset| end.since(offset).offsets());
                described[name] =
                    json!({ "current": or_dash(committed.map(|offset| offset.0)), "end": end, "lag": or_dash(lag) });
            }
        }
        Ok(described)
    }
}

/// A recorded log with one line for each offset. Borders of segments are left out: they differed from run to run.
fn one_by_one(log: &Value) -> Value {
    let mut lines = Vec::new();
    for entry in items(log) {
        let first = entry.get("first").unwrap_or(&entry["offset"]).as_u64().unwrap_or(0);
        let or_zero = |field: &str| entry.get(field).cloned().unwrap_or(json!(0));
        let line = |offset: u64| json!({ "offset": offset, "producer": entry["producer"], "epoch": entry["epoch"], "leader_epoch": or_zero("leader_epoch") });
        if let Some(marker) = entry.get("marker") {
            let mut line = line(first);
            (line["marker"], line["coordinator_epoch"]) = (marker.clone(), or_zero("coordinator_epoch"));
            lines.push(line);
        }
        for (index, value) in items(&entry["values"]).enumerate() {
            let offset = entry["offsets"][index].as_u64().unwrap_or(first + index as u64);
            let mut line = line(offset);
            line["sequence"] = (entry["first_sequence"].as_u64().unwrap_or(0) + offset - first).into();
            (line["plain"], line["value"]) = ((entry["plain"] == true).into(), value.clone());
            if let Some(keys) = entry.get("keys") {
                line["key"] = keys[index].clone();
            }
            lines.push(line);
        }
    }
    lines.into()
}
