//! The files of a replica, and what `kafka-dump-log` shows of them.

use super::Player;
use crate::program::{Needs, items};
use partitura_engine::base::{BrokerId, Offset};
use partitura_engine::log::{Codec, Log, LogEntry, Segment};
use serde_json::{Value, json};

/// The simulation takes the sizes of compressed batches from a table, so they may differ by this many percent.
const COMPRESSED_TOLERANCE: u64 = 5;

/// The recorded size of compressed data, if the simulated one is near it. Otherwise the simulated size.
fn near(recorded: &Value, bytes: u32) -> u64 {
    let is_near = |recorded: &u64| recorded.abs_diff(bytes.into()) * 100 <= recorded * COMPRESSED_TOLERANCE;
    recorded.as_u64().filter(is_near).unwrap_or(bytes.into())
}

impl Player<'_> {
    fn log(&self, step: &Value) -> Result<&Log, Needs> {
        let partition = self.partition(step)?;
        let replica = match step["broker"].as_u64() {
            Some(broker) => self
                .program
                .world
                .replica_at(BrokerId(broker as u8), partition)
                .ok_or("a replica on that broker")?,
            None => self.program.leader(partition)?,
        };
        Ok(replica.log())
    }

    pub(super) fn files(&self, step: &Value) -> Result<Value, Needs> {
        let log = self.log(step)?;
        let deleted = log
            .deleted_segments(self.program.now())
            .map(|deleted| (&deleted.segment, ".deleted"));
        let all = log.segments().iter().map(|segment| (segment, "")).chain(deleted);
        let is_compressed = log
            .entries_from(Offset::ZERO)
            .any(|entry| entry.batch.codec() != Codec::None);
        let file = |(segment, suffix): (&Segment, &str)| {
            let name = format!("{:020}.log{suffix}", segment.base);
            let bytes = if is_compressed {
                near(&step["result"][&name], segment.bytes)
            } else {
                segment.bytes.into()
            };
            (name, bytes)
        };
        Ok(all.map(file).collect())
    }

    pub(super) fn log_contents(&self, step: &Value) -> Result<Value, Needs> {
        let log = self.log(step)?;
        let segments = log.segments().iter().enumerate().map(|(index, segment)| {
            let entries = log.entries_between(segment.base, log.segment_end(index));
            let recorded = items(&step["result"][index]["batches"]).chain(std::iter::repeat(&Value::Null));
            let batches: Vec<Value> = entries
                .zip(recorded)
                .map(|(entry, recorded)| self.batch(entry, recorded))
                .collect();
            json!({ "segment": segment.base, "batches": batches })
        });
        Ok(segments.collect())
    }

    fn batch(&self, entry: &LogEntry, recorded: &Value) -> Value {
        let batch = &entry.batch;
        let dictionary = self.program.world.dictionary();
        let mut described =
            json!({ "base": entry.base_offset, "last": entry.end_offset() - 1, "bytes": batch.size_bytes() });
        if batch.codec() != Codec::None {
            described["codec"] = batch.codec().name().into();
            described["bytes"] = near(&recorded["bytes"], batch.size_bytes()).into();
        }
        if batch.delete_horizon().is_some() {
            described["delete_horizon"] = true.into();
        }
        let records = entry.records().map(|(offset, record)| {
            let value = record
                .value
                .filter(|_| !record.is_tombstone())
                .map(|value| dictionary.value_text(value));
            json!([offset, record.key.map(|key| &**dictionary.key_text(key)), value])
        });
        described["records"] = if recorded["records"].is_string() {
            format!("{} records", batch.len()).into()
        } else {
            records.collect()
        };
        described
    }
}
